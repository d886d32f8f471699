import { useEffect } from 'react'
import {
  type RunbookBlock,
  type RunbookSection,
  formatRunbookMarkdown,
  type Runbook,
} from '../../core/operate/runbook/runbook.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock, FoldedScript } from '../../ui/Commands.tsx'
import { CopyButton, DownloadButton } from '../../ui/ExportButtons.tsx'
import { copyButtonAriaLabels } from '../../ui/messages.ts'
import { DataTable } from '../../ui/DataTable.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { PathCode, VisuallyHidden, RichText } from '../../ui/Text.tsx'
import { clearRequestedChapter, useRequestedChapter } from '../base/state/output-view.ts'
import { useStepHeadingRef } from '../base/text/step-title.ts'
import { useWizard } from '../base/state/store.ts'
import { readRunbookFailureReason, buildRunbookFileName } from './runbook-files.ts'
import styles from './RunbookPage.module.css'
import { useRunbook } from './use-runbook.ts'
import { foldIfLong, nameScriptsAfterIntros } from '../base/export/fold-scripts.ts'
import { FleetMemberSelect } from '../base/components/ClusterChoice.tsx'
import { busyPlaceholder } from '../base/loading/lazy-component.tsx'
import { describeRequiredShell } from '../../core/operate/runbook/markdown.ts'
import { Prose } from '../../ui/Prose.tsx'

// The Runbook page: the commands to install, back up, upgrade, repair and remove this virtual cluster, with
// its real names. Each section of the runbook is shown as a chapter.

/** The title of the page takes the focus when it opens, so scrolling to a chapter waits this long. */
const scrollDelayMs = 50

/** Matches the path of a setting, such as `sync.toHost.pods`. */
const settingPathPattern = /^[a-z]\w*(\.\w+)+$/i

export default function RunbookPage(): React.JSX.Element {
  const runbook = useRunbook()
  const titleRef = useStepHeadingRef('runbook', t`Runbook`)
  const hasChapters = runbook !== null && readRunbookFailureReason(runbook) === null
  return (
    <article className={styles['page']} aria-label={t`Runbook`}>
      <h1 translate="no" ref={titleRef} tabIndex={-1}>
        {hasChapters ? runbook.title : t`Runbook`}
      </h1>
      {runbook ? <RunbookOrFailure runbook={runbook} /> : busyPlaceholder}
    </article>
  )
}

interface RunbookProps {
  readonly runbook: Runbook
}

function RunbookOrFailure({ runbook }: RunbookProps): React.JSX.Element {
  const failureReason = readRunbookFailureReason(runbook)
  return failureReason === null ? (
    <RunbookContent runbook={runbook} />
  ) : (
    <FailureNotice reason={failureReason} />
  )
}

/** Explains why there is no runbook. If Helm rejects the values, it links to the findings. */
function FailureNotice({ reason }: { readonly reason: string }): React.JSX.Element {
  const isRejectedByHelm = useWizard((state) => state.view.helmRejections.length > 0)
  return (
    <section className={styles['none']} aria-label={t`Why there is no runbook`}>
      <h2>{t`No runbook yet`}</h2>
      <p>{reason}</p>
      {isRejectedByHelm && (
        <p>
          <RichText
            text={t`<link>Findings</link> explain how to fix it.`}
            renderersByTag={{ link: renderFindingsLink }}
          />
        </p>
      )}
    </section>
  )
}

function renderFindingsLink(linkText: string): React.JSX.Element {
  return <a href="#findings">{linkText}</a>
}

function RunbookContent({ runbook }: RunbookProps): React.JSX.Element {
  const { sections: chapters } = runbook
  useScrollToRequestedChapter()
  useEffect(unfoldWhilePrinting, [])
  return (
    <>
      <p>{describeRequiredShell()}</p>
      <Toolbar runbook={runbook} />
      <div className={styles['columns']}>
        <TableOfContents chapters={chapters} />
        <div className={styles['chapters']}>
          {chapters.map((chapter) => (
            <Chapter key={chapter.id} {...chapter} />
          ))}
        </div>
      </div>
    </>
  )
}

/** In older browsers, no style can show the content of a closed `<details>`. */
function unfoldWhilePrinting(): () => void {
  window.addEventListener('beforeprint', unfoldUntilPrinted)
  return () => window.removeEventListener('beforeprint', unfoldUntilPrinted)
}

function unfoldUntilPrinted(): void {
  for (const fold of document.querySelectorAll('details:not([open])')) {
    fold.setAttribute('open', '')
    window.addEventListener('afterprint', () => fold.removeAttribute('open'), { once: true })
  }
}

/** Scrolls to the chapter that another part of the page has asked for, such as a search result. */
function useScrollToRequestedChapter(): void {
  const chapterId = useRequestedChapter()
  useEffect(() => {
    if (chapterId === null) return undefined
    const timer = setTimeout(() => {
      scrollToChapter(chapterId)
      clearRequestedChapter()
    }, scrollDelayMs)
    return () => clearTimeout(timer)
  }, [chapterId])
}

/** Troubleshoot asks for these chapters, although not every backing store has them. */
const fallbackChapterIds: Readonly<Record<string, string>> = {
  'lost-namespace': 'restore',
  restore: 'back-up',
}

function scrollToChapter(chapterId: string): void {
  const heading = document.getElementById(buildHeadingId(chapterId))
  const fallbackId = fallbackChapterIds[chapterId]
  if (!heading && fallbackId) scrollToChapter(fallbackId)
  heading?.scrollIntoView({ block: 'start' })
  heading?.focus({ preventScroll: true })
}

function buildHeadingId(chapterId: string): string {
  return `runbook-${chapterId}`
}

function Toolbar({ runbook }: RunbookProps): React.JSX.Element {
  const getMarkdown = (): string => formatRunbookMarkdown(runbook)
  const copyMarkdownLabel = copyButtonAriaLabels.idle(t`Markdown`)
  return (
    <div className={styles['actions']}>
      <FleetMemberSelect defaultSelection="first-member" />
      <CopyButton getText={getMarkdown} label={copyMarkdownLabel} variant="plain" />
      <DownloadButton fileName={buildRunbookFileName()} getText={getMarkdown} size="small">
        {t`Download Markdown`}
      </DownloadButton>
      <Button size="small" onClick={() => window.print()}>
        {t`Print`}
      </Button>
    </div>
  )
}

/** The entries are buttons, because links would change the URL fragment, which holds the current step. */
function TableOfContents({ chapters }: { readonly chapters: readonly RunbookSection[] }): React.JSX.Element {
  return (
    <nav className={styles['contents']} aria-label={t`Chapters`}>
      <ol>
        {chapters.map(({ id, title }) => (
          <li key={id}>
            <Button variant="link" onClick={() => scrollToChapter(id)}>
              {title}
            </Button>
          </li>
        ))}
      </ol>
    </nav>
  )
}

function Chapter({ id, title, blocks }: RunbookSection): React.JSX.Element {
  return (
    <section className={styles['chapter']} aria-labelledby={buildHeadingId(id)}>
      <h2 id={buildHeadingId(id)} tabIndex={-1} className={styles['chapterTitle']}>
        {title}
      </h2>
      {nameScriptsAfterIntros(blocks).map((block, index) => (
        // Blocks have no other identity than their position.
        // oxlint-disable-next-line react/no-array-index-key
        <Block key={index} block={block} chapterTitle={title} />
      ))}
    </section>
  )
}

interface BlockProps {
  readonly block: RunbookBlock
  readonly chapterTitle: string
}

function Block({ block, chapterTitle }: BlockProps): React.JSX.Element {
  if (block.kind === 'text' && block.stepNumber !== undefined)
    return (
      <h3 className={styles['stepTitle']}>
        <span className={styles['stepNumber']}>{block.stepNumber}</span> {block.text}
      </h3>
    )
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
