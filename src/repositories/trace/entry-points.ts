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
import { parseEmbeddedYaml } from './read-traced.ts'
import {
  getTracedValue,
  isTracedMap,
  getTracedItems,
  formatFileLine,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
} from './traced.ts'

// Finds the entry points of a repository: the places at which an installation may start. The repository does
// not say which objects are applied by hand, so this file lists all candidates. A later step drops each
// candidate that another candidate installs.
//
// An installer object is an object that installs others, such as a HelmRelease or an Argo CD Application. A
// loose object is an object in a file that no kustomization.yaml includes.

/** Objects that someone may apply together, by hand or with a program outside of the repository. */
export interface EntryPoint {
  /**
   * - `flux-bootstrap`: the Flux Kustomization that Flux writes for itself.
   * - `flux-self-applying`: any other Flux Kustomization that applies the folder which contains it.
   * - `kustomize-folder`: a kustomization.yaml that no other one includes.
   * - `plain-objects`: the objects in some files, in a ConfigMap, or from a chart.
   */
  readonly kind: 'flux-bootstrap' | 'flux-self-applying' | 'kustomize-folder' | 'plain-objects'
  /**
   * Where the objects come from. Each ID is the path of a file, the folder of a chart, or the `FILE:LINE` of
   * one object.
   */
  readonly sourceIds: readonly string[]
  readonly readObjects: (sourceId: string) => readonly TracedMap[]
  /**
   * Finds an object that the entry point refers to, but does not contain. If several objects have the wanted
   * name, the finder takes the one whose folder is closest to the referring file.
   */
  readonly findOutsideObject?: ClosestFolderObjectFinder
}

/** Matches the kinds that install other objects, and those that releases refer to. */
const relevantKindPattern =
  /\bkind["']?\s*:\s*["']?(?:Application(?:Set)?|HelmRelease|HelmChart|Kustomization|FluxInstance|(?:Cluster)?ResourceSet|ConfigMap|(?:Sealed|External)?Secret|\w+Repository)\b/

const manifestExtensionPattern = /\.(?:ya?ml|json)$/

/** Lists all possible entry points of a repository, starting with those that usually install the others. */
export function findEntryPoints(repository: Repository): readonly EntryPoint[] {
  const filePaths = [...repository.files.keys()].filter((file) => !isTemplateFile(repository, file))
  const includes = indexKustomizationIncludes(repository, filePaths)
  const objects = readRelevantObjects(repository, filePaths)
  const looseObjects = objects.filter(({ location }) => !includes.includedFiles.has(location.file))
  const fluxSources = objects.filter(isFluxSource)
  const selfApplyingKustomizations = listSelfApplyingKustomizations(objects, repository)

  // Each entry point gets one of two finders for the objects that it refers to. A Kustomize folder lists what
  // it needs. From elsewhere, it may only use Flux sources, such as a HelmRepository.
  const findFluxSource = createClosestFolderObjectFinder(fluxSources)
  // Files, ConfigMaps and charts may also use loose objects, such as a Secret in a neighbouring file.
  const findFluxSourceOrLooseObject = createClosestFolderObjectFinder([...fluxSources, ...looseObjects])

  const fluxEntryPoints = selfApplyingKustomizations.map(createFluxEntryPoint)
  const fileEntryPoints = listFileEntryPoints(looseObjects, selfApplyingKustomizations, repository)
  const configMapEntryPoints = listClusterApiEntryPoints(objects)
  const kustomizeEntryPoints = listKustomizeEntryPoints(includes, selfApplyingKustomizations, repository)
  const chartEntryPoints = listChartEntryPoints(repository)
  return [
    ...fluxEntryPoints,
    ...addOutsideObjectFinder(fileEntryPoints, findFluxSourceOrLooseObject),
    ...addOutsideObjectFinder(configMapEntryPoints, findFluxSourceOrLooseObject),
    ...addOutsideObjectFinder(kustomizeEntryPoints, findFluxSource),
    ...addOutsideObjectFinder(chartEntryPoints, findFluxSourceOrLooseObject),
  ]
}

function addOutsideObjectFinder(
  entryPoints: readonly EntryPoint[],
  findOutsideObject: ClosestFolderObjectFinder,
): readonly EntryPoint[] {
  return entryPoints.map((entryPoint) => ({ ...entryPoint, findOutsideObject }))
}

/**
 * Reads the objects as they are written, without building anything, from the files that may have a relevant
 * kind. We do not know yet which tool applies a file, so this uses the YAML rules of Kustomize, which leave a
 * word such as `yes` as text.
 */
function readRelevantObjects(repository: Repository, filePaths: readonly string[]): readonly TracedMap[] {
  const relevantFiles = filePaths.filter(
    (file) =>
      manifestExtensionPattern.test(file) &&
      relevantKindPattern.test(repository.files.get(file) ?? '') &&
      repository.isValidYaml(file),
  )
  return relevantFiles.flatMap((file) => readFileObjects(repository, file, 'kustomize'))
}

function isFluxSource(object: TracedMap): boolean {
  return getTracedString(object, ['apiVersion'])?.value.startsWith('source.toolkit.fluxcd.io/') === true
}

/**
 * Lists the Flux Kustomizations that apply the folder which contains them. The bootstrap Kustomization comes
 * first, and then the others from the outermost folder to the innermost.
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
  // The path of a folder is shorter than the paths of the folders in it.
  const outermostFirst = kustomizations.toSorted(
    (a, b) => getKustomizationPath(a).length - getKustomizationPath(b).length,
  )
  return [
    ...outermostFirst.filter(isFluxBootstrap),
    ...outermostFirst.filter((object) => !isFluxBootstrap(object)),
  ]
}

/** Matches the names that the bootstrap Kustomization of Flux has. */
const fluxBootstrapNamePattern = /^flux(?:-system)?$/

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

/**
 * Lists the files with installer objects, which someone may apply with kubectl. A self-applying Flux
 * Kustomization does not count, because it is an entry point of its own.
 */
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
    // kubectl reads `yes` as true, unlike Kustomize. So the file is read again, with the default YAML rules.
    readObjects: (file) => readFileObjects(repository, file),
  }))
}

/**
 * Files with a lower rank come first among the entry points. Flux Kustomizations and Argo CD objects usually
 * install other files of the repository. So they come before other installer objects, such as a HelmRelease.
 */
const fileRanks = { fluxKustomization: 0, argo: 1, other: 2 }

/**
 * Groups the files that are applied together. Files with Flux Kustomizations are grouped by folder, because a
 * folder belongs to one host cluster. Every other file is a group of its own.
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
  for (const configMap of appliedConfigMaps) {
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
 * point of its own, so it is removed from the objects of these folders.
 */
function listKustomizeEntryPoints(
  includes: KustomizationIncludes,
  selfApplyingKustomizations: readonly TracedMap[],
  repository: Repository,
): readonly EntryPoint[] {
  const selfApplyingKeys = new Set(selfApplyingKustomizations.map(formatLineAndPathKey))
  const buildWithoutSelfApplying = (file: string): readonly TracedMap[] => {
    const objects = buildFolder(repository, getFolderPath(file))
    return objects.filter((object) => !selfApplyingKeys.has(formatLineAndPathKey(object)))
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
 * Returns a key that identifies a Flux Kustomization in a built folder. Unlike in a loose file, the line is
 * not enough here, because an overlay can change `spec.path`. The built Kustomization then applies another
 * folder, and counts as a different one.
 */
function formatLineAndPathKey(object: TracedMap): string {
  return `${formatFileLine(object.location)} ${getKustomizationPath(object)}`
}

function listChartEntryPoints(repository: Repository): readonly EntryPoint[] {
  return findRootCharts(repository).map((folder) => ({
    kind: 'plain-objects',
    sourceIds: [folder],
    readObjects: () => renderRootChart(repository, folder),
  }))
}
