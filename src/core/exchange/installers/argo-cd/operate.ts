import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails } from '../../../config.ts'
import type { PrintedCommand } from '../../../text/shell/command.ts'
import { joinCommandLines, chainCommands, shellCode } from '../../../text/shell/compose.ts'
import {
  buildApplyObjectFileCommand,
  buildDeployItYourselfStep,
  type InstallerOperations,
  type InstallerStep,
} from '../shared/operations.ts'
import { buildArgoCommand } from './application.ts'
import {
  buildReconcileOwnersCommands,
  buildRefreshApplicationSetCommands,
  findDirectOwner,
  findOwningApplicationSet,
} from './owners.ts'
import { buildArgoPauseCheckCommands, buildArgoPauseCheckStep, buildArgoPauseStep } from './pause.ts'
import { buildArgoPruneSteps } from './prune.ts'

// The steps that upgrade, pause, resume and remove a release which Argo CD manages. The `InstallerDetails` of
// such a release describe its Application.
//
// To "pause" Argo CD means to turn off its automatic syncs. An upgrade plan pauses Argo CD from start to end,
// so that Argo CD does not deploy each commit at once. Other instructions pause Argo CD only around manual
// commands that it would undo, such as `kubectl scale`.
//
// An Application may have an owner, such as an ApplicationSet or a parent Application. The owner resets
// manual changes to the Application, so the user must pause the Application in the owner's files:
// - In an ApplicationSet, the user adds the Application to the list `spec.ignoreApplicationDifferences`.
// - With any other owner, the user removes `spec.syncPolicy.automated` from the Application in Git.

const hasOwner = (application: InstallerDetails): boolean => application.owners !== undefined

/**
 * Checks whether we know that the user's file defines the whole Application. Only then do we print
 * `kubectl apply` for the file. Applying an incomplete file would overwrite settings in the cluster.
 */
export const canApplyFile = (application: InstallerDetails): boolean => application.areInputsKnown === true

export const argoOperations: InstallerOperations = {
  takesValuesFile: false,
  definitionFile: { usualName: 'application.yaml' },
  buildStatusCommand: (application) => buildArgoCommand(application, 'get'),
  describeRenaming: () =>
    t`Argo CD treats this as another installation. If it prunes or deletes the old one, all workloads are deleted.`,
  getUpgradeTitle: () => t`Commit the new Application, then sync it`,
  // The pause during an upgrade plan.
  automaticRollbackOrSync: {
    setting: 'spec.syncPolicy.automated',
    buildTurnOffStep: buildPauseForPlanStep,
    buildTurnOnStep: buildUndoPauseInGitStep,
    buildVerifyOffStep: buildArgoPauseCheckStep,
    isAutomaticSync: true,
  },
  apply: buildApplySteps,
  prune: buildArgoPruneSteps,
  // The pause around manual commands.
  pauseAndResume: {
    pause: (application) => buildArgoPauseStep(application, t`Pause Argo CD, or it undoes the next steps`),
    resume: buildResumeAfterManualCommandsStep,
  },
  remove: ({ installer }) => [buildRemoveStep(installer)],
}

function buildPauseForPlanStep(application: InstallerDetails): InstallerStep {
  // `buildArgoPauseStep` has its own texts for an Application with an owner. We only supply the text for an
  // Application without one.
  const textWithoutOwner = t`Argo CD would apply each commit at once, and undo manual steps. Remove spec.syncPolicy.automated from the Application, in Git and in your copy, then run:`
  const step = buildArgoPauseStep(application, textWithoutOwner)
  // "The way back" is the part of an upgrade plan that returns to the old version.
  const keepPauseNote = t`Keep the pause in each file that a later step applies, also on the way back.`
  return { ...step, text: ensureFinalColon(step.text), note: `${step.note} ${keepPauseNote}` }
}

/** The text of a step introduces the commands below it, so it ends with a colon. */
function ensureFinalColon(text: string): string {
  return text.endsWith(':') ? text : `${text}:`
}

/** Builds the step that ends any pause for which the user has edited files in Git. */
function buildUndoPauseInGitStep(application: InstallerDetails): InstallerStep {
  const text = findOwningApplicationSet(application)
    ? t`If you added an entry to spec.ignoreApplicationDifferences, remove it from all copies of the file, and commit that.`
    : t`If you removed spec.syncPolicy.automated, put it back, and commit that.`
  return buildUpdateStep(application, text)
}

/**
 * Builds the steps that deploy a change. `isPaused` says that an earlier step has paused Argo CD. These steps
 * then also end the pause.
 */
function buildApplySteps(change: {
  readonly installer: InstallerDetails
  readonly isPaused: boolean
}): readonly InstallerStep[] {
  const { installer: application, isPaused } = change
  const step = buildUpdateStep(
    application,
    t`Make sure that the change is pushed.`,
    buildSyncCommand(application),
  )
  // With an owner, the pause is set in the owner's files, so ending it takes a step of its own.
  if (hasOwner(application)) return isPaused ? [step, buildUndoPauseInGitStep(application)] : [step]

  // Without an owner, updating the Application from its file ends the pause by itself.
  const notes: string[] = []
  if (isPaused) notes.push(t`The file also restores the sync policy.`)
  // Running `kubectl apply` is wrong if there is an owner that we have not found.
  if (canApplyFile(application)) {
    notes.push(t`If another Application creates this one, sync that one instead of applying the file.`)
  }
  return notes.length > 0 ? [{ ...step, note: notes.join(' ') }] : [step]
}

/**
 * Builds the step that ends the pause around manual commands. It does not sync, because that would also
 * deploy a commit that has been waiting, such as an upgrade.
 */
function buildResumeAfterManualCommandsStep(application: InstallerDetails): InstallerStep {
  if (hasOwner(application)) return buildUndoPauseInGitStep(application)
  const text = t`Restore the sync policy from your file, which must have the running version and values.`
  return {
    ...buildUpdateStep(application, text),
    note: t`If another Application creates this one, resume that one instead of applying the file.`,
  }
}

/**
 * Builds the step that removes the release. It runs `argocd app delete`, which also deletes the deployed
 * objects. Only removing the file from Git would leave them running (argoproj/argo-cd
 * docs/user-guide/app_deletion.md).
 */
function buildRemoveStep(application: InstallerDetails): InstallerStep {
  const deleteCommand = buildArgoCommand(application, 'delete')
  const owner = findDirectOwner(application)
  if (!owner) {
    return {
      text: t`Delete the Application, then its file in Git.`,
      commands: [deleteCommand],
      note: t`If another Application creates this one, pause that one first.`,
    }
  }
  return {
    text: t`The ${owner.kind} ${owner.name} recreates the Application. Make sure that it has no spec.syncPolicy.automated in Git, delete it, then remove the virtual cluster from Git.`,
    commands: [chainCommands(...buildArgoPauseCheckCommands(application), deleteCommand)],
  }
}

/**
 * Builds the step that updates the Application in the cluster from the user's files, and then runs
 * `syncCommand` if there is one. If we know no command for the update, the text asks the user to deploy the
 * file first.
 */
export function buildUpdateStep(
  application: InstallerDetails,
  text: string,
  syncCommand?: PrintedCommand,
): InstallerStep {
  const title = syncCommand ? t`Update the Application, and sync it` : t`Update the Application`
  // An ApplicationSet must be refreshed before it passes the change on to its Application.
  const applicationSet = findOwningApplicationSet(application)
  const refreshCommands = applicationSet ? buildRefreshApplicationSetCommands(applicationSet) : []
  const followUpCommands = syncCommand ? [...refreshCommands, syncCommand] : refreshCommands

  const deployCommands = buildDeployFileCommands(application)
  if (deployCommands.length > 0) {
    return { text, title, commands: [chainCommands(...deployCommands, ...followUpCommands)] }
  }
  const hasFollowUp = followUpCommands.length > 0
  const manualStep = buildDeployItYourselfStep(hasFollowUp ? t`Then run:` : '')
  return {
    text: `${text} ${manualStep.text}`,
    title,
    commands: hasFollowUp ? [chainCommands(...followUpCommands)] : [],
  }
}

/**
 * Builds the commands that bring the user's file into the cluster: through the owners, or else with
 * `kubectl apply`. The list is empty if neither is possible.
 */
function buildDeployFileCommands(application: InstallerDetails): readonly PrintedCommand[] {
  const reconcileCommands = buildReconcileOwnersCommands(application)
  if (reconcileCommands.length > 0) return reconcileCommands
  return canApplyFile(application) ? [buildApplyObjectFileCommand(application)] : []
}

/**
 * Builds the command that syncs the Application.
 *
 * With automatic syncs, Argo CD may already be syncing, and then rejects our sync with "another operation is
 * already in progress". So the command waits first. An automatic sync can also start just after the wait, so
 * the command tries a second time.
 */
function buildSyncCommand(application: InstallerDetails): PrintedCommand {
  const syncCommand = buildArgoCommand(application, 'sync')
  const hasAutoSync = application.isAutomatic
  if (!hasAutoSync) return syncCommand
  const waitForRunningSync = buildArgoCommand(application, 'wait', ['--operation'], ['--timeout', '600'])
  const waitThenSync = chainCommands(waitForRunningSync, syncCommand)
  return chainCommands(buildArgoCommand(application, 'get', ['--refresh']), addOneRetry(waitThenSync))
}

/**
 * Turns `a && b` into `{ a && b || { a && b; }; }`. The braces keep the retry apart from the commands around
 * it.
 */
function addOneRetry(command: PrintedCommand): PrintedCommand {
  return joinCommandLines(shellCode`{ ${command} ||`, shellCode`{ ${command}; }; }`)
}
