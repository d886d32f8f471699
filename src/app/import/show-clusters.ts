import type { NamedFile } from '../../repositories/index.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'
import { navigate } from '../base/routing/route.ts'
import { noClusters, useClusters } from '../base/state/clusters.ts'
import { getTodayIsoDate } from '../base/text/dates.ts'
import { loadChartList } from '../base/loading/site-charts.ts'

/** Finds the virtual clusters in files. The table opens at once, and fills as they are read. */
export async function showClusters(folderOrZipName: string, files: readonly NamedFile[]): Promise<void> {
  useClusters.setState({ ...noClusters, folderOrZipName, files })
  navigate('clusters')
  const { assessClusters } = await import('../../repositories/assess/assess-clusters.ts')
  await loadChartList()
  const areFilesStillOpen = (): boolean => useClusters.getState().files === files
  await assessClusters(files, {
    today: getTodayIsoDate(),
    // The result says whether to go on reading. It is false if the user has opened other files since.
    onProgress: async (assessment, readFileCount) => {
      if (!areFilesStillOpen()) return false
      useClusters.setState({ assessment, readFileCount })
      await yieldToEventLoop()
      return true
    },
  })
  // The progress is an estimate, which may end below the total.
  if (areFilesStillOpen()) useClusters.setState({ readFileCount: files.length })
}
