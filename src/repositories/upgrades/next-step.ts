import { getLatestPatchVersion } from '../../core/chart/catalog/later-patches.ts'
import { t } from '../../i18n/index.ts'
import { migrateValues } from '../../core/chart/catalog/migrate.ts'
import { getCatalogOfExactVersion, chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import {
  migrateRunningOverrides,
  type ChangeEffect,
  listChangeEffects,
  isEtcdTooOld,
  buildKubernetesVersionEdit,
  describeSettingMove,
  buildPreviousRelease,
  summariseEffect,
  type RenderedRelease,
} from '../../core/cluster/changes/index.ts'
import { type InstallerDetails, type Config, defaultConfig } from '../../core/config.ts'
import { renderReleaseForComparison, type LoadedChart } from '../../core/derive.ts'
import { compareMinors, isMinorAtLeast, parseMinorNumber } from '../../core/text/formats/minor.ts'
import type { ChartRenderEncoders } from '../../core/text/go/encodings.ts'
import { compareVersions, parseVersion } from '../../core/text/go/semver.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import type { JsonObject, Path } from '../../core/text/json.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { type Plan, buildPlan, type PlanStep } from '../../core/operate/plan/plan.ts'
import { resolveInstaller } from '../../core/cluster/assumptions/assume.ts'
import { formatPath, getAtPath } from '../../core/text/values/tree.ts'
import { memoize } from '../evaluate/memoize.ts'

// Finds the next safe upgrade of one virtual cluster, for the upgrade table.

/** A reason why the chart version alone cannot be changed. */
export interface Blocker {
  /** A few words, for tables. */
  readonly title: string
  /** Explains what is changed, or what must be decided. */
  readonly text: string
  /** A person has to decide: the fix loses something or cannot be undone, or there is no fix. */
  readonly needsDecision: boolean
  /**
   * The file refers to values that we cannot read, such as those in a Secret, so any setting may be there.
   */
  readonly hasUnreadableValues?: true
}

/** The next upgrade that is safe. */
export interface NextUpgrade {
  /** `convert`: k3s becomes k8s, with the running version. */
  readonly kind: 'minor' | 'patch' | 'convert'
  /** The exact chart version, `0.36.1`. */
  readonly version: string
  /** The values after the upgrade. */
  readonly values: JsonObject
  /** The number of changes to the values. */
  readonly fixCount: number
  /** The number of further upgrades until the latest version. */
  readonly laterUpgradeCount: number
  readonly from: RenderedRelease
  readonly to: RenderedRelease
  readonly plan: Plan
}

/**
 * The upgrade prospects of a virtual cluster. `nextUpgrade` is null if it runs the latest version, or there
 * is no safe upgrade.
 */
export interface UpgradeOutlook {
  readonly blockers: readonly Blocker[]
  readonly nextUpgrade: NextUpgrade | null
  /** Notes about the rest of the upgrade path to the latest version, beyond the next step. */
  readonly laterUpgradeNotes: readonly string[]
}

interface RunningRelease {
  readonly importedRelease: ImportedRelease
  readonly chartMinor: string
  /** Replaces fields of the assumed installer, so that the commands of the plan name the user's own files. */
  readonly installerOverrides?: Partial<InstallerDetails>
  readonly release: Config['release']
}

const loadChart = memoize(loadChartOfMinor)

const k3sEnabledPath: Path = ['controlPlane', 'distro', 'k3s', 'enabled']
const k0sEnabledPath: Path = ['controlPlane', 'distro', 'k0s', 'enabled']
const k8sTagPath: Path = ['controlPlane', 'distro', 'k8s', 'image', 'tag']

const firstMinorWithoutK3s = '0.33'
const firstMinorWithoutK0s = '0.26'

const stripFinalPeriod = (text: string): string => text.replace(/\.$/, '')

/** The running release, rendered with its current chart and values. */
interface CurrentRelease extends RunningRelease {
  /**
   * The chart that we ship for the running minor version. Its patch version may differ from the running one.
   */
  readonly minorChart: LoadedChart
  /** The encoders that rendering the chart needs. */
  readonly codec: ChartRenderEncoders | undefined
  readonly rendered: RenderedRelease
}

interface ChosenUpgrade {
  readonly kind: NextUpgrade['kind']
  readonly chart: LoadedChart
  readonly laterUpgradeCount: number
}

/** The values for a later chart, and a blocker for each change that was needed to get them. */
interface Migration {
  readonly values: JsonObject
  readonly blockers: readonly Blocker[]
}

/**
 * Finds the next safe upgrade towards the latest version: one minor version, the conversion from k3s that
 * must come before 0.33, or a patch release. The outlook is empty if we do not have the running chart.
 */
export async function findUpgradeOutlook(
  running: RunningRelease,
  latestMinor: string,
  codec?: ChartRenderEncoders,
): Promise<UpgradeOutlook> {
  const { importedRelease, chartMinor, release } = running
  const minorChart = await loadChart(chartMinor)
  if (!minorChart) return { blockers: [], nextUpgrade: null, laterUpgradeNotes: [] }
  const runningChart = selectPatchVersion(minorChart, importedRelease.exactChartVersion ?? undefined)
  const rendered = renderRelease({ release, codec }, runningChart, importedRelease.values)
  const [rejection] = rendered.helmRejections
  if (rejection) {
    const blocker = {
      title: t`Rejected by chart ${chartMinor}`,
      text: rejection.message,
      needsDecision: true,
    }
    return { blockers: [blocker], nextUpgrade: null, laterUpgradeNotes: [] }
  }

  const current: CurrentRelease = { ...running, minorChart, codec, rendered }
  // The newest minor comes first, so the next one is the last.
  const newerMinors = chartMinorsNewestFirst.filter(
    (minor) => compareMinors(minor, chartMinor) > 0 && compareMinors(minor, latestMinor) <= 0,
  )
  const { kind, chart, laterUpgradeCount } = await chooseUpgrade(current, runningChart, newerMinors)
  const laterNotes = await listLaterUpgradeNotes(current, kind, newerMinors)
  const isUpToDate = kind === 'patch' && chart !== null && !hasNewerChartVersion(chart, rendered)
  if (!chart || isUpToDate) return { blockers: [], nextUpgrade: null, laterUpgradeNotes: laterNotes }
  return { ...planUpgrade(current, { kind, chart, laterUpgradeCount }), laterUpgradeNotes: laterNotes }
}

function selectPatchVersion(chart: LoadedChart, version: string | undefined): LoadedChart {
  return { ...chart, catalog: getCatalogOfExactVersion(chart.catalog, version) }
}

function renderRelease(
  { release, codec }: Pick<CurrentRelease, 'release' | 'codec'>,
  chart: LoadedChart,
  overrides: JsonObject,
): RenderedRelease {
  const config: Config = { ...defaultConfig, release, chart: chart.catalog.minor, overrides }
  return renderReleaseForComparison(config, chart, codec)
}

const usesK3s = ({ effectiveValues }: RenderedRelease): boolean =>
  getAtPath(effectiveValues, k3sEnabledPath) === true

/** Chooses the kind of the next upgrade and its chart, which is null if it cannot be loaded. */
async function chooseUpgrade(
  current: CurrentRelease,
  runningChart: LoadedChart,
  newerMinors: readonly string[],
): Promise<Omit<ChosenUpgrade, 'chart'> & { readonly chart: LoadedChart | null }> {
  const { chartMinor, minorChart, rendered } = current
  const laterUpgradeCount = newerMinors.length
  const latestPatchChart = selectPatchVersion(minorChart, getLatestPatchVersion(minorChart.catalog))
  const patchUpgrade: ChosenUpgrade = { kind: 'patch', chart: latestPatchChart, laterUpgradeCount }
  const nextMinor = newerMinors.at(-1)
  if (nextMinor === undefined) return patchUpgrade

  const nextChart = await loadChart(nextMinor)
  const nextMinorRemovesK3s =
    !isMinorAtLeast(chartMinor, firstMinorWithoutK3s) && isMinorAtLeast(nextMinor, firstMinorWithoutK3s)
  if (nextMinorRemovesK3s && usesK3s(rendered)) {
    return { kind: 'convert', chart: runningChart, laterUpgradeCount }
  }
  if (nextChart && needsPatchFirst(current, nextChart)) return patchUpgrade
  return { kind: 'minor', chart: nextChart, laterUpgradeCount: laterUpgradeCount - 1 }
}

/** If the running etcd is too old for the next chart, a patch release of the running version comes first. */
function needsPatchFirst(current: CurrentRelease, nextChart: LoadedChart): boolean {
  const hasNewerPatch = hasNewerChartVersion(current.minorChart, current.rendered)
  if (!hasNewerPatch) return false
  const { values } = migrateToChart(current.importedRelease.values, nextChart)
  return isEtcdTooOld(current.rendered, renderRelease(current, nextChart, values))
}

/** Lists the notes about the way to the latest version, which is the first of `newerMinors`. */
async function listLaterUpgradeNotes(
  { chartMinor, minorChart, rendered }: CurrentRelease,
  kind: NextUpgrade['kind'],
  newerMinors: readonly string[],
): Promise<readonly string[]> {
  const notes: string[] = []
  const keepsK3s = usesK3s(rendered) && kind !== 'convert'
  if (keepsK3s && newerMinors.some((minor) => isMinorAtLeast(minor, firstMinorWithoutK3s))) {
    notes.push(describeLaterK3sConversion())
  }
  const usesK0s = getAtPath(rendered.effectiveValues, k0sEnabledPath) === true
  if (usesK0s && !isMinorAtLeast(chartMinor, firstMinorWithoutK0s)) notes.push(describeK0sRemoval())
  const latestChart = (await loadChart(newerMinors[0] ?? chartMinor)) ?? minorChart
  return [...notes, ...listPinnedKubernetesNotes(rendered, latestChart)]
}

function planUpgrade(
  current: CurrentRelease,
  chosenUpgrade: ChosenUpgrade,
): Pick<UpgradeOutlook, 'blockers' | 'nextUpgrade'> {
  const { importedRelease, rendered: from } = current
  const { kind, chart } = chosenUpgrade
  const migration =
    kind === 'convert'
      ? convertK3sValues(importedRelease.values, chart)
      : migrateToChart(importedRelease.values, chart)
  const plan = buildUpgradePlan(current, chosenUpgrade, migration.values)

  // If some values are in sources that we cannot read, the rendered cluster is not the one that runs. The
  // plan's corrections and effects are then ignored.
  const hasUnreadableValues = importedRelease.notes.some(({ mayHideAnySetting }) => mayHideAnySetting)
  const stepsWithEdits = hasUnreadableValues ? [] : plan.steps.filter(({ edits }) => edits)
  const to = hasUnreadableValues ? renderRelease(current, chart, migration.values) : plan.to
  const valueChangeBlockers = [...migration.blockers, ...stepsWithEdits.map(createCorrectionBlocker)]
  const errorBlockers = hasUnreadableValues ? [] : listPlanErrorBlockers(from, plan)
  return {
    blockers: [...valueChangeBlockers, ...listIntermediateVersionBlockers(plan), ...errorBlockers],
    nextUpgrade: {
      kind,
      version: chart.catalog.chartVersion,
      values: to.overrides,
      fixCount: valueChangeBlockers.length,
      laterUpgradeCount: chosenUpgrade.laterUpgradeCount,
      from,
      to,
      plan,
    },
  }
}

function convertK3sValues(runningValues: JsonObject, { catalog }: LoadedChart): Migration {
  return {
    values: migrateRunningOverrides(runningValues, catalog).values,
    blockers: [createK3sConversionBlocker()],
  }
}

function buildUpgradePlan(
  current: CurrentRelease,
  { kind, chart }: ChosenUpgrade,
  newValues: JsonObject,
): Plan {
  const { importedRelease, chartMinor, release, installerOverrides, minorChart, codec, rendered } = current
  const assumedInstaller = resolveInstaller({
    release,
    cluster: {
      ...defaultConfig.cluster,
      previous: buildPreviousRelease(importedRelease, chartMinor, release),
    },
    overrides: importedRelease.values,
  })
  return buildPlan({
    config: { ...defaultConfig, release, chart: chart.catalog.minor },
    runningRelease: rendered,
    newRelease: renderRelease(current, chart, newValues),
    chart: kind === 'minor' ? { ...chart, runningChart: minorChart } : chart,
    codec,
    installer: { ...assumedInstaller, ...installerOverrides },
  })
}

/** Lists a blocker for each correction of the values that is needed on the way to the plan's target. */
function listIntermediateVersionBlockers(plan: Plan): readonly Blocker[] {
  return plan.intermediateUpgrades
    .flatMap(({ valueCorrections }) => valueCorrections)
    .map(({ title }) => ({ title, text: title, needsDecision: true }))
}

/**
 * Lists a blocker for each error that the upgrade would cause, and for each error of the running cluster that
 * must be fixed first.
 */
function listPlanErrorBlockers(from: RenderedRelease, plan: Plan): readonly Blocker[] {
  const areNewValuesRejected = plan.to.helmRejections.length > 0
  const effects = areNewValuesRejected ? listChangeEffects(from, plan.to) : plan.effects
  return [
    ...effects.filter(({ severity }) => severity === 'error').map(createEffectBlocker),
    ...plan.steps.filter(({ id }) => id === 'fix-running').flatMap(listRunningErrorBlockers),
  ]
}

/**
 * Converts a plan step that corrects the values into a blocker. The first block of the step gives the reason,
 * if that block is a text.
 */
function createCorrectionBlocker({ title, blocks }: PlanStep): Blocker {
  const [firstBlock] = blocks
  const reasonText = firstBlock && 'text' in firstBlock ? firstBlock.text : title
  return { title: stripFinalPeriod(reasonText), text: `${title}. ${reasonText}`, needsDecision: false }
}

/** Returns a blocker for each error that the plan step `fix-running` lists. */
function listRunningErrorBlockers({ title, blocks }: PlanStep): readonly Blocker[] {
  const errorTexts = blocks.filter((block) => block.kind === 'list').flatMap(({ items }) => items)
  return errorTexts.map((text) => ({ title, text, needsDecision: true }))
}

const hasNewerChartVersion = (
  candidate: Pick<RenderedRelease, 'catalog'>,
  reference: Pick<RenderedRelease, 'catalog'>,
): boolean =>
  compareVersions(
    parseVersion(candidate.catalog.chartVersion),
    parseVersion(reference.catalog.chartVersion),
  ) > 0

const createK3sConversionBlocker = (): Blocker => ({
  title: t`k3s is removed in 0.33`,
  text: t`Convert k3s to k8s before the upgrade to 0.33. This cannot be undone.`,
  needsDecision: true,
})

const describeLaterK3sConversion = (): string =>
  t`On 0.32, k3s must be converted to k8s, because 0.33 removes it. This cannot be undone.`

const describeK0sRemoval = (): string =>
  t`0.26 removes k0s, which cannot be converted. Create a second virtual cluster, and migrate the workloads.`

/**
 * Returns a note if the values pin a Kubernetes version that is older than the default of the given chart,
 * because upgrading the chart will not change it.
 */
function listPinnedKubernetesNotes(from: RenderedRelease, { catalog }: LoadedChart): readonly string[] {
  // Only the path of the setting is needed, so the version is left empty.
  const { path: imageTagPath } = buildKubernetesVersionEdit(from, '')
  const pinnedKubeMinor = readKubeMinor(from.overrides, imageTagPath)
  const defaultKubeMinor = readKubeMinor(catalog.defaults, k8sTagPath)
  if (!pinnedKubeMinor || !defaultKubeMinor || pinnedKubeMinor >= defaultKubeMinor) return []
  return [
    t`The values keep Kubernetes at 1.${pinnedKubeMinor}, but chart ${catalog.minor} comes with 1.${defaultKubeMinor}. Upgrade it one minor version at a time.`,
  ]
}

/** Returns 33 for the image tag `v1.33.4`. */
function readKubeMinor(values: JsonObject, imageTagPath: Path): number | null {
  const imageTag = getAtPath(values, imageTagPath)
  return parseMinorNumber(typeof imageTag === 'string' ? imageTag : null)
}

const createEffectBlocker = ({ name }: ChangeEffect): Blocker => ({
  title: stripFinalPeriod(summariseEffect(name)),
  text: summariseEffect(name),
  needsDecision: true,
})

/** Migrates values to a later chart. Each moved or removed setting becomes a blocker. */
function migrateToChart(runningValues: JsonObject, { catalog }: LoadedChart): Migration {
  const { values, moves, droppedPaths } = migrateValues(runningValues, catalog)
  const blockers = [
    ...moves.map((move) => ({
      title: t`Moved setting`,
      text: describeSettingMove(move),
      needsDecision: false,
    })),
    ...droppedPaths.map((path) => ({
      title: t`Removed setting`,
      text: t`Removes ${formatPath(path)}, which chart ${catalog.minor} rejects.`,
      needsDecision: true,
    })),
  ]
  return { values, blockers }
}
