import { trimTrailingAsciiWhitespace, trimLeadingBlankLines } from '../core/text/go/line-breaks.ts'
import type { Path } from '../core/text/json.ts'
import { createYamlLocator } from '../core/text/values/locate.ts'
import { measureIndent } from '../core/text/basics.ts'
import { memoizeRecent } from '../core/text/memoize-recent.ts'

// Cuts a nested map out of a YAML text with its comments, for example the `spec.values` of a HelmRelease. It
// also declares `TextOrigin`, in which importers record where they found such a map.

/** Where imported values are written, so that a finding can point to its line in the imported file. */
export interface TextOrigin {
  /** The YAML that contains the values: the imported file, or a piece of it. */
  readonly text: string
  /** The path of the values in `text`. */
  readonly valuesPath: Path
  /** The number of lines before `text` in the imported file. */
  readonly lineOffset: number
  /** The number of characters before each line of `text` in the imported file. */
  readonly columnOffset: number
}

/** The lines below a key of a YAML text. */
interface NestedBlock {
  /** The lines of the whole text. The block goes from `startIndex` to just before `endIndex`. */
  readonly allLines: readonly string[]
  readonly startIndex: number
  readonly endIndex: number
  readonly indent: number
}

/** Matches a line on which only a comment follows the colon, such as `values: # ours`. */
const keyWithoutValuePattern = /:\s*(?:#.*)?$/

const hasContent = (line: string): boolean => line.trim() !== '' && !line.trimStart().startsWith('#')

/** The lines of a text, cached for the last one, because a file may contain thousands of releases. */
export const splitLinesCached = memoizeRecent((text: string): readonly string[] => text.split(/\r\n?|\n/))

/** Finds the lines below the key at a path. Returns null if the value is on the key's own line. */
export function findNestedBlock(text: string, path: Path): NestedBlock | null {
  const locateKey = createYamlLocator(text)
  const keyPosition = locateKey(path)
  const isWholePathFound = keyPosition?.foundKeyCount === path.length
  if (!keyPosition || !isWholePathFound) return null

  // Positions count lines and columns from 1.
  const keyLineIndex = keyPosition.startLine - 1
  const keyIndent = keyPosition.startColumn - 1
  const lines = splitLinesCached(text)
  if (!keyWithoutValuePattern.test(lines[keyLineIndex] ?? '')) return null

  const startIndex = keyLineIndex + 1
  let endIndex = startIndex
  const endsBlock = (line: string): boolean => line.trim() !== '' && measureIndent(line) <= keyIndent
  while (endIndex < lines.length && !endsBlock(lines[endIndex] ?? '')) endIndex++

  const firstContentLine = lines.slice(startIndex, endIndex).find(hasContent)
  if (firstContentLine === undefined) return null
  return { allLines: lines, startIndex, endIndex, indent: measureIndent(firstContentLine) }
}

/** Removes the blank lines around a part of a text and adds a final newline. */
export const trimAndEndWithNewline = (part: string): string =>
  `${trimTrailingAsciiWhitespace(trimLeadingBlankLines(part))}\n`

/**
 * Returns the lines below a key as a separate text, without their indentation. Returns null if the value is
 * on the key's own line. The caller must check that the result parses to the same values, because it may
 * refer to anchors outside.
 */
export function extractNestedText(text: string, path: Path): string | null {
  const block = findNestedBlock(text, path)
  if (!block) return null
  const { allLines, startIndex, endIndex, indent } = block
  const dedentedLines = allLines
    .slice(startIndex, endIndex)
    .map((line) => line.slice(Math.min(indent, measureIndent(line))))
  return trimAndEndWithNewline(dedentedLines.join('\n'))
}
