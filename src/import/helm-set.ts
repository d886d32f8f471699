import { t } from '../i18n/index.ts'
import { setOwnProperty, isObject, type Json, type JsonArray, type JsonObject } from '../core/text/json.ts'
import { mergeValues } from '../core/text/values/coalesce.ts'
import { describeExceededValueLimit } from '../core/text/values/yaml.ts'

// Parses and applies Helm's `--set` options and their variants, with the same results and errors as Helm.

/**
 * Helm's options for single values, in the order in which Helm applies them. Source: helm/helm,
 * pkg/cli/values.
 */
export const setOptionKindsInHelmOrder = ['json', 'auto', 'string', 'file', 'literal'] as const

/**
 * `auto` is plain `--set`, which infers the type. The others are `--set-json`, `--set-string`, `--set-file`
 * and `--set-literal`.
 */
export type SetOptionKind = (typeof setOptionKindsInHelmOrder)[number]

/** `--set TEXT` or one of its variants. */
export interface SetOption {
  readonly kind: SetOptionKind
  readonly text: string
}

type SetPath = readonly (string | number)[]

/** One of the settings in an option. With `--set-file`, the value is a file name, or a list of them. */
export interface SetAssignment {
  readonly pathSegments: SetPath
  readonly value: Json
}

/** The assignments up to the first syntax error, and a description of that error. */
export interface ParsedSet {
  readonly assignments: readonly SetAssignment[]
  readonly syntaxError: string | null
  /** A variable in the place of whole settings or of a list index. The option is read only up to there. */
  readonly unreadVariable?: string
}

/** Helm's own limit is 65536; a list of that length is a typo or an attack. */
const maxListIndex = 1000
/** Helm's own limit. */
const maxPathLength = 30
/** Limits the work. No real option has this many. */
const maxAssignments = 500
const maxShownJsonLength = 40

/**
 * Matches `0`, `42` or `-007`. It does not match `007`, because Helm keeps a text that starts with a zero as
 * a string.
 */
const integerPattern = /^(?:0|[-+]\d+|[1-9]\d*)$/
/** Matches a JSON string, number or keyword, exactly at `lastIndex`. */
const jsonScalarPattern = /\s*(?:"(?:\\.|[^"\\])*"|[^\s,"[\]{}]+)/y
/** Matches `${…}`, `{{…}}`, `${{…}}` or the `$(NAME)` of Make, exactly at `lastIndex`. */
const variablePattern = /\$?\{\{[^{}]*\}\}|\$\{[^{}]*\}|\$\([A-Z_]+\)/y
/** Like `jsonScalarPattern`, but a variable is a part of the scalar, whichever characters it contains. */
const scalarWithVariablesPattern = new RegExp(
  String.raw`"(?:${variablePattern.source}|\\.|[^"\\])*"?|(?:${variablePattern.source}|[^\s,:"[\]{}])+`,
  'y',
)
const leadingSeparatorPattern = /^\s*,?/

interface Reader {
  readonly text: string
  readonly kind: SetOptionKind
  readonly mayHaveVariables: boolean
  position: number
}

class SetSyntaxError extends Error {}
/** Its message is the variable. */
class UnreadVariableError extends Error {}

/**
 * Reads the text after `--set`, `--set-json` and so on: `a.b=1,c[0]={x,y}`. Source: helm/helm, pkg/strvals;
 * the tests contain what Helm 4.1 made of each text.
 * @param mayHaveVariables whether a shell or another tool fills in variables before Helm reads the text
 */
export function parseSetOption(
  text: string,
  kind: SetOptionKind = 'auto',
  { mayHaveVariables = false } = {},
): ParsedSet {
  const assignments: SetAssignment[] = []
  const reader: Reader = { text, kind, mayHaveVariables, position: 0 }
  try {
    const isWholeJsonObject =
      kind === 'json' && /^\s*\{/.test(text) && !(mayHaveVariables && matchVariable(reader))
    if (isWholeJsonObject) {
      const value = parseJson(text, reader)
      if (typeof value === 'string') throw new UnreadVariableError(value)
      return { assignments: [{ pathSegments: [], value }], syntaxError: null }
    }
    while (reader.position < text.length && assignments.length < maxAssignments) {
      const pathSegments = readPath(reader)
      const value = readValue(reader)
      assignments.push({ pathSegments, value })
    }
    const hasUnreadText = reader.position < text.length
    return { assignments, syntaxError: hasUnreadText ? t`there are too many settings` : null }
  } catch (error) {
    if (error instanceof UnreadVariableError)
      return { assignments, syntaxError: null, unreadVariable: error.message }
    if (!(error instanceof SetSyntaxError)) throw error
    return { assignments, syntaxError: error.message }
  }
}

/**
 * Reads up to one of the delimiters and consumes it. A backslash escapes the next character, except in
 * `--set-literal`.
 */
function readToDelimiter(
  reader: Reader,
  delimiters: string,
): { readonly text: string; readonly delimiter: string | null } {
  let text = ''
  for (; reader.position < reader.text.length; reader.position++) {
    const variable = reader.mayHaveVariables || delimiters.includes('.') ? matchVariable(reader) : ''
    if (variable !== '') {
      text += variable
      reader.position += variable.length - 1
      continue
    }
    const character = reader.text.charAt(reader.position)
    if (delimiters.includes(character)) {
      reader.position++
      return { text, delimiter: character }
    }
    const isEscapingBackslash = character === '\\' && reader.kind !== 'literal'
    if (isEscapingBackslash) reader.position++
    text += reader.text.charAt(reader.position)
  }
  return { text, delimiter: null }
}

/** Another tool fills in a variable such as `${var.distro}` before Helm splits the path at its dots. */
function matchVariable({ text, position }: Reader): string {
  variablePattern.lastIndex = position
  return variablePattern.exec(text)?.[0] ?? ''
}

/** Reads the keys and list indices up to `=`. For `a.b[0]=`, the result is `['a', 'b', 0]`. */
function readPath(reader: Reader): SetPath {
  const path: (string | number)[] = []
  // In `--set-literal`, a comma is an ordinary character.
  const delimiters = reader.kind === 'literal' ? '=[.' : '=[,.'
  let isAfterListIndex = false
  while (path.length < maxPathLength) {
    const { text, delimiter } = readToDelimiter(reader, delimiters)
    // In `a[0].b`, no key stands between the `]` and the next delimiter.
    const lacksValue = delimiter === null || delimiter === ','
    if (lacksValue) throwIfVariable(text, reader)
    if (isAfterListIndex) {
      if (text !== '') throw new SetSyntaxError(t`there is text after a list index`)
    } else {
      if (text === '') throw new SetSyntaxError(t`a key is empty`)
      path.push(text)
    }
    if (delimiter === '=') return path
    if (delimiter === '[') path.push(readListIndex(reader))
    else if (delimiter !== '.') throw new SetSyntaxError(t`${JSON.stringify(text)} has no value`)
    isAfterListIndex = delimiter === '['
  }
  throw new SetSyntaxError(t`the path is too long`)
}

function readListIndex(reader: Reader): number {
  const { text, delimiter } = readToDelimiter(reader, ']')
  throwIfVariable(text, reader)
  const isValidIndex = delimiter !== null && /^\d+$/.test(text) && Number(text) <= maxListIndex
  if (!isValidIndex) throw new SetSyntaxError(t`${JSON.stringify(text)} is not a list index`)
  return Number(text)
}

function throwIfVariable(text: string, { mayHaveVariables }: Reader): void {
  const variable = mayHaveVariables ? new RegExp(variablePattern.source).exec(text)?.[0] : undefined
  if (variable !== undefined) throw new UnreadVariableError(variable)
}

function readValue(reader: Reader): Json {
  const { text, kind, position: start } = reader
  if (kind === 'literal') {
    reader.position = text.length
    return text.slice(start)
  }
  if (kind === 'json') return readJson(reader)
  const isVariable = reader.mayHaveVariables && matchVariable(reader) !== ''
  if (text.charAt(start) === '{' && !isVariable) return readList(reader)
  return toTypedValue(readToDelimiter(reader, ',').text, kind)
}

/** Reads a list such as `{x,y}`, and the comma after it. */
function readList(reader: Reader): Json {
  skipCharacter(reader, '{')
  const items: Json[] = []
  for (;;) {
    const { text, delimiter } = readToDelimiter(reader, ',}')
    if (delimiter === null) throw new SetSyntaxError(t`a list does not end with }`)
    items.push(toTypedValue(text, reader.kind))
    if (delimiter === '}') break
  }
  skipCharacter(reader, ',')
  return items
}

function skipCharacter(reader: Reader, character: string): void {
  if (reader.text.charAt(reader.position) === character) reader.position++
}

/**
 * Only plain `--set` infers types. Numbers beyond JavaScript's safe range stay strings, which loses no
 * digits.
 */
function toTypedValue(text: string, kind: SetOptionKind): Json {
  if (kind !== 'auto') return text
  const lowercaseText = text.toLowerCase()
  if (lowercaseText === 'true' || lowercaseText === 'false') return lowercaseText === 'true'
  if (lowercaseText === 'null') return null
  if (!integerPattern.test(text)) return text
  const number = Number(text)
  // `|| 0` turns -0 into 0.
  return Number.isSafeInteger(number) ? number || 0 : text
}

/** Reads exactly one JSON value. Helm reads the next setting right after it, with or without a comma. */
function readJson(reader: Reader): Json {
  const { text, position: start } = reader
  const end = findJsonValueEnd(
    text,
    start,
    reader.mayHaveVariables ? scalarWithVariablesPattern : jsonScalarPattern,
  )
  const separator = leadingSeparatorPattern.exec(text.slice(end))?.[0] ?? ''
  reader.position = end + separator.length
  const jsonText = text.slice(start, end)
  return jsonText.trim() === '' ? null : parseJson(jsonText, reader)
}

/** Finds the end of the JSON value at `start` by counting its brackets. It does not validate the value. */
function findJsonValueEnd(text: string, start: number, scalarPattern: RegExp): number {
  let openBracketCount = 0
  let end = start
  while (end < text.length) {
    // A scalar is skipped as a whole, so that brackets inside strings do not count.
    scalarPattern.lastIndex = end
    const scalar = scalarPattern.exec(text)?.[0]
    if (scalar === undefined) {
      const character = text.charAt(end)
      if (character === ',' && openBracketCount === 0) return end
      if ('{['.includes(character)) openBracketCount++
      if ('}]'.includes(character)) openBracketCount--
      end++
    } else {
      end += scalar.length
    }
    const areBracketsClosed = openBracketCount <= 0
    if (areBracketsClosed && text.slice(start, end).trim() !== '') return end
  }
  return end
}

function parseJson(text: string, { mayHaveVariables }: Reader): Json {
  let value = tryParseJson(text)
  if (value === undefined && mayHaveVariables) value = parseJsonWithVariables(text)
  if (value === undefined)
    throw new SetSyntaxError(t`${JSON.stringify(text.slice(0, maxShownJsonLength))} is not valid JSON`)
  const exceededLimit = describeExceededValueLimit(value)
  if (exceededLimit !== null) throw new SetSyntaxError(exceededLimit)
  return value
}

function tryParseJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}

/**
 * Reads `{"a": ${A}}` as if the variable were in quotes. If variables supply whole entries, as in
 * `{${PAIRS}}`, the first one stands for the whole value. Returns undefined if the JSON is broken anyway.
 */
function parseJsonWithVariables(text: string): Json | undefined {
  const variables: string[] = []
  const replaceVariables = (replace: (word: string) => string): Json | undefined =>
    tryParseJson(
      text.replaceAll(new RegExp(scalarWithVariablesPattern.source, 'g'), (word) => {
        // A command can contain quotes.
        if (word.startsWith('"'))
          return word.replaceAll(new RegExp(variablePattern.source, 'g'), (variable) =>
            variable.replaceAll(/["\\]/g, ''),
          )
        if (!new RegExp(variablePattern.source).test(word)) return word
        variables.push(word)
        return replace(word)
      }),
    )
  const value = replaceVariables((word) => JSON.stringify(word))
  if (value !== undefined) return value
  const isValid = ['"":0', ''].some((entries) => replaceVariables(() => entries) !== undefined)
  return isValid ? variables[0] : undefined
}

/**
 * Sets one value as Helm does: creates missing parents and fills lists with nulls. Returns null if a parent
 * has another type than the path needs.
 */
export function applySetAssignment(
  values: JsonObject,
  { pathSegments, value }: SetAssignment,
): JsonObject | null {
  // Only `--set-json '{…}'` has no path.
  if (pathSegments.length === 0) return isObject(value) ? mergeValues(values, value) : null
  const newValues = setInNode(values, pathSegments, value)
  return isObject(newValues) ? newValues : null
}

/**
 * Returns a copy of the node with the value at a path. A type conflict gives undefined, because null is a
 * valid value.
 */
function setInNode(node: Json | undefined, path: SetPath, value: Json): Json | undefined {
  const [segment, ...innerPath] = path
  if (segment === undefined) return value
  return typeof segment === 'number'
    ? setInList(node, segment, innerPath, value)
    : setInMap(node, segment, innerPath, value)
}

function setInList(node: Json | undefined, index: number, innerPath: SetPath, value: Json): Json | undefined {
  if (node !== undefined && !Array.isArray(node)) return undefined
  const list: Json[] = [...((node ?? []) as JsonArray)]
  while (list.length < index) list.push(null)
  // Helm starts a new item instead of failing if the old one is null, or if the path needs a map there.
  const oldItem = list[index]
  const needsMap = typeof innerPath[0] === 'string'
  const shouldDiscardItem = oldItem === null || (needsMap && !isObject(oldItem))
  const newItem = setInNode(shouldDiscardItem ? undefined : oldItem, innerPath, value)
  if (newItem === undefined) return undefined
  list[index] = newItem
  return list
}

function setInMap(node: Json | undefined, key: string, innerPath: SetPath, value: Json): Json | undefined {
  if (node !== undefined && !isObject(node)) return undefined
  const map = { ...node }
  const oldChild = Object.hasOwn(map, key) ? map[key] : undefined
  const newChild = setInNode(oldChild, innerPath, value)
  if (newChild === undefined) return undefined
  setOwnProperty(map, key, newChild)
  return map
}
