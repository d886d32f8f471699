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

// The hooks and subscriptions with which components read the state. There are two stores:
// - `wizardStore` changes at every keystroke.
// - `settledStore` follows a frame later, once the findings and manifests have been derived for the new
//   config. Almost everything reads this store, which keeps typing fast in a large form.
//
// Calling a store with a selector is a React hook, which subscribes the component to the selected value.

export {
  getWizardState,
  getLoadedChart,
  renderConfigManifests,
  buildPageEnvironment,
  setTeam,
  setTyping,
  settlePendingEdit,
  loadRulesAndTemplates,
  loadWarmEngine,
  deriveConfigView,
  type WizardState,
} from './wizard-state.ts'

/**
 * Returns the state to render. A store reports null instead of its state until the page has started, and
 * while React prerenders or hydrates the page.
 */
function resolveState(storedState: WizardState | null): WizardState {
  if (storedState !== null) return storedState
  // During hydration, the browser must render the state that the prerendered HTML shows.
  if (hydrationState !== null) return hydrationState
  // During prerendering, there is no HTML to match yet, so the current state is rendered.
  return getWizardState()
}

/**
 * Subscribes a component to a part of the state. The selector must return a primitive value, or an object
 * that the state already contains.
 */
export const useWizard = <T>(select: (state: WizardState) => T): T =>
  settledStore((state) => select(resolveState(state)))

/** Returns the text of the values file. While the editor's text is invalid, it is returned as typed. */
export function selectValuesText({ config, view, areOutputsReady }: WizardState): string {
  // `areOutputsReady` is false until the rules and templates are loaded.
  return config.invalidText ?? (areOutputsReady ? view.valuesYaml : getValuesFileWhileLoading(config))
}

/** Returns the text of the values file. It reads `wizardStore`, so that a keystroke shows without delay. */
export function useValuesText(): string {
  return wizardStore((state) => selectValuesText(resolveState(state)))
}

/**
 * Parses a JSON text, and returns the same object for as long as the text stays the same. Accepts undefined,
 * which is what `JSON.stringify(undefined)` returns.
 */
const useParsedJson = (text: string | undefined): unknown =>
  useMemo((): unknown => (text === undefined ? undefined : JSON.parse(text)), [text])

/**
 * Returns a copy of a small value, such as a prop. The copy stays the same object until the content of the
 * value changes.
 */
export const useStableValue = <Value>(value: Value): Value => useParsedJson(JSON.stringify(value)) as Value

/**
 * Like `useWizard`, but the selector may build a small new object or list. The component renders again only
 * if the content of that result changes.
 */
export const useDeepEqualSelector = <Selected>(select: (state: WizardState) => Selected): Selected =>
  useParsedJson(useWizard((state) => JSON.stringify(select(state)))) as Selected

/**
 * Adds a cache to an expensive selector. The cached selector runs only once per state, however many
 * components use it.
 *
 * This is not a hook. Call it once, outside any component, and pass the result to a hook such as `useWizard`.
 */
export function createSharedSelector<Selected>(
  select: (state: WizardState) => Selected,
): (state: WizardState) => Selected {
  const resultsByState = new WeakMap<WizardState, { readonly value: Selected }>()
  let lastResult: { readonly json: string; readonly value: Selected } | null = null
  return (state) => {
    // Another component may already have asked about this state.
    const cachedResult = resultsByState.get(state)
    if (cachedResult) return cachedResult.value

    const value = select(state)
    const json = JSON.stringify(value)
    // If the content has not changed, the last result is kept. A new object would make the components render
    // again.
    if (lastResult?.json !== json) lastResult = { json, value }
    resultsByState.set(state, lastResult)
    return lastResult.value
  }
}

/**
 * Like `useWizard`, but React updates the result with a low priority, after the typed text, its errors and
 * the values file. The selector is called at every render, so an expensive selector needs a cache.
 */
export const useDeferredSelector = <Selected>(select: (state: WizardState) => Selected): Selected =>
  select(useDeferredValue(useWizard((state) => state)))

/**
 * Calls `listener` after every change of the state. After a keystroke, the call comes only once the browser
 * has painted the keystroke. Returns a function to unsubscribe.
 */
export const subscribe = (listener: (state: WizardState) => void): (() => void) =>
  settledStore.subscribe((state) => state && listener(state))

/**
 * Like `subscribe`, but also calls `listener` before a keystroke is painted. Use it only for updates that
 * must appear together with the keystroke.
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
