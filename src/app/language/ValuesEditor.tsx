import { useDeferredValue, useMemo, useState } from 'react'
import { resolveDeploymentMode, type Finding, type Fix, readValues } from '../../core/index.ts'
import CodePane from '../../editor/CodePane.tsx'
import type { CodePaneProps, EditorMarker } from '../../editor/CodePane.tsx'
import type { LanguageService, QuickFix } from '../../editor/language-service.ts'
import { toEditorText } from '../../editor/text.ts'
import { t } from '../../i18n/index.ts'
import { flushEditorText, startUndoStep } from '../base/state/edit-values.ts'
import { needsPreview } from '../base/state/needs-preview.ts'
import { findMarkers } from '../base/routing/place-finding.ts'
import { getWizardState, useStableValue, useWizard } from '../base/state/store.ts'
import { dispatch } from '../base/state/dispatch.ts'
import {
  findTextProblems,
  getShownEditorText,
  listQuickFixes,
  type OfferedFix,
  useProblems,
  type KnownProblems,
  isSchemaFinding,
  omitExplainedProblems,
} from './known-problems.ts'
import { askLanguage } from './ask-language.ts'
import { createLazyComponent } from '../base/loading/lazy-component.tsx'
import { revealInManifests } from '../base/routing/reveal-in-output.ts'

// The code editor for the values file, with completion, help, underlines and quick fixes. It underlines
// "problems", which a worker finds in the text, and "findings", which the rules find in the values.

/** `onPreview` shows the changes of a fix that removes settings. */
const createLanguageService = (onPreview: (fix: Fix) => void): LanguageService => ({
  complete: async (text, offset, signal) => {
    const answer = await askLanguage(getWizardState().catalog, { kind: 'complete', text, offset }, signal)
    return answer?.kind === 'complete' ? answer.found : []
  },
  hover: async (text, offset, signal) => {
    const answer = await askLanguage(getWizardState().catalog, { kind: 'hover', text, offset }, signal)
    return answer?.kind === 'hover' ? answer.found : null
  },
  // Standalone and Docker, which have a deployment mode, render no manifests.
  hoverAction: ({ path }) =>
    resolveDeploymentMode(getWizardState().config)
      ? null
      : { title: t`Show in the manifests`, run: () => revealInManifests(path) },
  fixes: async (text, lines, signal) => {
    const problems = (await findTextProblems(text, getWizardState().catalog, signal)) ?? []
    const isInLines = ({ startLine, endLine }: { startLine: number; endLine: number }): boolean =>
      startLine <= lines.last && endLine >= lines.first
    const fixes = listQuickFixes(
      problems.filter(({ range }) => isInLines(range)),
      locateFindings(text)
        .filter(({ marker }) => isInLines(marker))
        .map(({ finding }) => finding),
    )
    return fixes.map((offered, index) => toQuickFix(offered, index === 0, onPreview))
  },
})

/** Findings refer to the last valid values, so they do not apply to any other text. */
function locateFindings(text: string): ReturnType<typeof findMarkers> {
  const { config, view } = getWizardState()
  return config.invalidText === null && text === getShownEditorText(getWizardState())
    ? findMarkers(text, view.findings)
    : []
}

function toQuickFix(offered: OfferedFix, isFirst: boolean, onPreview: (fix: Fix) => void): QuickFix {
  if (offered.kind === 'text') {
    const run: QuickFix['run'] = (rewrite) => {
      startUndoStep()
      rewrite(offered.fix.edits)
      flushEditorText()
      startUndoStep()
    }
    return { title: offered.title, isPreferred: isFirst, run }
  }
  const { fix } = offered
  const requiresPreview = needsPreview(fix, getWizardState().config)
  const run = (): void => {
    flushEditorText()
    if (requiresPreview) onPreview(fix)
    else dispatch({ type: 'fix', patch: fix.patch })
  }
  return {
    title: requiresPreview ? `${fix.title}…` : fix.title,
    isPreferred: isFirst && fix.kind === 'safe',
    run,
  }
}

const FixDialog = createLazyComponent(
  async () => ({ default: (await import('../base/components/FixDialog.tsx')).FixDialog }),
  { fallback: null },
)

export default function ValuesEditor(
  props: Omit<CodePaneProps, 'markers' | 'draftMarkers' | 'languageService'>,
): React.JSX.Element {
  const [previewedFix, setPreviewedFix] = useState<Fix | null>(null)
  const service = useMemo(() => createLanguageService(setPreviewedFix), [])
  const knownProblems = useProblems()
  // Deferred: locating findings in a long text takes time, and the user may still be typing.
  const text = useDeferredValue(props.text)
  const findings = useDeferredValue(useWizard((state) => state.view.findings))
  const invalidText = useDeferredValue(useWizard((state) => state.config.invalidText))
  const hasWorkerAnswered = knownProblems !== null
  const markers = useStableValue(
    useMemo(() => {
      if (invalidText === null) return buildFindingMarkers(text, findings, hasWorkerAnswered)
      // Once the worker has answered, its problems include the syntax error.
      return hasWorkerAnswered ? [] : buildSyntaxErrorMarkers(invalidText)
    }, [text, findings, invalidText, hasWorkerAnswered]),
  )
  const problems = useMemo(() => buildProblemMarkers(knownProblems), [knownProblems])
  return (
    <>
      <CodePane {...props} markers={markers} draftMarkers={problems} languageService={service} />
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

function buildFindingMarkers(
  text: string,
  findings: readonly Finding[],
  hasWorkerAnswered: boolean,
): readonly EditorMarker[] {
  // Notes are not underlined, so that they need not update the editor when they change.
  const underlined = findings.filter(
    (finding) => finding.severity !== 'info' && !(hasWorkerAnswered && isSchemaFinding(finding)),
  )
  return findMarkers(toEditorText(text), underlined).map(({ marker }) => marker)
}

/**
 * Markers refer to the text that was checked. The editor moves them along with edits until the next answer.
 */
function buildProblemMarkers(knownProblems: KnownProblems | null): readonly EditorMarker[] {
  if (!knownProblems) return []
  const { config, view } = getWizardState()
  return omitExplainedProblems(knownProblems.problems, config.invalidText === null ? view.findings : []).map(
    ({ severity, message, range }) => ({ severity, message, ...range }),
  )
}

/** A column past the end of a line. The editor limits it to the line's length. */
const endOfLineColumn = 1000

function buildSyntaxErrorMarkers(invalidText: string): readonly EditorMarker[] {
  const parsed = readValues(toEditorText(invalidText))
  if (parsed.ok) return []
  const { message, line, column } = parsed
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
