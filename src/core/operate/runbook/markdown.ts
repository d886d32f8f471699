import { t } from '../../../i18n/index.ts'
import type { RunbookCommandBlock, Runbook, RunbookBlock } from './write.ts'

// Formats a runbook as Markdown.

/** Matches whitespace, control characters, and marks that change the text direction. */
const invisibleCharactersPattern = /[\s\p{Cc}\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu

/**
 * Matches a "link trigger", the character that makes a link: the `@` of `@name`, the `#` of `#1`, the colon
 * of `://`, and the dot of `www.`. A backslash does not stop such a link, so these characters are escaped
 * differently.
 */
const linkTriggerPattern = /[@#](?=\w)|:(?=\/\/)|(?<=\bwww)\./
const markdownSyntaxPattern = /[\\`*_{}<>[\]#|!~&]/
/**
 * Matches a link trigger, which it captures, or Markdown syntax. Both are replaced in one pass, so that
 * neither replacement is escaped again.
 */
const specialCharacterPattern = new RegExp(
  `(${linkTriggerPattern.source})|${markdownSyntaxPattern.source}`,
  'gi',
)

/** Matches a leading `-`, `+` or `=`, which would begin a list or underline a heading. */
const leadingMarkerPattern = /^[-+=]/
/** Matches the number in a leading `1. ` or `1) `, which would begin a numbered list. */
const listNumberPattern = /^(?<number>\d+)(?=[.)](?: |$))/

const backtickRunPattern = /`+/g
const minFenceLength = 3

export const describeRequiredShell = (): string => t`These commands need bash. On Windows, use WSL.`

/**
 * Returns the runbook as Markdown, ending with a newline. The sections are one heading level below the title.
 */
export function formatRunbookMarkdown({ title, sections }: Runbook, headingLevel = 1): string {
  const paragraphs = [formatHeading(title, headingLevel)]
  const hasCommands = sections.some(({ blocks }) => blocks.some(({ kind }) => kind === 'command'))
  if (hasCommands) paragraphs.push(describeRequiredShell())
  for (const section of sections) {
    paragraphs.push(
      formatHeading(section.title, headingLevel + 1),
      ...section.blocks.map((block) => formatBlock(block, headingLevel + 2)),
    )
  }
  return `${paragraphs.join('\n\n')}\n`
}

/**
 * Puts text on one line, and escapes everything that Markdown would interpret: `- a*b` becomes `\- a\*b`, and
 * `1. a` becomes `1\. a`.
 */
export function escapeMarkdownText(text: string): string {
  return text
    .replaceAll(invisibleCharactersPattern, ' ')
    .replaceAll(specialCharacterPattern, escapeCharacter)
    .replace(leadingMarkerPattern, '\\$&')
    .replace(listNumberPattern, '$<number>\\')
}

/**
 * GitHub and GitLab turn `@name`, `#1` and addresses into links and notifications even after a backslash, but
 * not if a part of them is code.
 */
function escapeCharacter(character: string, linkTrigger: string | undefined): string {
  return linkTrigger === undefined ? `\\${character}` : `<code>${character}</code>`
}

/** Returns a fenced code block. The fence is longer than any run of backticks in the text. */
export function formatCodeBlock(text: string, language: string): string {
  const backtickRuns = text.match(backtickRunPattern) ?? []
  const longestRunLength = Math.max(0, ...backtickRuns.map((run) => run.length))
  const fence = '`'.repeat(Math.max(minFenceLength, longestRunLength + 1))
  return `${fence}${language}\n${text}\n${fence}`
}

/** Returns a row of a table, with the text of each cell escaped. */
export const formatMarkdownTableRow = (cells: readonly string[]): string =>
  `| ${cells.map(escapeMarkdownText).join(' | ')} |`

function formatCommandBlock({ title, text, note }: RunbookCommandBlock): string {
  const paragraphs = [formatCodeBlock(text, 'sh')]
  if (title !== undefined) paragraphs.unshift(`**${escapeMarkdownText(title)}**`)
  if (note !== undefined) paragraphs.push(escapeMarkdownText(note))
  return paragraphs.join('\n\n')
}

function formatBlock(block: RunbookBlock, headingLevel: number): string {
  if (block.kind === 'text' && block.stepNumber !== undefined)
    return `${'#'.repeat(headingLevel)} ${block.stepNumber}. ${escapeMarkdownText(block.text)}`
  if (block.kind === 'text') return escapeMarkdownText(block.text)
  if (block.kind === 'warning') return `> **${t`Warning`}:** ${escapeMarkdownText(block.text)}`
  if (block.kind === 'list') return block.items.map((item) => `- ${escapeMarkdownText(item)}`).join('\n')
  if (block.kind === 'command') return formatCommandBlock(block)
  // The only remaining kind is a table.
  const separatorRow = `|${'---|'.repeat(block.head.length)}`
  const rows = [formatMarkdownTableRow(block.head), separatorRow, ...block.rows.map(formatMarkdownTableRow)]
  return rows.join('\n')
}

function formatHeading(title: string, headingLevel: number): string {
  return `${'#'.repeat(headingLevel)} ${escapeMarkdownText(title)}`
}
