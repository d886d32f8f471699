import { tracingLimits } from '../../../core/chart/origins/index.ts'
import type { Path } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { Button } from '../../../ui/Button.tsx'
import { runKeepingFocus } from '../../base/components/keep-focus.ts'
import { OriginPanel } from './OriginPanel.tsx'
import type { FindingAtLine } from './explain-lines.ts'
import type { ManifestEditorRow } from './fold-lines.ts'
import type { ExplanationState } from './use-explanation.ts'
import type { ManifestPosition } from './use-manifest-position.ts'

// The panel below the rendered manifests, which says which setting the current line comes from. An
// "explanation" holds that origin for every line. It is computed in the background after each edit.

interface CurrentRowPanelProps {
  /** The current row of the editor. It shows one line, or stands for many folded lines. */
  readonly row: ManifestEditorRow | undefined
  /** The number of the current line in the full text, from 1. */
  readonly currentLine: number | undefined
  /** What the user is looking at, such as the lines of one setting. */
  readonly position: ManifestPosition
  readonly explanationState: ExplanationState
  readonly findings: readonly FindingAtLine[]
  readonly onPositionChange: (position: ManifestPosition) => void
  readonly onUnfoldRow: (row: ManifestEditorRow) => void
}

/**
 * Shows the origin of the current line, a button to unfold the current row, or the reason why there is
 * nothing to show.
 */
export function CurrentRowPanel(props: CurrentRowPanelProps): React.JSX.Element {
  const { row, currentLine, position, findings, onPositionChange, onUnfoldRow } = props
  const { currentExplanation, areValuesTooLarge } = props.explanationState
  if (areValuesTooLarge) {
    return (
      <p>{t`These values are too large to explain their lines. The limit is ${tracingLimits.characters} characters, or ${tracingLimits.settings} settings including the defaults.`}</p>
    )
  }
  if (row && row.foldedLineCount > 0) {
    const unfoldRow = (): void => runKeepingFocus(() => onUnfoldRow(row))
    return (
      <p>
        <Button
          variant="link"
          onClick={unfoldRow}
        >{t`Show ${row.foldedLineCount} lines from the chart`}</Button>
      </p>
    )
  }

  const waitingIndicator = <p aria-busy="true">…</p>
  if (!currentExplanation) return waitingIndicator
  const explainedLine = currentLine === undefined ? undefined : currentExplanation.lines[currentLine - 1]
  // The lines from the user's values are traced first. Any other line must wait until the chart defaults are
  // traced too.
  const isOriginKnown = explainedLine?.isFromUserValues || currentExplanation.areDefaultsTraced
  if (!isOriginKnown) return waitingIndicator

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
  // A setting may appear in several places, such as lines 10 to 12 and lines 80 to 82. Each place is a "run"
  // of lines, and `runIndex` chooses one of them.
  const goToLineRun = (settingPath: Path, runIndex: number): void =>
    onPositionChange({ kind: 'setting', settingPath, runIndex })
  return (
    <OriginPanel
      explanation={currentExplanation}
      line={explainedLine}
      requestedSettingPath={requestedSettingPath}
      finding={findings.find(({ line }) => line === currentLine)?.finding}
      onGoToPlace={goToLineRun}
    />
  )
}
