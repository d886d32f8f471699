import { onceFor } from '../../../core/text/once-for.ts'
import { isKind, joinPath, namePath, objectsInFile, type Repository } from '../read-folder.ts'
import { stringIn, textIn, type TracedMap } from '../traced.ts'
import { artifactsOf, originalFolder } from './artifacts.ts'
import { type Fallback, nearestOf } from './object-store.ts'

export const isFluxInstance = (object: TracedMap): boolean =>
  isKind(object, 'fluxcd.controlplane.io', 'FluxInstance')

/** The Flux Operator creates the first Kustomization from `spec.sync` of a FluxInstance. */
export const isFluxKustomization = (object: TracedMap): boolean =>
  isKind(object, 'kustomize.toolkit.fluxcd.io', 'Kustomization') ||
  (isFluxInstance(object) && textIn(object, ['spec', 'sync', 'path']) !== null)

/** The folder that a Flux Kustomization names in its source. */
export const pathOfKustomization = (object: TracedMap): string =>
  joinPath((textIn(object, ['spec', 'path']) ?? textIn(object, ['spec', 'sync', 'path']))?.value ?? '')

export const sourceOfKustomization = (object: TracedMap): string =>
  (textIn(object, ['spec', 'sourceRef', 'name']) ?? textIn(object, ['spec', 'sync', 'name']))?.value ??
  'flux-system'

/** What the Flux objects of a repository say about their sources. */
interface Sources {
  /** The names of the Git repositories behind each source name. Host clusters may use one name for different ones. */
  readonly repositories: ReadonlyMap<string, ReadonlySet<string>>
  /** The sources from which Flux is bootstrapped, and their Git repositories. */
  readonly bootstrapped: ReadonlySet<string>
  readonly ownRepositories: ReadonlySet<string>
  /** The sources of which a Kustomization applies a folder that exists here. */
  readonly matching: ReadonlySet<string>
  readonly findArtifact: Fallback
}

/** Only the last part of an address is compared: the rest differs between SSH, HTTPS and mirrors. */
function repositoryName(object: TracedMap): string | null {
  const source = isFluxInstance(object) ? ['spec', 'sync'] : ['spec']
  const kind = textIn(object, isFluxInstance(object) ? [...source, 'kind'] : ['kind'])?.value
  const url = textIn(object, [...source, 'url'])?.value
  if (kind !== 'GitRepository' || url === undefined || /\$\{|\{\{|<</.test(url)) return null
  const name = url.split('/').findLast((part) => part !== '') ?? ''
  return name.replace(/\.git$/, '').toLowerCase()
}

const sourcesOf = onceFor((repository: Repository): Sources => {
  const objects = [...repository.files]
    .filter(
      ([path, text]) => /\.ya?ml$/.test(path) && text.includes('fluxcd.') && repository.isReadable(path),
    )
    .flatMap(([path]) => objectsInFile(repository, path, 'kustomize'))
  const repositories = new Map<string, Set<string>>()
  const bootstrapped = new Set(['flux-system'])
  const matching = new Set<string>()
  for (const object of objects) {
    const isApplier = isFluxKustomization(object)
    const source = isApplier ? sourceOfKustomization(object) : stringIn(object, namePath)
    const name = repositoryName(object)
    if (name !== null) repositories.set(source, (repositories.get(source) ?? new Set<string>()).add(name))
    if (!isApplier) continue
    const path = pathOfKustomization(object)
    if (path !== '' && repository.entries(path).length > 0) matching.add(source)
    if (isFluxInstance(object) || /^flux(?:-system)?$/.test(stringIn(object, namePath)))
      bootstrapped.add(source)
  }
  const ownRepositories = new Set(
    [...bootstrapped].flatMap((source) => [...(repositories.get(source) ?? [])]),
  )
  const findArtifact = nearestOf(objects.flatMap(artifactsOf))
  return { repositories, bootstrapped, ownRepositories, matching, findArtifact }
})

/** The folder of this repository that a Flux Kustomization applies. Null if it is in another one, even with the same path. */
export function appliedFolder(kustomization: TracedMap, repository: Repository): string | null {
  const named = { source: sourceOfKustomization(kustomization), path: pathOfKustomization(kustomization) }
  const kind = stringIn(kustomization, ['spec', 'sourceRef', 'kind'])
  const artifact = sourcesOf(repository).findArtifact(
    { kind, name: named.source, namespace: '' },
    kustomization.at.file,
  )
  const folder = artifact ? originalFolder(artifact, named.path) : named
  return folder && isOwnFolder(folder, kustomization, repository) ? folder.path : null
}

function isOwnFolder(
  { source, path }: { readonly source: string; readonly path: string },
  kustomization: TracedMap,
  repository: Repository,
): boolean {
  if (repository.entries(path).length === 0) return false
  const { repositories, bootstrapped, ownRepositories, matching } = sourcesOf(repository)
  if (bootstrapped.has(source)) return true
  const names = repositories.get(source)
  if (names && ownRepositories.size > 0) return [...names].some((name) => ownRepositories.has(name))
  if (path !== '' || matching.has(source)) return true
  // Every repository has a root. A Kustomization that is part of it would not move itself and all else into one namespace.
  return matching.size === 0 && textIn(kustomization, ['spec', 'targetNamespace']) === null
}

const gate = 'DisableChartDigestTracking=true'

const enablesGate = ([path, text]: readonly [string, string]): boolean =>
  !path.endsWith('.md') &&
  text.includes(gate) &&
  text.split('\n').some((line) => line.split('#', 1)[0]?.includes(gate))

/** Whether helm-controller adds digests to chart versions, as it does unless a file that sets it up enables a feature gate. */
export const tracksDigests = onceFor(({ files }: Repository) => ![...files].some(enablesGate))
