import { type TracedCluster, toVersionOrRangeFields } from '../traced-cluster.ts'
import { toNormalizedPath, type Repository, TooMuchWorkError } from '../repository.ts'
import { getTracedString, type TracedMap, createTracedMap } from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'
import { listLocalSubchartFolders, openRepositoryChart } from './repository-chart.ts'
import { findVclusterDependencies } from './vcluster-dependencies.ts'
import { getFolderPath } from '../../../core/text/basics.ts'

// Finds the virtual clusters of "wrapper charts": Helm charts in the repository that have vCluster as a
// dependency.

const chartYamlPathPattern = /(?:^|\/)Chart\.yaml$/

/**
 * Lists the virtual clusters of all top-level wrapper charts, with the values of their own `values.yaml`.
 * @param foldersToSkip the folders of charts that another tool installs with its own values
 */
export function findClustersOfAllWrapperCharts(
  repository: Repository,
  foldersToSkip: ReadonlySet<string> = new Set(),
): readonly TracedCluster[] {
  return listTopLevelChartFolders(repository)
    .filter((folder) => !foldersToSkip.has(folder))
    .flatMap((folder) => listClustersOfWrapperChart(repository, folder))
}

/** Lists the folders of the charts that no other chart contains. */
export function listTopLevelChartFolders(repository: Repository): readonly string[] {
  const folders = [...repository.files.keys()].filter(isRealChartYaml).map(getFolderPath)
  const subchartFolders = new Set(folders.flatMap((folder) => listLocalSubchartFolders(repository, folder)))
  return folders.filter((folder) => !subchartFolders.has(folder))
}

/** A path such as `{{name}}/Chart.yaml` is a template of a project generator, and not a chart. */
function isRealChartYaml(filePath: string): boolean {
  return chartYamlPathPattern.test(filePath) && !filePath.includes('{{')
}

/**
 * Lists the virtual clusters of the chart in `folder`, with `overrides` on top of its `values.yaml`. The
 * release gets the name of the chart, because its real name is not in the repository.
 */
export function listClustersOfWrapperChart(
  repository: Repository,
  folder: string,
  overrides?: TracedMap,
): readonly TracedCluster[] {
  const file = toNormalizedPath(folder, 'Chart.yaml')
  const [chartYaml] = repository.readDocuments(file)
  const name = getTracedString(chartYaml, ['name'])
  if (!name) return []
  try {
    const noOverrides = createTracedMap({ file, line: 1 })
    const chart = openRepositoryChart(repository, folder, overrides ?? noOverrides)
    return findVclusterDependencies(repository, chart).map(({ version, values, wrapperChart }) => ({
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
