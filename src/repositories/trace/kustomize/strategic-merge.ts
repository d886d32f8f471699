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
  for (const [key, patchValue] of patch.entries) {
    if (key === '$patch') continue
    const mergedValue = mergeValue(entries.get(key), patchValue)
    if (mergedValue === null) entries.delete(key)
    else entries.set(key, mergedValue)
  }
  return { ...base, entries }
}

/** Returns the new value of one key, or null if the patch removes the key. */
function mergeValue(oldValue: TracedValue | undefined, patchValue: TracedValue): TracedValue | null {
  if (patchValue.kind === 'list') return patchValue
  if (patchValue.kind === 'map') {
    const oldMap = oldValue?.kind === 'map' ? oldValue : createTracedMap(patchValue.location)
    return applyStrategicMerge(oldMap, patchValue)
  }
  if (patchValue.value === null) return null
  // Kustomize keeps the quotes of the old value, which make the new one a string.
  const wasQuotedString =
    oldValue?.kind === 'scalar' && oldValue.isQuoted && typeof oldValue.value === 'string'
  return wasQuotedString ? { ...patchValue, value: String(patchValue.value), isQuoted: true } : patchValue
}
