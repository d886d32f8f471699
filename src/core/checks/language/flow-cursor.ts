import type { Path } from '../../text/json.ts'
import type { OffsetRange } from '../../text/values/positions.ts'
import { findEndOfQuotedText } from '../../text/values/syntax/scan-line.ts'

// Finds out where the cursor is inside a YAML value in flow style, such as `{a: [1, 2]}`. The value may be
// incomplete, because the user is still typing.

/** In `{a: [1, 2|], b: 3}`, where `|` is the cursor, it is on the value `2`, whose relative path is `a.1`. */
export interface FlowCursor {
  readonly isOnKey: boolean
  /**
   * The path from the outermost bracket to the value at the cursor, or to the map if the cursor is on a key.
   */
  readonly relativePath: Path
  /** The offsets of the word at the cursor. */
  readonly start: number
  readonly end: number
  /** The other keys of the innermost map. */
  readonly siblingKeys: readonly string[]
}

/** A map or list whose closing bracket the scan has not reached yet. */
interface OpenBracket {
  readonly isMap: boolean
  /** In a map, this is the key whose value is being read. It is null until the scan reaches the colon. */
  currentKey: string | null
  itemIndex: number
  /** The offset after the last bracket, comma or colon. */
  wordStart: number
  readonly keys: { readonly text: string; readonly start: number }[]
}

/**
 * A colon ends a key only before white space, a comma, a bracket or the end of the text (an empty string).
 */
const afterKeyColonPattern = /[\s,[\]{}]|^$/
const wordEndPattern = /[,:[\]{}\s]/
const whitespacePattern = /\s/
const outerQuotesPattern = /^["']|["']$/g

/**
 * Locates the cursor in the flow value that fills `valueRange`. Returns null if it is outside the brackets,
 * in a comment or in quotes.
 */
export function findFlowCursor(
  text: string,
  valueRange: OffsetRange,
  cursorOffset: number,
): FlowCursor | null {
  const openBrackets: OpenBracket[] = []
  let offset = valueRange.start
  while (offset < cursorOffset && offset < valueRange.end) {
    offset = consumeToken(openBrackets, text, offset, valueRange.end)
  }
  // The scan moves by one character, but jumps over a whole comment or quoted string. Only such a jump can
  // pass the cursor.
  const isInCommentOrQuotes = offset > cursorOffset
  const innermostBracket = openBrackets.at(-1)
  if (isInCommentOrQuotes || !innermostBracket) return null

  const isOnKey = innermostBracket.isMap && innermostBracket.currentKey === null
  const relativePath = buildRelativePath(openBrackets)
  const start = Math.min(skipWhitespace(text, innermostBracket.wordStart), cursorOffset)
  const end = findWordEnd(text, cursorOffset, valueRange.end)

  // More keys may follow the cursor. Scan on until the innermost bracket closes, so that its `keys` are
  // complete.
  const cursorDepth = openBrackets.length
  while (offset < valueRange.end && openBrackets.length >= cursorDepth) {
    offset = consumeToken(openBrackets, text, offset, valueRange.end)
  }
  // The key that begins at `start` is the one under the cursor.
  const siblingKeys = innermostBracket.keys.filter((key) => key.start !== start).map((key) => key.text)
  return { isOnKey, relativePath, start, end, siblingKeys }
}

/**
 * Reads one comment, quoted string or other character, and records its effect in `openBrackets`. Returns the
 * offset after the token, or Infinity for a comment or string that never ends.
 */
function consumeToken(openBrackets: OpenBracket[], text: string, offset: number, valueEnd: number): number {
  const character = text[offset]
  const startsComment = character === '#' && whitespacePattern.test(text[offset - 1] ?? '')
  if (startsComment) {
    const newlineOffset = text.indexOf('\n', offset)
    return newlineOffset < 0 ? Infinity : newlineOffset + 1
  }
  if (character === '"' || character === "'") {
    const stringEnd = findEndOfQuotedText(text, offset + 1, valueEnd, character)
    return stringEnd < 0 ? Infinity : stringEnd
  }
  updateOpenBrackets(openBrackets, text, offset)
  return offset + 1
}

function updateOpenBrackets(openBrackets: OpenBracket[], text: string, offset: number): void {
  const character = text[offset]
  if (character === '[' || character === '{') {
    openBrackets.push({
      isMap: character === '{',
      currentKey: null,
      itemIndex: 0,
      wordStart: offset + 1,
      keys: [],
    })
    return
  }
  const bracket = openBrackets.at(-1)
  if (!bracket) return
  if (character === ']' || character === '}') {
    openBrackets.pop()
  } else if (character === ',') {
    bracket.currentKey = null
    bracket.itemIndex++
    bracket.wordStart = offset + 1
  } else if (character === ':') {
    readKeyBeforeColon(bracket, text, offset)
  }
}

/** Does nothing if the colon belongs to a scalar, as in `http://host`. */
function readKeyBeforeColon(bracket: OpenBracket, text: string, colonOffset: number): void {
  const expectsKey = bracket.isMap && bracket.currentKey === null
  if (!expectsKey || !afterKeyColonPattern.test(text[colonOffset + 1] ?? '')) return
  const keyStart = skipWhitespace(text, bracket.wordStart)
  bracket.currentKey = unquoteFlowKey(text.slice(keyStart, colonOffset).trim())
  bracket.keys.push({ text: bracket.currentKey, start: keyStart })
  bracket.wordStart = colonOffset + 1
}

export function unquoteFlowKey(keyText: string): string {
  return keyText.replaceAll(outerQuotesPattern, '')
}

function buildRelativePath(openBrackets: readonly OpenBracket[]): Path {
  const path: string[] = []
  for (const { isMap, currentKey, itemIndex } of openBrackets) {
    const segment = isMap ? currentKey : String(itemIndex)
    if (segment !== null) path.push(segment)
  }
  return path
}

function skipWhitespace(text: string, startOffset: number): number {
  let offset = startOffset
  while (whitespacePattern.test(text[offset] ?? '')) offset++
  return offset
}

function findWordEnd(text: string, startOffset: number, valueEnd: number): number {
  const maxOffset = Math.min(valueEnd, text.length)
  let offset = startOffset
  while (offset < maxOffset && !wordEndPattern.test(text.charAt(offset))) offset++
  return offset
}
