import { useMemo, useState } from 'react'
import { tracingLimits } from '../../../core/chart/origins/index.ts'
import type { LineRequest } from '../../../editor/CodePane.tsx'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { runKeepingFocus } from '../../base/components/keep-focus.ts'
import { TextPane } from '../TextPane.tsx'
import { messages } from '../messages.ts'
import { OriginPanel, OriginPanelFrame } from './OriginPanel.tsx'
import type { ManifestExplanation, FindingAtLine } from './explain-lines.ts'
import { listUnfoldedRows, listFoldedRows, type ShownRow } from './fold-lines.ts'
import type { ListedObject } from './manifest-objects.ts'
import { findVisitLines, type ManifestVisit } from './use-visit.ts'

// Shows the text of the rendered manifests, with a panel that says which setting the selected line comes
// from. A "line" is a position in the full text; a "row" is one in the editor, where lines from the chart may
// be folded. `visit` is the current position.

/** The inherited props are `marked`, the lines to highlight, and `line`, the current one. */
interface ManifestLinesProps extends ReturnType<typeof findVisitLines> {
  readonly objects: readonly ListedObject[]
  /**
   * The latest explanation. After an edit, it belongs to the previous `objects` until the new one is
   * computed.
   */
  readonly latest: ManifestExplanation | 'too-large' | null
  readonly findings: readonly FindingAtLine[]
  readonly isFolded: boolean
  readonly visit: ManifestVisit
  readonly onVisit: (visit: ManifestVisit) => void
}

export function ManifestLines({
  objects,
  latest,
  findings,
  isFolded,
  visit,
  marked,
  line,
  onVisit,
}: ManifestLinesProps): React.JSX.Element {
  const latestExplanation = latest === 'too-large' ? null : latest
  const explanation = latestExplanation?.objects === objects ? latestExplanation : null
  const [unfoldedState, setUnfoldedState] = useState({ objects, lines: new Set<number>() })
  // Choose the rows to show. Unfolded lines stay visible while the cursor moves. After an edit, the old text
  // is shown until the new one is explained and can be folded.
  const unfoldLines = (lines: readonly number[]): void =>
    setUnfoldedState({
      objects,
      lines: new Set([...(unfoldedState.objects === objects ? unfoldedState.lines : []), ...lines]),
    })
  const requestedLines = visit.kind === 'cursor' || !explanation ? null : marked
  const rowsWithoutFolds = useMemo(() => listUnfoldedRows(objects), [objects])
  const rows = useMemo(() => {
    if (!isFolded || !latestExplanation) return rowsWithoutFolds
    const openedLines = unfoldedState.objects === latestExplanation.objects ? unfoldedState.lines : []
    return listFoldedRows(
      latestExplanation,
      new Set([
        ...openedLines,
        ...(requestedLines ?? []),
        ...findings.map((findingAtLine) => findingAtLine.line),
      ]),
    )
  }, [isFolded, latestExplanation, rowsWithoutFolds, unfoldedState, requestedLines, findings])
  // Convert the marked lines and the current line to rows.
  const isOutdated = isFolded && latestExplanation !== explanation
  const editorProps = useMemo(
    () => buildEditorProps(rows, explanation, findings),
    [rows, explanation, findings],
  )
  const markedLines = useMemo(
    () => (isOutdated ? [] : toRowNumbers(rows, marked)),
    [isOutdated, rows, marked],
  )
  const [currentRow] = isOutdated || line === undefined ? [] : toRowNumbers(rows, [line])
  const reveal = useMemo(
    (): LineRequest | null =>
      currentRow === undefined || visit.kind === 'cursor'
        ? null
        : { line: currentRow, scrollOnlyAlignment: visit.kind === 'line' ? 'top' : 'middle' },
    [currentRow, visit],
  )
  const moveTo = (rowNumber: number, isClick: boolean): void => {
    const row = rows[rowNumber - 1]
    if (!row || isOutdated) return
    if (isFolded) unfoldLines([...(requestedLines ?? []), ...(isClick ? listFoldedLines(row) : [])])
    onVisit({ kind: 'cursor', line: row.first })
  }
  // The panel below the text explains the current line. Lines and rows start at 1.
  const renderPanel = (): React.JSX.Element => {
    const row = rows[(currentRow ?? 0) - 1]
    const explainedLine = explanation?.lines[(line ?? 0) - 1]
    if (latest === 'too-large')
      return (
        <p>{t`These values are too large to explain their lines. The limit is ${tracingLimits.characters} characters, or ${tracingLimits.settings} settings including the defaults.`}</p>
      )
    if (row?.folded)
      return (
        <p>
          <Button
            variant="link"
            onClick={() => runKeepingFocus(() => unfoldLines(listFoldedLines(row)))}
          >{t`Show ${row.folded} lines from the chart`}</Button>
        </p>
      )
    if (!explanation || !(explanation.areDefaultsTraced || explainedLine?.isFromUserValues))
      return <p aria-busy="true">…</p>
    if (!explainedLine)
      return (
        <p>
          {visit.kind === 'setting'
            ? t`This setting does not appear in the manifests yet.`
            : t`Select a line to see where it comes from.`}
        </p>
      )
    return (
      <OriginPanel
        explanation={explanation}
        line={explainedLine}
        setting={visit.kind === 'setting' ? visit.setting : undefined}
        finding={findings.find((findingAtLine) => findingAtLine.line === line)?.finding}
        onPlace={(setting, place) => onVisit({ kind: 'setting', setting, place })}
      />
    )
  }
  return (
    <>
      <TextPane
        label={messages.manifests()}
        {...editorProps}
        highlightedLines={markedLines}
        lineRequest={reveal}
        onCursorMove={moveTo}
      />
      <OriginPanelFrame>{renderPanel()}</OriginPanelFrame>
    </>
  )
}

const listFoldedLines = ({ first, folded }: ShownRow): readonly number[] =>
  Array.from({ length: folded }, (_, offset) => first + offset)

/** Converts line numbers of the manifests to line numbers in the editor, which differ if lines are folded. */
function toRowNumbers(rows: readonly ShownRow[], lines: readonly number[]): readonly number[] {
  const lineSet = new Set(lines)
  return rows.flatMap(({ first }, index) => (lineSet.has(first) ? index + 1 : []))
}

/** A column past the end of a line. The editor limits it to the line's length. */
const endOfLineColumn = 1000

/**
 * Lines that come from the user's values (`isYours`) get a bar, and findings are underlined from the end of
 * the indentation.
 */
const buildEditorProps = (
  rows: readonly ShownRow[],
  explanation: ManifestExplanation | null,
  findings: readonly FindingAtLine[],
) => ({
  text: rows.map(({ text }) => `${text}\n`).join(''),
  lineNumbers: rows.map(({ first, folded }) => (folded ? null : first)),
  marginBarLines: toRowNumbers(
    rows,
    explanation?.lines
      .filter(({ isFromUserValues }) => isFromUserValues)
      .map(({ number: lineNumber }) => lineNumber) ?? [],
  ),
  markers: findings.flatMap(({ finding: { severity, message }, line }) =>
    toRowNumbers(rows, [line]).map((row) => ({
      severity,
      message,
      startLine: row,
      endLine: row,
      startColumn: (rows[row - 1]?.text.search(/\S/) ?? 0) + 1,
      endColumn: endOfLineColumn,
    })),
  ),
})
