import { type TracedMap, tracedMap } from './traced.ts'

/** Merges maps, and removes what the patch sets to null. `place` says whose line a merged map gets. */
export function mergePatch(node: TracedMap, patch: TracedMap, place: 'node' | 'patch' = 'node'): TracedMap {
  const entries = new Map(node.entries)
  for (const [key, value] of patch.entries) {
    const old = entries.get(key)
    if (value.kind === 'scalar' && value.value === null) entries.delete(key)
    else if (value.kind !== 'map') entries.set(key, value)
    else entries.set(key, mergePatch(old?.kind === 'map' ? old : tracedMap(value.at), value, place))
  }
  return { ...(place === 'node' ? node : patch), entries }
}
