import { use, useMemo, useRef } from 'react'
import {
  resolveDeploymentMode,
  isSameJson,
  type ChartSetting,
  type Json,
  type Path,
  getAtPath,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { Action } from '../../wizard/actions/action.ts'
import { readField, writeField } from '../../wizard/form/field-value.ts'
import type { FieldEntry } from '../../wizard/form/step.ts'
import { steps } from '../../wizard/steps/index.ts'
import { allFieldSets } from '../../wizard/steps/field-index.ts'
import { findFirstIssue, type FormField, createParserSchema, readSuggestion } from '../base/form/field.ts'
import { discardInput } from '../base/form/form.ts'
import { useField } from '../base/form/use-field.ts'
import { dispatch, hasPendingActions } from '../base/state/dispatch.ts'
import { getWizardState, type WizardState, useWizard } from '../base/state/store.ts'
import { lookUpSetting } from '../base/text/setting-facts.ts'
import type { ControlCodec } from './codecs.ts'
import { toFormFieldName } from './field-name.ts'
import { StepContext } from './FieldFindings.tsx'
import { isPlaceShown } from './shown.ts'

// Connects the control of a chart setting to the form and the config. `facts` is what the chart's schema says
// about the setting. A field with a "lens" edits only a part of the value, such as one flag in a list.

/**
 * Formats a default for placeholders and reset links: `1`, `on`, `empty`. Undefined for lists and maps with
 * content.
 */
export function formatDefaultValue(value: Json | undefined): string | undefined {
  if (value === undefined || value === null || value === '') return t`empty`
  if (typeof value === 'boolean') return value ? t`on` : t`off`
  if (typeof value !== 'object') return String(value)
  return Object.keys(value).length === 0 ? t`empty` : undefined
}

const buildFieldName = (path: Path, { lens }: FieldEntry): string =>
  toFormFieldName(lens ? [...path, lens.partName] : path)

/** The fields of all steps, without the multiple-choice questions. */
const allFields = allFieldSets.flatMap(({ step, entries, conditions }) =>
  entries.flatMap((entry) =>
    'path' in entry ? { step, name: buildFieldName(entry.path.split('.'), entry), entry, conditions } : [],
  ),
)

/**
 * Returns the parts of a setting's form field that need no mounted control: how to read and correct its
 * value, and whether it is shown. "All settings" shows every setting that the chart has.
 */
export function createSettingSource(name: string, path: Path, step: string) {
  const matchingFields = allFields.filter((place) => place.name === name && place.step === step)
  const findFacts = ({ catalog }: WizardState) =>
    lookUpSetting(catalog, matchingFields[0]?.entry.path.split('.') ?? path)
  const read = (state: WizardState): Json | undefined => {
    const facts = findFacts(state)
    return facts ? readField(matchingFields[0]?.entry ?? {}, facts, state) : undefined
  }
  const isShown = (state: WizardState): boolean => {
    if (resolveDeploymentMode(state.config) && steps.find(({ id }) => id === step)?.needsHost) return false
    if (matchingFields.length === 0) return findFacts(state) !== null
    return matchingFields.some((place) => isPlaceShown(place, state))
  }
  const writeSuggestion = (text: string): Action => {
    const facts = findFacts(getWizardState())
    return {
      type: 'field',
      edits: (input) => (facts ? writeField(matchingFields[0]?.entry ?? {}, facts, input, text) : []),
    }
  }
  return { name, path, step, read, isShown, writeSuggestion }
}

/** Matches the name of a flag (`--v`) or of an environment variable (`TZ`). */
const flagOrVariablePattern = /^(?:--|[A-Z]+$)/

const rejectLockedValue = () =>
  ({ ok: false, reason: t`The form cannot change this as it is written. Use the editor.` }) as const

/** Returns the content, error and event handlers for the control of a setting. */
export function useValueField<Content>(facts: ChartSetting, codec: ControlCodec<Content>, entry: FieldEntry) {
  const { path } = facts
  const { lens } = entry
  // A lens is locked if the value is written in a way that it cannot edit. All input is then rejected.
  const isLocked = useWizard(({ config }) => lens?.isLocked?.(getAtPath(config.overrides, path)) ?? false)
  const schema = useMemo(
    (): typeof codec.schema => (isLocked ? createParserSchema(rejectLockedValue) : codec.schema),
    [isLocked, codec.schema],
  )
  // A flag or variable has its own path, ending in its name, so that links lead to its field and not to the
  // whole list.
  const linkPath = lens && flagOrVariablePattern.test(lens.partName) ? [...path, lens.partName] : path
  const read = (state: WizardState): Json | undefined => readField(entry, facts, state)
  const valueAtFocus = useRef(read(getWizardState()))
  const buildSetAction = (value: Json | undefined): Action => ({
    type: 'field',
    edits: (input) => writeField(entry, facts, input, value),
  })
  const buildActionIfChanged = (value: Json | undefined) =>
    hasPendingActions() || !isSameJson(value, read(getWizardState())) ? buildSetAction(value) : null
  // Define how the form reads and writes the setting.
  const field: FormField<Content> = {
    ...createSettingSource(buildFieldName(path, entry), linkPath, use(StepContext)),
    title: () => entry.title,
    schema,
    read,
    write: (value) => {
      // Input that means the same as before keeps the value as it was written: `2` does not become `"2"`.
      // Null only looks like an empty field, so emptying it still resets it.
      const parsedOriginal = schema.safeParse(codec.write(valueAtFocus.current))
      const isSameAsBefore =
        parsedOriginal.success && valueAtFocus.current !== null && isSameJson(parsedOriginal.data, value)
      return buildActionIfChanged(isSameAsBefore ? valueAtFocus.current : value)
    },
    revert: () => buildActionIfChanged(valueAtFocus.current),
  }
  // `isStored` means that the control shows the config's value, and no typed text.
  const { content, isStored, error, change, onBlur } = useField(field, codec.write)
  // An invalid value that came from the file is still in the file, so it is not an error of the form.
  const storedIssue = useMemo(
    () => (isStored ? findFirstIssue(schema, content) : null),
    [isStored, schema, content],
  )
  const onFocus = (): void => {
    valueAtFocus.current = read(getWizardState())
  }
  const message = storedIssue?.message ?? error
  const suggestion = message === null ? undefined : readSuggestion(findFirstIssue(schema, content))
  return {
    content,
    error: message,
    correction:
      suggestion === undefined
        ? undefined
        : {
            text: suggestion,
            apply: (): void => {
              dispatch(buildSetAction(suggestion))
              discardInput(field.name)
            },
          },
    onFocus,
    onBlur,
    change: (typed: Content): void => {
      // Remember the value before the first change, even if the control got no focus event.
      if (isStored) onFocus()
      change(typed)
      // If the user has typed the file's own invalid value again, it is no input to correct.
      if (typed === codec.write(valueAtFocus.current) && findFirstIssue(schema, typed))
        discardInput(field.name)
    },
    reset: (): void => {
      dispatch(buildSetAction(undefined), { undoGroup: field.name })
      discardInput(field.name)
    },
  }
}
