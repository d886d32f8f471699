import { create } from 'zustand'
import type { ClustersAssessment, NamedFile } from '../../../repositories/index.ts'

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

export const noClusters: OpenClusters = {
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
