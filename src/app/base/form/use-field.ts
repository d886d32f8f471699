import { useEffect, useMemo } from 'react'
import { useController } from 'react-hook-form'
import type { Json } from '../../../core/index.ts'
import { runAfterMouseRelease } from '../loading/when-released.ts'
import { hasPendingActions } from '../state/dispatch.ts'
import { useDeepEqualSelector } from '../state/store.ts'
import { type FormField, buildValidationRules } from './field.ts'
import { commitInput, discardInput, discardStaleInputs, mountedFields, pageForm, touchInput } from './form.ts'

/**
 * Connects a control to the form. Valid text goes to the config at once; an error appears when the field is
 * left.
 */
export function useField<Content, Value extends Json | undefined>(
  field: FormField<Content, Value>,
  toContent: (value: Json | undefined) => Content,
) {
  const { name, schema, read } = field
  const { field: input, fieldState } = useController({
    control: pageForm.control,
    name,
    // Null means that nothing is typed, so the control shows the value from the config.
    defaultValue: null,
    rules: buildValidationRules(schema),
  })
  const value = useDeepEqualSelector(read)
  const storedContent = useMemo(() => toContent(value), [toContent, value])
  // The form may hold content of another type from another control, such as a YAML box that these rows have
  // replaced.
  const contentType = typeof storedContent
  const isTyped = input.value !== null && typeof input.value === contentType
  // On mount, drop earlier text that no longer fits or has become valid. On unmount, report invalid text.
  useEffect(() => {
    mountedFields.add(name)
    if (typeof pageForm.getValues(name) !== contentType) discardInput(name)
    else if (pageForm.getFieldState(name).invalid)
      void pageForm.trigger(name).then((isValid) => isValid && discardInput(name))
    return () => {
      mountedFields.delete(name)
      discardStaleInputs()
      touchInput(name)
    }
  }, [name, contentType])
  const { isTouched, error } = fieldState
  return {
    content: isTyped ? (input.value as Content) : storedContent,
    isStored: !isTyped,
    error: isTyped && isTouched ? (error?.message ?? null) : null,
    change: (content: Content): void => {
      input.onChange(content)
      commitInput(field, content)
    },
    onBlur: (): void => runAfterMouseRelease(() => touchInput(name)),
  }
}

/** Returns an empty text for null, lists and maps, which do not fit in one line. */
const toText = (value: Json | undefined): string => (typeof value === 'object' ? '' : String(value ?? ''))

/**
 * `useField` for one line of text. When the user leaves a valid field, it shows the value as the config
 * stores it.
 */
export function useTextField<Value extends Json>(field: FormField<string, Value>) {
  const input = useField(field, toText)
  const onBlur = (): void =>
    !hasPendingActions() && field.schema.safeParse(input.content).success
      ? discardInput(field.name)
      : input.onBlur()
  return { ...input, onBlur }
}
