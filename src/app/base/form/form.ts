import { createFormControl } from 'react-hook-form'
import { isSameJson, type Json } from '../../../core/index.ts'
import { dispatch } from '../state/dispatch.ts'
import { useInvalidInputs, type ValueToCorrect } from '../state/invalid-inputs.ts'
import { getWizardState, subscribeBeforePaint, type WizardState } from '../state/store.ts'
import { type FormField, readSuggestion } from './field.ts'

// Tracks what the user has typed into form fields. Valid text is written to the config at once. Invalid text
// stays in the form, and is listed as a "value to correct".

/**
 * The single form of the page, shared by all steps. It holds only typed text: a field whose form value is
 * null shows the value from the config.
 */
export const pageForm = createFormControl<Record<string, unknown>>({ mode: 'onChange' })

/** Records the last text typed into a field, and whether it was written to the config. */
interface FieldEdit {
  /**
   * The parts of the field's definition that are needed here. After a reload, a setting has no schema until
   * it is edited again.
   */
  readonly field: Pick<FormField<unknown>, 'title' | 'step' | 'path' | 'read' | 'isShown'> &
    Partial<Pick<FormField<unknown>, 'schema' | 'writeSuggestion'>>
  readonly isWritten: boolean
  readonly suggestion?: string | undefined
  /**
   * The field's value and the chart after the edit, used to notice later changes. It is unset while the
   * action waits for a load.
   */
  baseline?: { readonly value: Json | undefined; readonly chart: string }
}

export const fieldEdits = new Map<string, FieldEdit>()
export const mountedFields = new Set<string>()

/** Writes the value of a text to the config. Invalid text writes nothing. */
export function commitInput<Content, Value extends Json | undefined>(
  field: FormField<Content, Value>,
  content: Content,
): void {
  const result = field.schema.safeParse(content)
  const edit: FieldEdit = {
    field,
    isWritten: result.success,
    suggestion: readSuggestion(result.error?.issues[0]),
  }
  fieldEdits.set(field.name, edit)
  const onDone = (): void => {
    edit.baseline = { value: field.read(getWizardState()), chart: getWizardState().config.chart }
    publishInvalidInputs()
  }
  const action = result.success ? field.write(result.data) : field.revert?.()
  // Without an action, an empty list is dispatched, so that `onDone` still runs after the queued actions.
  dispatch(action ?? [], { undoGroup: field.name, onDone })
}

/** Shows the error of a field from now on, and counts it in the status. */
export function touchInput(name: string): void {
  if (fieldEdits.get(name)?.isWritten === false)
    pageForm.setValue(name, pageForm.getValues(name), { shouldTouch: true })
}

/** Lists the fields with invalid text, including one that the current click has just left. */
export function collectValuesToCorrect(): readonly ValueToCorrect[] {
  for (const name of fieldEdits.keys()) touchInput(name)
  return useInvalidInputs.getState().toCorrect
}

/** Replaces the invalid text of a field with its suggestion. The field need not be on screen. */
export function applySuggestion(name: string): void {
  const { field, suggestion } = fieldEdits.get(name) ?? {}
  if (!field?.writeSuggestion || suggestion === undefined) return
  dispatch(field.writeSuggestion(suggestion))
  discardInput(name)
}

/** Forgets the text of a field, which then shows the config again. */
export function discardInput(name: string): void {
  if (fieldEdits.delete(name)) pageForm.resetField(name, { defaultValue: null })
}

export const discardInputs = (): void => [...fieldEdits.keys()].forEach(discardInput)

/**
 * Checks whether typed text should be discarded, for example because Undo has changed the value. Only invalid
 * text is kept after its field is unmounted, and only while its step still has that field.
 */
function isStale(name: string, { field, isWritten, baseline }: FieldEdit, state: WizardState): boolean {
  if (!baseline) return false
  if (!isSameJson(field.read(state), baseline.value)) return true
  if (isWritten) return !mountedFields.has(name) || state.config.chart !== baseline.chart
  // Another setting has made the text valid, so it would look as if it were in the file.
  if (field.schema?.safeParse(pageForm.getValues(name)).success) return true
  if (mountedFields.has(name)) return false
  // A field without a step belongs to a dialog, which is now closed.
  if (!field.step) return true
  return state.areRulesLoaded && field.isShown?.(state) === false
}

export function discardStaleInputs(): void {
  for (const [name, edit] of fieldEdits) if (isStale(name, edit, getWizardState())) discardInput(name)
}

/** Copies the form's errors to `useInvalidInputs`. A "reminder" describes one invalid field to the user. */
function publishInvalidInputs(): void {
  const invalidInputs = [...fieldEdits].flatMap(([name, { field, baseline, suggestion }]) => {
    const { title, step, path } = field
    const message = pageForm.getFieldState(name).error?.message
    if (!message || !step) return []
    return {
      content: pageForm.getValues(name),
      value: baseline?.value,
      reminder: { name, title: title(), message, suggestion, step, path },
    }
  })
  const previousReminders = useInvalidInputs.getState().toCorrect
  const touchedReminders = invalidInputs
    .map(({ reminder }) => reminder)
    .filter(({ name }) => pageForm.getFieldState(name).isTouched)
  // Unchanged reminders keep their identity, so that their components do not render again.
  useInvalidInputs.setState({
    toCorrect:
      JSON.stringify(touchedReminders) === JSON.stringify(previousReminders)
        ? previousReminders
        : touchedReminders,
    saved:
      invalidInputs.length > 0
        ? Object.fromEntries(invalidInputs.map((input) => [input.reminder.name, input]))
        : undefined,
  })
}

subscribeBeforePaint(discardStaleInputs)
pageForm.subscribe({ formState: { errors: true, touchedFields: true }, callback: publishInvalidInputs })
