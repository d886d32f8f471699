import { fencedCode, markdownText } from '../../core/operate/runbook/markdown.ts'
import type { SummaryRow } from './row.ts'
import { type ConfigSummary, summarySections } from './summarise.ts'

function rowMarkdown({ title, words, note, isCode }: SummaryRow): string {
  const head = `- **${markdownText(title)}:**`
  const tail = note ? ` (${markdownText(note)})` : ''
  if (!isCode || !words.includes('\n')) return `${head} ${markdownText(words)}${tail}`
  return `${head}${tail}\n${fencedCode(words, 'yaml').replaceAll(/^/gm, '  ')}`
}

/** The summary for a ticket or a pull request. `remarks` are sentences to end with. */
export function summaryMarkdown(summary: ConfigSummary, remarks: readonly string[] = []): string {
  const sections = summarySections(summary).map(
    ({ title, rows }) => `### ${title}\n\n${rows.map(rowMarkdown).join('\n')}`,
  )
  return `${[`## ${markdownText(summary.title)}`, ...sections, ...remarks.map(markdownText)].join('\n\n')}\n`
}
