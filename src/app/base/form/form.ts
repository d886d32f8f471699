import { createFormControl } from 'react-hook-form'
import { isSameJson, type Json } from '../../../core/index.ts'
import { dispatch } from '../state/dispatch.ts'
import { useInvalidInputStore, type ReportedInvalidInput } from '../state/invalid-inputs.ts'
import { getWizardState, subscribeBeforePaint, type WizardState } from '../state/store.ts'
import { type FormField, readSuggestion } from './field.ts'
import type { SavedInput } from './saved-input.ts'

// Tracks the input in form fields: what the user has typed, usually a text. Valid input is written to the
// config at once. Invalid input stays in the form, and goes through two stages:
// 1. While the user types, the error is not shown.
// 2. When the user leaves the field, the error is "revealed". The field shows it, and the page reports the
//    input in its list of "values to correct".

/**
 * The single form of the page, shared by all steps. It holds the input of each field. If the input is null,
 * the field shows the value from the config.
 */
export const pageForm = createFormControl<Record<string, unknown>>({ mode: 'onChange' })

/** Describes the last input in a field. The input itself is in `pageForm`. */
interface FieldEdit {
  /**
   * The parts of the field's definition that are needed here. `schema` can be missing if the edit was
   * restored after a reload of the page.
   */
  readonly field: Pick<FormField<unknown>, 'title' | 'step' | 'path' | 'read' | 'isShown'> &
    Partial<Pick<FormField<unknown>, 'schema' | 'writeSuggestion'>>
  /** True if the input was valid. */
  readonly isWrittenToConfig: boolean
  /** A valid text that the user probably meant, such as `50Gi` for `50 GB`. */
  readonly suggestion?: string | undefined
  /**
   * The field's value and the chart version right after the edit, used to notice later changes. It is unset
   * while the edit waits in the queue of `dispatch`, which may first have to load code.
   */
  configAfterEdit?: { readonly value: Json | undefined; readonly chart: string }
}

export const lastEditsByFieldName = new Map<string, FieldEdit>()

/** The fields that are on screen. `useField` adds and removes them. */
export const mountedFieldNames = new Set<string>()

// When the config changes, some input may become outdated. When errors change, the rest of the page must
// know.
subscribeBeforePaint(discardOutdatedInputs)
pageForm.subscribe({ formState: { errors: true, touchedFields: true }, callback: publishInvalidInputs })

/** Writes valid input to the config. Invalid input is only recorded. */
export function writeInputToConfig<Content, Value extends Json | undefined>(
  field: FormField<Content, Value>,
  content: Content,
): void {
  const parseResult = field.schema.safeParse(content)
  const edit: FieldEdit = {
    field,
    isWrittenToConfig: parseResult.success,
    suggestion: readSuggestion(parseResult.error?.issues[0]),
  }
  lastEditsByFieldName.set(field.name, edit)
  const recordConfigAfterEdit = (): void => {
    const state = getWizardState()
    edit.configAfterEdit = { value: field.read(state), chart: state.config.chart }
    publishInvalidInputs()
  }
  // Typing `50 GB` writes the valid `50` on the way. `undoPartialValue` takes that back once the text is
  // invalid.
  const action = parseResult.success ? field.write(parseResult.data) : field.undoPartialValue?.()
  // Without an action, an empty list is dispatched, so that `onDone` still runs after the queued actions.
  dispatch(action ?? [], { undoGroup: field.name, onDone: recordConfigAfterEdit })
}

/** If a field has invalid input, shows its error from now on, and lists it among the values to correct. */
export function revealInputError(name: string): void {
  const hasInvalidInput = lastEditsByFieldName.get(name)?.isWrittenToConfig === false
  if (!hasInvalidInput) return
  // Only errors of "touched" fields are shown. Setting the same input again marks the field as touched.
  pageForm.setValue(name, pageForm.getValues(name), { shouldTouch: true })
}

/**
 * Reveals the errors of all fields, and lists the invalid inputs. A click handler needs this: if the click
 * leaves a field, the field reveals its own error only after the handler has run.
 */
export function revealAndListInvalidInputs(): readonly ReportedInvalidInput[] {
  // Revealing an error makes the form call `publishInvalidInputs`, which updates the store.
  for (const name of lastEditsByFieldName.keys()) revealInputError(name)
  return useInvalidInputStore.getState().reportedInputs
}

/** Replaces the invalid input of a field with its suggestion. The field need not be on screen. */
export function applySuggestion(name: string): void {
  const { field, suggestion } = lastEditsByFieldName.get(name) ?? {}
  if (!field?.writeSuggestion || suggestion === undefined) return
  dispatch(field.writeSuggestion(suggestion))
  discardInput(name)
}

/** Forgets the input of a field, which then shows the value from the config again. */
export function discardInput(name: string): void {
  const hadInput = lastEditsByFieldName.delete(name)
  if (hadInput) pageForm.resetField(name, { defaultValue: null })
}

export function discardAllInputs(): void {
  const editedFieldNames = [...lastEditsByFieldName.keys()]
  for (const name of editedFieldNames) discardInput(name)
}

/** Forgets input that no longer applies, for example because Undo has changed the value of its field. */
export function discardOutdatedInputs(): void {
  for (const [name, edit] of lastEditsByFieldName) {
    if (isInputOutdated(name, edit, getWizardState())) discardInput(name)
  }
}

function isInputOutdated(name: string, edit: FieldEdit, state: WizardState): boolean {
  const configAfterEdit = edit.configAfterEdit
  const isEditStillQueued = configAfterEdit === undefined
  if (isEditStillQueued) return false
  const hasValueChanged = !isSameJson(edit.field.read(state), configAfterEdit.value)
  if (hasValueChanged) return true
  if (!edit.isWrittenToConfig) return isInvalidInputOutdated(name, edit, state)
  // Valid input is already in the config. The form only preserves its spelling, as long as the field is on
  // screen and the chart version is the same.
  const hasChartChanged = state.config.chart !== configAfterEdit.chart
  return hasChartChanged || !mountedFieldNames.has(name)
}

/** Invalid input is kept even when its field is off screen, as long as the user can return to that field. */
function isInvalidInputOutdated(name: string, { field }: FieldEdit, state: WizardState): boolean {
  // A change to another setting can make the input valid. The field would then show no error, although the
  // input was never written to the config.
  const hasBecomeValid = field.schema?.safeParse(pageForm.getValues(name)).success
  if (hasBecomeValid) return true
  if (mountedFieldNames.has(name)) return false
  // Only a field in a dialog belongs to no step.
  const isInClosedDialog = !field.step
  if (isInClosedDialog) return true
  // Whether a field is shown can depend on findings and manifests, which are missing until `areOutputsReady`.
  const isHiddenInStep = state.areOutputsReady && field.isShown?.(state) === false
  return isHiddenInStep
}

/**
 * Copies the invalid inputs to `useInvalidInputStore`, so that other parts of the page can read them without
 * loading the form library.
 */
function publishInvalidInputs(): void {
  const invalidInputs = listInvalidInputs()
  const inputsByFieldName = Object.fromEntries(
    invalidInputs.map((input) => [input.fieldName, toSavedInput(input)]),
  )
  // Other code takes `undefined` in `allInputsByFieldName` to mean that no field has invalid input.
  useInvalidInputStore.setState({
    reportedInputs: listReportedInputs(invalidInputs),
    allInputsByFieldName: invalidInputs.length > 0 ? inputsByFieldName : undefined,
  })
}

/** Lists the fields with invalid input, except those in dialogs. */
function listInvalidInputs(): readonly ReportedInvalidInput[] {
  const invalidInputs: ReportedInvalidInput[] = []
  for (const [name, edit] of lastEditsByFieldName) {
    const { title, step, path } = edit.field
    const message = pageForm.getFieldState(name).error?.message
    const isInDialog = !step
    if (!message || isInDialog) continue
    invalidInputs.push({
      fieldName: name,
      title: title(),
      message,
      suggestion: edit.suggestion,
      stepId: step,
      path,
    })
  }
  return invalidInputs
}

/** Converts an invalid input to the format in which the browser tab saves it for a reload. */
function toSavedInput({
  fieldName,
  title,
  message,
  suggestion,
  stepId,
  path,
}: ReportedInvalidInput): SavedInput {
  return {
    content: pageForm.getValues(fieldName) as SavedInput['content'],
    value: lastEditsByFieldName.get(fieldName)?.configAfterEdit?.value,
    // `reminder` is the stored name for the entry in the list of values to correct.
    reminder: { title, message, suggestion, step: stepId, path: path && [...path] },
  }
}

/** Lists the invalid inputs whose errors are revealed. The form library calls their fields "touched". */
function listReportedInputs(invalidInputs: readonly ReportedInvalidInput[]): readonly ReportedInvalidInput[] {
  const previousInputs = useInvalidInputStore.getState().reportedInputs
  const reportedInputs = invalidInputs.filter(({ fieldName }) => pageForm.getFieldState(fieldName).isTouched)
  // An unchanged list keeps its identity, so that its components do not render again.
  const isUnchanged = JSON.stringify(reportedInputs) === JSON.stringify(previousInputs)
  return isUnchanged ? previousInputs : reportedInputs
}
