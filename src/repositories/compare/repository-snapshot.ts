import {
  listClusterFilePaths,
  type TracedCluster,
  toNormalizedPath,
  walkTracedLeaves,
  toPlainJson,
  traceJson,
} from '../trace/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { findInstallerInRepository } from '../fields/find-definition.ts'
import type { InstallerWithObjects } from '../fields/installer-object.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { type ReleaseIdentity, getReleaseIdentity } from '../import/identity.ts'
import type { ImportProblem } from '../import/import-problems.ts'
import { importClustersInBatches } from '../import/import-clusters.ts'
import type { ImportedCluster, TracedClusterWithFiles } from '../import/imported-cluster.ts'
import { type UnevaluatedInputs, listUnevaluatedInputs } from './unevaluated-inputs.ts'
import { evaluateFiles, type RepositoryWithFiles } from '../import/evaluate-files.ts'
import type { Foundation } from '../trace/inventory.ts'
import type { InstallationRoute, WrapperInputs } from '../trace/traced-cluster.ts'
import { toMinor } from '../../core/text/formats/minor.ts'
import { getFolderPath } from '../../core/text/basics.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import type { FolderEntry } from '../trace/files/read-entries.ts'
import { findChartFiles, readFingerprint } from './wrapper-files.ts'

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
  /** Gives access to the content of those `files` that have no text. */
  readonly entries?: readonly FolderEntry[] | null | undefined
}

/** Here, `textsByFile` also has a fingerprint of each file that the templates may read. */
interface WrapperSnapshot extends Omit<WrapperInputs, 'chartFolders'> {
  readonly unreadableFiles: readonly string[]
  /** If so, the other fields lack files. */
  readonly hasTooManyLinks: boolean
}

/** The facts about a virtual cluster that are compared between two versions of a repository. */
export interface ClusterSnapshot {
  /** The file that installs the cluster. */
  readonly file: NamedFile
  /** The relative path of `file`. */
  readonly filePath: string
  /** All that was read about the release. Several fields below are taken from it. */
  readonly importedRelease: ImportedCluster['importedRelease']
  /** Whether the repository installs the cluster, or merely has files for it. Null if we cannot tell. */
  readonly isInstallerFound: boolean | null
  readonly name: string
  readonly namespace: string | null
  /** The names by which the installer tells this release from others, such as the name of a HelmRelease. */
  readonly identity: ReleaseIdentity
  /** Set if Flux, Argo CD or Kustomize installs the cluster. */
  readonly route?: InstallationRoute | undefined
  readonly wrapperInputs?: WrapperSnapshot | undefined
  /**
   * The Flux and Argo CD objects that install the cluster. The first is its HelmRelease or Application, and
   * each further object applies the one before.
   */
  readonly gitOpsOwners: NonNullable<TracedCluster['gitOpsOwners']>
  /**
   * Tells apart clusters of the same name, such as those of two overlays. The key is the path of the
   * outermost file that leads to the cluster, such as `clusters/eu/sync.yaml`. With Flux or Argo CD, the ID
   * of a remote host cluster may follow the path.
   */
  readonly comparisonKey: string
  /** Whether one file alone determines the name, chart version and values. */
  readonly isDefinedInOneFile: boolean
  /** The chart version: an exact version or a range. */
  readonly version: string | null
  readonly values: JsonObject
  /** The objects or blocks that install the cluster; null for scripts and plain values files. */
  readonly definition: InstallerWithObjects | null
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
  /** Whether any part is not evaluated, even one that seems to have nothing to do with vCluster. */
  readonly hasGaps: boolean
  readonly foundations: readonly Foundation[]
  readonly rootKustomizations: ReadonlySet<string>
  /** The files by their relative path. */
  readonly filesByPath: ReadonlyMap<string, NamedFile>
  readonly getRelativePath: (file: NamedFile) => string
}

export interface SnapshotPair {
  readonly oldSnapshot: RepositorySnapshot
  readonly newSnapshot: RepositorySnapshot
}

/** What the snapshots of all clusters need to know about their repository. */
interface RepositoryContext extends Pick<RepositoryVersion, 'files' | 'entries'> {
  readonly repository: RepositoryWithFiles
  readonly getRelativePath: (file: NamedFile) => string
  readonly unevaluatedInputs: readonly UnevaluatedInputs[]
  /** Converts a path that starts at the root which the evaluation has detected. */
  readonly toRelativePath: (filePath: string) => string
}

export async function createRepositorySnapshot({
  folder,
  files,
  entries,
}: RepositoryVersion): Promise<RepositorySnapshot> {
  const folderPrefix = `${toNormalizedPath(folder)}/`
  const getRelativePath = ({ name }: NamedFile): string => {
    const filePath = toNormalizedPath(name)
    return filePath.startsWith(folderPrefix) ? filePath.slice(folderPrefix.length) : filePath
  }
  const repository = evaluateFiles(files)
  const toRelativePath = (filePath: string): string => getRelativePath(repository.getFile(filePath))
  const batches = []
  for await (const batch of importClustersInBatches(files, repository)) batches.push(batch)
  const clusters = batches.flatMap((batch) => batch.clusters)
  const importProblems = batches
    .flatMap((batch) => batch.importProblems)
    .filter((problem) => !isHarmless(problem))

  const textsByFilePath = new Map(files.map((file) => [getRelativePath(file), file.text]))
  const context: RepositoryContext = {
    repository,
    files,
    entries,
    getRelativePath,
    unevaluatedInputs: listUnevaluatedInputs(textsByFilePath),
    toRelativePath,
  }
  const { foundations, rootKustomizations } = repository.takeInventory()
  return {
    hasGaps: repository.relevantGaps.length + repository.unrelatedGapCount > 0,
    foundations: foundations.map((foundation) => ({
      ...foundation,
      file: toRelativePath(foundation.file),
      route: { ...foundation.route, entryFile: toRelativePath(foundation.route.entryFile) },
    })),
    rootKustomizations: new Set(rootKustomizations.map(toRelativePath)),
    clusters: await Promise.all(clusters.map((cluster) => createClusterSnapshot(cluster, context))),
    importProblems,
    filesByPath: new Map(files.map((file) => [getRelativePath(file), file])),
    getRelativePath,
  }
}

/**
 * Checks whether we know that a problem hides no virtual cluster from us. An example is a problem in a
 * template that nothing installs.
 */
function isHarmless(problem: ImportProblem): boolean {
  return problem.hidesNoCluster === true
}

async function createClusterSnapshot(
  cluster: ImportedCluster,
  context: RepositoryContext,
): Promise<ClusterSnapshot> {
  const { file, importedRelease, isInstallerFound, tracedCluster } = cluster
  const filePath = context.getRelativePath(file)
  const facts = tracedCluster ? getTracedFacts(tracedCluster, context) : getSingleFileFacts(cluster, filePath)
  return {
    ...facts,
    file,
    filePath,
    importedRelease,
    isInstallerFound,
    definition: findInstallerInRepository(cluster, context.files),
    wrapperInputs: await findWrapperInputs(cluster, context),
    unevaluatedInputs: selectUnevaluatedInputs(cluster, context),
  }
}

/** The facts that are computed differently for a traced cluster and for a cluster from a single file. */
type SourceDependentFacts = Omit<
  ClusterSnapshot,
  'file' | 'filePath' | 'importedRelease' | 'isInstallerFound' | 'definition' | 'unevaluatedInputs'
>

function getTracedFacts(
  cluster: TracedClusterWithFiles,
  { toRelativePath }: RepositoryContext,
): SourceDependentFacts {
  const { name, namespace, installerObject, unreadableValues, route, gitOpsOwners = [] } = cluster
  const sourceFilePaths = new Set(listClusterFilePaths(cluster))
  return {
    // Only its path tells an environment from the others.
    name: cluster.isEnvironmentFile ? toRelativePath(cluster.file) : name.value,
    namespace: namespace?.value ?? null,
    comparisonKey: getComparisonKey(cluster),
    route: route && { ...route, entryFile: toRelativePath(route.entryFile) },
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

function getComparisonKey({ comparisonKey, file }: TracedCluster): string {
  return comparisonKey ?? file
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
    version:
      importedRelease.exactChartVersion ??
      (importedRelease.declaredChart && toMinor(importedRelease.declaredChart.minor)),
    values: importedRelease.values,
    encryptedTexts: new Map(),
    unreadableValueNames: new Set(),
    evaluatedFilePaths: [],
  }
}

async function findWrapperInputs(
  cluster: ImportedCluster,
  { repository, toRelativePath, files, entries }: RepositoryContext,
): Promise<WrapperSnapshot | undefined> {
  const tracedCluster = cluster.tracedCluster ?? traceWithEnclosingChart(cluster, repository)
  const inputs = tracedCluster?.wrapperChart?.readOwnInputs()
  if (!inputs) return undefined
  const textsByFile = new Map([...inputs.textsByFile].map(([file, text]) => [toRelativePath(file), text]))
  const unreadableFiles: string[] = []
  let hasTooManyLinks = false
  for (const { folder, ...readChecks } of inputs.chartFolders) {
    const chartYaml = toNormalizedPath(folder, 'Chart.yaml')
    const openedFolder = toNormalizedPath(repository.getFile(chartYaml).name, '..')
    const pathsByFile = findChartFiles(entries ?? files, openedFolder, readChecks)
    if (!pathsByFile) hasTooManyLinks = true
    for (const [file, paths] of pathsByFile ?? []) {
      const name = toNormalizedPath(toRelativePath(chartYaml), '..', paths[0] ?? '')
      const fingerprint = await readFingerprint(file)
      if (fingerprint === null) unreadableFiles.push(name)
      // Unlike a template, such a file is found by its path.
      textsByFile.set(name, `${JSON.stringify(paths)} ${fingerprint}`)
    }
  }
  return { valuesByPath: inputs.valuesByPath, textsByFile, unreadableFiles, hasTooManyLinks }
}

/** The values.yaml of a wrapper chart is imported on its own if its installer cannot be evaluated. */
function traceWithEnclosingChart(
  { file, importedRelease }: ImportedCluster,
  repository: RepositoryWithFiles,
): TracedCluster | undefined {
  const parsed = importedRelease.wrapperKey === undefined ? null : readValues(file.text)
  if (!parsed?.ok) return undefined
  let path = repository.getPath(file)
  const values = traceJson(parsed.values, { file: path, line: 1 })
  while (path !== '' && values.kind === 'map') {
    path = getFolderPath(path)
    const [cluster] = repository.listWrapperClusters(path, values)
    if (cluster) return cluster
  }
  return undefined
}

/**
 * Selects the unevaluated inputs of the script or Terraform module that installs a cluster. The result is
 * empty for any other installer.
 */
function selectUnevaluatedInputs(
  { file, tracedCluster, importedRelease }: ImportedCluster,
  context: RepositoryContext,
): readonly UnevaluatedInputs[] {
  // If a script or Terraform file installs a traced cluster, the comparison key is the path of that file.
  const outermostFile = tracedCluster ? tracedCluster.getFile(getComparisonKey(tracedCluster)) : file
  const outermostFilePath = context.getRelativePath(outermostFile)
  const inputsOfFile = context.unevaluatedInputs.filter(({ filePath }) => filePath === outermostFilePath)
  const inputsOfRelease = inputsOfFile.filter(
    ({ releaseName }) => releaseName === importedRelease.release.name,
  )
  // If no inputs have the name of the release, any inputs in the same file may affect the release.
  return inputsOfRelease.length > 0 ? inputsOfRelease : inputsOfFile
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
