import { type Path, asMap } from '../../text/json.ts'
import type { Catalog } from './catalog.ts'
import { type Field, placeBelow, rootPlace, type SchemaPlace, innerType, schemaTypeOf } from './schema.ts'
export { type Field, type FieldType } from './schema.ts'

const placeAt = (catalog: Catalog, path: Path): SchemaPlace | null =>
  path.reduce<SchemaPlace | null>(
    (above, key) => above && placeBelow(catalog, above, key),
    rootPlace(catalog),
  )

/** The field at a path, which may contain indices and free keys; null if the chart version has no such setting. */
export function describe(catalog: Catalog, path: Path): Field | null {
  const place = placeAt(catalog, path)
  return place && fieldAt(catalog, place, path)
}

/** The field at a place in the schema, with the given path. */
export function fieldAt(catalog: Catalog, place: SchemaPlace, path: Path): Field {
  const { schema, pro, deprecated, rejected, required } = place
  const { pattern, minLength, description } = schema
  const of = innerType(catalog.schema, schema)
  return {
    path,
    type: schemaTypeOf(schema),
    ...(of && { of }),
    closed: schema['additionalProperties'] === false,
    default: place.default,
    pro,
    deprecated,
    rejected,
    required,
    ...(typeof pattern === 'string' && { pattern }),
    ...(typeof minLength === 'number' && { minLength }),
    ...(typeof description === 'string' && { description }),
  }
}

/** The keys that the schema defines below a path. */
export function keysAt(catalog: Catalog, path: Path): readonly string[] {
  return Object.keys(asMap(placeAt(catalog, path)?.schema['properties']))
}

/** Whether a chart version accepts a value at a path. Keys that are in the schema but rejected by the chart do not count. */
export function knows(catalog: Catalog, path: Path): boolean {
  const field = describe(catalog, path)
  if (!field || field.rejected) return false
  // A section whose keys are all rejected is marked as deprecated as a whole.
  return !field.deprecated || !catalog.rejected.some((key) => key.startsWith(`${path.join('.')}.`))
}

/** The number of insertions, deletions, replacements and swaps of adjacent characters between two strings. */
function distance(a: string, b: string): number {
  let before: number[] = []
  let above = Array.from({ length: b.length + 1 }, (_, column) => column)
  for (let row = 1; row <= a.length; row++) {
    const current = [row]
    for (let column = 1; column <= b.length; column++) {
      const same = a[row - 1] === b[column - 1]
      let best = Math.min(
        (above[column] ?? 0) + 1,
        (current[column - 1] ?? 0) + 1,
        (above[column - 1] ?? 0) + (same ? 0 : 1),
      )
      if (row > 1 && column > 1 && a[row - 1] === b[column - 2] && a[row - 2] === b[column - 1])
        best = Math.min(best, (before[column - 2] ?? 0) + 1)
      current.push(best)
    }
    before = above
    above = current
  }
  return above[b.length] ?? 0
}

/** The known key that a misspelt key probably means; null if none is similar. Ignores case. */
export function nearestKey(key: string, known: readonly string[]): string | null {
  if (key.length > 100) return null
  const wanted = key.toLowerCase()
  let nearest: string | null = null
  let least = Math.max(1, Math.floor(key.length / 3)) + 1
  for (const candidate of known) {
    if (Math.abs(candidate.length - key.length) >= least) continue
    const apart = distance(wanted, candidate.toLowerCase())
    if (apart < least) {
      least = apart
      nearest = candidate
    }
  }
  return nearest
}

/** Whether the difference is certainly a typo: only case, one letter, or two swapped letters. */
export function isCertainTypo(wrong: string, right: string): boolean {
  if (wrong.toLowerCase() === right.toLowerCase()) return true
  if (Math.abs(wrong.length - right.length) > 1 || right.length < 5) return false
  let start = 0
  while (start < wrong.length && wrong[start] === right[start]) start++
  let end = 0
  const longest = Math.min(wrong.length, right.length) - start
  while (end < longest && wrong.at(-1 - end) === right.at(-1 - end)) end++
  const left = wrong.slice(start, wrong.length - end)
  const meant = right.slice(start, right.length - end)
  return (
    Math.max(left.length, meant.length) <= 1 ||
    (left.length === 2 && left[0] === meant[1] && left[1] === meant[0])
  )
}
