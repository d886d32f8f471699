import type { JsonObject } from '../../core/index.ts'
import { discardOutdatedInputs, inputRecordsByFieldName, pageForm } from '../base/form/form.ts'
import { type SavedInput, savedInputSchema } from '../base/form/saved-input.ts'
import { textFields, type TextFieldName } from '../base/form/text-fields.ts'
import { getWizardState } from '../base/state/store.ts'
import { createUnmountedSettingField } from './fields/setting-field.ts'

// Invalid text in a form field is not part of the config, so the browser tab saves it separately. This file
// puts it back into the form after a reload.

export function restoreInvalidInputs(savedInputsByFieldName: JsonObject): void {
  for (const [fieldName, savedJson] of Object.entries(savedInputsByFieldName)) {
    const parseResult = savedInputSchema.safeParse(savedJson)
    if (parseResult.success) restoreInput(fieldName, parseResult.data)
  }
  // A saved input is outdated if the value of its field has changed since it was saved.
  discardOutdatedInputs()
}

/** Recreates the state that the form had after the user typed the invalid input and left the field. */
function restoreInput(fieldName: string, savedInput: SavedInput): void {
  const { content, value, reminder } = savedInput
  const field = findField(fieldName, reminder)
  if (!field) return
  // The form compares this state with the current config, to notice if the value or chart changes later.
  const configAfterEdit = { value, chart: getWizardState().config.chart }
  inputRecordsByFieldName.set(fieldName, {
    field,
    isWrittenToConfig: false,
    suggestion: reminder.suggestion,
    configAfterInput: configAfterEdit,
  })
  pageForm.register(fieldName)
  pageForm.setValue(fieldName, content, { shouldTouch: true })
  pageForm.setError(fieldName, { message: reminder.message })
}

/**
 * A field with a path edits a chart setting. Any other is a text field such as the release name, and is null
 * if this version of the page has none of that name.
 */
function findField(fieldName: string, { title, step, path }: SavedInput['reminder']) {
  if (path) return { ...createUnmountedSettingField(fieldName, path, step), title: () => title }
  const isKnownTextField = Object.hasOwn(textFields, fieldName)
  return isKnownTextField ? textFields[fieldName as TextFieldName] : null
}
