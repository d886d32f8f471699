import { compareText } from '../../../core/text/go/print.ts'
import { Evaluator, type Environment } from '../../../core/text/go/template/evaluate.ts'
import type { WrittenText } from '../../../core/text/go/template/parser.ts'
import {
  formatValue,
  type GoFunction,
  type GoMap,
  type GoValue,
  GoObject,
  isList,
  isMap,
  mapOf,
  type ParameterType,
} from '../../../core/text/go/template/value.ts'
import { readTracedText } from '../read-traced.ts'
import type { FileLine, Traced, TracedMap } from '../traced.ts'
import {
  firstMarker,
  hasMarker,
  markLines,
  MarkedValue,
  type Markers,
  markWritten,
  withoutMarkers,
} from './markers.ts'

const words = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

/** Functions that return arguments, or parts of them, as they are. */
const passing = words(
  `append coalesce compact concat deepCopy default dict first get initial last list merge mergeOverwrite omit pick pluck prepend push
  required rest reverse set slice ternary tuple unset values`,
)
/** Functions that find a part of their first argument. */
const finding = words('dig index')
/** Functions that keep the lines of a text. */
const layout = words('indent nindent replace trim trimAll trimPrefix trimSuffix')
/** Functions that do not look into lists and maps. */
const shallow = words('empty kindIs kindOf len not typeIs typeIsLike typeOf')

/** Adds a marker to the output for each value and each line of a template, so that their places are known. */
export class TracingEvaluator extends Evaluator {
  private readonly values: MarkedValues
  private readonly markerAt: ((offset: number) => string) | null

  /** @param markerAt the marker of an offset in the template; null for a template in the values */
  constructor(
    environment: Environment,
    data: GoValue,
    values: MarkedValues,
    markerAt: ((offset: number) => string) | null,
  ) {
    super(environment, data)
    this.values = values
    this.markerAt = markerAt
  }

  protected override writtenText({ text, at }: WrittenText): string {
    const { markerAt } = this
    return markerAt ? markWritten(text, (offset) => markerAt(at + offset)) : text
  }

  protected override printed(value: GoValue): string {
    return value instanceof MarkedValue
      ? markLines(formatValue(value.data), value.marker)
      : super.printed(value)
  }

  protected override entries(value: GoValue): readonly (readonly [GoValue, GoValue])[] {
    const entries = super.entries(value)
    return isMap(value) ? entries.map(([key, item]) => [this.values.key(value, key), item]) : entries
  }

  protected override convert(value: GoValue, type: ParameterType): unknown {
    return value instanceof MarkedValue && type !== 'any'
      ? new MarkedValue(super.convert(value.data, type) as GoValue, value.marker)
      : super.convert(value, type)
  }

  protected override result(input: string, called: GoFunction, args: readonly unknown[]): GoValue {
    const name = input.replace(/^must([A-Z])/, (_, letter: string) => letter.toLowerCase())
    const { markers } = this.values
    const call = (values: readonly unknown[]): GoValue => called.call(values, this.environment)
    const [first] = args as readonly GoValue[]
    const typeOf = (index: number): ParameterType => called.parameters[index] ?? called.rest ?? 'any'
    if (passing.has(name)) return call(args.map((arg, index) => (typeOf(index) === 'any' ? arg : bare(arg))))
    if (finding.has(name)) return call(args.map(bare))
    if (name === 'keys') return (args as GoMap[]).flatMap((map) => keysOf(map, this.values))
    if (name === 'sortAlpha' && isList(first))
      return first.toSorted((a, b) => compareText(formatValue(a), formatValue(b)))
    if (/^to(?:Yaml|\w*Json)$/.test(name) && (isList(first) || isMap(first)))
      return markedText(
        formatValue(call([unmarked(first)])),
        first,
        (scalar) => firstMarker(scalar, markers) || this.ownMarker(),
      )
    if (name === 'fromYaml' && typeof first === 'string' && hasMarker(first))
      return this.values.read(first) ?? call([withoutMarkers(first)])
    const text = args.at(-1)
    if (layout.has(name) && typeof text === 'string' && hasMarker(text)) return call(args.map(bare))
    const marker = args.map((arg) => firstMarker(arg as GoValue, markers)).findLast(Boolean) ?? ''
    if (name === 'include' || name === 'tpl')
      return this.outputOf(formatValue(call(args.map(bare))), name, marker)
    const result = call(args.map((arg) => (shallow.has(name) ? withoutText(bare(arg)) : unmarked(arg))))
    return marker ? withMarker(result, marker) : result
  }

  /** The marker of the current action, for values that it contains itself. */
  private ownMarker(): string {
    return this.markerAt?.(this.environment.at) ?? ''
  }

  /** The output of another template: a single value, or lines with their own markers. */
  private outputOf(output: string, name: string, marker: string): GoValue {
    if (!output.trim().includes('\n'))
      return new MarkedValue(withoutMarkers(output), this.values.markers.deciding(output) || marker)
    return name === 'tpl' && marker ? markLines(output, marker) : output
  }
}

/** Values for templates whose scalars have the markers of their lines. */
export class MarkedValues {
  readonly markers: Markers
  private readonly written = new WeakMap<object, TracedMap>()

  constructor(markers: Markers) {
    this.markers = markers
  }

  of(node: Traced): GoValue {
    if (node.kind === 'scalar') {
      const marker = node.value === null ? '' : this.markers.of(node.at, 'value')
      return marker ? new MarkedValue(node.value, marker) : node.value
    }
    if (node.kind === 'list') return node.items.map((item) => this.of(item))
    const map = mapOf([...node.entries].map(([key, value]) => [key, this.of(value)] as const))
    this.written.set(map, node)
    return map
  }

  /** The key of a map, with the marker of its own line, or else of the first value below it. */
  key(map: GoMap, key: GoValue): GoValue {
    if (typeof key !== 'string') return key
    const entry = this.written.get(map)?.entries.get(key)
    const marker = entry ? this.markers.of(entry.at, 'value') : firstMarker(map[key], this.markers)
    return marker ? new MarkedValue(key, marker) : key
  }

  /** The map in a YAML text with markers; null if it has none. */
  read(text: string): GoValue {
    const read = readTracedText(withoutMarkers(text), this.markers.placesIn(text, { file: '', line: 1 }))
    const [document] = read.ok ? read.documents : []
    return document?.kind === 'map' ? this.of(document) : null
  }
}

const keysOf = (map: GoMap, values: MarkedValues): readonly GoValue[] =>
  Object.keys(map)
    .toSorted(compareText)
    .map((key) => values.key(map, key))

const bare = (value: unknown): unknown => (value instanceof MarkedValue ? value.data : value)
const withoutText = (value: unknown): unknown => (typeof value === 'string' ? withoutMarkers(value) : value)

/** A value without any markers. */
function unmarked(raw: unknown): GoValue {
  const value = bare(raw) as GoValue
  if (typeof value === 'string') return withoutMarkers(value)
  if (isList(value)) return value.map(unmarked)
  return isMap(value) ? mapOf(Object.entries(value).map(([key, item]) => [key, unmarked(item)])) : value
}

/** A value in which each scalar has the same marker. */
function withMarker(value: GoValue, marker: string): GoValue {
  if (value === undefined || value === null) return value
  if (isList(value)) return value.map((item) => withMarker(item, marker))
  if (isMap(value)) return mapOf(Object.entries(value).map(([key, item]) => [key, withMarker(item, marker)]))
  return value instanceof GoObject ? value : new MarkedValue(value, marker)
}

/** Adds the marker of each scalar to the YAML or JSON of a value. */
function markedText(text: string, value: GoValue, markerOf: (scalar: GoValue) => string): string {
  const ends = new Map<FileLine, number>()
  const read = readTracedText(text, (line, _, end = Infinity) => {
    const place = { file: '', line }
    ends.set(place, end)
    return place
  })
  const lines = text.split('\n')
  const add = (node: Traced, item: GoValue): void => {
    // From the end, so that the columns before it stay the same.
    if (node.kind === 'list' && isList(item))
      for (const [index, one] of [...node.items.entries()].toReversed()) add(one, item[index])
    else if (node.kind === 'map' && isMap(item))
      for (const [key, one] of [...node.entries].toReversed()) add(one, item[key])
    else {
      const line = lines[node.at.line - 1] ?? ''
      const end = Math.min(ends.get(node.at) ?? Infinity, line.length)
      lines[node.at.line - 1] = line.slice(0, end) + markerOf(item) + line.slice(end)
    }
  }
  const [document] = read.ok ? read.documents : []
  if (document) add(document, value)
  return lines.join('\n')
}
