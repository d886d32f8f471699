import {
  createGoMap,
  type GoMap,
  GoObject,
  type GoValue,
  isGoList,
  isGoMap,
} from '../../../core/text/go/template/value.ts'
import { parseTracedYaml } from '../read-traced.ts'
import type { FileLine, TracedMap, TracedValue } from '../traced.ts'
import { findMarkerInValue, MarkedValue, type MarkerRegistry, stripMarkers } from './markers.ts'

// Adds markers to the data of a Go template, and removes them. A marker is an invisible character that stands
// for a line of the user's files. A scalar carries it in one of two ways: in a `MarkedValue` that wraps the
// scalar, or inside a string that a template has printed.

/** A location without a file name gets no marker. */
const unknownLocation: FileLine = { file: '', line: 1 }

/** Stands for the end of a line, if the parser gives no column in which a scalar ends. */
const endOfLineColumn = Infinity

/** Converts traced values, which know their file and line, to template data that carries these as markers. */
export class MarkedValueFactory {
  private readonly markerRegistry: MarkerRegistry
  private readonly tracedMapByGoMap = new WeakMap<object, TracedMap>()

  constructor(markerRegistry: MarkerRegistry) {
    this.markerRegistry = markerRegistry
  }

  /** Converts a tree, and wraps each scalar except null in a `MarkedValue`. */
  toMarkedData(node: TracedValue): GoValue {
    if (node.kind === 'scalar') {
      if (node.value === null) return null
      return wrapWithMarker(node.value, this.markerRegistry.getValueLineMarker(node.location))
    }
    if (node.kind === 'list') return node.items.map((item) => this.toMarkedData(item))
    const goMap = createGoMap(
      [...node.entries].map(([key, value]) => [key, this.toMarkedData(value)] as const),
    )
    this.tracedMapByGoMap.set(goMap, node)
    return goMap
  }

  /**
   * Marks a key with the line of its entry. If the template has created the entry itself, the key gets the
   * first marker in its value.
   */
  markKey(goMap: GoMap, key: GoValue): GoValue {
    if (typeof key !== 'string') return key
    const tracedEntry = this.tracedMapByGoMap.get(goMap)?.entries.get(key)
    const marker = tracedEntry
      ? this.markerRegistry.getValueLineMarker(tracedEntry.location)
      : findMarkerInValue(goMap[key])
    return wrapWithMarker(key, marker)
  }

  /** Parses a YAML text with markers into marked data. Returns null if it is not a map. */
  parseMarkedYaml(markedText: string): GoValue {
    const locate = this.markerRegistry.createLocator(markedText, unknownLocation)
    const result = parseTracedYaml(stripMarkers(markedText), locate)
    if (!result.ok) return null
    const [document] = result.documents
    return document?.kind === 'map' ? this.toMarkedData(document) : null
  }
}

/** A scalar whose line is unknown has an empty marker, and needs no wrapper. */
function wrapWithMarker(scalar: GoValue, marker: string): GoValue {
  const isLineKnown = marker !== ''
  return isLineKnown ? new MarkedValue(scalar, marker) : scalar
}

/** Removes the wrapper of a scalar. Markers inside strings, lists and maps stay. */
export function unwrapMarkedValue(value: unknown): unknown {
  return value instanceof MarkedValue ? value.data : value
}

/** Removes the wrapper of a scalar, and the markers inside a string. Lists and maps keep their markers. */
export function unwrapAndStripMarkers(value: unknown): unknown {
  const unwrappedValue = unwrapMarkedValue(value)
  return typeof unwrappedValue === 'string' ? stripMarkers(unwrappedValue) : unwrappedValue
}

/** Removes all wrappers and markers from a value, at any depth. */
export function unmarkDeeply(markedValue: unknown): GoValue {
  const value = unwrapAndStripMarkers(markedValue) as GoValue
  if (isGoList(value)) return value.map(unmarkDeeply)
  if (isGoMap(value))
    return createGoMap(Object.entries(value).map(([key, item]) => [key, unmarkDeeply(item)]))
  return value
}

/** Gives each scalar in a value the same marker. */
export function markAllScalars(value: GoValue, marker: string): GoValue {
  if (value === undefined || value === null) return value
  if (isGoList(value)) return value.map((item) => markAllScalars(item, marker))
  if (isGoMap(value)) {
    return createGoMap(Object.entries(value).map(([key, item]) => [key, markAllScalars(item, marker)]))
  }
  return value instanceof GoObject ? value : new MarkedValue(value, marker)
}

/**
 * Takes the YAML or JSON text that was printed for a value, and inserts the marker of each scalar after that
 * scalar. For example, `a: 1` becomes `a: 1` followed by the marker of the number.
 */
export function markSerializedValue(
  text: string,
  value: GoValue,
  findMarker: (scalar: GoValue) => string,
): string {
  const { document, getEndColumn } = parseWithEndColumns(text)
  const lines = text.split('\n')
  const scalars = document ? listPrintedScalars(document, value) : []
  // The last scalar is marked first, so that the columns of the earlier scalars stay valid.
  for (const { node, scalar } of scalars.toReversed()) {
    const lineIndex = node.location.line - 1
    const lineText = lines[lineIndex] ?? ''
    const endColumn = Math.min(getEndColumn(node), lineText.length)
    lines[lineIndex] = lineText.slice(0, endColumn) + findMarker(scalar) + lineText.slice(endColumn)
  }
  return lines.join('\n')
}

/** Pairs each scalar in a value with the node that was printed for it, in the order of the text. */
function listPrintedScalars(
  node: TracedValue,
  value: GoValue,
): readonly { readonly node: TracedValue; readonly scalar: GoValue }[] {
  if (node.kind === 'list' && isGoList(value)) {
    return node.items.flatMap((child, index) => listPrintedScalars(child, value[index]))
  }
  if (node.kind === 'map' && isGoMap(value)) {
    return [...node.entries].flatMap(([key, child]) => listPrintedScalars(child, value[key]))
  }
  return [{ node, scalar: value }]
}

/** Parses a YAML text, and records the column in which each of its scalars ends. */
function parseWithEndColumns(text: string) {
  // A node has a `location` but no column. The parser asks the callback for the location of each node, so the
  // callback creates a new object each time, and records the column under that object.
  const endColumnByLocation = new Map<FileLine, number>()
  const result = parseTracedYaml(text, (line, _startColumn, endColumn = endOfLineColumn) => {
    const location = { file: '', line }
    endColumnByLocation.set(location, endColumn)
    return location
  })
  return {
    document: result.ok ? result.documents[0] : undefined,
    getEndColumn: (node: TracedValue): number => endColumnByLocation.get(node.location) ?? endOfLineColumn,
  }
}
