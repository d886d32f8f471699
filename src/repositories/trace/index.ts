import { t } from '../../i18n/index.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { textDefinesVcluster } from './about-vcluster.ts'
import { findVclusterCopyVersion } from './argo/repository-chart.ts'
import { listClustersOfWrapperChart } from './argo/wrapper-charts.ts'
import { createContributingLocationCheck } from './contributing-locations.ts'
import { createCoverageCheck, platformClusterApiOrK3sPattern } from './covered-files.ts'
import { findRepositoryClusters } from './find-clusters.ts'
import { listClusterFilePaths, type TracedCluster, type RepositoryGap } from './traced-cluster.ts'
import { findRelevantGaps } from './gaps.ts'
import { type RepositoryInventory, takeRepositoryInventory } from './inventory.ts'
import { isChartYamlFilePath } from './referenced-paths.ts'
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
   * Virtual clusters that are defined, but that nothing in the repository installs. For example, the line
   * that would include one is commented out.
   */
  readonly unreferencedClusters: readonly TracedCluster[]
  /** The gaps that can hide or change a virtual cluster. */
  readonly relevantGaps: readonly RepositoryGap[]
  readonly unrelatedGapCount: number
  readonly takeInventory: () => RepositoryInventory
  /** Whether a relevant gap uses a file, so that we cannot tell what effect the file has. */
  readonly isFileUsedByRelevantGap: (path: string) => boolean
  /**
   * Whether a file lies in the same kind of place as the contributing files. For example,
   * `teams/b/values.yaml` does if `teams/a/values.yaml` contributes. This helps to recognise unused values
   * files.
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
   * True if the repository uses Flux, Argo CD, Kustomize or a wrapper chart to select the files that get
   * installed. False for a loose collection of files, any of which may be in use.
   */
  readonly definesWhatIsInstalled: boolean
  /**
   * Whether the evaluation has dealt with a file. Any other file must still be searched for virtual clusters.
   */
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
  const { runs, clusters, unreferencedClusters, appliedFiles, definesWhatIsInstalled } =
    findRepositoryClusters(repository)
  // This adds gaps to `repository`, so it must come before `findRelevantGaps`.
  reportTemplateGaps(repository)
  const contributingFiles = new Set([...clusters, ...unreferencedClusters].flatMap(listClusterFilePaths))
  const relevantGaps = findRelevantGaps(repository, contributingFiles)
  const filesUsedByGaps = new Set(relevantGaps.flatMap((gap) => gap.usedFiles ?? []))
  return {
    isLocatedLikeContributingFile: createContributingLocationCheck(repository, contributingFiles),
    clusters: assignDistinctFiles(clusters),
    unreferencedClusters: assignDistinctFiles(unreferencedClusters),
    relevantGaps,
    unrelatedGapCount: repository.gaps.length - relevantGaps.length,
    takeInventory: () => takeRepositoryInventory(repository, runs),
    isFileUsedByRelevantGap: (path) => filesUsedByGaps.has(path),
    isChartYamlOfVcluster: (path) =>
      isChartYamlFilePath(path) && findVclusterCopyVersion(repository, getFolderPath(path)) !== null,
    listWrapperClusters: (folder, values) => listClustersOfWrapperChart(repository, folder, values),
    definesWhatIsInstalled,
    isFileCoveredByEvaluation: createCoverageCheck(repository, {
      contributingFiles,
      // The files with a HelmRelease or Application that was evaluated.
      appliedFiles,
      unevaluatedFiles: filesUsedByGaps,
    }),
  }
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
