import { t } from '../../../i18n/index.ts'
import type { InstallerDetails } from '../../config.ts'
import { getInstallerOperations, tools } from '../../exchange/installers/tools.ts'
import { buildConnectCommand } from '../../exchange/installers/shared/commands.ts'
import { type InstallerStep, isUndoneByGitOps } from '../../exchange/installers/shared/operations.ts'
import { addChartLocation } from '../../exchange/installers/shared/own-registry.ts'
import type { JsonObject } from '../../text/json.ts'
import { type PrintedCommand, commandAfterDoubleDash, type ShellWord } from '../../text/shell/command.ts'
import { buildVersionCheckBlocks, type ExpectedVersions } from './deployed-version.ts'
import type { NamedWorkload, RunbookContext } from './runbook-context.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import {
  kubectl,
  type RunbookBlock,
  buildInstallerCommandBlock,
  convertToolStepsToBlocks,
  runbookBlock,
} from './write.ts'

// Builds the instructions that apply a change to a running virtual cluster with its installer (Helm, Flux,
// Argo CD, …), and verify the result. Runbooks and upgrade plans share them.

/**
 * A change of the chart or the values that is to be applied. It inherits the installer, the runbook context
 * after the change, and the expected versions.
 */
export interface AppliedChange extends ExpectedVersions {
  /** An earlier step has paused Flux or Argo CD. */
  readonly isPaused: boolean
  /** The default is `values.yaml`. */
  readonly file?: ShellWord | undefined
  /** Further values files, which override `valuesFile`. */
  readonly laterFiles?: readonly string[] | undefined
  /**
   * The change replaces the pods, but keeps the versions. Only the age of the pods then shows that it is
   * deployed.
   */
  readonly keepsVersions?: boolean
  /** The objects that are no longer rendered. */
  readonly obsolete?: readonly JsonObject[] | undefined
}

/** Returns the instructions that apply a change, and prove that the expected version runs and works. */
export function buildApplyChangeBlocks(change: AppliedChange): readonly RunbookBlock[] {
  // The text asks about errors, because a rejected upgrade may have changed the workload, but not all other
  // objects.
  const expectedResult = change.keepsVersions
    ? t`You should see the namespaces of the virtual cluster. Continue only then, if the deployment had no error and AGE shows that it has replaced the pods.`
    : t`You should see the namespaces of the virtual cluster. Continue only then, if the deployment had no error.`
  return [
    ...buildInstallerApplyBlocks(change),
    ...buildVersionCheckBlocks(change, buildHealthCheckCommands(change), expectedResult),
  ]
}

/**
 * Returns the instructions that apply a change with the installer and delete obsolete objects, without
 * verifying the result.
 */
export function buildInstallerApplyBlocks(change: AppliedChange): readonly RunbookBlock[] {
  const { installer } = change
  const { config, catalog } = change.after
  const operations = getInstallerOperations(installer)
  const chart = addChartLocation(config, catalog)
  const applySteps = operations.apply({
    installer,
    release: config.release,
    chart: { ...chart, chartVersion: change.version ?? chart.chartVersion },
    file: change.file ?? 'values.yaml',
    overridingValuesFiles: change.laterFiles ?? [],
    isPaused: change.isPaused,
  })
  const applyBlocks = applySteps.flatMap((step) => buildApplyStepBlocks(step, operations.upgradeNote?.()))
  const pruneSteps = operations.prune?.(installer, change.obsolete ?? []) ?? []
  return [...applyBlocks, ...convertToolStepsToBlocks(pruneSteps)]
}

/** Turns a step into an introduction and its commands. A step with an empty note gets no note at all. */
function buildApplyStepBlocks(step: InstallerStep, defaultNote: string | undefined): readonly RunbookBlock[] {
  const { note = defaultNote, ...stepWithoutNote } = step
  const introduction = runbookBlock.introduction(step.text)
  if (step.commands.length === 0) return [introduction]
  return [introduction, buildInstallerCommandBlock(note ? { ...step, note } : stepWithoutNote)]
}

/**
 * Builds commands that wait for the deployment, and then list the namespaces of the virtual cluster to prove
 * that its backing store works.
 */
function buildHealthCheckCommands(change: AppliedChange): readonly PrintedCommand[] {
  const { installer } = change
  const { config, controlPlane } = change.after
  const commands: PrintedCommand[] = []
  const waitCommand = getInstallerOperations(installer).waitForUpgrade?.({
    installer,
    release: config.release,
  })
  if (waitCommand) commands.push(waitCommand)
  commands.push(...buildRolloutWaits(change.after))
  if (change.keepsVersions) {
    commands.push(kubectl(change.after, 'get', 'pods', ['--selector', controlPlane.selector]))
  }
  commands.push(buildConnectCommand(config, commandAfterDoubleDash('kubectl', 'get', 'namespaces')))
  return commands
}

/** Returns commands that wait until all pods are ready. */
export function buildRolloutWaits(context: RunbookContext): readonly PrintedCommand[] {
  return listWorkloadsInStartOrder(context).map((workload) => buildWaitForRolloutCommand(context, workload))
}

/** Lists deployed etcd, if any, and then the control plane, because they become ready in that order. */
export function listWorkloadsInStartOrder({
  deployedEtcd,
  controlPlane,
}: RunbookContext): readonly NamedWorkload[] {
  return deployedEtcd ? [deployedEtcd, controlPlane] : [controlPlane]
}

export function getUpgradeTitle(change: Pick<AppliedChange, 'installer' | 'isPaused'>): string {
  return getInstallerOperations(change.installer).upgradeTitle?.(change.isPaused) ?? t`Upgrade`
}

/**
 * Pauses a GitOps tool before the first block that it would undo, and resumes it after the last one. Without
 * such a tool or such a block, the blocks stay as they are.
 */
export function addGitOpsPause(
  blocks: readonly RunbookBlock[],
  installer: InstallerDetails,
): readonly RunbookBlock[] {
  const { pauseAndResume } = tools[installer.tool].operations
  const lastUndoneIndex = blocks.findLastIndex(wouldGitOpsUndo)
  if (lastUndoneIndex < 0 || !pauseAndResume) return blocks

  const resumeStep = pauseAndResume.resume(installer)
  const resumeText = `${t`If there was no error:`} ${resumeStep.text}`
  const resumeBlocks = convertToolStepsToBlocks([{ ...resumeStep, text: resumeText }])
  const blocksBeforeResume = blocks.slice(0, lastUndoneIndex + 1)
  const blocksAfterResume = blocks.slice(lastUndoneIndex + 1)
  return [
    ...addGitOpsPauseWithoutResume(blocksBeforeResume, installer),
    ...resumeBlocks,
    ...blocksAfterResume,
  ]
}

/** Pauses a GitOps tool before the first block that it would undo, and leaves it paused. */
export function addGitOpsPauseWithoutResume(
  blocks: readonly RunbookBlock[],
  installer: InstallerDetails,
): readonly RunbookBlock[] {
  const { pauseAndResume } = tools[installer.tool].operations
  const firstUndoneIndex = blocks.findIndex(wouldGitOpsUndo)
  if (firstUndoneIndex < 0 || !pauseAndResume) return blocks

  const pauseStep = pauseAndResume.pause(installer)
  const pauseBlocks = convertToolStepsToBlocks([{ ...pauseStep, text: `${pauseStep.text}:` }])
  return blocks.toSpliced(firstUndoneIndex, 0, ...pauseBlocks)
}

function wouldGitOpsUndo(block: RunbookBlock): boolean {
  return block.kind === 'command' && isUndoneByGitOps(block)
}
