import { formatCodeBlock, escapeMarkdownText } from '../../core/operate/runbook/markdown.ts'
import type { SummaryRow } from './row.ts'
import { type ConfigSummary, groupSummaryRows } from './summarise.ts'

// Formats the summary of a config as Markdown, for a ticket or a pull request.

/**
 * Formats a row as a list item. `words` is its value; YAML of several lines becomes an indented code block.
 */
function formatRow({ title, valueText, secondaryText, isCode }: SummaryRow): string {
  const label = `- **${escapeMarkdownText(title)}:**`
  const noteText = secondaryText ? ` (${escapeMarkdownText(secondaryText)})` : ''
  if (!isCode || !valueText.includes('\n')) return `${label} ${escapeMarkdownText(valueText)}${noteText}`
  return `${label}${noteText}\n${formatCodeBlock(valueText, 'yaml').replaceAll(/^/gm, '  ')}`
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
