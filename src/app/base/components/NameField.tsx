import { useState } from 'react'
import { t } from '../../../i18n/index.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { useWizard } from '../state/store.ts'
import { LabelledTextInput, type TextInputState } from './LabelledInput.tsx'
import { LazyPart } from './LazyPart.tsx'
import { createComponentLoadedAfterPaint } from '../loading/lazy-component.tsx'

// The input for the name or namespace of the Helm release. The input is on screen before the form library has
// loaded, so it works in two phases:
// 1. Before the library has loaded, the input keeps the typed text in its own state.
// 2. Afterwards, the invisible `TextFieldBridge` supplies the text, the error and the event handlers of the
//    form.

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

const importFormBridge = () => import('../form/connect.ts')
/** The default export of `connect.ts`. */
const TextFieldBridge = createComponentLoadedAfterPaint(importFormBridge)

export function ReleaseTextField({ field }: ReleaseTextFieldProps): React.JSX.Element {
  const fieldName = `release-${field}` as const
  const storedText = useWizard(({ config }) => config.release[field])
  // The state is undefined until the user types, or until `TextFieldBridge` sets it.
  const [inputState, setInputState] = useState<TextInputState>()

  function handleChangeBeforeFormLoads(text: string): void {
    setInputState({
      content: text,
      error: null,
      onChange: handleChangeBeforeFormLoads,
      // `writeReleaseField` also validates the text, but shows an error only after the user has left the
      // input.
      onBlur: () => writeReleaseField(field, text),
    })
    writeReleaseField(field, text)
  }

  const initialInputState: TextInputState = {
    content: storedText,
    error: null,
    onChange: handleChangeBeforeFormLoads,
  }
  return (
    <>
      <LabelledTextInput id={fieldName} {...fieldTexts[field]()} input={inputState ?? initialInputState} />
      <LazyPart shouldHideInlineError>
        <TextFieldBridge name={fieldName} onStateChange={setInputState} />
      </LazyPart>
    </>
  )
}

/**
 * Loads the form library, validates the name or namespace, and writes it to the config if it is valid. An
 * error is shown only if the input does not have the focus, so that it does not interrupt typing.
 */
export function writeReleaseField(field: ReleaseField, text: string): void {
  void importFormBridge().then(
    ({ enterTextTypedBeforeLoad }) => enterTextTypedBeforeLoad(`release-${field}`, text),
    reportLoadFailure,
  )
}
