import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { type PathChange, isSameJson, getAtPath } from '../../text/values/tree.ts'

// Finds the fields in which two versions of a Kubernetes object differ.

/** The children of an old and a new value, under keys by which they can be compared. */
interface KeyedChildren {
  readonly oldChildren: JsonObject
  readonly newChildren: JsonObject
}

/**
 * Lists the innermost values that differ below `path`. Lists whose items all have names (containers, volumes,
 * ports, claim templates) are compared by name, which gives paths such as `containers.syncer.image`. Other
 * lists are compared by index if they have the same length, and otherwise as a whole.
 */
export function diffKubernetesValues(
  before: Json | undefined,
  after: Json | undefined,
  path: Path = [],
): readonly PathChange[] {
  if (isSameJson(before, after)) return []
  const children = indexChildren(before, after)
  if (!children) return [{ path, before, after }]
  const { oldChildren, newChildren } = children
  const keys = new Set([...Object.keys(newChildren), ...Object.keys(oldChildren)])
  const nestedChanges = [...keys].flatMap((key) =>
    diffKubernetesValues(getAtPath(oldChildren, [key]), getAtPath(newChildren, [key]), [...path, key]),
  )
  // If no item differs, only their order does, and the list is reported as a whole.
  return nestedChanges.length > 0 ? nestedChanges : [{ path, before, after }]
}

/** Returns null if the two values can only be compared as a whole. */
function indexChildren(before: Json | undefined, after: Json | undefined): KeyedChildren | null {
  if (isObject(before) && isObject(after)) return { oldChildren: before, newChildren: after }
  if (!isList(before) || !isList(after)) return null
  const oldItemsByName = indexItemsByName(before)
  const newItemsByName = indexItemsByName(after)
  if (oldItemsByName && newItemsByName) return { oldChildren: oldItemsByName, newChildren: newItemsByName }
  if (before.length !== after.length) return null
  return { oldChildren: indexItemsByPosition(before), newChildren: indexItemsByPosition(after) }
}

function isList(value: Json | undefined): value is JsonArray {
  return Array.isArray(value)
}

function indexItemsByPosition(list: JsonArray): JsonObject {
  return Object.fromEntries(list.entries())
}

/** Returns null if a name is missing or occurs twice. */
function indexItemsByName(list: JsonArray): JsonObject | null {
  const itemsByName = new Map<string, Json>()
  for (const item of list) {
    const name = getAtPath(item, ['name']) ?? getAtPath(item, ['metadata', 'name'])
    const hasName = typeof name === 'string' && name !== ''
    if (!hasName || itemsByName.has(name)) return null
    itemsByName.set(name, item)
  }
  return Object.fromEntries(itemsByName)
}
