import { measureIndent } from '../../core/index.ts'

// Cuts the Helm values out of a document in an editor. It goes by indentation, because the text is often not
// valid YAML while somebody types.

export interface ValuesBlock {
  /**
   * The unindented values. All other lines of the document are blanked, so that line numbers stay the same.
   */
  readonly text: string
  /** The number of columns that were removed from each line. */
  readonly indent: number
}

/**
 * Matches a line that opens a block of values, such as `values:`, `- valuesObject:` or
 * `valuesContent: |- # comment`.
 */
const valuesKeyPattern =
  /^ *(?:- )?(?:values|valuesObject|valuesInline|valuesContent)\s*:\s*(?:[|>][-+\d]*\s*)?(?:#.*)?$/

/** An empty block is assumed to be indented by this many spaces more than its key. */
const usualIndentStep = 2

export const isKubernetesObject = (text: string): boolean => /^(?:apiVersion|kind):/m.test(text)

/**
 * Finds the values around a line: a whole values file, or the block below `values:` in a HelmRelease, an
 * Application and others. Returns null if the line is outside of all values.
 */
export function findValuesBlock(text: string, lineIndex: number): ValuesBlock | null {
  if (!isKubernetesObject(text)) return { text, indent: 0 }
  const lines = text.split(/\r\n?|\n/)
  const keyLineIndex = findEnclosingValuesKey(lines, lineIndex)
  return keyLineIndex === null ? null : extractBlock(lines, keyLineIndex)
}

/** Walks up through the parents of a line, and returns the index of the first that is a key for values. */
function findEnclosingValuesKey(lines: readonly string[], startIndex: number): number | null {
  // A parent is indented less than every line between it and the start line. Blank lines do not count.
  let smallestIndent = Infinity
  for (let index = startIndex; index >= 0; index--) {
    const line = lines[index] ?? ''
    if (isBlank(line)) continue
    const indent = measureIndent(line)
    const isParent = index !== startIndex && indent < smallestIndent
    if (isParent && valuesKeyPattern.test(line)) return index
    smallestIndent = Math.min(smallestIndent, indent)
    if (smallestIndent === 0) return null
  }
  return null
}

/** The block starts below its key, and ends before the next line that is not indented more than that key. */
function extractBlock(lines: readonly string[], keyLineIndex: number): ValuesBlock {
  const keyIndent = measureIndent(lines[keyLineIndex] ?? '')
  const startIndex = keyLineIndex + 1
  const nextKeyIndex = lines.findIndex(
    (line, index) => index >= startIndex && !isBlank(line) && measureIndent(line) <= keyIndent,
  )
  const endIndex = nextKeyIndex < 0 ? lines.length : nextKeyIndex
  const firstValueLine = lines.slice(startIndex, endIndex).find((line) => !isBlank(line))
  const indent = firstValueLine === undefined ? keyIndent + usualIndentStep : measureIndent(firstValueLine)
  const isInBlock = (index: number): boolean => index >= startIndex && index < endIndex
  const blockLines = lines.map((line, index) => (isInBlock(index) ? line.slice(indent) : ''))
  return { text: blockLines.join('\n'), indent }
}

function isBlank(line: string): boolean {
  return line.trim() === ''
}
