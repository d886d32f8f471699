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

// Evaluates one version of a repository, such as the base of a pull request, into a snapshot that can be
// compared with another. Its paths are relative to its folder, because the two versions are in different
// folders.

/** The files of one version of a repository. Their names begin with the folder. */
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
  readonly identity: ReleaseIdentity
  /** Whether its Namespace would be deleted if it left Git; undefined if it is not in Git. */
  readonly isNamespacePrunable: boolean | undefined
  /**
   * The Flux and Argo CD objects that install it, the nearest first, with file paths relative to the folder.
   */
  readonly gitOpsOwners: NonNullable<TracedCluster['gitOpsOwners']>
  /** The path of its file below the folder. */
  readonly filePath: string
  /**
   * Tells apart clusters of the same name, such as those of two overlays. It is made of the first file that
   * leads to the cluster, and its host cluster.
   */
  readonly comparisonKey: string
  /** Whether its file alone determines its name, chart version and values. */
  readonly isDefinedInOneFile: boolean
  /** An exact version or a range. */
  readonly version: string | null
  readonly values: JsonObject
  /** The objects or blocks that install it; null for scripts and plain values files. */
  readonly definition: InstallerDefinition | null
  /** The encrypted texts that it uses, by name. */
  readonly encryptedTexts: ReadonlyMap<string, string>
  /** For example, `Secret audit, key values.yaml`. */
  readonly unreadableValueNames: ReadonlySet<string>
  /** The parts of its script or module that we could not evaluate. */
  readonly unevaluatedInputs: readonly UnevaluatedInputs[]
  /** The files that its values are read from, if it was traced through the repository. Otherwise empty. */
  readonly evaluatedFilePaths: readonly string[]
}

/**
 * The virtual clusters that one version of a repository installs, and the parts that could not be evaluated.
 */
export interface RepositorySnapshot {
  readonly clusters: readonly ClusterSnapshot[]
  readonly importProblems: readonly ImportProblem[]
  /** The files by their path below the folder. */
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

/**
 * These facts are known in more detail if a cluster was traced through the repository, and not just read from
 * a single file.
 */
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

/** Matches the placeholder of an unreadable value, such as `${Secret in db.yaml}`. */
const placeholderNamePattern = /\$\{(?<name>[^}]*)\}/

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
  const importProblems = batches.flatMap((batch) => batch.importProblems)
  // A problem in a template or in a copy of the chart is irrelevant, because no virtual cluster is missed.
  const relevantProblems = importProblems.filter((problem) => !problem.hidesNoCluster)

  const textsByFilePath = new Map(files.map((file) => [getRelativePath(file), file.text]))
  const context: RepositoryContext = {
    files,
    getRelativePath,
    unevaluatedInputs: listUnevaluatedInputs(textsByFilePath),
    isPrunableByNamespace: mapNamespacesToPrunability(files.map(({ text }) => text)),
  }
  return {
    clusters: clusters.map((cluster) => createClusterSnapshot(cluster, context)),
    importProblems: relevantProblems,
    filesByPath: new Map(files.map((file) => [getRelativePath(file), file])),
    getRelativePath,
  }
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

/** Selects the unevaluated inputs that belong to the installer of one cluster. */
function selectUnevaluatedInputs(
  { file, importedRelease, tracedCluster }: ImportedCluster,
  context: RepositoryContext,
): readonly UnevaluatedInputs[] {
  // Only scripts and modules have unevaluated inputs. Their comparison key is just the path of their file.
  const installerFile = tracedCluster
    ? tracedCluster.getFile(tracedCluster.comparisonKey ?? tracedCluster.file)
    : file
  const installerPath = context.getRelativePath(installerFile)
  const inputsOfFile = context.unevaluatedInputs.filter((inputs) => inputs.filePath === installerPath)
  const inputsOfRelease = inputsOfFile.filter((inputs) => inputs.releaseName === importedRelease.release.name)
  // If none has the name of the release, any of those in its file may affect it.
  return inputsOfRelease.length > 0 ? inputsOfRelease : inputsOfFile
}

/**
 * Returns undefined if the Namespace is not in Git. One that a Kustomization no longer lists has left Git,
 * even if its file is still there.
 */
function isNamespacePrunable(
  { tracedCluster, importedRelease }: ImportedCluster,
  { isPrunableByNamespace }: RepositoryContext,
): boolean | undefined {
  if (tracedCluster?.namespaceObject) return isNamespaceObjectPrunable(tracedCluster.namespaceObject)
  // Without a Kustomization that applies the HelmRelease, we do not know which files Flux applies. A
  // Namespace in any file then counts. The first owner of a cluster is its own HelmRelease.
  const isAppliedByOtherObject = (tracedCluster?.gitOpsOwners?.length ?? 0) > 1
  const isBareHelmRelease = importedRelease.installer?.tool === 'flux' && !isAppliedByOtherObject
  return isBareHelmRelease ? isPrunableByNamespace.get(importedRelease.release.namespace ?? '') : undefined
}

/**
 * Collects the encrypted texts of whole values files and of single values. A single value is named by the
 * text in its placeholder.
 */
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
