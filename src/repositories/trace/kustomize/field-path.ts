import { GoRegex } from '../../../core/text/go/regex/regex.ts'
import { toYaml } from '../../../core/text/go/to-yaml.ts'
import { parseEmbeddedYaml, parseTracedYaml } from '../read-traced.ts'
import {
  type FileLine,
  getTracedValue,
  type PathWithIndexes,
  toPlainJson,
  setTraced,
  getTracedString,
  type TracedValue,
  listTracedChildren,
  type TracedScalar,
  traceJson,
} from '../traced.ts'
import { BuildError } from './resource.ts'

// A replacement in a kustomization copies the value of a source field into target fields. It names these
// fields with paths such as `spec.containers.[name=app].image`. This file reads the source and changes the
// targets. Each segment of a path is a key, an index, `*`, or a filter for the items of a list.

/** A segment such as `[name=app]`. */
interface ItemFilter {
  /**
   * The path from an item to the value to compare. It is empty for `[=app]`, which compares the item itself.
   */
  readonly pathInItem: readonly string[]
  readonly expectedValue: string
}

interface FieldChange {
  readonly change: (oldValue: TracedValue | undefined) => TracedValue
  /** The file and line for the fields that must be created. Null means that no field may be created. */
  readonly newFieldLocation: FileLine | null
}

interface FieldChangeWithPath extends FieldChange {
  /** All segments of the path, for the error message. */
  readonly fullPath: readonly string[]
}

/**
 * Matches each segment of a path: a text in brackets, or a text up to the next dot that no backslash escapes.
 */
const segmentPattern = /\[[^\]]*\]|(?:\\.|[^.[\\])+/g
/** Matches a key in brackets, such as `[values.yaml]`. */
const bracketedKeyPattern = /^\[[^=]*\]$/
const escapedCharacterPattern = /\\(.)/g
/** Matches `[name=app]` and `[=app]`. */
const filterPattern = /^\[(?<fieldName>[^=]*)=(?<expectedValue>.*)\]$/
const listIndexPattern = /^\d+$/

/**
 * Splits a path into its segments. For example, `data.[values.yaml].list.[name=x]` gives `data`,
 * `values.yaml`, `list` and `[name=x]`.
 */
export function splitFieldPath(fieldPath: string): readonly string[] {
  const segments = fieldPath.match(segmentPattern) ?? []
  return segments.map((segment) =>
    bracketedKeyPattern.test(segment)
      ? segment.slice(1, -1)
      : segment.replaceAll(escapedCharacterPattern, '$1'),
  )
}

/**
 * Returns the one value that the source of a replacement names. A filter selects the first item with exactly
 * its value.
 */
export function getAtFieldPath(root: TracedValue, segments: readonly string[]): TracedValue | undefined {
  let node: TracedValue | undefined = root
  for (const segment of segments) {
    const filter = parseFilter(segment)
    node = filter ? findItemWithValue(node, filter) : getTracedValue(node, [segment])
  }
  return node
}

function findItemWithValue(
  list: TracedValue | undefined,
  { pathInItem, expectedValue }: ItemFilter,
): TracedValue | undefined {
  return getListItems(list).find((item) => getTracedString(item, pathInItem)?.value === expectedValue)
}

/**
 * Returns the tree with a change applied to every field that the target of a replacement names. In a target,
 * the value of a filter is a regular expression, and may select several items.
 * @throws BuildError if a field is missing and cannot be created
 */
export function changeAtFieldPath(
  root: TracedValue,
  segments: readonly string[],
  fieldChange: FieldChange,
): TracedValue {
  return changeRecursively(root, segments, { ...fieldChange, fullPath: segments })
}

/**
 * Follows `segments` down from `node`, and returns the changed node. `node` is undefined if it does not exist
 * yet.
 */
function changeRecursively(
  node: TracedValue | undefined,
  segments: readonly string[],
  fieldChange: FieldChangeWithPath,
): TracedValue {
  const [segment, ...remainingSegments] = segments
  const isEndOfPath = segment === undefined
  if (isEndOfPath) return fieldChange.change(node)

  // A path can continue inside a string with YAML. Parsing the string uses up no segment.
  const embeddedDocument = parseEmbeddedDocument(node)
  if (embeddedDocument) return serializeDocument(changeRecursively(embeddedDocument, segments, fieldChange))

  const childKeys = listSelectedChildKeys(node, segment)
  if (childKeys.length > 0) return changeChildren(node, childKeys, remainingSegments, fieldChange)

  // The segment selects nothing. For `*` on an existing node, there is nothing to change. For a filter, a
  // matching item is appended.
  if (segment === '*' && node !== undefined) return node
  const filter = parseFilter(segment)
  if (!filter) throw createMissingFieldError(fieldChange)
  return appendMatchingItem(node, filter, remainingSegments, fieldChange)
}

/** Lists the keys or indexes that one segment selects. They need not exist yet. */
function listSelectedChildKeys(node: TracedValue | undefined, segment: string): PathWithIndexes {
  if (node?.kind === 'map') return segment === '*' ? [...node.entries.keys()] : [segment]

  // A scalar or a missing node counts as a list without items.
  const items = getListItems(node)
  if (segment === '*') return [...items.keys()]
  const filter = parseFilter(segment)
  if (filter) return listMatchingIndexes(items, filter)
  if (listIndexPattern.test(segment)) return [Number(segment)]

  // The segment is a key. A list has no keys, but a scalar or a missing node can become a map.
  return node?.kind === 'list' ? [] : [segment]
}

function listMatchingIndexes(
  items: readonly TracedValue[],
  { pathInItem, expectedValue }: ItemFilter,
): readonly number[] {
  const valuePattern = new GoRegex(expectedValue)
  return [...items.keys()].filter((index) => {
    const actualValue = getTracedString(items[index], pathInItem)
    return actualValue !== null && valuePattern.matches(actualValue.value)
  })
}

/** Follows the rest of the path in each selected child, and returns the parent with the changed children. */
function changeChildren(
  parent: TracedValue | undefined,
  childKeys: PathWithIndexes,
  remainingSegments: readonly string[],
  fieldChange: FieldChangeWithPath,
): TracedValue {
  if (!childKeys.every((childKey) => canSetChild(parent, childKey, fieldChange)))
    throw createMissingFieldError(fieldChange)
  // A missing parent starts as null, which becomes a map or list once its first child is set.
  let changedParent = parent ?? traceJson(null, requireNewFieldLocation(fieldChange))
  for (const childKey of childKeys) {
    const oldChild = getTracedValue(parent, [String(childKey)])
    const newChild = changeRecursively(oldChild, remainingSegments, fieldChange)
    changedParent = setTraced(changedParent, [childKey], newChild)
  }
  return changedParent
}

/** Checks whether a child exists or can be created. */
function canSetChild(
  parent: TracedValue | undefined,
  childKey: string | number,
  { newFieldLocation }: FieldChange,
): boolean {
  if (getTracedValue(parent, [String(childKey)])) return true
  if (!newFieldLocation) return false
  // A new item can be appended to a list, but must not leave a hole.
  return typeof childKey === 'string' || childKey <= getListItems(parent).length
}

/**
 * Appends an item that matches the filter, such as `{name: app}` for `[name=app]`, and follows the rest of
 * the path in that item.
 */
function appendMatchingItem(
  list: TracedValue | undefined,
  filter: ItemFilter,
  remainingSegments: readonly string[],
  fieldChange: FieldChangeWithPath,
): TracedValue {
  const matchingValue = traceJson(filter.expectedValue, requireNewFieldLocation(fieldChange))
  const newItem = setTraced(undefined, filter.pathInItem, matchingValue)
  const nextIndex = getListItems(list).length
  return setTraced(list, [nextIndex], changeRecursively(newItem, remainingSegments, fieldChange))
}

/** @throws BuildError if missing fields must not be created */
function requireNewFieldLocation(fieldChange: FieldChangeWithPath): FileLine {
  if (!fieldChange.newFieldLocation) throw createMissingFieldError(fieldChange)
  return fieldChange.newFieldLocation
}

function createMissingFieldError({ fullPath }: FieldChangeWithPath): BuildError {
  return new BuildError(`a replacement finds no field ${fullPath.join('.')}`)
}

function parseFilter(segment: string): ItemFilter | null {
  const { fieldName, expectedValue = '' } = filterPattern.exec(segment)?.groups ?? {}
  if (fieldName === undefined) return null
  return { pathInItem: fieldName === '' ? [] : [fieldName], expectedValue }
}

function getListItems(node: TracedValue | undefined): readonly TracedValue[] {
  return node?.kind === 'list' ? node.items : []
}

/**
 * Returns the map or list in a string with YAML, such as the values in a ConfigMap. Since Kustomize 5.8, a
 * path continues in there.
 */
function parseEmbeddedDocument(node: TracedValue | undefined): TracedValue | null {
  if (node?.kind !== 'scalar') return null
  const result = parseEmbeddedYaml(node)
  if (!result.ok) return null
  const [document] = result.documents
  return document && document.kind !== 'scalar' ? document : null
}

/** Converts a document back to a YAML string whose lines still point to the user's files. */
function serializeDocument(document: TracedValue): TracedScalar {
  const yamlText = toYaml(toPlainJson(document))
  const locationsByLine = mapLinesToOriginalLocations(yamlText, document)
  return {
    kind: 'scalar',
    value: yamlText,
    location: document.location,
    locateLine: (line) => locationsByLine.get(line) ?? document.location,
  }
}

/**
 * Parses the printed text again to learn on which line each value has ended up, and pairs that line with the
 * value's location in the original document.
 */
function mapLinesToOriginalLocations(yamlText: string, document: TracedValue): ReadonlyMap<number, FileLine> {
  const locationsByLine = new Map<number, FileLine>()
  const recordLocations = (printedNode: TracedValue, originalNode: TracedValue | undefined): void => {
    if (originalNode) locationsByLine.set(printedNode.location.line, originalNode.location)
    for (const [key, printedChild] of listTracedChildren(printedNode)) {
      recordLocations(printedChild, getTracedValue(originalNode, [key]))
    }
  }
  const result = parseTracedYaml(yamlText, (line) => ({ file: '', line }))
  if (!result.ok) return locationsByLine
  for (const printedDocument of result.documents) recordLocations(printedDocument, document)
  return locationsByLine
}
