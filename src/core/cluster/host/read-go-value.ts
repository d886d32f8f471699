import type { Json } from '../../text/json.ts'
import { setOwnProperty } from '../../text/json.ts'

// Parses maps and lists in Go's print format, in which `kubectl get -o custom-columns` shows them.

/** Deeper than any field that our commands print. */
const maxDepth = 8

/**
 * Matches a text value, which may contain spaces, up to the next key or `]`: `two words` in
 * `map[a:two words b:2]`.
 */
const plainValuePattern = /[^\s\]]*(?: (?![^\s:[\]]+:)[^\s\]]*)*/y
/** Matches a key with its colon: `a:`. */
const keyPattern = /([^\s:[\]]+):/y

/**
 * Reads a map or list as Go prints it: `map[a:1 b:2]`, `[map[a:1] map[a:2]]`. Null if the text is not
 * complete.
 */
export function readGoValue(text: string): Json {
  let position = 0
  const consume = (mark: string): boolean => {
    const isNext = text.startsWith(mark, position)
    if (isNext) position += mark.length
    return isNext
  }
  /** Consumes a match at the current position, and returns its first group, or else all of it. */
  const readPattern = (pattern: RegExp): string | null => {
    pattern.lastIndex = position
    const result = pattern.exec(text)
    position += result?.[0].length ?? 0
    return result ? (result[1] ?? result[0]) : null
  }
  /** Returns undefined if the text is truncated or nested too deeply. */
  const readValue = (depth: number): Json | undefined => {
    if (depth > maxDepth) return undefined
    if (consume('map[')) return readMap(depth)
    return consume('[') ? readList(depth) : (readPattern(plainValuePattern) ?? undefined)
  }
  const readMap = (depth: number): Json | undefined => {
    const entries: Record<string, Json> = {}
    while (!consume(']')) {
      consume(' ')
      const name = readPattern(keyPattern)
      const item = name === null ? undefined : readValue(depth + 1)
      if (name === null || item === undefined) return undefined
      setOwnProperty(entries, name, item)
    }
    return entries
  }
  const readList = (depth: number): Json | undefined => {
    const items: Json[] = []
    while (!consume(']')) {
      consume(' ')
      const start = position
      const item = readValue(depth + 1)
      if (item === undefined || position === start) return undefined
      items.push(item)
    }
    return items
  }
  const parsed = readValue(0)
  return position === text.length ? (parsed ?? null) : null
}
