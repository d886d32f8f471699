import { use, useMemo, useRef } from 'react'
import { isSameJson, type ChartSetting, type Json, type Path, getAtPath } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import type { Action } from '../../../wizard/actions/action.ts'
import { readField, buildFieldEdits } from '../../../wizard/form/field-value.ts'
import type { FieldEntry } from '../../../wizard/form/step.ts'
import { type FormField, createParserSchema } from '../../base/form/field.ts'
import { hasPendingActions } from '../../base/state/dispatch.ts'
import { getWizardState, useWizard } from '../../base/state/store.ts'
import type { ControlCodec } from '../codecs/codecs.ts'
import { StepIdContext } from './FieldFindings.tsx'
import { buildSettingFieldName, createUnmountedSettingField } from './setting-field.ts'

// Builds the `FormField` of a chart setting, which tells the page's form how to read, validate and write the
// setting.
//
// A control, such as a text box, holds "content", such as the text `2`. The config holds a "value", such as
// the number 2. A "codec" converts between the two: `toContent` gives the content, and `contentParser` gives
// the value.

/** The setting that a control edits. */
export interface EditedSetting {
  /** What the chart says about the setting, such as its path and type. */
  readonly setting: ChartSetting
  /** What the wizard's step says about the setting, such as its title and its lens. */
  readonly entry: FieldEntry
}

interface SettingFormField<Content> {
  readonly formField: FormField<Content>
  /** Call this when the user begins an edit. It remembers the value in the config as the "original value". */
  readonly rememberOriginalValue: () => void
  readonly getOriginalValue: () => Json | undefined
  /** Returns the original value as the control would show it. */
  readonly getOriginalContent: () => Content
}

export function useSettingFormField<Content>(
  editedSetting: EditedSetting,
  codec: ControlCodec<Content>,
): SettingFormField<Content> {
  const { setting, entry } = editedSetting
  const contentParser = useContentParser(editedSetting, codec)
  // Each keystroke overwrites the value in the config, so the original value must be kept here.
  const originalValueRef = useRef(readConfigValue(editedSetting))
  const stepId = use(StepIdContext)

  function rememberOriginalValue(): void {
    originalValueRef.current = readConfigValue(editedSetting)
  }

  function getOriginalContent(): Content {
    return codec.toContent(originalValueRef.current)
  }

  /**
   * Returns the original value if the user has only typed it again, and otherwise `newValue`. For example,
   * the parser may read `2` as the string `"2"`. If the original value was the number 2, it stays a number.
   */
  function preferOriginalValue(newValue: Json | undefined): Json | undefined {
    const originalValue = originalValueRef.current
    // Null and an unset value both appear as an empty control. Emptying the control unsets the value, and
    // does not bring null back.
    if (originalValue === null) return newValue
    const parsedOriginal = contentParser.safeParse(getOriginalContent())
    const meansTheSame = parsedOriginal.success && isSameJson(parsedOriginal.data, newValue)
    return meansTheSame ? originalValue : newValue
  }

  const name = buildSettingFieldName(setting.path, entry)
  const formField: FormField<Content> = {
    // These are the members that also work without a control on the screen, such as `name`, `path` and
    // `step`.
    ...createUnmountedSettingField(name, buildFieldPath(editedSetting), stepId),
    title: () => entry.title,
    // The parser is a Zod schema, with which the form validates the content.
    schema: contentParser,
    read: (state) => readField(entry, setting, state),
    write: (value) => buildSetActionIfChanged(editedSetting, preferOriginalValue(value)),
    // The form calls this when the content becomes invalid. For example, typing the invalid `50 GB` writes
    // the valid `50` on the way, and that `50` must not stay.
    undoPartialValue: () => buildSetActionIfChanged(editedSetting, originalValueRef.current),
  }
  const getOriginalValue = (): Json | undefined => originalValueRef.current
  return { formField, rememberOriginalValue, getOriginalValue, getOriginalContent }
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

function readConfigValue({ setting, entry }: EditedSetting): Json | undefined {
  return readField(entry, setting, getWizardState())
}

function buildSetActionIfChanged(editedSetting: EditedSetting, value: Json | undefined): Action | null {
  // While earlier actions wait to be applied, the config may be out of date, so a comparison with it proves
  // nothing.
  const isUnchanged = !hasPendingActions() && isSameJson(value, readConfigValue(editedSetting))
  return isUnchanged ? null : buildSetAction(editedSetting, value)
}

/** Returns the action that writes a value to the config. An undefined value unsets the setting. */
export function buildSetAction({ setting, entry }: EditedSetting, value: Json | undefined): Action {
  return { type: 'field', edits: (state) => buildFieldEdits(entry, setting, state, value) }
}
