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
  /** The Git names of the bootstrap sources, which therefore are names of this repository. */
  readonly gitNamesOfThisRepository: ReadonlySet<string>
  /** The sources of which some Kustomization applies a subfolder that exists in this repository too. */
  readonly sourcesWithMatchingSubfolder: ReadonlySet<string>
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
  const origin = findOriginOfAppliedFolder(kustomization, repository)
  return origin && isInThisRepository(origin, kustomization, repository) ? origin.folder : null
}

/**
 * Returns the source and the folder that a Kustomization applies. If that source is an artifact, returns the
 * source and the folder from which the artifact was copied, or null if that is unclear.
 */
function findOriginOfAppliedFolder(
  kustomization: TracedMap,
  repository: Repository,
): FluxSourceFolder | null {
  const sourceName = getKustomizationSourceName(kustomization)
  const folder = getKustomizationPath(kustomization)
  const sourceKind = getStringOrEmpty(kustomization, ['spec', 'sourceRef', 'kind'])
  // The search goes by kind and name. So it finds nothing for an ordinary source, such as a GitRepository.
  // The index does not record the namespaces of artifacts.
  const sourceReference = { kind: sourceKind, name: sourceName, namespace: '' }
  const artifact = getSourceIndex(repository).findArtifact(sourceReference, kustomization.location.file)
  return artifact ? findFolderCopiedToArtifact(artifact, folder) : { sourceName, folder }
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
  const { gitNamesBySource, bootstrapSources, gitNamesOfThisRepository, sourcesWithMatchingSubfolder } =
    getSourceIndex(repository)
  // Flux installs itself from this repository.
  if (bootstrapSources.has(sourceName)) return true

  // If we know the URLs of both the source and this repository, they decide.
  const gitNamesOfSource = gitNamesBySource.get(sourceName)
  if (gitNamesOfSource && gitNamesOfThisRepository.size > 0) {
    return [...gitNamesOfSource].some((gitName) => gitNamesOfThisRepository.has(gitName))
  }

  // This repository has the same subfolder, which is unlikely to be a coincidence.
  const isSubfolder = folder !== ''
  if (isSubfolder) return true

  // The Kustomization applies the root, which every repository has. So we go by the other Kustomizations. If
  // one applies the subfolder `apps` of a source, and `apps` exists here, then that source is this
  // repository.
  if (sourcesWithMatchingSubfolder.size > 0) return sourcesWithMatchingSubfolder.has(sourceName)

  // Applying the root of this repository with a `targetNamespace` would move all objects, including the
  // Kustomization itself, into that namespace. That is unlikely to be meant.
  return getTracedString(kustomization, ['spec', 'targetNamespace']) === null
}

function indexSources(repository: Repository): SourceIndex {
  const objects = readObjectsOfFluxFiles(repository)
  const gitNamesBySource = indexGitNamesBySource(objects)
  const bootstrapSources = new Set(['flux-system'])
  const sourcesWithMatchingSubfolder = new Set<string>()
  for (const kustomization of objects.filter(isFluxKustomization)) {
    const sourceName = getKustomizationSourceName(kustomization)
    const folder = getKustomizationPath(kustomization)
    const isMatchingSubfolder = folder !== '' && repository.listFolder(folder).length > 0
    if (isMatchingSubfolder) sourcesWithMatchingSubfolder.add(sourceName)
    if (isBootstrapKustomization(kustomization)) bootstrapSources.add(sourceName)
  }
  const gitNamesOfThisRepository = new Set(
    [...bootstrapSources].flatMap((sourceName) => [...(gitNamesBySource.get(sourceName) ?? [])]),
  )
  const findArtifact = createClosestFolderObjectFinder(objects.flatMap(listGeneratedArtifacts))
  return {
    gitNamesBySource,
    bootstrapSources,
    gitNamesOfThisRepository,
    sourcesWithMatchingSubfolder,
    findArtifact,
  }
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

function indexGitNamesBySource(objects: readonly TracedMap[]): SourceIndex['gitNamesBySource'] {
  const gitNamesBySource = new Map<string, Set<string>>()
  for (const object of objects) {
    const gitName = readGitName(object)
    if (gitName === null) continue
    // The object is a GitRepository or a FluxInstance. A FluxInstance with a path to sync creates a source,
    // and gives it the name that its Kustomization refers to.
    const isSyncingFluxInstance = isFluxInstance(object) && isFluxKustomization(object)
    const sourceName = isSyncingFluxInstance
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
