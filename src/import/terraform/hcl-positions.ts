import { isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'

// Remembers where the entries of parsed Terraform (HCL) maps are in their text, so that a finding can point
// to them. The parser returns plain JSON, which has no room for positions, so they are kept in a WeakMap
// beside it.

/** The range of `key = value` in the text. */
export interface HclEntryOffsets {
  readonly start: number
  readonly end: number
}

interface HclEntryMatch {
  readonly offsets: HclEntryOffsets
  /** How many keys of the path were found. */
  readonly foundKeyCount: number
}

const entryOffsetsByMap = new WeakMap<JsonObject, ReadonlyMap<string, HclEntryOffsets>>()

/** The parser calls this for each map, and for the attributes of each block. */
export function rememberHclOffsets(
  map: JsonObject,
  offsetsByKey: ReadonlyMap<string, HclEntryOffsets>,
): void {
  entryOffsetsByMap.set(map, offsetsByKey)
}

/** Transforms each value of a parsed map. The entries of the new map have the positions of the old ones. */
export function mapHclAttributes(attributes: JsonObject, transform: (value: Json) => Json): JsonObject {
  const newAttributes = Object.fromEntries(
    Object.entries(attributes).map(([key, value]) => [key, transform(value)]),
  )
  rememberHclOffsets(newAttributes, entryOffsetsByMap.get(attributes) ?? new Map())
  return newAttributes
}

/** Finds the entry at a path in a parsed map, or else its nearest ancestor. Returns null if there is none. */
export function findHclEntry(root: JsonObject, path: Path): HclEntryMatch | null {
  for (let keyCount = path.length; keyCount > 0; keyCount--) {
    const offsets = getEntryOffsets(root, path.slice(0, keyCount))
    if (offsets) return { offsets, foundKeyCount: keyCount }
  }
  return null
}

function getEntryOffsets(root: JsonObject, path: Path): HclEntryOffsets | undefined {
  const parent = getAtPath(root, path.slice(0, -1))
  const key = path.at(-1) ?? ''
  return isObject(parent) ? entryOffsetsByMap.get(parent)?.get(key) : undefined
}
