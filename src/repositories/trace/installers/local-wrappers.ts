import { getBaseName, getFolderPath } from '../../../core/text/basics.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import { groupItems } from '../../../core/text/values/group-by.ts'
import { mayConcernVcluster, textDefinesVcluster } from '../about-vcluster.ts'
import { listLocalSubchartFolders } from '../argo/repository-chart.ts'
import { findReachablePaths, isChartYamlFilePath } from '../referenced-paths.ts'
import { openRepository, toNormalizedPath } from '../repository.ts'
import { listCandidatePaths, type PathOrigin } from './installer-paths.ts'

// A script or module that installs a wrapper chart of the repository, such as `./charts/tenant`, need not
// mention vCluster. Only the chart's dependencies show what it installs.

interface LocalWrappers {
  readonly folders: ReadonlySet<string>
  /** A quick test, which accepts too much. */
  readonly mayInstallVcluster: (filePath: string, text: string) => boolean
  readonly isWrapperChart: (writtenPath: string, origin: PathOrigin) => boolean
}

export const findLocalWrappers = memoizePerObject((texts: ReadonlyMap<string, string>): LocalWrappers => {
  const folders = findWrapperFolders(texts)
  const names = new Set([...folders].map(getBaseName))
  const mayNameWrapper = (filePath: string, text: string): boolean =>
    /helm|chart/i.test(text) &&
    (folders.has('') || `${filePath} ${text}`.split(/[^\w.-]+/).some((word) => names.has(word)))
  return {
    folders,
    mayInstallVcluster: (filePath, text) =>
      mayConcernVcluster(text) || (folders.size > 0 && mayNameWrapper(filePath, text)),
    isWrapperChart: (writtenPath, origin) => {
      const folder = findChartFolder(writtenPath, origin, texts)
      return folder !== undefined && folders.has(folder)
    },
  }
})

export function findChartFolder(
  writtenPath: string,
  origin: PathOrigin,
  texts: ReadonlyMap<string, string>,
): string | undefined {
  // A bare word may be the name of a release, or of a chart in a Helm repository.
  if (!/^\.|\//.test(writtenPath)) return undefined
  return listCandidatePaths(writtenPath, origin).find((folder) =>
    texts.has(toNormalizedPath(folder, 'Chart.yaml')),
  )
}

/** Finds the charts that depend on vCluster, directly or through other charts of the repository. */
function findWrapperFolders(texts: ReadonlyMap<string, string>): ReadonlySet<string> {
  const chartFolders = [...texts.keys()].filter(isChartYamlFilePath).map(getFolderPath)
  const directWrappers = chartFolders.filter((folder) =>
    ['Chart.yaml', 'requirements.yaml'].some((name) => {
      const text = texts.get(toNormalizedPath(folder, name)) ?? ''
      return text.includes('dependencies') && textDefinesVcluster(text)
    }),
  )
  if (directWrappers.length === 0) return new Set()
  const repository = openRepository(texts)
  const uses = chartFolders.flatMap((parent) =>
    listLocalSubchartFolders(repository, parent).map((subchart) => ({ parent, subchart })),
  )
  const usesBySubchart = groupItems(uses, ({ subchart }) => subchart)
  return findReachablePaths(
    directWrappers,
    (folder) => usesBySubchart.get(folder)?.map(({ parent }) => parent) ?? [],
  )
}
