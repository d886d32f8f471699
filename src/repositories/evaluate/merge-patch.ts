import { type TracedMap, createTracedMap } from './traced.ts'

/**
 * Applies a JSON merge patch (RFC 7386) to a map whose values carry their file and line: maps are merged,
 * null removes a key, and any other value replaces the old one.
 * @param place whether a merged map gets the file and line of the original node or of the patch
 */
export function mergePatch(node: TracedMap, patch: TracedMap, place: 'node' | 'patch' = 'node'): TracedMap {
  const entries = new Map(node.entries)
  for (const [key, value] of patch.entries) {
    const oldValue = entries.get(key)
    if (value.kind === 'scalar' && value.value === null) entries.delete(key)
    else if (value.kind !== 'map') entries.set(key, value)
    else
      entries.set(
        key,
        mergePatch(oldValue?.kind === 'map' ? oldValue : createTracedMap(value.location), value, place),
      )
  }
  return { ...(place === 'node' ? node : patch), entries }
}
