import type { SummaryRow } from './row.ts'
import { type ConfigSummary, groupSummaryRows } from './summarise.ts'
import { escapeMarkdownText, formatCodeBlock } from '../../core/text/markdown.ts'

// Formats the summary of a config as Markdown, for a ticket or a pull request.

/** Formats a row as a list item. A value that is YAML of several lines becomes a code block in that item. */
function formatRow({ title, valueText, secondaryText, isCode }: SummaryRow): string {
  const label = `- **${escapeMarkdownText(title)}:**`
  const suffix = secondaryText ? ` (${escapeMarkdownText(secondaryText)})` : ''
  const needsCodeBlock = isCode && valueText.includes('\n')
  if (!needsCodeBlock) return `${label} ${escapeMarkdownText(valueText)}${suffix}`
  const indentedCodeBlock = formatCodeBlock(valueText, 'yaml').replaceAll(/^/gm, '  ')
  return `${label}${suffix}\n${indentedCodeBlock}`
}

/** Returns a heading, one list for each section of the summary, and then the sentences in `remarks`. */
export function formatSummaryMarkdown(summary: ConfigSummary, remarks: readonly string[] = []): string {
  const sections = groupSummaryRows(summary).map(
    ({ title, rows }) => `### ${title}\n\n${rows.map(formatRow).join('\n')}`,
  )
  const heading = `## ${escapeMarkdownText(summary.title)}`
  const paragraphs = [heading, ...sections, ...remarks.map(escapeMarkdownText)]
  return `${paragraphs.join('\n\n')}\n`
}
