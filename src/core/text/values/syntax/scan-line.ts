import { parseJson } from '../../json.ts'
import type { TolerantValueKind } from './tolerant-tree.ts'

// Finds the key, the value and the comment on one line of YAML that may be incomplete. Each function gets the
// whole text, and examines it between the offsets `from` and `end`.

type Quote = '"' | "'"

interface ScannedKey {
  /** The key without quotes and escapes. */
  readonly text: string
  /** The offset after the key and its quotes. */
  readonly end: number
  readonly colonOffset: number
}

/**
 * Why a value continues on the next line: it starts with `|` or `>`, or has an open quote or open brackets.
 */
export type ValueContinuation =
  | { readonly kind: 'block' }
  | { readonly kind: 'quote'; readonly quote: Quote }
  | { readonly kind: 'flow'; openBracketCount: number }

/** The part of a value that is on the line of its key or dash. */
export interface ScannedValue {
  readonly kind: TolerantValueKind
  readonly start: number
  readonly end: number
  readonly continuation: ValueContinuation | null
}

/** Matches white space and the characters that have a special meaning at the start of a YAML key. */
const invalidKeyStartPattern = /[\s&*!|>%@`#[\]{},]/
/** Matches the ` #` that starts a comment. */
const commentStartPattern = /\s#/
/** Matches any anchors and tags before a value, such as `&name !!str `. */
const anchorsAndTagsPattern = /(?:[&!][^\s,[\]{}]*(?:[ \t]+|(?=[\r\n]|$)))*/y
/** Matches the header of a block scalar, such as `|` or `>-`. */
const blockHeaderPattern = /^[|>][-+\d]*$/

/** Reads the key that starts at `from`. Returns null if no colon follows it. */
export function scanLineKey(text: string, from: number, end: number): ScannedKey | null {
  const firstCharacter = text[from]
  return isQuote(firstCharacter)
    ? scanQuotedKey(text, from, end, firstCharacter)
    : scanPlainKey(text, from, end)
}

function scanQuotedKey(text: string, from: number, end: number, quote: Quote): ScannedKey | null {
  const quoteEnd = findEndOfQuotedText(text, from + 1, end, quote)
  const isQuoteUnclosed = quoteEnd < 0
  if (isQuoteUnclosed) return null
  let colonOffset = quoteEnd
  while (colonOffset < end && text[colonOffset] === ' ') colonOffset++
  if (!isKeyColon(text, colonOffset, end)) return null
  const content = text.slice(from + 1, quoteEnd - 1)
  const key = quote === "'" ? content.replaceAll("''", "'") : unescapeKey(content)
  return { text: key, end: quoteEnd, colonOffset }
}

/** Resolves the escapes in a double-quoted key. A key with escapes that JSON lacks stays unchanged. */
function unescapeKey(content: string): string {
  if (!content.includes('\\')) return content
  const parsed = parseJson(`"${content}"`)
  return typeof parsed === 'string' ? parsed : content
}

function scanPlainKey(text: string, from: number, end: number): ScannedKey | null {
  if (invalidKeyStartPattern.test(text[from] ?? ' ')) return null
  for (let offset = from; offset < end; offset++) {
    if (!isKeyColon(text, offset, end)) continue
    const key = text.slice(from, offset).trimEnd()
    const isColonInComment = commentStartPattern.test(key)
    return isColonInComment ? null : { text: key, end: from + key.length, colonOffset: offset }
  }
  return null
}

/** Checks for a colon that ends a key. White space or the end of the line must follow it. */
function isKeyColon(text: string, offset: number, end: number): boolean {
  if (text[offset] !== ':') return false
  const nextCharacter = text[offset + 1]
  return offset + 1 >= end || nextCharacter === ' ' || nextCharacter === '\t' || nextCharacter === '\r'
}

/** Reads the value after a key's colon or a dash. */
export function scanLineValue(text: string, from: number, end: number): ScannedValue {
  const start = skipAnchorsAndTags(text, skipSpacesAndTabs(text, from, end))
  const firstCharacter = text[start]
  // A `#` starts a comment only if something, such as a space, separates it from the colon or dash.
  const isComment = firstCharacter === '#' && start > from
  if (start >= end || isComment) return { kind: 'none', start: from, end: from, continuation: null }
  if (isQuote(firstCharacter)) {
    const quoteEnd = findEndOfQuotedText(text, start + 1, end, firstCharacter)
    const isQuoteClosed = quoteEnd >= 0
    if (isQuoteClosed) return { kind: 'scalar', start, end: quoteEnd, continuation: null }
    return { kind: 'scalar', start, end, continuation: { kind: 'quote', quote: firstCharacter } }
  }
  if (firstCharacter === '[' || firstCharacter === '{') {
    const { openBracketCount, valueEnd } = scanFlowBrackets(text, start, end)
    const continuation = openBracketCount > 0 ? ({ kind: 'flow', openBracketCount } as const) : null
    return { kind: 'flow', start, end: valueEnd, continuation }
  }
  const valueText = text.slice(start, findLineCommentStart(text, start, end)).trimEnd()
  const textEnd = start + valueText.length
  if (blockHeaderPattern.test(valueText))
    return { kind: 'block', start, end: textEnd, continuation: { kind: 'block' } }
  return { kind: 'scalar', start, end: textEnd, continuation: null }
}

export function skipSpacesAndTabs(text: string, from: number, end: number): number {
  let offset = from
  while (offset < end && (text[offset] === ' ' || text[offset] === '\t')) offset++
  return offset
}

function skipAnchorsAndTags(text: string, from: number): number {
  anchorsAndTagsPattern.lastIndex = from
  return from + (anchorsAndTagsPattern.exec(text)?.[0].length ?? 0)
}

/** Returns the offset after the closing quote, or -1 if there is none. `from` is inside the string. */
export function findEndOfQuotedText(text: string, from: number, end: number, quote: Quote): number {
  for (let offset = from; offset < end; offset++) {
    // Double-quoted strings escape with a backslash, and single-quoted ones by doubling the quote.
    const startsEscape = quote === '"' ? text[offset] === '\\' : text.startsWith("''", offset)
    if (startsEscape) offset++
    else if (text[offset] === quote) return offset + 1
  }
  return -1
}

/** Returns the offset of the comment in a range without quotes, or `end` if there is none. */
export function findLineCommentStart(text: string, from: number, end: number): number {
  // `indexOf` would search the rest of the text for each line without a comment.
  for (let offset = from; offset < end; offset++) {
    if (text[offset] === '#' && (offset === 0 || isWhiteSpaceAt(text, offset - 1))) return offset
  }
  return end
}

/**
 * Counts the brackets and braces of a flow value, such as `[a, {b: 1}]`, that are still open at the end of
 * the line. If all are closed earlier, `valueEnd` is the offset after the last one.
 */
export function scanFlowBrackets(
  text: string,
  from: number,
  end: number,
  alreadyOpenCount = 0,
): { openBracketCount: number; valueEnd: number } {
  let openBracketCount = alreadyOpenCount
  for (let offset = from; offset < end; offset++) {
    const character = text[offset]
    const startsComment = character === '#' && isWhiteSpaceAt(text, offset - 1)
    if (startsComment) break
    if (isQuote(character)) {
      const quoteEnd = findEndOfQuotedText(text, offset + 1, end, character)
      const isQuoteUnclosed = quoteEnd < 0
      if (isQuoteUnclosed) break
      // Jump to the closing quote, so that brackets inside the string are not counted.
      offset = quoteEnd - 1
    } else if (character === '[' || character === '{') {
      openBracketCount++
    } else if (character === ']' || character === '}') {
      openBracketCount--
      if (openBracketCount <= 0) return { openBracketCount: 0, valueEnd: offset + 1 }
    }
  }
  return { openBracketCount, valueEnd: end }
}

export function isWhiteSpaceAt(text: string, offset: number): boolean {
  return /\s/.test(text[offset] ?? '')
}

function isQuote(character: string | undefined): character is Quote {
  return character === '"' || character === "'"
}
