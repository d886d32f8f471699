import { useState } from 'react'
import { t } from '../../../i18n/index.ts'
import { reportLoadFailure } from '../loading/load-failure.ts'
import { useWizard } from '../state/store.ts'
import { LabelledText, type TextControl } from './LabelledInput.tsx'
import { LazyPart } from './LazyPart.tsx'
import { createComponentLoadedAfterPaint } from '../loading/lazy-component.tsx'

// The input for the name or namespace of the Helm release. It is painted before the form library loads;
// `Connect` then attaches it to the form.

const fieldTexts = {
  name: () => ({ title: t`Name`, help: t`Cannot be changed later.` }),
  namespace: () => ({
    title: t`Namespace`,
    help: t`Cannot be changed later. One virtual cluster per namespace.`,
  }),
}

const loadForm = () => import('../form/connect.ts')
const Connect = createComponentLoadedAfterPaint(loadForm)

/** Writes the name or namespace as soon as the form has loaded. */
export const writeReleaseField = (of: keyof typeof fieldTexts, text: string): void =>
  void loadForm().then(({ enterEarlyText }) => enterEarlyText(`release-${of}`, text), reportLoadFailure)

/** `of` selects the field: `name` or `namespace`. */
export function NameField({ of }: { readonly of: keyof typeof fieldTexts }): React.JSX.Element {
  const content = useWizard(({ config }) => config.release[of])
  // The state of the input. It is undefined until the user types or `Connect` reports the form's state.
  const [input, setInput] = useState<TextControl>()
  // Handles typing until `Connect` has supplied the form's own handler.
  function change(text: string): void {
    setInput({ content: text, error: null, change, onBlur: () => writeReleaseField(of, text) })
    writeReleaseField(of, text)
  }
  return (
    <>
      <LabelledText
        id={`release-${of}`}
        {...fieldTexts[of]()}
        input={input ?? { content, error: null, change }}
      />
      <LazyPart shouldHideInlineError>
        <Connect name={`release-${of}`} onInput={setInput} />
      </LazyPart>
    </>
  )
}
