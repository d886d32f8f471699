import { t } from '../../../i18n/index.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult, repairMatchingLines } from './paste-repair.ts'

// Removes the fences of a code block that were pasted along with a text.

/**
 * The marks of a code block in Markdown, Jira, forums and HTML; `name` is the part that the closing mark
 * repeats.
 */
const openingFence =
  /^[ \t]*(?:(?<name>`{3,}|~{3,})[ \t]*[\w+.{}=" -]*|\{(?<jira>code|noformat)(?::[^}]*)?\}|\[(?<forum>code)(?:=[^\]]*)?\]|<(?<html>pre|code)\b[^>]*>(?:<code\b[^>]*>)?)[ \t]*$/i

/** If a line opens a code block, returns a test for the line that closes it. Otherwise, returns null. */
export function createClosingFenceTest(line: string): ((line: string) => boolean) | null {
  const { name, jira, forum, html } = openingFence.exec(line)?.groups ?? {}
  if (name !== undefined)
    return (candidate) => candidate.trim().startsWith(name) && /^[`~]+$/.test(candidate.trim())
  const word = jira ?? forum ?? html
  if (word === undefined) return null
  let closingTag = `</${word}>`
  if (jira) closingTag = `{${word}}`
  else if (forum) closingTag = `[/${word}]`
  const end = closingTag.toLowerCase()
  return (candidate) => candidate.trim().toLowerCase().endsWith(end) && /^[<{[]/.test(candidate.trim())
}

const describeFence = (mark: string): string =>
  t`The marks of a code block (${mark}) are not part of the file.`

/** Empties the fence lines of a code block around the whole text. Returns null if there are none. */
export function removeCodeFence(lines: readonly string[]): PasteRepairResult | null {
  const first = lines.findIndex((line) => !isBlankLine(line))
  const last = lines.findLastIndex((line) => !isBlankLine(line))
  const attachedOutcome = removeAttachedFences(lines, first, last)
  if (attachedOutcome) return attachedOutcome
  const isClosingFence = createClosingFenceTest(lines[first] ?? '')
  const hasMatchingEnd = last > first && isClosingFence?.(lines[last] ?? '') === true
  // A selection may miss one of the two fences.
  const endsWithFence =
    hasMatchingEnd || /^[ \t]*(?:`{3,}|~{3,}|\{(?:code|noformat)\})[ \t]*$/.test(lines[last] ?? '')
  const closingIndex = endsWithFence ? last : -1
  const hasInnerFence = lines.some(
    (line, index) => index > first && index < last && createClosingFenceTest(line) !== null,
  )
  const startsWithFence = isClosingFence !== null
  if (hasInnerFence || (!startsWithFence && !endsWithFence)) return null
  const reportedIndex = startsWithFence ? first : closingIndex
  const mark = (lines[reportedIndex] ?? '').trim().slice(0, 20)
  return {
    lines: lines.map((line, index) =>
      (index === first && startsWithFence) || index === closingIndex ? '' : line,
    ),
    repairedProblem: {
      message: describeFence(mark),
      line: reportedIndex + 1,
    },
  }
}

/** Chats put the marks directly before the first and after the last word. */
function removeAttachedFences(
  lines: readonly string[],
  first: number,
  last: number,
): PasteRepairResult | null {
  const [start = '', end = ''] = [lines[first], lines[last]]
  if (!start.startsWith('```') || !isKeyLine(start.slice(3)) || !end.trimEnd().endsWith('```')) return null
  return repairMatchingLines(
    lines,
    () => describeFence('```'),
    (line, index) => {
      const content = index === first ? line.slice(3) : line
      return index === last ? content.trimEnd().slice(0, -3) : content
    },
  )
}
