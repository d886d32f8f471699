import { useEffect } from 'react'
import { create } from 'zustand'
import type { Catalog } from '../../core/index.ts'
import type { TextProblem } from '../../core/checks/language/index.ts'
import { stripBomAndCrlf } from '../../editor/text.ts'
import { type WizardState, getWizardState, subscribe } from '../base/state/store.ts'
import { queryEditorWorker } from './query-editor-worker.ts'

// Checks the text of the values editor for problems, such as syntax errors and unknown keys, and keeps the
// latest result. The check runs in a web worker.

/** A text, and the catalog of the chart version against which it is checked. */
interface TextCheckInput {
  readonly text: string
  readonly catalog: Catalog
}

export interface TextCheckResult extends TextCheckInput {
  readonly problems: readonly TextProblem[]
}

/** The text is checked this long after the last keystroke. */
const checkDelayMs = 150

/** The result is null before the first check has finished, and if the worker is unavailable. */
const useCheckStore = create<{ readonly latestResult: TextCheckResult | null }>()(() => ({
  latestResult: null,
}))

let lastScheduledInput: TextCheckInput | null = null
let checkAbortController = new AbortController()

/**
 * Checks the values text after each change, as long as the component is mounted. Returns the latest result,
 * which may refer to an older text.
 */
export function useLatestTextCheck(): TextCheckResult | null {
  useEffect(() => {
    const unsubscribeFromWizardState = subscribe(scheduleCheck)
    scheduleCheck()
    return () => {
      unsubscribeFromWizardState()
      cancelCheck()
    }
  }, [])
  return useCheckStore((state) => state.latestResult)
}

/**
 * Returns the problems of a text, from the latest result if that matches. Returns null if the check was
 * cancelled or the worker is unavailable.
 */
export async function findTextProblems(
  text: string,
  catalog: Catalog,
  signal: AbortSignal,
): Promise<readonly TextProblem[] | null> {
  const { latestResult } = useCheckStore.getState()
  if (latestResult && isSameInput(latestResult, { text, catalog })) return latestResult.problems
  const answer = await queryEditorWorker(catalog, { kind: 'problems', text }, signal)
  return answer?.kind === 'problems' ? answer.result : null
}

/**
 * Returns the text in the editor: what the user typed if that cannot be parsed, and otherwise the values
 * file.
 */
export function getShownEditorText({ config, view }: WizardState): string {
  return stripBomAndCrlf(config.invalidText ?? view.valuesYaml)
}

function scheduleCheck(): void {
  const state = getWizardState()
  const input: TextCheckInput = { text: getShownEditorText(state), catalog: state.catalog }
  if (lastScheduledInput && isSameInput(lastScheduledInput, input)) return
  cancelCheck()
  lastScheduledInput = input
  checkAbortController = new AbortController()
  const { signal } = checkAbortController
  const timer = setTimeout(() => void runCheck(input, signal), checkDelayMs)
  signal.addEventListener('abort', () => clearTimeout(timer), { once: true })
}

function cancelCheck(): void {
  checkAbortController.abort()
  lastScheduledInput = null
}

async function runCheck({ text, catalog }: TextCheckInput, signal: AbortSignal): Promise<void> {
  const problems = await findTextProblems(text, catalog, signal)
  if (signal.aborted) return
  useCheckStore.setState({ latestResult: problems ? { text, catalog, problems } : null })
}

function isSameInput(a: TextCheckInput, b: TextCheckInput): boolean {
  return a.text === b.text && a.catalog === b.catalog
}
