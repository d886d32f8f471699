import { isReservedYamlWord, resolveScalarLikeGo } from './resolve-scalar.ts'

// Writes a string as a YAML scalar exactly as Go's library go-yaml does: with the same style (plain, quoted
// or block), escapes and line breaks.

type ScalarStyle = 'plain' | 'singleQuoted' | 'doubleQuoted' | 'literalBlock'

/** The position of a string in the output. */
interface OutputPosition {
  readonly startColumn: number
  /** The indentation of the lines after the first. */
  readonly continuationIndent: number
  /** Whether the string is the key in `key: value`, and so must not be wrapped or be a block. */
  readonly isSingleLineKey: boolean
}

/** A long line is wrapped at the first single space after this column. */
const maxColumn = 80

/** Matches words such as `nginx`, `app.kubernetes.io/name` and `/data`. */
const wordPattern = /^[A-Za-z_/][A-Za-z0-9_./-]*$/
/**
 * `isShortUnquotedWord` accepts only words up to this length, which are also short enough to be the key in
 * `key: value`.
 */
const maxShortWordLength = 40

/** Matches YAML 1.1 base 60 numbers such as `1:30`, which are read as strings but written with quotes. */
const base60NumberPattern = /^[-+]?[0-9][0-9_]*(?::[0-5]?[0-9])+(?:\.[0-9_]*)?$/

// The next three patterns know only the line breaks that go-yaml can write without an escape. A text with any
// other line break, such as `\r`, always gets double quotes.
const lineBreakPattern = /[\n\u2028\u2029]/
const spaceBeforeBreakPattern = / [\n\u2028\u2029]/
const spaceAfterBreakPattern = /[\n\u2028\u2029] /

/**
 * Matches a start that YAML reads as syntax: a document marker, a special character, or `?` or `-` on its
 * own.
 */
const syntaxAtStartPattern = /^(?:---|\.\.\.|[#,[\]{}&*!|>'"%@`]|[?-](?: |$))/
/** Matches a colon that would end a key, or a `#` that would start a comment. */
const keyEndOrCommentPattern = /:(?: |$)| #/
const lineContentPattern = /[^\n\r\u0085\u2028\u2029]+/g

const escapesByCharacter = new Map([
  ['\0', '\\0'],
  ['\u0007', '\\a'],
  ['\b', '\\b'],
  ['\t', '\\t'],
  ['\n', '\\n'],
  ['\v', '\\v'],
  ['\f', '\\f'],
  ['\r', '\\r'],
  ['\u001b', '\\e'],
  ['"', '\\"'],
  ['\\', '\\\\'],
  ['\u0085', '\\N'],
  ['\u2028', '\\L'],
  ['\u2029', '\\P'],
])

/** Writes a string like go-yaml, without a newline after it (except for blocks that end with one). */
export function writeGoYamlString(text: string, position: OutputPosition): string {
  const style = chooseStyle(text, position)
  if (style === 'literalBlock') return writeLiteralBlock(text, position.continuationIndent)
  if (style === 'doubleQuoted') return writeDoubleQuoted(text, position)
  if (style === 'singleQuoted') return writeSingleQuoted(text, position)
  const staysOnOneLine = position.isSingleLineKey || position.startColumn + text.length <= maxColumn
  return staysOnOneLine ? text : wrapLines(text, position.startColumn, position)
}

/**
 * Checks quickly whether a string is certainly written as it is. Callers use it to skip `writeGoYamlString`.
 */
export function isShortUnquotedWord(text: string): boolean {
  return text.length <= maxShortWordLength && wordPattern.test(text) && !isReservedYamlWord(text)
}

/** Double quotes can represent any string, so they are the last resort. */
function chooseStyle(text: string, position: OutputPosition): ScalarStyle {
  if (hasUnprintableCharacter(text) || spaceBeforeBreakPattern.test(text)) return 'doubleQuoted'
  if (text.includes('\n')) {
    const canBeBlock = !position.isSingleLineKey && !text.endsWith(' ')
    return canBeBlock ? 'literalBlock' : 'doubleQuoted'
  }
  const looksLikeOtherType = resolveScalarLikeGo(text).type !== 'text' || base60NumberPattern.test(text)
  if (looksLikeOtherType) return 'doubleQuoted'
  const hasUnicodeLineBreak = lineBreakPattern.test(text)
  if (hasUnicodeLineBreak) {
    const canBeSingleQuoted = !position.isSingleLineKey && !spaceAfterBreakPattern.test(text)
    return canBeSingleQuoted ? 'singleQuoted' : 'doubleQuoted'
  }
  const hasOuterSpace = text.startsWith(' ') || text.endsWith(' ')
  const looksLikeSyntax = syntaxAtStartPattern.test(text) || keyEndOrCommentPattern.test(text)
  return hasOuterSpace || looksLikeSyntax ? 'singleQuoted' : 'plain'
}

function hasUnprintableCharacter(text: string): boolean {
  for (let index = 0; index < text.length; index++) {
    if (!isPrintable(text.charCodeAt(index))) return true
  }
  return false
}

/**
 * For go-yaml, the newline is printable, but tabs, other control characters, the byte order mark and
 * everything above U+FFFF are not.
 */
function isPrintable(code: number): boolean {
  const isAscii = code === 0x0a || (code >= 0x20 && code <= 0x7e)
  const isBelowSurrogates = code >= 0xa0 && code < 0xd800
  const isAboveSurrogates = code >= 0xe000 && code <= 0xfffd && code !== 0xfeff
  return isAscii || isBelowSurrogates || isAboveSurrogates
}

/** Checks for the line breaks that are printable. */
function isLineBreak(character: string): boolean {
  return character === '\n' || character === '\u2028' || character === '\u2029'
}

function writeSingleQuoted(text: string, position: OutputPosition): string {
  const content = text.replaceAll("'", "''")
  const columnAfterQuote = position.startColumn + 1
  return `'${wrapLines(content, columnAfterQuote, position)}'`
}

/**
 * Wraps the content of a plain or single-quoted scalar. Its own line breaks are preserved, and the line after
 * them is indented.
 */
function wrapLines(content: string, firstColumn: number, position: OutputPosition): string {
  const indentation = ' '.repeat(position.continuationIndent)
  let output = ''
  let column = firstColumn
  for (let index = 0; index < content.length; index++) {
    const character = content.charAt(index)
    const shouldWrap = column > maxColumn && !position.isSingleLineKey && isSingleInnerSpace(content, index)
    if (shouldWrap) {
      output += `\n${indentation}`
      column = position.continuationIndent
    } else if (isLineBreak(character)) {
      output += character
      column = 0
    } else if (isLineBreak(content.charAt(index - 1))) {
      output += indentation + character
      column = position.continuationIndent + 1
    } else {
      output += character
      column++
    }
  }
  return output
}

function writeDoubleQuoted(text: string, position: OutputPosition): string {
  let output = '"'
  let column = position.startColumn + output.length
  let index = 0
  for (const character of text) {
    const shouldWrap = column > maxColumn && !position.isSingleLineKey && isFirstOfInnerSpaces(text, index)
    if (shouldWrap) {
      // A second space would be read as indentation, so a backslash escapes it.
      const escapeOfNextSpace = text.charAt(index + 1) === ' ' ? '\\' : ''
      output += `\n${' '.repeat(position.continuationIndent)}${escapeOfNextSpace}`
      column = position.continuationIndent + escapeOfNextSpace.length
    } else {
      const escapedCharacter = escapeIfNeeded(character)
      output += escapedCharacter
      column += escapedCharacter.length
    }
    index += character.length
  }
  return `${output}"`
}

/** Checks for a space that does not follow another one, and is neither the first nor the last character. */
function isFirstOfInnerSpaces(text: string, index: number): boolean {
  const isInner = index > 0 && index < text.length - 1
  return isInner && text.charAt(index) === ' ' && text.charAt(index - 1) !== ' '
}

function isSingleInnerSpace(text: string, index: number): boolean {
  return isFirstOfInnerSpaces(text, index) && text.charAt(index + 1) !== ' '
}

function escapeIfNeeded(character: string): string {
  const namedEscape = escapesByCharacter.get(character)
  if (namedEscape !== undefined) return namedEscape
  const codePoint = character.codePointAt(0) ?? 0
  if (isPrintable(codePoint)) return character
  const hex = codePoint.toString(16).toUpperCase()
  if (codePoint > 0xffff) return `\\U${hex.padStart(8, '0')}`
  return codePoint > 0xff ? `\\u${hex.padStart(4, '0')}` : `\\x${hex.padStart(2, '0')}`
}

function writeLiteralBlock(text: string, indent: number): string {
  const indentation = ' '.repeat(indent)
  // If the text starts with white space, a parser cannot tell the indentation, so it is stated. The number is
  // relative to the parent, and go-yaml indents each level by 2.
  const startsWithWhitespace = text.startsWith(' ') || isLineBreak(text.charAt(0))
  const indentIndicator = startsWithWhitespace ? '2' : ''
  const lines = text.replaceAll(lineContentPattern, (line) => indentation + line)
  return `|${indentIndicator}${getChompingIndicator(text)}\n${lines}`
}

/**
 * Returns the sign after `|` that tells YAML what to do with the final line breaks of a block: `-` for `a`,
 * nothing for `a\n`, and `+` for `a\n\n` or a lone `\n`.
 */
function getChompingIndicator(text: string): string {
  if (!isLineBreak(text.charAt(text.length - 1))) return '-'
  const endsWithEmptyLine = text.length === 1 || isLineBreak(text.charAt(text.length - 2))
  return endsWithEmptyLine ? '+' : ''
}
