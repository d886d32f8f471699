import type { ImportedRelease } from '../../import/index.ts'
import { listClusterFilePaths, type TracedCluster } from '../trace/traced-cluster.ts'
import type { NamedFile } from '../trace/files/identify.ts'

/** A virtual cluster from the user's files, with plain values, ready to be checked or planned. */
export interface ImportedCluster {
  /** The file that installs it. */
  readonly file: NamedFile
  /** Its name, chart version and values. */
  readonly importedRelease: ImportedRelease
  /** Identifies the cluster in a file that installs several. */
  readonly releaseIdInFile: string | null
  /** The same cluster with the file and line that set each value; null if it was read from a single file. */
  readonly tracedCluster: TracedClusterWithFiles | null
  /** Its name, plus whatever tells it apart from others of that name. Unique within one result. */
  readonly uniqueLabel: string
  /**
   * Whether the files contain an installer for the cluster. False does not prove that nothing installs it:
   * the installer may be commented out, but the file may also be applied by hand or by a tool that we do not
   * read. Null if a part of the repository that may install the cluster cannot be evaluated.
   */
  readonly isInstallerFound: boolean | null
}

/** A `TracedCluster` refers to files by their path in the repository. This type can also look them up. */
export interface TracedClusterWithFiles extends TracedCluster {
  readonly getFile: (filePath: string) => NamedFile
}

/** Lists the files that determine the name, version or values of a virtual cluster. */
export function listClusterFiles({ file, tracedCluster }: ImportedCluster): readonly NamedFile[] {
  if (!tracedCluster) return [file]
  const sourceFiles = listClusterFilePaths(tracedCluster).map(tracedCluster.getFile)
  return [...new Set([file, ...sourceFiles])]
}
