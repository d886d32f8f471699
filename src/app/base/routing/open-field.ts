import { create } from 'zustand'
import { type Path, findEnvVariableName } from '../../../core/index.ts'
import type { FormLocation } from '../../../wizard/steps/field-index.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import type { ValueToCorrect } from '../state/invalid-inputs.ts'
import { getWizardState } from '../state/store.ts'
import { navigate } from './route.ts'
import { openSetting } from './setting-address.ts'
import { retryUntilRendered } from '../loading/when-rendered.ts'

// Navigates to a field of the form: it goes to the step, opens the tab or collapsed section ("fold") that
// contains the field, and focuses it.

/**
 * The selected tab and the open sections, by the IDs of their field sets. They keep their state as long as
 * the page is open.
 */
interface OpenSections {
  readonly tab: string | null
  readonly folds: ReadonlySet<string>
}

export const useOpenFormSections = create<OpenSections>()(() => ({ tab: null, folds: new Set() }))

/** Selects the tab of one component, such as etcd. */
export const openPartTab = (tab: string): void => useOpenFormSections.setState({ tab })

/** Opens or closes a collapsible section. */
export function setFoldOpen(id: string, open: boolean): void {
  const { folds } = useOpenFormSections.getState()
  if (folds.has(id) === open) return
  useOpenFormSections.setState({
    folds: new Set(open ? [...folds, id] : [...folds].filter((foldId) => foldId !== id)),
  })
}

/** Opens and focuses the field of a value, or its entry under "All settings" if no step has it. */
export function openField(path: Path): void {
  const { overrides, cluster } = getWizardState().config
  const isNewRelease = !cluster.previous
  const isProxyVariable = /^https?_proxy$/i.test(findEnvVariableName(overrides, path) ?? '')
  // For a new release, HTTP_PROXY and HTTPS_PROXY are edited in the proxy field of the Start step.
  if (isNewRelease && isProxyVariable) return openStartInput('start-proxy-url')
  // Loaded on demand, because the first page does not need the definitions of the steps.
  void import('../../../wizard/steps/field-index.ts').then(
    ({ findFirstFormLocation }) => openFieldPlace(path, findFirstFormLocation(path)),
    reportLoadFailure,
  )
}

function openStartInput(name: string): void {
  navigate('start')
  setFoldOpen(restrictionsFold, true)
  requestAnimationFrame(() => document.getElementById(name)?.focus())
}

/** Opens the field that has an invalid text. */
export function openInput({ name, path, step }: ValueToCorrect): void {
  if (path) return step === 'settings' ? openSetting(path, 'control') : openField(path)
  if (name.startsWith('start-')) return openStartInput(name)
  navigate(step)
  requestAnimationFrame(() => document.getElementById(name)?.focus())
}

/** The ID of the collapsible section with the restrictions, such as the proxy, on the Start step. */
export const restrictionsFold = 'start/restrictions'

/** Goes to a step, opens a fold or tab there, and focuses the row with this `data-path`. */
export function openRow(step: string, anchor: string, fold: string | null = null): void {
  navigate(step)
  if (fold !== null) setFoldOpen(fold, true)
  // The tab that is being replaced may have a field with the same anchor.
  requestAnimationFrame(() => retryUntilRendered(() => focusRow(anchor)))
}

/** Opens the control at `place`. If there is no such place, opens the path under "All settings". */
export function openFieldPlace(path: Path, place: FormLocation | null): void {
  if (!place) {
    openSetting(path, 'control')
    return
  }
  // A field set is shown either as a tab or as a fold, so its ID is used to open both.
  if (place.fieldSetId !== null) openPartTab(place.fieldSetId)
  openRow(place.stepId, place.anchor, place.fieldSetId)
}

/** Prefer inputs; use buttons only if there are no inputs. */
const controlSelectors = ['input:checked, input:not([type=radio]), select, textarea', 'input, button']

function focusRow(anchor: string): boolean {
  const row = document.querySelector<HTMLElement>(`[data-path="${CSS.escape(anchor)}"]`)
  const target =
    row &&
    controlSelectors
      .map((selector) => row.querySelector<HTMLElement>(selector))
      .find((control) => control !== null)
  if (!row || !target) return false
  row.scrollIntoView({ block: 'center' })
  target.focus({ preventScroll: true })
  return true
}
