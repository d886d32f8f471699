import { t } from '../../../i18n/index.ts'
import { isGitOps } from '../../exchange/installers/tools.ts'
import { buildHelmInstallOrUpgrade } from '../../exchange/installers/shared/commands.ts'
import { toChartWithRepositoryUrl } from '../../exchange/installers/shared/own-registry.ts'
import { requiredShellVariable } from '../../text/shell/command.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { buildDataRestoreBlocks } from '../runbook/back-up.ts'
import { addWrongClusterGuards } from '../runbook/host-guard.ts'
import { buildRolloutWaits } from '../runbook/installers.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { needsBackupBeforeUpgrade } from './backups.ts'
import { buildCliSwitchBlocks, dependsOnCliVersion } from './cli-version.ts'
import { buildRecreatedObjectsWarning } from './effect-steps.ts'
import { canPlanPassValuesFile } from './files.ts'
import {
  findRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getReleaseForCommands,
} from './input.ts'
import { buildReversePatchBlocks } from './patch-steps.ts'
import {
  buildApplyPreviousBlocks,
  buildPreviousVersionCheck,
  buildValuesVariableBlock,
  formatUpgradeTargets,
  summariseUndoEffects,
} from './previous-release.ts'
import { buildHostlessRestoreBlocks } from './without-host.ts'

// Writes the step of an upgrade plan that restores the last backup after a failed upgrade. The backup is
// usually restored in place. If the virtual cluster can no longer run its previous store or distribution, it
// is restored into a second installation. A "block" is one paragraph, warning or command of a step.

/** Returns the restore step, if any. There is none if only values change and a rollback undoes that. */
export function buildRestoreSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  const canRollBackAll = upgrades.every(({ undoMethod }) => undoMethod.kind === 'roll-back')
  const changesOnlyValues = upgrades.every(hasNoTargetVersion)
  if (canRollBackAll && changesOnlyValues) return []
  const blocks = explainAllRestores(input, listUpgradesWithBackup(input, upgrades))
  if (blocks.length === 0) return []
  const title = canRollBackAll
    ? t`Only if the rollback does not help: restore the backup`
    : t`Only if an upgrade fails and cannot be rolled back: restore the backup`
  return [{ id: 'restore', title, blocks }]
}

function hasNoTargetVersion({ targetVersionLabel }: PlannedUpgrade): boolean {
  return targetVersionLabel === ''
}

function listUpgradesWithBackup(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlannedUpgrade[] {
  return upgrades.filter((upgrade, index) => {
    const isFirst = index === 0
    // The chart before 0.20, which has the legacy values format, is not known, so no command can return to
    // it.
    const startsFromUnknownChart = isFirst && input.hasLegacyValuesFormat
    if (startsFromUnknownChart) return false
    return needsBackupBeforeUpgrade(upgrade, { isFirst })
  })
}

/** Covers first the upgrades that need a second installation, and then all others together. */
function explainAllRestores(input: PlanInput, upgrades: readonly PlannedUpgrade[]): readonly RunbookBlock[] {
  const upgradesToReinstall = upgrades.filter(({ undoMethod }) => undoMethod.kind === 'reinstall')
  const upgradesToRestoreInPlace = upgrades.filter((upgrade) => shouldRestoreInPlace(input, upgrade))
  const blocks: RunbookBlock[] = []
  for (const upgrade of upgradesToReinstall) {
    if (upgrades.length > 1) blocks.push(buildWhichBackupIntroduction([upgrade]))
    blocks.push(...explainSecondInstallation(input, upgrade))
  }
  if (upgradesToRestoreInPlace.length === 0) return blocks
  if (upgradesToReinstall.length > 0)
    blocks.push(runbookBlock.warning(t`The rest of this step is only for the other backups.`))
  return [...blocks, ...explainRestoreInPlace(input, upgradesToRestoreInPlace)]
}

/** An upgrade that can be rolled back gets a restore as a last resort, if its data can be restored at all. */
function shouldRestoreInPlace(input: PlanInput, upgrade: PlannedUpgrade): boolean {
  const { kind } = upgrade.undoMethod
  if (kind !== 'roll-back') return kind === 'restore'
  const isDataRestorable = explainDataRestore(input, upgrade).length > 0
  return isDataRestorable
}

function buildWhichBackupIntroduction(upgrades: readonly PlannedUpgrade[]): RunbookBlock {
  return runbookBlock.introduction(t`If the last backup was taken before ${formatUpgradeTargets(upgrades)}:`)
}

/**
 * Returns the instructions to go back to the older chart, and then restore the data. The restore runs with
 * the installed image, and the newer version would otherwise start on the restored data.
 */
function explainRestoreInPlace(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const dataBlocks = explainDataRestoreVariants(input, upgrades)
  const blocks: RunbookBlock[] = []
  const upgradesNeedingRestore = upgrades.filter(({ undoMethod }) => undoMethod.kind === 'restore')
  if (upgradesNeedingRestore.length > 0) {
    const reasons = summariseUndoEffects(upgradesNeedingRestore)
    blocks.push(runbookBlock.warning(`${t`A rollback alone cannot undo a point of no return.`} ${reasons}`))
  }
  blocks.push(
    ...explainReturnToOlderChart(input, upgrades, { needsOlderCli: dependsOnCliVersion(dataBlocks) }),
  )
  const hasRestoreCommands = dataBlocks.some(({ kind }) => kind === 'command')
  if (hasRestoreCommands) {
    blocks.push(
      runbookBlock.warning(
        t`Then restore that backup at once. This replaces all data of the virtual cluster.`,
      ),
    )
  }
  return [...blocks, ...dataBlocks]
}

function explainReturnToOlderChart(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  { needsOlderCli }: { readonly needsOlderCli: boolean },
): readonly RunbookBlock[] {
  const undoSentence = isGitOps(input.installer)
    ? t`Revert the commits since that backup, in Git and in your copy.`
    : t`Undo the changes of your files since that backup.`
  const reversePatchBlocks = buildReversePatchBlocks(
    input,
    upgrades,
    t`Repeat this for each patch that you applied since that backup, in this order:`,
  )
  return [
    runbookBlock.text(
      t`First return to the chart and values of the last backup. Continue even if the pods do not become ready.`,
    ),
    ...buildRecreatedObjectsWarning({ effects: upgrades.flatMap(({ effects }) => effects) }),
    ...buildApplyPreviousBlocks(input, upgrades, { undoSentence, reversePatchBlocks, needsOlderCli }),
    ...buildPreviousVersionCheck(input, upgrades, { shouldWaitForPods: false }),
  ]
}

/**
 * Returns the instructions that restore the data for each upgrade, without duplicates. If they differ, each
 * variant is introduced by the upgrades that it is for.
 */
function explainDataRestoreVariants(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const restores = upgrades.map((upgrade) => ({ upgrade, blocks: explainDataRestore(input, upgrade) }))
  const restoresByContent = groupItems(restores, (restore) => JSON.stringify(restore.blocks))
  const blocks: RunbookBlock[] = []
  for (const equalRestores of restoresByContent.values()) {
    if (restoresByContent.size > 1)
      blocks.push(buildWhichBackupIntroduction(equalRestores.map(({ upgrade }) => upgrade)))
    blocks.push(...(equalRestores[0]?.blocks ?? []))
  }
  return blocks
}

/**
 * Returns the instructions that put the data from before an upgrade back into the backing store. If the data
 * cannot be restored, as with an `emptyDir`, there are none for an upgrade that can be rolled back, and only
 * a warning for any other.
 */
function explainDataRestore(input: PlanInput, { from, undoMethod }: PlannedUpgrade): readonly RunbookBlock[] {
  const runbookContext = findRunbookContextOfState(input, from)
  // Only a virtual cluster on a host cluster has a runbook context.
  const blocks = runbookContext
    ? buildDataRestoreBlocks(runbookContext)
    : buildHostlessRestoreBlocks(input, from)
  const isDataRestorable = blocks.length > 0
  if (isDataRestorable) return blocks
  if (undoMethod.kind === 'roll-back') return []
  return [
    runbookBlock.warning(
      t`This virtual cluster has no backup that can be restored. Install it again, and apply your manifests.`,
    ),
  ]
}

/**
 * Returns the instructions to install a second release with Helm in a new namespace, and restore the backup
 * there. The first release and its workloads stay as they are. If we have no safe commands for that, only a
 * warning describes the task.
 */
function explainSecondInstallation(input: PlanInput, upgrade: PlannedUpgrade): readonly RunbookBlock[] {
  const warning = runbookBlock.warning(
    t`After the upgrade to ${formatUpgradeTargets([upgrade])}, this virtual cluster cannot run its previous store or distribution. Restore the backup in a second one, and move the volumes of the workloads there.`,
  )
  const previousRelease = upgrade.from
  const secondRelease = { ...getReleaseForCommands(input), namespace: 'NEW-NAMESPACE', isUpgrade: false }
  const inputWithHelm = { ...input, installer: { tool: 'helm', ...secondRelease } } as const
  const runbookContext = findRunbookContextOfState(inputWithHelm, previousRelease, secondRelease)
  // Without a host cluster, there is no runbook context, and no namespace to install into.
  if (!runbookContext) return [warning]
  // With the same values, the second release would use the same external store as the first.
  const { store } = runbookContext.topology
  const hasExternalStore = store === 'external-database' || store === 'external-etcd'
  if (hasExternalStore) return [warning]
  // The guards make the commands stop unless kubectl points to the host cluster.
  const dataBlocks = addWrongClusterGuards(runbookContext, buildDataRestoreBlocks(runbookContext))
  const isDataRestorable = dataBlocks.length > 0
  if (!isDataRestorable) return [warning]

  const previousChart = toChartWithRepositoryUrl(previousRelease, previousRelease.catalog)
  const installCommand = buildHelmInstallOrUpgrade(
    secondRelease,
    previousChart,
    requiredShellVariable('VALUES'),
  )
  const installBlock = runbookBlock.titledCommand(
    t`Install a second virtual cluster`,
    [installCommand, ...buildRolloutWaits(runbookContext)],
    t`Replace NEW-NAMESPACE, here and below.`,
  )
  const cliBlocks = dependsOnCliVersion(dataBlocks) ? buildCliSwitchBlocks(previousRelease) : []
  return [warning, buildPreviousValuesBlock(input), installBlock, ...cliBlocks, ...dataBlocks]
}

/** Helm needs a plain values file. With other installers, the user must first copy the values into one. */
function buildPreviousValuesBlock(input: PlanInput): RunbookBlock {
  if (canPlanPassValuesFile(input)) return buildValuesVariableBlock()
  return runbookBlock.command(
    declarePlaceholderVariable('VALUES', 'FILE'),
    t`Save the previous values by themselves, and replace FILE with their name.`,
  )
}
