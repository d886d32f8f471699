import { useEffect, useImperativeHandle, useRef } from 'react'
import type { CodePaneProps, EditorMarker, LineRequest } from '../../editor/CodePane.tsx'
import { useCopyOfAll } from '../../editor/copy-all.ts'
import { useKeptScroll } from '../../ui/keep-scroll.ts'
import { PlainLine, splitLines, type UnderlineSeverity } from './PlainLine.tsx'
import styles from './PlainText.module.css'

// A read-only substitute for the code editor, with the same decorations. It is shown until the editor has
// loaded, and on screens that are too narrow for the editor. Line numbers start at 1.

export interface PlainTextProps extends Pick<
  CodePaneProps,
  'marginBarLines' | 'linesAboveRemovals' | 'lineNumbers' | 'onCursorMove' | 'getCopyOfAll'
> {
  readonly label: string
  readonly text: string
  /** The errors and warnings whose first lines are underlined. */
  readonly markers?: readonly EditorMarker[] | undefined
  /** There is no real cursor, so the arrow keys move from the first of these lines. */
  readonly highlightedLines?: readonly number[] | undefined
  /** Each new object scrolls its line into view. */
  readonly lineRequest?: LineRequest | null | undefined
  readonly renderLineSuffix?: (lineNumber: number) => React.ReactNode
}

const lineStepsByKey: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 }

/** A line that is scrolled to the top keeps this many lines above it. */
const scrollMarginLines = 2

export function PlainText(props: PlainTextProps): React.JSX.Element {
  const { label, text, lineNumbers: customLineNumbers, lineRequest } = props
  const frameRef = useRef<HTMLElement>(null)
  // The frame needs two refs.
  useImperativeHandle(useKeptScroll(label), () => frameRef.current as HTMLElement, [])
  useCopyOfAll(props, () => String(getSelection()))
  useEffect(() => {
    if (frameRef.current && lineRequest) scrollToLine(frameRef.current, lineRequest)
  }, [lineRequest])
  const highlightedLines = new Set(props.highlightedLines)
  const marginBarLines = new Set(props.marginBarLines)
  const severitiesByLine = findSeveritiesByLine(props.markers ?? [])
  const lineTexts = splitLines(text)
  const cursorHandlers = createCursorHandlers(props, lineTexts.length)
  const lastNumber = customLineNumbers?.findLast((number) => number !== null) ?? lineTexts.length
  const marginStyle = { '--digits': String(lastNumber).length } as React.CSSProperties

  function renderLine(lineText: string, index: number): React.JSX.Element {
    const lineNumber = index + 1
    // With custom numbers, a line that has none gets an empty margin.
    const marginLabel = customLineNumbers ? (customLineNumbers[index] ?? '') : undefined
    return (
      <PlainLine
        key={lineNumber}
        lineNumber={lineNumber}
        text={lineText}
        marginLabel={marginLabel}
        hasMarginBar={marginBarLines.has(lineNumber)}
        isHighlighted={highlightedLines.has(lineNumber)}
        hasRemovalBelow={props.linesAboveRemovals?.includes(lineNumber)}
        suffix={props.renderLineSuffix?.(lineNumber)}
        severity={severitiesByLine.get(lineNumber)}
      />
    )
  }

  return (
    // Scrollable text must be focusable with the keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section ref={frameRef} className={styles['frame']} aria-label={label} tabIndex={0} {...cursorHandlers}>
      <pre className={styles['text']} data-testid="plain-text" style={marginStyle}>
        {lineTexts.map(renderLine)}
      </pre>
    </section>
  )
}

/** If a line has both a warning and an error, the error wins. */
function findSeveritiesByLine(markers: readonly EditorMarker[]): ReadonlyMap<number, UnderlineSeverity> {
  const severitiesByLine = new Map<number, UnderlineSeverity>()
  for (const { severity, startLine } of markers) {
    if (severity === 'error') severitiesByLine.set(startLine, severity)
    if (severity === 'warning' && !severitiesByLine.has(startLine)) severitiesByLine.set(startLine, severity)
  }
  return severitiesByLine
}

/** Imitates a cursor: a click or an arrow key reports a line to `onCursorMove`. */
function createCursorHandlers(
  { onCursorMove, highlightedLines }: PlainTextProps,
  lineCount: number,
): React.DOMAttributes<HTMLElement> {
  if (!onCursorMove) return {}
  return {
    onClick({ target }) {
      const lineAttribute = (target as Element).closest<HTMLElement>('[data-line]')?.dataset['line']
      const isClick = true
      if (lineAttribute) onCursorMove(Number(lineAttribute), isClick)
    },
    onKeyDown(event) {
      const lineStep = lineStepsByKey[event.key]
      if (lineStep === undefined) return
      const currentLineNumber = highlightedLines?.[0] ?? 0
      const nextLineNumber = currentLineNumber + lineStep
      if (nextLineNumber < 1 || nextLineNumber > lineCount) return
      event.preventDefault()
      const isClick = false
      onCursorMove(nextLineNumber, isClick)
      scrollToLine(event.currentTarget, { line: nextLineNumber })
    },
  }
}

/**
 * Scrolls only the frame. `scrollIntoView` would also scroll the page, and change which element the Tab key
 * focuses next.
 */
function scrollToLine(frame: HTMLElement, request: LineRequest): void {
  const lineElement = frame.querySelector<HTMLElement>(`[data-line="${request.line}"]`)
  if (!lineElement) return
  const marginPx = scrollMarginLines * lineElement.offsetHeight
  // Without an alignment, the editor would also select the line. Plain text can only scroll.
  if (request.scrollOnlyAlignment === 'top') {
    frame.scrollTop = lineElement.offsetTop - marginPx
    return
  }
  // Centre the line, unless it is already well inside the frame.
  const distanceFromTopPx = lineElement.offsetTop - frame.scrollTop
  const isTooHigh = distanceFromTopPx < marginPx
  const isTooLow = distanceFromTopPx > frame.clientHeight - 2 * marginPx
  if (isTooHigh || isTooLow) frame.scrollTop = lineElement.offsetTop - frame.clientHeight / 2
}
