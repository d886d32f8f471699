import { groupBy } from '../../core/text/values/group-by.ts'
import { isArgoObject } from './argo/index.ts'
import { findRootCharts, renderRootChart } from './argo/root-charts.ts'
import { buildFolder } from './build-folder.ts'
import { appliedFolder, isFluxKustomization, pathOfKustomization } from './flux/sources.ts'
import { type Fallback, nearestOf } from './flux/object-store.ts'
import { isInstaller } from './install.ts'
import { kustomizationIn } from './kustomize/kustomize.ts'
import { reachable } from './named-paths.ts'
import { isKind, isTemplate, joinPath, namePath, objectsInFile, type Repository } from './read-folder.ts'
import { readTracedScalar } from './read-traced.ts'
import {
  getTraced,
  isTracedMap,
  itemsIn,
  placeText,
  stringIn,
  textIn,
  textsIn,
  type TracedMap,
} from './traced.ts'
import { folderOf } from '../../core/text/basics.ts'

/** Objects that are applied together, by hand or by a program outside of the repository, unless another start installs them. */
export interface EntryPoint {
  /** `bootstrap` and `entry` are Flux Kustomizations that apply their own folder; the first is the one that Flux itself writes. */
  readonly kind: 'bootstrap' | 'entry' | 'files' | 'kustomization'
  /** Its files, the folder of a chart, or the place of an entry point. */
  readonly paths: readonly string[]
  readonly objectsAt: (path: string) => readonly TracedMap[]
  /** Finds objects that it refers to, but does not contain. */
  readonly fallback?: Fallback
}

/** Kinds that install others, and those that releases refer to. */
const kinds =
  /\bkind["']?\s*:\s*["']?(?:Application(?:Set)?|HelmRelease|HelmChart|Kustomization|FluxInstance|(?:Cluster)?ResourceSet|ConfigMap|(?:Sealed|External)?Secret|\w+Repository)\b/

/** All possible starts of a repository, first those that usually install the others. */
export function findStarts(repository: Repository): readonly EntryPoint[] {
  const paths = [...repository.files.keys()].filter((path) => !isTemplate(repository, path))
  const kustomizations = paths.filter((path) => path === kustomizationIn(repository, folderOf(path)))
  const uses = new Map(kustomizations.map((file) => [file, usedBy(repository, file)]))
  const used = new Set([...uses.values()].flat())
  const objectsAt = (path: string): readonly TracedMap[] => objectsInFile(repository, path, 'kustomize')
  const written = paths
    .filter(
      (path) =>
        /\.(?:ya?ml|json)$/.test(path) &&
        kinds.test(repository.files.get(path) ?? '') &&
        repository.isReadable(path),
    )
    .flatMap(objectsAt)
  const loose = written.filter(({ at }) => !used.has(at.file))
  const sources = written.filter(isSource)
  const [anySource, anyLoose] = [nearestOf(sources), nearestOf([...sources, ...loose])]
  const built = (file: string): readonly TracedMap[] => buildFolder(repository, folderOf(file))
  const isComponent = (file: string): boolean =>
    textIn(repository.documents(file)[0], ['kind'])?.value === 'Component'
  const entries = entriesAmong(written.filter(isFluxKustomization), repository)
  // An entry point that its own folder does not list is still applied only once.
  const entryPlaces = new Set(entries.flatMap((entry) => entry.paths))
  const isNoEntry = ({ at }: TracedMap): boolean => !entryPlaces.has(placeText(at))
  const entryKeys = new Set(entries.flatMap((entry) => entry.paths.flatMap(entry.objectsAt)).map(keyOf))
  const builtWithoutEntries = (file: string): readonly TracedMap[] =>
    built(file).filter((object) => isNoEntry(object) || !entryKeys.has(keyOf(object)))
  const looseStart = (own: readonly string[], read: EntryPoint['objectsAt']): EntryPoint => ({
    kind: 'files',
    paths: own,
    objectsAt: read,
    fallback: anyLoose,
  })
  return [
    ...entries,
    ...groupsOf(loose.filter(isInstaller).filter(isNoEntry)).map((files) => looseStart(files, objectsAt)),
    ...[...applicationsInResourceSets(written)].map(([holder, applications]) =>
      looseStart([placeText(holder.at)], () => applications),
    ),
    ...rootsAmong(uses, used)
      .filter((file) => !isComponent(file))
      .map((file): EntryPoint => ({
        kind: 'kustomization',
        paths: [file],
        objectsAt: builtWithoutEntries,
        fallback: anySource,
      })),
    ...findRootCharts(repository).map((folder) =>
      looseStart([folder], () => renderRootChart(repository, folder)),
    ),
  ]
}

/** An overlay may give an entry point another path, which makes it another one. */
const keyOf = (object: TracedMap): string => `${placeText(object.at)} ${pathOfKustomization(object)}`

const isSource = (object: TracedMap): boolean =>
  textIn(object, ['apiVersion'])?.value.startsWith('source.toolkit.fluxcd.io/') === true

/** The files that a kustomization names, with the kustomization.yaml in place of a folder. */
function usedBy(repository: Repository, file: string): readonly string[] {
  const [kustomization] = repository.documents(file)
  return ['resources', 'bases', 'components', 'transformers', 'generators']
    .flatMap((field) => textsIn(kustomization, [field]))
    .map((path) => joinPath(folderOf(file), path))
    .map((path) => kustomizationIn(repository, path) ?? path)
    .map(repository.realPath)
    .concat(patchesOf(repository, file))
}

/** The files with the patches of a kustomization. */
export function patchesOf(repository: Repository, file: string): readonly string[] {
  const [kustomization] = repository.documents(file)
  const patches = ['patches', 'patchesJson6902'].flatMap((field) => itemsIn(kustomization, [field]))
  return [
    ...textsIn(kustomization, ['patchesStrategicMerge']),
    ...patches.flatMap((patch) => textIn(patch, ['path'])?.value ?? []),
  ].map((path) => repository.realPath(joinPath(folderOf(file), path)))
}

/** The kustomizations that no other one uses, and one of each circle, so that it is reported. */
function rootsAmong(
  uses: ReadonlyMap<string, readonly string[]>,
  used: ReadonlySet<string>,
): readonly string[] {
  const files = [...uses.keys()]
  const reached = new Set<string>()
  const next = (path: string): readonly string[] => (reached.has(path) ? [] : (uses.get(path) ?? []))
  return [...files.filter((file) => !used.has(file)), ...files].filter((file) => {
    if (reached.has(file)) return false
    for (const path of reachable([file], next)) reached.add(path)
    return true
  })
}

function entriesAmong(kustomizations: readonly TracedMap[], repository: Repository): readonly EntryPoint[] {
  const isEntry = (object: TracedMap): boolean => {
    const path = appliedFolder(object, repository)
    return path !== null && (path === '' || object.at.file.startsWith(`${path}/`))
  }
  return kustomizations
    .filter(isEntry)
    .toSorted(
      (a, b) =>
        Number(isBootstrap(b)) - Number(isBootstrap(a)) ||
        pathOfKustomization(a).length - pathOfKustomization(b).length,
    )
    .map((object) => ({
      kind: isBootstrap(object) ? 'bootstrap' : 'entry',
      paths: [placeText(object.at)],
      objectsAt: () => [object],
    }))
}

const isBootstrap = (object: TracedMap): boolean => /^flux(?:-system)?$/.test(stringIn(object, namePath))

/** The Flux Kustomizations in a folder belong to one host cluster. All other files are applied alone. */
function groupsOf(installers: readonly TracedMap[]): readonly (readonly string[])[] {
  const flux = new Set(installers.filter(isFluxKustomization).map(({ at }) => at.file))
  const rank = (object: TracedMap): number => (flux.has(object.at.file) ? 0 : isArgoObject(object) ? 1 : 2)
  const files = new Set(installers.toSorted((a, b) => rank(a) - rank(b)).map(({ at }) => at.file))
  return [...groupBy([...files], (file) => (flux.has(file) ? `${folderOf(file)}/` : file)).values()]
}

/** For each ConfigMap that a ClusterResourceSet of Cluster API applies to its clusters, the objects of Argo CD in it. */
function applicationsInResourceSets(
  objects: readonly TracedMap[],
): ReadonlyMap<TracedMap, readonly TracedMap[]> {
  const names = new Set(
    objects
      .filter((object) => isKind(object, 'addons.cluster.x-k8s.io', 'ClusterResourceSet'))
      .flatMap((set) => itemsIn(set, ['spec', 'resources']))
      .flatMap((resource) => textIn(resource, ['name'])?.value ?? []),
  )
  return new Map(
    objects
      .filter((object) => isKind(object, 'v1', 'ConfigMap') && names.has(stringIn(object, namePath)))
      .map((holder) => [holder, applicationsIn(holder)] as const)
      .filter(([, applications]) => applications.length > 0),
  )
}

function applicationsIn(holder: TracedMap): readonly TracedMap[] {
  const data = getTraced(holder, ['data'])
  return (data?.kind === 'map' ? [...data.entries.values()] : []).flatMap((text) => {
    if (text.kind !== 'scalar' || !String(text.value).includes('argoproj.io/')) return []
    const read = readTracedScalar(text)
    return read.ok ? read.documents.filter(isTracedMap).filter(isArgoObject) : []
  })
}
