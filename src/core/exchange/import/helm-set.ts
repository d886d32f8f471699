import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonArray, type JsonObject } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { put } from '../../text/values/tree.ts'

/** Helm's options for single values, in the order in which Helm applies them. Source: helm/helm, pkg/cli/values. */
export const setKinds = ['json', 'auto', 'string', 'file', 'literal'] as const

/** `auto`: `--set`; the others: `--set-json`, `--set-string`, `--set-file` and `--set-literal`. */
export type SetKind = (typeof setKinds)[number]

/** `--set TEXT` or one of its variants. */
export interface SetOption {
  readonly kind: SetKind
  readonly text: string
}

type Steps = readonly (string | number)[]

/** One of the settings in an option. With `--set-file`, the value is a file name, or a list of them. */
export interface Assignment {
  readonly steps: Steps
  readonly value: Json
}

/** The settings up to the first mistake, and that mistake as Helm sees it. */
export interface ParsedSet {
  readonly assignments: readonly Assignment[]
  readonly problem: string | null
}

/** Helm's own limit is 65536; a list of that length is a typo or an attack. */
const maxIndex = 1000
/** Helm's own limit. */
const maxSteps = 30
/** More than any real option has. */
const maxAssignments = 500

interface Reader {
  readonly text: string
  readonly kind: SetKind
  at: number
}

class Mistake extends Error {}

/**
 * Reads the text after `--set`, `--set-json` and so on: `a.b=1,c[0]={x,y}`. Source: helm/helm, pkg/strvals; the tests contain what Helm
 * 4.1 made of each text.
 */
export function parseSet(text: string, kind: SetKind = 'auto'): ParsedSet {
  const assignments: Assignment[] = []
  const reader: Reader = { text, kind, at: 0 }
  try {
    if (kind === 'json' && /^\s*\{/.test(text)) {
      const value = parseJson(text)
      return { assignments: [{ steps: [], value }], problem: null }
    }
    while (reader.at < text.length && assignments.length < maxAssignments)
      assignments.push({ steps: readSteps(reader), value: readValue(reader) })
    return { assignments, problem: reader.at < text.length ? t`there are too many settings` : null }
  } catch (error) {
    if (!(error instanceof Mistake)) throw error
    return { assignments, problem: error.message }
  }
}

/** Reads up to one of the signs, which is consumed. A backslash escapes the next character, except in `--set-literal`. */
function readUntil(reader: Reader, signs: string): { readonly text: string; readonly sign: string | null } {
  let text = ''
  for (; reader.at < reader.text.length; reader.at++) {
    const letter = reader.text.charAt(reader.at)
    if (signs.includes(letter)) {
      reader.at++
      return { text, sign: letter }
    }
    text += letter === '\\' && reader.kind !== 'literal' ? reader.text.charAt(++reader.at) : letter
  }
  return { text, sign: null }
}

/** The keys and list indices up to `=`. */
function readSteps(reader: Reader): Steps {
  const steps: (string | number)[] = []
  const signs = reader.kind === 'literal' ? '=[.' : '=[,.'
  for (let isKey = true; steps.length < maxSteps;) {
    const { text, sign } = readUntil(reader, signs)
    if (isKey && text === '') throw new Mistake(t`a key is empty`)
    if (!isKey && text !== '') throw new Mistake(t`there is text after a list index`)
    if (isKey) steps.push(text)
    if (sign === '=') return steps
    if (sign === '[') steps.push(readIndex(reader))
    else if (sign !== '.') throw new Mistake(t`${JSON.stringify(text)} has no value`)
    isKey = sign === '.'
  }
  throw new Mistake(t`the path is too long`)
}

function readIndex(reader: Reader): number {
  const { text, sign } = readUntil(reader, ']')
  if (sign === null || !/^\d+$/.test(text) || Number(text) > maxIndex)
    throw new Mistake(t`${JSON.stringify(text)} is not a list index`)
  return Number(text)
}

function readValue(reader: Reader): Json {
  const { text, kind, at } = reader
  if (kind === 'literal') {
    reader.at = text.length
    return text.slice(at)
  }
  if (kind === 'json') return readJson(reader)
  if (text.charAt(at) !== '{') return typed(readUntil(reader, ',').text, kind)
  reader.at++
  const items: Json[] = []
  for (;;) {
    const { text: item, sign } = readUntil(reader, ',}')
    if (sign === null) throw new Mistake(t`a list does not end with }`)
    items.push(typed(item, kind))
    if (sign === ',') continue
    if (text.charAt(reader.at) === ',') reader.at++
    return items
  }
}

/** Only `--set` has types. Numbers beyond JavaScript's safe range stay strings, which loses no digits. */
function typed(text: string, kind: SetKind): Json {
  if (kind !== 'auto') return text
  const word = text.toLowerCase()
  if (word === 'true' || word === 'false') return word === 'true'
  if (word === 'null') return null
  const number = /^(?:0|[-+]\d+|[1-9]\d*)$/.test(text) ? Number(text) : NaN
  return Number.isSafeInteger(number) ? number || 0 : text
}

/** A JSON value up to its end: Helm reads the next setting right after it, with or without a comma. */
const jsonValue = /\s*(?:"(?:\\.|[^"\\])*"|[^\s,"[\]{}]+)/y

function readJson(reader: Reader): Json {
  const { text, at } = reader
  let depth = 0
  let end = at
  do {
    jsonValue.lastIndex = end
    const scalar = jsonValue.exec(text)?.[0]
    const sign = text.charAt(end)
    if (scalar === undefined && sign === '') break
    if (scalar === undefined) depth += '{['.includes(sign) ? 1 : '}]'.includes(sign) ? -1 : 0
    if (scalar === undefined && depth === 0 && sign === ',') break
    end += scalar?.length ?? 1
  } while (depth > 0 || text.slice(at, end).trim() === '')
  const found = text.slice(at, end)
  reader.at = end + (/^\s*,?/.exec(text.slice(end))?.[0].length ?? 0)
  return found.trim() === '' ? null : parseJson(found)
}

function parseJson(text: string): Json {
  try {
    return JSON.parse(text) as Json
  } catch {
    throw new Mistake(t`${JSON.stringify(text.slice(0, 40))} is not valid JSON`)
  }
}

/** Sets one value as Helm does: creates missing parents and fills lists with nulls. Null if a parent is of another type. */
export function applySet(values: JsonObject, { steps, value }: Assignment): JsonObject | null {
  if (steps.length === 0) return isObject(value) ? mergeValues(values, value) : null
  const changed = replaced(values, steps, value)
  return isObject(changed) ? changed : null
}

function replaced(node: Json | undefined, steps: Steps, value: Json): Json | undefined {
  const [step, ...rest] = steps
  if (step === undefined) return value
  if (typeof step === 'number') {
    if (node !== undefined && !Array.isArray(node)) return undefined
    const list: Json[] = [...((node ?? []) as JsonArray)]
    while (list.length < step) list.push(null)
    // Helm replaces an item that is not a map, but not other parents.
    const item = list[step] ?? undefined
    const inner = replaced(typeof rest[0] === 'string' && !isObject(item) ? undefined : item, rest, value)
    if (inner === undefined) return undefined
    list[step] = inner
    return list
  }
  if (node !== undefined && !isObject(node)) return undefined
  const map = { ...node }
  const inner = replaced(Object.hasOwn(map, step) ? map[step] : undefined, rest, value)
  if (inner === undefined) return undefined
  put(map, step, inner)
  return map
}
