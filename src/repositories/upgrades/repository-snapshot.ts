import {
  listClusterFilePaths,
  type TracedCluster,
  toNormalizedPath,
  walkTracedLeaves,
  toPlainJson,
} from '../evaluate/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { findInstallerOfCluster } from '../fields/find-definition.ts'
import type { InstallerDefinition } from '../fields/installer-object.ts'
import type { NamedFile } from './identify.ts'
import { type ReleaseIdentity, getReleaseIdentity } from './identity.ts'
import type { ImportProblem } from './import-problems.ts'
import { importClustersInBatches } from './import-clusters.ts'
import type { ImportedCluster, TracedClusterWithFiles } from './imported-cluster.ts'
import { type UnevaluatedInputs, listUnevaluatedInputs } from './unevaluated-inputs.ts'
import { isNamespaceObjectPrunable, mapNamespacesToPrunability } from './pruning.ts'

// Evaluates one version of a repository, such as the base of a pull request, into a snapshot. Two snapshots
// can then be compared. The two versions are in different folders, so the file paths in a snapshot are
// relative to the folder of its version.
//
// A virtual cluster is either traced or read from a single file. "Traced" means that we followed its
// installation through the repository, and know the file and line of each value.

/** One version of a repository. The name of each file is a path that begins with `folder`. */
export interface RepositoryVersion {
  readonly folder: string
  readonly files: readonly NamedFile[]
}

/** The facts about a virtual cluster that are compared between two versions of a repository. */
export interface ClusterSnapshot extends Pick<
  ImportedCluster,
  'file' | 'importedRelease' | 'isInstallerFound'
> {
  readonly name: string
  readonly namespace: string | null
  /** The fields by which the installer identifies the release. */
  readonly identity: ReleaseIdentity
  /**
   * Whether removing the cluster's Namespace object from Git would delete the namespace. Undefined if we know
   * of no such object in Git.
   */
  readonly isNamespacePrunable: boolean | undefined
  /**
   * The Flux and Argo CD objects that install the cluster. The first is its HelmRelease or Application, and
   * each further object applies the one before.
   */
  readonly gitOpsOwners: NonNullable<TracedCluster['gitOpsOwners']>
  /** The relative path of the file that installs the cluster. */
  readonly filePath: string
  /**
   * Tells apart clusters of the same name, such as those of two overlays. It is the path of the file in which
   * the installation starts. With Flux or Argo CD, the key can also name the host cluster.
   */
  readonly comparisonKey: string
  /** Whether one file alone determines the name, chart version and values. */
  readonly isDefinedInOneFile: boolean
  /** The chart version: an exact version or a range. */
  readonly version: string | null
  readonly values: JsonObject
  /** The objects or blocks that install the cluster; null for scripts and plain values files. */
  readonly definition: InstallerDefinition | null
  /** The encrypted texts among the values, by the name of their source, such as a Secret. */
  readonly encryptedTexts: ReadonlyMap<string, string>
  /** The sources of values that we cannot read, such as `Secret audit, key values.yaml`. */
  readonly unreadableValueNames: ReadonlySet<string>
  /** The parts of the installing script or Terraform module that we could not evaluate. */
  readonly unevaluatedInputs: readonly UnevaluatedInputs[]
  /** The files from which a traced cluster is read. Empty for a cluster from a single file. */
  readonly evaluatedFilePaths: readonly string[]
}

/**
 * The virtual clusters that one version of a repository installs, and the parts that could not be evaluated.
 */
export interface RepositorySnapshot {
  readonly clusters: readonly ClusterSnapshot[]
  readonly importProblems: readonly ImportProblem[]
  /** The files by their relative path. */
  readonly filesByPath: ReadonlyMap<string, NamedFile>
  readonly getRelativePath: (file: NamedFile) => string
}

/** What the snapshots of all clusters need to know about their repository. */
interface RepositoryContext {
  readonly files: readonly NamedFile[]
  readonly getRelativePath: (file: NamedFile) => string
  readonly unevaluatedInputs: readonly UnevaluatedInputs[]
  readonly isPrunableByNamespace: ReadonlyMap<string, boolean>
}

/** The facts that are computed differently for a traced cluster and for a cluster from a single file. */
type SourceDependentFacts = Omit<
  ClusterSnapshot,
  | 'file'
  | 'filePath'
  | 'importedRelease'
  | 'isInstallerFound'
  | 'definition'
  | 'isNamespacePrunable'
  | 'unevaluatedInputs'
>

export async function createRepositorySnapshot({
  folder,
  files,
}: RepositoryVersion): Promise<RepositorySnapshot> {
  const folderPrefix = `${toNormalizedPath(folder)}/`
  const getRelativePath = ({ name }: NamedFile): string => {
    const filePath = toNormalizedPath(name)
    return filePath.startsWith(folderPrefix) ? filePath.slice(folderPrefix.length) : filePath
  }
  const batches = []
  for await (const batch of importClustersInBatches(files)) batches.push(batch)
  const clusters = batches.flatMap((batch) => batch.clusters)
  // Only problems that may make us miss a virtual cluster matter. One in a template that nothing installs is
  // harmless.
  const importProblems = batches
    .flatMap((batch) => batch.importProblems)
    .filter((problem) => !isHarmless(problem))

  const textsByFilePath = new Map(files.map((file) => [getRelativePath(file), file.text]))
  const context: RepositoryContext = {
    files,
    getRelativePath,
    unevaluatedInputs: listUnevaluatedInputs(textsByFilePath),
    isPrunableByNamespace: mapNamespacesToPrunability(files.map(({ text }) => text)),
  }
  return {
    clusters: clusters.map((cluster) => createClusterSnapshot(cluster, context)),
    importProblems,
    filesByPath: new Map(files.map((file) => [getRelativePath(file), file])),
    getRelativePath,
  }
}

function isHarmless(problem: ImportProblem): boolean {
  return problem.hidesNoCluster === true
}

function createClusterSnapshot(cluster: ImportedCluster, context: RepositoryContext): ClusterSnapshot {
  const { file, importedRelease, isInstallerFound, tracedCluster } = cluster
  const filePath = context.getRelativePath(file)
  const facts = tracedCluster ? getTracedFacts(tracedCluster, context) : getSingleFileFacts(cluster, filePath)
  return {
    ...facts,
    file,
    filePath,
    importedRelease,
    isInstallerFound,
    definition: findInstallerOfCluster(cluster, context.files),
    isNamespacePrunable: isNamespacePrunable(cluster, context),
    unevaluatedInputs: selectUnevaluatedInputs(cluster, context),
  }
}

function getTracedFacts(
  cluster: TracedClusterWithFiles,
  { getRelativePath }: RepositoryContext,
): SourceDependentFacts {
  const { name, namespace, installerObject, unreadableValues, gitOpsOwners = [] } = cluster
  const toRelativePath = (filePath: string): string => getRelativePath(cluster.getFile(filePath))
  const sourceFilePaths = new Set(listClusterFilePaths(cluster))
  return {
    name: name.value,
    namespace: namespace?.value ?? null,
    comparisonKey: cluster.comparisonKey ?? cluster.file,
    identity: {
      tool: cluster.tool,
      name: name.value,
      namespace: namespace?.value,
      objectName: installerObject?.name,
      objectNamespace: installerObject?.namespace,
      storageNamespace: installerObject?.storageNamespace,
      destination: cluster.hostCluster,
    },
    gitOpsOwners: gitOpsOwners.map((owner) => ({ ...owner, file: toRelativePath(owner.file) })),
    isDefinedInOneFile: unreadableValues.length === 0 && sourceFilePaths.size === 1,
    version: (cluster.version ?? cluster.versionRange)?.value ?? null,
    values: toPlainJson(cluster.values),
    encryptedTexts: collectEncryptedTexts(cluster),
    unreadableValueNames: new Set(unreadableValues.map((source) => source.name)),
    evaluatedFilePaths: [...sourceFilePaths].map(toRelativePath),
  }
}

function getSingleFileFacts(
  { file, importedRelease, releaseIdInFile }: ImportedCluster,
  filePath: string,
): SourceDependentFacts {
  const { release, installer } = importedRelease
  const isOnlyReleaseInFile = releaseIdInFile === null
  const usesOtherObjects = importedRelease.usedObjects.length > 0
  return {
    name: release.name ?? installer?.name ?? releaseIdInFile ?? filePath,
    namespace: release.namespace ?? null,
    comparisonKey: filePath,
    identity: getReleaseIdentity(importedRelease, [file.text]),
    gitOpsOwners: [],
    isDefinedInOneFile: isOnlyReleaseInFile && !usesOtherObjects,
    version: importedRelease.exactChartVersion ?? importedRelease.declaredChart?.minor ?? null,
    values: importedRelease.values,
    encryptedTexts: new Map(),
    unreadableValueNames: new Set(),
    evaluatedFilePaths: [],
  }
}

/** Selects the unevaluated inputs of the script or module that installs a cluster. */
function selectUnevaluatedInputs(
  cluster: ImportedCluster,
  context: RepositoryContext,
): readonly UnevaluatedInputs[] {
  const startFilePath = context.getRelativePath(getScriptOrModuleFile(cluster))
  const releaseName = cluster.importedRelease.release.name
  const inputsOfFile = context.unevaluatedInputs.filter((inputs) => inputs.filePath === startFilePath)
  const inputsOfRelease = inputsOfFile.filter((inputs) => inputs.releaseName === releaseName)
  // If no inputs have the name of the release, any inputs in the same file may affect the release.
  return inputsOfRelease.length > 0 ? inputsOfRelease : inputsOfFile
}

/**
 * Returns the script or Terraform file in which the installation of a cluster starts. For Flux and Argo CD,
 * the result is of no use, and matches no unevaluated inputs.
 */
function getScriptOrModuleFile({ file, tracedCluster }: ImportedCluster): NamedFile {
  if (!tracedCluster) return file
  // For a script or module, the comparison key is exactly the path of that file. For a key that is no path,
  // `getFile` returns an empty file.
  return tracedCluster.getFile(tracedCluster.comparisonKey ?? tracedCluster.file)
}

/**
 * Checks whether removing the cluster's Namespace object from Git would delete the namespace. Returns
 * undefined if we know of no such object in Git.
 */
function isNamespacePrunable(
  { tracedCluster, importedRelease }: ImportedCluster,
  { isPrunableByNamespace }: RepositoryContext,
): boolean | undefined {
  // The trace has found the Namespace among the objects that are applied.
  const appliedNamespaceObject = tracedCluster?.namespaceObject
  if (appliedNamespaceObject) return isNamespaceObjectPrunable(appliedNamespaceObject)

  // Otherwise we can only guess, and we do so only for Flux, which may apply a Namespace from any file.
  if (importedRelease.installer?.tool !== 'flux') return undefined
  // The first owner is the HelmRelease, and the second is the Kustomization that applies it. If we know that
  // Kustomization, the trace has seen all that Flux applies, so there is no Namespace.
  const kustomization = tracedCluster?.gitOpsOwners?.[1]
  if (kustomization) return undefined
  return isPrunableByNamespace.get(importedRelease.release.namespace ?? '')
}

/**
 * Matches the placeholder that stands for an encrypted value. In `${Secret in db.yaml}`, the name is
 * `Secret in db.yaml`.
 */
const placeholderNamePattern = /\$\{(?<name>[^}]*)\}/

/** Collects the encrypted texts of whole values files and of single values, by the name of their source. */
function collectEncryptedTexts({ values, unreadableValues }: TracedCluster): ReadonlyMap<string, string> {
  const textsByName = new Map<string, string>()
  for (const { name, encryptedText } of unreadableValues) {
    if (encryptedText !== null) textsByName.set(name, encryptedText)
  }
  for (const [, leaf] of walkTracedLeaves(values)) {
    if (leaf.kind !== 'scalar' || !leaf.encryptedText) continue
    const placeholder = String(leaf.value)
    const name = placeholderNamePattern.exec(placeholder)?.groups?.['name'] ?? placeholder
    textsByName.set(name, leaf.encryptedText)
  }
  return textsByName
}
