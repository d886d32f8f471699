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

/**
 * A reason why changing the chart version is not enough: either the values must change too, which we can
 * often do ourselves, or a person must make a decision.
 */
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

interface ReleaseToUpgrade {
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

/** The release to upgrade, with its chart loaded and its running state rendered. */
interface UpgradeContext extends ReleaseToUpgrade {
  /**
   * The chart that we ship for the running minor version. Its patch version may differ from the running one.
   */
  readonly bundledChart: LoadedChart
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
  releaseToUpgrade: ReleaseToUpgrade,
  latestMinor: string,
  codec?: ChartRenderEncoders,
): Promise<UpgradeOutlook> {
  const { importedRelease, chartMinor, release } = releaseToUpgrade
  const bundledChart = await loadChart(chartMinor)
  if (!bundledChart) return { blockers: [], nextUpgrade: null, laterUpgradeNotes: [] }
  const runningChart = selectPatchVersion(bundledChart, importedRelease.exactChartVersion ?? undefined)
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

  const context: UpgradeContext = { ...releaseToUpgrade, bundledChart, codec, rendered }
  // The newest minor comes first, so the next one is the last.
  const newerMinors = chartMinorsNewestFirst.filter(
    (minor) => compareMinors(minor, chartMinor) > 0 && compareMinors(minor, latestMinor) <= 0,
  )
  const { kind, chart, laterUpgradeCount } = await chooseUpgrade(context, runningChart, newerMinors)
  const laterNotes = await listLaterUpgradeNotes(context, kind, newerMinors)
  const outlookWithoutUpgrade = { blockers: [], nextUpgrade: null, laterUpgradeNotes: laterNotes }
  const isNextChartUnavailable = chart === null
  if (isNextChartUnavailable) return outlookWithoutUpgrade
  const isUpToDate = kind === 'patch' && !hasNewerChartVersion(chart, rendered)
  if (isUpToDate) return outlookWithoutUpgrade
  return { ...planUpgrade(context, { kind, chart, laterUpgradeCount }), laterUpgradeNotes: laterNotes }
}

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

/** Chooses the kind of the next upgrade and its chart, which is null if it cannot be loaded. */
async function chooseUpgrade(
  context: UpgradeContext,
  runningChart: LoadedChart,
  newerMinors: readonly string[],
): Promise<Omit<ChosenUpgrade, 'chart'> & { readonly chart: LoadedChart | null }> {
  const { chartMinor, bundledChart, rendered } = context
  const laterUpgradeCount = newerMinors.length
  const latestPatchChart = selectPatchVersion(bundledChart, getLatestPatchVersion(bundledChart.catalog))
  const patchUpgrade: ChosenUpgrade = { kind: 'patch', chart: latestPatchChart, laterUpgradeCount }
  const nextMinor = newerMinors.at(-1)
  if (nextMinor === undefined) return patchUpgrade

  const nextChart = await loadChart(nextMinor)
  const nextMinorRemovesK3s =
    !isMinorAtLeast(chartMinor, firstMinorWithoutK3s) && isMinorAtLeast(nextMinor, firstMinorWithoutK3s)
  if (nextMinorRemovesK3s && usesK3s(rendered)) {
    return { kind: 'convert', chart: runningChart, laterUpgradeCount }
  }
  if (nextChart && needsPatchFirst(context, nextChart)) return patchUpgrade
  return { kind: 'minor', chart: nextChart, laterUpgradeCount: laterUpgradeCount - 1 }
}

/**
 * Checks whether a patch release must come first: the running etcd is too old for the next chart, and the
 * chart that we ship for the running minor version is a newer patch release than the running one.
 */
function needsPatchFirst(context: UpgradeContext, nextChart: LoadedChart): boolean {
  const hasNewerPatch = hasNewerChartVersion(context.bundledChart, context.rendered)
  if (!hasNewerPatch) return false
  const { values } = migrateToChart(context.importedRelease.values, nextChart)
  return isEtcdTooOld(context.rendered, renderRelease(context, nextChart, values))
}

/** Lists the notes about the way to the latest version, which is the first of `newerMinors`. */
async function listLaterUpgradeNotes(
  { chartMinor, bundledChart, rendered }: UpgradeContext,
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
  const latestChart = (await loadChart(newerMinors[0] ?? chartMinor)) ?? bundledChart
  return [...notes, ...listPinnedKubernetesNotes(rendered, latestChart)]
}

function planUpgrade(
  context: UpgradeContext,
  chosenUpgrade: ChosenUpgrade,
): Pick<UpgradeOutlook, 'blockers' | 'nextUpgrade'> {
  const { importedRelease, rendered: from } = context
  const { kind, chart } = chosenUpgrade
  const migration =
    kind === 'convert'
      ? convertK3sValues(importedRelease.values, chart)
      : migrateToChart(importedRelease.values, chart)
  const plan = buildUpgradePlan(context, chosenUpgrade, migration.values)

  // If some values are in sources that we cannot read, the rendered cluster is not the one that runs. The
  // plan's corrections and effects are then ignored.
  const hasUnreadableValues = importedRelease.notes.some(({ mayHideAnySetting }) => mayHideAnySetting)
  const stepsWithEdits = hasUnreadableValues ? [] : plan.steps.filter(({ edits }) => edits)
  const to = hasUnreadableValues ? renderRelease(context, chart, migration.values) : plan.to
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
  context: UpgradeContext,
  { kind, chart }: ChosenUpgrade,
  newValues: JsonObject,
): Plan {
  const { importedRelease, chartMinor, release, installerOverrides, bundledChart, codec, rendered } = context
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
    newRelease: renderRelease(context, chart, newValues),
    chart: kind === 'minor' ? { ...chart, runningChart: bundledChart } : chart,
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
  // If Helm rejects the new values, `plan.effects` only says what makes the change impossible, so the two
  // releases are compared directly.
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
  // The edit tells which setting holds the Kubernetes version of this release. The edit is never applied.
  const unusedVersion = ''
  const { path: imageTagPath } = buildKubernetesVersionEdit(from, unusedVersion)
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
