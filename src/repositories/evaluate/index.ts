import { t } from '../../i18n/index.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { textDefinesVcluster } from './about-vcluster.ts'
import { findVclusterCopyVersion } from './argo/repository-chart.ts'
import { listClustersOfWrapperChart } from './argo/wrapper-charts.ts'
import { createCoverageCheck, platformClusterApiOrK3sPattern } from './covered-files.ts'
import { findRepositoryClusters } from './find-clusters.ts'
import { listClusterFilePaths, type TracedCluster, type RepositoryGap } from './traced-cluster.ts'
import { findRelevantGaps } from './gaps.ts'
import {
  isChartYamlFilePath,
  isKustomizationFile,
  listReferencedPaths,
  findReachablePaths,
} from './referenced-paths.ts'
import { isTemplateFile, openRepository, type Repository } from './repository.ts'
import type { TracedMap } from './traced.ts'
import type { SkippedPathOrLink } from './unread-files.ts'
import { getFolderPath } from '../../core/text/basics.ts'

export { toNormalizedPath } from './repository.ts'
export { platformClusterApiOrK3sPattern } from './covered-files.ts'
export { listClusterFilePaths, toVersionOrRangeFields } from './traced-cluster.ts'
export type { TracedCluster, UnreadableValuesSource, RepositoryGap } from './traced-cluster.ts'
export { findRepositoryRoot } from './repository-root.ts'
export {
  getTracedValue,
  walkTracedLeaves,
  type FileLine,
  formatFileLine,
  toPlainJson,
  type TracedValue,
  type TracedMap,
  traceJson,
  type TracedString,
} from './traced.ts'
export { memoize } from './memoize.ts'
export { type UnparsedYamlBlock, listRepeatedBlockKeys, type YamlBlock } from './yaml-blocks.ts'

// The entry point for evaluating a Git repository as Flux, Argo CD, Kustomize and Helm do. A "gap" is a part
// that we cannot evaluate. A file "contributes" if a virtual cluster takes its name, version or values from
// that file.

/** The virtual clusters of a repository, and what the evaluation has learned about its files. */
export interface EvaluatedRepository {
  readonly clusters: readonly TracedCluster[]
  /** Virtual clusters that no entry point reaches: commented out, excluded or applied in another way. */
  readonly unreferencedClusters: readonly TracedCluster[]
  /** The gaps that can hide or change a virtual cluster. */
  readonly relevantGaps: readonly RepositoryGap[]
  readonly irrelevantGapCount: number
  readonly isFileInRelevantGap: (path: string) => boolean
  /**
   * Whether a file lies where the repository keeps its contributing files. This helps to recognise a values
   * file that nothing uses. It is true in two cases:
   * - Only the name of the folder differs from a contributing file. For example, the file is
   *   `teams/b/values.yaml`, and `teams/a/values.yaml` contributes.
   * - The file is in the folder of a Kustomize base that a contributing kustomization.yaml refers to.
   */
  readonly isLocatedLikeContributingFile: (path: string) => boolean
  /** Whether a file is the Chart.yaml of a copy of vCluster's chart. */
  readonly isChartYamlOfVcluster: (path: string) => boolean
  /**
   * Lists the virtual clusters that a wrapper chart (one with vCluster as a dependency) installs with these
   * values.
   */
  readonly listWrapperClusters: (folder: string, values: TracedMap) => readonly TracedCluster[]
  /** Whether the repository defines what is installed, as opposed to being a set of unrelated files. */
  readonly definesWhatIsInstalled: boolean
  /** Whether this evaluation covers everything in a file, so that it need not be read again on its own. */
  readonly isFileCoveredByEvaluation: (path: string) => boolean
}

/**
 * Evaluates the files of a repository together. `entry-points.ts` finds the root objects, `simulateApply`
 * follows what each of them installs, and `find-clusters.ts` decides which virtual clusters are really
 * installed.
 * @param files texts by path, from the root of the repository
 * @param skippedFiles the paths without a text: files that were not loaded, and symbolic links
 */
export function evaluateRepository(
  files: ReadonlyMap<string, string>,
  skippedFiles?: ReadonlyMap<string, SkippedPathOrLink>,
): EvaluatedRepository {
  const repository = openRepository(files, skippedFiles)
  // `appliedFiles` are the files whose releases and Applications the evaluation has followed.
  const { clusters, unreferencedClusters, appliedFiles, definesWhatIsInstalled } =
    findRepositoryClusters(repository)
  // This adds gaps to `repository`, so it must come before `findRelevantGaps`.
  reportTemplateGaps(repository)
  const contributingFiles = new Set([...clusters, ...unreferencedClusters].flatMap(listClusterFilePaths))
  const relevantGaps = findRelevantGaps(repository, contributingFiles)
  const filesInRelevantGaps = new Set(relevantGaps.flatMap((gap) => gap.usedFiles ?? []))
  return {
    isLocatedLikeContributingFile: createContributingLocationCheck(repository, contributingFiles),
    clusters: assignDistinctFiles(clusters),
    unreferencedClusters: assignDistinctFiles(unreferencedClusters),
    relevantGaps,
    irrelevantGapCount: repository.gaps.length - relevantGaps.length,
    isFileInRelevantGap: (path) => filesInRelevantGaps.has(path),
    isChartYamlOfVcluster: (path) =>
      isChartYamlFilePath(path) && findVclusterCopyVersion(repository, getFolderPath(path)) !== null,
    listWrapperClusters: (folder, values) => listClustersOfWrapperChart(repository, folder, values),
    definesWhatIsInstalled,
    isFileCoveredByEvaluation: createCoverageCheck(repository, {
      contributingFiles,
      appliedFiles,
      unevaluatedFiles: filesInRelevantGaps,
    }),
  }
}

/** Creates the check `isLocatedLikeContributingFile` of `EvaluatedRepository`. */
function createContributingLocationCheck(
  repository: Repository,
  contributingFiles: ReadonlySet<string>,
): (path: string) => boolean {
  // Shorter paths are left out. For example, `a/values.yaml` would match `values.yaml` in every top-level
  // folder.
  const filesTwoFoldersDeep = [...contributingFiles].filter((path) => path.split('/').length > 2)
  const contributingPathPatterns = new Set(filesTwoFoldersDeep.map(replaceFolderWithWildcard))

  const contributingKustomizations = [...contributingFiles].filter(isKustomizationFile)
  const reachablePaths = findReachablePaths(contributingKustomizations, (path) =>
    listReferencedPaths(repository, path),
  )
  // A base is a kustomization.yaml that a contributing one refers to, and that does not contribute itself.
  const baseKustomizations = [...reachablePaths].filter(
    (path) => isKustomizationFile(path) && !contributingFiles.has(path),
  )
  const baseFolders = new Set(baseKustomizations.map(getFolderPath))
  return (path) =>
    contributingPathPatterns.has(replaceFolderWithWildcard(path)) || baseFolders.has(getFolderPath(path))
}

/**
 * Replaces the folder that contains the file with `*`, so that `teams/a/values.yaml` and
 * `teams/b/values.yaml` give the same pattern.
 */
function replaceFolderWithWildcard(path: string): string {
  return path.split('/').toSpliced(-2, 1, '*').join('/')
}

/**
 * Changes the `file` of clusters that share one, so that reports can tell the clusters apart by their files.
 * For example, one ApplicationSet generates two clusters, whose names are set in `teams/a.yaml` and
 * `teams/b.yaml`. The clusters then get these two files instead of the file of the ApplicationSet. If the
 * name is set in the shared file too, the file that sets the namespace is used.
 */
function assignDistinctFiles(clusters: readonly TracedCluster[]): readonly TracedCluster[] {
  const clustersByFile = groupItems(clusters, ({ file }) => file)
  return clusters.map((cluster) => {
    const { file, name, namespace } = cluster
    const sharesFile = (clustersByFile.get(file)?.length ?? 0) > 1
    if (!sharesFile) return cluster
    if (name.location.file !== file) return { ...cluster, file: name.location.file }
    if (namespace && namespace.location.file !== file) return { ...cluster, file: namespace.location.file }
    return cluster
  })
}

/**
 * Reports a gap for each template that contains `vcluster create`, or an object of vCluster Platform, Cluster
 * API or k3s. We can evaluate such commands and objects only in files that are not templates.
 */
function reportTemplateGaps(repository: Repository): void {
  for (const [file, text] of repository.files) {
    if (!isTemplateFile(repository, file)) continue
    const runsVclusterCreate = /^[ \t]*vcluster create /m.test(text)
    const hasVclusterObject = platformClusterApiOrK3sPattern.test(text) && textDefinesVcluster(text)
    if (!runsVclusterCreate && !hasVclusterObject) continue
    repository.reportGap({
      file,
      reason: t`The virtual cluster in this template is not evaluated.`,
      isAboutVcluster: true,
      isOurLimitation: true,
    })
  }
}
