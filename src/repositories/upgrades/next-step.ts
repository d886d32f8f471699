import { getLatestPatchVersion } from '../../core/chart/catalog/later-patches.ts'
import { t } from '../../i18n/index.ts'
import { migrateValues } from '../../core/chart/catalog/migrate.ts'
import { getCatalogOfExactVersion, chartMinorsNewestFirst } from '../../core/chart/catalog/catalog.ts'
import {
  migrateRunningOverrides,
  isEtcdTooOld,
  buildKubernetesVersionEdit,
  describeSettingMove,
  buildPreviousRelease,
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
import { type Plan, buildPlan } from '../../core/operate/plan/plan.ts'
import { resolveInstaller } from '../../core/cluster/assumptions/assume.ts'
import { formatPath, getAtPath } from '../../core/text/values/tree.ts'
import { memoize } from '../evaluate/memoize.ts'
import {
  type Blocker,
  listCorrectionBlockers,
  listErrorBlockers,
  listIntermediateVersionBlockers,
} from './plan-blockers.ts'

// Finds the next safe upgrade of one virtual cluster, for the upgrade table. It renders the running release,
// chooses the chart to upgrade to, migrates the values to that chart, and lists what blocks the upgrade.
//
// For each minor version, the wizard bundles the chart of one patch release, such as 0.36.1. The charts of
// the other patch releases, such as 0.36.0 or 0.36.4, are derived from that bundled chart.

export type { Blocker }

/** The next upgrade that is safe. */
export interface NextUpgrade {
  /** `convert` switches the distribution from k3s to k8s, and keeps the chart version. */
  readonly kind: 'minor' | 'patch' | 'convert'
  /** The exact chart version, `0.36.1`. */
  readonly version: string
  /** The values after the upgrade. */
  readonly values: JsonObject
  /** The number of changes to the values. */
  readonly fixCount: number
  /** The number of upgrades by one minor version that remain after this upgrade. */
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

interface ReleaseToUpgrade {
  /** The values and the exact chart version that were read from the repository. */
  readonly importedRelease: ImportedRelease
  /** The minor version that runs now. */
  readonly chartMinor: string
  /**
   * Facts about the installer that replace our assumptions, so that printed commands name the user's own
   * files.
   */
  readonly installerOverrides?: Partial<InstallerDetails>
  /** The name and namespace of the release. */
  readonly release: Config['release']
}

const loadChart = memoize(loadChartOfMinor)

const k3sEnabledPath: Path = ['controlPlane', 'distro', 'k3s', 'enabled']
const k0sEnabledPath: Path = ['controlPlane', 'distro', 'k0s', 'enabled']
const k8sTagPath: Path = ['controlPlane', 'distro', 'k8s', 'image', 'tag']

const firstMinorWithoutK3s = '0.33'
const firstMinorWithoutK0s = '0.26'

interface UpgradeContext extends ReleaseToUpgrade {
  /** The chart that the wizard bundles for the running minor version, such as 0.36.1. */
  readonly bundledChart: LoadedChart
  /** The chart of the exact version in the repository, such as 0.36.0. */
  readonly installedChart: LoadedChart
  /** The encoders that rendering the chart needs. */
  readonly codec: ChartRenderEncoders | undefined
  /** What `installedChart` renders for the values in the repository. */
  readonly runningRelease: RenderedRelease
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
  releaseToUpgrade: ReleaseToUpgrade,
  latestMinor: string,
  codec?: ChartRenderEncoders,
): Promise<UpgradeOutlook> {
  const { importedRelease, chartMinor, release: nameAndNamespace } = releaseToUpgrade
  const { exactChartVersion, values } = importedRelease
  const bundledChart = await loadChart(chartMinor)
  if (!bundledChart) return { blockers: [], nextUpgrade: null, laterUpgradeNotes: [] }
  const installedChart = selectPatchVersion(bundledChart, exactChartVersion ?? undefined)
  const runningRelease = renderRelease({ release: nameAndNamespace, codec }, installedChart, values)
  const [rejection] = runningRelease.helmRejections
  if (rejection) {
    const blocker = {
      title: t`Rejected by chart ${chartMinor}`,
      text: rejection.message,
      needsDecision: true,
    }
    return { blockers: [blocker], nextUpgrade: null, laterUpgradeNotes: [] }
  }

  const context: UpgradeContext = { ...releaseToUpgrade, bundledChart, installedChart, codec, runningRelease }
  const newerMinorsNewestFirst = chartMinorsNewestFirst.filter(
    (minor) => compareMinors(minor, chartMinor) > 0 && compareMinors(minor, latestMinor) <= 0,
  )
  const upgrade = await chooseUpgrade(context, newerMinorsNewestFirst)
  const laterUpgradeNotes = await listLaterUpgradeNotes(context, upgrade, newerMinorsNewestFirst)
  if (!upgrade) return { blockers: [], nextUpgrade: null, laterUpgradeNotes }
  return { ...planUpgrade(context, upgrade), laterUpgradeNotes }
}

/**
 * Returns the chart of a patch release such as `0.36.0`. Without a version, it returns the bundled patch
 * release.
 */
function selectPatchVersion(chart: LoadedChart, version: string | undefined): LoadedChart {
  return { ...chart, catalog: getCatalogOfExactVersion(chart.catalog, version) }
}

function renderRelease(
  { release, codec }: Pick<UpgradeContext, 'release' | 'codec'>,
  chart: LoadedChart,
  overrides: JsonObject,
): RenderedRelease {
  const config: Config = { ...defaultConfig, release, chart: chart.catalog.minor, overrides }
  return renderReleaseForComparison(config, chart, codec)
}

const usesK3s = ({ effectiveValues }: RenderedRelease): boolean =>
  getAtPath(effectiveValues, k3sEnabledPath) === true

/** Chooses the next upgrade. Returns null if there is no newer version, or if its chart cannot be loaded. */
async function chooseUpgrade(
  context: UpgradeContext,
  newerMinorsNewestFirst: readonly string[],
): Promise<ChosenUpgrade | null> {
  const newerMinorCount = newerMinorsNewestFirst.length
  const nextMinor = newerMinorsNewestFirst.at(-1)
  if (nextMinor === undefined) return findPatchUpgrade(context, newerMinorCount)

  const nextChart = await loadChart(nextMinor)
  const nextMinorRemovesK3s =
    !isMinorAtLeast(context.chartMinor, firstMinorWithoutK3s) &&
    isMinorAtLeast(nextMinor, firstMinorWithoutK3s)
  if (nextMinorRemovesK3s && usesK3s(context.runningRelease)) {
    return { kind: 'convert', chart: context.installedChart, laterUpgradeCount: newerMinorCount }
  }
  if (!nextChart) return null
  if (needsPatchForEtcd(context, nextChart)) return findPatchUpgrade(context, newerMinorCount)
  // Only this kind of upgrade uses up one of the newer minor versions.
  return { kind: 'minor', chart: nextChart, laterUpgradeCount: newerMinorCount - 1 }
}

/**
 * Returns the upgrade to the latest known patch release of the running minor version, or null if that is not
 * newer.
 */
function findPatchUpgrade(
  { bundledChart, runningRelease }: UpgradeContext,
  laterUpgradeCount: number,
): ChosenUpgrade | null {
  const chart = selectPatchVersion(bundledChart, getLatestPatchVersion(bundledChart.catalog))
  return hasNewerChartVersion(chart, runningRelease) ? { kind: 'patch', chart, laterUpgradeCount } : null
}

/**
 * Checks whether a patch release must be installed first, because the running etcd is too old for the next
 * chart. This applies only if the running patch release is older than the bundled one.
 */
function needsPatchForEtcd(context: UpgradeContext, nextChart: LoadedChart): boolean {
  const { bundledChart, runningRelease, importedRelease } = context
  if (!hasNewerChartVersion(bundledChart, runningRelease)) return false
  const { values } = migrateToChart(importedRelease.values, nextChart)
  return isEtcdTooOld(runningRelease, renderRelease(context, nextChart, values))
}

function hasNewerChartVersion(
  candidate: Pick<RenderedRelease, 'catalog'>,
  reference: Pick<RenderedRelease, 'catalog'>,
): boolean {
  const candidateVersion = parseVersion(candidate.catalog.chartVersion)
  const referenceVersion = parseVersion(reference.catalog.chartVersion)
  return compareVersions(candidateVersion, referenceVersion) > 0
}

/** Lists what the user will have to do after the next upgrade, on the way to the latest version. */
async function listLaterUpgradeNotes(
  { chartMinor, bundledChart, runningRelease }: UpgradeContext,
  upgrade: ChosenUpgrade | null,
  newerMinorsNewestFirst: readonly string[],
): Promise<readonly string[]> {
  const notes: string[] = []
  const keepsK3s = usesK3s(runningRelease) && upgrade?.kind !== 'convert'
  if (keepsK3s && newerMinorsNewestFirst.some((minor) => isMinorAtLeast(minor, firstMinorWithoutK3s))) {
    notes.push(t`On 0.32, k3s must be converted to k8s, because 0.33 removes it. This cannot be undone.`)
  }
  const usesK0s = getAtPath(runningRelease.effectiveValues, k0sEnabledPath) === true
  if (usesK0s && !isMinorAtLeast(chartMinor, firstMinorWithoutK0s)) {
    notes.push(
      t`0.26 removes k0s, which cannot be converted. Create a second virtual cluster, and migrate the workloads.`,
    )
  }
  const latestChart = (await loadChart(newerMinorsNewestFirst[0] ?? chartMinor)) ?? bundledChart
  return [...notes, ...listPinnedKubernetesNotes(runningRelease, latestChart)]
}

/**
 * Returns a note if the values pin a Kubernetes version that is older than the default of the given chart,
 * because upgrading the chart will not change it.
 */
function listPinnedKubernetesNotes(
  runningRelease: RenderedRelease,
  { catalog }: LoadedChart,
): readonly string[] {
  // Which setting pins the version depends on the distribution and the chart. An edit of the version has the
  // path of that setting, whatever tag it writes.
  const { path: versionPath } = buildKubernetesVersionEdit(runningRelease, '')
  const pinnedKubeMinor = readKubeMinor(runningRelease.overrides, versionPath)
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

/** Migrates the values for the chosen upgrade, builds its plan, and collects the blockers from both. */
function planUpgrade(
  context: UpgradeContext,
  chosenUpgrade: ChosenUpgrade,
): Pick<UpgradeOutlook, 'blockers' | 'nextUpgrade'> {
  const { importedRelease, runningRelease } = context
  const { kind, chart } = chosenUpgrade
  const migration =
    kind === 'convert'
      ? convertK3sValues(importedRelease.values, chart)
      : migrateToChart(importedRelease.values, chart)
  const plan = buildUpgradePlan(context, chosenUpgrade, migration.values)

  // The plan corrects values and predicts errors. Both need all values, so both are ignored if some values
  // are in a place that we cannot read, such as a Secret.
  const areAllValuesReadable = !importedRelease.notes.some(({ mayHideAnySetting }) => mayHideAnySetting)
  const correctionBlockers = areAllValuesReadable ? listCorrectionBlockers(plan) : []
  const errorBlockers = areAllValuesReadable ? listErrorBlockers(plan, runningRelease) : []
  // `plan.to` is the new release with the plan's corrections.
  const newRelease = areAllValuesReadable ? plan.to : renderRelease(context, chart, migration.values)

  const valueChangeBlockers = [...migration.blockers, ...correctionBlockers]
  return {
    blockers: [...valueChangeBlockers, ...listIntermediateVersionBlockers(plan), ...errorBlockers],
    nextUpgrade: {
      kind,
      version: chart.catalog.chartVersion,
      values: newRelease.overrides,
      fixCount: valueChangeBlockers.length,
      laterUpgradeCount: chosenUpgrade.laterUpgradeCount,
      from: runningRelease,
      to: newRelease,
      plan,
    },
  }
}

function convertK3sValues(runningValues: JsonObject, { catalog }: LoadedChart): Migration {
  const blocker = {
    title: t`k3s is removed in 0.33`,
    text: t`Convert k3s to k8s before the upgrade to 0.33. This cannot be undone.`,
    needsDecision: true,
  }
  return { values: migrateRunningOverrides(runningValues, catalog).values, blockers: [blocker] }
}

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

function buildUpgradePlan(
  context: UpgradeContext,
  { kind, chart }: ChosenUpgrade,
  newValues: JsonObject,
): Plan {
  const { importedRelease, chartMinor, release, installerOverrides, bundledChart, codec, runningRelease } =
    context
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
    runningRelease,
    newRelease: renderRelease(context, chart, newValues),
    // If the minor version changes, the plan needs the chart of the running minor version too.
    chart: kind === 'minor' ? { ...chart, runningChart: bundledChart } : chart,
    codec,
    installer: { ...assumedInstaller, ...installerOverrides },
  })
}
