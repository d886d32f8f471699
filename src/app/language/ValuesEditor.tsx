import { useDeferredValue, useMemo, useState } from 'react'
import { type Finding, type Fix, readValues } from '../../core/index.ts'
import CodePane from '../../editor/CodePane.tsx'
import type { CodePaneProps, EditorMarker } from '../../editor/CodePane.tsx'
import { stripBomAndCrlf } from '../../editor/text.ts'
import { locateFindingsInText } from '../base/routing/place-finding.ts'
import { getWizardState, useStableValue, useWizard } from '../base/state/store.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import { isSchemaFinding, omitProblemsCoveredByFindings } from './merge-problems.ts'
import { type TextCheckResult, useLatestTextCheck } from './text-problems.ts'
import { createValuesLanguageService } from './values-language-service.ts'

// The code editor for the values file, with completion, help and quick fixes. It shows two sets of markers
// (underlines):
// - Findings, which the rules find in the values. They are the editor's `markers`.
// - Problems, such as syntax and schema errors, which a web worker finds in the text. They are the editor's
//   `draftMarkers`, which it moves along with the text while the user types.
//
// A `textCheck` is the worker's latest result. It is null until the worker has answered.

type ValuesEditorProps = Omit<CodePaneProps, 'markers' | 'draftMarkers' | 'languageService'>

/** This column is past the end of a line. The editor limits it to the line's length. */
const endOfLineColumn = 1000

const FixDialog = createLazyComponent(
  async () => ({ default: (await import('../base/components/FixDialog.tsx')).FixDialog }),
  { fallback: null },
)

export default function ValuesEditor(props: ValuesEditorProps): React.JSX.Element {
  const [previewedFix, setPreviewedFix] = useState<Fix | null>(null)
  const languageService = useMemo(() => createValuesLanguageService(setPreviewedFix), [])
  const textCheck = useLatestTextCheck()
  const findingMarkers = useFindingMarkers(props.text, textCheck)
  const problemMarkers = useMemo(() => buildProblemMarkers(textCheck), [textCheck])
  return (
    <>
      <CodePane
        {...props}
        markers={findingMarkers}
        draftMarkers={problemMarkers}
        languageService={languageService}
      />
      {previewedFix && (
        <FixDialog
          fix={previewedFix}
          onApply={() => {
            setPreviewedFix(null)
            dispatch({ type: 'fix', patch: previewedFix.patch })
          }}
          onClose={() => setPreviewedFix(null)}
        />
      )}
    </>
  )
}

/**
 * Returns the markers for the findings. Until the worker has answered, these markers also show syntax and
 * schema errors. Afterwards, those errors are left to the problem markers.
 */
function useFindingMarkers(currentText: string, textCheck: TextCheckResult | null): readonly EditorMarker[] {
  // The inputs are deferred, because locating findings in a long text takes time and the user may still be
  // typing.
  const text = useDeferredValue(currentText)
  const findings = useDeferredValue(useWizard((state) => state.view.findings))
  const unparsableText = useDeferredValue(useWizard((state) => state.config.invalidText))
  const hasWorkerAnswered = textCheck !== null
  const markers = useMemo(() => {
    if (unparsableText !== null) return hasWorkerAnswered ? [] : buildSyntaxErrorMarkers(unparsableText)
    const findingsToMark = hasWorkerAnswered
      ? findings.filter((finding) => !isSchemaFinding(finding))
      : findings
    return buildFindingMarkers(text, findingsToMark)
  }, [text, findings, unparsableText, hasWorkerAnswered])
  // Equal markers keep their identity, so that the editor is not updated needlessly.
  return useStableValue(markers)
}

function buildFindingMarkers(text: string, findings: readonly Finding[]): readonly EditorMarker[] {
  const errorsAndWarnings = findings.filter(({ severity }) => severity !== 'info')
  return locateFindingsInText(stripBomAndCrlf(text), errorsAndWarnings).map(({ marker }) => marker)
}

/**
 * Returns the markers for the worker's problems, without the problems that a finding already reports.
 *
 * This reads the findings without subscribing to them. The user may have typed since the worker's check, so
 * rebuilding the markers for new findings would move them back to outdated positions.
 */
function buildProblemMarkers(textCheck: TextCheckResult | null): readonly EditorMarker[] {
  if (!textCheck) return []
  const { config, view } = getWizardState()
  const isTextParsable = config.invalidText === null
  const problems = omitProblemsCoveredByFindings(textCheck.problems, isTextParsable ? view.findings : [])
  return problems.map(({ severity, message, range }) => ({ severity, message, ...range }))
}

function buildSyntaxErrorMarkers(unparsableText: string): readonly EditorMarker[] {
  const parseResult = readValues(stripBomAndCrlf(unparsableText))
  if (parseResult.ok) return []
  const { message, line, column } = parseResult
  return [
    {
      severity: 'error',
      message,
      startLine: line,
      startColumn: column,
      endLine: line,
      endColumn: endOfLineColumn,
    },
  ]
}
