import { createFormControl } from 'react-hook-form'
import { isSameJson, type Json } from '../../../core/index.ts'
import { dispatch } from '../state/dispatch.ts'
import { useInvalidInputStore, type InvalidInputReport } from '../state/invalid-inputs.ts'
import { getWizardState, subscribeBeforePaint, type WizardState } from '../state/store.ts'
import { type FormField, readSuggestion } from './field.ts'
import { getGestureNumber } from './gestures.ts'
import { mountedFields } from './mounted-fields.ts'
import { type InvalidInput, publishInvalidInputs } from './publish-invalid-inputs.ts'

// Tracks the input in form fields: what the user has typed, usually a text. Valid input is written to the
// config at once. Invalid input stays in the form, and goes through two stages:
// 1. While the user types, the error is not shown.
// 2. When the user leaves the field, the error is "revealed". The field shows it, and the page reports the
//    input in its list of "values to correct". The form library calls such a field "touched".
//
// `pageForm` holds the inputs and their errors. `inputRecordsByFieldName` holds what the form library does
// not know about each input, such as the state of the config at that time.

/**
 * The single form of the page, shared by all steps. It holds the input of each field. If the input is null,
 * the field shows the value from the config.
 */
export const pageForm = createFormControl<Record<string, unknown>>({ mode: 'onChange' })

/** The facts about the last input in a field. */
interface InputRecord {
  /**
   * The parts of the field's definition that are needed here. `schema` can be missing if the input was
   * restored after a reload of the page.
   */
  readonly field: Pick<FormField<unknown>, 'title' | 'step' | 'path' | 'read' | 'isShown'> &
    Partial<Pick<FormField<unknown>, 'schema' | 'writeSuggestion'>>
  /** True if the input was valid. */
  readonly isWrittenToConfig: boolean
  /** A valid text that the user probably meant, such as `50Gi` for `50 GB`. */
  readonly suggestion?: string | undefined
  /**
   * A snapshot of two facts from the config, taken right after the input was processed: the field's value and
   * the chart version. It lets us notice later changes. It is unset while the input still waits to be
   * processed.
   */
  configAfterInput?: { readonly value: Json | undefined; readonly chart: string }
}

export const inputRecordsByFieldName = new Map<string, InputRecord>()

/** Records the input of a field, and writes it to the config if it is valid. */
export function writeInputToConfig<Input, Value extends Json | undefined>(
  field: FormField<Input, Value>,
  input: Input,
): void {
  const parseResult = field.schema.safeParse(input)
  const record: InputRecord = {
    field,
    isWrittenToConfig: parseResult.success,
    suggestion: readSuggestion(parseResult.error?.issues[0]),
  }
  inputRecordsByFieldName.set(field.name, record)

  // Invalid input may change the config too. A user who types `50 GB` first types the valid `50`, which is
  // written to the config. Some fields take such a partial value back when the text becomes invalid.
  const action = parseResult.success ? field.write(parseResult.data) : field.undoPartialValue?.()
  const actions = action ? [action] : []

  // `dispatch` queues actions, because it may first have to load code. So the snapshot is taken in `onDone`,
  // which runs when the queue has reached this point. That works for an empty list of actions too.
  const undoGroup = `${field.name} ${getGestureNumber()}`
  dispatch(actions, { undoGroup, onDone: () => takeConfigSnapshot(record) })
}

function takeConfigSnapshot(record: InputRecord): void {
  const state = getWizardState()
  record.configAfterInput = { value: record.field.read(state), chart: state.config.chart }
  publishInvalidInputs(listInvalidInputs())
}

/** Lists the invalid inputs, revealed or not. Fields in dialogs, which belong to no step, are left out. */
function listInvalidInputs(): readonly InvalidInput[] {
  const invalidInputs: InvalidInput[] = []
  for (const [fieldName, record] of inputRecordsByFieldName) {
    const { title, step, path } = record.field
    const { error, isTouched } = pageForm.getFieldState(fieldName)
    const message = error?.message
    if (!message || !step) continue
    invalidInputs.push({
      report: { fieldName, title: title(), message, suggestion: record.suggestion, stepId: step, path },
      content: pageForm.getValues(fieldName) as InvalidInput['content'],
      valueInConfig: record.configAfterInput?.value,
      isRevealed: isTouched,
    })
  }
  return invalidInputs
}

// Keeps `useInvalidInputStore`, from which the rest of the page reads the invalid inputs, up to date.
pageForm.subscribe({
  formState: { errors: true, touchedFields: true },
  callback: () => publishInvalidInputs(listInvalidInputs()),
})

/** If a field has invalid input, shows its error from now on, and lists it among the values to correct. */
export function revealInputError(name: string): void {
  const hasInvalidInput = inputRecordsByFieldName.get(name)?.isWrittenToConfig === false
  if (!hasInvalidInput) return
  // Setting the same input again marks the field as touched.
  pageForm.setValue(name, pageForm.getValues(name), { shouldTouch: true })
}

/**
 * Reveals the errors of all fields, and lists the invalid inputs. A click handler needs this: if the click
 * leaves a field, the field reveals its own error only after the handler has run.
 */
export function revealAndListInvalidInputs(): readonly InvalidInputReport[] {
  // Each revealed error updates the store at once, through the subscription above.
  for (const name of inputRecordsByFieldName.keys()) revealInputError(name)
  return useInvalidInputStore.getState().reportedInputs
}

/** Replaces the invalid input of a field with its suggestion. The field need not be on screen. */
export function applySuggestion(name: string): void {
  const { field, suggestion } = inputRecordsByFieldName.get(name) ?? {}
  if (!field?.writeSuggestion || suggestion === undefined) return
  dispatch(field.writeSuggestion(suggestion))
  discardInput(name)
}

/** Forgets the input of a field, which then shows the value from the config again. */
export function discardInput(name: string): void {
  const hadInput = inputRecordsByFieldName.delete(name)
  if (hadInput) pageForm.resetField(name, { defaultValue: null })
}

export function discardAllInputs(): void {
  const editedFieldNames = [...inputRecordsByFieldName.keys()]
  for (const name of editedFieldNames) discardInput(name)
}

/** Forgets input that no longer applies, for example because Undo has changed the value of its field. */
export function discardOutdatedInputs(): void {
  for (const [name, record] of inputRecordsByFieldName) {
    if (isInputOutdated(name, record, getWizardState())) discardInput(name)
  }
}

// Any change of the config can make an input outdated.
subscribeBeforePaint(discardOutdatedInputs)

function isInputOutdated(name: string, record: InputRecord, state: WizardState): boolean {
  const snapshot = record.configAfterInput
  const isWaitingToBeProcessed = snapshot === undefined
  if (isWaitingToBeProcessed) return false
  const hasValueChanged = !isSameJson(record.field.read(state), snapshot.value)
  if (hasValueChanged) return true
  if (!record.isWrittenToConfig) return isInvalidInputOutdated(name, record, state)
  // Valid input is already in the config. The form only preserves its spelling, as long as the field is on
  // screen and the chart version is the same.
  const hasChartChanged = state.config.chart !== snapshot.chart
  return hasChartChanged || !mountedFields.has(name)
}

/** Invalid input is kept even when its field is off screen, as long as the user can return to that field. */
function isInvalidInputOutdated(name: string, { field }: InputRecord, state: WizardState): boolean {
  // A change to another setting can make the input valid. The field would then show no error, although the
  // input was never written to the config.
  const hasBecomeValid = field.schema?.safeParse(pageForm.getValues(name)).success
  if (hasBecomeValid) return true
  if (mountedFields.has(name)) return false
  // Only a field in a dialog belongs to no step.
  const isInClosedDialog = !field.step
  if (isInClosedDialog) return true
  // Whether a field is shown can depend on findings and manifests, which are missing until `areOutputsReady`.
  const isHiddenInStep = state.areOutputsReady && field.isShown?.(state) === false
  return isHiddenInStep
}
