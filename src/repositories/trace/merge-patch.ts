import { type TracedMap, createTracedMap } from './traced.ts'

interface MergePatchOptions {
  /** By default, a merged map keeps the file and line of the original. */
  readonly shouldTakePatchLocation?: boolean
}

/**
 * Applies a JSON merge patch (RFC 7386) to a map whose values carry their file and line: maps are merged,
 * null removes a key, and any other value replaces the old one.
 */
export function mergePatch(
  original: TracedMap,
  patch: TracedMap,
  options: MergePatchOptions = {},
): TracedMap {
  const entries = new Map(original.entries)
  for (const [key, patchValue] of patch.entries) {
    const isRemoval = patchValue.kind === 'scalar' && patchValue.value === null
    if (isRemoval) {
      entries.delete(key)
    } else if (patchValue.kind === 'map') {
      const oldValue = entries.get(key)
      const oldMap = oldValue?.kind === 'map' ? oldValue : createTracedMap(patchValue.location)
      entries.set(key, mergePatch(oldMap, patchValue, options))
    } else {
      entries.set(key, patchValue)
    }
  }
  const mapWithLocation = options.shouldTakePatchLocation ? patch : original
  return { ...mapWithLocation, entries }
}
