import { t } from '../../../i18n/index.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import {
  isTracedMap,
  walkTracedLeaves,
  getTracedString,
  createTracedMap,
  type TracedMap,
  type TracedValue,
} from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { renderRepositoryChart } from './render-chart.ts'
import { canRenderInstallerObjects, openRepositoryChart } from './repository-chart.ts'
import { listTopLevelChartFolders } from './wrapper-charts.ts'

// Handles "root charts": top-level Helm charts that render Applications or releases. If nothing in the
// repository installs such a chart, we assume that it is installed by hand.

const vclusterWordPattern = /\bvcluster\b/
const yamlExtensionPattern = /\.ya?ml$/
/** Matches a path in the folders of a chart that hold its templates, subcharts and tests. */
const internalFolderPattern = /^(?:templates|charts|ci|tests)\//

/** Lists the folders of the root charts. */
export function findRootCharts(repository: Repository): readonly string[] {
  return listTopLevelChartFolders(repository).filter((folder) =>
    canRenderInstallerObjects(repository, folder),
  )
}

/**
 * Renders a root chart with its own values.yaml. We do not know which values the user really passes, so a gap
 * is reported if they could matter.
 */
export function renderRootChart(repository: Repository, folder: string): readonly TracedMap[] {
  const location = { file: toNormalizedPath(folder, 'Chart.yaml'), line: 1 }
  const [chartYaml] = repository.readDocuments(location.file)
  const name = getTracedString(chartYaml, ['name'])
  if (!name) return []
  const usedFiles = listFilesRecursively(repository, folder)
  try {
    const noOverrides = createTracedMap(location)
    const chart = openRepositoryChart(repository, folder, noOverrides)
    const documents = renderRepositoryChart(repository, chart, { name, namespace: null })
    if (mayOtherValuesChangeClusters(repository, folder, usedFiles, documents)) {
      const reason = t`We did not find what installs this chart, so only its values.yaml is used. Other values may install other virtual clusters.`
      repository.reportGap({ ...location, usedFiles, isAboutVcluster: true, isOurLimitation: true, reason })
    }
    return documents.filter(isTracedMap)
  } catch (error) {
    if (!(error instanceof NotEvaluatedError)) throw error
    // The chart need not be broken: whoever installs it may give it the values that it lacks.
    repository.reportGap({ ...location, usedFiles, reason: error.message, isOurLimitation: true })
    return []
  }
}

/** Checks whether values other than the chart's values.yaml could install other virtual clusters. */
function mayOtherValuesChangeClusters(
  repository: Repository,
  folder: string,
  chartFilePaths: readonly string[],
  renderedDocuments: readonly TracedValue[],
): boolean {
  const isVclusterInFiles = chartFilePaths.some((filePath) =>
    vclusterWordPattern.test(repository.files.get(filePath) ?? ''),
  )
  if (!isVclusterInFiles) return false
  // The files mention vCluster, so if the output does not, other values may turn it on.
  if (!renderedDocuments.some(mentionsVcluster)) return true
  // The output has a virtual cluster. A second values file in the chart's folder suggests that the chart is
  // also installed with other values.
  const folderPrefix = folder === '' ? '' : `${folder}/`
  return chartFilePaths.some((filePath) => isAlternativeValuesFile(filePath.slice(folderPrefix.length)))
}

function mentionsVcluster(document: TracedValue): boolean {
  for (const [, leaf] of walkTracedLeaves(document)) {
    if (leaf.kind === 'scalar' && vclusterWordPattern.test(String(leaf.value))) return true
  }
  return false
}

/** Checks for a file such as `values-prod.yaml`. */
function isAlternativeValuesFile(pathInChart: string): boolean {
  if (pathInChart === 'values.yaml' || internalFolderPattern.test(pathInChart)) return false
  return yamlExtensionPattern.test(pathInChart) && pathInChart.includes('values')
}
