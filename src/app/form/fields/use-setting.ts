import { useMemo } from 'react'
import { type ChartSetting, getAtPath } from '../../../core/index.ts'
import type { FieldEntry, Suggestion } from '../../../wizard/form/step.ts'
import { findFirstIssue, type FormField, readSuggestion } from '../../base/form/field.ts'
import { discardInput } from '../../base/form/form.ts'
import { useField } from '../../base/form/use-field.ts'
import { dispatch } from '../../base/state/dispatch.ts'
import { useWizard } from '../../base/state/store.ts'
import type { ControlCodec } from '../codecs/codecs.ts'
import type { SuggestedFix } from './FieldFrame.tsx'
import { buildSetAction, type EditedSetting, useSettingFormField } from './use-setting-form-field.ts'

// Connects the control of a chart setting, such as a text box, to the config.
//
// The "content" is what the control holds, such as a text. The page's form keeps what the user has typed, and
// writes valid content to the config at each keystroke. `discardInput` makes the form forget what was typed,
// so that the control shows the value from the config again.

/** What a control needs to show and edit a setting. */
export interface SettingInput<Content> {
  readonly content: Content
  readonly error: string | null
  readonly suggestedFix: SuggestedFix | undefined
  readonly onFocus: () => void
  readonly onBlur: () => void
  readonly onChange: (content: Content) => void
  /** Set if choosing a suggestion changes more than this field. */
  readonly onChoose: ((suggestion: Suggestion) => void) | undefined
  /** Unsets the value, so that the chart default applies. */
  readonly onReset: () => void
}

/**
 * @param setting what the chart says about the setting, such as its path and type
 * @param codec converts between the content and the value in the config
 * @param entry what the wizard's step says about the setting, such as its title
 */
export function useSettingInput<Content>(
  setting: ChartSetting,
  codec: ControlCodec<Content>,
  entry: FieldEntry,
): SettingInput<Content> {
  const editedSetting: EditedSetting = { setting, entry }
  // `formField` tells the form how to read, validate and write the setting. The "original" value is the one
  // from before the user began to type.
  const { formField, rememberOriginalValue, getOriginalValue, getOriginalContent } = useSettingFormField(
    editedSetting,
    codec,
  )
  const { name, schema } = formField
  const control = useField(formField, codec.toContent)
  const { content, isShowingConfigValue, onBlur } = control

  // The form validates only what the user has typed. An invalid value from the values file needs this
  // separate check.
  const configValueIssue = useMemo(
    () => (isShowingConfigValue ? findFirstIssue(schema, content) : null),
    [isShowingConfigValue, schema, content],
  )
  const error = configValueIssue?.message ?? control.error

  function onChange(newContent: Content): void {
    // An edit normally begins with the focus event, but a control may change without one.
    if (isShowingConfigValue) rememberOriginalValue()
    control.onChange(newContent)

    // Suppose that the values file has the invalid `50 GB`, and the user types `x` and deletes it again. The
    // form would now report `50 GB` as typed text that could not be saved. But the config has that very text,
    // so the form must forget the typing.
    const isBackAtOriginal = newContent === getOriginalContent()
    if (!isBackAtOriginal) return
    const isInvalid = findFirstIssue(schema, newContent) !== undefined
    if (isInvalid) discardInput(name)
  }

  const { applySuggestion } = entry
  const onChoose =
    applySuggestion &&
    ((suggestion: Suggestion): void => {
      if (isShowingConfigValue) rememberOriginalValue()
      const oldValue = getOriginalValue()
      dispatch({ type: 'field', edits: (state) => applySuggestion(state, suggestion, oldValue) })
      discardInput(name)
    })

  function onReset(): void {
    dispatch(buildSetAction(editedSetting, undefined))
    discardInput(name)
  }

  const suggestedFix = error === null ? undefined : findSuggestedFix(editedSetting, formField, content)
  return { content, error, suggestedFix, onFocus: rememberOriginalValue, onBlur, onChange, onChoose, onReset }
}

/**
 * Returns the valid text that the validation proposes for invalid content, such as `50Gi` for `50 GB`. The
 * result also has a function that writes that text to the config.
 */
function findSuggestedFix<Content>(
  editedSetting: EditedSetting,
  { name, schema }: FormField<Content>,
  content: Content,
): SuggestedFix | undefined {
  const text = readSuggestion(findFirstIssue(schema, content))
  if (text === undefined) return undefined
  return {
    text,
    apply: () => {
      dispatch(buildSetAction(editedSetting, text))
      discardInput(name)
    },
  }
}

/** Whether the user has set the value to null, which in Helm deletes the chart default. */
export function useIsSetToNull({ path }: ChartSetting): boolean {
  return useWizard(({ view }) => getAtPath(view.minimalOverrides, path) === null)
}
