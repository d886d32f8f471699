import { isVclusterChart } from '../../../import/vcluster-chart-name.ts'
import { evaluateRepositoryChart } from '../argo/evaluate-chart.ts'
import { isChartFolder } from '../argo/repository-chart.ts'
import {
  type TracedCluster,
  type InstalledContent,
  type UnreadableValuesSource,
  nothingInstalled,
  toVersionOrRangeFields,
} from '../traced-cluster.ts'
import { reportExternalChartIfRelevant } from '../external-charts.ts'
import { type EvaluationContext, metadataNamePath, metadataNamespacePath } from '../repository.ts'
import {
  getPlainStringList,
  getTracedItems,
  getTracedMap,
  getTracedString,
  type TracedMap,
  type TracedString,
  createTracedMap,
} from '../traced.ts'
import { helmChartPlaceholderKind } from './resource.ts'

// Works out what an entry of `helmCharts` in a kustomization.yaml installs. During the build, each entry is
// represented by a placeholder object with these fields:
// - `spec`: the entry itself
// - `values`: the merged values
// - `files`: the paths of the values files that could be read
// - `missing`: the values files that could not be read, because they are encrypted or absent
// - `folder`: the folder in which the chart may be stored

export const isKustomizeHelmChart = (object: TracedMap): boolean =>
  getTracedString(object, ['kind'])?.value === helmChartPlaceholderKind

/**
 * Returns what the chart behind a placeholder installs: a virtual cluster, or the content of a chart that is
 * stored in the repository. The folder of such a chart is added to `installedPaths`.
 * @throws NotEvaluatedError if Helm rejects a chart of the repository
 */
export function evaluateKustomizeHelmChart(
  placeholder: TracedMap,
  { repository, installedPaths }: EvaluationContext,
): InstalledContent {
  const chartName = getTracedString(placeholder, ['spec', 'name'])
  const releaseName = getTracedString(placeholder, metadataNamePath)
  if (!chartName || !releaseName) return nothingInstalled
  const cluster = createCluster(placeholder, releaseName)
  const chartFolder = getTracedString(placeholder, ['folder'])?.value
  const isLocalChart = chartFolder !== undefined && isChartFolder(repository, chartFolder)
  if (isLocalChart) {
    installedPaths.add(chartFolder)
    return evaluateRepositoryChart(repository, chartFolder, cluster)
  }
  if (isVclusterChart(chartName.value)) return { clusters: [cluster], objects: [] }
  reportExternalChartIfRelevant(repository, chartName, cluster.values)
  return nothingInstalled
}

function createCluster(placeholder: TracedMap, releaseName: TracedString): TracedCluster {
  const valuesFilePaths = getPlainStringList(placeholder, ['files'])
  return {
    tool: 'helm',
    // Kustomize only renders the chart, so Helm has no release.
    installerObject: { isRendered: true },
    name: releaseName,
    namespace: getTracedString(placeholder, metadataNamespacePath),
    ...toVersionOrRangeFields(getTracedString(placeholder, ['spec', 'version'])),
    values: getTracedMap(placeholder, ['values']) ?? createTracedMap(placeholder.location),
    unreadableValues: listUnreadableValuesFiles(placeholder),
    // Kustomize reads these files itself, so no Helm command names them.
    gitOpsValuesFiles: valuesFilePaths,
    file: placeholder.location.file,
  }
}

/** An absent file has an empty `encryptedText` in the placeholder, and null in the result. */
function listUnreadableValuesFiles(placeholder: TracedMap): readonly UnreadableValuesSource[] {
  return getTracedItems(placeholder, ['missing'])
    .filter((item) => item.kind === 'scalar')
    .map(({ value, encryptedText }) => ({ name: String(value), encryptedText: encryptedText || null }))
}
