import { useEffect, useEffectEvent, useMemo } from 'react'
import { useController } from 'react-hook-form'
import type { Json } from '../../../core/index.ts'
import { deferDuringClick } from '../loading/defer-during-click.ts'
import { hasPendingActions } from '../state/dispatch.ts'
import { useDeepEqualSelector } from '../state/store.ts'
import { type FormField, buildValidationRules } from './field.ts'
import {
  writeInputToConfig,
  discardInput,
  discardOutdatedInputs,
  pageForm,
  revealInputError,
} from './form.ts'
import { setGesturesWatched } from './gestures.ts'
import { type MountedField, mountedFields } from './mounted-fields.ts'

// Hooks that connect a control, such as a text input, to the form of the page and to its value in the config.
//
// The "content" of a control is what it shows, such as a text or rows of cells. It has two possible sources:
// - The "input" is what the user has typed, or null if they have typed nothing. The form holds the input, and
//   valid input is also written to the config. Invalid input stays in the form even after the control has
//   left the screen.
// - Without input, the control shows the field's "value" in the config. To "discard" input means to go back
//   to that value.
//
// One field can have two controls, such as a YAML box and a table. The box holds a string, and the table
// holds an array. So input fits a control only if it has the same `typeof` as the content of that control.

/** What a control needs to show and edit a field. */
interface FieldBinding<Content> {
  readonly fieldName: string
  /** What the user has typed or, if there is nothing, the value from the config. */
  readonly content: Content
  readonly isShowingConfigValue: boolean
  /** Null while the content is valid, and until the user has left the field. */
  readonly error: string | null
  readonly onChange: (content: Content) => void
  readonly onBlur: () => void
}

/**
 * Connects a control to the form. Valid content goes to the config at once; an error appears when the field
 * is left.
 */
export function useField<Content, Value extends Json | undefined>(
  field: FormField<Content, Value>,
  toContent: (value: Json | undefined) => Content,
): FieldBinding<Content> {
  const { name, schema, read } = field
  const { field: formEntry, fieldState } = useController({
    control: pageForm.control,
    name,
    // Null means that nothing is typed, so the control shows the value from the config.
    defaultValue: null,
    rules: buildValidationRules(schema),
  })
  const input = formEntry.value
  const configValue = useDeepEqualSelector(read)
  const configContent = useMemo(() => toContent(configValue), [toContent, configValue])
  const contentTypeName = typeof configContent
  const hasUserInput = input !== null && typeof input === contentTypeName
  // The field is a new object in each render.
  const getField = useEffectEvent(() => field)
  useEffect(() => {
    handleMount(name, contentTypeName, {
      read: (state) => getField().read(state),
      write: (value) => getField().write(value as Value),
    })
    return () => handleUnmount(name)
  }, [name, contentTypeName])

  const { isTouched: wasLeft, error } = fieldState
  const shouldShowError = hasUserInput && wasLeft
  return {
    fieldName: name,
    content: hasUserInput ? (input as Content) : configContent,
    isShowingConfigValue: !hasUserInput,
    error: shouldShowError ? (error?.message ?? null) : null,
    onChange: (content) => {
      formEntry.onChange(content)
      writeInputToConfig(field, content)
    },
    // An error message moves the content below it, so it must not appear in the middle of a click.
    onBlur: () => deferDuringClick(() => revealInputError(name)),
  }
}

/**
 * `useField` for one line of text. When the user leaves a valid field, it shows the value as the config
 * stores it.
 */
export function useTextField<Value extends Json>(field: FormField<string, Value>): FieldBinding<string> {
  const binding = useField(field, toText)
  const onBlur = (): void => {
    // Text that was typed while the form loaded can be newer than the last render.
    const content = pageForm.getValues(field.name) ?? binding.content
    const isInputValid = field.schema.safeParse(content).success
    // Changes to the config wait in a queue of actions. Valid input has arrived once that queue is empty.
    const isInputInConfig = isInputValid && !hasPendingActions()
    if (isInputInConfig) discardInput(field.name)
    else binding.onBlur()
  }
  return { ...binding, onBlur }
}

/** Registers a control that appears on screen, and checks any input that is left from earlier. */
function handleMount(name: string, contentTypeName: string, field: MountedField): void {
  mountedFields.set(name, field)
  setGesturesWatched(true)
  const leftoverInput = pageForm.getValues(name)
  if (typeof leftoverInput !== contentTypeName) {
    // If there is input, it comes from the other control of the field. This control cannot show it.
    discardInput(name)
    return
  }
  const wasInputRejected = pageForm.getFieldState(name).invalid
  if (wasInputRejected) void discardInputIfNowValid(name)
}

/**
 * Discards input that was rejected earlier, but passes the validation now. That can happen because the
 * validation of a field can depend on other settings, which may have changed.
 *
 * Such input has never reached the config. If we kept it, the field would show it without an error, and the
 * user would believe that it is in effect.
 */
async function discardInputIfNowValid(name: string): Promise<void> {
  const isValid = await pageForm.trigger(name)
  if (isValid) discardInput(name)
}

/** Unregisters a control that leaves the screen, and deals with its input. */
function handleUnmount(name: string): void {
  mountedFields.delete(name)
  setGesturesWatched(mountedFields.size > 0)
  // Valid input is already in the config, so it counts as outdated once its field is off screen.
  discardOutdatedInputs()
  // Invalid input stays. Revealing its error adds it to the page's list of errors, which reminds the user of
  // it. For a field without invalid input, this call does nothing.
  revealInputError(name)
}

/** Returns an empty text for null, lists and maps, which do not fit in one line. */
function toText(value: Json | undefined): string {
  return typeof value === 'object' ? '' : String(value ?? '')
}
