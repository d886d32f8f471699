import { t } from '../../../i18n/index.ts'
import type { InstallerDetails } from '../../config.ts'
import { getInstallerOperations, installerSupportById } from '../../exchange/installers/tools.ts'
import { buildConnectCommand } from '../../exchange/installers/shared/commands.ts'
import { type InstallerStep, isUndoneByGitOps } from '../../exchange/installers/shared/operations.ts'
import { toChartWithRepositoryUrl } from '../../exchange/installers/shared/own-registry.ts'
import type { JsonObject } from '../../text/json.ts'
import { type PrintedCommand, commandAfterDoubleDash, type ShellWord } from '../../text/shell/command.ts'
import { buildVersionCheckBlocks, type DeploymentGoal } from './deployed-version.ts'
import type { NamedWorkload, RunbookContext } from './runbook-context.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import {
  kubectl,
  type RunbookBlock,
  buildInstallerCommandBlock,
  convertInstallerStepsToBlocks,
  runbookBlock,
} from './write.ts'

// Builds the instructions that apply a change to a running virtual cluster with its installer (Helm, Flux,
// Argo CD, …), and verify the result. Runbooks and upgrade plans share them.

/**
 * A change of the chart or the values that is to be applied. `DeploymentGoal` adds `installer`,
 * `contextAfterChange`, and optionally `chartVersionVariable`, a shell variable that the commands use instead
 * of a fixed chart version.
 */
export interface ChangeToApply extends DeploymentGoal {
  /** An earlier step has paused Flux or Argo CD. */
  readonly isInstallerPaused: boolean
  /** The default is `values.yaml`. */
  readonly valuesFile?: ShellWord | undefined
  /** Further values files, which override `valuesFile`. */
  readonly overridingValuesFiles?: readonly string[] | undefined
  /**
   * The change replaces the pods, but keeps the versions. Only the age of the pods then shows that it is
   * deployed.
   */
  readonly shouldCheckPodAge?: boolean
  /** The objects that are no longer rendered. */
  readonly obsoleteObjects?: readonly JsonObject[] | undefined
}

/** Returns the instructions that apply a change, and prove that the expected version runs and works. */
export function buildApplyAndVerifyBlocks(change: ChangeToApply): readonly RunbookBlock[] {
  // A rejected upgrade may have changed the workload, but not all other objects, and so can look healthy. The
  // user is therefore also told to continue only if the deployment had no error.
  const expectedResult = change.shouldCheckPodAge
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
export function buildInstallerApplyBlocks(change: ChangeToApply): readonly RunbookBlock[] {
  const { installer } = change
  const { config, catalog } = change.contextAfterChange
  const operations = getInstallerOperations(installer)
  const chart = toChartWithRepositoryUrl(config, catalog)
  const applySteps = operations.apply({
    installer,
    release: config.release,
    chart: { ...chart, chartVersion: change.chartVersionVariable ?? chart.chartVersion },
    file: change.valuesFile ?? 'values.yaml',
    overridingValuesFiles: change.overridingValuesFiles ?? [],
    isPaused: change.isInstallerPaused,
  })
  const applyBlocks = applySteps.flatMap((step) => buildApplyStepBlocks(step, operations.getUpgradeNote?.()))
  const pruneSteps = operations.prune?.(installer, change.obsoleteObjects ?? []) ?? []
  return [...applyBlocks, ...convertInstallerStepsToBlocks(pruneSteps)]
}

/**
 * Turns an installer's step into an introduction and its commands. `defaultNote` is for a step that has no
 * note of its own.
 */
function buildApplyStepBlocks(step: InstallerStep, defaultNote: string | undefined): readonly RunbookBlock[] {
  const introduction = runbookBlock.introduction(step.text)
  if (step.commands.length === 0) return [introduction]
  const { note: ownNote, ...stepWithoutNote } = step
  const note = ownNote ?? defaultNote
  // A step declines the default note by setting an empty one.
  const hasNote = note !== undefined && note !== ''
  return [introduction, buildInstallerCommandBlock(hasNote ? { ...step, note } : stepWithoutNote)]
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
 * Pauses a GitOps tool before the first block that it would undo, and resumes it after the last one. Without
 * such a tool or such a block, the blocks stay as they are.
 */
export function addGitOpsPause(
  blocks: readonly RunbookBlock[],
  installer: InstallerDetails,
): readonly RunbookBlock[] {
  const { pauseAndResume } = installerSupportById[installer.tool].operations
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
  const { pauseAndResume } = installerSupportById[installer.tool].operations
  const firstUndoneIndex = blocks.findIndex(wouldGitOpsUndo)
  if (firstUndoneIndex < 0 || !pauseAndResume) return blocks

  const pauseStep = pauseAndResume.pause(installer)
  const pauseBlocks = convertInstallerStepsToBlocks([{ ...pauseStep, text: `${pauseStep.text}:` }])
  return blocks.toSpliced(firstUndoneIndex, 0, ...pauseBlocks)
}

function wouldGitOpsUndo(block: RunbookBlock): boolean {
  return block.kind === 'command' && isUndoneByGitOps(block)
}
