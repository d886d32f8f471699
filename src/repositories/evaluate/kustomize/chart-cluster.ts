import { isVclusterChart } from '../../../core/exchange/import/releases.ts'
import { installRepositoryChart } from '../argo/install-chart.ts'
import { isChartFolder } from '../argo/repository-chart.ts'
import {
  type TracedCluster,
  type InstalledContent,
  nothingInstalled,
  toVersionOrRangeFields,
} from '../traced-cluster.ts'
import { reportOtherChart } from '../other-charts.ts'
import { type EvaluationContext, metadataNamePath, metadataNamespacePath } from '../repository.ts'
import {
  getStringList,
  getTracedItems,
  getTracedMap,
  getTracedString,
  type TracedMap,
  createTracedMap,
} from '../traced.ts'
import { helmChartPlaceholderKind } from './resource.ts'

// Evaluates an entry of `helmCharts` in a kustomization.yaml. `helm-charts.ts` represents each entry as an
// object of the made-up kind `RenderedHelmChart`.

export const isRenderedChart = (object: TracedMap): boolean =>
  getTracedString(object, ['kind'])?.value === helmChartPlaceholderKind

/**
 * Returns what such a chart installs: a virtual cluster, or the content of a chart that is stored in the
 * repository.
 * @throws NotEvaluated
 */
export function installRenderedChart(
  object: TracedMap,
  { repository, installedPaths }: EvaluationContext,
): InstalledContent {
  const [chart, name] = [getTracedString(object, ['spec', 'name']), getTracedString(object, metadataNamePath)]
  if (!chart || !name) return nothingInstalled
  const release: TracedCluster = {
    tool: 'helm',
    installerObject: { isRendered: true },
    name,
    namespace: getTracedString(object, metadataNamespacePath),
    ...toVersionOrRangeFields(getTracedString(object, ['spec', 'version'])),
    values: getTracedMap(object, ['values']) ?? createTracedMap(object.location),
    // `missing` has a placeholder for each unreadable values file. Its `sealed` is the encrypted text, or
    // empty if the file is absent.
    unreadableValues: getTracedItems(object, ['missing']).flatMap((item) =>
      item.kind === 'scalar' ? [{ name: String(item.value), encryptedText: item.encryptedText || null }] : [],
    ),
    gitOpsValuesFiles: getStringList(object, ['files']),
    file: object.location.file,
  }
  const folder = getTracedString(object, ['folder'])?.value
  if (folder !== undefined && isChartFolder(repository, folder)) {
    installedPaths.add(folder)
    return installRepositoryChart(repository, folder, release)
  }
  if (isVclusterChart(chart.value)) return { clusters: [release], objects: [] }
  reportOtherChart(repository, chart, release.values)
  return nothingInstalled
}
