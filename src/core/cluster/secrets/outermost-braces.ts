import type { OffsetRange } from '../../text/values/positions.ts'

// Locates JSON or YAML in braces within another text, such as a log line, so that it can be searched for
// secrets by its keys.

/** Quoted keys and values are matched as a whole, so that the braces within them are skipped. */
const braceOrStringPattern = /[{}]|(?<=[:,{[] ?)(?:"(?:[^"\\\n]|\\.){0,2000}"|'[^'\n]{0,2000}')/g

/**
 * Returns the range of each pair of braces that no other pair encloses. For `got {a: {b: 1}} back`, that is
 * the range of `{a: {b: 1}}`.
 */
export function findOutermostBraces(source: string): readonly OffsetRange[] {
  const pairs: OffsetRange[] = []
  const openingOffsets: number[] = []
  for (const match of source.matchAll(braceOrStringPattern)) {
    const [token] = match
    if (token === '{') openingOffsets.push(match.index)
    if (token !== '}') continue
    const start = openingOffsets.pop()
    if (start === undefined) continue
    removeEnclosedPairs(pairs, start)
    pairs.push({ start, end: match.index + 1 })
  }
  return pairs
}

/** Inner pairs close first, so the enclosed ones are at the end of the list. */
function removeEnclosedPairs(pairs: OffsetRange[], outerStart: number): void {
  let lastPair = pairs.at(-1)
  while (lastPair && lastPair.start > outerStart) {
    pairs.pop()
    lastPair = pairs.at(-1)
  }
}
