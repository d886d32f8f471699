import { t } from '../../../i18n/index.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult } from './paste-repair.ts'

const diffHeader =
  /^(?:diff |index [\da-f]+\.\.|--- |\+\+\+ |(?:new|deleted) file mode |(?:old|new) mode |similarity index |rename |\\ No newline)/
/** Matches `@@ -1,4 +1,5 @@ sync:`, and captures the text after it. */
const hunkHeader = /^@@ -\d+(?:,\d+)? \+\d+(?:,\d+)? @@ ?(.*)$/

/**
 * If the pasted lines are the output of `git diff` or `diff -u`, or only its changed lines, returns the file
 * after the change, or a question for the user if parts are missing. Otherwise, returns null.
 */
export function extractFileFromDiff(lines: readonly string[]): PasteRepairResult | null {
  const first = lines.findIndex((line) => !isBlankLine(line))
  const hasHunkHeader = lines.some((line) => hunkHeader.test(line))
  const areAllLinesMarked = lines.every(
    (line) => /^(?:[+\- ]|$)/.test(line) || diffHeader.test(line) || hunkHeader.test(line),
  )
  const hasAddedKey = lines.some((line) => /^\+(?!\+\+ )/.test(line) && isKeyLine(line.slice(1)))
  if (!hasAddedKey || (!hasHunkHeader && !areAllLinesMarked)) return null
  const state = { isStarted: !hasHunkHeader, section: '' }
  const newLines = lines.map((line) => convertDiffLine(line, state))
  const start = newLines.findIndex((line) => isKeyLine(line))
  // A part from the middle of a file has lost the keys above it.
  if (/^\s/.test(newLines[start] ?? '') && newLines.some((line) => /^[^\s#]/.test(line)))
    return {
      problemForUser: {
        message: t`This diff shows only parts of the file, without the keys above line ${start + 1}. Open the whole file instead.`,
        line: first + 1,
      },
    }
  const message = t`This is a diff. Its marks and removed lines are not part of the file after the change.`
  return { lines: newLines, repairedProblem: { message, line: first + 1 } }
}

interface DiffState {
  /** Whether the file's lines have begun, after the header of the diff. */
  isStarted: boolean
  /** The top-level key of the last line. */
  section: string
}

/**
 * Returns a line as it is after the change, or an empty string if it is not part of the file. Git names the
 * top-level key of a hunk after `@@`, which we use if the diff does not show the key itself.
 */
function convertDiffLine(line: string, state: DiffState): string {
  const [, section] = hunkHeader.exec(line) ?? []
  if (section !== undefined) {
    state.isStarted = true
    const isNewSection = /^[\w-]+:[ \t]*$/.test(section) && section !== state.section
    if (isNewSection) state.section = section
    return isNewSection ? section : ''
  }
  // Drop the header, removed lines and Git's remarks.
  if (!state.isStarted || /^(?:-|\\ No newline|diff --git |index [\da-f]+\.\.|\+\+\+ )/.test(line)) return ''
  const content = /^[+ ]/.test(line) ? line.slice(1) : line
  if (/^[\w-]+:/.test(content)) state.section = content.trimEnd()
  return content
}
