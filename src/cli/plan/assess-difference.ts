import {
  type ChangedValueRow,
  type ChangeEffect,
  listChangeEffects,
  buildChangeHeadline,
  namespacePrunedEffect,
  releaseReplacedEffect,
  buildChangeRows,
  type RenderedRelease,
} from '../../core/cluster/changes/index.ts'
import { defaultConfig, type Path } from '../../core/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  collectFindingsForReport,
  type PlanReportWarning,
  renderReleaseWithGivenPatchVersion,
} from '../../core/operate/plan/plan.ts'
import {
  addInstallerEffects,
  type ClusterDifference,
  findInstallerHeadline,
  mergeValuesThatFluxPreserves,
  listInstallerFieldEffects,
  describeReplacement,
  type UnknownReason,
} from '../../repositories/index.ts'
import { loadBuiltInChart } from '../built-in-charts.ts'
import { nodeJsEncodings, createCliDeriveOptions } from '../command.ts'
import { describeRemoval } from './removal-title.ts'
import { formatIdentityChange, adviseKeepingIdentity } from './replacement.ts'
import { formatWarning } from './report.ts'
import type { AffectedCluster } from './repositories-report.ts'

// Works out what the change of a repository does to one of its virtual clusters, which may be replaced,
// added, removed or changed.
//
// A `ClusterDifference` has a snapshot of the virtual cluster `before` and `after` the change. One of them is
// null if the cluster is added or removed. `latestSnapshot` is `after`, or `before` for a removed cluster.

interface RenderedChange {
  readonly oldRendering: RenderedRelease
  readonly newRendering: RenderedRelease
  /** The paths of values that have errors only after the change. */
  readonly invalidPaths: readonly Path[]
  readonly warnings: readonly PlanReportWarning[]
}

const titlesByUnknownReason: Readonly<Record<UnknownReason, string>> = {
  'old-state': 'Unknown: the old state cannot be evaluated completely',
  'new-state': 'Unknown: the new state cannot be evaluated completely',
  encrypted: 'The effect cannot be determined, because encrypted text changes',
  // An input is, for example, a variable of the script that installs the cluster.
  inputs: 'Unknown: an input that is not evaluated changes, or its key in a loop',
  references: 'Unknown: it refers to other values that cannot be read',
}

/** The fields of a release's identity that name its HelmRelease or Application. */
const installerObjectFields: ReadonlySet<string> = new Set(['objectName', 'objectNamespace'])

/** `fallbackChartVersion` is assumed if the files have no chart version. */
export async function assessClusterDifference(
  difference: ClusterDifference,
  fallbackChartVersion: string | undefined,
): Promise<AffectedCluster> {
  const { before, after, identityChanges } = difference
  // Another name or namespace makes it another release.
  if (identityChanges.length > 0) return assessReplacement(difference, fallbackChartVersion)
  const existsInBothStates = before && after
  if (!existsInBothStates) return assessAdditionOrRemoval(difference)

  // An installer may merge the new values over the old ones, as Flux does with `preserveValues`.
  const values = mergeValuesThatFluxPreserves(
    { ...before, values: before.importedRelease.values },
    { ...after, values: after.importedRelease.values },
  )
  const renderedChange = await renderChange(
    before.importedRelease,
    { ...after.importedRelease, values },
    fallbackChartVersion,
  )
  return renderedChange ? assessUpdate(difference, renderedChange) : assessUpdateWithUnknownChart(difference)
}

async function assessReplacement(
  difference: ClusterDifference,
  fallbackChartVersion: string | undefined,
): Promise<AffectedCluster> {
  const { latestSnapshot, identityChanges } = difference
  const renderedRelease = await renderSingleRelease(latestSnapshot.importedRelease, fallbackChartVersion)
  // To Flux and Argo CD, a renamed HelmRelease or Application is one removed object and one new object. They
  // usually uninstall the release of a removed object, but a setting can tell them to keep it.
  const isObjectRenamed = identityChanges.some(({ field }) => installerObjectFields.has(field))
  const doesInstallerKeepRemovedRelease = difference.removal?.kind === 'kept'
  const isOldReleaseKept = isObjectRenamed && doesInstallerKeepRemovedRelease
  const consequences = isOldReleaseKept
    ? [`${describeRemoval(difference)}.`]
    : describeReplacement(latestSnapshot.identity.tool, identityChanges, renderedRelease)
  return {
    ...createEmptyAssessment(difference),
    change: 'removed',
    effects: [releaseReplacedEffect],
    notes: [
      ...identityChanges.map(formatIdentityChange),
      ...consequences,
      `${adviseKeepingIdentity(identityChanges)} to avoid this.`,
    ],
    title: 'Removed: replaced by a new installation',
  }
}

function assessAdditionOrRemoval(difference: ClusterDifference): AffectedCluster {
  const assessment = createEmptyAssessment(difference)
  const [unknownTitle] = listUnknownTitles(difference)
  if (unknownTitle) return { ...assessment, change: 'unknown', title: unknownTitle }
  if (!difference.after) return { ...assessment, change: 'removed', title: describeRemoval(difference) }
  const title = difference.latestSnapshot.isInstallerFound
    ? 'New virtual cluster'
    : 'New, but we did not find what installs it'
  return { ...assessment, change: 'added', title }
}

/** Returns a title for the worst change of the installer's fields, or null if there is no title for it. */
function findTitleOfAnyInstallerChange({ installerReport }: ClusterDifference): string | null {
  const skipsHarmlessChange = false
  return findInstallerHeadline(installerReport, skipsHarmlessChange)
}

/** Does the same, but also returns null if the change is harmless. */
function findTitleOfHarmfulInstallerChange({ installerReport }: ClusterDifference): string | null {
  const skipsHarmlessChange = true
  return findInstallerHeadline(installerReport, skipsHarmlessChange)
}

/** Without the chart, only the fields of the installer can be compared. */
function assessUpdateWithUnknownChart(difference: ClusterDifference): AffectedCluster {
  const installerEffects = listInstallerFieldEffects(difference.installerReport)
  const installerTitle = findTitleOfHarmfulInstallerChange(difference)
  return {
    ...createEmptyAssessment(difference),
    change: getUpdateKind(installerEffects),
    mayHaveUnknownEffects: true,
    effects: installerEffects,
    title: installerTitle ?? 'Unknown: its chart version is not known here',
  }
}

/** Compares the installer's fields and the rendered objects of a release that keeps its identity. */
function assessUpdate(
  difference: ClusterDifference,
  { oldRendering, newRendering, invalidPaths, warnings }: RenderedChange,
): AffectedCluster {
  const releaseEffects = [...listChangeEffects(oldRendering, newRendering, invalidPaths)]
  if (difference.losesNamespace) releaseEffects.unshift(namespacePrunedEffect)
  const rows = buildChangeRows(oldRendering, newRendering, releaseEffects)
  const allEffects = addInstallerEffects(releaseEffects, difference.installerReport)
  const title = chooseUpdateTitle(difference, { allEffects, releaseEffects, rows })

  const notes = listUnknownTitles(difference).filter((unknownTitle) => unknownTitle !== title)
  // `isInstallerFound` is null if we cannot tell, which needs no note.
  if (difference.latestSnapshot.isInstallerFound === false)
    notes.push('We did not find what installs it. The effects apply if it runs.')
  notes.push(...warnings.map(formatWarning))

  const installerEffects = listInstallerFieldEffects(difference.installerReport)
  const change = getUpdateKind(installerEffects)
  return {
    ...createEmptyAssessment(difference),
    change,
    effects: allEffects,
    changedValues: rows,
    notes,
    title,
  }
}

function chooseUpdateTitle(
  difference: ClusterDifference,
  update: {
    readonly allEffects: readonly ChangeEffect[]
    /** All effects except those of the installer's fields. */
    readonly releaseEffects: readonly ChangeEffect[]
    readonly rows: readonly ChangedValueRow[]
  },
): string {
  // If something is unknown, the title says so, unless a harmful effect is certain anyway.
  const [unknownTitle] = listUnknownTitles(difference)
  if (unknownTitle !== undefined && !hasHarmfulEffect(update.allEffects)) return unknownTitle
  // A harmless change of the installer must not hide a harmful effect on the release.
  const installerTitle = hasHarmfulEffect(update.releaseEffects)
    ? findTitleOfHarmfulInstallerChange(difference)
    : findTitleOfAnyInstallerChange(difference)
  return installerTitle ?? buildChangeHeadline(update.rows, update.releaseEffects).title
}

function hasHarmfulEffect(effects: readonly ChangeEffect[]): boolean {
  return effects.some(({ severity }) => severity === 'error')
}

/** A changed field of the installer can uninstall the release, although its files are still there. */
function getUpdateKind(installerEffects: readonly ChangeEffect[]): 'removed' | 'changed' {
  return installerEffects.some(({ name }) => name === 'release-uninstalled') ? 'removed' : 'changed'
}

function createEmptyAssessment(difference: ClusterDifference): Omit<AffectedCluster, 'change' | 'title'> {
  const isUnknown =
    difference.unknownReasons.length > 0 ||
    difference.installerReport.changes.some((change) => change.isUnknown)
  return { ...difference, mayHaveUnknownEffects: isUnknown, effects: [], changedValues: [], notes: [] }
}

function listUnknownTitles(difference: ClusterDifference): readonly string[] {
  return difference.unknownReasons.map((reason) => titlesByUnknownReason[reason])
}

/**
 * Renders a single release, by using it as both sides of a change. Returns null if its chart is not available
 * or rejects its values.
 */
async function renderSingleRelease(
  release: ImportedRelease,
  fallbackChartVersion: string | undefined,
): Promise<RenderedRelease | null> {
  const renderedChange = await renderChange(release, release, fallbackChartVersion)
  if (!renderedChange) return null
  const isAcceptedByChart = renderedChange.oldRendering.helmRejections.length === 0
  return isAcceptedByChart ? renderedChange.oldRendering : null
}

/**
 * Renders the values before and after the change, each with its chart. Returns null if a chart version is not
 * available. A release without a version takes the version of the other release.
 */
async function renderChange(
  oldRelease: ImportedRelease,
  newRelease: ImportedRelease,
  fallbackChartVersion: string | undefined,
): Promise<RenderedChange | null> {
  const oldVersion = getChartVersion(oldRelease)
  const newVersion = getChartVersion(newRelease)
  // This version is used if neither release has one. `targetMinor` is then a version that fits the values.
  const assumedVersion = fallbackChartVersion ?? oldRelease.targetMinor
  const oldChart = await loadBuiltInChart(oldVersion ?? newVersion ?? assumedVersion)
  const newChart = await loadBuiltInChart(newVersion ?? oldVersion ?? assumedVersion)
  if (!oldChart || !newChart) return null

  const configForRendering = {
    ...defaultConfig,
    release: { ...defaultConfig.release, ...newRelease.release, isUpgrade: true },
  }
  const oldRendering = renderReleaseWithGivenPatchVersion(
    configForRendering,
    oldChart,
    oldRelease.values,
    nodeJsEncodings,
  )
  const newRendering = renderReleaseWithGivenPatchVersion(
    configForRendering,
    newChart,
    newRelease.values,
    nodeJsEncodings,
  )
  // Lint both renderings, to find the errors and warnings that the change adds. The linter takes the values
  // from each rendering, and all else, including the release name, from the default config.
  const newAndOldChart = { ...newChart, runningChart: oldChart }
  const { errors, warnings } = collectFindingsForReport(
    {
      config: defaultConfig,
      runningRelease: oldRendering,
      chart: newAndOldChart,
      getLintEnvironment: createCliDeriveOptions,
    },
    newRendering,
  )
  // The first path of a finding is its most relevant one.
  const invalidPaths = errors.flatMap(({ paths }) => paths.slice(0, 1))
  return { oldRendering, newRendering, warnings, invalidPaths }
}

function getChartVersion({ exactChartVersion, declaredChart }: ImportedRelease): string | undefined {
  return exactChartVersion ?? declaredChart?.minor
}
