import { type FoundCluster, versionFields } from '../found-cluster.ts'
import { joinPath, type Repository, TooMuchWork } from '../read-folder.ts'
import { textIn, type TracedMap, tracedMap } from '../traced.ts'
import { NotEvaluated } from './not-evaluated.ts'
import { containedClusters, localCharts, openRepositoryChart } from './repository-chart.ts'
import { folderOf } from '../../../core/text/basics.ts'

/**
 * The virtual clusters of charts that contain the vCluster chart, with the values of their own `values.yaml`. The release has the name of the
 * chart, because only the one who installs it knows another.
 * @param installed folders that another tool installs, with its own values
 */
export function findWrapperCharts(
  repository: Repository,
  installed: ReadonlySet<string> = new Set(),
): readonly FoundCluster[] {
  return topCharts(repository)
    .filter((folder) => !installed.has(folder))
    .flatMap((folder) => clustersOfChart(repository, folder))
}

/** The folders of the charts that no other chart contains. */
export function topCharts(repository: Repository): readonly string[] {
  const folders = [...repository.files.keys()]
    .filter((path) => /(?:^|\/)Chart\.yaml$/.test(path) && !path.includes('{{'))
    .map(folderOf)
  const contained = new Set(folders.flatMap((folder) => localCharts(repository, folder)))
  return folders.filter((folder) => !contained.has(folder))
}

export function clustersOfChart(
  repository: Repository,
  folder: string,
  overrides?: TracedMap,
): readonly FoundCluster[] {
  const file = joinPath(folder, 'Chart.yaml')
  const name = textIn(repository.documents(file)[0], ['name'])
  if (!name) return []
  try {
    const chart = openRepositoryChart(repository, folder, overrides ?? tracedMap({ file, line: 1 }))
    return containedClusters(chart, repository).map(({ version, values }) => ({
      tool: 'helm',
      name,
      namespace: null,
      ...versionFields(version),
      values,
      missing: [],
      file,
    }))
  } catch (error) {
    if (!(error instanceof NotEvaluated || error instanceof TooMuchWork)) throw error
    repository.report({ file, reason: error.message })
    return []
  }
}
