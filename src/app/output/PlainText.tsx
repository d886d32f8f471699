import { memo, useEffect, useRef } from 'react'
import type { CodePaneProps, EditorMarker, LineRequest } from '../../editor/CodePane.tsx'
import { splitCodeLine } from '../../ui/code-line.ts'
import { buildHangingIndentStyle } from '../../ui/hanging-indent.ts'
import styles from './PlainText.module.css'

/**
 * `barredLines` get a bar in the margin, and `gapLines` a mark below them where lines were removed.
 * `lineNumbers` replaces the usual numbers. `onCursor` gets the selected line, and whether it was clicked.
 */
export interface PlainTextProps extends Pick<
  CodePaneProps,
  'marginBarLines' | 'linesAboveRemovals' | 'lineNumbers' | 'onCursorMove'
> {
  readonly label: string
  readonly text: string
  readonly markers?: readonly EditorMarker[] | undefined
  readonly highlightedLines?: readonly number[] | undefined
  readonly lineRequest?: LineRequest | null | undefined
  /** Shown at the end of a line. */
  readonly renderEnd?: (line: number) => React.ReactNode
}

/**
 * A read-only substitute for the editor. It is shown until the editor has loaded, and on screens too narrow
 * for it.
 */
export function PlainText(props: PlainTextProps): React.JSX.Element {
  const { label, text, markers, highlightedLines, marginBarLines, lineNumbers, lineRequest, onCursorMove } =
    props
  const frame = useRef<HTMLElement>(null)
  useEffect(() => {
    if (frame.current && lineRequest) scrollToLine(frame.current, lineRequest)
  }, [lineRequest])
  const marked = new Set(highlightedLines)
  const barred = new Set(marginBarLines)
  // If a line has both a warning and an error, the error wins.
  const severityByLine = new Map<number, 'error' | 'warning'>()
  for (const { severity, startLine } of markers ?? []) {
    if (severity === 'error') severityByLine.set(startLine, severity)
    if (severity === 'warning' && !severityByLine.has(startLine)) severityByLine.set(startLine, severity)
  }
  const lines = text.replace(/\r?\n$/, '').split(/\r?\n/)
  const cursorHandlers = onCursorMove && {
    onClick({ target }: React.MouseEvent) {
      const line = (target as Element).closest<HTMLElement>('[data-line]')?.dataset['line']
      const isClick = true
      if (line) onCursorMove(Number(line), isClick)
    },
    onKeyDown(event: React.KeyboardEvent<HTMLElement>) {
      let step = 0
      if (event.key === 'ArrowDown') step = 1
      if (event.key === 'ArrowUp') step = -1
      const line = (highlightedLines?.[0] ?? 0) + step
      if (step === 0 || line < 1 || line > lines.length) return
      event.preventDefault()
      const isClick = false
      onCursorMove(line, isClick)
      scrollToLine(event.currentTarget, { line })
    },
  }
  return (
    // Scrollable text must be focusable with the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section ref={frame} className={styles['frame']} aria-label={label} tabIndex={0} {...cursorHandlers}>
      <pre className={styles['text']} data-testid="plain-text">
        {lines.map((line, index) => (
          <Line
            // Lines have no other identity than their position.
            // oxlint-disable-next-line react/no-array-index-key
            key={index}
            number={index + 1}
            text={line}
            shownNumber={lineNumbers && (lineNumbers[index] ?? '')}
            isBarred={barred.has(index + 1)}
            isMarked={marked.has(index + 1)}
            hasGap={props.linesAboveRemovals?.includes(index + 1)}
            end={props.renderEnd?.(index + 1)}
            severity={severityByLine.get(index + 1)}
          />
        ))}
      </pre>
    </section>
  )
}

/**
 * Scrolls only the frame: `scrollIntoView` would also move the page, and the start of the keyboard's tab
 * order.
 */
function scrollToLine(frame: HTMLElement, { line, scrollOnlyAlignment }: LineRequest): void {
  const row = frame.querySelector<HTMLElement>(`[data-line="${line}"]`)
  if (!row) return
  const margin = 2 * row.offsetHeight
  // Unless it is wanted at the top, the line is centred only if it is near an edge or outside the frame.
  const top = row.offsetTop - frame.scrollTop
  if (scrollOnlyAlignment === 'top') frame.scrollTop = row.offsetTop - margin
  else if (top < margin || top > frame.clientHeight - 2 * margin)
    frame.scrollTop = row.offsetTop - frame.clientHeight / 2
}

interface LineProps {
  readonly number: number
  readonly text: string
  readonly isMarked: boolean
  readonly isBarred: boolean
  readonly hasGap: boolean | undefined
  readonly end: React.ReactNode
  readonly shownNumber: number | '' | undefined
  readonly severity: 'error' | 'warning' | undefined
}

const Line = memo(function Line(props: LineProps): React.JSX.Element {
  const { number, shownNumber, text, isMarked, isBarred, hasGap, end, severity } = props
  const { indent, key, rest, isComment } = splitCodeLine(text)
  return (
    <span
      className={styles['line']}
      data-line={number}
      data-number={shownNumber}
      data-barred={isBarred || undefined}
      data-marked={isMarked || undefined}
      data-gap={hasGap || undefined}
      style={buildHangingIndentStyle(text)}
    >
      {indent}
      <span className={isComment ? styles['comment'] : undefined} data-severity={severity}>
        {key && <span className={styles['key']}>{key}</span>}
        {rest}
      </span>
      {end}
      {'\n'}
    </span>
  )
})
