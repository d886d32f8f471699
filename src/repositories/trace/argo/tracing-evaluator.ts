import { compareUtf8Bytes } from '../../../core/text/go/print.ts'
import { Evaluator, type EvaluatorEnvironment } from '../../../core/text/go/template/evaluate.ts'
import {
  formatGoValue,
  type GoFunction,
  type GoMap,
  type GoValue,
  isGoList,
  isGoMap,
  type ParameterType,
} from '../../../core/text/go/template/value.ts'
import {
  markAllScalars,
  type MarkedValueFactory,
  markSerializedValue,
  removeAllMarkers,
  removeTopLevelMarkers,
  removeWrapper,
} from './marked-values.ts'
import {
  findMarkerInText,
  findMarkerInValue,
  hasMarker,
  MarkedValue,
  markLinesByOffset,
  markUnmarkedLines,
  removeMarkerCharacters,
} from './markers.ts'
import type { TextStatement } from '../../../core/text/go/template/syntax-tree.ts'

// Runs a Go template so that its output can be traced back to the user's files. Each value, and each line of
// the template, gets a "marker": an invisible character that stands for a file and line.
//
// A value can carry a marker in two ways:
// - As a "wrapper": a scalar is inside a `MarkedValue`, until it is printed.
// - As "marker characters": a printed text contains its markers.
//
// Markers would change the result of most template functions, such as `eq` or `len`. So we usually remove all
// markers from the arguments, and mark the result afterwards. Some functions get special treatment, so that
// the parts of their result keep markers of their own.

/** Returns the marker for the line on which an offset of the template is written. */
type TemplateMarkerLookup = (offset: number) => string

/** A call of a template function, with arguments that may be marked. */
interface FunctionCall {
  readonly name: string
  readonly args: readonly unknown[]
  /** Calls the real function with these or other arguments. */
  readonly invoke: (args: readonly unknown[]) => GoValue
}

/** The functions that search for a marker return this if they find none. */
const noMarker = ''

const toWordSet = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/))

function findLastArgumentMarker(args: readonly unknown[]): string {
  const markers = args.map((argument) => findMarkerInValue(argument as GoValue))
  return markers.findLast((marker) => marker !== noMarker) ?? noMarker
}

/**
 * Functions that never read the items of a list or map. For speed, we do not remove the markers from those
 * items.
 */
const shallowFunctions = toWordSet('empty kindIs kindOf len not typeIs typeIsLike typeOf')

/**
 * Makes the usual call: the function runs without markers, and its whole result gets the marker of the last
 * marked argument. The last argument is the piped one: in `.Values.name | trunc 63`, it is `.Values.name`.
 */
function callAndMarkResult({ name, args, invoke }: FunctionCall): GoValue {
  const marker = findLastArgumentMarker(args)
  const unmarkedArgs = shallowFunctions.has(name)
    ? args.map(removeTopLevelMarkers)
    : args.map(removeAllMarkers)
  const result = invoke(unmarkedArgs)
  return marker === noMarker ? result : markAllScalars(result, marker)
}

/** Functions that return their arguments, or parts of them, unchanged. */
const passThroughFunctions = toWordSet(
  `append coalesce compact concat deepCopy default dict first get initial last list merge mergeOverwrite omit pick pluck prepend push
  required rest reverse set slice ternary tuple unset values`,
)

/**
 * Calls a pass-through function, such as `default`. The arguments keep their wrappers, so the result has
 * these wrappers too. We remove the wrapper only if a parameter needs a certain type, such as the string key
 * of `set`.
 */
function callPassThrough({ args, invoke }: FunctionCall, goFunction: GoFunction): GoValue {
  const acceptedArgs = args.map((argument, index) => {
    const parameterType = goFunction.parameters[index] ?? goFunction.restParameterType ?? 'any'
    return parameterType === 'any' ? argument : removeWrapper(argument)
  })
  return invoke(acceptedArgs)
}

/** Functions that look up keys in a list or map. The item that they find has its own marker. */
const lookupFunctions = toWordSet('dig index')
/** Functions that keep the lines of the text in their last argument, and so its marker characters. */
const layoutFunctions = toWordSet('indent nindent replace trim trimAll trimPrefix trimSuffix')

/** Removes the wrapper of each argument before the call. The markers inside texts, lists and maps stay. */
function callWithoutWrappers({ args, invoke }: FunctionCall): GoValue {
  return invoke(args.map(removeWrapper))
}

/**
 * Calls `include` or `tpl`. An output of one line, such as a name, is treated as a scalar and gets a wrapper.
 * In a longer output, each line keeps its own marker.
 */
function callNestedTemplate(call: FunctionCall): GoValue {
  const argumentMarker = findLastArgumentMarker(call.args)
  const output = formatGoValue(callWithoutWrappers(call))
  const isSingleLine = !output.trim().includes('\n')
  if (isSingleLine) {
    const outputMarker = findMarkerInText(output)
    return new MarkedValue(
      removeMarkerCharacters(output),
      outputMarker === noMarker ? argumentMarker : outputMarker,
    )
  }
  // The template of `tpl` comes from the values, so its literal lines have no markers yet.
  if (call.name === 'tpl' && argumentMarker !== noMarker) return markUnmarkedLines(output, argumentMarker)
  return output
}

/** Sorts a list here instead of in the real function, so that each item keeps its own marker. */
function callSortAlpha(call: FunctionCall): GoValue {
  const [list] = call.args as readonly GoValue[]
  if (!isGoList(list)) return callAndMarkResult(call)
  return list.toSorted((a, b) => compareUtf8Bytes(formatGoValue(a), formatGoValue(b)))
}

/** Matches `toYaml`, `toJson`, `toPrettyJson` and the like. */
const serializerNamePattern = /^to(?:Yaml|\w*Json)$/

/**
 * A template evaluator that carries markers through the template's functions and into its output, without
 * changing their results otherwise.
 */
export class TracingEvaluator extends Evaluator {
  private readonly valueFactory: MarkedValueFactory
  /** Null if the template is not a file, such as a string of the values that `tpl` renders. */
  private readonly getMarkerAtOffset: TemplateMarkerLookup | null

  constructor(
    environment: EvaluatorEnvironment,
    data: GoValue,
    valueFactory: MarkedValueFactory,
    getMarkerAtOffset: TemplateMarkerLookup | null,
  ) {
    super(environment, data)
    this.valueFactory = valueFactory
    this.getMarkerAtOffset = getMarkerAtOffset
  }

  /** Marks each line of the literal text between the template's "actions", its `{{ … }}` parts. */
  protected override renderTextStatement({ text, offset: textStart }: TextStatement): string {
    const { getMarkerAtOffset } = this
    if (!getMarkerAtOffset) return text
    return markLinesByOffset(text, (offsetInText) => getMarkerAtOffset(textStart + offsetInText))
  }

  /** Appends the marker of a value to the text that an action prints for it. */
  protected override formatActionValue(value: GoValue): string {
    if (!(value instanceof MarkedValue)) return super.formatActionValue(value)
    return markUnmarkedLines(formatGoValue(value.data), value.marker)
  }

  /** Marks the keys of a map in a `range` loop. */
  protected override listRangeEntries(collection: GoValue): readonly (readonly [GoValue, GoValue])[] {
    const entries = super.listRangeEntries(collection)
    if (!isGoMap(collection)) return entries
    return entries.map(([key, item]) => [this.valueFactory.markKey(collection, key), item])
  }

  /** Keeps the marker of an argument while it is converted to the type of its parameter. */
  protected override convertToParameterType(value: GoValue, type: ParameterType): unknown {
    if (!(value instanceof MarkedValue) || type === 'any') return super.convertToParameterType(value, type)
    return new MarkedValue(super.convertToParameterType(value.data, type) as GoValue, value.marker)
  }

  /** Calls a template function in the way that preserves the most markers. */
  protected override applyGoFunction(
    functionName: string,
    goFunction: GoFunction,
    args: readonly unknown[],
  ): GoValue {
    const name = removeMustPrefix(functionName)
    const call: FunctionCall = { name, args, invoke: (newArgs) => goFunction.call(newArgs, this.environment) }
    if (passThroughFunctions.has(name)) return callPassThrough(call, goFunction)
    if (lookupFunctions.has(name)) return callWithoutWrappers(call)
    if (layoutFunctions.has(name) && isMarkedText(args.at(-1))) return callWithoutWrappers(call)
    if (name === 'include' || name === 'tpl') return callNestedTemplate(call)
    if (name === 'keys') return this.listMarkedKeys(args as readonly GoMap[])
    if (name === 'sortAlpha') return callSortAlpha(call)
    if (name === 'fromYaml') return this.callFromYaml(call)
    if (serializerNamePattern.test(name)) return this.callSerializer(call)
    return callAndMarkResult(call)
  }

  /** Replaces `keys`, so that each key gets the marker of its own entry. */
  private listMarkedKeys(maps: readonly GoMap[]): GoValue {
    return maps.flatMap((map) => {
      const sortedKeys = Object.keys(map).toSorted(compareUtf8Bytes)
      return sortedKeys.map((key) => this.valueFactory.markKey(map, key))
    })
  }

  /**
   * Parses YAML so that each scalar keeps the marker that it has in the text. If the text is not a valid YAML
   * map, the real `fromYaml` handles it.
   */
  private callFromYaml(call: FunctionCall): GoValue {
    const [text] = call.args
    if (!isMarkedText(text)) return callAndMarkResult(call)
    return this.valueFactory.parseMarkedYaml(text) ?? call.invoke([removeMarkerCharacters(text)])
  }

  /**
   * Prints a list or map as YAML or JSON, with a marker behind each scalar. A scalar without a marker was
   * written in the template itself, so it gets the marker of the current action.
   */
  private callSerializer(call: FunctionCall): GoValue {
    const [value] = call.args as readonly GoValue[]
    if (!isGoList(value) && !isGoMap(value)) return callAndMarkResult(call)
    const text = formatGoValue(call.invoke([removeAllMarkers(value)]))
    return markSerializedValue(text, value, (scalar) => {
      const ownMarker = findMarkerInValue(scalar)
      return ownMarker === noMarker ? this.getActionMarker() : ownMarker
    })
  }

  private getActionMarker(): string {
    const actionOffset = this.environment.statementOffset
    return this.getMarkerAtOffset?.(actionOffset) ?? noMarker
  }
}

/** Turns `mustMerge` into `merge`, because both treat markers alike. */
function removeMustPrefix(functionName: string): string {
  return functionName.replace(/^must([A-Z])/, (_, firstLetter: string) => firstLetter.toLowerCase())
}

function isMarkedText(value: unknown): value is string {
  return typeof value === 'string' && hasMarker(value)
}
