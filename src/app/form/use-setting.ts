import { use, useMemo, useRef } from 'react'
import { isSameJson, type ChartSetting, type Json, type Path, getAtPath } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { Action } from '../../wizard/actions/action.ts'
import { readField, buildFieldEdits } from '../../wizard/form/field-value.ts'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { findFirstIssue, type FormField, createParserSchema, readSuggestion } from '../base/form/field.ts'
import { discardInput } from '../base/form/form.ts'
import { useField } from '../base/form/use-field.ts'
import { dispatch, hasPendingActions } from '../base/state/dispatch.ts'
import { getWizardState, useWizard } from '../base/state/store.ts'
import type { ControlCodec } from './codecs.ts'
import { StepIdContext } from './FieldFindings.tsx'
import type { SuggestedFix } from './FieldFrame.tsx'
import { buildSettingFieldName, createUnmountedSettingField } from './setting-field.ts'

// Connects the control of a chart setting, such as a text box, to the form and the config.
// - The "content" is what the control holds, such as a text.
// - The "value" is what the config stores for that content. Valid content is stored at each keystroke.
// - A "codec" converts between the two: `toContent` gives the content, and `contentParser` gives the value.
// - The "form" keeps and validates what the user has typed into all controls of the page. It knows each
//   control as a "field". `discardInput` makes the form forget the input of a field, so that the control
//   shows the value from the config again.
//
// Because each keystroke is stored, the value from before the edit is remembered. It comes back in two cases:
// - The content becomes invalid. Typing `50 GB` stores `50` on the way, and that `50` must not stay.
// - The content means the same as before. The number `2` must not become the string `"2"`.

/** What a control needs to show and edit a setting. */
interface SettingInput<Content> {
  readonly content: Content
  readonly error: string | null
  readonly suggestedFix: SuggestedFix | undefined
  readonly onFocus: () => void
  readonly onBlur: () => void
  readonly onChange: (content: Content) => void
  /** Unsets the value, so that the chart default applies. */
  readonly onReset: () => void
}

/** The setting that a control edits. */
interface EditedSetting {
  /** What the chart says about the setting, such as its path and type. */
  readonly setting: ChartSetting
  /**
   * The entry for the setting in a step of the wizard, with its title. If the entry has a "lens", the control
   * edits only a part of the value, such as one flag in a list.
   */
  readonly entry: FieldEntry
}

interface FieldDefinitionOptions<Content> extends ControlCodec<Content> {
  /** The value that the setting had before the user began to type. */
  readonly valueBeforeEditRef: React.RefObject<Json | undefined>
}

export function useSettingInput<Content>(
  setting: ChartSetting,
  codec: ControlCodec<Content>,
  entry: FieldEntry,
): SettingInput<Content> {
  const editedSetting: EditedSetting = { setting, entry }
  const { toContent } = codec
  const contentParser = useContentParser(editedSetting, codec)
  const valueBeforeEditRef = useRef(readConfigValue(editedSetting))
  const fieldDefinition = useFieldDefinition(editedSetting, { toContent, contentParser, valueBeforeEditRef })
  const {
    content,
    isShowingConfigValue,
    error: typedContentError,
    onChange: storeContent,
    onBlur,
  } = useField(fieldDefinition, toContent)
  // The form validates only what the user has typed. An invalid value from the values file needs this
  // separate check.
  const configValueIssue = useMemo(
    () => (isShowingConfigValue ? findFirstIssue(contentParser, content) : null),
    [isShowingConfigValue, contentParser, content],
  )
  const error = configValueIssue?.message ?? typedContentError

  function rememberValueBeforeEdit(): void {
    valueBeforeEditRef.current = readConfigValue(editedSetting)
  }

  function onChange(newContent: Content): void {
    // A control may change without a focus event.
    if (isShowingConfigValue) rememberValueBeforeEdit()
    storeContent(newContent)
    // The values file itself may have an invalid value. If the user edits that value and then restores it,
    // the content is invalid, but equals the config again. The form would report it as unsaved input, so it
    // must forget the input.
    const isBackAtOriginal = newContent === toContent(valueBeforeEditRef.current)
    const isInvalidOriginal = isBackAtOriginal && Boolean(findFirstIssue(contentParser, newContent))
    if (isInvalidOriginal) discardInput(fieldDefinition.name)
  }

  function onReset(): void {
    dispatch(buildSetAction(editedSetting, undefined), { undoGroup: fieldDefinition.name })
    discardInput(fieldDefinition.name)
  }

  const suggestedFix = error === null ? undefined : findSuggestedFix(editedSetting, fieldDefinition, content)
  return { content, error, suggestedFix, onFocus: rememberValueBeforeEdit, onBlur, onChange, onReset }
}

/** Whether the user has set the value to null, which in Helm deletes the chart default. */
export function useIsSetToNull({ path }: ChartSetting): boolean {
  return useWizard(({ view }) => getAtPath(view.minimalOverrides, path) === null)
}

/**
 * Returns the parser of the codec. If the field's lens cannot edit the value as it is written, returns a
 * parser that rejects all input instead.
 */
function useContentParser<Content>(
  { setting, entry }: EditedSetting,
  { contentParser }: ControlCodec<Content>,
) {
  const isLocked = useWizard(
    ({ config }) => entry.lens?.isLocked?.(getAtPath(config.overrides, setting.path)) ?? false,
  )
  return useMemo(
    (): typeof contentParser => (isLocked ? createParserSchema(rejectLockedValue) : contentParser),
    [isLocked, contentParser],
  )
}

function rejectLockedValue() {
  return { ok: false, reason: t`The form cannot change this as it is written. Use the editor.` } as const
}

/** Returns the definition that tells the form how to read, validate and write the setting. */
function useFieldDefinition<Content>(
  editedSetting: EditedSetting,
  options: FieldDefinitionOptions<Content>,
): FormField<Content> {
  const { setting, entry } = editedSetting
  const { toContent, contentParser, valueBeforeEditRef } = options
  const stepId = use(StepIdContext)
  const name = buildSettingFieldName(setting.path, entry)

  /** Returns the value from before the edit if `newValue` means the same, and otherwise `newValue`. */
  function keepOriginalSpelling(newValue: Json | undefined): Json | undefined {
    const originalValue = valueBeforeEditRef.current
    // Null and an unset value both appear as an empty field. An emptied field unsets the value, and does not
    // bring null back.
    if (originalValue === null) return newValue
    const reparsedOriginal = contentParser.safeParse(toContent(originalValue))
    const meansTheSame = reparsedOriginal.success && isSameJson(reparsedOriginal.data, newValue)
    return meansTheSame ? originalValue : newValue
  }

  // The page lists all fields with invalid input, even after the user has left their step. This part of the
  // definition serves that list, so it works while the control is unmounted.
  const partForErrorList = createUnmountedSettingField(name, buildFieldPath(editedSetting), stepId)
  return {
    ...partForErrorList,
    title: () => entry.title,
    // The form validates the content with this Zod schema.
    schema: contentParser,
    read: (state) => readField(entry, setting, state),
    write: (value) => buildSetActionIfChanged(editedSetting, keepOriginalSpelling(value)),
    // The form calls this when the content becomes invalid.
    undoPartialValue: () => buildSetActionIfChanged(editedSetting, valueBeforeEditRef.current),
  }
}

/** Matches the name of a flag (`--v`) or of an environment variable (`TZ`). */
const flagOrVariablePattern = /^(?:--|[A-Z]+$)/

/**
 * Returns the path by which links find this field. That is usually the path of the setting. If the field
 * edits one flag or variable of a list, its name is appended: `[…, 'extraArgs', '--v']`.
 */
function buildFieldPath({ setting, entry: { lens } }: EditedSetting): Path {
  const editsFlagOrVariable = lens && flagOrVariablePattern.test(lens.partName)
  return editsFlagOrVariable ? [...setting.path, lens.partName] : setting.path
}

/**
 * Returns the valid text that the parser proposes for invalid content, if any, with a function that stores
 * it.
 */
function findSuggestedFix<Content>(
  editedSetting: EditedSetting,
  fieldDefinition: FormField<Content>,
  content: Content,
): SuggestedFix | undefined {
  const text = readSuggestion(findFirstIssue(fieldDefinition.schema, content))
  if (text === undefined) return undefined
  return {
    text,
    apply: () => {
      dispatch(buildSetAction(editedSetting, text))
      discardInput(fieldDefinition.name)
    },
  }
}

function readConfigValue({ setting, entry }: EditedSetting): Json | undefined {
  return readField(entry, setting, getWizardState())
}

function buildSetActionIfChanged(editedSetting: EditedSetting, value: Json | undefined): Action | null {
  // While earlier actions wait to be applied, the config may be out of date, so a comparison with it proves
  // nothing.
  const isUnchanged = !hasPendingActions() && isSameJson(value, readConfigValue(editedSetting))
  return isUnchanged ? null : buildSetAction(editedSetting, value)
}

function buildSetAction({ setting, entry }: EditedSetting, value: Json | undefined): Action {
  return { type: 'field', edits: (state) => buildFieldEdits(entry, setting, state, value) }
}
