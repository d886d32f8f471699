import { groupItems } from '../../core/text/values/group-by.ts'
import { isArgoObject } from './argo/index.ts'
import { findRootCharts, renderRootChart } from './argo/root-charts.ts'
import { buildFolder } from './build-folder.ts'
import { findAppliedFolder, isFluxKustomization, getKustomizationPath } from './flux/sources.ts'
import { type FallbackObjectFinder, createNearestObjectFinder } from './flux/object-store.ts'
import { isInstallerObject } from './install.ts'
import { findKustomizationFile } from './kustomize/kustomize.ts'
import { findReachablePaths } from './named-paths.ts'
import {
  isKind,
  isTemplateFile,
  toNormalizedPath,
  metadataNamePath,
  readFileObjects,
  type Repository,
} from './repository.ts'
import { parseEmbeddedYaml } from './read-traced.ts'
import {
  getTracedValue,
  isTracedMap,
  getTracedItems,
  formatFileLine,
  getStringOrEmpty,
  getTracedString,
  getStringList,
  type TracedMap,
} from './traced.ts'
import { getFolderPath } from '../../core/text/basics.ts'

// Finds the places in a repository at which an installation may start. The repository does not say which
// objects are applied by hand, so this lists all candidates. `find-clusters.ts` then drops those that another
// one installs. Objects are "traced": the `at` of each is the file and line where it is written.

/**
 * Objects that are applied together, by hand or by a program outside of the repository, unless another entry
 * point installs them.
 */
export interface EntryPoint {
  /**
   * `bootstrap` and `entry` are Flux Kustomizations that apply their own folder; the first is the one that
   * Flux itself writes.
   */
  readonly kind: 'bootstrap' | 'entry' | 'files' | 'kustomization'
  /** Its files, the folder of a chart, or the `FILE:LINE` of a Flux Kustomization. */
  readonly paths: readonly string[]
  readonly readObjects: (path: string) => readonly TracedMap[]
  /** Finds objects that it refers to, but does not contain. */
  readonly fallback?: FallbackObjectFinder
}

/** Matches the kinds that install other objects, and those that releases refer to. */
const relevantKindPattern =
  /\bkind["']?\s*:\s*["']?(?:Application(?:Set)?|HelmRelease|HelmChart|Kustomization|FluxInstance|(?:Cluster)?ResourceSet|ConfigMap|(?:Sealed|External)?Secret|\w+Repository)\b/

/** Lists all possible entry points of a repository, starting with those that usually install the others. */
export function findEntryPoints(repository: Repository): readonly EntryPoint[] {
  // Find the kustomizations, and the files that they include.
  const paths = [...repository.files.keys()].filter((path) => !isTemplateFile(repository, path))
  const kustomizations = paths.filter(
    (path) => path === findKustomizationFile(repository, getFolderPath(path)),
  )
  const includesByKustomization = new Map(
    kustomizations.map((file) => [file, listIncludedFiles(repository, file)]),
  )
  const includedFiles = new Set([...includesByKustomization.values()].flat())

  // Read the objects as they are written, without building anything.
  const readObjects = (path: string): readonly TracedMap[] => readFileObjects(repository, path, 'kustomize')
  const writtenObjects = paths
    .filter(
      (path) =>
        /\.(?:ya?ml|json)$/.test(path) &&
        relevantKindPattern.test(repository.files.get(path) ?? '') &&
        repository.isValidYaml(path),
    )
    .flatMap(readObjects)
  // An object is "loose" if no kustomization includes its file.
  const looseObjects = writtenObjects.filter(({ location }) => !includedFiles.has(location.file))
  const fluxSources = writtenObjects.filter(isFluxSource)
  const [findNearestSource, findNearestLooseObject] = [
    createNearestObjectFinder(fluxSources),
    createNearestObjectFinder([...fluxSources, ...looseObjects]),
  ]

  // Create the entry points of each kind.
  const buildObjects = (file: string): readonly TracedMap[] => buildFolder(repository, getFolderPath(file))
  const isComponent = (file: string): boolean =>
    getTracedString(repository.readDocuments(file)[0], ['kind'])?.value === 'Component'
  const fluxEntryPoints = findFluxEntryPoints(writtenObjects.filter(isFluxKustomization), repository)
  // A Flux entry point is applied on its own, so it is removed from the kustomizations that include it.
  const entryPlaces = new Set(fluxEntryPoints.flatMap((entry) => entry.paths))
  const isNotEntryPoint = ({ location }: TracedMap): boolean => !entryPlaces.has(formatFileLine(location))
  const entryKeys = new Set(
    fluxEntryPoints.flatMap((entry) => entry.paths.flatMap(entry.readObjects)).map(formatEntryKey),
  )
  const buildWithoutEntryPoints = (file: string): readonly TracedMap[] =>
    buildObjects(file).filter((object) => isNotEntryPoint(object) || !entryKeys.has(formatEntryKey(object)))
  const createFilesEntryPoint = (
    entryPaths: readonly string[],
    readEntryObjects: EntryPoint['readObjects'],
  ): EntryPoint => ({
    kind: 'files',
    paths: entryPaths,
    readObjects: readEntryObjects,
    fallback: findNearestLooseObject,
  })
  return [
    ...fluxEntryPoints,
    ...groupInstallerFiles(looseObjects.filter(isInstallerObject).filter(isNotEntryPoint)).map((files) =>
      // kubectl applies these files, and reads `yes` as true, as Helm does.
      createFilesEntryPoint(files, (path) => readFileObjects(repository, path)),
    ),
    ...[...findResourceSetApplications(writtenObjects)].map(([configMap, applications]) =>
      createFilesEntryPoint([formatFileLine(configMap.location)], () => applications),
    ),
    ...findRootKustomizations(includesByKustomization, includedFiles)
      .filter((file) => !isComponent(file))
      .map((file): EntryPoint => ({
        kind: 'kustomization',
        paths: [file],
        readObjects: buildWithoutEntryPoints,
        fallback: findNearestSource,
      })),
    ...findRootCharts(repository).map((folder) =>
      createFilesEntryPoint([folder], () => renderRootChart(repository, folder)),
    ),
  ]
}

/** Identifies a Flux entry point. If an overlay gives it another path, it counts as a different one. */
const formatEntryKey = (object: TracedMap): string =>
  `${formatFileLine(object.location)} ${getKustomizationPath(object)}`

const isFluxSource = (object: TracedMap): boolean =>
  getTracedString(object, ['apiVersion'])?.value.startsWith('source.toolkit.fluxcd.io/') === true

/** Lists the files that a kustomization includes. For a folder, that is its kustomization.yaml. */
function listIncludedFiles(repository: Repository, file: string): readonly string[] {
  const [kustomization] = repository.readDocuments(file)
  return ['resources', 'bases', 'components', 'transformers', 'generators']
    .flatMap((field) => getStringList(kustomization, [field]))
    .map((path) => toNormalizedPath(getFolderPath(file), path))
    .map((path) => findKustomizationFile(repository, path) ?? path)
    .map(repository.resolveLinks)
    .concat(listPatchFiles(repository, file))
}

/** Lists the files with the patches of a kustomization. */
export function listPatchFiles(repository: Repository, file: string): readonly string[] {
  const [kustomization] = repository.readDocuments(file)
  const patches = ['patches', 'patchesJson6902'].flatMap((field) => getTracedItems(kustomization, [field]))
  return [
    ...getStringList(kustomization, ['patchesStrategicMerge']),
    ...patches.flatMap((patch) => getTracedString(patch, ['path'])?.value ?? []),
  ].map((path) => repository.resolveLinks(toNormalizedPath(getFolderPath(file), path)))
}

/**
 * Lists the kustomizations that no other one includes. Of each cycle, one member is listed too, so that the
 * cycle gets reported.
 */
function findRootKustomizations(
  includesByKustomization: ReadonlyMap<string, readonly string[]>,
  includedFiles: ReadonlySet<string>,
): readonly string[] {
  const files = [...includesByKustomization.keys()]
  const reachedFiles = new Set<string>()
  const listUnreachedIncludes = (path: string): readonly string[] =>
    reachedFiles.has(path) ? [] : (includesByKustomization.get(path) ?? [])
  const roots: string[] = []
  for (const file of [...files.filter((path) => !includedFiles.has(path)), ...files]) {
    if (reachedFiles.has(file)) continue
    roots.push(file)
    for (const path of findReachablePaths([file], listUnreachedIncludes)) reachedFiles.add(path)
  }
  return roots
}

/**
 * Lists the Flux Kustomizations that apply the folder which contains them: first that of Flux itself, then
 * the outermost.
 */
function findFluxEntryPoints(
  kustomizations: readonly TracedMap[],
  repository: Repository,
): readonly EntryPoint[] {
  const appliesOwnFolder = (object: TracedMap): boolean => {
    const path = findAppliedFolder(object, repository)
    return path !== null && (path === '' || object.location.file.startsWith(`${path}/`))
  }
  return kustomizations
    .filter(appliesOwnFolder)
    .toSorted(
      (a, b) =>
        Number(isBootstrap(b)) - Number(isBootstrap(a)) ||
        getKustomizationPath(a).length - getKustomizationPath(b).length,
    )
    .map((object) => ({
      kind: isBootstrap(object) ? 'bootstrap' : 'entry',
      paths: [formatFileLine(object.location)],
      readObjects: () => [object],
    }))
}

const isBootstrap = (object: TracedMap): boolean =>
  /^flux(?:-system)?$/.test(getStringOrEmpty(object, metadataNamePath))

/**
 * Groups the files that are applied together. The Flux Kustomizations in a folder belong to one host cluster.
 * All other files are applied alone.
 */
function groupInstallerFiles(installers: readonly TracedMap[]): readonly (readonly string[])[] {
  const fluxFiles = new Set(installers.filter(isFluxKustomization).map(({ location }) => location.file))
  // Flux Kustomizations come first, then Argo CD objects, then all others.
  const getRank = (object: TracedMap): number => {
    if (fluxFiles.has(object.location.file)) return 0
    return isArgoObject(object) ? 1 : 2
  }
  const files = new Set(
    installers.toSorted((a, b) => getRank(a) - getRank(b)).map(({ location }) => location.file),
  )
  return [
    ...groupItems([...files], (file) => (fluxFiles.has(file) ? `${getFolderPath(file)}/` : file)).values(),
  ]
}

/** Maps each ConfigMap that a ClusterResourceSet of Cluster API applies to the Argo CD objects in it. */
function findResourceSetApplications(
  objects: readonly TracedMap[],
): ReadonlyMap<TracedMap, readonly TracedMap[]> {
  const names = new Set(
    objects
      .filter((object) => isKind(object, 'addons.cluster.x-k8s.io', 'ClusterResourceSet'))
      .flatMap((resourceSet) => getTracedItems(resourceSet, ['spec', 'resources']))
      .flatMap((resource) => getTracedString(resource, ['name'])?.value ?? []),
  )
  return new Map(
    objects
      .filter(
        (object) =>
          isKind(object, 'v1', 'ConfigMap') && names.has(getStringOrEmpty(object, metadataNamePath)),
      )
      .map((configMap) => [configMap, readEmbeddedApplications(configMap)] as const)
      .filter(([, applications]) => applications.length > 0),
  )
}

function readEmbeddedApplications(configMap: TracedMap): readonly TracedMap[] {
  const data = getTracedValue(configMap, ['data'])
  return (data?.kind === 'map' ? [...data.entries.values()] : []).flatMap((text) => {
    if (text.kind !== 'scalar' || !String(text.value).includes('argoproj.io/')) return []
    const result = parseEmbeddedYaml(text)
    return result.ok ? result.documents.filter(isTracedMap).filter(isArgoObject) : []
  })
}
