import { getInstallerOperations } from '../core/exchange/installers/index.ts'
import { standaloneDataFolder } from '../core/exchange/installers/standalone/commands.ts'
import { isGitOps } from '../core/exchange/installers/tools.ts'
import { isUndoneByGitOps, type InstallerStep } from '../core/exchange/installers/shared/operations.ts'
import { addHostGuardsToBlocks } from '../core/operate/runbook/host-guard.ts'
import { t, translate } from '../i18n/index.ts'
import type { RepairStep } from './symptoms/symptom.ts'
import { addGitOpsPause } from '../core/operate/runbook/installers.ts'
import type { RunbookBlock } from '../core/operate/runbook/runbook.ts'
import { changesCluster, matchesProgramCall } from '../core/text/shell/command.ts'
import {
  buildMemberBackupBlocks,
  buildReplaceMemberBlocks,
} from '../core/operate/runbook/stores/etcd-members.ts'
import { buildEtcdBackupBlocks } from '../core/operate/runbook/stores/etcd.ts'
import { adaptCommand, type CommandContext, getDiagnosedEtcdAccess } from './command-context.ts'
import { fillNamePlaceholders } from './command-placeholders.ts'

// Turns the repair steps of the symptom tables into instructions for the user's installation. In the tables,
// the pseudo-command `apply` stands for "apply the values with your installer".

/** A step with the names filled in, and its commands in order. */
export interface PrintedRepairStep {
  readonly text: string
  readonly commands: readonly string[]
  /** A command changes the cluster, so it is only for a cause that the check has confirmed. */
  readonly changes: boolean
  /** The section of the runbook with the commands, which needs the values of the cluster. */
  readonly runbook?: RepairStep['runbook']
}

/** A `PrintedRepairStep` whose commands are not yet printed as text. */
type Step = Pick<InstallerStep, 'text' | 'commands'> & Pick<RepairStep, 'runbook'>

const endSentence = (text: string): string => (/[.:]$/.test(text) ? text : `${text}.`)

/** Converts a step of the installing tool, and appends its note to its text. */
const convertToolStep = ({ text, commands, note }: InstallerStep): Step => ({
  text: note === undefined ? text : `${endSentence(text)} ${note}`,
  commands,
})

/** Converts a section of the runbook into steps. Texts belong to the command that follows them. */
function convertRunbookBlocks(lead: string, blocks: readonly RunbookBlock[]): readonly Step[] {
  const steps: Step[] = []
  let texts = [lead]
  for (const block of blocks)
    if (block.kind === 'command') {
      const text = [...texts, ...(block.note === undefined ? [] : [block.note])].map(endSentence).join(' ')
      steps.push({ text, commands: [block] })
      texts = []
    } else if (block.kind === 'list') texts.push(...block.items)
    else if (block.kind !== 'table') texts.push(block.text)
  return texts.length > 0 ? [...steps, { text: texts.map(endSentence).join(' '), commands: [] }] : steps
}

/**
 * Returns the runbook procedure that a repair step refers to; empty if there is none, or it needs the
 * cluster's values and they are unknown.
 */
function findProcedure(
  { runbook, etcdMemberProcedure }: RepairStep,
  commandContext: CommandContext,
): readonly RunbookBlock[] {
  const { names, installer, isEmbedded, sectionOf } = commandContext
  const etcd = getDiagnosedEtcdAccess(commandContext)
  const { healthy } = names.etcdPods
  // `runbook` names a section of the runbook, and `members` a procedure for single etcd members.
  // Back up from the member that is known to be healthy: a damaged member may still be ready, and could be
  // picked otherwise.
  if (runbook === 'back-up' && healthy !== null && !isEmbedded)
    return buildEtcdBackupBlocks({ ...etcd, memberPodRef: `pod/${healthy}` })
  if (etcdMemberProcedure === 'back-up-one') return buildMemberBackupBlocks(etcd)
  if (etcdMemberProcedure === 'replace-one')
    return addGitOpsPause(
      buildReplaceMemberBlocks(etcd, { brokenPod: names.etcdPods.broken, healthyPod: healthy }),
      installer,
    )
  // For a rejoin, neither the broken nor a healthy pod is named, so the reader chooses.
  if (etcdMemberProcedure === 'rejoin' && isEmbedded)
    return buildReplaceMemberBlocks(etcd, { brokenPod: null, healthyPod: null })
  // The runbook's failure steps are never inlined: only a person can tell whether a machine is really off.
  return runbook === undefined || runbook === 'failures' ? [] : sectionOf(runbook)
}

/**
 * Repeats a `kubectl patch pvc` command for each volume claim, because all members of a StatefulSet need the
 * same size.
 */
const forEachClaim = (text: string, { names }: CommandContext): readonly string[] =>
  text.startsWith('kubectl patch pvc/$PVC ')
    ? names.volumeClaims.map((claim) => text.replace('$PVC', claim))
    : [text]

/**
 * Expands a step from the symptom tables with names and commands. The last parameter has the installer's
 * steps that replace `apply`.
 */
function expandStep(
  step: RepairStep,
  commandContext: CommandContext,
  [firstApplyStep, ...otherApplySteps]: readonly Step[],
): readonly Step[] {
  const { commands = [], runbook } = step
  const stepText = fillNamePlaceholders(translate(step.text), commandContext.names)
  if (firstApplyStep && commands.includes('apply'))
    return [
      {
        text: isGitOps(commandContext.installer) ? `${stepText} ${firstApplyStep.text}` : stepText,
        commands: firstApplyStep.commands,
      },
      ...otherApplySteps,
    ]
  const blocks = commandContext.mayChange ? findProcedure(step, commandContext) : []
  if (blocks.length > 0)
    return convertRunbookBlocks(
      stepText,
      addHostGuardsToBlocks(getDiagnosedEtcdAccess(commandContext), blocks),
    )
  return [
    {
      text: stepText,
      commands: commands
        .flatMap((template) => forEachClaim(template, commandContext))
        .map((template) => adaptCommand(template, commandContext)),
      ...(runbook !== undefined && { runbook }),
    },
  ]
}

/**
 * A repair must not change the chart version, so an unknown one is looked up before the first command that
 * needs it.
 */
function insertVersionLookup(steps: readonly Step[], commandContext: CommandContext): readonly Step[] {
  const upgradeIndex = steps.findIndex(({ commands }) =>
    commands.some(({ programCalls }) =>
      programCalls.some((call) => matchesProgramCall(call, 'helm upgrade', 'vcluster create')),
    ),
  )
  const isVersionKnown = commandContext.names.VERSION !== 'VERSION'
  const isWrapperChart = commandContext.installer.wrapper !== undefined
  if (upgradeIndex < 0 || isVersionKnown || isWrapperChart) return steps
  // Source for Docker: loft-sh/vcluster cmd/vcluster/cmd/version.go.
  const lookup =
    commandContext.deploymentMode === 'docker'
      ? `docker exec vcluster.cp.$VC ${standaloneDataFolder}/bin/vcluster version`
      : 'helm history $VC --namespace=$NS'
  return steps.toSpliced(upgradeIndex, 0, {
    text: t`Look up the deployed version, and use it for VERSION in the next step.`,
    commands: [adaptCommand(lookup, commandContext)],
  })
}

/**
 * Returns the installer's steps that apply changed values. `needsPause` says that a GitOps tool would undo
 * one of the repair steps.
 */
function buildApplySteps(
  operations: ReturnType<typeof getInstallerOperations>,
  commandContext: CommandContext,
  needsPause: boolean,
): readonly Step[] {
  const { installer, names, isInstallerKnown, deploymentMode } = commandContext
  const hasPauseStep = needsPause && operations.pauseAndResume !== null
  // If the Flux or Argo CD object is unknown, commands for it could hit another one. Both tools follow Git,
  // so a commit is enough.
  if (!deploymentMode && isGitOps(installer) && !isInstallerKnown && !hasPauseStep)
    return [{ text: t`Commit the changed values.`, commands: [] }]
  const [file, ...laterFiles] = commandContext.files
  const release = { name: names.VC, namespace: names.NS }
  return operations
    .apply({
      installer,
      release,
      chart: names.VERSION,
      file,
      overridingValuesFiles: laterFiles,
      isPaused: needsPause,
    })
    .map(convertToolStep)
}

const printStep = ({ commands, ...step }: Step): PrintedRepairStep => ({
  ...step,
  commands: commands.map(({ text }) => text),
  changes: commands.some(changesCluster),
})

/**
 * Returns the steps of a cause for the tool that installed the release: Flux and Argo CD are paused before
 * they would undo a step, and resumed at the end; changed values are applied if the text proves the cause.
 */
export function buildRepairSteps(
  steps: readonly RepairStep[],
  commandContext: CommandContext,
): readonly PrintedRepairStep[] {
  const { installer, mayChange, deploymentMode } = commandContext
  const operations = getInstallerOperations({ ...installer, tool: deploymentMode ?? installer.tool })
  const templates = steps.flatMap(({ commands = [] }) => commands)
  const needsPause = templates.some((template) => isUndoneByGitOps(adaptCommand(template, commandContext)))
  const applySteps = buildApplySteps(operations, commandContext, needsPause)
  const expandedSteps = steps.map((step) => expandStep(step, commandContext, applySteps))

  // If a step edits the values and none applies them, the steps that do so are inserted.
  const lastEditIndex = steps.findLastIndex(({ changesValues = false }) => changesValues)
  const editsValues = lastEditIndex >= 0
  const hasApplyCommand = templates.includes('apply')
  if (editsValues && !hasApplyCommand && mayChange) {
    // Commands that follow an edit of the values prepare the cluster for it, so the values are applied after
    // them.
    const stepsAfterEdit = expandedSteps.slice(lastEditIndex + 1).flat()
    const hasCommandsAfterEdit = stepsAfterEdit.some(({ commands }) => commands.length > 0)
    expandedSteps.splice(hasCommandsAfterEdit ? expandedSteps.length : lastEditIndex + 1, 0, applySteps)
  }

  const allSteps = [...insertVersionLookup(expandedSteps.flat(), commandContext)]
  if (needsPause && operations.pauseAndResume) {
    allSteps.unshift(convertToolStep(operations.pauseAndResume.pause(installer)))
    // Applying the values resumes the tool as well.
    if (!hasApplyCommand && !editsValues)
      allSteps.push(convertToolStep(operations.pauseAndResume.resume(installer)))
  }
  return allSteps.map(printStep)
}
