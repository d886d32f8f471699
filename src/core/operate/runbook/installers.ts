import { t } from '../../../i18n/index.ts'
import type { InstallerDetails } from '../../config.ts'
import { getInstallerOperations, tools } from '../../exchange/installers/tools.ts'
import { buildConnectCommand } from '../../exchange/installers/shared/commands.ts'
import { isUndoneByGitOps } from '../../exchange/installers/shared/operations.ts'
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

// Writes the instructions that apply a change to a running virtual cluster with its installer (Helm, Flux,
// Argo CD, …), and verify the result. Runbooks and upgrade plans share them.

/** A change of the chart or the values, as the tool that installed the release applies it. */
export interface AppliedChange extends ExpectedVersions {
  /** An earlier step has paused Flux or Argo CD. */
  readonly isPaused: boolean
  /** The values file; by default, `values.yaml`. */
  readonly file?: ShellWord | undefined
  /** Further values files, which override `file`. */
  readonly laterFiles?: readonly string[] | undefined
  /**
   * The change replaces the pods, but keeps the versions. Only the age of the pods then shows that it is
   * deployed.
   */
  readonly keepsVersions?: boolean
  /** The objects that are no longer rendered. */
  readonly obsolete?: readonly JsonObject[] | undefined
}

/** Lists deployed etcd, if any, and then the control plane, because they become ready in that order. */
export const listWorkloadsInStartOrder = ({
  deployedEtcd,
  controlPlane,
}: RunbookContext): readonly NamedWorkload[] => (deployedEtcd ? [deployedEtcd, controlPlane] : [controlPlane])

/** Returns commands that wait until all pods are ready. */
export const buildRolloutWaits = (facts: RunbookContext): readonly PrintedCommand[] =>
  listWorkloadsInStartOrder(facts).map((workload) => buildWaitForRolloutCommand(facts, workload))

export const getUpgradeTitle = (change: Pick<AppliedChange, 'installer' | 'isPaused'>): string =>
  getInstallerOperations(change.installer).upgradeTitle?.(change.isPaused) ?? t`Upgrade`

/** Returns the instructions that apply a change of the values with the tool that installed the release. */
export function buildInstallerApplyBlocks({
  installer,
  isPaused,
  after,
  file,
  version,
  laterFiles = [],
  obsolete = [],
}: AppliedChange): readonly RunbookBlock[] {
  const operations = getInstallerOperations(installer)
  const chart = addChartLocation(after.config, after.catalog)
  const steps = operations.apply({
    installer,
    release: after.config.release,
    chart: { ...chart, chartVersion: version ?? chart.chartVersion },
    file: file ?? 'values.yaml',
    overridingValuesFiles: laterFiles,
    isPaused,
  })
  return [
    ...steps.flatMap(({ note = operations.upgradeNote?.(), ...step }) => [
      runbookBlock.introduction(step.text),
      ...(step.commands.length > 0 ? [buildInstallerCommandBlock({ ...step, ...(note && { note }) })] : []),
    ]),
    ...convertToolStepsToBlocks(operations.prune?.(installer, obsolete) ?? []),
  ]
}

/**
 * Returns the instructions that apply a change, prove that the expected version runs, and list the namespaces
 * of the virtual cluster to prove that its backing store works.
 */
export function buildApplyChangeBlocks(change: AppliedChange): readonly RunbookBlock[] {
  const { installer, after, keepsVersions } = change
  const waitForUpgrade = getInstallerOperations(installer).waitForUpgrade?.({
    installer,
    release: after.config.release,
  })
  const listPods = kubectl(after, 'get', 'pods', ['--selector', after.controlPlane.selector])
  const listNamespaces = buildConnectCommand(
    after.config,
    commandAfterDoubleDash('kubectl', 'get', 'namespaces'),
  )
  return [
    ...buildInstallerApplyBlocks(change),
    ...buildVersionCheckBlocks(
      change,
      [
        ...(waitForUpgrade ? [waitForUpgrade] : []),
        ...buildRolloutWaits(after),
        ...(keepsVersions ? [listPods] : []),
        listNamespaces,
      ],
      // The note asks about errors, because a rejected upgrade may have changed the workload, but not all
      // other objects.
      keepsVersions
        ? t`You should see the namespaces of the virtual cluster. Continue only then, if the deployment had no error and AGE shows that it has replaced the pods.`
        : t`You should see the namespaces of the virtual cluster. Continue only then, if the deployment had no error.`,
    ),
  ]
}

const isUndoneBlock = (block: RunbookBlock): boolean => block.kind === 'command' && isUndoneByGitOps(block)

/**
 * Pauses a GitOps tool before the first block that it would undo, and resumes it after the last one.
 * @param applyBlocks blocks that apply changed values at the end. They resume the tool themselves, so they
 *   replace the resume step
 */
export function addGitOpsPause(
  blocks: readonly RunbookBlock[],
  installer: InstallerDetails,
  applyBlocks?: readonly RunbookBlock[],
): readonly RunbookBlock[] {
  const { pauseAndResume } = tools[installer.tool].operations
  const firstIndex = blocks.findIndex(isUndoneBlock)
  if (firstIndex < 0 || !pauseAndResume) return [...blocks, ...(applyBlocks ?? [])]
  const endIndex = applyBlocks ? blocks.length : blocks.findLastIndex(isUndoneBlock) + 1
  // The blocks from `firstIndex` up to `endIndex` run while the tool is paused.
  const [pause, resume] = [pauseAndResume.pause(installer), pauseAndResume.resume(installer)]
  return [
    ...blocks.slice(0, firstIndex),
    ...convertToolStepsToBlocks([{ ...pause, text: `${pause.text}:` }]),
    ...blocks.slice(firstIndex, endIndex),
    ...(applyBlocks ??
      convertToolStepsToBlocks([{ ...resume, text: `${t`If there was no error:`} ${resume.text}` }])),
    ...blocks.slice(endIndex),
  ]
}
