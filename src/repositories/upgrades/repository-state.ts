import {
  listClusterFilePaths,
  type TracedCluster,
  toNormalizedPath,
  walkTracedLeaves,
  toPlainJson,
} from '../evaluate/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { findDefinition } from '../fields/find-definition.ts'
import type { InstallerDefinition } from '../fields/installer-object.ts'
import type { NamedFile } from './identify.ts'
import { type ReleaseIdentity, getReleaseIdentity } from './identity.ts'
import type { ImportProblem } from './import-problems.ts'
import { importClustersInBatches } from './import-clusters.ts'
import type { ImportedCluster } from './imported-cluster.ts'
import { type UnevaluatedInputs, listUnevaluatedInputs } from './unevaluated-inputs.ts'
import { isPrunable, listPrunableNamespaces } from './pruning.ts'

// Evaluates one version of a repository, such as the base of a pull request, into a snapshot that can be
// compared with another. Its paths are relative to its folder, because the two versions are in different
// folders.

/** The files of one version of a repository. Their names begin with the folder. */
export interface RepositoryVersion {
  readonly folder: string
  readonly files: readonly NamedFile[]
}

/** The facts about a virtual cluster that are compared between two versions of a repository. */
export interface ReleaseSnapshot extends Pick<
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
  readonly chain: NonNullable<TracedCluster['gitOpsOwners']>
  /** The path of its file below the folder. */
  readonly path: string
  /** Where its installation starts, which tells clusters of the same name on several host clusters apart. */
  readonly origin: string
  /** Whether its file alone determines its name, version and values. */
  readonly isOneFile: boolean
  /** An exact version or a range. */
  readonly version: string | null
  readonly values: JsonObject
  /** The objects or blocks that install it; null for scripts and plain values files. */
  readonly definition: InstallerDefinition | null
  /** Encrypted texts that it uses, by name. */
  readonly encryptedTexts: ReadonlyMap<string, string>
  /** Names of the values that it refers to, but that cannot be read. */
  readonly references: ReadonlySet<string>
  /** The inputs of its installer that are not evaluated. */
  readonly unevaluatedInputs: readonly UnevaluatedInputs[]
  /** The paths of the files that its values are read from. */
  readonly evaluatedPaths: readonly string[]
}

/**
 * The virtual clusters that one version of a repository installs, and the parts that could not be evaluated.
 */
export interface RepositorySnapshot {
  readonly clusters: readonly ReleaseSnapshot[]
  readonly faults: readonly ImportProblem[]
  /** The files by their path below the folder. */
  readonly files: ReadonlyMap<string, NamedFile>
  readonly getRelativePath: (file: NamedFile) => string
}

export async function createRepositorySnapshot({
  folder,
  files,
}: RepositoryVersion): Promise<RepositorySnapshot> {
  const folderPrefix = `${toNormalizedPath(folder)}/`
  const getRelativePath = ({ name }: NamedFile): string => {
    const path = toNormalizedPath(name)
    return path.startsWith(folderPrefix) ? path.slice(folderPrefix.length) : path
  }
  const batches = []
  for await (const batch of importClustersInBatches(files)) batches.push(batch)
  const allInputs = listUnevaluatedInputs(new Map(files.map((file) => [getRelativePath(file), file.text])))
  const namespaces = listPrunableNamespaces(files.map(({ text }) => text))
  const createSnapshot = (cluster: ImportedCluster): ReleaseSnapshot => {
    const { tracedCluster, file, importedRelease } = cluster
    const installerPath = getRelativePath(
      tracedCluster?.getFile(tracedCluster.comparisonKey ?? tracedCluster.file) ?? file,
    )
    const inputsOfFile = allInputs.filter((inputs) => inputs.filePath === installerPath)
    const inputsOfRelease = inputsOfFile.filter(({ name }) => name === importedRelease.release.name)
    return {
      ...describeRelease(cluster, getRelativePath),
      definition: findDefinition(cluster, files),
      isNamespacePrunable: isNamespacePrunable(cluster, namespaces),
      unevaluatedInputs: inputsOfRelease.length > 0 ? inputsOfRelease : inputsOfFile,
      evaluatedPaths: tracedCluster
        ? [...new Set(listClusterFilePaths(tracedCluster))].map((path) =>
            getRelativePath(tracedCluster.getFile(path)),
          )
        : [],
    }
  }
  return {
    clusters: batches.flatMap(({ clusters }) => clusters.map(createSnapshot)),
    faults: batches.flatMap(({ importProblems }) =>
      importProblems.filter(({ hidesNoCluster }) => !hidesNoCluster),
    ),
    files: new Map(files.map((file) => [getRelativePath(file), file])),
    getRelativePath,
  }
}

/**
 * Returns undefined if the Namespace is not in Git. One that a Kustomization no longer lists has left Git,
 * even if its file is still there.
 */
function isNamespacePrunable(
  { tracedCluster, importedRelease }: ImportedCluster,
  prunableByNamespace: ReadonlyMap<string, boolean>,
): boolean | undefined {
  if (tracedCluster?.namespaceObject) return isPrunable(tracedCluster.namespaceObject)
  // If only its HelmRelease installs it, nothing shows what applies the files, so any Namespace in them
  // counts.
  const isUnowned =
    importedRelease.installer?.tool === 'flux' && (tracedCluster?.gitOpsOwners ?? []).length <= 1
  return isUnowned ? prunableByNamespace.get(importedRelease.release.namespace ?? '') : undefined
}

function describeRelease(
  { file, importedRelease, releaseIdInFile, tracedCluster, isInstallerFound }: ImportedCluster,
  getRelativePath: RepositorySnapshot['getRelativePath'],
): Omit<ReleaseSnapshot, 'definition' | 'unevaluatedInputs' | 'evaluatedPaths' | 'isNamespacePrunable'> {
  const path = getRelativePath(file)
  const chain =
    tracedCluster?.gitOpsOwners?.map((link) => ({
      ...link,
      file: getRelativePath(tracedCluster.getFile(link.file)),
    })) ?? []
  const commonFields = { chain, file, path, importedRelease, isInstallerFound }
  if (!tracedCluster)
    return {
      ...commonFields,
      name: importedRelease.release.name ?? importedRelease.installer?.name ?? releaseIdInFile ?? path,
      namespace: importedRelease.release.namespace ?? null,
      origin: path,
      identity: getReleaseIdentity(importedRelease, [file.text]),
      // `release` is set if the file has several releases, and `taken` lists values from other files.
      isOneFile: releaseIdInFile === null && importedRelease.usedObjects.length === 0,
      version: importedRelease.exactChartVersion ?? importedRelease.declaredChart?.minor ?? null,
      values: importedRelease.values,
      encryptedTexts: new Map(),
      references: new Set(),
    }
  return {
    ...commonFields,
    name: tracedCluster.name.value,
    namespace: tracedCluster.namespace?.value ?? null,
    origin: tracedCluster.comparisonKey ?? tracedCluster.file,
    identity: {
      tool: tracedCluster.tool,
      name: tracedCluster.name.value,
      namespace: tracedCluster.namespace?.value,
      objectName: tracedCluster.installerObject?.name,
      objectNamespace: tracedCluster.installerObject?.namespace,
      storageNamespace: tracedCluster.installerObject?.storageNamespace,
      destination: tracedCluster.hostCluster,
    },
    isOneFile:
      tracedCluster.unreadableValues.length === 0 && new Set(listClusterFilePaths(tracedCluster)).size === 1,
    version: (tracedCluster.version ?? tracedCluster.versionRange)?.value ?? null,
    values: toPlainJson(tracedCluster.values),
    encryptedTexts: collectEncryptedTexts(tracedCluster),
    references: new Set(tracedCluster.unreadableValues.map(({ name }) => name)),
  }
}

/**
 * An unreadable value is a placeholder such as `${Secret in db.yaml}`, with its encrypted text in `sealed`.
 * Maps the name in the braces to that text.
 */
function collectEncryptedTexts({ values, unreadableValues }: TracedCluster): ReadonlyMap<string, string> {
  const sealed = new Map(
    unreadableValues.flatMap((source) =>
      source.encryptedText === null ? [] : [[source.name, source.encryptedText] as const],
    ),
  )
  for (const [, leaf] of walkTracedLeaves(values))
    if (leaf.kind === 'scalar' && leaf.encryptedText)
      sealed.set(/\$\{([^}]*)\}/.exec(String(leaf.value))?.[1] ?? String(leaf.value), leaf.encryptedText)
  return sealed
}
