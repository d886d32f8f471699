import { getFolderPath } from '../../core/text/basics.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { isArgoObject } from './argo/index.ts'
import { findRootCharts, renderRootChart } from './argo/root-charts.ts'
import { buildFolder } from './build-folder.ts'
import { findAppliedFolder, isFluxKustomization, getKustomizationPath } from './flux/sources.ts'
import { type ClosestFolderObjectFinder, createClosestFolderObjectFinder } from './flux/object-store.ts'
import { isInstallerObject } from './simulate-apply.ts'
import {
  indexKustomizationIncludes,
  type KustomizationIncludes,
  listRootKustomizationFiles,
} from './kustomization-includes.ts'
import { isKind, isTemplateFile, metadataNamePath, readFileObjects, type Repository } from './repository.ts'
import { parseEmbeddedYaml, type YamlDialect } from './read-traced.ts'
import {
  getTracedValue,
  isTracedMap,
  getTracedItems,
  formatFileLine,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
} from './traced.ts'

// Finds the places in a repository at which an installation may start. The repository does not say which
// objects are applied by hand, so this lists all candidates. `entry-point-runs.ts` then drops each candidate
// that another candidate installs.

/**
 * Objects that are applied together, by hand or by a program outside of the repository, unless another entry
 * point installs them.
 */
export interface EntryPoint {
  /**
   * - `flux-bootstrap`: the Flux Kustomization that Flux writes for itself.
   * - `flux-self-applying`: any other Flux Kustomization that applies the folder which contains it.
   * - `kustomize-folder`: a kustomization.yaml that no other one includes.
   * - `plain-objects`: the objects in some files, in a ConfigMap, or from a chart.
   */
  readonly kind: 'flux-bootstrap' | 'flux-self-applying' | 'kustomize-folder' | 'plain-objects'
  /**
   * Where its objects come from. Each ID is the path of a file, the folder of a chart, or the `FILE:LINE` of
   * one object.
   */
  readonly sourceIds: readonly string[]
  readonly readObjects: (sourceId: string) => readonly TracedMap[]
  /** Finds objects that it refers to, but does not contain. */
  readonly findOutsideObject?: ClosestFolderObjectFinder
}

/** Matches the kinds that install other objects, and those that releases refer to. */
const relevantKindPattern =
  /\bkind["']?\s*:\s*["']?(?:Application(?:Set)?|HelmRelease|HelmChart|Kustomization|FluxInstance|(?:Cluster)?ResourceSet|ConfigMap|(?:Sealed|External)?Secret|\w+Repository)\b/

const manifestExtensionPattern = /\.(?:ya?ml|json)$/

/** Matches the names that the bootstrap Kustomization of Flux has. */
const fluxBootstrapNamePattern = /^flux(?:-system)?$/

/** With the YAML rules of Kustomize, a word such as `yes` stays a text. */
const kustomizeDialect: YamlDialect = 'kustomize'

/** The order in which files with installers are tried. */
const fileRanks = { fluxKustomization: 0, argo: 1, other: 2 }

/** Lists all possible entry points of a repository, starting with those that usually install the others. */
export function findEntryPoints(repository: Repository): readonly EntryPoint[] {
  const filePaths = [...repository.files.keys()].filter((file) => !isTemplateFile(repository, file))
  const includes = indexKustomizationIncludes(repository, filePaths)
  const objects = readRelevantObjects(repository, filePaths)
  const objectsOutsideKustomize = objects.filter(({ location }) => !includes.includedFiles.has(location.file))
  const fluxSources = objects.filter(isFluxSource)
  const selfApplyingKustomizations = listSelfApplyingKustomizations(objects, repository)

  // An entry point may refer to objects that it does not contain, and these functions find the nearest one.
  // Any entry point may use a Flux source, such as a HelmRepository. A Kustomize folder lists its other
  // objects itself, whereas the other entry points may also use plain objects, such as a ConfigMap in a
  // neighbouring file.
  const findFluxSource = createClosestFolderObjectFinder(fluxSources)
  const findFluxSourceOrPlainObject = createClosestFolderObjectFinder([
    ...fluxSources,
    ...objectsOutsideKustomize,
  ])
  const withOutsideObjectFinder = (
    entryPoints: readonly EntryPoint[],
    findOutsideObject: ClosestFolderObjectFinder,
  ): EntryPoint[] => entryPoints.map((entryPoint) => ({ ...entryPoint, findOutsideObject }))

  return [
    ...selfApplyingKustomizations.map(createFluxEntryPoint),
    ...withOutsideObjectFinder(
      listFileEntryPoints(objectsOutsideKustomize, selfApplyingKustomizations, repository),
      findFluxSourceOrPlainObject,
    ),
    ...withOutsideObjectFinder(listClusterApiEntryPoints(objects), findFluxSourceOrPlainObject),
    ...withOutsideObjectFinder(
      listKustomizeEntryPoints(includes, selfApplyingKustomizations, repository),
      findFluxSource,
    ),
    ...withOutsideObjectFinder(listChartEntryPoints(repository), findFluxSourceOrPlainObject),
  ]
}

/**
 * Reads the objects as they are written, without building anything, from the files that may have a relevant
 * kind.
 */
function readRelevantObjects(repository: Repository, filePaths: readonly string[]): readonly TracedMap[] {
  const relevantFiles = filePaths.filter(
    (file) =>
      manifestExtensionPattern.test(file) &&
      relevantKindPattern.test(repository.files.get(file) ?? '') &&
      repository.isValidYaml(file),
  )
  return relevantFiles.flatMap((file) => readFileObjects(repository, file, kustomizeDialect))
}

function isFluxSource(object: TracedMap): boolean {
  return getTracedString(object, ['apiVersion'])?.value.startsWith('source.toolkit.fluxcd.io/') === true
}

/**
 * Lists the Flux Kustomizations that apply the folder which contains them: first that of Flux itself, then
 * the outermost.
 */
function listSelfApplyingKustomizations(
  objects: readonly TracedMap[],
  repository: Repository,
): readonly TracedMap[] {
  const appliesOwnFolder = (object: TracedMap): boolean => {
    const folder = findAppliedFolder(object, repository)
    if (folder === null) return false
    const isRepositoryRoot = folder === ''
    return isRepositoryRoot || object.location.file.startsWith(`${folder}/`)
  }
  const kustomizations = objects.filter(isFluxKustomization).filter(appliesOwnFolder)
  const outermostFirst = kustomizations.toSorted(
    (a, b) => getKustomizationPath(a).length - getKustomizationPath(b).length,
  )
  return [
    ...outermostFirst.filter(isFluxBootstrap),
    ...outermostFirst.filter((object) => !isFluxBootstrap(object)),
  ]
}

function isFluxBootstrap(kustomization: TracedMap): boolean {
  return fluxBootstrapNamePattern.test(getStringOrEmpty(kustomization, metadataNamePath))
}

function createFluxEntryPoint(kustomization: TracedMap): EntryPoint {
  return {
    kind: isFluxBootstrap(kustomization) ? 'flux-bootstrap' : 'flux-self-applying',
    sourceIds: [formatFileLine(kustomization.location)],
    readObjects: () => [kustomization],
  }
}

/** Lists the files with installers that someone would apply with kubectl. */
function listFileEntryPoints(
  objects: readonly TracedMap[],
  selfApplyingKustomizations: readonly TracedMap[],
  repository: Repository,
): readonly EntryPoint[] {
  const selfApplyingLines = new Set(
    selfApplyingKustomizations.map(({ location }) => formatFileLine(location)),
  )
  const installers = objects
    .filter(isInstallerObject)
    .filter(({ location }) => !selfApplyingLines.has(formatFileLine(location)))
  return groupInstallerFiles(installers).map((files) => ({
    kind: 'plain-objects',
    sourceIds: files,
    // The files are read again with the default YAML rules, because kubectl reads `yes` as true.
    readObjects: (file) => readFileObjects(repository, file),
  }))
}

/**
 * Groups the files that are applied together. The Flux Kustomizations in a folder belong to one host cluster.
 * All other files are applied alone.
 */
function groupInstallerFiles(installers: readonly TracedMap[]): readonly (readonly string[])[] {
  const fluxFiles = new Set(installers.filter(isFluxKustomization).map(({ location }) => location.file))
  const getRank = (object: TracedMap): number => {
    if (fluxFiles.has(object.location.file)) return fileRanks.fluxKustomization
    return isArgoObject(object) ? fileRanks.argo : fileRanks.other
  }
  const rankedInstallers = installers.toSorted((a, b) => getRank(a) - getRank(b))
  const files = new Set(rankedInstallers.map(({ location }) => location.file))
  const getGroupKey = (file: string): string =>
    fluxFiles.has(file) ? `folder ${getFolderPath(file)}` : `file ${file}`
  return [...groupItems([...files], getGroupKey).values()]
}

/** Lists the ConfigMaps with Argo CD objects that a ClusterResourceSet of Cluster API applies. */
function listClusterApiEntryPoints(objects: readonly TracedMap[]): readonly EntryPoint[] {
  const appliedResources = objects
    .filter((object) => isKind(object, 'addons.cluster.x-k8s.io', 'ClusterResourceSet'))
    .flatMap((resourceSet) => getTracedItems(resourceSet, ['spec', 'resources']))
  const appliedNames = new Set(appliedResources.map((resource) => getTracedString(resource, ['name'])?.value))
  const appliedConfigMaps = objects.filter(
    (object) =>
      isKind(object, 'v1', 'ConfigMap') && appliedNames.has(getStringOrEmpty(object, metadataNamePath)),
  )

  const entryPoints: EntryPoint[] = []
  const distinctConfigMaps = new Set(appliedConfigMaps)
  for (const configMap of distinctConfigMaps) {
    const argoObjects = readEmbeddedArgoObjects(configMap)
    if (argoObjects.length === 0) continue
    entryPoints.push({
      kind: 'plain-objects',
      sourceIds: [formatFileLine(configMap.location)],
      readObjects: () => argoObjects,
    })
  }
  return entryPoints
}

function readEmbeddedArgoObjects(configMap: TracedMap): readonly TracedMap[] {
  const data = getTracedValue(configMap, ['data'])
  if (data?.kind !== 'map') return []
  return [...data.entries.values()].flatMap((content) => {
    if (content.kind !== 'scalar' || !String(content.value).includes('argoproj.io/')) return []
    const result = parseEmbeddedYaml(content)
    return result.ok ? result.documents.filter(isTracedMap).filter(isArgoObject) : []
  })
}

/**
 * Lists the Kustomize folders that no other one includes. A self-applying Flux Kustomization is an entry
 * point of its own, so it is removed from their objects.
 */
function listKustomizeEntryPoints(
  includes: KustomizationIncludes,
  selfApplyingKustomizations: readonly TracedMap[],
  repository: Repository,
): readonly EntryPoint[] {
  const selfApplyingKeys = new Set(selfApplyingKustomizations.map(formatSelfApplyingKey))
  const buildWithoutSelfApplying = (file: string): readonly TracedMap[] => {
    const objects = buildFolder(repository, getFolderPath(file))
    return objects.filter((object) => !selfApplyingKeys.has(formatSelfApplyingKey(object)))
  }
  const isComponent = (file: string): boolean => {
    const [kustomization] = repository.readDocuments(file)
    return getTracedString(kustomization, ['kind'])?.value === 'Component'
  }
  return listRootKustomizationFiles(includes)
    .filter((file) => !isComponent(file))
    .map((file) => ({ kind: 'kustomize-folder', sourceIds: [file], readObjects: buildWithoutSelfApplying }))
}

/**
 * Identifies a self-applying Flux Kustomization. If an overlay gives it another path, it counts as a
 * different one.
 */
function formatSelfApplyingKey(object: TracedMap): string {
  return `${formatFileLine(object.location)} ${getKustomizationPath(object)}`
}

function listChartEntryPoints(repository: Repository): readonly EntryPoint[] {
  return findRootCharts(repository).map((folder) => ({
    kind: 'plain-objects',
    sourceIds: [folder],
    readObjects: () => renderRootChart(repository, folder),
  }))
}
