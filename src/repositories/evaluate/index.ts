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

// Evaluates a Git repository as Flux, Argo CD, Kustomize and Helm do, to find its virtual clusters.
//
// A "gap" is a part of the repository that we cannot evaluate. A "contributing file" is a file from which a
// virtual cluster takes its name, version or values.

/** The virtual clusters of a repository, and what the evaluation has learned about its files. */
export interface EvaluatedRepository {
  readonly clusters: readonly TracedCluster[]
  /**
   * Virtual clusters that are defined but not installed: commented out, excluded or applied in another way.
   */
  readonly unreferencedClusters: readonly TracedCluster[]
  /** The gaps that can hide or change a virtual cluster. */
  readonly relevantGaps: readonly RepositoryGap[]
  readonly irrelevantGapCount: number
  readonly isFileInRelevantGap: (path: string) => boolean
  /**
   * Whether a file lies where contributing files usually lie. If a values file lies there and does not
   * contribute, the caller concludes that the file is unused. For example, `teams/a/values.yaml` contributes,
   * but `teams/b/values.yaml` does not.
   */
  readonly isLocatedLikeContributingFile: (path: string) => boolean
  /** Whether a file is the Chart.yaml of a copy of vCluster's chart. */
  readonly isChartYamlOfVcluster: (path: string) => boolean
  /**
   * Lists the virtual clusters that a wrapper chart (one with vCluster as a dependency) installs with these
   * values.
   */
  readonly listWrapperClusters: (folder: string, values: TracedMap) => readonly TracedCluster[]
  /**
   * Whether Flux, Argo CD, Kustomize or a wrapper chart says what is installed. False for a set of unrelated
   * files.
   */
  readonly definesWhatIsInstalled: boolean
  /** Whether this evaluation covers everything in a file, so that it need not be read again on its own. */
  readonly isFileCoveredByEvaluation: (path: string) => boolean
}

/**
 * Evaluates the files of a repository together.
 * @param files texts by path, from the root of the repository
 * @param skippedFiles the paths without a text: files that were not loaded, and symbolic links
 */
export function evaluateRepository(
  files: ReadonlyMap<string, string>,
  skippedFiles?: ReadonlyMap<string, SkippedPathOrLink>,
): EvaluatedRepository {
  const repository = openRepository(files, skippedFiles)
  // `appliedFiles` are the files whose HelmReleases and Applications were evaluated.
  const { clusters, unreferencedClusters, appliedFiles, definesWhatIsInstalled } =
    findRepositoryClusters(repository)
  // This adds gaps to `repository`, so it must come before `findRelevantGaps`.
  reportTemplateGaps(repository)
  const contributingFiles = new Set([...clusters, ...unreferencedClusters].flatMap(listClusterFilePaths))
  const relevantGaps = findRelevantGaps(repository, contributingFiles)
  const unevaluatedFiles = new Set(relevantGaps.flatMap((gap) => gap.usedFiles ?? []))
  return {
    isLocatedLikeContributingFile: createContributingLocationCheck(repository, contributingFiles),
    clusters: assignDistinctFiles(clusters),
    unreferencedClusters: assignDistinctFiles(unreferencedClusters),
    relevantGaps,
    irrelevantGapCount: repository.gaps.length - relevantGaps.length,
    isFileInRelevantGap: (path) => unevaluatedFiles.has(path),
    isChartYamlOfVcluster: (path) =>
      isChartYamlFilePath(path) && findVclusterCopyVersion(repository, getFolderPath(path)) !== null,
    listWrapperClusters: (folder, values) => listClustersOfWrapperChart(repository, folder, values),
    definesWhatIsInstalled,
    isFileCoveredByEvaluation: createCoverageCheck(repository, {
      contributingFiles,
      appliedFiles,
      unevaluatedFiles,
    }),
  }
}

/** Creates a function that checks whether a file lies where contributing files usually lie. */
function createContributingLocationCheck(
  repository: Repository,
  contributingFiles: ReadonlySet<string>,
): (path: string) => boolean {
  const siblingPatterns = collectSiblingPatterns(contributingFiles)
  const baseFolders = collectKustomizeBaseFolders(repository, contributingFiles)
  return (path) =>
    siblingPatterns.has(replaceFolderWithWildcard(path)) || baseFolders.has(getFolderPath(path))
}

/** Returns a pattern for each contributing file that also matches the same file in a sibling folder. */
function collectSiblingPatterns(contributingFiles: ReadonlySet<string>): ReadonlySet<string> {
  // The pattern for a short path such as `a/values.yaml` would match `values.yaml` in every top-level folder.
  const filesTwoFoldersDeep = [...contributingFiles].filter((path) => path.split('/').length > 2)
  return new Set(filesTwoFoldersDeep.map(replaceFolderWithWildcard))
}

/**
 * Returns the folders of the Kustomize bases. Here, a base is a kustomization.yaml that does not contribute,
 * but that a contributing kustomization.yaml includes, directly or indirectly.
 */
function collectKustomizeBaseFolders(
  repository: Repository,
  contributingFiles: ReadonlySet<string>,
): ReadonlySet<string> {
  const contributingKustomizations = [...contributingFiles].filter(isKustomizationFile)
  const reachablePaths = findReachablePaths(contributingKustomizations, (path) =>
    listReferencedPaths(repository, path),
  )
  const bases = [...reachablePaths].filter(
    (path) => isKustomizationFile(path) && !contributingFiles.has(path),
  )
  return new Set(bases.map(getFolderPath))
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
