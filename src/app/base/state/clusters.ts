import { create } from 'zustand'
import type { ClustersAssessment, NamedFile } from '../../../repositories/index.ts'
import { navigate } from '../routing/route.ts'
import { getTodayIsoDate } from './version-advice.ts'
import { yieldToEventLoop } from '../loading/scheduling.ts'

// The state of the table of virtual clusters, which opens when the user drops a folder, a zip file or several
// files.

/** Several virtual clusters that are open at once. */
interface OpenClusters {
  /** It is empty if the user dropped several single files. */
  readonly folderOrZipName: string
  readonly files: readonly NamedFile[]
  /** The number of files that have been read so far. */
  readonly readFileCount: number
  /** The virtual clusters that were found so far, with the problems in their files. */
  readonly assessment: ClustersAssessment
}

const noClusters: OpenClusters = {
  folderOrZipName: '',
  files: [],
  readFileCount: 0,
  assessment: {
    clusters: [],
    importProblems: [],
    unrelatedFileCount: 0,
    fileOutcomes: [],
    unrelatedGapCount: 0,
  },
}

/** The table is kept while the user works on one of its virtual clusters, but a reload clears it. */
export const useClusters = create<OpenClusters>()(() => noClusters)

/** Finds the virtual clusters in files. The table opens at once, and fills as they are read. */
export async function showClusters(folderOrZipName: string, files: readonly NamedFile[]): Promise<void> {
  useClusters.setState({ ...noClusters, folderOrZipName, files })
  navigate('clusters')
  const { assessClusters } = await import('../../../repositories/upgrades/assess-clusters.ts')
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
