import { t } from '../../../i18n/index.ts'
import { getInstallerOperations } from '../../exchange/installers/tools.ts'
import { findObsoleteObjects } from '../../exchange/installers/shared/obsolete-objects.ts'
import type { JsonObject } from '../../text/json.ts'
import { requiredShellVariable, type ShellWord } from '../../text/shell/command.ts'
import { declarePlaceholderVariable } from '../../text/shell/compose.ts'
import { buildVersionCheckBlocks, type DeploymentGoal } from '../runbook/deployed-version.ts'
import { buildInstallerApplyBlocks, buildRolloutWaits } from '../runbook/installers.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { buildCliSwitchBlocks, dependsOnCliVersion } from './cli-version.ts'
import { getRunningStateFile, doesCommandTakeValuesFile } from './files.ts'
import {
  buildRunbookContextOfState,
  type PlanInput,
  type PlannedUpgrade,
  getInstallerForCommands,
  renderStateWithPrintedNames,
} from './input.ts'
import { chooseDeploymentEvidence } from './upgrades.ts'
import { buildHostlessApplyBlocks } from './without-host.ts'
import { summariseEffect } from '../../cluster/changes/effect.ts'

// Writes the instructions to return to the previous state after a failed upgrade. A state is a chart version
// with its values. Both a rollback and a restore need these instructions.
//
// A plan may have several upgrades, and cannot know which one will fail. So the commands use the shell
// variables VERSION and VALUES for the chart version and the values file. The user sets these variables to
// the state before the upgrade that failed.

/** How the user undoes the change in their own files. */
export interface FileUndoInstructions {
  /** A sentence, such as "Revert the commit of the upgrade". */
  readonly undoSentence: string
  /**
   * Commands that replace `undoSentence`, by reversing the plan's Git patches. Null if the plan has no
   * patches, or if the user had to make a change by hand.
   */
  readonly reversePatchBlocks: readonly RunbookBlock[] | null
}

interface ApplyPreviousOptions extends FileUndoInstructions {
  /** Later commands need the vCluster CLI of the older version. */
  readonly needsOlderCli?: boolean
}

interface InstallerCommandOptions {
  readonly upgrades: readonly PlannedUpgrade[]
  /** The upgrade that supplies the parts of the commands for which there is no variable. */
  readonly modelUpgrade: PlannedUpgrade
  readonly valuesFile: ShellWord
}

/** Returns the instructions to apply the previous state, with the same installer as the upgrade. */
export function buildApplyPreviousBlocks(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  { undoSentence, reversePatchBlocks, needsOlderCli = false }: ApplyPreviousOptions,
): readonly RunbookBlock[] {
  const [firstUpgrade] = upgrades
  if (!firstUpgrade) return []

  const wereFilesPatched = input.patchesByUpgradeId !== undefined
  // If a command takes a values file and no patch has changed it, the previous values are still in a file of
  // their own. VALUES then names that file.
  const usesValuesVariable = doesCommandTakeValuesFile(input) && !wereFilesPatched
  // Otherwise, the command names the file with the running values, which the user must change back first.
  const valuesFile = usesValuesVariable ? requiredShellVariable('VALUES') : getRunningStateFile(input)
  // Commands change that file back by reversing the Git patches. Without such commands, the user does it by
  // hand.
  const mustUndoByHand = !usesValuesVariable && reversePatchBlocks === null

  const commandBlocks = buildInstallerCommands(input, { upgrades, modelUpgrade: firstUpgrade, valuesFile })
  const versionsSentence = describePreviousVersions(upgrades)
  const blocks = [
    ...(reversePatchBlocks ?? []),
    runbookBlock.introduction(mustUndoByHand ? `${undoSentence} ${versionsSentence}` : versionsSentence),
  ]
  if (hasSeveralPreviousVersions(upgrades)) blocks.push(buildVersionVariableBlock())
  if (usesValuesVariable) blocks.push(buildValuesVariableBlock())
  if (needsOlderCli || dependsOnCliVersion(commandBlocks)) {
    blocks.push(...buildCliSwitchBlocks(firstUpgrade.from, findVersionVariable(upgrades)))
  }
  return [...blocks, ...commandBlocks]
}

/** Writes the commands with which the installer applies the previous state. */
function buildInstallerCommands(
  input: PlanInput,
  { upgrades, modelUpgrade, valuesFile }: InstallerCommandOptions,
): readonly RunbookBlock[] {
  const { from: previousState, to: failedState } = modelUpgrade
  const chartVersionVariable = findVersionVariable(upgrades)
  // Standalone and Docker have no host cluster, and therefore no runbook context.
  const previousContext = buildRunbookContextOfState(input, previousState)
  if (!previousContext) {
    const changeBack = { oldRelease: failedState, newRelease: previousState }
    return buildHostlessApplyBlocks(input, changeBack, { valuesFile, chartVersionVariable })
  }
  // Argo CD does not delete the objects that are no longer rendered, so the commands have to name them.
  const needsPruning = getInstallerOperations(input.installer).prune !== undefined
  return buildInstallerApplyBlocks({
    contextAfterChange: previousContext,
    installer: getInstallerForCommands(input),
    isInstallerPaused: false,
    valuesFile,
    chartVersionVariable,
    obsoleteObjects: needsPruning
      ? upgrades.flatMap((upgrade) => listAddedObjects(input, upgrade))
      : undefined,
  })
}

/** Lists the objects that an upgrade adds, which become obsolete when it is undone. */
function listAddedObjects(input: PlanInput, { from, to }: PlannedUpgrade): readonly JsonObject[] {
  return findObsoleteObjects(
    renderStateWithPrintedNames(input, to).manifests,
    renderStateWithPrintedNames(input, from).manifests,
  )
}

/**
 * Returns commands that prove that the previous state is deployed again. The commands read the version from
 * an object in the host cluster, so there are none for Standalone and Docker.
 * @param shouldWaitForPods false before a restore, because the pods may not start on the newer data
 */
export function buildPreviousVersionCheck(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  { shouldWaitForPods }: { readonly shouldWaitForPods: boolean },
): readonly RunbookBlock[] {
  const lastUpgrade = upgrades.at(-1)
  if (!lastUpgrade) return []
  const { from: previousState, to: failedState } = lastUpgrade
  const previousContext = buildRunbookContextOfState(input, previousState)
  if (!previousContext) return []
  const waitCommands = shouldWaitForPods ? buildRolloutWaits(previousContext) : []
  // We cannot render a legacy chart, so we do not know which of its objects shows the version.
  if (mayReturnToLegacyChart(input, upgrades))
    return [runbookBlock.titledCommand(t`Wait for the pods`, waitCommands)]

  const goal: DeploymentGoal = {
    contextAfterChange: previousContext,
    installer: getInstallerForCommands(input),
    chartVersionVariable: findVersionVariable(upgrades),
  }
  const expectedVersionText = t`You should see the previous version, and no error. Otherwise, stop.`
  if (upgrades.length > 1) return buildVersionCheckBlocks(goal, waitCommands, expectedVersionText)

  // With a single upgrade, we know what has changed, so we can choose the best evidence that it was undone:
  // the chart version, the Kubernetes version, or the age of the pods if both versions stay the same.
  const evidence = chooseDeploymentEvidence(failedState, previousState)
  const isPodAgeTheEvidence = evidence.shouldCheckPodAge !== undefined
  const expectedResult = isPodAgeTheEvidence
    ? t`The version is the same with both values, so also make sure that the previous ones were deployed without an error.`
    : expectedVersionText
  return buildVersionCheckBlocks({ ...goal, ...evidence }, waitCommands, expectedResult)
}

/**
 * Checks whether undoing one of these upgrades leads back to a legacy chart, which is a chart before 0.20.
 */
function mayReturnToLegacyChart(input: PlanInput, upgrades: readonly PlannedUpgrade[]): boolean {
  if (input.hasLegacyValuesFormat !== true) return false
  // A state cannot describe a legacy chart. So if one runs, `input.runningRelease` holds a stand-in: the
  // state right after leaving that chart, with converted values. Undoing the upgrade to this stand-in leads
  // back to the legacy chart.
  return upgrades.some(({ to }) => to === input.runningRelease)
}

export function hasSeveralPreviousVersions(upgrades: readonly PlannedUpgrade[]): boolean {
  return new Set(upgrades.map(({ from }) => from.catalog.chartVersion)).size > 1
}

/** Returns undefined if there is only one version to return to, which the commands then name. */
function findVersionVariable(upgrades: readonly PlannedUpgrade[]): ShellWord | undefined {
  return hasSeveralPreviousVersions(upgrades) ? requiredShellVariable('VERSION') : undefined
}

/** Returns a sentence such as "The chart was 0.30.4 before 0.31, 0.31.2 before 0.32." */
export function describePreviousVersions(upgrades: readonly PlannedUpgrade[]): string {
  const versions = hasSeveralPreviousVersions(upgrades)
    ? upgrades
        .map(({ targetVersionLabel, from }) => t`${from.catalog.chartVersion} before ${targetVersionLabel}`)
        .join(', ')
    : (upgrades[0]?.from.catalog.chartVersion ?? '')
  return t`The chart was ${versions}.`
}

export function buildVersionVariableBlock(): RunbookBlock {
  return runbookBlock.command(
    declarePlaceholderVariable('VERSION', 'CHART'),
    t`Replace CHART with that version.`,
  )
}

export function buildValuesVariableBlock(): RunbookBlock {
  return runbookBlock.command(
    declarePlaceholderVariable('VALUES', 'FILE'),
    t`Replace FILE with the values that ran then. Each backup has saved them.`,
  )
}

/**
 * Says in a few sentences what undoing these upgrades does to the virtual cluster; empty if nothing is worth
 * a mention.
 */
export function summariseUndoEffects(upgrades: readonly PlannedUpgrade[]): string {
  const effects = upgrades.flatMap(({ undoMethod }) => undoMethod.effects)
  const sentences = new Set(effects.map(({ name }) => summariseEffect(name)))
  return [...sentences].join(' ')
}

/**
 * Names the targets of upgrades, such as "0.31, the new values". An upgrade that changes only values has no
 * version label.
 */
export function formatUpgradeTargets(upgrades: readonly PlannedUpgrade[]): string {
  return upgrades.map(({ targetVersionLabel }) => targetVersionLabel || t`the new values`).join(', ')
}
