import { useEffectEvent, useLayoutEffect } from 'react'
import type { TextInputState } from '../components/LabelledInput.tsx'
import { buildValidationRules } from './field.ts'
import { writeInputToConfig, pageForm, revealInputError } from './form.ts'
import { getTextField, type TextFieldName } from './text-fields.ts'
import { useTextField } from './use-field.ts'

// Connects a text input that was on screen before the form library loaded, such as the release name, to the
// form of the page.

interface TextFieldBridgeProps {
  readonly name: TextFieldName
  /** Receives the text, the error and the event handlers that the existing input should use. */
  readonly onStateChange: (inputState: TextInputState) => void
}

/**
 * Renders nothing, and passes the state of a form field to its parent, which renders the input. Replacing
 * that input with a connected one would lose its focus.
 */
export default function TextFieldBridge({ name, onStateChange }: TextFieldBridgeProps): null {
  const inputState = useTextField(getTextField(name))
  const { content, error } = inputState
  // The handlers are new in each render. As dependencies of the effect, they would make this component and
  // its parent render endlessly. An effect event can read them without depending on them.
  const sendState = useEffectEvent((latestContent: string, latestError: string | null) =>
    onStateChange({
      fieldName: name,
      content: latestContent,
      error: latestError,
      onChange: inputState.onChange,
      onBlur: inputState.onBlur,
    }),
  )
  useLayoutEffect(() => sendState(content, error), [content, error])
  return null
}

/** Validates text that was typed before the form had loaded, and writes it to the config if it is valid. */
export function enterTextTypedBeforeLoad(name: TextFieldName, text: string): void {
  const field = getTextField(name)
  pageForm.register(name, buildValidationRules(field.schema))
  pageForm.setValue(name, text, { shouldValidate: true })
  writeInputToConfig(field, text)
  // The input has the name of its field as its ID.
  const hasUserLeftField = document.activeElement?.id !== name
  if (hasUserLeftField) revealInputError(name)
}
