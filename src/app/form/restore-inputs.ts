import * as z from 'zod/mini'
import type { Json, JsonObject } from '../../core/index.ts'
import { discardOutdatedInputs, lastEditsByFieldName, pageForm } from '../base/form/form.ts'
import { textFields, type TextFieldName } from '../base/form/text-fields.ts'
import { getWizardState } from '../base/state/store.ts'
import { createUnmountedSettingField } from './setting-field.ts'

// Invalid text in a form field is not part of the config, so the browser tab saves it separately. This file
// puts it back into the form after a reload.

const savedInputSchema = z.object({
  /** What the user typed: a text, or rows of cells. */
  content: z.union([z.string(), z.array(z.looseObject({ cells: z.array(z.string()) }))]),
  /** The value that the config had at the time. */
  value: z.optional(z.custom<Json>()),
  /** Describes the error and its field. */
  reminder: z.object({
    title: z.string(),
    message: z.string(),
    suggestion: z.optional(z.string()),
    step: z.string(),
    path: z.optional(z.array(z.string())),
  }),
})

type SavedInput = z.infer<typeof savedInputSchema>

export function restoreInvalidInputs(savedInputsByFieldName: JsonObject): void {
  for (const [fieldName, savedJson] of Object.entries(savedInputsByFieldName)) {
    const parseResult = savedInputSchema.safeParse(savedJson)
    if (parseResult.success) restoreInput(fieldName, parseResult.data)
  }
  discardOutdatedInputs()
}

/** Recreates the state that the form had after the user typed the invalid input and left the field. */
function restoreInput(fieldName: string, savedInput: SavedInput): void {
  const { content: typedContent, value: configValue, reminder: savedError } = savedInput
  const field = findField(fieldName, savedError)
  if (!field) return
  lastEditsByFieldName.set(fieldName, {
    field,
    isWrittenToConfig: false,
    suggestion: savedError.suggestion,
    configAfterEdit: { value: configValue, chart: getWizardState().config.chart },
  })
  pageForm.register(fieldName)
  pageForm.setValue(fieldName, typedContent, { shouldTouch: true })
  pageForm.setError(fieldName, { message: savedError.message })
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
