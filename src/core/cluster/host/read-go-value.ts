import { type Json, setOwnProperty } from '../../text/json.ts'

// Parses maps and lists in Go's print format, in which `kubectl get -o custom-columns` shows them.

/** The text, and how far it has been read. */
interface Cursor {
  readonly text: string
  position: number
}

/** Deeper than any field that our commands print. */
const maxDepth = 8

/** A key with its colon, such as `a:`. */
const keySource = String.raw`[^\s:[\]]+:`
/** A word ends at white space, or at the `]` that closes its map or list. */
const wordSource = String.raw`[^\s\]]*`

const keyPattern = new RegExp(keySource, 'y')
/**
 * Matches a word, and all further words that do not start with a key: `two words` in `map[a:two words b:2]`.
 */
const plainValuePattern = new RegExp(`${wordSource}(?: (?!${keySource})${wordSource})*`, 'y')

/**
 * Reads a map or list as Go prints it, such as `map[a:1 b:2]` or `[map[a:1] map[a:2]]`. Returns null if the
 * text is truncated, malformed or nested too deeply. The format has no null of its own, so null means failure
 * in all functions of this file.
 */
export function readGoValue(text: string): Json {
  const cursor = { text, position: 0 }
  const value = readValue(cursor, 0)
  const isWholeTextRead = cursor.position === text.length
  return isWholeTextRead ? value : null
}

function readValue(cursor: Cursor, depth: number): Json {
  if (depth > maxDepth) return null
  if (skipToken(cursor, 'map[')) return readMapEntries(cursor, depth)
  if (skipToken(cursor, '[')) return readListItems(cursor, depth)
  return readMatch(cursor, plainValuePattern)
}

function readMapEntries(cursor: Cursor, depth: number): Json {
  const entries: Record<string, Json> = {}
  while (!skipToken(cursor, ']')) {
    skipToken(cursor, ' ')
    const keyWithColon = readMatch(cursor, keyPattern)
    if (keyWithColon === null) return null
    const value = readValue(cursor, depth + 1)
    if (value === null) return null
    // A plain assignment would not work for the key `__proto__`.
    setOwnProperty(entries, keyWithColon.slice(0, -1), value)
  }
  return entries
}

function readListItems(cursor: Cursor, depth: number): Json {
  const items: Json[] = []
  while (!skipToken(cursor, ']')) {
    skipToken(cursor, ' ')
    const itemStart = cursor.position
    const item = readValue(cursor, depth + 1)
    // A plain value can be empty, so without this test the loop would never end on a truncated list.
    const wasNothingRead = cursor.position === itemStart
    if (item === null || wasNothingRead) return null
    items.push(item)
  }
  return items
}

/** Moves the cursor past the token if it comes next, and returns whether it did. */
function skipToken(cursor: Cursor, token: string): boolean {
  const isNext = cursor.text.startsWith(token, cursor.position)
  if (isNext) cursor.position += token.length
  return isNext
}

/** Returns the text that a sticky pattern matches at the cursor, and moves the cursor past it. */
function readMatch(cursor: Cursor, pattern: RegExp): string | null {
  pattern.lastIndex = cursor.position
  const [matchedText] = pattern.exec(cursor.text) ?? []
  if (matchedText === undefined) return null
  cursor.position += matchedText.length
  return matchedText
}
