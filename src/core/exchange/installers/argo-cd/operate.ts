import { t } from '../../../../i18n/index.ts'
import type { InstallerDetails, ReleaseOwner } from '../../../config.ts'
import { type PrintedCommand, buildShellCommand, type CommandPart } from '../../../text/shell/command.ts'
import {
  assignShellVariable,
  joinCommandLines,
  chainCommands,
  shellCode,
} from '../../../text/shell/compose.ts'
import {
  buildApplyObjectFileCommand,
  buildDeployItYourselfStep,
  type InstallerOperations,
  type InstallerStep,
} from '../shared/operations.ts'
import type { OwningObject } from '../shared/owner.ts'
import { buildArgoCommand } from './application.ts'
import { buildArgoPruneSteps } from './prune.ts'

// The commands that upgrade, pause, resume and remove a release which Argo CD manages.
//
// An Application may have an owner, such as an ApplicationSet or a parent Application, which resets its sync
// policy. So the user pauses it in the owner's files, the owner is reconciled once, and only then is the
// Application checked. Resuming also goes through those files, so that none of the user's settings is
// overwritten.

/** Returns a function that builds kubectl commands for one kind of Argo CD object. */
const createKubectlBuilder =
  (kind: string) =>
  ({ name, namespace }: OwningObject, verb: string, ...parts: readonly CommandPart[]): PrintedCommand =>
    buildShellCommand(`kubectl ${verb}`, `${kind}.argoproj.io/${name}`, ...parts, ['--namespace', namespace])
const kubectlApplication = createKubectlBuilder('application')
const kubectlApplicationSet = createKubectlBuilder('applicationset')

/**
 * Returns the direct owner of the Application if that is an ApplicationSet. `owners` starts with the direct
 * owner.
 */
const findOwningApplicationSet = ({ owners: [owner] = [] }: InstallerDetails): ReleaseOwner | null =>
  owner?.kind === 'ApplicationSet' ? owner : null

/**
 * Refreshes an ApplicationSet and waits up to 2 minutes. The controller removes the annotation after it has
 * updated all Applications (argoproj/argo-cd applicationset_controller.go).
 */
function refreshApplicationSet(applicationSet: ReleaseOwner): readonly PrintedCommand[] {
  const request = String.raw`jsonpath={.metadata.annotations.argocd\.argoproj\.io/application-set-refresh}`
  const readRefreshRequest = assignShellVariable(
    'pending',
    kubectlApplicationSet(applicationSet, 'get', ['--output', request]),
  )
  return [
    kubectlApplicationSet(applicationSet, 'annotate', 'argocd.argoproj.io/application-set-refresh=true', [
      '--overwrite',
    ]),
    shellCode`tries=0`,
    joinCommandLines(
      shellCode`until ${readRefreshRequest} && test -z "$pending"; do`,
      shellCode`  test $((tries += 1)) -lt 60 || { echo timeout; break; }`,
      shellCode`  sleep 2`,
      shellCode`done`,
    ),
    shellCode`test "$tries" -lt 60`,
  ]
}

/**
 * Returns commands that reconcile the owners which apply the Application or its ApplicationSet from Git, the
 * topmost first. A parent Application syncs only that one child (`--resource`), so that none of its other
 * pending changes is deployed.
 */
function reconcileOwners(installer: InstallerDetails): readonly PrintedCommand[] {
  const { owners = [] } = installer
  const commands: PrintedCommand[] = []
  let child: { readonly kind: string; readonly name: string } = { kind: 'Application', name: installer.name }
  for (const owner of owners) {
    const isChildOfArgo = child.kind.startsWith('Application') // Application or ApplicationSet
    if (owner.kind === 'Application' && isChildOfArgo)
      commands.push(
        buildArgoCommand(owner, 'sync', ['--resource', `argoproj.io:${child.kind}:${child.name}`]),
      )
    if (owner.kind === 'Kustomization' || owner.kind === 'HelmRelease')
      commands.push(
        buildShellCommand(
          `flux reconcile ${owner.kind.toLowerCase()}`,
          owner.name,
          ['--with-source'],
          ['--timeout', '15m'],
          ['--namespace', owner.namespace],
        ),
      )
    child = owner
  }
  return commands.toReversed()
}

/**
 * Updates the Application in the cluster from the user's files, then runs `laterCommands`. It goes through
 * the owners, or else uses `kubectl apply` if the file is known to be complete. Otherwise, the user deploys
 * the file first.
 */
function buildUpdateStep(
  installer: InstallerDetails,
  text: string,
  ...laterCommands: readonly PrintedCommand[]
): InstallerStep {
  const applicationSet = findOwningApplicationSet(installer)
  const ownerCommands = reconcileOwners(installer)
  const followUpCommands = [
    ...(applicationSet ? refreshApplicationSet(applicationSet) : []),
    ...laterCommands,
  ]
  const title = laterCommands.length > 0 ? t`Update the Application, and sync it` : t`Update the Application`
  if (ownerCommands.length > 0)
    return { text, title, commands: [chainCommands(...ownerCommands, ...followUpCommands)] }
  if (installer.areInputsKnown)
    return {
      text,
      title,
      commands: [chainCommands(buildApplyObjectFileCommand(installer), ...followUpCommands)],
    }
  const { text: deploy } = buildDeployItYourselfStep(followUpCommands.length > 0 ? t`Then run:` : '')
  return {
    text: `${text} ${deploy}`,
    title,
    commands: followUpCommands.length > 0 ? [chainCommands(...followUpCommands)] : [],
  }
}

/**
 * The metadata fields that reveal an owner of an Application: an ApplicationSet, another Application, Flux or
 * Helm.
 */
const ownerFields = [
  'ownerReferences[*].name',
  String.raw`annotations.argocd\.argoproj\.io/tracking-id`,
  String.raw`labels.app\.kubernetes\.io/instance`,
  String.raw`labels.argocd\.argoproj\.io/instance`,
  String.raw`labels.kustomize\.toolkit\.fluxcd\.io/name`,
  String.raw`annotations.meta\.helm\.sh/release-name`,
].map((field) => `{.metadata.${field}}`)

/**
 * Appends the strategy of an ApplicationSet to the shell variable `$found`, in which `provePause` collects
 * everything that disproves the pause. AllAtOnce is left out: only RollingSync syncs Applications even
 * without automatic syncs.
 */
function findRollingSync(applicationSet: ReleaseOwner): readonly PrintedCommand[] {
  const readStrategy = kubectlApplicationSet(applicationSet, 'get', [
    '--output',
    'jsonpath={.spec.strategy.type}',
  ])
  return [
    assignShellVariable('strategy', readStrategy),
    assignShellVariable('found', { shellText: '"$found${strategy#AllAtOnce}"' }),
  ]
}

const explainRollingSync = (): string =>
  t`An ApplicationSet with RollingSync syncs anyway: remove its spec.strategy and the automatic syncs of its template until you have finished.`

/**
 * Returns commands that print "paused", or fail if automatic syncs are on, a sync is running, or one of the
 * JSONPath `fields` is set.
 */
function provePause(installer: InstallerDetails, fields: readonly string[] = []): readonly PrintedCommand[] {
  const applicationSet = findOwningApplicationSet(installer)
  const output = `jsonpath={.spec.syncPolicy.automated}{.operation}${fields.join('')}`
  return [
    assignShellVariable('found', kubectlApplication(installer, 'get', ['--output', output])),
    // Since Argo CD 3.1, {"enabled":false,"prune":true} is off as well.
    assignShellVariable('found', shellCode`echo "$found" | sed 's/^{[^{}]*"enabled":false[^{}]*}//'`),
    ...(applicationSet ? findRollingSync(applicationSet) : []),
    shellCode`echo ${{ shellText: '"${found:-paused}"' }} && test -z "$found"`,
  ]
}

function buildPauseStep(installer: InstallerDetails, text: string): InstallerStep {
  const { name, owners: [owner] = [] } = installer
  const patch = '{"spec":{"syncPolicy":{"automated":null}}}'
  const disableAutoSync = kubectlApplication(installer, 'patch', ['--type', 'merge'], ['--patch', patch])
  const title = t`Turn off automatic syncs, and check that`
  // No owner is known that we can reconcile, so the check fails if the metadata of the Application reveals
  // any owner.
  if (!owner || owner.kind === 'ResourceSet')
    return {
      text,
      title,
      commands: [chainCommands(disableAutoSync, shellCode`sleep 10`, ...provePause(installer, ownerFields))],
      note: [
        t`You should see "paused". Continue only then. If it prints the name of an owner, such as an ApplicationSet, turn off automatic syncs in that owner's files and sync it. Then repeat this until only the name is printed.`,
        explainRollingSync(),
      ].join(' '),
    }
  // The check must be repeated after each commit: if valuesObject has a null, an update by the ApplicationSet
  // also replaces the ignored fields (applicationset/utils/createOrUpdate.go).
  const note = t`You should see "paused". Continue only then. Repeat it after each commit.`
  if (owner.kind !== 'ApplicationSet')
    return {
      text: t`Pause Argo CD in Git, or the ${owner.kind} ${owner.name} undoes the pause. Remove spec.syncPolicy.automated from the Application, commit only that, then run`,
      title,
      // The owner is synced before the patch: the patch would trigger a self-healing owner, whose own sync
      // would then block ours.
      commands: [chainCommands(...reconcileOwners(installer), disableAutoSync, ...provePause(installer))],
      note,
    }
  const entry = `{name: ${name}, jsonPointers: [/spec/syncPolicy]}`
  return {
    text: t`Pause Argo CD in the ApplicationSet ${owner.name}, or it undoes the pause. If it syncs automatically, add ${entry} to its list spec.ignoreApplicationDifferences, and commit and apply only that. Then run`,
    title,
    commands: [
      chainCommands(
        ...reconcileOwners(installer),
        disableAutoSync,
        ...refreshApplicationSet(owner),
        ...provePause(installer),
      ),
    ],
    note: `${note} ${t`Also pause each other Application that the change reaches.`} ${explainRollingSync()}`,
  }
}

/**
 * A changed Application may start an automatic sync, which would reject ours with "another operation is
 * already in progress". It can also start just after our wait, so a rejected sync is tried once more.
 */
function buildSyncCommand(installer: InstallerDetails): PrintedCommand {
  const sync = buildArgoCommand(installer, 'sync')
  if (!installer.isAutomatic) return sync
  const attempt = chainCommands(
    buildArgoCommand(installer, 'wait', ['--operation'], ['--timeout', '600']),
    sync,
  )
  return chainCommands(
    buildArgoCommand(installer, 'get', ['--refresh']),
    joinCommandLines(shellCode`{ ${attempt} ||`, shellCode`{ ${attempt}; }; }`),
  )
}

const describeUndoingPause = (installer: InstallerDetails): string =>
  findOwningApplicationSet(installer)
    ? t`If you added an entry to spec.ignoreApplicationDifferences, remove it from all copies of the file, and commit that.`
    : t`If you removed spec.syncPolicy.automated, put it back, and commit that.`

const buildResumeOwnerStep = (installer: InstallerDetails): InstallerStep =>
  buildUpdateStep(installer, describeUndoingPause(installer))

export const argoOperations: InstallerOperations = {
  takesValuesFile: false,
  definitionFile: { usualName: 'application.yaml' },
  buildStatusCommand: (installer) => buildArgoCommand(installer, 'get'),
  describeRenaming: () =>
    t`Argo CD treats this as another installation. If it prunes or deletes the old one, all workloads are deleted.`,
  upgradeTitle: () => t`Commit the new Application, then sync it`,
  automaticRollbackOrSync: {
    setting: 'spec.syncPolicy.automated',
    buildTurnOffStep(installer) {
      const step = buildPauseStep(
        installer,
        t`Argo CD would apply each commit at once, and undo manual steps. Remove spec.syncPolicy.automated from the Application, in Git and in your copy, then run:`,
      )
      const keepPauseNote = t`Keep the pause in each file that a later step applies, also on the way back.`
      // The text introduces the commands, so it must end with exactly one colon.
      return { ...step, text: step.text.replace(/:?$/, ':'), note: `${step.note} ${keepPauseNote}` }
    },
    buildTurnOnStep: buildResumeOwnerStep,
    buildVerifyOffStep: (installer) => ({
      text: t`Your file has no automatic syncs, but the Application in the cluster may differ.`,
      title: t`Ask whether automatic syncs are off`,
      commands: [chainCommands(...provePause(installer))],
      note: [
        t`You should see "paused". Continue only then.`,
        ...(findOwningApplicationSet(installer) ? [explainRollingSync()] : []),
      ].join(' '),
    }),
    turningOffPausesInstaller: true,
  },
  apply({ installer, isPaused }) {
    const step = buildUpdateStep(
      installer,
      t`Make sure that the change is pushed.`,
      buildSyncCommand(installer),
    )
    if (installer.owners) return isPaused ? [step, buildResumeOwnerStep(installer)] : [step]
    const notes = [
      ...(isPaused ? [t`The file also restores the sync policy.`] : []),
      ...(installer.areInputsKnown
        ? [t`If another Application creates this one, sync that one instead of applying the file.`]
        : []),
    ]
    return [{ ...step, ...(notes.length > 0 && { note: notes.join(' ') }) }]
  },
  prune: buildArgoPruneSteps,
  pauseAndResume: {
    pause: (installer) => buildPauseStep(installer, t`Pause Argo CD, or it undoes the next steps`),
    // No sync: it would also deploy a commit that has been waiting for one, such as an upgrade.
    resume: (installer) =>
      installer.owners
        ? buildResumeOwnerStep(installer)
        : {
            ...buildUpdateStep(
              installer,
              t`Restore the sync policy from your file, which must have the running version and values.`,
            ),
            note: t`If another Application creates this one, resume that one instead of applying the file.`,
          },
  },
  // `argocd app delete` adds the finalizer that also deletes the deployed objects. Only removing the file
  // from Git would leave them running (argoproj/argo-cd docs/user-guide/app_deletion.md).
  remove({ installer }) {
    const [owner] = installer.owners ?? []
    return [
      owner
        ? {
            text: t`The ${owner.kind} ${owner.name} recreates the Application. Make sure that it has no spec.syncPolicy.automated in Git, delete it, then remove the virtual cluster from Git.`,
            commands: [chainCommands(...provePause(installer), buildArgoCommand(installer, 'delete'))],
          }
        : {
            text: t`Delete the Application, then its file in Git.`,
            commands: [buildArgoCommand(installer, 'delete')],
            note: t`If another Application creates this one, pause that one first.`,
          },
    ]
  },
}
