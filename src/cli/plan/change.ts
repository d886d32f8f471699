import { loadIntermediateCharts } from '../../core/chart/load-version.ts'
import {
  migrateRunningOverrides,
  type ChangedValueRow,
  type ChangeEffect,
  compareValues,
  combineEffectsOfUpgradePath,
  buildChangeRows,
  listSkippedMinorEffects,
  type RenderedRelease,
  type ValueChange,
} from '../../core/cluster/changes/index.ts'
import { type DeriveOptions, type JsonObject } from '../../core/index.ts'
import { type PlanReportWarning, type Plan, type PlanInput, buildPlan } from '../../core/operate/plan/plan.ts'
import {
  type ChangedFile,
  compareInstallers,
  mergeValuesThatFluxPreserves,
  type InstallerReport,
  isHarmful,
  listInstallerFieldEffects,
  type PlannedChange,
} from '../../repositories/index.ts'
import { nodeJsEncodings, createCliDeriveOptions } from '../command.ts'
import { buildTeamPolicyForRelease } from '../lint/check-values.ts'
import type { LoadedChange } from './load-change.ts'
import { listFilesForPlanCommands } from './input-files.ts'
import {
  completeInstallerDetails,
  listNamespaceLossEffects,
  readInstallerInputs,
} from './installer-change.ts'
import { buildSaveValuesBlocks } from './save-files.ts'
import { getInputName } from '../read-input.ts'

// Plans one change for `plan --from FILE --to FILE`: it works out the effects and the steps. The files of
// `--from` are the "running side" of the change, and the files of `--to` are the "new side".

/**
 * The effects and steps of a change that upgrades the release, as opposed to replacing it with another
 * release.
 */
export interface ChangeDetails
  extends PlannedChange, Pick<LoadedChange, 'newChartSupport' | 'assumed' | 'versionsFromComments'> {
  readonly kind: 'change'
  readonly rows: readonly ChangedValueRow[]
  readonly warnings: readonly PlanReportWarning[]
  /** The file before and after the change; null unless both sides have a file, of the same kind. */
  readonly file: ChangedFile | null
  readonly isHarmfulOrRejected: boolean
}

interface RenderedNewValues {
  readonly newRelease: RenderedRelease
  /** What the user must change in the new values before the new chart accepts them. */
  readonly requiredMigrations: readonly ValueChange[]
}

interface UpgradeAnalysis extends RenderedNewValues {
  readonly plan: Plan
  /** How the fields of the installer, such as those of a HelmRelease, differ between the two sides. */
  readonly installerReport: InstallerReport
}

export async function evaluateChange(change: LoadedChange): Promise<ChangeDetails> {
  const runningRelease = change.runningRelease
  const analysis = await planUpgrade(change)
  const { plan, newRelease, installerReport } = analysis
  const effects = listAllEffects(change, analysis)
  return {
    kind: 'change',
    name: change.config.release.name,
    from: runningRelease,
    to: newRelease,
    effects,
    rows: buildChangeRows(runningRelease, newRelease, effects),
    plan,
    newChartSupport: change.newChartSupport,
    unreadableValuesNotes: change.unreadableValuesNotes,
    installerReport,
    assumed: change.assumed,
    versionsFromComments: change.versionsFromComments,
    warnings: plan.findings.warnings,
    file: findChangedFile(change),
    isHarmfulOrRejected: hasHarmOrRejection(analysis, effects),
  }
}

/** Plans the steps from the running release to the new one, through all chart versions between them. */
export async function planUpgrade(change: LoadedChange): Promise<UpgradeAnalysis> {
  const { runningSide } = change
  const { before, after } = readInstallerInputs(change)
  const installerReport = compareInstallers(before, after)
  // An installer may merge the new values over the old ones, as Flux does with `preserveValues`.
  const newValues = mergeValuesThatFluxPreserves(before, after)
  const { newRelease, requiredMigrations } = renderNewValues(change, newValues)
  const harmfulInstallerEffects = listInstallerFieldEffects(installerReport).filter(
    ({ severity }) => severity === 'error',
  )

  const plan = buildPlan({
    config: change.config,
    runningRelease: change.runningRelease,
    newRelease,
    chart: await loadUpgradeCharts(change),
    fastEncodings: nodeJsEncodings,
    getLintEnvironment: createLintEnvironmentGetter(change, newRelease),
    installer: completeInstallerDetails(change),
    files: listFilesForPlanCommands(change),
    // `assumed` lists the facts about the running release that neither the files nor the options give.
    assumedReleaseFields: change.assumed.filter((field) => field !== 'version'),
    hasLegacyValuesFormat: change.hasLegacyRunningValues,
    hasInstallerFile: runningSide.installer !== null && runningSide.file !== null,
    migrationMessages: requiredMigrations.map((migration) => migration.description),
    buildSaveFilesBlocks: buildSaveValuesBlocks,
    harmfulFileEffects: [...listNamespaceLossEffects(change), ...harmfulInstallerEffects],
  })
  return { plan, newRelease, requiredMigrations, installerReport }
}

/**
 * Renders the new values. The new chart may reject them because they still have settings of an older chart.
 * If migrating those settings helps, the result has the migrated values.
 */
function renderNewValues({ charts, render }: LoadedChange, values: JsonObject): RenderedNewValues {
  const release = render(charts.newChart, values)
  const unmigratedResult = { newRelease: release, requiredMigrations: [] }
  if (release.helmRejections.length === 0) return unmigratedResult

  const migratedValues = migrateRunningOverrides(release.overrides, release.catalog).values
  const migratedRelease = render(charts.newChart, migratedValues)
  if (migratedRelease.helmRejections.length > 0) return unmigratedResult
  return {
    newRelease: migratedRelease,
    requiredMigrations: compareValues(release.overrides, migratedRelease.overrides),
  }
}

/**
 * Returns the charts for the plan, as one object: the new chart, with the extra fields `runningChart` and
 * `intermediateCharts` if the minor version changes.
 */
async function loadUpgradeCharts({ charts }: LoadedChange): Promise<PlanInput['chart']> {
  const { runningChart, newChart } = charts
  const intermediateCharts = await loadIntermediateCharts(runningChart.catalog.minor, newChart.catalog.minor)
  if (runningChart.catalog.minor === newChart.catalog.minor) return newChart
  return { ...newChart, runningChart, intermediateCharts }
}

/**
 * Returns a function that gives the "lint environment" of a release in the plan, which is the options with
 * which that release is checked.
 *
 * Only the team policy differs between the releases. The policy includes the findings that comments in the
 * files accept, so each side has its own. A release that has reached the new chart gets the policy of the new
 * side.
 */
function createLintEnvironmentGetter(
  change: LoadedChange,
  newRelease: RenderedRelease,
): (release: RenderedRelease) => DeriveOptions {
  const { runningSide, newSideAsWritten, newSideWithSetFlags, team } = change
  const runningTeamPolicy = buildTeamPolicyForRelease(runningSide, { files: runningSide.sources, team })
  // A comment accepts a finding at one place in a file. The `--set` flags move the place of a setting to the
  // command line, so the settings are located with the flags applied. The comments come from the files as
  // written.
  const newTeamPolicy = buildTeamPolicyForRelease(newSideWithSetFlags, {
    files: newSideAsWritten.sources,
    team,
  })
  return (release) => {
    // If only the values change, the running release has the new chart too, but it keeps its own policy.
    const isRunningRelease = release === change.runningRelease
    const hasReachedNewChart = !isRunningRelease && release.catalog.minor === newRelease.catalog.minor
    return { ...createCliDeriveOptions(), team: hasReachedNewChart ? newTeamPolicy : runningTeamPolicy }
  }
}

function listAllEffects(
  change: LoadedChange,
  { plan, newRelease }: UpgradeAnalysis,
): readonly ChangeEffect[] {
  const runningRelease = change.runningRelease
  // The first path of a finding is its most relevant one.
  const invalidPaths = plan.findings.errors.flatMap(({ paths }) => paths.slice(0, 1))
  return [
    ...listNamespaceLossEffects(change),
    ...combineEffectsOfUpgradePath(runningRelease, plan.intermediateUpgrades, newRelease, invalidPaths),
    ...listSkippedMinorEffects(runningRelease, newRelease),
  ]
}

/**
 * A plan has this step if the new chart has errors with the running values, which the user must fix first.
 */
const fixRunningValuesStepId = 'fix-running'

function hasHarmOrRejection(
  { plan, requiredMigrations, installerReport }: UpgradeAnalysis,
  effects: readonly ChangeEffect[],
): boolean {
  return (
    requiredMigrations.length > 0 ||
    installerReport.changes.some(isHarmful) ||
    plan.steps.some(({ id }) => id === fixRunningValuesStepId) ||
    effects.some(({ severity }) => severity === 'error')
  )
}

/** Returns the text of the installer's file, such as a HelmRelease, before and after the change. */
function findChangedFile({ options, runningSide, newSideAsWritten }: LoadedChange): ChangedFile | null {
  // `file` is the text of the installer's file, not its name. It is null for a plain values file.
  const before = runningSide.file
  const after = newSideAsWritten.file
  if (before === null || after === null) return null
  if (runningSide.kind !== newSideAsWritten.kind) return null
  return { name: getInputName(options.to?.[0] ?? ''), before, after }
}
