import { getTracedString, type TracedValue, type TracedMap, createTracedMap } from '../traced.ts'

/**
 * Applies a strategic merge patch to a custom resource, such as a HelmRelease: maps are merged, lists are
 * replaced, and null removes a key. Returns null if the patch deletes the object. Source:
 * kubernetes-sigs/kustomize, kyaml/yaml/merge2.
 */
export function applyStrategicMerge(target: TracedMap, patch: TracedMap): TracedMap | null {
  const directive = getTracedString(patch, ['$patch'])?.value
  if (directive === 'delete') return null
  const base = directive === 'replace' ? createTracedMap(patch.location) : target
  const entries = new Map(base.entries)
  for (const [key, value] of patch.entries) {
    if (key === '$patch') continue
    const merged = mergeValue(entries.get(key), value)
    if (merged === null) entries.delete(key)
    else entries.set(key, merged)
  }
  return { ...base, entries }
}

function mergeValue(oldValue: TracedValue | undefined, value: TracedValue): TracedValue | null {
  if (value.kind === 'scalar' && value.value === null) return null
  // Kustomize keeps the quotes of the old value, which make the new one a string.
  if (value.kind === 'scalar')
    return oldValue?.kind === 'scalar' && oldValue.isQuoted && typeof oldValue.value === 'string'
      ? { ...value, value: String(value.value), isQuoted: true }
      : value
  if (value.kind === 'list') return value
  return applyStrategicMerge(oldValue?.kind === 'map' ? oldValue : createTracedMap(value.location), value)
}
