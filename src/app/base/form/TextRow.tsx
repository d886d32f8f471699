import { LabelledTextInput, type TextFieldAppearance } from '../components/LabelledInput.tsx'
import { useWizard } from '../state/store.ts'
import { getTextField, type TextFieldName } from './text-fields.ts'
import { useTextField } from './use-field.ts'

/**
 * A form row for one of the text fields that `text-fields.ts` defines. The definition that `name` selects
 * reads the text from the config and writes it back.
 */
export function ConfigBoundTextRow({
  name,
  ...appearance
}: TextFieldAppearance & { readonly name: TextFieldName }): React.JSX.Element {
  const field = getTextField(name)
  // A field reads null if its value comes from a reference, such as a Secret, and cannot be edited as text.
  const isReference = useWizard(field.read) === null
  const inputState = useTextField(field)
  return (
    <LabelledTextInput
      id={name}
      title={field.title()}
      disabled={isReference}
      input={inputState}
      {...appearance}
    />
  )
}
