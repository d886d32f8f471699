import { type TracedCluster, toVersionOrRangeFields } from '../traced-cluster.ts'
import { toNormalizedPath, type Repository, TooMuchWorkError } from '../repository.ts'
import { getTracedString, type TracedMap, createTracedMap } from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { findVclusterDependencies, listLocalSubcharts, openRepositoryChart } from './repository-chart.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

/**
 * Lists the virtual clusters of "wrapper charts", which have vCluster as a dependency, with the values of
 * their own `values.yaml`. The release gets the name of the chart, because its real name is not in the
 * repository.
 * @param installedFolders charts to skip, because another tool installs them with its own values
 */
export function findWrapperCharts(
  repository: Repository,
  installedFolders: ReadonlySet<string> = new Set(),
): readonly TracedCluster[] {
  return listTopLevelCharts(repository)
    .filter((folder) => !installedFolders.has(folder))
    .flatMap((folder) => listWrapperChartClusters(repository, folder))
}

/** Lists the folders of the charts that no other chart contains. */
export function listTopLevelCharts(repository: Repository): readonly string[] {
  const folders = [...repository.files.keys()]
    .filter((path) => /(?:^|\/)Chart\.yaml$/.test(path) && !path.includes('{{'))
    .map(getFolderPath)
  const subchartFolders = new Set(folders.flatMap((folder) => listLocalSubcharts(repository, folder)))
  return folders.filter((folder) => !subchartFolders.has(folder))
}

export function listWrapperChartClusters(
  repository: Repository,
  folder: string,
  overrides?: TracedMap,
): readonly TracedCluster[] {
  const file = toNormalizedPath(folder, 'Chart.yaml')
  const name = getTracedString(repository.readDocuments(file)[0], ['name'])
  if (!name) return []
  try {
    const chart = openRepositoryChart(repository, folder, overrides ?? createTracedMap({ file, line: 1 }))
    return findVclusterDependencies(chart, repository).map(({ version, values, wrapperChart }) => ({
      tool: 'helm',
      name,
      namespace: null,
      ...toVersionOrRangeFields(version),
      values,
      wrapperChart,
      unreadableValues: [],
      file,
    }))
  } catch (error) {
    if (!(error instanceof NotEvaluatedError || error instanceof TooMuchWorkError)) throw error
    repository.reportGap({ file, reason: error.message })
    return []
  }
}
