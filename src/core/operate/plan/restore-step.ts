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
import { doesCommandTakeValuesFile } from './files.ts'
import {
  findRunbookContextOfRelease,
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

// Writes the step of an upgrade plan that restores the last backup after a failed upgrade. A "block" is one
// paragraph, warning or command of a step.
//
// A plan can have several upgrades, and takes a backup before some of them. Any of these backups may be the
// last one when an upgrade fails, so the step covers them all. The `undoMethod` of an upgrade decides how the
// user returns to the state before that upgrade:
// - `roll-back`: a rollback of the release is enough. If it does not help, the backup is restored as for
//   `restore`.
// - `restore`: the backup is restored "in place", which means in the existing installation.
// - `reinstall`: the backup is restored in a second installation, because the existing one can no longer run
//   its previous store or distribution.

/** Returns the restore step, if any. There is none if only values change and a rollback undoes that. */
export function buildRestoreSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  const canRollBackAll = upgrades.every(({ undoMethod }) => undoMethod.kind === 'roll-back')
  // An upgrade that changes only values has no target version.
  const changesOnlyValues = upgrades.every(({ targetVersionLabel }) => targetVersionLabel === '')
  if (canRollBackAll && changesOnlyValues) return []
  const blocks = explainAllRestores(input, listUpgradesWithBackup(input, upgrades))
  if (blocks.length === 0) return []
  const title = canRollBackAll
    ? t`Only if the rollback does not help: restore the backup`
    : t`Only if an upgrade fails and cannot be rolled back: restore the backup`
  return [{ id: 'restore', title, blocks }]
}

function listUpgradesWithBackup(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlannedUpgrade[] {
  return upgrades.filter((upgrade, index) => {
    const isFirst = index === 0
    // Charts before 0.20 have the legacy values format. We have no data on these charts, so we cannot write
    // commands that return to them.
    const startsFromUnknownChart = isFirst && input.hasLegacyValuesFormat
    if (startsFromUnknownChart) return false
    return needsBackupBeforeUpgrade(upgrade, { isFirst })
  })
}

/** Returns the instructions for all backups: first those that need a second installation, then the rest. */
function explainAllRestores(
  input: PlanInput,
  upgradesWithBackup: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const hasSeveralBackups = upgradesWithBackup.length > 1
  const upgradesToReinstall = upgradesWithBackup.filter(({ undoMethod }) => undoMethod.kind === 'reinstall')
  const upgradesToRestoreInPlace = upgradesWithBackup.filter((upgrade) =>
    shouldRestoreInPlace(input, upgrade),
  )
  const blocks: RunbookBlock[] = []
  for (const upgrade of upgradesToReinstall) {
    if (hasSeveralBackups) blocks.push(buildWhichBackupIntroduction([upgrade]))
    blocks.push(...explainSecondInstallation(input, upgrade))
  }
  if (upgradesToRestoreInPlace.length === 0) return blocks
  if (upgradesToReinstall.length > 0)
    blocks.push(runbookBlock.warning(t`The rest of this step is only for the other backups.`))
  return [...blocks, ...explainRestoreInPlace(input, upgradesToRestoreInPlace)]
}

function shouldRestoreInPlace(input: PlanInput, upgrade: PlannedUpgrade): boolean {
  switch (upgrade.undoMethod.kind) {
    case 'restore':
      return true
    case 'reinstall':
      return false
    case 'roll-back':
      // A rollback is normally enough, so the restore is mentioned only if there are instructions for it.
      return explainLoadingBackup(input, upgrade).length > 0
  }
}

/**
 * Returns the instructions that load the backup from before an upgrade into the backing store. The list is
 * empty if the data cannot be restored, as with an `emptyDir`.
 */
function explainLoadingBackup(
  input: PlanInput,
  { from: previousRelease }: PlannedUpgrade,
): readonly RunbookBlock[] {
  const runbookContext = findRunbookContextOfRelease(input, previousRelease)
  // Only a virtual cluster on a host cluster has a runbook context.
  return runbookContext
    ? buildDataRestoreBlocks(runbookContext)
    : buildHostlessRestoreBlocks(input, previousRelease)
}

function buildWhichBackupIntroduction(upgrades: readonly PlannedUpgrade[]): RunbookBlock {
  return runbookBlock.introduction(t`If the last backup was taken before ${formatUpgradeTargets(upgrades)}:`)
}

/**
 * Returns the instructions to go back to the older chart, and then restore the data. The chart must come
 * first, because the restore runs with the installed image. Otherwise, the newer version would start on the
 * restored data.
 */
function explainRestoreInPlace(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const dataBlocks = explainLoadingEachBackup(input, upgrades)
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
 * Returns the instructions that load the backup of each upgrade. Upgrades with equal instructions share one
 * copy. If several different instructions remain, each starts with a line that names its upgrades.
 */
function explainLoadingEachBackup(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const restores = upgrades.map((upgrade) => {
    const instructions = explainLoadingBackup(input, upgrade)
    return { upgrade, blocks: instructions.length > 0 ? instructions : [buildNoBackupWarning()] }
  })
  const restoresByContent = groupItems(restores, (restore) => JSON.stringify(restore.blocks))
  const blocks: RunbookBlock[] = []
  for (const equalRestores of restoresByContent.values()) {
    if (restoresByContent.size > 1)
      blocks.push(buildWhichBackupIntroduction(equalRestores.map(({ upgrade }) => upgrade)))
    blocks.push(...(equalRestores[0]?.blocks ?? []))
  }
  return blocks
}

function buildNoBackupWarning(): RunbookBlock {
  return runbookBlock.warning(
    t`This virtual cluster has no backup that can be restored. Install it again, and apply your manifests.`,
  )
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
  // The commands for the second release always use Helm, whichever installer manages the first release.
  const inputWithHelm = { ...input, installer: { tool: 'helm', ...secondRelease } } as const
  // The context describes the previous chart and values, installed under the name and namespace of
  // `secondRelease`.
  const runbookContext = findRunbookContextOfRelease(inputWithHelm, previousRelease, secondRelease)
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
  if (doesCommandTakeValuesFile(input)) return buildValuesVariableBlock()
  return runbookBlock.command(
    declarePlaceholderVariable('VALUES', 'FILE'),
    t`Save the previous values by themselves, and replace FILE with their name.`,
  )
}
