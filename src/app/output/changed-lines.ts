import { diffLines } from 'diff'

/** What an edit did to a text. Lines start at 1. */
interface LineChange {
  /** The lines that were added or changed. */
  readonly lines: readonly number[]
  /** The line that shows the change best; null if the texts are equal. */
  readonly main: number | null
}

/** Comments and the keys of new blocks change together with the value that matters. */
const hasValue = (line = ''): boolean => !/^\s*(#|$)|:\s*$/.test(line)

/** Compares two texts by line. If lines were only removed, the main line is the one above them. */
export function changedLines(before: string, after: string): LineChange {
  const lines: number[] = []
  let gap: number | null = null
  let line = 1
  // A text that differs this much is another file, and comparing it would take long.
  for (const part of diffLines(before, after, { maxEditLength: 400 }) ?? []) {
    if (part.removed) {
      if (part.value.split('\n').some(hasValue)) gap ??= Math.max(1, line - 1)
      continue
    }
    if (part.added) for (let i = 0; i < part.count; i++) lines.push(line + i)
    line += part.count
  }
  const texts = after.split('\n')
  return { lines, main: lines.find((one) => hasValue(texts[one - 1])) ?? gap ?? lines[0] ?? null }
}
