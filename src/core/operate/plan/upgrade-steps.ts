import { t } from '../../../i18n/index.ts'
import type { Finding } from '../../checks/engine/rule.ts'
import { getChartMinorNumber, type RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import { listEnabledProFeatures } from '../../cluster/topology/pro-features.ts'
import { installerSupportById } from '../../exchange/installers/tools.ts'
import { buildPlatformConnection } from '../../exchange/installers/shared/connect-platform.ts'
import { formatPath } from '../../text/values/tree.ts'
import { buildLicenceBlocks } from '../runbook/install.ts'
import { type RunbookBlock, runbookBlock } from '../runbook/write.ts'
import { buildUpgradeBackupBlocks, needsBackupBeforeUpgrade } from './backups.ts'
import { buildChangeSteps, type ChangeStep, type UpgradeCommandBuilder } from './change-steps.ts'
import { buildCliSwitchBlocks, dependsOnCliVersion } from './cli-version.ts'
import { findFindingsOnlyInRelease } from './findings.ts'
import {
  listRequiredStepIds,
  type PlanInput,
  type PlannedUpgrade,
  type PlanStep,
  getReleaseForCommands,
} from './input.ts'
import { buildMainStepIntroduction, chooseMainStepTitle, lastChartUpgradeId } from './main-step.ts'
import { formatPlanEdit } from './upgrades.ts'

// Turns the upgrades of a plan into steps. Each upgrade leads from one "state", a chart version with its
// values, to the next. It gets these steps, as far as it needs them:
// 1. Provide a licence, and resolve new warnings.
// 2. Back up.
// 3. Make the change. Among these "change steps" is the "main step", which applies the chart and the values.
//
// Each version of the vCluster CLI has its own commands. So if any step of the plan uses the CLI, the plan
// keeps the CLI at the version of the running chart. It "switches the CLI", which means that it installs
// another version, in two places:
// - before the first backup, to the version that runs now
// - in the main step of an upgrade, to the version that the step applies

/**
 * An upgrade with the function that builds its commands, which can take the chart version from a variable.
 */
export interface UpgradeWithCommands {
  readonly upgrade: PlannedUpgrade
  readonly buildCommands: UpgradeCommandBuilder
}

/** A step with the details that are needed to merge similar upgrades into a table. */
export interface MergeableStep extends PlanStep {
  readonly isBackup?: boolean
  /** Set only for a main step. */
  readonly appliedUpgrade?: UpgradeWithCommands
}

/**
 * The backup and the change steps of an upgrade, before it is known whether they must switch the CLI. That
 * depends on the drafts of all upgrades together.
 */
interface UpgradeDraft {
  readonly upgrade: PlannedUpgrade
  readonly earlierUpgrades: readonly PlannedUpgrade[]
  readonly isFirst: boolean
  /** Null if the upgrade needs no backup. */
  readonly backupBlocks: readonly RunbookBlock[] | null
  readonly changeSteps: readonly ChangeStep[]
}

/** Returns the steps of all upgrades in order. */
export function buildUpgradeSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly MergeableStep[] {
  const drafts = upgrades.map((upgrade, index) => draftUpgrade(input, upgrade, upgrades.slice(0, index)))
  const isCliUsedInPlan = drafts.some(usesCli)
  return drafts.flatMap((draft) => {
    const steps = completeDraft(input, draft, { isCliUsedInPlan })
    return draft.upgrade.isOptional ? steps.map(markStepOptional) : steps
  })
}

export function markStepOptional<Step extends PlanStep>(step: Step): Step {
  return { ...step, title: t`${step.title} (optional)`, isOptional: true }
}

function draftUpgrade(
  input: PlanInput,
  upgrade: PlannedUpgrade,
  earlierUpgrades: readonly PlannedUpgrade[],
): UpgradeDraft {
  const isFirst = earlierUpgrades.length === 0
  const backupBlocks = needsBackupBeforeUpgrade(upgrade, { isFirst })
    ? buildUpgradeBackupBlocks(input, upgrade)
    : null
  return { upgrade, earlierUpgrades, isFirst, backupBlocks, changeSteps: buildChangeSteps(input, upgrade) }
}

function usesCli({ backupBlocks, changeSteps }: UpgradeDraft): boolean {
  return (
    dependsOnCliVersion(backupBlocks ?? []) || changeSteps.some(({ blocks }) => dependsOnCliVersion(blocks))
  )
}

/** Returns all steps of one upgrade. */
function completeDraft(
  input: PlanInput,
  draft: UpgradeDraft,
  { isCliUsedInPlan }: { readonly isCliUsedInPlan: boolean },
): readonly MergeableStep[] {
  const { upgrade, earlierUpgrades } = draft
  const preparationSteps = [
    ...buildLicenceSteps(input, upgrade),
    ...buildWarningSteps(input, upgrade, earlierUpgrades),
  ]
  const shouldSwitchCli = isCliUsedInPlan && !isCliAlreadyAtNewVersion(draft)
  return [
    ...preparationSteps.map((step) => makeStepIdUnique(step, upgrade)),
    ...buildBackupSteps(draft),
    ...completeChangeSteps(input, draft, { shouldSwitchCli }),
  ]
}

/** Returns the backup of an upgrade, if it needs one, after a step that switches the CLI where necessary. */
function buildBackupSteps(draft: UpgradeDraft): readonly MergeableStep[] {
  const { upgrade, isFirst, backupBlocks } = draft
  const steps: MergeableStep[] = []
  if (switchesCliBeforeBackup(draft)) {
    steps.push({
      id: 'cli',
      title: t`Use the vCluster CLI of the running version`,
      blocks: buildCliSwitchBlocks(upgrade.from),
    })
  }
  if (backupBlocks) {
    const idAndTitle = isFirst ? getFirstBackupIdAndTitle(upgrade) : getLaterBackupIdAndTitle(upgrade)
    steps.push({ ...idAndTitle, blocks: backupBlocks, isBackup: true })
  }
  return steps
}

/**
 * Checks whether the backup is the first of the plan and uses the CLI. Before a later backup, the previous
 * upgrade has already switched the CLI.
 */
function switchesCliBeforeBackup({ isFirst, backupBlocks }: UpgradeDraft): boolean {
  return isFirst && dependsOnCliVersion(backupBlocks ?? [])
}

/** Checks whether an earlier step has switched the CLI, and the upgrade keeps that chart version. */
function isCliAlreadyAtNewVersion(draft: UpgradeDraft): boolean {
  const { from, to } = draft.upgrade
  const wasCliSwitched = !draft.isFirst || switchesCliBeforeBackup(draft)
  return wasCliSwitched && from.catalog.chartVersion === to.catalog.chartVersion
}

/** Gives the change steps unique IDs, and adds the commands to the main step. */
function completeChangeSteps(
  input: PlanInput,
  { upgrade, changeSteps }: UpgradeDraft,
  { shouldSwitchCli }: { readonly shouldSwitchCli: boolean },
): readonly MergeableStep[] {
  return changeSteps.map((step) => {
    // Only the main step has `buildCommands`.
    if (!step.buildCommands) return makeStepIdUnique(step, upgrade)
    const buildCommands = shouldSwitchCli
      ? prependCliSwitch(step.buildCommands, upgrade.to)
      : step.buildCommands
    return buildMainStep(input, { upgrade, buildCommands }, step.title)
  })
}

/**
 * Gives a step an ID that is unique in the plan, because the same step can occur in several upgrades. For
 * example, `warnings` becomes `warnings-0.31` in the upgrade `to-0.31`. The one upgrade that reaches the new
 * chart and values has the ID `lastChartUpgradeId`, and its steps get no suffix.
 */
function makeStepIdUnique(step: PlanStep, upgrade: PlannedUpgrade): PlanStep {
  if (upgrade.id === lastChartUpgradeId) return step
  return { ...step, id: `${step.id}-${getIdSuffix(upgrade)}` }
}

/** Matches the start of the ID of an upgrade to an intermediate version, such as `to-0.31`. */
const intermediateIdPrefixPattern = /^to-/

/** Returns `0.31` for the upgrade `to-0.31`. An ID such as `kubernetes-1.34` stays as it is. */
function getIdSuffix({ id }: PlannedUpgrade): string {
  return id.replace(intermediateIdPrefixPattern, '')
}

function getFirstBackupIdAndTitle(upgrade: PlannedUpgrade): Pick<PlanStep, 'id' | 'title'> {
  // A risky change lists the IDs of the steps that it requires. If one of them is a snapshot, the backup
  // serves as that step.
  const requiredStepIds = listRequiredStepIds(upgrade)
  const requiredId = (['snapshot', 'snapshot-etcd'] as const).find((id) => requiredStepIds.has(id))
  const runsWithoutHost = Boolean(upgrade.from.deploymentMode)
  // Without a host cluster, a backup is always a snapshot. With one, the method depends on the backing store.
  const defaultId = runsWithoutHost ? 'snapshot' : 'back-up'
  return { id: requiredId ?? defaultId, title: t`Back up` }
}

function getLaterBackupIdAndTitle(upgrade: PlannedUpgrade): Pick<PlanStep, 'id' | 'title'> {
  // The ID of the last chart upgrade contains no version, so the version is taken from its chart.
  const idSuffix = upgrade.id === lastChartUpgradeId ? upgrade.to.catalog.minor : getIdSuffix(upgrade)
  // The label is empty if only values change.
  const upgradeLabel = upgrade.targetVersionLabel || t`this upgrade`
  return { id: `snapshot-${idSuffix}`, title: t`Take a fresh backup before ${upgradeLabel}` }
}

function prependCliSwitch(
  buildCommands: UpgradeCommandBuilder,
  newState: RenderedRelease,
): UpgradeCommandBuilder {
  return (variables) => [
    ...buildCliSwitchBlocks(newState, variables.chartVersionVariable),
    ...buildCommands(variables),
  ]
}

function buildMainStep(
  input: PlanInput,
  appliedUpgrade: UpgradeWithCommands,
  fallbackTitle: string,
): MergeableStep {
  const { upgrade, buildCommands } = appliedUpgrade
  // Without shell variables, the commands contain the real version and file name.
  const noVariables = {}
  return {
    id: upgrade.id,
    title: chooseMainStepTitle(input, upgrade, fallbackTitle),
    blocks: [...buildMainStepIntroduction(input, upgrade), ...buildCommands(noVariables)],
    appliedUpgrade,
  }
}

/** Returns the step that provides a licence, if the upgrade adds features that need one. */
function buildLicenceSteps(input: PlanInput, { from, to }: PlannedUpgrade): readonly PlanStep[] {
  const oldFeatures = listLicensedFeatures(from)
  const addsFeature = listLicensedFeatures(to).some((feature) => !oldFeatures.includes(feature))
  if (!addsFeature) return []
  const platformConnection = buildPlatformConnection(installerSupportById[input.installer.tool], {
    values: to.effectiveValues,
    chartMinor: getChartMinorNumber(to),
    release: getReleaseForCommands(input),
  })
  if (!platformConnection) return []
  const hasLicenceAlready = oldFeatures.length > 0
  const blocks = hasLicenceAlready
    ? [
        runbookBlock.text(
          `${platformConnection.reason}. ${t`Confirm that your licence includes all of these.`}`,
        ),
      ]
    : buildLicenceBlocks(platformConnection)
  return [{ id: 'licence', title: platformConnection.title, blocks }]
}

function listLicensedFeatures(state: RenderedRelease): readonly string[] {
  const features = listEnabledProFeatures({
    values: state.effectiveValues,
    chartMinor: getChartMinorNumber(state),
  })
  return features.map(({ name }) => name)
}

/** Returns the step with the warnings that first appear in this upgrade, if there are any. */
function buildWarningSteps(
  input: PlanInput,
  upgrade: PlannedUpgrade,
  earlierUpgrades: readonly PlannedUpgrade[],
): readonly PlanStep[] {
  const changesOnlyValues = upgrade.targetVersionLabel === ''
  if (changesOnlyValues) return []
  const earlierStates = [input.runningRelease, ...earlierUpgrades.map(({ to }) => to)]
  // Other steps of the plan correct the errors that a new chart brings. No step does that for a new version
  // of Kubernetes, so such an upgrade lists findings of every severity.
  const isKubernetesOnlyUpgrade = upgrade.kubernetesOnlyEdit !== undefined
  const findings = findFindingsOnlyInRelease(input, upgrade.to, ...earlierStates).filter(
    ({ severity }) => severity === 'warning' || isKubernetesOnlyUpgrade,
  )
  if (findings.length === 0) return []
  const blocks = findings.flatMap((finding) => [
    runbookBlock.warning(finding.message),
    ...buildFixBlocks(input, finding),
  ])
  const title = findings.some(({ severity }) => severity === 'error')
    ? t`Do not upgrade to ${upgrade.targetVersionLabel} until these errors are fixed`
    : t`Before ${upgrade.targetVersionLabel}: resolve its warnings`
  return [{ id: 'warnings', title, blocks }]
}

/** Lists the edits that fix a finding. If there are none, names its setting. */
function buildFixBlocks(input: PlanInput, finding: Finding): readonly RunbookBlock[] {
  const { fix } = finding
  const edits = fix?.patch.edits ?? []
  if (fix && edits.length > 0) {
    return [
      runbookBlock.introduction(t`${fix.title}, from this version on:`),
      ...runbookBlock.list(edits.map((edit) => formatPlanEdit(input, edit))),
    ]
  }
  const [mainPath] = finding.paths
  return mainPath ? [runbookBlock.text(t`The setting is ${formatPath(mainPath)}.`)] : []
}
