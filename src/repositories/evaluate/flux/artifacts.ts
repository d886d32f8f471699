import { isKind, toNormalizedPath } from '../repository.ts'
import {
  getTracedValue,
  getTracedItems,
  getStringOrEmpty,
  getTracedString,
  type TracedMap,
  createTracedMapFromFields,
  traceJson,
} from '../traced.ts'

// A Flux ArtifactGenerator builds "artifacts" by copying folders from other sources. This module maps a
// folder of such an artifact back to the folder from which it was copied.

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
 * Finds the source and folder from which a folder of an artifact is copied. Returns null unless it is a
 * complete copy of exactly one.
 */
export function findOriginalFolder(
  artifact: TracedMap,
  folder: string,
): { readonly source: string; readonly path: string } | null {
  const copies = getTracedItems(artifact, ['copy'])
    .map((copy) => ({
      copy,
      to: toNormalizedPath(getTracedString(copy, ['to'])?.value.replace(/^@artifact/, '') ?? ''),
    }))
    .filter(({ to }) => containsFolder(to, folder) || containsFolder(folder, to))
  const [onlyCopy] = copies
  if (!onlyCopy || copies.length > 1 || !containsFolder(onlyCopy.to, folder)) return null
  // A complete copy has a `from` such as `@repo/apps/**`: the alias of a source, an optional folder, and
  // `**`.
  const [, alias, from = ''] =
    /^@([^/]+)\/((?:[^*]*\/)?)\*\*$/.exec(getStringOrEmpty(onlyCopy.copy, ['from'])) ?? []
  if (alias === undefined || getTracedItems(onlyCopy.copy, ['exclude']).length > 0) return null
  const source = getTracedString(
    getTracedItems(artifact, ['sources']).find(
      (candidate) => getTracedString(candidate, ['alias'])?.value === alias,
    ),
    ['name'],
  )
  return source && { source: source.value, path: toNormalizedPath(from, folder.slice(onlyCopy.to.length)) }
}

const containsFolder = (outer: string, inner: string): boolean =>
  outer === '' || `${inner}/`.startsWith(`${outer}/`)
