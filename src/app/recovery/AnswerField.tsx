import { useId } from 'react'
import { TextInput } from '../../ui/Field.tsx'

interface AnswerFieldProps {
  readonly label: string
  readonly text: string
  /** Shown unless the field is empty. */
  readonly error: string | null
  readonly placeholder?: string
  readonly onChange: (text: string) => void
}

export function AnswerField({
  label,
  text,
  error,
  placeholder,
  onChange,
}: AnswerFieldProps): React.JSX.Element {
  const id = useId()
  const isInvalid = text !== '' && error !== null
  return (
    <div>
      <label htmlFor={id}>{label}</label>
      <TextInput
        id={id}
        mono
        value={text}
        placeholder={placeholder}
        invalid={isInvalid}
        aria-describedby={`${id}-error`}
        onChange={({ target }) => onChange(target.value.trim())}
      />
      <small id={`${id}-error`}>{isInvalid && error}</small>
    </div>
  )
}
