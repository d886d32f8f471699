import { create } from 'zustand'
import { type Path, findEnvVariableName } from '../../../core/index.ts'
import type { FormLocation } from '../../../wizard/steps/field-index.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import type { InvalidInputReport } from '../state/invalid-inputs.ts'
import { getWizardState } from '../state/store.ts'
import { navigate } from './route.ts'
import { openSettingAndFocus } from './setting-address.ts'
import { retryUntilRendered } from '../loading/when-rendered.ts'

// Navigates to a field of the form: it goes to the step, opens the tab or the collapsible section that
// contains the field, and focuses it. It also remembers which tab and sections are open until the page is
// closed.

/** A tab or collapsible section has the ID of the set of fields that it shows. */
interface OpenTabAndSections {
  readonly selectedTabId: string | null
  readonly openSectionIds: ReadonlySet<string>
}

export const useOpenTabAndSections = create<OpenTabAndSections>()(() => ({
  selectedTabId: null,
  openSectionIds: new Set(),
}))

/** The collapsible section with the restrictions, such as the proxy, on the Start step. */
export const restrictionsSectionId = 'start/restrictions'

/** The names of the text fields in the restrictions section start with this, as in `start-proxy-url`. */
const restrictionFieldPrefix = 'start-'

/** Matches the environment variables HTTP_PROXY and HTTPS_PROXY, in upper or lower case. */
const proxyVariablePattern = /^https?_proxy$/i

/** Matches the controls that hold a value. Of a group of radio buttons, it matches only the selected one. */
const valueControlSelector = 'input:checked, input:not([type=radio]), select, textarea'

/** Focuses the field that edits a setting. If no step has one, opens the setting under "All settings". */
export function goToSettingField(path: Path): void {
  const { overrides, cluster } = getWizardState().config
  const isNewRelease = !cluster.previous
  const isProxyVariable = proxyVariablePattern.test(findEnvVariableName(overrides, path) ?? '')
  // For a new release, the proxy variables are edited in the proxy field of the Start step.
  if (isNewRelease && isProxyVariable) return goToRestrictionField('start-proxy-url')
  // The index is loaded on demand, because the first page does not need the definitions of the steps.
  void import('../../../wizard/steps/field-index.ts').then(
    ({ findFirstFormLocation }) => goToFormLocation(path, findFirstFormLocation(path)),
    reportLoadFailure,
  )
}

/**
 * Focuses the field in which the user has left invalid text. `path` is unset if the field does not edit a
 * single setting.
 */
export function goToInvalidInput({ fieldName, path, stepId }: InvalidInputReport): void {
  if (path) {
    const isUnderAllSettings = stepId === 'settings'
    if (isUnderAllSettings) openSettingAndFocus(path, /* focusTarget */ 'control')
    else goToSettingField(path)
  } else if (fieldName.startsWith(restrictionFieldPrefix)) {
    goToRestrictionField(fieldName)
  } else {
    navigate(stepId)
    focusTextFieldInNextFrame(fieldName)
  }
}

/**
 * Focuses the field at a location in the form. Without a location, opens the setting under "All settings".
 */
export function goToFormLocation(path: Path, location: FormLocation | null): void {
  if (!location) {
    openSettingAndFocus(path, /* focusTarget */ 'control')
    return
  }
  const { stepId, anchor: rowId, fieldSetId } = location
  // A set of fields is shown either as a tab or as a collapsible section, so its ID is used to open both.
  if (fieldSetId !== null) selectFormTab(fieldSetId)
  goToStepRow(stepId, rowId, fieldSetId)
}

/**
 * Goes to a step, opens a collapsible section there, and focuses the row that has `rowId` as its `data-path`.
 */
export function goToStepRow(stepId: string, rowId: string, sectionId: string | null = null): void {
  navigate(stepId)
  if (sectionId !== null) setFormSectionOpen(sectionId, true)
  // This waits for one frame, because the tab that is being replaced may have a row with the same ID.
  requestAnimationFrame(() => retryUntilRendered(() => focusRow(rowId)))
}

/** Selects a tab within a step, such as the one for etcd. */
export function selectFormTab(tabId: string): void {
  useOpenTabAndSections.setState({ selectedTabId: tabId })
}

export function setFormSectionOpen(sectionId: string, isOpen: boolean): void {
  const previousIds = useOpenTabAndSections.getState().openSectionIds
  if (previousIds.has(sectionId) === isOpen) return
  const nextIds = new Set(previousIds)
  if (isOpen) nextIds.add(sectionId)
  else nextIds.delete(sectionId)
  useOpenTabAndSections.setState({ openSectionIds: nextIds })
}

function goToRestrictionField(fieldName: string): void {
  navigate('start')
  setFormSectionOpen(restrictionsSectionId, true)
  focusTextFieldInNextFrame(fieldName)
}

/** The input element of a text field has the name of that field as its ID. */
function focusTextFieldInNextFrame(fieldName: string): void {
  requestAnimationFrame(() => document.getElementById(fieldName)?.focus())
}

/** Returns false if the row has not been rendered yet. */
function focusRow(rowId: string): boolean {
  const row = document.querySelector<HTMLElement>(`[data-path="${CSS.escape(rowId)}"]`)
  if (!row) return false
  // A row may have only buttons, or radio buttons of which none is selected.
  const control =
    row.querySelector<HTMLElement>(valueControlSelector) ?? row.querySelector<HTMLElement>('input, button')
  if (!control) return false
  row.scrollIntoView({ block: 'center' })
  control.focus({ preventScroll: true })
  return true
}
