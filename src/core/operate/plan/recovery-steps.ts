import { t } from '../../../i18n/index.ts'
import { summariseEffect } from '../../cluster/changes/effect.ts'
import { isGitOps, getInstallerOperations } from '../../exchange/installers/tools.ts'
import { buildHelmCommand } from '../../exchange/installers/shared/commands.ts'
import { findObsoleteObjects } from '../../exchange/installers/shared/obsolete-objects.ts'
import { addChartLocation } from '../../exchange/installers/shared/own-registry.ts'
import { wordWithShellVariables, requiredShellVariable, type ShellWord } from '../../text/shell/command.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { buildDataRestoreBlocks } from '../runbook/back-up.ts'
import { buildVersionCheckBlocks } from '../runbook/deployed-version.ts'
import { addHostGuardsToBlocks } from '../runbook/host-guard.ts'
import { buildInstallerApplyBlocks, buildRolloutWaits } from '../runbook/installers.ts'
import { warnOfRecreatedObjects } from './effect-steps.ts'
import {
  listRequiredStepNames,
  findRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getInstallerForCommands,
  getReleaseForCommands,
  renderStateForCommands,
} from './input.ts'
import { buildReversePatchBlocks } from './patch-steps.ts'
import { findChangedVersions } from './upgrades.ts'
import { buildHostlessApplyBlocks, buildHostlessRestoreBlocks } from './without-host.ts'
import { buildReleaseHelmCommand, type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { needsBackupBeforeUpgrade, buildCliSwitchBlocks, dependsOnCliVersion } from './backups.ts'
import { getRunningStateFile, commandTakesValuesFile } from './files.ts'

// The steps of an upgrade plan for the case that an upgrade fails. `upgrade.back.kind` says how an upgrade
// can be undone: by a rollback, by restoring the backup, or by restoring it into a new installation. An
// upgrade that cannot be rolled back is a "point of no return". `upgrade.name` is its target version, or
// empty if only values change.

const summariseUndoEffects = (upgrades: readonly PlannedUpgrade[]): string =>
  [
    ...new Set(
      upgrades.flatMap(({ undoMethod }) => undoMethod.effects.map(({ name }) => summariseEffect(name))),
    ),
  ].join(' ')

/** Marks an upgrade that a rollback cannot undo. */
export const warnOfPointOfNoReturn = ({
  undoMethod,
  targetVersionLabel,
}: PlannedUpgrade): readonly RunbookBlock[] =>
  undoMethod.kind === 'roll-back'
    ? []
    : [
        runbookBlock.warning(
          targetVersionLabel
            ? t`Point of no return: after ${targetVersionLabel}, only the backup leads back.`
            : t`Point of no return: afterwards, only the backup leads back.`,
        ),
      ]

const formatUpgradeNames = (upgrades: readonly PlannedUpgrade[]): string =>
  upgrades.map(({ targetVersionLabel }) => targetVersionLabel || t`the new values`).join(', ')

/**
 * Returns the restore for each upgrade, without duplicates. If the restores differ, each is introduced by the
 * upgrades that it is for.
 */
function buildDistinctRestores(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const restores = upgrades.map((upgrade) => ({ upgrade, blocks: buildDataRestore(input, upgrade) }))
  const groups = groupItems(restores, ({ blocks }) => JSON.stringify(blocks))
  return [...groups.values()].flatMap((group) => [
    ...(groups.size > 1
      ? [
          runbookBlock.introduction(
            formatBackupCondition(formatUpgradeNames(group.map(({ upgrade }) => upgrade))),
          ),
        ]
      : []),
    ...(group[0]?.blocks ?? []),
  ])
}

/**
 * Returns the shell variable VERSION if the upgrades start from different chart versions; undefined if there
 * is only one version to return to.
 */
const getVersionVariable = (upgrades: readonly PlannedUpgrade[]): ShellWord | undefined =>
  new Set(upgrades.map(({ from }) => from.catalog.chartVersion)).size > 1
    ? requiredShellVariable('VERSION')
    : undefined

const formatPreviousVersions = (upgrades: readonly PlannedUpgrade[]): string =>
  getVersionVariable(upgrades)
    ? upgrades
        .map(({ targetVersionLabel, from }) => t`${from.catalog.chartVersion} before ${targetVersionLabel}`)
        .join(', ')
    : (upgrades[0]?.from.catalog.chartVersion ?? '')

const askForVersion = (): RunbookBlock =>
  runbookBlock.command(declarePlaceholderVariable('VERSION', 'CHART'), t`Replace CHART with that version.`)

/**
 * Returns commands that prove that the chart before one of these upgrades is deployed again. Empty for
 * Standalone and Docker, which have no such label, and for a chart before 0.20, which is not known.
 * @param waitsForPods false before a restore, because the pods may not start on the newer data
 */
function verifyPreviousVersion(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  { waitsForPods }: { readonly waitsForPods: boolean },
): readonly RunbookBlock[] {
  const lastUpgrade = upgrades.at(-1)
  // `after` is the installation after going back, which is the state before the upgrade.
  const after = lastUpgrade && findRunbookContextOfState(input, lastUpgrade.from)
  if (!lastUpgrade || !after) return []
  const waits = waitsForPods ? buildRolloutWaits(after) : []
  if (input.hasLegacyValuesFormat && upgrades.some(({ to }) => to === input.runningRelease))
    return [runbookBlock.titledCommand(t`Wait for the pods`, waits)]
  const changedVersions = upgrades.length === 1 ? findChangedVersions(lastUpgrade.to, lastUpgrade.from) : {}
  return buildVersionCheckBlocks(
    {
      after,
      installer: getInstallerForCommands(input),
      version: getVersionVariable(upgrades),
      ...changedVersions,
    },
    waits,
    changedVersions.keepsVersions === undefined
      ? t`You should see the previous version, and no error. Otherwise, stop.`
      : t`The version is the same with both values, so also make sure that the previous ones were deployed without an error.`,
  )
}

const askForValues = (): RunbookBlock =>
  runbookBlock.command(
    declarePlaceholderVariable('VALUES', 'FILE'),
    t`Replace FILE with the values that ran then. Each backup has saved them.`,
  )

/**
 * Returns the instructions to go back to the chart and values before one of these upgrades, with the same
 * tool as the upgrade itself.
 * @param undoInstruction the sentence that tells the reader how to undo the change in their files
 * @param reversal commands that reverse the patches instead, if there are any
 * @param needsCli whether later commands need the vCluster CLI of the older version
 */
function applyPreviousState(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  undoInstruction: string,
  reversal: readonly RunbookBlock[] | null,
  needsCli = false,
): readonly RunbookBlock[] {
  const [firstUpgrade] = upgrades
  if (!firstUpgrade) return []
  const { from, to } = firstUpgrade
  const version = getVersionVariable(upgrades)
  const asksForValues = commandTakesValuesFile(input) && !input.patchesByUpgradeId
  const file = asksForValues ? requiredShellVariable('VALUES') : getRunningStateFile(input)
  const after = findRunbookContextOfState(input, from)
  // Only tools that leave unrendered objects behind (Argo CD) need the list of those.
  const obsolete =
    getInstallerOperations(input.installer).prune &&
    upgrades.flatMap((upgrade) =>
      findObsoleteObjects(
        renderStateForCommands(input, upgrade.to).manifests,
        renderStateForCommands(input, upgrade.from).manifests,
      ),
    )
  const commands = after
    ? buildInstallerApplyBlocks({
        after,
        installer: getInstallerForCommands(input),
        isPaused: false,
        file,
        version,
        obsolete,
      })
    : buildHostlessApplyBlocks(input, to, from, { file, version })
  const cli = needsCli || dependsOnCliVersion(commands) ? buildCliSwitchBlocks(from, version) : []
  const versions = t`The chart was ${formatPreviousVersions(upgrades)}.`
  return [
    ...(reversal ?? []),
    runbookBlock.introduction(asksForValues || reversal ? versions : `${undoInstruction} ${versions}`),
    ...(version ? [askForVersion()] : []),
    ...(asksForValues ? [askForValues()] : []),
    ...cli,
    ...commands,
  ]
}

/**
 * Returns the rollback commands. `helm rollback` gets an explicit revision, because its default is the
 * previous attempt, which may have failed as well. If the upgrade removed an object, the first rollback
 * fails, but leaves a revision from which the second works. Measured with Helm 4.1.4.
 */
function buildRollbackCommands(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const before = findRunbookContextOfState(input, upgrades.at(-1)?.from ?? input.runningRelease)
  const undoInstruction = isGitOps(input.installer)
    ? t`Revert the commit of the upgrade, in Git and in your copy. A manual rollback would be undone.`
    : t`Undo the last change of your file, which brings back the previous chart and values.`
  const reversal = buildReversePatchBlocks(
    input,
    upgrades,
    t`Replace FILE with the patch of the upgrade that failed:`,
  )
  if (!before) return applyPreviousState(input, upgrades, undoInstruction, reversal)
  // With plain Helm and known inputs, `helm rollback` is enough. Otherwise, the previous files are applied
  // again.
  const { wrapper, isRendered, areInputsKnown } = input.installer
  const canUseHelmRollback =
    !isRendered && areInputsKnown !== false && getInstallerOperations(input.installer).allowsHelmCommands
  const helmRollback = [
    ...(reversal ??
      (wrapper === undefined && !input.patchesByUpgradeId ? [] : [runbookBlock.text(undoInstruction)])),
    // The status does not identify the last good revision: Helm does not wait for the pods, so it calls a
    // broken one "deployed" as well.
    runbookBlock.command(
      buildReleaseHelmCommand(before, 'history'),
      t`Note the REVISION right before the upgrade that failed, and no earlier one.`,
    ),
    runbookBlock.titledCommand(
      t`Roll back to that revision`,
      [
        declarePlaceholderVariable('REVISION', 'NUMBER'),
        buildReleaseHelmCommand(before, 'rollback', wordWithShellVariables('$REVISION')),
      ],
      t`If Helm reports "original object … not found", run the same rollback again.`,
    ),
    ...(getVersionVariable(upgrades)
      ? [runbookBlock.introduction(t`The chart was ${formatPreviousVersions(upgrades)}.`), askForVersion()]
      : []),
  ]
  return [
    ...(canUseHelmRollback ? helmRollback : applyPreviousState(input, upgrades, undoInstruction, reversal)),
    ...verifyPreviousVersion(input, upgrades, { waitsForPods: true }),
  ]
}

/**
 * Returns the instructions to roll back whichever of these upgrades failed. All of them must be reversible
 * without a restore.
 */
export function buildRollbackBlocks(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly RunbookBlock[] {
  const losses = summariseUndoEffects(upgrades)
  const isDowngrade =
    input.hasLegacyValuesFormat === true ||
    upgrades.some(({ from, to }) => from.catalog.minor !== to.catalog.minor)
  return [
    ...(losses === '' ? [] : [runbookBlock.warning(t`A rollback is a change as well. ${losses}`)]),
    ...(isDowngrade
      ? [
          runbookBlock.text(
            t`vCluster does not support downgrades, so roll back only if the new version does not run.`,
          ),
        ]
      : []),
    ...buildRollbackCommands(input, upgrades),
  ]
}

function buildDataRestore(input: PlanInput, upgrade: PlannedUpgrade): readonly RunbookBlock[] {
  const facts = findRunbookContextOfState(input, upgrade.from)
  const blocks = facts ? buildDataRestoreBlocks(facts) : buildHostlessRestoreBlocks(input, upgrade.from)
  return blocks.length > 0 || upgrade.undoMethod.kind === 'roll-back'
    ? blocks
    : [
        runbookBlock.warning(
          t`This virtual cluster has no backup that can be restored. Install it again, and apply your manifests.`,
        ),
      ]
}

const formatBackupCondition = (names: string): string => t`If the last backup was taken before ${names}:`

/**
 * Returns the instructions to go back to the older chart, and then restore the backup. The restore runs with
 * the installed image, and the newer version would otherwise start on the restored data.
 */
function buildRestoreBlocks(input: PlanInput, upgrades: readonly PlannedUpgrade[]): readonly RunbookBlock[] {
  const undoInstruction = isGitOps(input.installer)
    ? t`Revert the commits since that backup, in Git and in your copy.`
    : t`Undo the changes of your files since that backup.`
  const restores = buildDistinctRestores(input, upgrades)
  const irreversibleUpgrades = upgrades.filter((upgrade) => upgrade.undoMethod.kind === 'restore')
  return [
    ...(irreversibleUpgrades.length > 0
      ? [
          runbookBlock.warning(
            `${t`A rollback alone cannot undo a point of no return.`} ${summariseUndoEffects(irreversibleUpgrades)}`,
          ),
        ]
      : []),
    runbookBlock.text(
      t`First return to the chart and values of the last backup. Continue even if the pods do not become ready.`,
    ),
    ...warnOfRecreatedObjects({ effects: upgrades.flatMap(({ effects }) => effects) }),
    ...applyPreviousState(
      input,
      upgrades,
      undoInstruction,
      buildReversePatchBlocks(
        input,
        upgrades,
        t`Repeat this for each patch that you applied since that backup, in this order:`,
      ),
      dependsOnCliVersion(restores),
    ),
    ...verifyPreviousVersion(input, upgrades, { waitsForPods: false }),
    ...(restores.some(({ kind }) => kind === 'command')
      ? [
          runbookBlock.warning(
            t`Then restore that backup at once. This replaces all data of the virtual cluster.`,
          ),
        ]
      : []),
    ...restores,
  ]
}

/**
 * Returns the instructions to restore the backup into a second release in a new namespace. The first release
 * and its workloads stay as they are.
 */
function buildReinstallBlocks(input: PlanInput, upgrade: PlannedUpgrade): readonly RunbookBlock[] {
  const { from } = upgrade
  const release = { ...getReleaseForCommands(input), namespace: 'NEW-NAMESPACE', isUpgrade: false }
  const helmInput = { ...input, installer: { tool: 'helm', ...release } } as const
  const facts = findRunbookContextOfState(helmInput, from, release)
  const warning = runbookBlock.warning(
    t`After the upgrade to ${formatUpgradeNames([upgrade])}, this virtual cluster cannot run its previous store or distribution. Restore the backup in a second one, and move the volumes of the workloads there.`,
  )
  const isBuiltInStore =
    facts?.topology.store !== 'external-database' && facts?.topology.store !== 'external-etcd'
  const restore = facts && isBuiltInStore ? addHostGuardsToBlocks(facts, buildDataRestoreBlocks(facts)) : []
  if (!facts || restore.length === 0) return [warning]
  return [
    warning,
    commandTakesValuesFile(input)
      ? askForValues()
      : runbookBlock.command(
          declarePlaceholderVariable('VALUES', 'FILE'),
          t`Save the previous values by themselves, and replace FILE with their name.`,
        ),
    runbookBlock.titledCommand(
      t`Install a second virtual cluster`,
      [
        buildHelmCommand(release, addChartLocation(from, from.catalog), requiredShellVariable('VALUES')),
        ...buildRolloutWaits(facts),
      ],
      t`Replace NEW-NAMESPACE, here and below.`,
    ),
    ...(dependsOnCliVersion(restore) ? buildCliSwitchBlocks(from) : []),
    ...restore,
  ]
}

/** Returns the rollback and restore steps for failed upgrades, as far as they apply. */
export const buildRecoverySteps = (
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] => [...buildRollbackSteps(input, upgrades), ...buildRestoreSteps(input, upgrades)]

function buildRollbackSteps(input: PlanInput, upgrades: readonly PlannedUpgrade[]): readonly PlanStep[] {
  // Upgrades with the step `finish-or-roll-back` have their rollback in that step.
  const upgradesToRollBack = upgrades.filter(
    (upgrade) =>
      upgrade.undoMethod.kind === 'roll-back' && !listRequiredStepNames(upgrade).has('finish-or-roll-back'),
  )
  if (upgradesToRollBack.length === 0) return []
  const scopeWarning =
    upgradesToRollBack.length < upgrades.length
      ? [runbookBlock.warning(t`This is only for the upgrade to ${formatUpgradeNames(upgradesToRollBack)}.`)]
      : []
  const blocks = [...scopeWarning, ...buildRollbackBlocks(input, upgradesToRollBack)]
  return [{ id: 'roll-back', title: t`Only if an upgrade fails: roll back`, blocks }]
}

/** There is no restore step if only values change and a rollback undoes that. */
function buildRestoreSteps(input: PlanInput, upgrades: readonly PlannedUpgrade[]): readonly PlanStep[] {
  const hasIrreversibleUpgrade = upgrades.some(({ undoMethod }) => undoMethod.kind !== 'roll-back')
  const changesVersion = upgrades.some(({ targetVersionLabel }) => targetVersionLabel !== '')
  if (!hasIrreversibleUpgrade && !changesVersion) return []
  // The chart before 0.20 is not known, so no command can return to it.
  const upgradesWithBackup = upgrades.filter(
    (upgrade, index) =>
      needsBackupBeforeUpgrade(upgrade, index === 0) && !(input.hasLegacyValuesFormat && index === 0),
  )
  const upgradesToReinstall = upgradesWithBackup.filter(({ undoMethod }) => undoMethod.kind === 'reinstall')
  const upgradesToRestore = upgradesWithBackup.filter(
    (upgrade) =>
      upgrade.undoMethod.kind === 'restore' ||
      (upgrade.undoMethod.kind === 'roll-back' && buildDataRestore(input, upgrade).length > 0),
  )

  const blocks: RunbookBlock[] = []
  for (const upgrade of upgradesToReinstall) {
    if (upgradesWithBackup.length > 1)
      blocks.push(runbookBlock.introduction(formatBackupCondition(formatUpgradeNames([upgrade]))))
    blocks.push(...buildReinstallBlocks(input, upgrade))
  }
  if (upgradesToRestore.length > 0) {
    if (upgradesToReinstall.length > 0)
      blocks.push(runbookBlock.warning(t`The rest of this step is only for the other backups.`))
    blocks.push(...buildRestoreBlocks(input, upgradesToRestore))
  }
  if (blocks.length === 0) return []
  const title = hasIrreversibleUpgrade
    ? t`Only if an upgrade fails and cannot be rolled back: restore the backup`
    : t`Only if the rollback does not help: restore the backup`
  return [{ id: 'restore', title, blocks }]
}

/** Checks whether a step is only for the case that the change fails. */
export const isRecoveryStep = ({ id }: PlanStep): boolean =>
  /^(?:roll-back$|restore$|finish-or-roll-back)/.test(id)
