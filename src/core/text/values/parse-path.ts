import { type Path, parseJson } from '../json.ts'

interface PathSegment {
  readonly key: string
  /** The offset after the segment. */
  readonly end: number
}

/** These are limits for untrusted input, such as URLs and search texts. No real path comes near them. */
const maxPathLength = 2000
const maxSegments = 40

/** Matches a key as a JSON string in brackets: `["a.b"]`. */
const quotedKeyPattern = /^\[(?<jsonString>"(?:[^"\\]|\\.)*")\]/
/** Matches a list index such as `[0]`, or `[]` for any item. */
const indexPattern = /^\[(?<index>\d*)\]/
/** Matches a key up to the next dot or bracket, with the dot before it: `.image`. */
const plainKeyPattern = /^(?<dot>\.?)(?<key>[^.[\]"]+)/

/**
 * Parses a path in the values: `plugins["a.b"].image` gives `['plugins', 'a.b', 'image']`, and `taints[].key`
 * gives `['taints', '[]', 'key']`. Returns null if the text is not a valid path.
 */
export function parseValuesPath(text: string): Path | null {
  if (text === '' || text.length > maxPathLength) return null
  const path: string[] = []
  let remainingText = text
  while (remainingText !== '') {
    const isFirst = path.length === 0
    const segment =
      parseQuotedKey(remainingText) ?? parseIndex(remainingText) ?? parsePlainKey(remainingText, { isFirst })
    if (!segment || path.length === maxSegments) return null
    path.push(segment.key)
    remainingText = remainingText.slice(segment.end)
  }
  return path
}

// Each function below parses one kind of segment at the start of a text, and returns null if it is not there.

function parseQuotedKey(text: string): PathSegment | null {
  const match = quotedKeyPattern.exec(text)
  if (!match) return null
  const key = parseJson(match.groups?.['jsonString'] ?? '')
  return typeof key === 'string' ? { key, end: match[0].length } : null
}

function parseIndex(text: string): PathSegment | null {
  const match = indexPattern.exec(text)
  if (!match) return null
  const { index = '' } = match.groups ?? {}
  return { key: index === '' ? '[]' : index, end: match[0].length }
}

function parsePlainKey(text: string, { isFirst }: { readonly isFirst: boolean }): PathSegment | null {
  const match = plainKeyPattern.exec(text)
  if (!match) return null
  const { dot, key = '' } = match.groups ?? {}
  const expectedDot = isFirst ? '' : '.'
  return dot === expectedDot ? { key, end: match[0].length } : null
}
