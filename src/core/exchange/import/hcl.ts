import { measureIndent } from '../../text/basics.ts'
import { setOwnProperty, isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'

// Parses blocks of Terraform's language (HCL) into JSON. It reads literal values and keeps all other
// expressions as `${...}` strings.

/**
 * A heredoc (`<<YAML`) and its place: the offset of its first line, and the indentation removed from each
 * line.
 */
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
  /** The last label of the block, such as `set` in `dynamic "set" {`. */
  readonly label: string | null
  readonly body: Body
}

interface Reader {
  readonly text: string
  position: number
  readonly heredocs: Heredoc[]
}

/** Limits the recursion. No real file is nested this deeply. */
const maxDepth = 50

/**
 * Reads the body of an HCL block, starting after its brace. Expressions that only Terraform can evaluate
 * (`var.size`, `file("a.yaml")`) become strings `${...}`; `yamlencode` and `jsonencode` return their
 * argument. Null if the text is not HCL. Source: HCL native syntax specification.
 */
export function parseHclBody(
  text: string,
  offset: number,
): { readonly body: Body; readonly heredocs: readonly Heredoc[]; readonly end: number } | null {
  const reader: Reader = { text, position: offset, heredocs: [] }
  const body = readBlockBody(reader, 0)
  return body && { body, heredocs: reader.heredocs, end: reader.position }
}

/** The offsets of the key and the end of each entry, for the maps and bodies that were read. */
const entryOffsets = new WeakMap<JsonObject, ReadonlyMap<string, readonly [start: number, end: number]>>()

/** Transforms each value of a map, and keeps the positions of its entries in the text. */
export function mapHclAttributes(attributes: JsonObject, change: (value: Json) => Json): JsonObject {
  const changed = Object.fromEntries(Object.entries(attributes).map(([key, value]) => [key, change(value)]))
  entryOffsets.set(changed, entryOffsets.get(attributes) ?? new Map())
  return changed
}

/**
 * Finds the offsets of the entry at a path in a parsed map, or of its nearest ancestor. Returns null if there
 * is none.
 */
export function findHclEntry(root: JsonObject, path: Path) {
  for (let depth = path.length; depth > 0; depth--) {
    const parent = getAtPath(root, path.slice(0, depth - 1))
    const offsets = isObject(parent) ? entryOffsets.get(parent)?.get(path[depth - 1] ?? '') : undefined
    if (offsets) return { offsets, depth }
  }
  return null
}

/**
 * Replaces block comments with spaces, so that resources that are commented out are not found. Offsets stay
 * the same.
 */
export const blankHclBlockComments = (text: string): string =>
  text.replaceAll(/^[ \t]*\/\*[\s\S]*?(?:\*\/|$(?![\s\S]))/gm, (comment) => comment.replaceAll(/./g, ' '))

const spaceAndComments = /(?:\s|#[^\n]*|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y
const attributeName = /[A-Za-z_][\w-]*/y
const blockLabel = /\s*"[^"\n]*"/y
const numberLiteral = /-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?/y

/** Matches a pattern at the reader's position and moves past the match. */
function consume(reader: Reader, pattern: RegExp): string | null {
  pattern.lastIndex = reader.position
  const match = pattern.exec(reader.text)?.[0] ?? null
  if (match !== null) reader.position += match.length
  return match
}

/** Skips spaces and comments, then consumes the next character if it is one of `characters`. */
function consumeAnyChar(reader: Reader, characters: string): boolean {
  consume(reader, spaceAndComments)
  const character = reader.text.charAt(reader.position)
  const isMatch = character !== '' && characters.includes(character)
  if (isMatch) reader.position++
  return isMatch
}

function readBlockBody(reader: Reader, depth: number): Body | null {
  const attributes: Record<string, Json> = {}
  const blocks: HclBlock[] = []
  const offsets = new Map<string, readonly [number, number]>()
  entryOffsets.set(attributes, offsets)
  if (depth === maxDepth) return null
  while (!consumeAnyChar(reader, '}')) {
    const start = reader.position
    const key = consume(reader, attributeName)
    if (key === null) return null
    if (consumeAnyChar(reader, '=')) {
      const value = readExpression(reader, depth + 1)
      if (value === undefined) return null
      setOwnProperty(attributes, key, value)
      offsets.set(key, [start, reader.position])
      continue
    }
    let label: string | null = null
    for (let next = consume(reader, blockLabel); next !== null; next = consume(reader, blockLabel))
      label = next.trim().slice(1, -1)
    const body = consumeAnyChar(reader, '{') ? readBlockBody(reader, depth + 1) : null
    if (!body) return null
    blocks.push({ name: key, label, body })
  }
  return { attributes, blocks }
}

/**
 * Reads a literal, or else the source of the expression as `${...}`. Returns undefined if there is no
 * expression.
 */
function readExpression(reader: Reader, depth: number): Json | undefined {
  consume(reader, spaceAndComments)
  const start = reader.position
  const value = depth < maxDepth ? readLiteral(reader, depth) : undefined
  // A complete expression is followed by the next one or by the end of its parent.
  if (
    value !== undefined &&
    /^[ \t]*(?:[\r\n,\]})#]|\/\/|\/\*|$)/.test(reader.text.slice(reader.position, reader.position + 80))
  )
    return value
  reader.position = start
  const source = readExpressionSource(reader)
  return source === '' ? undefined : `\${${source}}`
}

function readLiteral(reader: Reader, depth: number): Json | undefined {
  const { text, position: start } = reader
  const character = text.charAt(start)
  if (character === '"') return readQuotedString(reader)
  if (text.startsWith('<<', start)) return readHeredoc(reader)
  if (character === '[') return readList(reader, ']', depth)
  if (character === '{') return readMap(reader, depth)
  const digits = consume(reader, numberLiteral)
  if (digits !== null) return Number(digits)
  const identifier = consume(reader, attributeName)
  if (identifier === 'true' || identifier === 'false') return identifier === 'true'
  if (identifier === 'null') return null
  // These functions are treated as if they returned their argument.
  if (
    identifier === null ||
    !/^(?:yamlencode|jsonencode|sensitive|trimspace|chomp|tostring)$/.test(identifier) ||
    !consumeAnyChar(reader, '(')
  )
    return undefined
  const [argument] = readList(reader, ')', depth) ?? []
  return argument
}

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' }

function readQuotedString(reader: Reader): string | undefined {
  // A template may contain quotes.
  const source = consume(reader, /"(?:\\.|[$%]\{(?:[^{}"]|"(?:\\.|[^"\\])*")*\}|[^"\\\n])*"/y)
  return (
    source
      ?.slice(1, -1)
      .replaceAll(/\\u([\da-fA-F]{4})|\\(.)/g, (_, code: string | undefined, letter: string) =>
        code === undefined ? (escapes[letter] ?? letter) : String.fromCharCode(parseInt(code, 16)),
      )
      // `$${` and `%%{` are the escapes for `${` and `%{`.
      .replaceAll(/([$%])\1\{/g, '$1{')
  )
}

function readHeredoc(reader: Reader): string | undefined {
  const opening = consume(reader, /<<-?[A-Za-z_]\w*[ \t]*\r?\n/y)
  const [, isIndented, identifier = ''] = /<<(-?)(\w+)/.exec(opening ?? '') ?? []
  const rest = reader.text.slice(reader.position)
  const end = opening === null ? null : new RegExp(`^[ \\t]*${identifier}[ \\t]*\\r?$`, 'm').exec(rest)
  if (!end) return undefined
  const lines = rest.slice(0, end.index).split('\n')
  const widths = lines.filter((line) => line.trim() !== '').map(measureIndent)
  // `<<-` removes the common indentation. The 1000 only keeps the minimum finite if all lines are blank.
  const indent = isIndented ? Math.min(...widths, 1000) : 0
  const text = lines.map((line) => line.slice(Math.min(indent, measureIndent(line)))).join('\n')
  reader.heredocs.push({ text, start: reader.position, indent })
  reader.position += end.index + end[0].length
  return text.replaceAll(/([$%])\1\{/g, '$1{')
}

function readList(reader: Reader, closingBracket: string, depth: number): readonly Json[] | undefined {
  // The caller has already consumed a `(`, but not a `[`.
  if (closingBracket === ']') reader.position++
  const items: Json[] = []
  while (!consumeAnyChar(reader, closingBracket)) {
    const item = readExpression(reader, depth + 1)
    if (item === undefined || (typeof item === 'string' && /^\$\{for\b/.test(item))) return undefined
    items.push(item)
    consumeAnyChar(reader, ',')
  }
  return items
}

function readMap(reader: Reader, depth: number): JsonObject | undefined {
  reader.position++
  const entries: Record<string, Json> = {}
  const offsets = new Map<string, readonly [number, number]>()
  entryOffsets.set(entries, offsets)
  while (!consumeAnyChar(reader, '}')) {
    const start = reader.position
    const key = readMapKey(reader)
    if (key === undefined || key === null || !consumeAnyChar(reader, '=:')) return undefined
    const value = readExpression(reader, depth + 1)
    if (value === undefined) return undefined
    setOwnProperty(entries, key, value)
    offsets.set(key, [start, reader.position])
    consumeAnyChar(reader, ',')
  }
  return entries
}

/**
 * Reads the key of a map entry. A key in parentheses is an expression. Null and undefined both mean an
 * invalid key.
 */
function readMapKey(reader: Reader): string | null | undefined {
  if (reader.text.charAt(reader.position) === '"') return readQuotedString(reader)
  const computed = consume(reader, /\([\w.-]+\)/y)
  return computed === null ? consume(reader, attributeName) : `\${${computed.slice(1, -1)}}`
}

/**
 * Reads the source text of an expression that only Terraform can evaluate, up to the end of its line or its
 * parent.
 */
function readExpressionSource(reader: Reader): string {
  let source = ''
  let start = reader.position
  let bracketDepth = 0
  for (; reader.position < reader.text.length; reader.position++) {
    const character = reader.text.charAt(reader.position)
    const skippedString = character === '"' ? readQuotedString(reader) : undefined
    if (skippedString !== undefined) {
      // The reader is already past the string, and the loop advances it once more.
      reader.position--
    } else if (character === '#' || reader.text.startsWith('//', reader.position)) {
      if (bracketDepth === 0) break
      source += reader.text.slice(start, reader.position)
      consume(reader, /.*/y)
      start = reader.position
    } else if ('([{'.includes(character)) bracketDepth++
    else if (bracketDepth === 0 && ',\n)]}'.includes(character)) break
    else if (')]}'.includes(character)) bracketDepth--
  }
  return (source + reader.text.slice(start, reader.position)).trim().replaceAll(/\s+/g, ' ')
}
