import { t } from '../../../i18n/index.ts'
import {
  readFluxChart,
  readFluxReleaseSettings,
  readFluxObjectReference,
  readFluxGitTag,
} from '../../../import/objects/flux-helm-call.ts'
import { isVclusterChart } from '../../../import/vcluster-chart-name.ts'
import { evaluateRepositoryChart } from '../argo/evaluate-chart.ts'
import { NotEvaluatedError, EvaluatorLimitationError } from '../argo/not-evaluated.ts'
import { isChartFolder, mergeFilesThenOverrides } from '../argo/repository-chart.ts'
import {
  type TracedCluster,
  type InstalledContent,
  nothingInstalled,
  toVersionOrRangeFields,
  toGitChartFields,
} from '../traced-cluster.ts'
import { reportExternalChartIfRelevant } from '../external-charts.ts'
import { isKind, type Repository, toNormalizedPath } from '../repository.ts'
import {
  getPlainStringList,
  getStringOrEmpty,
  isTracedTrue,
  getTracedValue,
  getTracedItems,
  getTracedMap,
  type TracedMap,
  type TracedString,
  getTracedStringList,
} from '../traced.ts'
import { createTracedFieldReader } from '../traced-fields.ts'
import type { FluxEvaluationContext } from './kustomization.ts'
import type { ObjectStore } from './object-store.ts'
import { mergeHelmReleaseValues } from './release-values.ts'
import { isDigestTrackingEnabled } from './sources.ts'
import { isVclusterGitChart } from '../../../import/git-chart.ts'
import { listFluxSourceChain } from './referred-sources.ts'

// Evaluates a Flux HelmRelease: finds its chart, merges its values, and works out which virtual clusters it
// installs. The chart is either local (a folder of this repository), the official chart of vCluster, or a
// third-party chart.

/** The chart that a HelmRelease asks for. */
interface RequestedChart {
  /** The name of the chart, or its path in a Git repository. */
  readonly name: TracedString
  readonly version: TracedString | null
  /**
   * The `spec.chart.spec` of the HelmRelease, or the `spec` of the HelmChart or OCIRepository in its
   * `chartRef`.
   */
  readonly chartSpec: TracedMap
}

export const isHelmRelease = (object: TracedMap): boolean =>
  isKind(object, 'helm.toolkit.fluxcd.io', 'HelmRelease')

/**
 * Returns what a HelmRelease installs: a virtual cluster, or the content of a chart that is stored in the
 * repository. The folder of such a chart is added to `installedPaths`.
 * @throws NotEvaluatedError, or its subclass EvaluatorLimitationError if the chart is in another repository
 */
export function evaluateHelmRelease(
  release: TracedMap,
  { store, repository, installedPaths }: FluxEvaluationContext,
): InstalledContent {
  const chart = findRequestedChart(release, store)
  if (!chart) return nothingInstalled
  const folder = toNormalizedPath(chart.name.value)
  const gitSource = listFluxSourceChain(release, store).find((source) =>
    isVclusterGitChart(getStringOrEmpty(source, ['spec', 'url']), folder),
  )
  const isLocalChart =
    !gitSource && readSourceKind(chart.chartSpec) !== 'HelmRepository' && isChartFolder(repository, folder)
  // Merging the values can report gaps, such as for invalid values. Those gaps do not matter for a
  // third-party chart, so they are held back until that case is ruled out.
  const [mergeResult, valuesGaps] = repository.captureGaps(() =>
    mergeHelmReleaseValues(release, store, repository),
  )
  const isThirdPartyChart = !gitSource && !isLocalChart && !isVclusterChart(chart.name.value)
  if (isThirdPartyChart) {
    return evaluateThirdPartyChart(chart, mergeResult.values, repository)
  }
  for (const gap of valuesGaps) repository.reportGap(gap)

  const cluster = {
    ...createCluster(release, chart, mergeResult),
    ...(gitSource && toGitChartFields(readFluxGitTag(createTracedFieldReader(gitSource)))),
  }
  if (!isLocalChart) return evaluateOfficialChart(cluster, release, chart, repository)
  installedPaths.add(folder)
  return evaluateLocalChart(cluster, folder, chart, repository)
}

function findRequestedChart(release: TracedMap, store: ObjectStore): RequestedChart | null {
  const hasChartRef = getTracedMap(release, ['spec', 'chartRef']) !== null
  if (!hasChartRef) return readChartSpec(getTracedMap(release, ['spec', 'chart', 'spec']))
  const reference = readFluxObjectReference(createTracedFieldReader(release), 'spec', 'chartRef')
  const source = store.findReferencedObject(
    { ...reference, namespace: reference.namespace ?? '' },
    { referrer: release },
  )
  if (!source) {
    const sourceTitle = `${reference.kind} ${reference.name}`
    throw new EvaluatorLimitationError(t`${sourceTitle} is not in this repository.`)
  }
  return readChartSpec(getTracedMap(source, ['spec']))
}

function readChartSpec(chartSpec: TracedMap | null): RequestedChart | null {
  if (!chartSpec) return null
  const { name, version } = readFluxChart(createTracedFieldReader(chartSpec))
  if (!name) return null
  if (version || readSourceKind(chartSpec) !== 'HelmRepository') return { name, version, chartSpec }
  // Without a version, Flux installs the newest one of a Helm repository, which is the range `*`. Every
  // traced value needs a location in a file, so the range borrows the location of the name.
  const anyVersion = { ...name, value: '*' }
  return { name, version: anyVersion, chartSpec }
}

function readSourceKind(chartSpec: TracedMap): string {
  return getStringOrEmpty(chartSpec, ['sourceRef', 'kind'])
}

const postRenderersPath = ['spec', 'postRenderers']

/** Describes the virtual cluster that the HelmRelease installs if its chart is vCluster's. */
function createCluster(
  release: TracedMap,
  chart: RequestedChart,
  mergeResult: ReturnType<typeof mergeHelmReleaseValues>,
): TracedCluster {
  // `installerObject` describes the HelmRelease itself, whose name can differ from that of the Helm release.
  const { name, namespace, installerObject } = readFluxReleaseSettings(createTracedFieldReader(release))
  const emptyName: TracedString = { kind: 'scalar', value: '', location: release.location }
  const cluster: TracedCluster = {
    tool: 'flux',
    name: name ?? emptyName,
    namespace,
    installerObject,
    ...toVersionOrRangeFields(chart.version),
    // This adds the values, and where they come from.
    ...mergeResult,
    file: release.location.file,
  }
  const hasPostRenderers = getTracedItems(release, postRenderersPath).length > 0
  return hasPostRenderers
    ? { ...cluster, postRenderers: getTracedValue(release, postRenderersPath) }
    : cluster
}

/**
 * Handles a chart that is neither vCluster's nor in this repository, so that we cannot see what it installs.
 */
function evaluateThirdPartyChart(
  { name, chartSpec }: RequestedChart,
  values: TracedMap,
  repository: Repository,
): InstalledContent {
  const sourceKind = readSourceKind(chartSpec)
  const isNameFolderPath = sourceKind === 'GitRepository' || sourceKind === 'Bucket'
  if (isNameFolderPath) throw new EvaluatorLimitationError(t`${name.value} is not in this repository.`)
  reportExternalChartIfRelevant(repository, name, values)
  return nothingInstalled
}

/** Handles the official chart of vCluster. */
function evaluateOfficialChart(
  cluster: TracedCluster,
  release: TracedMap,
  chart: RequestedChart,
  repository: Repository,
): InstalledContent {
  reportUnknownValuesFiles(chart, repository)
  const isFromOciRepository = getStringOrEmpty(release, ['spec', 'chartRef', 'kind']) === 'OCIRepository'
  // With digest tracking, Flux adds the digest of the OCIRepository to the chart version.
  const installerObject = { ...cluster.installerObject }
  if (isFromOciRepository && isDigestTrackingEnabled(repository)) installerObject.tracksDigest = true
  return { clusters: [{ ...cluster, installerObject }], objects: [] }
}

/** Matches `values.yaml` in any folder. */
const defaultValuesFilePattern = /(?:^|\/)values\.yaml$/

/**
 * Reports a gap for each of the `valuesFiles` other than values.yaml. They are files inside the official
 * chart, and we only know the content of its values.yaml.
 */
function reportUnknownValuesFiles({ chartSpec }: RequestedChart, repository: Repository): void {
  for (const { value: filePath, location } of getTracedStringList(chartSpec, ['valuesFiles'])) {
    if (defaultValuesFilePattern.test(filePath)) continue
    const reason = t`${filePath} is not in this repository, so its settings are unknown.`
    repository.reportGap({ ...location, reason, isOurLimitation: true })
  }
}

/** Handles a chart that is a folder of this repository. */
function evaluateLocalChart(
  cluster: TracedCluster,
  folder: string,
  { chartSpec }: RequestedChart,
  repository: Repository,
): InstalledContent {
  const valuesFilePaths = getPlainStringList(chartSpec, ['valuesFiles']).map((filePath) =>
    toNormalizedPath(filePath),
  )
  if (valuesFilePaths.length === 0) return evaluateRepositoryChart(repository, folder, cluster)
  if (!isTracedTrue(chartSpec, ['ignoreMissingValuesFiles'])) requireValuesFiles(valuesFilePaths, repository)

  // In Flux, `valuesFiles` replace the values.yaml of the chart. What that means depends on the chart in the
  // folder, which only `evaluateRepositoryChart` finds out. So we prepare the values for both cases.

  // Case 1: the folder is a copy of vCluster's chart. We know its defaults, and need only the overrides.
  const clusterWithOverrides = addOverrideFiles(cluster, folder, valuesFilePaths, repository)

  // Case 2: the folder is another chart. We must render it, and need its complete values.
  const chartWithCompleteValues = {
    folder,
    values: mergeFilesThenOverrides(repository, valuesFilePaths, cluster.values),
  }

  return evaluateRepositoryChart(repository, folder, clusterWithOverrides, chartWithCompleteValues)
}

/**
 * Merges values files into the values of a cluster, whose own values win. The chart's values.yaml is left
 * out, because it holds the chart defaults rather than overrides.
 */
function addOverrideFiles(
  cluster: TracedCluster,
  chartFolder: string,
  valuesFilePaths: readonly string[],
  repository: Repository,
): TracedCluster {
  const defaultsFilePath = toNormalizedPath(chartFolder, 'values.yaml')
  const overrideFilePaths = valuesFilePaths.filter((filePath) => filePath !== defaultsFilePath)
  return {
    ...cluster,
    values: mergeFilesThenOverrides(repository, overrideFilePaths, cluster.values),
    gitOpsValuesFiles: [...overrideFilePaths, ...(cluster.gitOpsValuesFiles ?? [])],
  }
}

function requireValuesFiles(filePaths: readonly string[], repository: Repository): void {
  const missingPath = filePaths.find((filePath) => !repository.files.has(filePath))
  if (missingPath === undefined) return
  throw new NotEvaluatedError(
    repository.explainSkippedFile(missingPath) ?? t`The values file ${missingPath} does not exist.`,
  )
}
