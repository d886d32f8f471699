import { resolveDeploymentMode, type Finding, type Fix } from '../../core/index.ts'
import type { TextFix } from '../../core/checks/language/index.ts'
import type { LanguageService, QuickFix } from '../../editor/language-service.ts'
import { t } from '../../i18n/index.ts'
import { ignoreRestOfDoubleClick } from '../../ui/pointer.ts'
import {
  applyEditorTextToConfig,
  holdBackSyntaxError,
  isolateNextTextChange,
} from '../base/state/edit-values.ts'
import { needsPreview } from '../base/state/needs-preview.ts'
import { locateFindingsInText } from '../base/routing/place-finding.ts'
import { revealInManifests } from '../base/routing/reveal-in-output.ts'
import { getWizardState } from '../base/state/store.ts'
import { dispatch } from '../base/state/dispatch.ts'
import { queryEditorWorker } from './query-editor-worker.ts'
import { rankFixCandidates } from './merge-problems.ts'
import { tryPlacePaste } from './paste-snippet.ts'
import { findTextProblems, getShownEditorText } from './text-problems.ts'

// Provides the values editor with completions, hover help and quick fixes. A quick fix repairs either a
// problem in the text, such as a syntax error, or a finding of the rules.

interface LineRange {
  readonly first: number
  readonly last: number
}

/** Opens a dialog that shows what a fix would change, and lets the user apply it. */
type FixPreviewer = (fix: Fix) => void

export function createValuesLanguageService(previewFix: FixPreviewer): LanguageService {
  return {
    complete: async (text, offset, signal) => {
      const reply = await queryEditorWorker(
        getWizardState().catalog,
        { kind: 'complete', text, offset },
        signal,
      )
      const completions = reply?.kind === 'complete' ? reply.result : []
      // On a slow computer, the suggestions may arrive after the pause.
      if (completions.length > 0) holdBackSyntaxError()
      return completions
    },
    hover: async (text, offset, signal) => {
      const reply = await queryEditorWorker(getWizardState().catalog, { kind: 'hover', text, offset }, signal)
      return reply?.kind === 'hover' ? reply.result : null
    },
    hoverAction: ({ path }) => {
      // Standalone and Docker run without a host cluster, and render no manifests.
      const hasManifests = !resolveDeploymentMode(getWizardState().config)
      return hasManifests ? { title: t`Show in the manifests`, run: () => revealInManifests(path) } : null
    },
    paste: tryPlacePaste,
    fixes: async (text, lines, signal) => {
      const allProblems = (await findTextProblems(text, getWizardState().catalog, signal)) ?? []
      const problems = allProblems.filter(({ range }) => overlapsLines(range, lines))
      const rankedFixes = rankFixCandidates(problems, listFindingsInLines(text, lines))
      return rankedFixes.map((candidate, index): QuickFix => {
        const isTopRanked = index === 0
        if (candidate.kind === 'text') return buildTextQuickFix(candidate.fix, isTopRanked)
        return buildFindingQuickFix(candidate.fix, isTopRanked, previewFix)
      })
    },
  }
}

function listFindingsInLines(text: string, lines: LineRange): readonly Finding[] {
  const state = getWizardState()
  // The findings refer to the last valid values. They fit only a text that is valid and still in the editor.
  const isTextValidAndShown = state.config.invalidText === null && text === getShownEditorText(state)
  if (!isTextValidAndShown) return []
  return locateFindingsInText(text, state.view.findings)
    .filter(({ marker }) => overlapsLines(marker, lines))
    .map(({ finding }) => finding)
}

function overlapsLines(
  range: { readonly startLine: number; readonly endLine: number },
  lines: LineRange,
): boolean {
  return range.startLine <= lines.last && range.endLine >= lines.first
}

/** Builds a quick fix that edits the text in an undo step of its own. */
function buildTextQuickFix(fix: TextFix, isTopRanked: boolean): QuickFix {
  return {
    title: fix.title,
    isPreferred: isTopRanked,
    run: (applyEdits) => {
      isolateNextTextChange()
      applyEdits(fix.edits)
      applyEditorTextToConfig()
    },
  }
}

/**
 * Builds a quick fix that changes the config. A fix that removes settings is previewed first, which an
 * ellipsis in its title indicates.
 */
function buildFindingQuickFix(fix: Fix, isTopRanked: boolean, previewFix: FixPreviewer): QuickFix {
  const shouldPreview = needsPreview(fix, getWizardState().config)
  return {
    title: shouldPreview ? `${fix.title}…` : fix.title,
    isPreferred: isTopRanked && fix.kind === 'safe',
    run: () => {
      ignoreRestOfDoubleClick()
      // Write pending keystrokes to the config before the fix changes it.
      applyEditorTextToConfig()
      if (shouldPreview) previewFix(fix)
      else dispatch({ type: 'fix', patch: fix.patch })
    },
  }
}
