import { diffLines } from 'diff'
import { useMemo } from 'react'
import styles from './DiffLines.module.css'

type DiffSign = '+' | '-' | ' '

interface DiffLinesProps {
  /** Accessible name. */
  readonly label: string
  readonly before: string
  readonly after: string
}

/** Line-by-line diff of two texts with a few lines of context. */
export function DiffLines({ label, before, after }: DiffLinesProps): React.JSX.Element {
  const hunks = useMemo(() => diffLines(before, after), [before, after])
  return (
    // Scrollable regions must be focusable with the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section className={styles['diff']} aria-label={label} tabIndex={0}>
      <pre>
        {hunks.map((hunk, index) => (
          // Hunks have no other identity than their position.
          // oxlint-disable-next-line react/no-array-index-key
          <DiffHunk
            key={index}
            sign={getSign(hunk)}
            text={hunk.value}
            isFirst={index === 0}
            isLast={index === hunks.length - 1}
          />
        ))}
      </pre>
    </section>
  )
}

function getSign(hunk: { readonly added?: boolean; readonly removed?: boolean }): DiffSign {
  if (hunk.added) return '+'
  return hunk.removed ? '-' : ' '
}

const classBySign = { '+': 'added', '-': 'removed', ' ': 'same' } as const

const contextLineCount = 3

interface DiffHunkProps {
  readonly sign: DiffSign
  readonly text: string
  readonly isFirst: boolean
  readonly isLast: boolean
}

/**
 * Shows a run of added, removed or unchanged lines. Of unchanged lines, only those next to a change are
 * shown.
 */
function DiffHunk({ sign, text, isFirst, isLast }: DiffHunkProps): React.JSX.Element {
  const lines = text.replace(/\n$/, '').split('\n')
  const linesAfterPreviousChange = isFirst ? [] : lines.slice(0, contextLineCount)
  const linesBeforeNextChange = isLast ? [] : lines.slice(-contextLineCount)
  const collapsedLines = [...linesAfterPreviousChange, '…', ...linesBeforeNextChange]
  const isCollapsedShorter = collapsedLines.length < lines.length
  const shouldCollapse = sign === ' ' && isCollapsedShorter
  const visibleLines = shouldCollapse ? collapsedLines : lines
  return (
    <span className={styles[classBySign[sign]]}>
      {visibleLines.map((line) => `${sign} ${line}\n`).join('')}
    </span>
  )
}
