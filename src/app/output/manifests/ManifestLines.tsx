import { useMemo } from 'react'
import { tracingLimits } from '../../../core/chart/origins/index.ts'
import type { Path } from '../../../core/index.ts'
import type { LineRequest } from '../../../editor/CodePane.tsx'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { runKeepingFocus } from '../../base/components/keep-focus.ts'
import { TextPane } from '../TextPane.tsx'
import { messages } from '../messages.ts'
import { OriginPanel, OriginPanelFrame } from './OriginPanel.tsx'
import type { ManifestExplanation, FindingAtLine } from './explain-lines.ts'
import type { ManifestEditorRow } from './fold-lines.ts'
import type { DisplayedManifest } from './manifest-objects.ts'
import { useEditorRows } from './use-editor-rows.ts'
import type { ExplanationState } from './use-explanation.ts'
import type { ManifestPosition, PositionLines } from './use-manifest-position.ts'

// Shows the text of the rendered manifests, with a panel that says which setting the current line comes from.
// An "explanation" holds that origin for every line. It is computed in the background after each edit.
//
// Line numbers count in the full text. Row numbers count in the editor, where one row may stand for many
// folded lines. Both start at 1.

/** A constant, so that the rows are not computed again on each render. */
const noLines: readonly number[] = []

/** A column past the end of a line. The editor limits it to the line's length. */
const endOfLineColumn = 1000

interface ManifestLinesProps {
  readonly objects: readonly DisplayedManifest[]
  readonly explanationState: ExplanationState
  readonly findings: readonly FindingAtLine[]
  /** Whether lines that come only from the chart are folded. */
  readonly shouldFold: boolean
  /**
   * What the user is looking at. Its `kind` is one of these:
   * - `change`: lines that the last edit has changed.
   * - `setting`: the lines that come from one setting.
   * - `line`: a line to scroll to.
   * - `cursor`: the line on which the user has put the cursor.
   */
  readonly position: ManifestPosition
  /** The numbers of the lines that belong to `position`. */
  readonly positionLines: PositionLines
  readonly onPositionChange: (position: ManifestPosition) => void
}

export function ManifestLines(props: ManifestLinesProps): React.JSX.Element {
  const { objects, findings, shouldFold, position, positionLines, onPositionChange } = props
  // After an edit, `currentExplanation` is null until the new text is explained. Folding needs an
  // explanation, so during that time, folded rows still show the old text with `lastExplanation`.
  const { currentExplanation, lastExplanation } = props.explanationState
  const areRowsOutdated = shouldFold && lastExplanation !== currentExplanation

  // The highlighted lines may be inside a fold, so they are unfolded until the position changes. That is not
  // needed for the cursor, because the user has put it on a visible row.
  const shouldUnfoldPosition = position.kind !== 'cursor' && currentExplanation !== null
  const temporarilyUnfoldedLines = shouldUnfoldPosition ? positionLines.highlightedLines : noLines
  const { rows, unfoldLines } = useEditorRows({
    objects,
    lastExplanation,
    shouldFold,
    revealedLines: temporarilyUnfoldedLines,
    findings,
  })
  const editorContent = useMemo(
    () => buildEditorContent(rows, currentExplanation, findings),
    [rows, currentExplanation, findings],
  )
  const { highlightedRows, currentRow, scrollRequest } = usePositionRows(props, { rows, areRowsOutdated })

  function handleCursorMove(rowNumber: number, isClick: boolean): void {
    const row = rows[rowNumber - 1]
    if (!row || areRowsOutdated) return
    if (shouldFold) {
      const clickedFoldLines = isClick ? listLinesInFold(row) : []
      // The position is about to change. The temporarily unfolded lines would then be folded again under the
      // cursor, so they are now unfolded to stay.
      unfoldLines([...temporarilyUnfoldedLines, ...clickedFoldLines])
    }
    onPositionChange({ kind: 'cursor', lineNumber: row.firstLineNumber })
  }

  // `TextPane` knows nothing of folds, so its props for lines get row numbers.
  return (
    <>
      <TextPane
        label={messages.manifests()}
        {...editorContent}
        highlightedLines={highlightedRows}
        lineRequest={scrollRequest}
        onCursorMove={handleCursorMove}
      />
      <OriginPanelFrame>
        <CurrentRowPanel {...props} row={currentRow} onUnfold={unfoldLines} />
      </OriginPanelFrame>
    </>
  )
}

interface PositionRows {
  readonly highlightedRows: readonly number[]
  readonly currentRow: ManifestEditorRow | undefined
  readonly scrollRequest: LineRequest | null
}

/** Converts the lines of the current position to rows. While the rows are outdated, the result is empty. */
function usePositionRows(
  { position, positionLines }: ManifestLinesProps,
  {
    rows,
    areRowsOutdated,
  }: { readonly rows: readonly ManifestEditorRow[]; readonly areRowsOutdated: boolean },
): PositionRows {
  const { highlightedLines, currentLine } = positionLines
  const highlightedRows = useMemo(
    () => (areRowsOutdated ? [] : toRowNumbers(rows, highlightedLines)),
    [areRowsOutdated, rows, highlightedLines],
  )
  const hasCurrentLine = !areRowsOutdated && currentLine !== undefined
  const rowNumber = hasCurrentLine ? toRowNumbers(rows, [currentLine])[0] : undefined
  const scrollRequest = useMemo((): LineRequest | null => {
    if (rowNumber === undefined || position.kind === 'cursor') return null
    // With `scrollOnlyAlignment`, the editor scrolls to the row without selecting it or taking the focus.
    return { line: rowNumber, scrollOnlyAlignment: position.kind === 'line' ? 'top' : 'middle' }
  }, [rowNumber, position])
  const currentRow = rowNumber === undefined ? undefined : rows[rowNumber - 1]
  return { highlightedRows, currentRow, scrollRequest }
}

interface CurrentRowPanelProps extends ManifestLinesProps {
  readonly row: ManifestEditorRow | undefined
  readonly onUnfold: (lineNumbers: readonly number[]) => void
}

/**
 * Shows the origin of the current line, a button to unfold the current row, or the reason why there is
 * nothing to show.
 */
function CurrentRowPanel(props: CurrentRowPanelProps): React.JSX.Element {
  const { row, findings, position, positionLines, onPositionChange, onUnfold } = props
  const { currentExplanation, areValuesTooLarge } = props.explanationState
  if (areValuesTooLarge) {
    return (
      <p>{t`These values are too large to explain their lines. The limit is ${tracingLimits.characters} characters, or ${tracingLimits.settings} settings including the defaults.`}</p>
    )
  }
  if (row && row.foldedLineCount > 0) {
    const unfoldRow = (): void => runKeepingFocus(() => onUnfold(listLinesInFold(row)))
    return (
      <p>
        <Button
          variant="link"
          onClick={unfoldRow}
        >{t`Show ${row.foldedLineCount} lines from the chart`}</Button>
      </p>
    )
  }

  const { currentLine } = positionLines
  const explainedLine = currentLine === undefined ? undefined : currentExplanation?.lines[currentLine - 1]
  // An explanation arrives in two phases: first for the lines from the user's values, then for the lines from
  // the chart defaults.
  const isExplanationComplete = currentExplanation?.areDefaultsTraced
  const isOriginKnown = isExplanationComplete || explainedLine?.isFromUserValues
  if (!currentExplanation || !isOriginKnown) return <p aria-busy="true">…</p>

  const requestedSettingPath = position.kind === 'setting' ? position.settingPath : undefined
  if (!explainedLine) {
    return (
      <p>
        {requestedSettingPath
          ? t`This setting does not appear in the manifests yet.`
          : t`Select a line to see where it comes from.`}
      </p>
    )
  }
  // The lines of a setting may form several runs of consecutive lines.
  const goToLineRun = (settingPath: Path, runIndex: number): void =>
    onPositionChange({ kind: 'setting', settingPath, runIndex })
  return (
    <OriginPanel
      explanation={currentExplanation}
      line={explainedLine}
      requestedSettingPath={requestedSettingPath}
      finding={findings.find(({ line }) => line === currentLine)?.finding}
      onGoToLineRun={goToLineRun}
    />
  )
}

/** Returns the numbers of the lines that a row hides, which are none unless it is a fold. */
function listLinesInFold(row: ManifestEditorRow): readonly number[] {
  return Array.from({ length: row.foldedLineCount }, (_, offset) => row.firstLineNumber + offset)
}

/** Returns the numbers of the rows that start at one of the lines. */
function toRowNumbers(rows: readonly ManifestEditorRow[], lineNumbers: readonly number[]): readonly number[] {
  const wantedLineNumbers = new Set(lineNumbers)
  const rowNumbers: number[] = []
  for (const [index, row] of rows.entries()) {
    if (wantedLineNumbers.has(row.firstLineNumber)) rowNumbers.push(index + 1)
  }
  return rowNumbers
}

/**
 * Builds the text for the editor, with a bar in the margin beside each line that comes from the user's
 * values.
 */
function buildEditorContent(
  rows: readonly ManifestEditorRow[],
  explanation: ManifestExplanation | null,
  findings: readonly FindingAtLine[],
) {
  const userValueLines = explanation?.lines.filter(({ isFromUserValues }) => isFromUserValues) ?? []
  const userValueLineNumbers = userValueLines.map((line) => line.number)
  return {
    text: rows.map(({ text }) => `${text}\n`).join(''),
    lineNumbers: rows.map((row) => (row.foldedLineCount > 0 ? null : row.firstLineNumber)),
    marginBarLines: toRowNumbers(rows, userValueLineNumbers),
    markers: findings.flatMap((findingAtLine) => buildFindingMarkers(rows, findingAtLine)),
  }
}

/** Underlines the row of a finding, without its indentation. */
function buildFindingMarkers(rows: readonly ManifestEditorRow[], { finding, line }: FindingAtLine) {
  return toRowNumbers(rows, [line]).map((rowNumber) => {
    const indentWidth = rows[rowNumber - 1]?.text.search(/\S/) ?? 0
    return {
      severity: finding.severity,
      message: finding.message,
      startLine: rowNumber,
      endLine: rowNumber,
      startColumn: indentWidth + 1,
      endColumn: endOfLineColumn,
    }
  })
}
