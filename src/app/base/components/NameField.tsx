import { useState } from 'react'
import { t } from '../../../i18n/index.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { useWizard } from '../state/store.ts'
import { LabelledTextInput, type TextInputState } from './LabelledInput.tsx'
import { LazyPart } from './LazyPart.tsx'
import { createComponentLoadedAfterPaint } from '../loading/lazy-component.tsx'

// The input for the name or namespace of the Helm release. It is on screen before the form library has
// loaded, so it handles typing itself until `TextFieldBridge` connects it to the form.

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
const TextFieldBridge = createComponentLoadedAfterPaint(importFormBridge)

export function ReleaseTextField({ field }: ReleaseTextFieldProps): React.JSX.Element {
  const fieldName = `release-${field}` as const
  const storedText = useWizard(({ config }) => config.release[field])
  // This is undefined until the user types, or until the bridge supplies the state and handlers of the form.
  const [inputState, setInputState] = useState<TextInputState>()

  function handleChangeBeforeFormLoads(text: string): void {
    setInputState({
      content: text,
      error: null,
      onChange: handleChangeBeforeFormLoads,
      // The form shows an error only for text that is written while the input has no focus, so the text is
      // written again on blur.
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

/** Writes the name or namespace as soon as the form has loaded. */
export function writeReleaseField(field: ReleaseField, text: string): void {
  void importFormBridge().then(
    ({ enterTextTypedBeforeLoad }) => enterTextTypedBeforeLoad(`release-${field}`, text),
    reportLoadFailure,
  )
}
