import { isValidCodePoint } from '../encodings.ts'
import { trimTrailingAsciiWhitespace } from '../line-breaks.ts'
import { createGoError } from './value.ts'

// Splits a Go template into tokens. An action is the part between `{{` and `}}`. With a "trim marker", `{{- `
// removes the white space before the action, and ` -}}` removes the white space after it.

export type TokenKind =
  | 'text'
  | 'actionStart'
  | 'actionEnd'
  | 'space'
  | 'identifier'
  | 'keyword'
  | 'field'
  | 'variable'
  | 'dot'
  | 'nil'
  | 'bool'
  | 'number'
  | 'char'
  | 'string'
  | 'declare'
  | 'assign'
  | 'pipe'
  | 'openingParenthesis'
  | 'closingParenthesis'
  | 'comma'
  | 'endOfTemplate'

export interface Token {
  readonly kind: TokenKind
  /** For a literal, this is its decoded content, and for a field, its name without the dot. */
  readonly text: string
  /** The position in the template. Only `actionStart` and `text` have it. */
  readonly offset?: number
}

interface ActionEnd {
  /** The offset after the `}}`. */
  readonly endOffset: number
  readonly trimsFollowingText: boolean
}

interface Action extends ActionEnd {
  readonly tokens: readonly Token[]
}

const keywords = new Set([
  'if',
  'else',
  'end',
  'range',
  'with',
  'define',
  'template',
  'block',
  'break',
  'continue',
])

const actionStartPattern = /\{\{(?:-[ \t\r\n])?/y
const actionEndPattern = /(?:[ \t\r\n]-)?}}/y
const whitespacePattern = /[ \t\r\n]+/y

const hexNumber = String.raw`0[xX][0-9a-fA-F_]+(?:[pP][-+]?\d+)?`
const binaryNumber = '0[bB][01_]+'
const octalNumber = '0[oO][0-7_]+'
const decimalNumber = String.raw`(?:[0-9][0-9_]*(?:\.[0-9_]*)?|\.[0-9][0-9_]*)(?:[eE][-+]?[0-9_]+)?`
const nameCharacter = String.raw`[\p{L}\p{Nd}_]`
/** Matches `-1.5e3`, `0xff`, `0b11` and `0o644`, unless a letter follows. */
const numberPattern = new RegExp(
  `[-+]?(?:${hexNumber}|${binaryNumber}|${octalNumber}|${decimalNumber})(?!${nameCharacter})`,
  'uy',
)

/**
 * The first pattern that matches wins. So `.5` is read as a number, `.a` as a field, and only a lone `.` as a
 * dot.
 */
const tokenPatterns: readonly { readonly kind: TokenKind; readonly pattern: RegExp }[] = [
  { kind: 'declare', pattern: /:=/y },
  { kind: 'assign', pattern: /=/y },
  { kind: 'pipe', pattern: /\|/y },
  { kind: 'openingParenthesis', pattern: /\(/y },
  { kind: 'closingParenthesis', pattern: /\)/y },
  { kind: 'comma', pattern: /,/y },
  { kind: 'number', pattern: numberPattern },
  { kind: 'field', pattern: /\.[\p{L}\p{Nd}_]+/uy },
  { kind: 'dot', pattern: /\./y },
  { kind: 'variable', pattern: /\$[\p{L}\p{Nd}_]*/uy },
  { kind: 'identifier', pattern: /[\p{L}\p{Nd}_]+/uy },
  { kind: 'string', pattern: /"(?:[^"\\\n]|\\[^\n])*"/y },
  { kind: 'string', pattern: /`[^`]*`/y },
  { kind: 'char', pattern: /'(?:[^'\\\n]|\\[^\n])+'/y },
]

const nameKinds = new Set<TokenKind>(['field', 'dot', 'variable', 'identifier'])
/** Matches what may follow a name. A hyphen may not, so `.my-key` is an error. */
const nameTerminatorPattern = /[ \t\r\n.,|:()]|}}|$/y

/** Matches `\xff`, `\uffff`, `\Uffffffff`, the octal `\377`, or else a backslash with the next character. */
const escapePattern = /\\(?:x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8}|[0-7]{3}|.?)/gs
const charactersByEscape = new Map([
  ['\\a', '\u0007'],
  ['\\b', '\b'],
  ['\\f', '\f'],
  ['\\n', '\n'],
  ['\\r', '\r'],
  ['\\t', '\t'],
  ['\\v', '\v'],
  ['\\\\', '\\'],
])
const maxAsciiCode = 0x7f

/**
 * Splits a template into text and the tokens of its actions, with trim markers and comments already applied.
 */
export function tokenizeTemplate(source: string): Token[] {
  const tokens: Token[] = []
  let textStart = 0
  while (textStart < source.length) {
    const actionOffset = source.indexOf('{{', textStart)
    if (actionOffset < 0) {
      tokens.push({ kind: 'text', text: source.slice(textStart), offset: textStart })
      break
    }
    const delimiter = matchAtOffset(actionStartPattern, source, actionOffset) ?? '{{'
    const rawText = source.slice(textStart, actionOffset)
    const text = hasTrimMarker(delimiter) ? trimTrailingAsciiWhitespace(rawText) : rawText
    if (text !== '') tokens.push({ kind: 'text', text, offset: textStart })
    const action = readActionOrComment(source, actionOffset + delimiter.length)
    tokens.push(...action.tokens)
    textStart = action.trimsFollowingText ? skipWhitespace(source, action.endOffset) : action.endOffset
  }
  tokens.push({ kind: 'endOfTemplate', text: '' })
  return tokens
}

function readActionOrComment(source: string, contentStart: number): Action {
  return source.startsWith('/*', contentStart)
    ? readComment(source, contentStart)
    : readAction(source, contentStart)
}

function readComment(source: string, commentStart: number): Action {
  const closingOffset = source.indexOf('*/', commentStart + '/*'.length)
  if (closingOffset < 0) throw createGoError('unclosed comment')
  const actionEnd = matchActionEnd(source, closingOffset + '*/'.length)
  if (!actionEnd) throw createGoError('comment ends before closing delimiter')
  return { tokens: [], ...actionEnd }
}

function readAction(source: string, contentStart: number): Action {
  const tokens: Token[] = [{ kind: 'actionStart', text: '{{', offset: contentStart }]
  let offset = contentStart
  let parenthesisDepth = 0
  let actionEnd = matchActionEnd(source, offset)
  while (!actionEnd) {
    const { token, endOffset } = readToken(source, offset)
    if (token.kind === 'openingParenthesis') parenthesisDepth++
    if (token.kind === 'closingParenthesis') parenthesisDepth--
    if (parenthesisDepth < 0) throw createGoError('unexpected right paren')
    tokens.push(token)
    offset = endOffset
    actionEnd = matchActionEnd(source, offset)
  }
  if (parenthesisDepth > 0) throw createGoError('unclosed left paren')
  tokens.push({ kind: 'actionEnd', text: '}}' })
  return { tokens, ...actionEnd }
}

function matchActionEnd(source: string, offset: number): ActionEnd | null {
  const delimiter = matchAtOffset(actionEndPattern, source, offset)
  if (delimiter === null) return null
  return { endOffset: offset + delimiter.length, trimsFollowingText: hasTrimMarker(delimiter) }
}

function hasTrimMarker(delimiter: string): boolean {
  return delimiter.includes('-')
}

function readToken(source: string, offset: number): { readonly token: Token; readonly endOffset: number } {
  if (offset >= source.length) throw createGoError('unclosed action')
  const whitespaceEnd = skipWhitespace(source, offset)
  if (whitespaceEnd > offset) {
    // The last space before `-}}` belongs to that delimiter.
    const endOffset = source.startsWith('-}}', whitespaceEnd) ? whitespaceEnd - 1 : whitespaceEnd
    return { token: { kind: 'space', text: ' ' }, endOffset }
  }
  for (const { kind, pattern } of tokenPatterns) {
    const tokenText = matchAtOffset(pattern, source, offset)
    if (tokenText === null) continue
    const endOffset = offset + tokenText.length
    const isUnterminatedName =
      nameKinds.has(kind) && matchAtOffset(nameTerminatorPattern, source, endOffset) === null
    if (isUnterminatedName) throw createGoError(`bad character after ${tokenText}`)
    return { token: createToken(kind, tokenText), endOffset }
  }
  throw createGoError(`unexpected character ${source.charAt(offset)} in action`)
}

/** Returns the offset after any white space. */
function skipWhitespace(source: string, offset: number): number {
  const whitespace = matchAtOffset(whitespacePattern, source, offset) ?? ''
  return offset + whitespace.length
}

/** Returns the text that a sticky (`y`) pattern matches at exactly this offset, or null. */
function matchAtOffset(stickyPattern: RegExp, source: string, offset: number): string | null {
  stickyPattern.lastIndex = offset
  return stickyPattern.exec(source)?.[0] ?? null
}

function createToken(kind: TokenKind, text: string): Token {
  if (kind === 'string' || kind === 'char') return { kind, text: decodeLiteral(text) }
  if (kind === 'field') return { kind, text: text.slice(1) }
  if (kind !== 'identifier') return { kind, text }
  if (keywords.has(text)) return { kind: 'keyword', text }
  if (text === 'true' || text === 'false') return { kind: 'bool', text }
  return text === 'nil' ? { kind: 'nil', text } : { kind, text }
}

/**
 * Returns the content of a literal in quotes or backticks. A literal in backticks has no escapes, but loses
 * its carriage returns.
 */
function decodeLiteral(literal: string): string {
  const quote = literal.charAt(0)
  const content = literal.slice(1, -1)
  if (quote === '`') return content.replaceAll('\r', '')
  return content.replace(escapePattern, (escape) => decodeEscape(escape, quote))
}

function decodeEscape(escape: string, quote: string): string {
  if (escape === `\\${quote}`) return quote
  const isOtherQuote = escape === '\\"' || escape === "\\'"
  if (isOtherQuote) throw createGoError('invalid syntax in literal')
  const character = charactersByEscape.get(escape) ?? decodeNumericEscape(escape)
  if (character === null) throw createGoError(`invalid syntax in literal: ${escape}`)
  return character
}

/**
 * Decodes an escape such as `\x41` or `\u00e4`. Returns null if it has no digits, is a byte above ASCII, or
 * is an invalid code point.
 */
function decodeNumericEscape(escape: string): string | null {
  // The marker is `x`, `u` or `U`, or the first digit of an octal escape such as `\377`.
  const marker = escape.charAt(1)
  const laterDigits = escape.slice(2)
  if (laterDigits === '') return null
  const isUnicode = marker === 'u' || marker === 'U'
  const isHex = isUnicode || marker === 'x'
  const code = isHex ? Number.parseInt(laterDigits, 16) : Number.parseInt(marker + laterDigits, 8)
  const isValid = isUnicode ? isValidCodePoint(code) : code <= maxAsciiCode
  return isValid ? String.fromCodePoint(code) : null
}
