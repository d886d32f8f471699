import { indentOf } from '../../text/basics.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { get, put } from '../../text/values/tree.ts'

/** A heredoc (`<<YAML`) and its place: the offset of its first line, and the indentation removed from each line. */
export interface Heredoc {
  readonly text: string
  readonly start: number
  readonly indent: number
}

/** The body of a block: its arguments, and nested blocks, of which several may have the same name. */
export interface Body {
  readonly attributes: JsonObject
  readonly blocks: readonly HclBlock[]
}

export interface HclBlock {
  readonly name: string
  /** The last one: `set` in `dynamic "set" {`. */
  readonly label: string | null
  readonly body: Body
}

interface Reader {
  readonly text: string
  at: number
  readonly heredocs: Heredoc[]
}

/** Deeper than in any real file. */
const maxDepth = 50

/**
 * Reads the body of an HCL block, starting after its brace. Expressions that only Terraform can evaluate (`var.size`, `file("a.yaml")`)
 * become strings `${...}`; `yamlencode` and `jsonencode` return their argument. Null if the text is not HCL. Source: HCL native syntax
 * specification.
 */
export function readBody(
  text: string,
  at: number,
): { readonly body: Body; readonly heredocs: readonly Heredoc[]; readonly end: number } | null {
  const reader: Reader = { text, at, heredocs: [] }
  const body = bodyAt(reader, 0)
  return body && { body, heredocs: reader.heredocs, end: reader.at }
}

/** The offsets of the key and the end of each entry, for the maps and bodies that were read. */
const entryOffsets = new WeakMap<JsonObject, ReadonlyMap<string, readonly [start: number, end: number]>>()

/** A map with other values at the same places. */
export function mapAttributes(from: JsonObject, change: (value: Json) => Json): JsonObject {
  const changed = Object.fromEntries(Object.entries(from).map(([key, value]) => [key, change(value)]))
  entryOffsets.set(changed, entryOffsets.get(from) ?? new Map())
  return changed
}

/** The place of the entry at a path in a map that `readBody` returned, or of its nearest ancestor; null if there is none. */
export function entryAt(root: JsonObject, path: Path) {
  for (let depth = path.length; depth > 0; depth--) {
    const parent = get(root, path.slice(0, depth - 1))
    const offsets = isObject(parent) ? entryOffsets.get(parent)?.get(path[depth - 1] ?? '') : undefined
    if (offsets) return { offsets, depth }
  }
  return null
}

/** The text with spaces instead of comments over several lines, in which resources are switched off. */
export const withoutHclComments = (text: string): string =>
  text.replaceAll(/^[ \t]*\/\*[\s\S]*?(?:\*\/|$(?![\s\S]))/gm, (comment) => comment.replaceAll(/./g, ' '))

const space = /(?:\s|#[^\n]*|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y
const attributeName = /[A-Za-z_][\w-]*/y
const blockLabel = /\s*"[^"\n]*"/y
const number = /-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?/y

/** Matches a pattern at the reader's position and moves past the match. */
function take(reader: Reader, pattern: RegExp): string | null {
  pattern.lastIndex = reader.at
  const found = pattern.exec(reader.text)?.[0] ?? null
  if (found !== null) reader.at += found.length
  return found
}

function takeSign(reader: Reader, signs: string): boolean {
  take(reader, space)
  const isThere = signs.includes(reader.text.charAt(reader.at) || '\0')
  if (isThere) reader.at++
  return isThere
}

function bodyAt(reader: Reader, depth: number): Body | null {
  const attributes: Record<string, Json> = {}
  const blocks: HclBlock[] = []
  const offsets = new Map<string, readonly [number, number]>()
  entryOffsets.set(attributes, offsets)
  if (depth === maxDepth) return null
  while (!takeSign(reader, '}')) {
    const start = reader.at
    const key = take(reader, attributeName)
    if (key === null) return null
    if (takeSign(reader, '=')) {
      const value = expression(reader, depth + 1)
      if (value === undefined) return null
      put(attributes, key, value)
      offsets.set(key, [start, reader.at])
      continue
    }
    let label: string | null = null
    for (let next = take(reader, blockLabel); next !== null; next = take(reader, blockLabel))
      label = next.trim().slice(1, -1)
    const body = takeSign(reader, '{') ? bodyAt(reader, depth + 1) : null
    if (!body) return null
    blocks.push({ name: key, label, body })
  }
  return { attributes, blocks }
}

/** Undefined if there is none. */
function expression(reader: Reader, depth: number): Json | undefined {
  take(reader, space)
  const start = reader.at
  const value = depth < maxDepth ? simple(reader, depth) : undefined
  // A complete expression is followed by the next one or by the end of its parent.
  if (
    value !== undefined &&
    /^[ \t]*(?:[\r\n,\]})#]|\/\/|\/\*|$)/.test(reader.text.slice(reader.at, reader.at + 80))
  )
    return value
  reader.at = start
  const source = sourceOf(reader)
  return source === '' ? undefined : `\${${source}}`
}

function simple(reader: Reader, depth: number): Json | undefined {
  const { text, at } = reader
  const sign = text.charAt(at)
  if (sign === '"') return quoted(reader)
  if (text.startsWith('<<', at)) return heredoc(reader)
  if (sign === '[') return list(reader, ']', depth)
  if (sign === '{') return map(reader, depth)
  const digits = take(reader, number)
  if (digits !== null) return Number(digits)
  const word = take(reader, attributeName)
  if (word === 'true' || word === 'false') return word === 'true'
  if (word === 'null') return null
  if (
    word === null ||
    !/^(?:yamlencode|jsonencode|sensitive|trimspace|chomp|tostring)$/.test(word) ||
    !takeSign(reader, '(')
  )
    return undefined
  const [inner] = list(reader, ')', depth) ?? []
  return inner
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

function quoted(reader: Reader): string | undefined {
  // A template may contain quotes.
  const source = take(reader, /"(?:\\.|[$%]\{(?:[^{}"]|"(?:\\.|[^"\\])*")*\}|[^"\\\n])*"/y)
  return source
    ?.slice(1, -1)
    .replaceAll(/\\u([\da-fA-F]{4})|\\(.)/g, (_, code: string | undefined, letter: string) =>
      code === undefined ? (escapes[letter] ?? letter) : String.fromCharCode(parseInt(code, 16)),
    )
    .replaceAll(/([$%])\1\{/g, '$1{')
}

function heredoc(reader: Reader): string | undefined {
  const head = take(reader, /<<-?[A-Za-z_]\w*[ \t]*\r?\n/y)
  const [, isIndented, word = ''] = /<<(-?)(\w+)/.exec(head ?? '') ?? []
  const rest = reader.text.slice(reader.at)
  const end = head === null ? null : new RegExp(`^[ \\t]*${word}[ \\t]*\\r?$`, 'm').exec(rest)
  if (!end) return undefined
  const lines = rest.slice(0, end.index).split('\n')
  const widths = lines.filter((line) => line.trim() !== '').map(indentOf)
  const indent = isIndented ? Math.min(...widths, 1000) : 0
  const text = lines.map((line) => line.slice(Math.min(indent, indentOf(line)))).join('\n')
  reader.heredocs.push({ text, start: reader.at, indent })
  reader.at += end.index + end[0].length
  return text.replaceAll(/([$%])\1\{/g, '$1{')
}

function list(reader: Reader, close: string, depth: number): readonly Json[] | undefined {
  if (close === ']') reader.at++
  const items: Json[] = []
  while (!takeSign(reader, close)) {
    const item = expression(reader, depth + 1)
    if (item === undefined || (typeof item === 'string' && /^\$\{for\b/.test(item))) return undefined
    items.push(item)
    takeSign(reader, ',')
  }
  return items
}

function map(reader: Reader, depth: number): JsonObject | undefined {
  reader.at++
  const entries: Record<string, Json> = {}
  const offsets = new Map<string, readonly [number, number]>()
  entryOffsets.set(entries, offsets)
  while (!takeSign(reader, '}')) {
    const start = reader.at
    const key = keyAt(reader)
    if (key === undefined || key === null || !takeSign(reader, '=:')) return undefined
    const value = expression(reader, depth + 1)
    if (value === undefined) return undefined
    put(entries, key, value)
    offsets.set(key, [start, reader.at])
    takeSign(reader, ',')
  }
  return entries
}

/** A key in brackets is an expression. */
function keyAt(reader: Reader): string | null | undefined {
  if (reader.text.charAt(reader.at) === '"') return quoted(reader)
  const computed = take(reader, /\([\w.-]+\)/y)
  return computed === null ? take(reader, attributeName) : `\${${computed.slice(1, -1)}}`
}

/** The source of an expression that only Terraform can evaluate: up to the end of its line or its parent. */
function sourceOf(reader: Reader): string {
  let [source, start, open] = ['', reader.at, 0]
  for (; reader.at < reader.text.length; reader.at++) {
    const sign = reader.text.charAt(reader.at)
    if (sign === '"' && quoted(reader) !== undefined) reader.at--
    else if (sign === '#' || reader.text.startsWith('//', reader.at)) {
      if (open === 0) break
      source += reader.text.slice(start, reader.at)
      take(reader, /.*/y)
      start = reader.at
    } else if ('([{'.includes(sign)) open++
    else if (open === 0 && ',\n)]}'.includes(sign)) break
    else if (')]}'.includes(sign)) open--
  }
  return (source + reader.text.slice(start, reader.at)).trim().replaceAll(/\s+/g, ' ')
}
