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
import { findMarkerInValue, MarkedValue, type MarkerRegistry, removeMarkerCharacters } from './markers.ts'

// Adds markers to the data of a Go template, and removes them. A marker is an invisible character that stands
// for a line of the user's files. A scalar carries its marker in one of two ways:
// - A `MarkedValue` wraps the scalar and holds the marker.
// - The marker is a character inside a string that a template has printed.

/**
 * Wraps a scalar with its marker. A location without a file name has the empty marker, which needs no
 * wrapper.
 */
function wrapWithMarker(scalar: GoValue, marker: string): GoValue {
  return marker === '' ? scalar : new MarkedValue(scalar, marker)
}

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
   * Wraps a key of a map with the marker of the line that sets the key. A key that the template has added has
   * no such line, and gets the first marker in the key's value instead.
   */
  markKey(goMap: GoMap, key: GoValue): GoValue {
    if (typeof key !== 'string') return key
    const tracedEntry = this.tracedMapByGoMap.get(goMap)?.entries.get(key)
    const marker = tracedEntry
      ? this.markerRegistry.getValueLineMarker(tracedEntry.location)
      : findMarkerInValue(goMap[key])
    return wrapWithMarker(key, marker)
  }

  /**
   * Parses a YAML text that contains markers into template data with the same markers. Returns null if the
   * text is not a valid YAML map.
   */
  parseMarkedYaml(markedText: string): GoValue {
    // A scalar without a marker in the text gets a location without a file name, and so is not wrapped.
    const unknownLocation: FileLine = { file: '', line: 1 }
    const locateByMarker = this.markerRegistry.createLocator(markedText, unknownLocation)
    const result = parseTracedYaml(removeMarkerCharacters(markedText), locateByMarker)
    if (!result.ok) return null
    const [document] = result.documents
    return document?.kind === 'map' ? this.toMarkedData(document) : null
  }
}

/** Returns the scalar inside a `MarkedValue`, and any other value unchanged. */
export function removeWrapper(value: unknown): unknown {
  return value instanceof MarkedValue ? value.data : value
}

/** Removes the wrapper of a scalar, and the markers in its text. A list or map is returned unchanged. */
export function removeTopLevelMarkers(value: unknown): unknown {
  const unwrappedValue = removeWrapper(value)
  return typeof unwrappedValue === 'string' ? removeMarkerCharacters(unwrappedValue) : unwrappedValue
}

/** Removes all wrappers and markers from a value, at any depth. */
export function removeAllMarkers(markedValue: unknown): GoValue {
  const value = removeTopLevelMarkers(markedValue) as GoValue
  if (isGoList(value)) return value.map(removeAllMarkers)
  if (isGoMap(value))
    return createGoMap(Object.entries(value).map(([key, item]) => [key, removeAllMarkers(item)]))
  return value
}

/** Gives the same marker to each scalar in a value that is not wrapped yet. */
export function markAllScalars(value: GoValue, marker: string): GoValue {
  if (value === undefined || value === null) return value
  if (isGoList(value)) return value.map((item) => markAllScalars(item, marker))
  if (isGoMap(value)) {
    return createGoMap(Object.entries(value).map(([key, item]) => [key, markAllScalars(item, marker)]))
  }
  // A `GoObject` is either a scalar that is already wrapped, or a value with methods, such as a time.
  if (value instanceof GoObject) return value
  return new MarkedValue(value, marker)
}

interface LocationWithEndColumn extends FileLine {
  /** The column in which a scalar ends. Without it, the scalar reaches to the end of the line. */
  readonly endColumn?: number | undefined
}

/**
 * Parses a YAML text into nodes whose `location` is a `LocationWithEndColumn`. Returns undefined for invalid
 * YAML.
 */
function parseWithEndColumns(text: string): TracedValue | undefined {
  // The parser stores the result of this callback as the `location` of each node.
  const result = parseTracedYaml(text, (line, _startColumn, endColumn): LocationWithEndColumn => ({
    file: '',
    line,
    endColumn,
  }))
  return result.ok ? result.documents[0] : undefined
}

/**
 * Adds markers to `text`, which is `value` printed as YAML or JSON. The marker of each scalar is inserted
 * right after that scalar. For example, `[1, 2]` becomes `[1<marker of 1>, 2<marker of 2>]`.
 */
export function markSerializedValue(
  text: string,
  value: GoValue,
  findMarker: (scalar: GoValue) => string,
): string {
  const document = parseWithEndColumns(text)
  const lines = text.split('\n')
  const scalars = document ? listPrintedScalars(document, value) : []
  // The last scalar is marked first, so that the columns of the earlier scalars stay valid.
  for (const { node, scalar } of scalars.toReversed()) {
    const location: LocationWithEndColumn = node.location
    const lineIndex = location.line - 1
    const lineText = lines[lineIndex] ?? ''
    const endColumn = location.endColumn ?? lineText.length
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
