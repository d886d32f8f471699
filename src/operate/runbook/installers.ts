import { t } from '../../i18n/index.ts'
import { type InstallerDetails, getValuesFileName } from '../../core/config.ts'
import { getInstallerOperations, installerSupportById } from '../../core/exchange/installers/tools.ts'
import { type InstallerStep, isUndoneByGitOps } from '../../core/exchange/installers/shared/operations.ts'
import { toChartWithRepositoryUrl } from '../../core/exchange/installers/shared/own-registry.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { type PrintedCommand, commandAfterDoubleDash, type ShellWord } from '../../core/text/shell/command.ts'
import { buildVersionCheckBlocks, configHashMismatch, type DeploymentGoal } from './deployed-version.ts'
import type { NamedWorkload, RunbookContext } from './runbook-context.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import {
  kubectl,
  markAsCheckpoint,
  type RunbookBlock,
  buildInstallerCommandBlock,
  convertInstallerStepsToBlocks,
  runbookBlock,
} from './write.ts'
import { buildConnectCommand } from '../../core/exchange/installers/shared/connect.ts'

// Builds the instructions that apply a change to a running virtual cluster with its installer (Helm, Flux,
// Argo CD, …), and verify the result. Runbooks and upgrade plans share them.
//
// An installer describes its work as "steps", each with a text and commands. A runbook consists of "blocks",
// each of which is either a text or commands. So a step becomes one or two blocks.

/**
 * A change of the chart or the values that is to be applied. It inherits these fields:
 * - `installer`: the installer that applies the change.
 * - `contextAfterChange`: the virtual cluster as it will be, with its config, its chart and the names of its
 *   workloads.
 * - `chartVersionVariable`: an optional shell variable that the commands use instead of a fixed chart
 *   version.
 */
export interface ChangeToApply extends DeploymentGoal {
  /** An earlier step has paused Flux or Argo CD. */
  readonly isInstallerPaused: boolean
  /** The default is the user's values file. */
  readonly valuesFile?: ShellWord | undefined
  /** Further values files, which override `valuesFile`. */
  readonly overridingValuesFiles?: readonly string[] | undefined
  /**
   * The change replaces the pods, but keeps the versions. Only the age of the pods then shows that it is
   * deployed.
   */
  readonly shouldCheckPodAge?: boolean
  /** The check passes with the old values too. */
  readonly lacksProof?: boolean
  /** The objects that are no longer rendered. */
  readonly obsoleteObjects?: readonly JsonObject[] | undefined
}

/** Returns the instructions that apply a change, and prove that the expected version runs and works. */
export function buildApplyAndVerifyBlocks(change: ChangeToApply): readonly RunbookBlock[] {
  const checkCommands = buildHealthCheckCommands(change)
  return [
    ...buildInstallerApplyBlocks(change),
    ...buildVersionCheckBlocks(change, checkCommands, describeExpectedResult(change)).map(markAsCheckpoint),
  ]
}

export const describeMissingProof = (): string => t`This check cannot tell whether the change has arrived.`

function describeExpectedResult({ shouldCheckPodAge, configHash, lacksProof }: ChangeToApply): string {
  // A rejected upgrade may have changed the workload, but not all other objects, and so can look healthy. The
  // user is therefore also told to continue only if the deployment had no error.
  if (configHash !== undefined)
    return t`If it says "${configHashMismatch}", do not go back: wait, or compare the deployed values with yours. Otherwise, you should see the namespaces of the virtual cluster. Stop here if you do not, or if the deployment had an error.`
  const result = shouldCheckPodAge
    ? t`You should see the namespaces of the virtual cluster. Stop here if you do not, if the deployment had an error, or if AGE shows that the pods were not replaced.`
    : t`You should see the namespaces of the virtual cluster. Stop here if you do not, or if the deployment had an error.`
  return lacksProof ? `${describeMissingProof()} ${result}` : result
}

/**
 * Returns the instructions that apply a change with the installer and delete obsolete objects, without
 * verifying the result.
 */
export function buildInstallerApplyBlocks(change: ChangeToApply): readonly RunbookBlock[] {
  const { installer } = change
  const { config, catalog } = change.contextAfterChange
  const operations = getInstallerOperations(installer)
  const chart = toChartWithRepositoryUrl(config, catalog)
  const applySteps = operations.apply({
    installer,
    release: config.release,
    chart: { ...chart, chartVersion: change.chartVersionVariable ?? chart.chartVersion },
    file: change.valuesFile ?? getValuesFileName(config),
    overridingValuesFiles: change.overridingValuesFiles ?? [],
    isPaused: change.isInstallerPaused,
  })
  const defaultNote = operations.getUpgradeNote?.()
  const applyBlocks = applySteps.flatMap((step) => buildApplyStepBlocks(step, defaultNote))
  const pruneSteps = operations.prune?.(installer, change.obsoleteObjects ?? []) ?? []
  return [...applyBlocks, ...convertInstallerStepsToBlocks(pruneSteps)]
}

/**
 * Turns a step into a block with its text, and a block with its commands and their note.
 * @param defaultNote the installer's usual note on an upgrade. A step can replace it with a note of its own,
 *   or with an empty note to show none.
 */
function buildApplyStepBlocks(step: InstallerStep, defaultNote: string | undefined): readonly RunbookBlock[] {
  const introduction = runbookBlock.introduction(step.text)
  if (step.commands.length === 0) return [introduction]
  const { note = defaultNote, ...otherFields } = step
  return [introduction, buildInstallerCommandBlock(note ? { ...otherFields, note } : otherFields)]
}

/**
 * Builds commands that wait for the deployment, and then list the namespaces of the virtual cluster to prove
 * that its backing store works.
 */
function buildHealthCheckCommands(change: ChangeToApply): readonly PrintedCommand[] {
  const { installer } = change
  const { config, controlPlane } = change.contextAfterChange
  const commands: PrintedCommand[] = []
  const waitCommand = getInstallerOperations(installer).buildUpgradeWaitCommand?.({
    installer,
    release: config.release,
  })
  if (waitCommand) commands.push(waitCommand)
  commands.push(...buildRolloutWaits(change.contextAfterChange))
  if (change.shouldCheckPodAge) {
    commands.push(kubectl(change.contextAfterChange, 'get', 'pods', ['--selector', controlPlane.selector]))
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

export function getUpgradeTitle(change: Pick<ChangeToApply, 'installer' | 'isInstallerPaused'>): string {
  return getInstallerOperations(change.installer).getUpgradeTitle?.(change.isInstallerPaused) ?? t`Upgrade`
}

/**
 * Returns the steps that pause and resume a GitOps tool, or null for any other installer. Only the tool
 * matters here, whereas `getInstallerOperations` also considers whether the user's own chart wraps vCluster.
 */
function findPauseAndResume({ tool }: InstallerDetails) {
  return installerSupportById[tool].operations.pauseAndResume
}

/**
 * Pauses a GitOps tool before the first block that it would undo, and resumes it after the last one. Without
 * such a tool or such a block, the blocks stay as they are.
 */
export function addGitOpsPause(
  blocks: readonly RunbookBlock[],
  installer: InstallerDetails,
): readonly RunbookBlock[] {
  const pauseAndResume = findPauseAndResume(installer)
  const lastUndoneIndex = blocks.findLastIndex(wouldGitOpsUndo)
  if (lastUndoneIndex < 0 || !pauseAndResume) return blocks

  const resumeStep = pauseAndResume.resume(installer)
  const resumeText = `${t`If there was no error:`} ${resumeStep.text}`
  const resumeBlocks = convertInstallerStepsToBlocks([{ ...resumeStep, text: resumeText }])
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
  const pauseAndResume = findPauseAndResume(installer)
  const firstUndoneIndex = blocks.findIndex(wouldGitOpsUndo)
  if (firstUndoneIndex < 0 || !pauseAndResume) return blocks

  const pauseStep = pauseAndResume.pause(installer)
  const pauseBlocks = convertInstallerStepsToBlocks([{ ...pauseStep, text: `${pauseStep.text}:` }])
  return blocks.toSpliced(firstUndoneIndex, 0, ...pauseBlocks)
}

function wouldGitOpsUndo(block: RunbookBlock): boolean {
  return block.kind === 'command' && isUndoneByGitOps(block)
}
