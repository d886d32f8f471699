import { setOwnProperty, type Json, type JsonObject } from '../../core/text/json.ts'
import { type HclEntryOffsets, rememberHclOffsets } from './hcl-positions.ts'
import { HclScanner, type Heredoc } from './hcl-scanner.ts'

// Parses blocks of Terraform's language (HCL) into JSON. It reads literal values and keeps all other
// expressions as `${...}` strings. The `read…` functions return undefined if they fail, because null is a
// valid value. Source: HCL native syntax specification.
//
// The offsets of all attributes and map entries are stored with `rememberHclOffsets`, so that a value can
// later be located in the text.

/**
 * The body of a block: its attributes (`name = value`), and nested blocks, of which several may have the same
 * name.
 */
export interface HclBody {
  readonly attributes: JsonObject
  readonly blocks: readonly HclBlock[]
}

export interface HclBlock {
  readonly name: string
  /** The last label of the block, such as `set` in `dynamic "set" {`. */
  readonly label: string | null
  readonly body: HclBody
}

interface ParsedHclBody {
  readonly body: HclBody
  readonly heredocs: readonly Heredoc[]
  /** The offset after the closing brace. */
  readonly end: number
}

/** Limits the recursion. No real file is nested this deeply. */
const maxDepth = 50

// The patterns with the flag `y` match only at the scanner's current offset.
const identifierPattern = /[A-Za-z_][\w-]*/y
const blockLabelPattern = /\s*"[^"\n]*"/y
/** Matches a number such as `-1.5e3`. */
const numberPattern = /-?\d+(?:\.\d+)?(?:[eE][-+]?\d+)?/y
/** Matches a map key that is an expression, such as `(var.name)`. */
const computedKeyPattern = /\((?<expression>[\w.-]+)\)/y
/**
 * Matches what can follow a complete expression: the end of the line, a comma, a closing bracket or a
 * comment.
 */
const expressionEndPattern = /^[ \t]*(?:[\r\n,\]})#]|\/\/|\/\*|$)/
/** `expressionEndPattern` is tested on at most this many characters. */
const maxLookAheadLength = 80
/** Matches `${for a in b : c}`, which is what `readExpression` makes of the content of `[for a in b : c]`. */
const forExpressionPattern = /^\$\{for\b/
/**
 * Matches a block comment at the start of a line. If it is never closed, it extends to the end of the text,
 * which `$(?![\s\S])` matches.
 */
const leadingBlockCommentPattern = /^[ \t]*\/\*[\s\S]*?(?:\*\/|$(?![\s\S]))/gm

/**
 * These functions are treated as if they returned their argument, so `yamlencode({ a = 1 })` is read as the
 * map.
 */
const passThroughFunctions = new Set([
  'yamlencode',
  'jsonencode',
  'sensitive',
  'trimspace',
  'chomp',
  'tostring',
])

/**
 * Reads the body of a block up to its closing brace, or returns null if the text is not HCL. For example, the
 * lines `a = 1`, `b = var.size` and `}` yield the attributes `{ a: 1, b: '${var.size}' }`.
 * @param bodyOffset the offset after the opening brace
 */
export function parseHclBody(text: string, bodyOffset: number): ParsedHclBody | null {
  const scanner = new HclScanner(text, bodyOffset)
  const body = readBody(scanner, 0)
  if (!body) return null
  return { body, heredocs: scanner.heredocs, end: scanner.offset }
}

/**
 * Replaces the block comments that start a line with spaces, so that resources that are commented out are not
 * found. Offsets stay the same.
 */
export function blankHclBlockComments(text: string): string {
  return text.replaceAll(leadingBlockCommentPattern, (comment) => comment.replaceAll(/./g, ' '))
}

function readBody(scanner: HclScanner, depth: number): HclBody | undefined {
  if (depth === maxDepth) return undefined
  const attributes: Record<string, Json> = {}
  const offsetsByName = new Map<string, HclEntryOffsets>()
  const blocks: HclBlock[] = []
  while (!scanner.consumeCharacter('}')) {
    const start = scanner.offset
    const name = scanner.consumeText(identifierPattern)
    if (name === undefined) return undefined
    if (scanner.consumeCharacter('=')) {
      const value = readExpression(scanner, depth + 1)
      if (value === undefined) return undefined
      setOwnProperty(attributes, name, value)
      offsetsByName.set(name, { start, end: scanner.offset })
    } else {
      const block = readBlock(scanner, name, depth + 1)
      if (!block) return undefined
      blocks.push(block)
    }
  }
  rememberHclOffsets(attributes, offsetsByName)
  return { attributes, blocks }
}

/** Reads the labels and the body that follow the name of a block. */
function readBlock(scanner: HclScanner, name: string, depth: number): HclBlock | undefined {
  let label: string | null = null
  let quotedLabel = scanner.consumeText(blockLabelPattern)
  while (quotedLabel !== undefined) {
    label = quotedLabel.trim().slice(1, -1)
    quotedLabel = scanner.consumeText(blockLabelPattern)
  }
  if (!scanner.consumeCharacter('{')) return undefined
  const body = readBody(scanner, depth)
  return body ? { name, label, body } : undefined
}

/** Reads a literal, or else the source of the expression as `${...}`. */
function readExpression(scanner: HclScanner, depth: number): Json | undefined {
  scanner.skipSpaceAndComments()
  const startOffset = scanner.offset
  const literal = depth < maxDepth ? readLiteral(scanner, depth) : undefined
  if (literal !== undefined && isAtExpressionEnd(scanner)) return literal

  // There is no literal, or it is only the start of the expression, as in `1 + var.extra`.
  scanner.offset = startOffset
  const source = scanner.readExpressionSource()
  return source === '' || scanner.hasUnclosedText ? undefined : `\${${source}}`
}

function isAtExpressionEnd({ text, offset }: HclScanner): boolean {
  return expressionEndPattern.test(text.slice(offset, offset + maxLookAheadLength))
}

function readLiteral(scanner: HclScanner, depth: number): Json | undefined {
  if (scanner.startsWith('"')) return scanner.readQuotedString()
  if (scanner.startsWith('<<')) return scanner.readHeredoc()
  if (scanner.consumeCharacter('[')) return readListItems(scanner, ']', depth)
  if (scanner.consumeCharacter('{')) return readMapEntries(scanner, depth)
  const numberText = scanner.consumeText(numberPattern)
  if (numberText !== undefined) return Number(numberText)
  return readKeywordOrCall(scanner, depth)
}

function readKeywordOrCall(scanner: HclScanner, depth: number): Json | undefined {
  const identifier = scanner.consumeText(identifierPattern) ?? ''
  if (identifier === 'true') return true
  if (identifier === 'false') return false
  if (identifier === 'null') return null
  if (!passThroughFunctions.has(identifier) || !scanner.consumeCharacter('(')) return undefined
  const callArguments = readListItems(scanner, ')', depth)
  return callArguments?.[0]
}

/** Reads the items of a list, or the arguments of a call, after the opening bracket. */
function readListItems(
  scanner: HclScanner,
  closingBracket: string,
  depth: number,
): readonly Json[] | undefined {
  const items: Json[] = []
  while (!scanner.consumeCharacter(closingBracket)) {
    const item = readExpression(scanner, depth + 1)
    // Brackets around a loop are not a literal list, so the caller keeps them as an expression.
    const isLoop = typeof item === 'string' && forExpressionPattern.test(item)
    if (item === undefined || isLoop) return undefined
    items.push(item)
    scanner.consumeCharacter(',')
  }
  return items
}

/** Reads the entries of a map after its opening brace. Each is `key = value` or `key: value`. */
function readMapEntries(scanner: HclScanner, depth: number): JsonObject | undefined {
  const map: Record<string, Json> = {}
  const offsetsByKey = new Map<string, HclEntryOffsets>()
  while (!scanner.consumeCharacter('}')) {
    const start = scanner.offset
    const key = readMapKey(scanner)
    if (key === undefined) return undefined
    const hasSeparator = scanner.consumeCharacter('=') || scanner.consumeCharacter(':')
    if (!hasSeparator) return undefined
    const value = readExpression(scanner, depth + 1)
    if (value === undefined) return undefined
    setOwnProperty(map, key, value)
    offsetsByKey.set(key, { start, end: scanner.offset })
    scanner.consumeCharacter(',')
  }
  rememberHclOffsets(map, offsetsByKey)
  return map
}

/** Reads `name`, `"name"`, or `(var.name)`, which becomes `${var.name}`. */
function readMapKey(scanner: HclScanner): string | undefined {
  if (scanner.startsWith('"')) return scanner.readQuotedString()
  const expression = scanner.consumeMatch(computedKeyPattern)?.groups?.['expression']
  if (expression !== undefined) return `\${${expression}}`
  return scanner.consumeText(identifierPattern)
}
