/** The part of a text that differs, as offsets, and what replaces it. */
export interface ChangedRange {
  readonly start: number
  readonly end: number
  readonly text: string
}

/**
 * Finds the smallest single change that turns one text into another, so that editors keep the cursor and the
 * folds. From `a: 1` to `a: 25`, it is `{ start: 3, end: 4, text: '25' }`.
 */
export function findChangedRange(before: string, after: string): ChangedRange {
  const shorterLength = Math.min(before.length, after.length)
  let prefixLength = 0
  while (prefixLength < shorterLength && before[prefixLength] === after[prefixLength]) {
    prefixLength++
  }
  // The common suffix must not overlap the common prefix.
  const maxSuffixLength = shorterLength - prefixLength
  let suffixLength = 0
  while (suffixLength < maxSuffixLength && before.at(-1 - suffixLength) === after.at(-1 - suffixLength)) {
    suffixLength++
  }
  const replacement = after.slice(prefixLength, after.length - suffixLength)
  return { start: prefixLength, end: before.length - suffixLength, text: replacement }
}
