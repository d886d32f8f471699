import { useEffect, useMemo } from 'react'
import {
  type RunbookBlock,
  type RunbookSection,
  formatRunbookMarkdown,
  type Runbook,
} from '../../core/operate/runbook/runbook.ts'
import { Button } from '../../ui/Button.tsx'
import { CommandBlock } from '../../ui/Commands.tsx'
import { CopyButton, DownloadButton } from '../../ui/ExportButtons.tsx'
import { useDeferredOutput } from '../../ui/pending-loads.ts'
import { copyNames } from '../../ui/messages.ts'
import { DataTable } from '../../ui/DataTable.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { PathCode, VisuallyHidden, RichText } from '../../ui/Text.tsx'
import { clearRequestedChapter, useRequestedChapter } from '../base/state/output-view.ts'
import { useStepTitle } from '../base/text/step-title.ts'
import { useWizard } from '../base/state/store.ts'
import { messages, explainMissingRunbook, buildRunbookFileName, buildPageRunbook } from './runbook-files.ts'
import styles from './RunbookPage.module.css'
import { useShownMemberState } from '../base/state/shown-cluster.ts'
import { ClusterChoice } from '../base/components/ClusterChoice.tsx'
import { busyPlaceholder } from '../base/loading/lazy-component.tsx'

// The Runbook page: the commands to install, back up, upgrade, repair and remove this virtual cluster, with
// its real names.

const buildChapterId = (id: string): string => `runbook-${id}`

function Chapter({ id, title, blocks }: RunbookSection): React.JSX.Element {
  return (
    <section className={styles['chapter']} aria-labelledby={buildChapterId(id)}>
      <h2 id={buildChapterId(id)} tabIndex={-1} className={styles['chapterTitle']}>
        {title}
      </h2>
      {blocks.map((block, index) => (
        // Blocks have no other identity than their position.
        // oxlint-disable-next-line react/no-array-index-key
        <BlockView key={index} block={block} chapter={title} />
      ))}
    </section>
  )
}

interface BlockViewProps {
  readonly block: RunbookBlock
  readonly chapter: string
}

function BlockView({ block, chapter }: BlockViewProps): React.JSX.Element {
  if (block.kind === 'text') return <p>{block.text}</p>
  if (block.kind === 'warning') return <Warning text={block.text} />
  if (block.kind === 'list') return <List items={block.items} />
  if (block.kind === 'command') return <CommandBlock {...block} />
  return <Table block={block} chapter={chapter} />
}

function Warning({ text }: { readonly text: string }): React.JSX.Element {
  return (
    <p className={styles['warning']}>
      <Icon name="warning" />
      <VisuallyHidden>{messages.warning()}: </VisuallyHidden>
      {text}
    </p>
  )
}

function List({ items }: { readonly items: readonly string[] }): React.JSX.Element {
  return (
    <ul>
      {items.map((item, index) => (
        // Two errors may have the same text.
        // oxlint-disable-next-line react/no-array-index-key
        <li key={index}>{item}</li>
      ))}
    </ul>
  )
}

interface TableProps {
  readonly block: Extract<RunbookBlock, { kind: 'table' }>
  readonly chapter: string
}

/** Whether a text is the path of a setting: words joined by dots. Paths may break at the dots. */
const isPath = (text: string): boolean => /^[a-z]\w*(\.\w+)+$/i.test(text)

function Table({ block, chapter }: TableProps): React.JSX.Element {
  const rows = block.rows.map((cells, index) => ({
    id: String(index),
    cells: cells.map((cell) => (isPath(cell) ? <PathCode key={cell} path={cell} /> : cell)),
  }))
  return <DataTable caption={`${chapter}: ${block.head.join(', ')}`} columns={block.head} rows={rows} />
}

/** Table of contents. Buttons, because links would change the address, which holds the current step. */
function Contents({ chapters }: { readonly chapters: readonly RunbookSection[] }): React.JSX.Element {
  return (
    <nav className={styles['contents']} aria-label={messages.chapters()}>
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

function scrollToChapter(id: string): void {
  const heading = document.getElementById(buildChapterId(id))
  heading?.scrollIntoView({ block: 'start' })
  heading?.focus({ preventScroll: true })
}

const marks = { link: (words: string) => <a href="#findings">{words}</a> }

/** Explains why there is no runbook and links to the findings. */
function NoRunbook({ reason }: { readonly reason: string }): React.JSX.Element {
  const isRejected = useWizard((state) => state.view.helmRejections.length > 0)
  return (
    <section className={styles['none']} aria-label={messages.whyNone()}>
      <h2>{messages.none()}</h2>
      <p>{reason}</p>
      {isRejected && (
        <p>
          <RichText text={messages.findingsHelp()} marks={marks} />
        </p>
      )}
    </section>
  )
}

export default function RunbookPage(): React.JSX.Element {
  // Deferred so that typing stays responsive: a runbook is long.
  // If the config describes several virtual clusters, the `first` is shown until the user selects one.
  const { areRulesLoaded, config, catalog, view } = useDeferredOutput(
    useShownMemberState('first-member', (state) => state),
  )
  // Names are known only after the templates are loaded.
  const runbook = useMemo(
    () => (areRulesLoaded ? buildPageRunbook({ config, catalog, view }) : null),
    [areRulesLoaded, config, catalog, view],
  )
  const reason = runbook && explainMissingRunbook(runbook)
  const heading = useStepTitle('runbook', messages.runbook())
  function renderBody(): React.JSX.Element {
    if (!runbook) return busyPlaceholder
    return reason === null ? <Book book={runbook} /> : <NoRunbook reason={reason} />
  }
  return (
    <article className={styles['page']} aria-label={messages.runbook()}>
      <h1 ref={heading} tabIndex={-1}>
        {runbook && reason === null ? runbook.title : messages.runbook()}
      </h1>
      {renderBody()}
    </article>
  )
}

const scrollDelayMs = 50

function Book({ book: runbook }: { readonly book: Runbook }): React.JSX.Element {
  const chapter = useRequestedChapter()
  useEffect(() => {
    if (chapter === null) return undefined
    // Wait briefly, because the title of the page takes the focus at the same time.
    const timer = setTimeout(() => {
      scrollToChapter(chapter)
      clearRequestedChapter()
    }, scrollDelayMs)
    return () => clearTimeout(timer)
  }, [chapter])
  return (
    <>
      <Actions book={runbook} />
      <div className={styles['columns']}>
        <Contents chapters={runbook.sections} />
        <div className={styles['chapters']}>
          {runbook.sections.map((section) => (
            <Chapter key={section.id} {...section} />
          ))}
        </div>
      </div>
    </>
  )
}

function Actions({ book: runbook }: { readonly book: Runbook }): React.JSX.Element {
  const markdown = (): string => formatRunbookMarkdown(runbook)
  return (
    <div className={styles['actions']}>
      <ClusterChoice until="first-member" />
      <CopyButton getText={markdown} label={copyNames.idle(messages.copiedMarkdown())} variant="plain" />
      <DownloadButton fileName={buildRunbookFileName()} getText={markdown} size="small">
        {messages.download()}
      </DownloadButton>
      <Button size="small" onClick={() => window.print()}>
        {messages.print()}
      </Button>
    </div>
  )
}
