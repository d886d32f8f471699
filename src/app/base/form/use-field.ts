import { useEffect, useMemo } from 'react'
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
  mountedFieldNames,
  pageForm,
  revealInputError,
} from './form.ts'

// Hooks that connect a control, such as a text input, to the form of the page and to its value in the config.

/**
 * What a control needs to show and edit a field. `Content` is what it holds, such as a text or rows of cells.
 */
interface FieldControl<Content> {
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
): FieldControl<Content> {
  const { name, schema, read } = field
  const { field: controller, fieldState } = useController({
    control: pageForm.control,
    name,
    // Null means that nothing is typed, so the control shows the value from the config.
    defaultValue: null,
    rules: buildValidationRules(schema),
  })
  const configValue = useDeepEqualSelector(read)
  const configContent = useMemo(() => toContent(configValue), [toContent, configValue])
  // A setting can switch between controls, such as a YAML box (a string) and a table (an array). What was
  // typed in one does not fit the other.
  const expectedTypeName = typeof configContent
  const hasUserInput = controller.value !== null && typeof controller.value === expectedTypeName
  useEffect(() => {
    handleMount(name, expectedTypeName)
    return () => handleUnmount(name)
  }, [name, expectedTypeName])

  const { isTouched: wasLeft, error } = fieldState
  const shouldShowError = hasUserInput && wasLeft
  return {
    content: hasUserInput ? (controller.value as Content) : configContent,
    isShowingConfigValue: !hasUserInput,
    error: shouldShowError ? (error?.message ?? null) : null,
    onChange: (content) => {
      controller.onChange(content)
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
export function useTextField<Value extends Json>(field: FormField<string, Value>): FieldControl<string> {
  const control = useField(field, toText)
  const onBlur = (): void => {
    // While actions are pending, the config may still have the old value.
    const isTextInConfig = !hasPendingActions() && field.schema.safeParse(control.content).success
    if (isTextInConfig) discardInput(field.name)
    else control.onBlur()
  }
  return { ...control, onBlur }
}

/**
 * Drops earlier input in two cases. Either the input does not fit this control, or it was rejected and has
 * become valid since. Rejected input never reached the config. If it were shown without an error, the user
 * would think that it was saved.
 */
function handleMount(name: string, expectedTypeName: string): void {
  mountedFieldNames.add(name)
  const doesInputFitControl = typeof pageForm.getValues(name) === expectedTypeName
  if (!doesInputFitControl) discardInput(name)
  else if (pageForm.getFieldState(name).invalid) void discardInputIfNowValid(name)
}

async function discardInputIfNowValid(name: string): Promise<void> {
  const isValid = await pageForm.trigger(name)
  if (isValid) discardInput(name)
}

function handleUnmount(name: string): void {
  mountedFieldNames.delete(name)
  // Valid input is in the config, so the form can forget it.
  discardOutdatedInputs()
  // Invalid input stays. Revealing its error lists it among the values to correct.
  revealInputError(name)
}

/** Returns an empty text for null, lists and maps, which do not fit in one line. */
function toText(value: Json | undefined): string {
  return typeof value === 'object' ? '' : String(value ?? '')
}
