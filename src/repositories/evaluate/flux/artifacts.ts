import { isKind, joinPath } from '../read-folder.ts'
import { getTraced, itemsIn, stringIn, textIn, type TracedMap, tracedObject, traceJson } from '../traced.ts'

/** The artifacts of an ArtifactGenerator, as objects with their `copy` operations and the generator's `sources`. */
export function artifactsOf(generator: TracedMap): readonly TracedMap[] {
  if (!isKind(generator, 'source.extensions.fluxcd.io', 'ArtifactGenerator')) return []
  const { at } = generator
  return itemsIn(generator, ['spec', 'artifacts']).map((artifact) =>
    tracedObject(at, {
      kind: traceJson('ExternalArtifact', at),
      metadata: traceJson({ name: stringIn(artifact, ['name']) }, at),
      copy: getTraced(artifact, ['copy']),
      sources: getTraced(generator, ['spec', 'sources']),
    }),
  )
}

/** The source and folder of which a folder of an artifact is a copy. Null unless it is a whole copy of exactly one. */
export function originalFolder(
  artifact: TracedMap,
  folder: string,
): { readonly source: string; readonly path: string } | null {
  const copies = itemsIn(artifact, ['copy'])
    .map((copy) => ({ copy, to: joinPath(textIn(copy, ['to'])?.value.replace(/^@artifact/, '') ?? '') }))
    .filter(({ to }) => contains(to, folder) || contains(folder, to))
  const [only] = copies
  if (!only || copies.length > 1 || !contains(only.to, folder)) return null
  const [, alias, from = ''] = /^@([^/]+)\/((?:[^*]*\/)?)\*\*$/.exec(stringIn(only.copy, ['from'])) ?? []
  if (alias === undefined || itemsIn(only.copy, ['exclude']).length > 0) return null
  const source = textIn(
    itemsIn(artifact, ['sources']).find((one) => textIn(one, ['alias'])?.value === alias),
    ['name'],
  )
  return source && { source: source.value, path: joinPath(from, folder.slice(only.to.length)) }
}

const contains = (outer: string, inner: string): boolean =>
  outer === '' || `${inner}/`.startsWith(`${outer}/`)
