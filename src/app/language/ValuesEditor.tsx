import { useDeferredValue, useMemo, useState } from 'react'
import { type Finding, type Fix, readValues } from '../../core/index.ts'
import CodePane from '../../editor/CodePane.tsx'
import type { CodePaneProps, EditorMarker } from '../../editor/CodePane.tsx'
import { stripBomAndCrlf } from '../../editor/text.ts'
import { locateFindingsInText } from '../base/routing/place-finding.ts'
import { getWizardState, useStableValue, useWizard } from '../base/state/store.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import { omitProblemsCoveredByFindings } from './merge-problems.ts'
import { type TextCheckResult, useLatestTextCheck } from './text-problems.ts'
import { createValuesLanguageService } from './values-language-service.ts'

// The code editor for the values file, with completion, help and quick fixes. It shows markers (underlines)
// from two sources:
// - The rules report "findings" about the values.
// - A web worker reports "problems" in the text, such as syntax errors and violations of the chart's schema.
//
// Both sources can report the same mistake. Only the better report gets a marker:
// - For a syntax error or a schema violation, the problem is better, because it has the exact position.
// - If another rule has an error or warning for the same setting, that finding is better, because it explains
//   more.
//
// A `textCheck` is the worker's latest result. It is null until the worker has answered.

type ValuesEditorProps = Omit<CodePaneProps, 'markers' | 'problemMarkers' | 'languageService'>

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
        problemMarkers={problemMarkers}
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
 * Returns the markers for the findings. Until the worker has answered, there are no problems to show, so this
 * hook also marks syntax errors and schema violations.
 */
function useFindingMarkers(currentText: string, textCheck: TextCheckResult | null): readonly EditorMarker[] {
  // The inputs are deferred, because locating findings in a long text takes time and the user may still be
  // typing.
  const text = useDeferredValue(currentText)
  const findings = useDeferredValue(useWizard((state) => state.view.findings))
  // This is the text of the values file if it has a syntax error, and otherwise null.
  const unparsableText = useDeferredValue(useWizard((state) => state.config.invalidText))
  const hasWorkerAnswered = textCheck !== null
  const markers = useMemo(() => {
    if (unparsableText !== null) return hasWorkerAnswered ? [] : buildSyntaxErrorMarkers(unparsableText)
    const findingsToMark = hasWorkerAnswered
      ? findings.filter(({ traits }) => !traits?.isSchemaViolation)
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

/** This column is past the end of a line. The editor limits it to the line's length. */
const endOfLineColumn = 1000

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

/**
 * Returns the markers for the worker's problems, except where a finding is the better report.
 *
 * This function reads the findings without subscribing to them. While the user types, the editor moves the
 * markers along with the text. Rebuilding the markers for each new finding would move them back to where the
 * worker last saw the problems.
 */
function buildProblemMarkers(textCheck: TextCheckResult | null): readonly EditorMarker[] {
  if (!textCheck) return []
  const { config, view } = getWizardState()
  // If the text has a syntax error, the findings are about an earlier text, so they replace no problem.
  const isTextParsable = config.invalidText === null
  const problems = omitProblemsCoveredByFindings(textCheck.problems, isTextParsable ? view.findings : [])
  return problems.map(({ severity, message, range }) => ({ severity, message, ...range }))
}
