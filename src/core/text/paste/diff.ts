import { t } from '../../../i18n/index.ts'
import { measureIndent } from '../basics.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult } from './paste-repair.ts'

// Turns a pasted diff of a values file into the file after the change.

/** Matches the lines that Git and `diff -u` write about a file, such as `--- a/values.yaml`. */
const fileHeaderPattern =
  /^(?:diff |index [\da-f]+\.\.|--- |\+\+\+ |(?:new|deleted) file mode |(?:old|new) mode |similarity index |rename |\\ No newline)/
/**
 * Matches `@@ -1,4 +1,5 @@ sync:`. The context is the line of the top-level key above the hunk, here `sync:`.
 */
const hunkHeaderPattern = /^@@ -\d+(?:,\d+)? \+\d+(?:,\d+)? @@ ?(?<context>.*)$/
/** Matches an added, removed, unchanged or empty line of a hunk. */
const hunkLinePattern = /^(?:[+\- ]|$)/
/** Matches `+a: 1`, but not the header `+++ b/values.yaml`. */
const addedLinePattern = /^\+(?!\+\+ )/
const addedOrUnchangedMarkPattern = /^[+ ]/
/**
 * Matches what to drop after the first hunk header: removed lines, Git's remarks, and the header of a further
 * file.
 */
const droppedLinePattern = /^(?:-|\\ No newline|diff --git |index [\da-f]+\.\.|\+\+\+ )/
const topLevelKeyPattern = /^[\w-]+:/
const topLevelKeyWithoutValuePattern = /^[\w-]+:[ \t]*$/
const indentedLinePattern = /^\s/
const unindentedContentPattern = /^[^\s#]/

/**
 * If the pasted lines are the output of `git diff` or `diff -u`, or only its changed lines, returns the file
 * after the change, or a message for the user if parts are missing. Otherwise, returns null.
 */
export function extractFileFromDiff(lines: readonly string[]): PasteRepairResult | null {
  const hasHunkHeader = lines.some((line) => hunkHeaderPattern.test(line))
  const looksLikeDiff = hasHunkHeader || lines.every(isDiffLine)
  if (!looksLikeDiff || !lines.some(isAddedKeyLine)) return null

  const fileLines = convertDiffLines(lines, { hasHunkHeader })
  const diffStartLine = lines.findIndex((line) => !isBlankLine(line)) + 1
  const firstKeyIndex = fileLines.findIndex(isKeyLine)
  // If the first key is indented while other lines are not, the diff starts in the middle of a section.
  const isFirstKeyIndented = indentedLinePattern.test(fileLines[firstKeyIndex] ?? '')
  const lacksParentKeys = isFirstKeyIndented && fileLines.some((line) => unindentedContentPattern.test(line))
  const orphanIndex = lacksParentKeys ? firstKeyIndex : findHunkWithoutParents(lines, fileLines)
  if (orphanIndex >= 0) {
    const message = t`This diff shows only parts of the file, without the keys above line ${orphanIndex + 1}. Open the whole file instead.`
    return { problemForUser: { message, line: diffStartLine } }
  }
  const message = t`This is a diff. Its marks and removed lines are not part of the file after the change.`
  return { lines: fileLines, repairedProblem: { message, line: diffStartLine } }
}

const contentLinePattern = /^\s*[^\s#]/
const blockKeyPattern = /^\s*[^\s#-].*:\s*$/

/**
 * A hunk header names only the top-level key. If a hunk starts deeper than directly below that key, it would
 * get the keys of the lines before it as its parents. Returns the index of its first line, or -1.
 */
function findHunkWithoutParents(diffLines: readonly string[], fileLines: readonly string[]): number {
  const starts: { readonly index: number; readonly hasTopLevelKey: boolean }[] = []
  // Files are indented by 4 spaces at most, unless the diff shows otherwise.
  let indentStep: number | undefined
  let header: string | undefined
  let previousLine: string | undefined
  for (const [index, line] of fileLines.entries()) {
    const context = hunkHeaderPattern.exec(diffLines[index] ?? '')?.groups?.['context']
    if (context !== undefined) header = context
    if (context !== undefined || !contentLinePattern.test(line)) continue
    if (header !== undefined) {
      const hasTopLevelKey = topLevelKeyWithoutValuePattern.test(header)
      // Without any key before it, the text is placed like any other snippet.
      if (hasTopLevelKey || previousLine !== undefined) starts.push({ index, hasTopLevelKey })
    } else if (previousLine !== undefined && blockKeyPattern.test(previousLine)) {
      const step = measureIndent(line) - measureIndent(previousLine)
      if (step > 0) indentStep = Math.min(step, indentStep ?? step)
    }
    header = undefined
    previousLine = line
  }
  const maxIndent = Math.max(2, indentStep ?? 4)
  const orphan = starts.find(({ index, hasTopLevelKey }) => {
    const line = fileLines[index] ?? ''
    return measureIndent(line) > (hasTopLevelKey ? maxIndent : 0) || line.trimStart().startsWith('- ')
  })
  return orphan?.index ?? -1
}

function isDiffLine(line: string): boolean {
  return hunkLinePattern.test(line) || fileHeaderPattern.test(line) || hunkHeaderPattern.test(line)
}

function isAddedKeyLine(line: string): boolean {
  return addedLinePattern.test(line) && isKeyLine(line.slice('+'.length))
}

/**
 * Returns each line as it is after the change. A line that is not part of the file becomes empty, so that the
 * line numbers stay the same. A hunk header such as `@@ -4,2 +4,3 @@ sync:` becomes the line `sync:`, unless
 * that is already the most recent top-level key.
 */
function convertDiffLines(
  diffLines: readonly string[],
  { hasHunkHeader }: { readonly hasHunkHeader: boolean },
): readonly string[] {
  const fileLines: string[] = []
  // Without any hunk header, the user has pasted only the lines of a hunk, so nothing precedes it.
  let isBeforeFirstHunk = hasHunkHeader
  let lastTopLevelLine = ''
  for (const line of diffLines) {
    const hunkContext = hunkHeaderPattern.exec(line)?.groups?.['context']
    if (hunkContext !== undefined) {
      isBeforeFirstHunk = false
      const isNewTopLevelKey =
        topLevelKeyWithoutValuePattern.test(hunkContext) && hunkContext !== lastTopLevelLine
      if (isNewTopLevelKey) lastTopLevelLine = hunkContext
      fileLines.push(isNewTopLevelKey ? hunkContext : '')
    } else if (isBeforeFirstHunk || droppedLinePattern.test(line)) {
      fileLines.push('')
    } else {
      const fileLine = line.replace(addedOrUnchangedMarkPattern, '')
      if (topLevelKeyPattern.test(fileLine)) lastTopLevelLine = fileLine.trimEnd()
      fileLines.push(fileLine)
    }
  }
  return fileLines
}
