import { compareUtf8Bytes } from '../../../core/text/go/print.ts'
import { Evaluator, type Environment } from '../../../core/text/go/template/evaluate.ts'
import {
  formatGoValue,
  type GoFunction,
  type GoMap,
  type GoValue,
  GoObject,
  isGoList,
  isGoMap,
  createGoMap,
  type ParameterType,
} from '../../../core/text/go/template/value.ts'
import { parseTracedYaml } from '../read-traced.ts'
import type { FileLine, TracedValue, TracedMap } from '../traced.ts'
import {
  findFirstMarker,
  hasMarker,
  markLines,
  MarkedValue,
  type Markers,
  markTemplateText,
  stripMarkers,
} from './markers.ts'
import type { TextStatement } from '../../../core/text/go/template/syntax-tree.ts'

// Runs a Go template so that its output can be traced back to the user's files. Each value, and each line of
// the template, gets a "marker": an invisible character that stands for a file and line. The work here is to
// carry the markers through template functions without changing their results.

const toWordSet = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

/** Functions that return their arguments, or parts of them, unchanged. */
const passThroughFunctions = toWordSet(
  `append coalesce compact concat deepCopy default dict first get initial last list merge mergeOverwrite omit pick pluck prepend push
  required rest reverse set slice ternary tuple unset values`,
)
/** Functions that find a part of their first argument. */
const lookupFunctions = toWordSet('dig index')
/** Functions that keep the lines of a text. */
const layoutFunctions = toWordSet('indent nindent replace trim trimAll trimPrefix trimSuffix')
/** Functions that do not look into lists and maps. */
const shallowFunctions = toWordSet('empty kindIs kindOf len not typeIs typeIsLike typeOf')

/**
 * A template evaluator that adds a marker to the output for each value and each line of the template. It
 * overrides the hooks of `Evaluator`: for the template's own text (`writtenText`), for a value that is
 * `printed`, for the `entries` of a `range`, to `convert` an argument, and for the `result` of a function.
 */
export class TracingEvaluator extends Evaluator {
  private readonly values: MarkedValues
  private readonly markerAt: ((offset: number) => string) | null

  /**
   * @param markerAt returns the marker for an offset in the template; null for a template that comes from the
   *   values
   */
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

  protected override writtenText({ text, offset: at }: TextStatement): string {
    const { markerAt } = this
    return markerAt ? markTemplateText(text, (offset) => markerAt(at + offset)) : text
  }

  protected override printed(value: GoValue): string {
    return value instanceof MarkedValue
      ? markLines(formatGoValue(value.data), value.marker)
      : super.printed(value)
  }

  protected override entries(value: GoValue): readonly (readonly [GoValue, GoValue])[] {
    const entries = super.entries(value)
    return isGoMap(value) ? entries.map(([key, item]) => [this.values.markKey(value, key), item]) : entries
  }

  protected override convert(value: GoValue, type: ParameterType): unknown {
    return value instanceof MarkedValue && type !== 'any'
      ? new MarkedValue(super.convert(value.data, type) as GoValue, value.marker)
      : super.convert(value, type)
  }

  protected override result(functionName: string, goFunction: GoFunction, args: readonly unknown[]): GoValue {
    // `mustMerge` is treated like `merge`.
    const name = functionName.replace(/^must([A-Z])/, (_, letter: string) => letter.toLowerCase())
    const { markers } = this.values
    const call = (values: readonly unknown[]): GoValue => goFunction.call(values, this.environment)
    const [firstArgument] = args as readonly GoValue[]
    const getParameterType = (index: number): ParameterType =>
      goFunction.parameters[index] ?? goFunction.restParameterType ?? 'any'
    if (passThroughFunctions.has(name))
      return call(args.map((arg, index) => (getParameterType(index) === 'any' ? arg : unwrap(arg))))
    if (lookupFunctions.has(name)) return call(args.map(unwrap))
    if (name === 'keys') return (args as GoMap[]).flatMap((map) => listMarkedKeys(map, this.values))
    if (name === 'sortAlpha' && isGoList(firstArgument))
      return firstArgument.toSorted((a, b) => compareUtf8Bytes(formatGoValue(a), formatGoValue(b)))
    if (/^to(?:Yaml|\w*Json)$/.test(name) && (isGoList(firstArgument) || isGoMap(firstArgument)))
      return markSerializedValue(
        formatGoValue(call([stripAllMarkers(firstArgument)])),
        firstArgument,
        (scalar) => findFirstMarker(scalar, markers) || this.getActionMarker(),
      )
    if (name === 'fromYaml' && typeof firstArgument === 'string' && hasMarker(firstArgument))
      return this.values.parse(firstArgument) ?? call([stripMarkers(firstArgument)])
    const text = args.at(-1)
    if (layoutFunctions.has(name) && typeof text === 'string' && hasMarker(text))
      return call(args.map(unwrap))
    // The result of any other function gets the marker of its last marked argument.
    const marker = args.map((arg) => findFirstMarker(arg as GoValue, markers)).findLast(Boolean) ?? ''
    if (name === 'include' || name === 'tpl')
      return this.markIncludedOutput(formatGoValue(call(args.map(unwrap))), name, marker)
    const result = call(
      args.map((arg) => (shallowFunctions.has(name) ? stripIfString(unwrap(arg)) : stripAllMarkers(arg))),
    )
    return marker ? markAllScalars(result, marker) : result
  }

  /** Returns the marker of the current template action, for literal values in it. */
  private getActionMarker(): string {
    return this.markerAt?.(this.environment.at) ?? ''
  }

  /**
   * Marks the output of `include` or `tpl`. A single line becomes one marked value, and several lines keep
   * their own markers.
   */
  private markIncludedOutput(output: string, name: string, marker: string): GoValue {
    if (!output.trim().includes('\n'))
      return new MarkedValue(stripMarkers(output), this.values.markers.pickMarker(output) || marker)
    return name === 'tpl' && marker ? markLines(output, marker) : output
  }
}

/** Converts traced values to template values whose scalars carry the markers of their lines. */
export class MarkedValues {
  readonly markers: Markers
  private readonly tracedMaps = new WeakMap<object, TracedMap>()

  constructor(markers: Markers) {
    this.markers = markers
  }

  mark(node: TracedValue): GoValue {
    if (node.kind === 'scalar') {
      const marker = node.value === null ? '' : this.markers.getMarker(node.location, 'value')
      return marker ? new MarkedValue(node.value, marker) : node.value
    }
    if (node.kind === 'list') return node.items.map((item) => this.mark(item))
    const map = createGoMap([...node.entries].map(([key, value]) => [key, this.mark(value)] as const))
    this.tracedMaps.set(map, node)
    return map
  }

  /** Marks the key of a map with its own line, or else with that of the first value below it. */
  markKey(map: GoMap, key: GoValue): GoValue {
    if (typeof key !== 'string') return key
    const entry = this.tracedMaps.get(map)?.entries.get(key)
    const marker = entry
      ? this.markers.getMarker(entry.location, 'value')
      : findFirstMarker(map[key], this.markers)
    return marker ? new MarkedValue(key, marker) : key
  }

  /** Parses a YAML text that has markers. Returns null if it is not a map. */
  parse(text: string): GoValue {
    const result = parseTracedYaml(
      stripMarkers(text),
      this.markers.createLocator(text, { file: '', line: 1 }),
    )
    const [document] = result.ok ? result.documents : []
    return document?.kind === 'map' ? this.mark(document) : null
  }
}

const listMarkedKeys = (map: GoMap, values: MarkedValues): readonly GoValue[] =>
  Object.keys(map)
    .toSorted(compareUtf8Bytes)
    .map((key) => values.markKey(map, key))

const unwrap = (value: unknown): unknown => (value instanceof MarkedValue ? value.data : value)
const stripIfString = (value: unknown): unknown => (typeof value === 'string' ? stripMarkers(value) : value)

/** Removes the markers from a value, at any depth. */
function stripAllMarkers(raw: unknown): GoValue {
  const value = unwrap(raw) as GoValue
  if (typeof value === 'string') return stripMarkers(value)
  if (isGoList(value)) return value.map(stripAllMarkers)
  return isGoMap(value)
    ? createGoMap(Object.entries(value).map(([key, item]) => [key, stripAllMarkers(item)]))
    : value
}

/** Gives each scalar in a value the same marker. */
function markAllScalars(value: GoValue, marker: string): GoValue {
  if (value === undefined || value === null) return value
  if (isGoList(value)) return value.map((item) => markAllScalars(item, marker))
  if (isGoMap(value))
    return createGoMap(Object.entries(value).map(([key, item]) => [key, markAllScalars(item, marker)]))
  return value instanceof GoObject ? value : new MarkedValue(value, marker)
}

/** Adds the marker of each scalar to the YAML or JSON of a value. */
function markSerializedValue(text: string, value: GoValue, findMarker: (scalar: GoValue) => string): string {
  // The text is parsed to find where each scalar ends. Each gets its own `place` object, which serves as its
  // key.
  const endColumns = new Map<FileLine, number>()
  const result = parseTracedYaml(text, (line, _, end = Infinity) => {
    const place = { file: '', line }
    endColumns.set(place, end)
    return place
  })
  const lines = text.split('\n')
  const markNode = (node: TracedValue, item: GoValue): void => {
    // Children are marked from the end, so that the columns of the earlier ones stay valid.
    if (node.kind === 'list' && isGoList(item))
      for (const [index, child] of [...node.items.entries()].toReversed()) markNode(child, item[index])
    else if (node.kind === 'map' && isGoMap(item))
      for (const [key, child] of [...node.entries].toReversed()) markNode(child, item[key])
    else {
      const line = lines[node.location.line - 1] ?? ''
      const end = Math.min(endColumns.get(node.location) ?? Infinity, line.length)
      lines[node.location.line - 1] = line.slice(0, end) + findMarker(item) + line.slice(end)
    }
  }
  const [document] = result.ok ? result.documents : []
  if (document) markNode(document, value)
  return lines.join('\n')
}
