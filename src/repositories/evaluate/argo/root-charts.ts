import { t } from '../../../i18n/index.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import { isTracedMap, walkTracedLeaves, getTracedString, createTracedMap, type TracedMap } from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { renderRepositoryChart } from './render-chart.ts'
import { canInstallClusters, openRepositoryChart } from './repository-chart.ts'
import { listTopLevelCharts } from './wrapper-charts.ts'

/**
 * Lists the folders of "root charts": top-level Helm charts that render Applications or releases. If nothing
 * installs such a chart, we assume that it is installed by hand.
 */
export const findRootCharts = (repository: Repository): readonly string[] =>
  listTopLevelCharts(repository).filter((folder) => canInstallClusters(repository, folder))

const mentionsVcluster = (text: string): boolean => /\bvcluster\b/.test(text)

/**
 * Renders a root chart with its own values.yaml. Reports the chart if other values might give it other
 * virtual clusters.
 */
export function renderRootChart(repository: Repository, folder: string): readonly TracedMap[] {
  const location = { file: toNormalizedPath(folder, 'Chart.yaml'), line: 1 }
  const name = getTracedString(repository.readDocuments(location.file)[0], ['name'])
  if (!name) return []
  const files = listFilesRecursively(repository, folder)
  try {
    const chart = openRepositoryChart(repository, folder, createTracedMap(location))
    const documents = renderRepositoryChart(repository, chart, { name, namespace: null })
    const rendersVcluster = documents.some((document) =>
      [...walkTracedLeaves(document)].some(
        ([, leaf]) => leaf.kind === 'scalar' && mentionsVcluster(String(leaf.value)),
      ),
    )
    const prefixLength = folder === '' ? 0 : folder.length + 1
    const hasOtherValues = files.some((path) => isOtherValuesFile(path.slice(prefixLength)))
    // If the files mention vCluster but the output does not, other values may turn it on.
    const mayDependOnValues = hasOtherValues || !rendersVcluster
    if (mayDependOnValues && files.some((path) => mentionsVcluster(repository.files.get(path) ?? '')))
      repository.reportGap({
        ...location,
        usedFiles: files,
        isAboutVcluster: true,
        isOurLimitation: true,
        reason: t`We did not find what installs this chart, so only its values.yaml is used. Other values may install other virtual clusters.`,
      })
    return documents.filter(isTracedMap)
  } catch (error) {
    if (!(error instanceof NotEvaluatedError)) throw error
    // Whoever installs the chart may give it the values that it lacks.
    repository.reportGap({ ...location, usedFiles: files, reason: error.message, isOurLimitation: true })
    return []
  }
}

/** Checks for a file such as `values-prod.yaml`, outside of the chart's templates, subcharts and tests. */
const isOtherValuesFile = (path: string): boolean =>
  /\.ya?ml$/.test(path) &&
  path.includes('values') &&
  !/^(?:values\.yaml$|(?:templates|charts|ci|tests)\/)/.test(path)
