import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import {
  isKind,
  toNormalizedPath,
  metadataNamePath,
  readFileObjects,
  type Repository,
} from '../repository.ts'
import { getStringOrEmpty, getTracedString, type TracedMap } from '../traced.ts'
import { listGeneratedArtifacts, findFolderCopiedToArtifact, type FluxSourceFolder } from './artifacts.ts'
import { type ClosestFolderObjectFinder, createClosestFolderObjectFinder } from './object-store.ts'

// Answers questions about the sources of Flux, above all whether the folder that a Kustomization applies is
// in this repository. A Kustomization only names a source, such as a GitRepository. The files do not say
// which source is the repository that we are reading, so we have to guess.
//
// A "bootstrap source" is a source from which Flux installs itself. We assume that it is this repository. The
// "Git name" of a source is the last part of its URL, such as `fleet`. Sources with the same Git name count
// as the same repository.

/** What the Flux objects of this repository reveal about their sources. Sources are identified by name. */
interface SourceIndex {
  /**
   * A source can have several Git names, because host clusters may use one source name for different URLs.
   */
  readonly gitNamesBySource: ReadonlyMap<string, ReadonlySet<string>>
  readonly bootstrapSources: ReadonlySet<string>
  readonly bootstrapGitNames: ReadonlySet<string>
  /**
   * A source is listed if some Kustomization applies a subfolder of it, and this repository has that path
   * too.
   */
  readonly sourcesWithLocalFolders: ReadonlySet<string>
  /**
   * Finds an artifact, which is a source that an ArtifactGenerator builds by copying folders from other
   * sources. If several have the same name, the one closest to the given file wins.
   */
  readonly findArtifact: ClosestFolderObjectFinder
}

const getSourceIndex = memoizePerObject(indexSources)

export const isFluxInstance = (object: TracedMap): boolean =>
  isKind(object, 'fluxcd.controlplane.io', 'FluxInstance')

/**
 * Checks for a Kustomization of Flux. A FluxInstance counts too, because the Flux Operator creates the first
 * Kustomization from its `spec.sync`.
 */
export function isFluxKustomization(object: TracedMap): boolean {
  if (isFluxInstance(object)) return getTracedString(object, ['spec', 'sync', 'path']) !== null
  return isKind(object, 'kustomize.toolkit.fluxcd.io', 'Kustomization')
}

/** Returns the folder that a Flux Kustomization names in its source. */
export function getKustomizationPath(object: TracedMap): string {
  const folder =
    getTracedString(object, ['spec', 'path']) ?? getTracedString(object, ['spec', 'sync', 'path'])
  return toNormalizedPath(folder?.value ?? '')
}

export function getKustomizationSourceName(object: TracedMap): string {
  const sourceName =
    getTracedString(object, ['spec', 'sourceRef', 'name']) ??
    getTracedString(object, ['spec', 'sync', 'name'])
  return sourceName?.value ?? 'flux-system'
}

/**
 * Returns the folder of this repository that a Flux Kustomization applies. Returns null if it belongs to
 * another repository, even if this one has the same path.
 */
export function findAppliedFolder(kustomization: TracedMap, repository: Repository): string | null {
  const sourceName = getKustomizationSourceName(kustomization)
  const folder = getKustomizationPath(kustomization)
  const sourceKind = getStringOrEmpty(kustomization, ['spec', 'sourceRef', 'kind'])
  // Artifacts are indexed without a namespace.
  const sourceReference = { kind: sourceKind, name: sourceName, namespace: '' }
  const artifact = getSourceIndex(repository).findArtifact(sourceReference, kustomization.location.file)
  // If the source is an artifact, what counts is the source and folder from which it was copied.
  const origin = artifact ? findFolderCopiedToArtifact(artifact, folder) : { sourceName, folder }
  return origin && isInThisRepository(origin, kustomization, repository) ? origin.folder : null
}

/**
 * Guesses whether a folder of a source is the folder with the same path here. The strongest evidence comes
 * first.
 */
function isInThisRepository(
  { sourceName, folder }: FluxSourceFolder,
  kustomization: TracedMap,
  repository: Repository,
): boolean {
  const hasSuchFolder = repository.listFolder(folder).length > 0
  if (!hasSuchFolder) return false
  const { gitNamesBySource, bootstrapSources, bootstrapGitNames, sourcesWithLocalFolders } =
    getSourceIndex(repository)
  if (bootstrapSources.has(sourceName)) return true

  const gitNames = gitNamesBySource.get(sourceName)
  const canCompareGitNames = gitNames !== undefined && bootstrapGitNames.size > 0
  if (canCompareGitNames) return [...gitNames].some((gitName) => bootstrapGitNames.has(gitName))

  // This repository has the same subfolder, which is unlikely to be a coincidence.
  const isSubfolder = folder !== ''
  if (isSubfolder) return true

  // The Kustomization applies the root, which every repository has. So we go by the other Kustomizations: a
  // source is this repository if a subfolder that they apply from it exists here.
  if (sourcesWithLocalFolders.size > 0) return sourcesWithLocalFolders.has(sourceName)

  // Applying the root of this repository with a `targetNamespace` would move all objects, including the
  // Kustomization itself, into that namespace. That is unlikely to be meant.
  return getTracedString(kustomization, ['spec', 'targetNamespace']) === null
}

function indexSources(repository: Repository): SourceIndex {
  const objects = readObjectsOfFluxFiles(repository)
  const gitNamesBySource = indexGitNames(objects)
  const bootstrapSources = new Set(['flux-system'])
  const sourcesWithLocalFolders = new Set<string>()
  for (const kustomization of objects.filter(isFluxKustomization)) {
    const sourceName = getKustomizationSourceName(kustomization)
    const folder = getKustomizationPath(kustomization)
    const isLocalSubfolder = folder !== '' && repository.listFolder(folder).length > 0
    if (isLocalSubfolder) sourcesWithLocalFolders.add(sourceName)
    if (isBootstrapKustomization(kustomization)) bootstrapSources.add(sourceName)
  }
  const bootstrapGitNames = new Set(
    [...bootstrapSources].flatMap((sourceName) => [...(gitNamesBySource.get(sourceName) ?? [])]),
  )
  const findArtifact = createClosestFolderObjectFinder(objects.flatMap(listGeneratedArtifacts))
  return { gitNamesBySource, bootstrapSources, bootstrapGitNames, sourcesWithLocalFolders, findArtifact }
}

/** Reads the valid YAML files that mention an API group of Flux, with the YAML rules of Kustomize. */
function readObjectsOfFluxFiles(repository: Repository): readonly TracedMap[] {
  const isFluxFile = (filePath: string, text: string): boolean =>
    /\.ya?ml$/.test(filePath) && text.includes('fluxcd.') && repository.isValidYaml(filePath)
  return [...repository.files]
    .filter(([filePath, text]) => isFluxFile(filePath, text))
    .flatMap(([filePath]) => readFileObjects(repository, filePath, 'kustomize'))
}

/** Matches `flux` and `flux-system`, the usual names of the Kustomization that installs Flux itself. */
const bootstrapNamePattern = /^flux(?:-system)?$/

function isBootstrapKustomization(kustomization: TracedMap): boolean {
  return (
    isFluxInstance(kustomization) ||
    bootstrapNamePattern.test(getStringOrEmpty(kustomization, metadataNamePath))
  )
}

function indexGitNames(objects: readonly TracedMap[]): SourceIndex['gitNamesBySource'] {
  const gitNamesBySource = new Map<string, Set<string>>()
  for (const object of objects) {
    const gitName = readGitName(object)
    if (gitName === null) continue
    // The object is a GitRepository, or a FluxInstance, which is both a Kustomization and its source.
    const sourceName = isFluxKustomization(object)
      ? getKustomizationSourceName(object)
      : getStringOrEmpty(object, metadataNamePath)
    const gitNames = gitNamesBySource.get(sourceName) ?? new Set<string>()
    gitNamesBySource.set(sourceName, gitNames.add(gitName))
  }
  return gitNamesBySource
}

/** Matches the start of a Flux variable (`${`), a Go template (`{{`) or a ResourceSet template (`<<`). */
const placeholderPattern = /\$\{|\{\{|<</

/**
 * Returns `fleet` for a GitRepository or FluxInstance with the URL `ssh://git@example.com/team/Fleet.git`.
 * The rest of a URL differs between SSH, HTTPS and mirrors, so it is not compared.
 */
function readGitName(object: TracedMap): string | null {
  const kind = getStringOrEmpty(object, isFluxInstance(object) ? ['spec', 'sync', 'kind'] : ['kind'])
  const url = getStringOrEmpty(object, isFluxInstance(object) ? ['spec', 'sync', 'url'] : ['spec', 'url'])
  if (kind !== 'GitRepository' || url === '' || placeholderPattern.test(url)) return null
  const lastSegment = url.split('/').findLast((segment) => segment !== '') ?? ''
  return lastSegment.replace(/\.git$/, '').toLowerCase()
}

const disableDigestsFeatureGate = 'DisableChartDigestTracking=true'

/**
 * Checks whether Flux's helm-controller adds the digest of an OCI source to chart versions. It does, unless
 * some file sets the feature gate that turns this off.
 */
export const isDigestTrackingEnabled = memoizePerObject(
  ({ files }: Repository) => ![...files].some(([filePath, text]) => disablesDigestTracking(filePath, text)),
)

/** A mention in Markdown or in a comment does not count. */
function disablesDigestTracking(filePath: string, text: string): boolean {
  if (filePath.endsWith('.md') || !text.includes(disableDigestsFeatureGate)) return false
  return text.split('\n').some((line) => {
    const [textBeforeComment = ''] = line.split('#', 1)
    return textBeforeComment.includes(disableDigestsFeatureGate)
  })
}
