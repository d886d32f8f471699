import { memoizePerObject } from '../../../core/text/once-for.ts'
import {
  isKind,
  toNormalizedPath,
  metadataNamePath,
  readFileObjects,
  type Repository,
} from '../repository.ts'
import { getStringOrEmpty, getTracedString, type TracedMap } from '../traced.ts'
import { listGeneratedArtifacts, findOriginalFolder } from './artifacts.ts'
import { type FallbackObjectFinder, createNearestObjectFinder } from './object-store.ts'

// Decides whether the folder that a Flux Kustomization applies is in this repository. A Kustomization only
// names a source, such as a GitRepository, and the files do not say which source is the repository that we
// are reading.

export const isFluxInstance = (object: TracedMap): boolean =>
  isKind(object, 'fluxcd.controlplane.io', 'FluxInstance')

/**
 * A FluxInstance counts too, because the Flux Operator creates the first Kustomization from its `spec.sync`.
 */
export const isFluxKustomization = (object: TracedMap): boolean =>
  isKind(object, 'kustomize.toolkit.fluxcd.io', 'Kustomization') ||
  (isFluxInstance(object) && getTracedString(object, ['spec', 'sync', 'path']) !== null)

/** Returns the folder that a Flux Kustomization names in its source. */
export const getKustomizationPath = (object: TracedMap): string =>
  toNormalizedPath(
    (getTracedString(object, ['spec', 'path']) ?? getTracedString(object, ['spec', 'sync', 'path']))?.value ??
      '',
  )

export const getKustomizationSource = (object: TracedMap): string =>
  (
    getTracedString(object, ['spec', 'sourceRef', 'name']) ??
    getTracedString(object, ['spec', 'sync', 'name'])
  )?.value ?? 'flux-system'

/** The facts that the Flux objects of a repository reveal about their sources. */
interface SourceIndex {
  /**
   * The names of the Git repositories behind each source name. Host clusters may use one name for different
   * ones.
   */
  readonly repositories: ReadonlyMap<string, ReadonlySet<string>>
  /** The sources from which Flux is bootstrapped. We assume that they are this repository. */
  readonly bootstrapSources: ReadonlySet<string>
  /** The names of the Git repositories behind `bootstrapSources`. */
  readonly ownRepositories: ReadonlySet<string>
  /** The sources of which a Kustomization applies a folder that exists here. */
  readonly sourcesWithLocalFolders: ReadonlySet<string>
  readonly findArtifact: FallbackObjectFinder
}

/**
 * Returns the last part of a GitRepository's URL. The rest differs between SSH, HTTPS and mirrors, so it is
 * not compared.
 */
function readRepositoryName(object: TracedMap): string | null {
  const specPath = isFluxInstance(object) ? ['spec', 'sync'] : ['spec']
  const kind = getTracedString(object, isFluxInstance(object) ? [...specPath, 'kind'] : ['kind'])?.value
  const url = getTracedString(object, [...specPath, 'url'])?.value
  if (kind !== 'GitRepository' || url === undefined) return null
  const hasPlaceholder = /\$\{|\{\{|<</.test(url)
  if (hasPlaceholder) return null
  const name = url.split('/').findLast((part) => part !== '') ?? ''
  return name.replace(/\.git$/, '').toLowerCase()
}

const indexSources = memoizePerObject((repository: Repository): SourceIndex => {
  const objects = [...repository.files]
    .filter(
      ([path, text]) => /\.ya?ml$/.test(path) && text.includes('fluxcd.') && repository.isValidYaml(path),
    )
    .flatMap(([path]) => readFileObjects(repository, path, 'kustomize'))
  const repositories = new Map<string, Set<string>>()
  const bootstrapSources = new Set(['flux-system'])
  const sourcesWithLocalFolders = new Set<string>()
  for (const object of objects) {
    const isApplier = isFluxKustomization(object)
    const source = isApplier ? getKustomizationSource(object) : getStringOrEmpty(object, metadataNamePath)
    const name = readRepositoryName(object)
    if (name !== null) repositories.set(source, (repositories.get(source) ?? new Set<string>()).add(name))
    if (!isApplier) continue
    const path = getKustomizationPath(object)
    if (path !== '' && repository.listFolder(path).length > 0) sourcesWithLocalFolders.add(source)
    if (isFluxInstance(object) || /^flux(?:-system)?$/.test(getStringOrEmpty(object, metadataNamePath)))
      bootstrapSources.add(source)
  }
  const ownRepositories = new Set(
    [...bootstrapSources].flatMap((source) => [...(repositories.get(source) ?? [])]),
  )
  const findArtifact = createNearestObjectFinder(objects.flatMap(listGeneratedArtifacts))
  return { repositories, bootstrapSources, ownRepositories, sourcesWithLocalFolders, findArtifact }
})

/**
 * Returns the folder of this repository that a Flux Kustomization applies. Returns null if it belongs to
 * another repository, even if this one has the same path.
 */
export function findAppliedFolder(kustomization: TracedMap, repository: Repository): string | null {
  const reference = {
    source: getKustomizationSource(kustomization),
    path: getKustomizationPath(kustomization),
  }
  const kind = getStringOrEmpty(kustomization, ['spec', 'sourceRef', 'kind'])
  const artifact = indexSources(repository).findArtifact(
    { kind, name: reference.source, namespace: '' },
    kustomization.location.file,
  )
  const folder = artifact ? findOriginalFolder(artifact, reference.path) : reference
  return folder && isOwnFolder(folder, kustomization, repository) ? folder.path : null
}

function isOwnFolder(
  { source, path }: { readonly source: string; readonly path: string },
  kustomization: TracedMap,
  repository: Repository,
): boolean {
  if (repository.listFolder(path).length === 0) return false
  const { repositories, bootstrapSources, ownRepositories, sourcesWithLocalFolders } =
    indexSources(repository)
  if (bootstrapSources.has(source)) return true
  const names = repositories.get(source)
  if (names && ownRepositories.size > 0) return [...names].some((name) => ownRepositories.has(name))
  if (path !== '' || sourcesWithLocalFolders.has(source)) return true
  // The root exists in every repository, so it proves nothing. But a Kustomization that applies its own
  // repository would not move itself and everything else into one namespace.
  return (
    sourcesWithLocalFolders.size === 0 && getTracedString(kustomization, ['spec', 'targetNamespace']) === null
  )
}

const digestFeatureGate = 'DisableChartDigestTracking=true'

const enablesFeatureGate = ([path, text]: readonly [string, string]): boolean =>
  !path.endsWith('.md') &&
  text.includes(digestFeatureGate) &&
  text.split('\n').some((line) => line.split('#', 1)[0]?.includes(digestFeatureGate))

/**
 * Checks whether helm-controller adds digests to chart versions. It does, unless a file enables the feature
 * gate above.
 */
export const tracksDigests = memoizePerObject(({ files }: Repository) => ![...files].some(enablesFeatureGate))
