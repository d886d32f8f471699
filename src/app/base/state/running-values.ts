import type { ChangeAnalysis, ChangedValueRow } from '../../../core/cluster/changes/index.ts'
import { getAtPath, deriveValuesOnly } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { summariseValuesBlock } from '../../../wizard/help/block-words.ts'
import type { WizardState } from './store.ts'

// When the user changes a running virtual cluster, summaries show the old value next to the new one:
// `20 Gi, was 10`. This file builds those texts. In `Changes`, `from` is the running configuration and `to`
// the edited one.

const runningStateCache = new WeakMap<ChangeAnalysis['runningRelease'], WizardState>()

/** The page state for the running configuration; null if there is none. */
function buildRunningState(state: WizardState): WizardState | null {
  const from = state.view.runningChanges?.runningRelease
  if (!from) return null
  const cachedState = runningStateCache.get(from)
  if (cachedState) return cachedState
  const config = { ...state.config, chart: from.catalog.minor, overrides: from.overrides }
  const { effective, manifests } = from
  const view = { ...deriveValuesOnly(config, from.catalog), effective, manifests }
  const running = { ...state, config, view, catalog: from.catalog }
  runningStateCache.set(from, running)
  return running
}

/** Formats the old value without the suffix that both share: `was 10` for `20 Gi` and `10 Gi`. */
function formatWasPhrase(newText: string, oldText: string): string {
  const [newWords, oldWords] = [newText.split(' '), oldText.split(' ')]
  while (oldWords.length > 1 && oldWords.at(-1) === newWords.at(-1)) {
    oldWords.pop()
    newWords.pop()
  }
  return t`was ${oldWords.join(' ')}`
}

/** Describes the running configuration if it differs from the current one: `10 Gi`. */
export function describeRunningValue(
  state: WizardState,
  format: (state: WizardState) => string,
): string | null {
  const running = buildRunningState(state)
  if (!running) return null
  const [newText, oldText] = [format(state), format(running)]
  return newText === oldText || oldText === '' ? null : oldText
}

/** Appends the running value: `20 Gi, was 10`. */
export function appendRunningValue(state: WizardState, format: (state: WizardState) => string): string {
  const oldText = describeRunningValue(state, format)
  const newText = format(state)
  return oldText === null ? newText : `${newText}, ${formatWasPhrase(newText, oldText)}`
}

/**
 * Summarises the changes in one step, most severe first: the first change if it is short, otherwise their
 * number.
 */
export function summariseStepChanges(
  { runningRelease, newRelease }: ChangeAnalysis,
  rows: readonly ChangedValueRow[],
): string {
  const path = rows[0]?.path ?? []
  // Describe the first changed setting on its own, once with its new and once with its old value.
  const [newText, oldText] = [newRelease, runningRelease].map(({ effective }) =>
    summariseValuesBlock(path.slice(0, -1), { [path.at(-1) ?? '']: getAtPath(effective, path) ?? null }),
  )
  if (newText && oldText && newText !== oldText) return `${newText}, ${formatWasPhrase(newText, oldText)}`
  return rows.length === 1 ? t`1 change` : t`${rows.length} changes`
}
