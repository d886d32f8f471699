import { t } from '../../../i18n/index.ts'
import type { RenderedRelease } from '../../cluster/changes/rendered-release.ts'
import type { RunbookBlock } from '../runbook/write.ts'
import { buildUpgradeBackupBlocks, needsBackupBeforeUpgrade } from './backups.ts'
import { buildChangeSteps, type ChangeStep, type UpgradeCommandBuilder } from './change-steps.ts'
import { buildCliSwitchBlocks, dependsOnCliVersion } from './cli-version.ts'
import { listRequiredStepIds, type PlanInput, type PlannedUpgrade, type PlanStep } from './input.ts'
import { buildLicenceSteps, buildWarningSteps } from './licence-and-warning-steps.ts'
import { buildMainStepIntroduction, chooseMainStepTitle, lastChartUpgradeId } from './main-step.ts'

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
  readonly upgradeWithCommands?: UpgradeWithCommands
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
  /**
   * True if this is the first upgrade and its backup uses the CLI. Before a later backup, the previous
   * upgrade has already switched the CLI.
   */
  readonly switchesCliBeforeBackup: boolean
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
  const switchesCliBeforeBackup = isFirst && dependsOnCliVersion(backupBlocks ?? [])
  const changeSteps = buildChangeSteps(input, upgrade)
  return { upgrade, earlierUpgrades, isFirst, backupBlocks, switchesCliBeforeBackup, changeSteps }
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
  const shouldSwitchCli = isCliUsedInPlan && needsCliSwitchInMainStep(draft)
  return [
    ...preparationSteps.map((step) => makeStepIdUnique(step, upgrade)),
    ...buildBackupSteps(draft),
    ...completeChangeSteps(input, draft, { shouldSwitchCli }),
  ]
}

/** The main step must switch the CLI if no step has done so yet, or if the chart version changes. */
function needsCliSwitchInMainStep({ upgrade, isFirst, switchesCliBeforeBackup }: UpgradeDraft): boolean {
  const wouldBeFirstSwitch = isFirst && !switchesCliBeforeBackup
  const changesChartVersion = upgrade.from.catalog.chartVersion !== upgrade.to.catalog.chartVersion
  return wouldBeFirstSwitch || changesChartVersion
}

// The same step can occur in several upgrades, so its ID gets a suffix from the ID of its upgrade. There are
// three kinds of upgrade IDs:
// - `to-0.31` reaches an intermediate chart version.
// - `lastChartUpgradeId` reaches the new chart. A plan has only one such upgrade.
// - `kubernetes-1.34` changes the version of Kubernetes.

/** Returns `0.31` for the upgrade `to-0.31`. An ID such as `kubernetes-1.34` stays as it is. */
function getIdSuffix({ id }: PlannedUpgrade): string {
  return id.replace(/^to-/, '')
}

/**
 * Turns `warnings` into `warnings-0.31`, for example. The steps of the last chart upgrade keep their plain
 * IDs.
 */
function makeStepIdUnique(step: PlanStep, upgrade: PlannedUpgrade): PlanStep {
  if (upgrade.id === lastChartUpgradeId) return step
  return { ...step, id: `${step.id}-${getIdSuffix(upgrade)}` }
}

/** Returns the backup of an upgrade, if it needs one, after a step that switches the CLI where necessary. */
function buildBackupSteps({
  upgrade,
  isFirst,
  backupBlocks,
  switchesCliBeforeBackup,
}: UpgradeDraft): readonly MergeableStep[] {
  const steps: MergeableStep[] = []
  if (switchesCliBeforeBackup) {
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

function getFirstBackupIdAndTitle(upgrade: PlannedUpgrade): Pick<PlanStep, 'id' | 'title'> {
  // An effect of the upgrade, such as lost data, may require a step with the ID `snapshot` or
  // `snapshot-etcd`. This backup is that step, so it takes the required ID.
  const requiredStepIds = listRequiredStepIds(upgrade)
  const requiredId = (['snapshot', 'snapshot-etcd'] as const).find((id) => requiredStepIds.has(id))
  // Otherwise, the ID describes the method. Without a host cluster, a backup is always a snapshot. With one,
  // the method depends on the backing store, so the ID is the general `back-up`.
  const runsWithoutHost = Boolean(upgrade.from.deploymentMode)
  const defaultId = runsWithoutHost ? 'snapshot' : 'back-up'
  return { id: requiredId ?? defaultId, title: t`Back up` }
}

function getLaterBackupIdAndTitle(upgrade: PlannedUpgrade): Pick<PlanStep, 'id' | 'title'> {
  // A later backup always needs a suffix, because the first backup may have the plain ID `snapshot`. The last
  // chart upgrade has no version in its ID, so its suffix is the minor of the new chart.
  const idSuffix = upgrade.id === lastChartUpgradeId ? upgrade.to.catalog.minor : getIdSuffix(upgrade)
  // `targetVersionLabel` is a text such as `0.31` or `Kubernetes 1.34`. It is empty if no version changes.
  const upgradeLabel = upgrade.targetVersionLabel || t`this upgrade`
  return { id: `snapshot-${idSuffix}`, title: t`Take a fresh backup before ${upgradeLabel}` }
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
    upgradeWithCommands: appliedUpgrade,
  }
}
