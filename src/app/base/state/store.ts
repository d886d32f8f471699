import { useDeferredValue, useMemo } from 'react'
import { isLoading, waitForPendingLoads } from '../../../ui/pending-loads.ts'
import { getValuesFileWhileLoading } from '../loading/visitor-defaults.ts'
import {
  settledStore,
  getWizardState,
  whenRulesLoaded,
  hydrationState,
  type WizardState,
  wizardStore,
} from './wizard-state.ts'

// The hooks and subscriptions with which components read the state; they change it with `dispatch.ts`. There
// are two stores. `wizardStore` changes at every keystroke. `settledStore` follows a frame later, once the
// findings and manifests have been derived for the new config. Calling a store with a selector is a React
// hook, which subscribes the component to the selected value.

export {
  getWizardState,
  getLoadedChart,
  buildPageEnvironment,
  setTeam,
  loadRulesAndTemplates,
  deriveConfigView,
  type WizardState,
} from './wizard-state.ts'

/**
 * Subscribes a component to a primitive value, or to an object that the state already contains. For a
 * selector that builds its result, use `useDeepEqualSelector` or `createDeepEqualSelector`.
 */
export const useWizard = <T>(select: (state: WizardState) => T): T =>
  settledStore((state) => select(resolveState(state)))

/**
 * Components render only after `initialiseState`, so there always is a state. But while React hydrates the
 * prerendered page, a store reports its initial value, null. `hydrationState`, which is the state that the
 * prerendered page shows, is then used instead.
 */
function resolveState(storedState: WizardState | null): WizardState {
  return storedState ?? hydrationState ?? getWizardState()
}

/**
 * The text of the values file. While the editor's text is invalid, it is returned as typed. `areOutputsReady`
 * is false until the rules and templates are loaded.
 */
export function selectValuesText({ config, view, areOutputsReady }: WizardState): string {
  return config.invalidText ?? (areOutputsReady ? view.valuesYaml : getValuesFileWhileLoading(config))
}

/**
 * Returns the text of the values file, already in the frame of a keystroke. The other hooks follow a frame
 * later, which keeps typing fast in a large form.
 */
export function useValuesText(): string {
  return wizardStore((state) => selectValuesText(resolveState(state)))
}

/**
 * Parses a JSON text again only if it has changed. Accepts undefined, which is what
 * `JSON.stringify(undefined)` returns.
 */
const useParsedJson = (text: string | undefined): unknown =>
  useMemo((): unknown => (text === undefined ? undefined : JSON.parse(text)), [text])

/** Returns the same object as long as its JSON text does not change. For small values only. */
export const useStableValue = <Value>(value: Value): Value => useParsedJson(JSON.stringify(value)) as Value

/**
 * Selects a part of the state and compares it by its JSON text, so that the component renders again only if
 * the content changes. For small values only.
 */
export const useDeepEqualSelector = <Selected>(select: (state: WizardState) => Selected): Selected =>
  useParsedJson(useWizard((state) => JSON.stringify(select(state)))) as Selected

/**
 * Wraps a selector so that it runs only once per state, and returns the same object as long as its JSON text
 * does not change. Use it if several components select the same value, or for `useDeferredSelector`.
 */
export function createDeepEqualSelector<Selected>(
  select: (state: WizardState) => Selected,
): (state: WizardState) => Selected {
  const resultsByState = new WeakMap<WizardState, { readonly value: Selected }>()
  let lastResult: { readonly json: string; readonly value: Selected } | null = null
  return (state) => {
    const cachedResult = resultsByState.get(state)
    if (cachedResult) return cachedResult.value
    const value = select(state)
    const json = JSON.stringify(value)
    lastResult = lastResult?.json === json ? lastResult : { json, value }
    resultsByState.set(state, lastResult)
    return lastResult.value
  }
}

/**
 * Applies a selector from `createDeepEqualSelector` with a delay, so that typed text, its errors and the
 * values file are updated first.
 */
export const useDeferredSelector = <Selected>(select: (state: WizardState) => Selected): Selected =>
  select(useDeferredValue(useWizard((state) => state)))

/**
 * Calls `listener` after every change; for a keystroke, only after it is painted. Returns a function to
 * unsubscribe.
 */
export const subscribe = (listener: (state: WizardState) => void): (() => void) =>
  settledStore.subscribe((state) => state && listener(state))

/**
 * Like `subscribe`, but also calls `listener` before a keystroke is painted. Use it only for updates that
 * must be in that frame.
 */
export const subscribeBeforePaint: typeof subscribe = (listener) =>
  wizardStore.subscribe((state) => state && listener(state))

/** Resolves once the state meets a condition. */
export function waitForState(isMet: (state: WizardState) => boolean): Promise<void> {
  if (isMet(getWizardState())) return Promise.resolve()
  return new Promise((resolve) => {
    const unsubscribe = subscribe((state) => {
      if (!isMet(state)) return
      unsubscribe()
      resolve()
    })
  })
}

/**
 * Resolves once all pending actions are applied, and findings and manifests are up to date. Rejects if a load
 * fails; the page has then already reported the failure.
 */
export async function waitUntilReady(): Promise<void> {
  // Another load may start while this waits, so it repeats until none is left.
  do {
    await waitForPendingLoads()
    if (!getWizardState().areOutputsReady) await whenRulesLoaded
    await waitForState(isFullyDerived)
  } while (isLoading())
}

function isFullyDerived(state: WizardState): boolean {
  // `stateBeforePendingEdit` is set only between an edit and the frame that derives its findings and
  // manifests.
  const isViewLagging = state.stateBeforePendingEdit !== null
  return state.areOutputsReady && !isViewLagging
}
