import { t } from '../../../i18n/index.ts'
import type { PastedBlock, Runbook, RunbookBlock } from './write.ts'

/**
 * Puts text on one line of Markdown, with no other meaning than its characters. GitHub and GitLab turn `@name`, `#1` and addresses into
 * links and notifications even after a backslash, but not if a part of them is code.
 */
export const markdownText = (text: string): string =>
  text
    .replaceAll(/[\s\p{Cc}\u200e\u200f\u202a-\u202e\u2066-\u2069]+/gu, ' ')
    .replaceAll(
      /([@#](?=\w)|:(?=\/\/)|(?<=\bwww)\.)|[\\`*_{}<>[\]#|!~&]/gi,
      (sign, active: string | undefined) => (active === undefined ? `\\${sign}` : `<code>${sign}</code>`),
    )
    .replace(/^[-+=]/, '\\$&')
    .replace(/^(\d+)(?=[.)](?: |$))/, '$1\\')

/** A block of code, whatever it contains. */
export function fencedCode(text: string, language: string): string {
  const longest = Math.max(0, ...[...text.matchAll(/`+/g)].map(([run]) => run.length))
  const fence = '`'.repeat(Math.max(3, longest + 1))
  return `${fence}${language}\n${text}\n${fence}`
}

/** A row of a table, with the text of each cell escaped. */
export const tableRow = (cells: readonly string[]): string => `| ${cells.map(markdownText).join(' | ')} |`

function commandMarkdown({ text, note }: PastedBlock): string {
  const code = fencedCode(text, 'sh')
  return note === undefined ? code : `${code}\n\n${markdownText(note)}`
}

function blockMarkdown(block: RunbookBlock): string {
  if (block.kind === 'text') return markdownText(block.text)
  if (block.kind === 'warning') return `> **${t`Warning`}:** ${markdownText(block.text)}`
  if (block.kind === 'list') return block.items.map((item) => `- ${markdownText(item)}`).join('\n')
  if (block.kind === 'command') return commandMarkdown(block)
  const line = `|${'---|'.repeat(block.head.length)}`
  return [tableRow(block.head), line, ...block.rows.map(tableRow)].join('\n')
}

/** The runbook as Markdown, ending with a newline. Names from the user's input are escaped. `level`: that of the first heading. */
export function runbookMarkdown({ title, sections }: Runbook, level = 1): string {
  const mark = '#'.repeat(level)
  const chapters = sections.map((section) =>
    [`#${mark} ${markdownText(section.title)}`, ...section.blocks.map(blockMarkdown)].join('\n\n'),
  )
  return `${[`${mark} ${markdownText(title)}`, ...chapters].join('\n\n')}\n`
}
