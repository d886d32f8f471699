import type { Parsed } from '../../../core/index.ts'
import { fieldIds, TextInput } from '../../../ui/Field.tsx'
import { useWizard, type WizardState } from '../state/store.ts'
import { useDraft } from '../state/use-draft.ts'
import { LabelledInput } from './LabelledInput.tsx'

interface DraftFieldProps {
  readonly id: string
  readonly title: string
  readonly help: string
  readonly placeholder?: string
  readonly isRequired?: boolean
  /** Null disables the field. */
  readonly select: (state: WizardState) => string | null
  readonly parse: (text: string) => Parsed<string>
  readonly write: (value: string) => void
}

/** The row of a text that is not one setting of the chart. */
export function DraftField(props: DraftFieldProps): React.JSX.Element {
  const { id, title, help, placeholder, isRequired, select, parse, write } = props
  const value = useWizard(select)
  const options = { name: id, value: value ?? '', parse, write, field: { title, select } }
  const { text, error, onChange, onBlur } = useDraft(options)
  return (
    <LabelledInput id={id} title={title} help={help} error={error}>
      <TextInput
        id={id}
        value={text}
        mono
        disabled={value === null}
        invalid={error !== null || (isRequired === true && value === '')}
        placeholder={placeholder}
        aria-describedby={fieldIds(id).describedBy(error !== null)}
        onChange={(event) => onChange(event.target.value)}
        onBlur={onBlur}
      />
    </LabelledInput>
  )
}
