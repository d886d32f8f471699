import { useState } from 'react'
import { t } from '../../../i18n/index.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { useWizard } from '../state/store.ts'
import { LabelledTextInput, type TextInputState } from './LabelledInput.tsx'
import { LazyPart } from './LazyPart.tsx'
import { createComponentLoadedAfterPaint } from '../loading/lazy-component.tsx'

// The input for the name or namespace of the Helm release. The input is on screen before the form library has
// loaded, and the user can already type in it.

const fieldTexts = {
  name: () => ({ title: t`Name`, help: t`Cannot be changed later.` }),
  namespace: () => ({
    title: t`Namespace`,
    help: t`Cannot be changed later. One virtual cluster per namespace.`,
  }),
}

type ReleaseField = keyof typeof fieldTexts

interface ReleaseTextFieldProps {
  readonly field: ReleaseField
}

const importFormConnection = () => import('../form/connect.ts')

/**
 * Hands a text to the form library, as soon as the library has loaded. The library validates the text, and
 * writes a valid text to the config. For an invalid text, the library shows an error, but not while the input
 * has the focus.
 */
export function writeReleaseField(field: ReleaseField, text: string): void {
  void importFormConnection().then(
    ({ enterTextTypedBeforeLoad }) => enterTextTypedBeforeLoad(`release-${field}`, text),
    reportLoadFailure,
  )
}

/**
 * An invisible component that loads with the form library. It calls `onStateChange` with the text, the error
 * and the event handlers that the library has for an input.
 */
const TextFieldBridge = createComponentLoadedAfterPaint(importFormConnection)

export function ReleaseTextField({ field }: ReleaseTextFieldProps): React.JSX.Element {
  const fieldName = `release-${field}` as const
  const storedText = useWizard(({ config }) => config.release[field])
  // Undefined until the form library has loaded.
  const [stateFromLibrary, setStateFromLibrary] = useState<TextInputState>()
  // The text that the user has typed before the library loaded, if any.
  const [earlyText, setEarlyText] = useState<string>()

  const stateWithoutLibrary: TextInputState = {
    content: earlyText ?? storedText,
    error: null,
    onChange: (text) => {
      setEarlyText(text)
      writeReleaseField(field, text)
    },
    // The text is handed over once more when the input loses the focus, because an error can now be shown.
    ...(earlyText !== undefined && { onBlur: () => writeReleaseField(field, earlyText) }),
  }
  const inputState = stateFromLibrary ?? stateWithoutLibrary
  return (
    <>
      <LabelledTextInput id={fieldName} {...fieldTexts[field]()} input={inputState} />
      <LazyPart shouldHideInlineError>
        <TextFieldBridge name={fieldName} onStateChange={setStateFromLibrary} />
      </LazyPart>
    </>
  )
}
