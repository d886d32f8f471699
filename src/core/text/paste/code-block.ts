import { t } from '../../../i18n/index.ts'
import { removeCommonIndent } from './indent.ts'
import { isBlankLine, isKeyLine, type PasteRepairResult, repairEachLine } from './paste-repair.ts'

// Removes the fences of a code block that were pasted along with a text. A fence is the mark that opens or
// closes the block in Markdown, Jira, a forum or HTML.

const backtickFence = '```'
const maxShownFenceLength = 20

/** Matches three or more backticks or tildes, optionally with a language: `~~~yaml`. */
const markdownOpeningPattern = /^[ \t]*(?<fence>`{3,}|~{3,})[ \t]*[\w+.{}=" -]*[ \t]*$/
/** Matches `{code}`, `{code:yaml}` and `{noformat}`. */
const jiraOpeningPattern = /^[ \t]*\{(?<tagName>code|noformat)(?::[^}]*)?\}[ \t]*$/i
/** Matches `[code]` and `[code=yaml]`. */
const forumOpeningPattern = /^[ \t]*\[(?<tagName>code)(?:=[^\]]*)?\][ \t]*$/i
/** Matches `<pre>`, `<code>` and `<pre><code class="yaml">`. */
const htmlOpeningPattern = /^[ \t]*<(?<tagName>pre|code)\b[^>]*>(?:<code\b[^>]*>)?[ \t]*$/i
/** Matches the closing fences that we recognise without their opening one: those of Markdown and Jira. */
const loneClosingFencePattern = /^[ \t]*(?:`{3,}|~{3,}|\{(?:code|noformat)\})[ \t]*$/

/** Empties the fence lines of a code block around the whole text. Returns null if there are none. */
export function removeCodeFence(lines: readonly string[]): PasteRepairResult | null {
  const firstIndex = lines.findIndex((line) => !isBlankLine(line))
  const lastIndex = lines.findLastIndex((line) => !isBlankLine(line))
  return removeInlineFences(lines, firstIndex, lastIndex) ?? removeFenceLines(lines, firstIndex, lastIndex)
}

/**
 * Removes fences that have no line of their own, as in chat messages. For example, the first line is
 * "```sync:" and the last line is "enabled: true```".
 */
function removeInlineFences(
  lines: readonly string[],
  firstIndex: number,
  lastIndex: number,
): PasteRepairResult | null {
  const firstLine = lines[firstIndex] ?? ''
  const lastLine = lines[lastIndex] ?? ''
  const hasFenceBeforeKey =
    firstLine.startsWith(backtickFence) && isKeyLine(firstLine.slice(backtickFence.length))
  if (!hasFenceBeforeKey || !lastLine.trimEnd().endsWith(backtickFence)) return null
  const stripFences = (line: string, index: number): string => {
    const content = index === firstIndex ? line.slice(backtickFence.length) : line
    return index === lastIndex ? content.trimEnd().slice(0, -backtickFence.length) : content
  }
  const getMessage = (): string => describeFence(backtickFence)
  return repairEachLine(lines, getMessage, stripFences)
}

/**
 * Empties the first and the last line if they are fences. One is enough, because a selection may miss the
 * other.
 */
function removeFenceLines(
  lines: readonly string[],
  firstIndex: number,
  lastIndex: number,
): PasteRepairResult | null {
  const firstLine = lines[firstIndex] ?? ''
  const lastLine = lines[lastIndex] ?? ''
  const openingFence = parseOpeningFence(firstLine)
  const hasMatchingClosingFence =
    openingFence !== null && lastIndex > firstIndex && closesFence(lastLine, openingFence)
  const fenceIndexes: number[] = []
  if (openingFence) fenceIndexes.push(firstIndex)
  if (hasMatchingClosingFence || loneClosingFencePattern.test(lastLine)) fenceIndexes.push(lastIndex)

  const [reportedIndex] = fenceIndexes
  if (reportedIndex === undefined) return null
  // With a further fence in between, as in a guide with two code blocks, the text is not one block.
  const hasInnerFence = lines
    .slice(firstIndex + 1, lastIndex)
    .some((line) => parseOpeningFence(line) !== null)
  if (hasInnerFence) return null
  const shownFence = (lines[reportedIndex] ?? '').trim().slice(0, maxShownFenceLength)
  return {
    lines: lines.map((line, index) => (fenceIndexes.includes(index) ? '' : line)),
    repairedProblem: { message: describeFence(shownFence), line: reportedIndex + 1 },
  }
}

interface OpeningFence {
  readonly isMarkdown: boolean
  /** The text that ends the code block, such as `~~~` or `[/code]`. It is in lower case. */
  readonly closingMark: string
}

/** Returns null if the line does not open a code block. */
function parseOpeningFence(line: string): OpeningFence | null {
  const markdownFence = markdownOpeningPattern.exec(line)?.groups?.['fence']
  if (markdownFence !== undefined) return { isMarkdown: true, closingMark: markdownFence }
  const closingTag = deriveClosingTag(line)
  return closingTag === null ? null : { isMarkdown: false, closingMark: closingTag.toLowerCase() }
}

const onlyBackticksOrTildesPattern = /^[`~]+$/
const leadingBracketPattern = /^[<{[]/

function closesFence(line: string, { isMarkdown, closingMark }: OpeningFence): boolean {
  const content = line.trim()
  // In Markdown, the closing fence may be longer than the opening one.
  if (isMarkdown) return content.startsWith(closingMark) && onlyBackticksOrTildesPattern.test(content)
  // Other tags may come first on the line, as in `</code></pre>`.
  return content.toLowerCase().endsWith(closingMark) && leadingBracketPattern.test(content)
}

/** If a line opens a code block, returns a test for the line that closes it. Otherwise, returns null. */
export function createClosingFenceTest(openingLine: string): ((line: string) => boolean) | null {
  const openingFence = parseOpeningFence(openingLine)
  return openingFence ? (line) => closesFence(line, openingFence) : null
}

/** Returns the content of each code block in a text. The last one may lack its closing fence. */
export function listCodeBlocks(text: string): readonly string[] {
  const blocks: string[][] = []
  let openingFence: OpeningFence | null = null
  for (const line of text.split('\n')) {
    if (!openingFence) {
      openingFence = parseOpeningFence(line)
      if (openingFence) blocks.push([])
    } else if (closesFence(line, openingFence)) openingFence = null
    else blocks.at(-1)?.push(line)
  }
  return blocks.map((lines) => `${removeCommonIndent(lines).join('\n')}\n`)
}

/**
 * Returns the closing tag for a fence of Jira, a forum or HTML, such as `[/code]` for `[code=yaml]`. Returns
 * null for any other line.
 */
function deriveClosingTag(openingLine: string): string | null {
  const readTagName = (pattern: RegExp): string | undefined => pattern.exec(openingLine)?.groups?.['tagName']
  const jiraTagName = readTagName(jiraOpeningPattern)
  if (jiraTagName) return `{${jiraTagName}}`
  const forumTagName = readTagName(forumOpeningPattern)
  if (forumTagName) return `[/${forumTagName}]`
  const htmlTagName = readTagName(htmlOpeningPattern)
  return htmlTagName ? `</${htmlTagName}>` : null
}

function describeFence(fence: string): string {
  return t`The marks of a code block (${fence}) are not part of the file.`
}
