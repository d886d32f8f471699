import { isKind, toNormalizedPath } from '../repository.ts'
import {
  getTracedValue,
  getTracedItems,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  type TracedValue,
  createTracedMapFromFields,
  traceJson,
} from '../traced.ts'

// A Flux ArtifactGenerator builds "artifacts" by copying folders from other sources. This module maps a
// folder of such an artifact back to the folder from which it was copied.

/** A folder in a Flux source, such as a GitRepository. */
export interface FluxSourceFolder {
  readonly sourceName: string
  readonly folder: string
}

/** Matches the `from` of an operation that copies a whole folder, such as `@repo/apps/**` or `@repo/**`. */
const wholeFolderPattern = /^@(?<sourceAlias>[^/]+)\/(?<copiedFolder>(?:[^*]*\/)?)\*\*$/

/**
 * Returns one ExternalArtifact object for each artifact of a generator, with its `copy` operations and the
 * generator's `sources`.
 */
export function listGeneratedArtifacts(generator: TracedMap): readonly TracedMap[] {
  if (!isKind(generator, 'source.extensions.fluxcd.io', 'ArtifactGenerator')) return []
  const { location } = generator
  return getTracedItems(generator, ['spec', 'artifacts']).map((artifact) =>
    createTracedMapFromFields(location, {
      kind: traceJson('ExternalArtifact', location),
      metadata: traceJson({ name: getStringOrEmpty(artifact, ['name']) }, location),
      copy: getTracedValue(artifact, ['copy']),
      sources: getTracedValue(generator, ['spec', 'sources']),
    }),
  )
}

/**
 * Finds the source and folder from which a folder of an artifact is copied. Returns null unless the
 * artifact's folder is a complete copy of exactly one source folder. For example, after copying
 * `@repo/apps/**` to `@artifact/`, the folder `shop` comes from `apps/shop`.
 */
export function findFolderCopiedToArtifact(
  artifact: TracedMap,
  artifactFolder: string,
): FluxSourceFolder | null {
  const operations = getTracedItems(artifact, ['copy']).filter((operation) =>
    doFoldersOverlap(readDestination(operation), artifactFolder),
  )
  const [operation] = operations
  if (!operation || operations.length > 1) return null

  const destination = readDestination(operation)
  const hasExclusions = getTracedItems(operation, ['exclude']).length > 0
  // An operation that fills only a subfolder does not provide the whole folder.
  const fillsWholeFolder = containsFolder(destination, artifactFolder)
  if (hasExclusions || !fillsWholeFolder) return null
  const { sourceAlias, copiedFolder = '' } =
    wholeFolderPattern.exec(getStringOrEmpty(operation, ['from']))?.groups ?? {}
  if (sourceAlias === undefined) return null

  const sourceName = findSourceName(artifact, sourceAlias)
  if (sourceName === undefined) return null
  const pathBelowDestination = artifactFolder.slice(destination.length)
  return { sourceName, folder: toNormalizedPath(copiedFolder, pathBelowDestination) }
}

/** Returns `apps` for an operation with `to: "@artifact/apps/"`. */
function readDestination(operation: TracedValue): string {
  return toNormalizedPath(getStringOrEmpty(operation, ['to']).replace(/^@artifact/, ''))
}

function findSourceName(artifact: TracedMap, sourceAlias: string): string | undefined {
  const source = getTracedItems(artifact, ['sources']).find(
    (candidate) => getStringOrEmpty(candidate, ['alias']) === sourceAlias,
  )
  return getTracedString(source, ['name'])?.value
}

function doFoldersOverlap(firstFolder: string, secondFolder: string): boolean {
  return containsFolder(firstFolder, secondFolder) || containsFolder(secondFolder, firstFolder)
}

/** A folder also contains itself. The empty path is the root. */
function containsFolder(outerFolder: string, innerFolder: string): boolean {
  return outerFolder === '' || `${innerFolder}/`.startsWith(`${outerFolder}/`)
}
