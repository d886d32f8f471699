import type { RunbookBlock, RunbookSection } from '../../operate/runbook/runbook.ts'
import { t } from '../../i18n/index.ts'
import { CommandBlock, FoldedScript } from '../../ui/Commands.tsx'
import { DataTable } from '../../ui/DataTable.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { PathCode, VisuallyHidden } from '../../ui/Text.tsx'
import styles from './RunbookPage.module.css'
import { foldIfLong, nameScriptsAfterIntros } from '../base/export/fold-scripts.ts'
import { Prose } from '../../ui/Prose.tsx'

// Shows the blocks of a runbook, on its page and in the recovery.

/** Matches the path of a setting, such as `sync.toHost.pods`. */
const settingPathPattern = /^[a-z]\w*(\.\w+)+$/i

interface RunbookBlocksProps extends Pick<RunbookSection, 'title' | 'blocks'> {
  readonly isOnlyPrinted?: boolean
}

export function RunbookBlocks({
  title,
  blocks,
  isOnlyPrinted = false,
}: RunbookBlocksProps): React.JSX.Element {
  return (
    <div className={styles['chapter']} data-only-printed={isOnlyPrinted}>
      {nameScriptsAfterIntros(blocks).map((block, index) => (
        // Blocks have no other identity than their position.
        // oxlint-disable-next-line react/no-array-index-key
        <Block key={index} block={block} chapterTitle={title} />
      ))}
    </div>
  )
}

/** In older browsers, no style can show the content of a closed `<details>`. */
export function unfoldWhilePrinting(): () => void {
  window.addEventListener('beforeprint', unfoldUntilPrinted)
  return () => window.removeEventListener('beforeprint', unfoldUntilPrinted)
}

function unfoldUntilPrinted(): void {
  for (const fold of document.querySelectorAll('details:not([open])')) {
    fold.setAttribute('open', '')
    window.addEventListener('afterprint', () => fold.removeAttribute('open'), { once: true })
  }
}

interface BlockProps {
  readonly block: RunbookBlock
  readonly chapterTitle: string
}

function Block({ block, chapterTitle }: BlockProps): React.JSX.Element {
  if (block.kind === 'text' && block.stepNumber !== undefined) return <StepHeading title={block.text} />
  if (block.kind === 'text')
    return (
      <p>
        <Prose text={block.text} />
      </p>
    )
  if (block.kind === 'warning') return <WarningBlock text={block.text} />
  if (block.kind === 'list') return <ListBlock items={block.items} />
  if (block.kind === 'table') return <TableBlock block={block} chapterTitle={chapterTitle} />
  // A script without a title stays open: under the chapter's title, several scripts would look the same.
  const fold = foldIfLong(block)
  return fold ? <FoldedScript {...block} {...fold} /> : <CommandBlock {...block} />
}

export function StepHeading({ title }: { readonly title: string }): React.JSX.Element {
  return (
    <h3 className={styles['stepTitle']}>
      <span className={styles['stepNumber']} />
      {title}
    </h3>
  )
}

function WarningBlock({ text }: { readonly text: string }): React.JSX.Element {
  return (
    <p className={styles['warning']}>
      <Icon name="warning" />
      <VisuallyHidden>{t`Warning`}: </VisuallyHidden>
      <Prose text={text} />
    </p>
  )
}

function ListBlock({ items }: { readonly items: readonly string[] }): React.JSX.Element {
  return (
    <ul>
      {items.map((item, index) => (
        // Two items may have the same text.
        // oxlint-disable-next-line react/no-array-index-key
        <li key={index}>
          <Prose text={item} />
        </li>
      ))}
    </ul>
  )
}

interface TableBlockProps {
  readonly block: Extract<RunbookBlock, { kind: 'table' }>
  readonly chapterTitle: string
}

/** A cell with the path of a setting is shown as code that may wrap at its dots. */
function TableBlock({ block, chapterTitle }: TableBlockProps): React.JSX.Element {
  const rows = block.rows.map((cells, index) => ({
    id: String(index),
    cells: cells.map((cell) => (settingPathPattern.test(cell) ? <PathCode key={cell} path={cell} /> : cell)),
  }))
  return <DataTable caption={`${chapterTitle}: ${block.head.join(', ')}`} columns={block.head} rows={rows} />
}
