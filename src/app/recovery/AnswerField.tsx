import { useState } from 'react'
import { StackedTextField } from '../base/components/StackedTextField.tsx'
import { deferDuringClick } from '../base/loading/defer-during-click.ts'

interface AnswerFieldProps {
  readonly label: string
  readonly placeholder?: string
  readonly value: string
  readonly error: string | null
  readonly onChange: (text: string) => void
}

/** A new error waits until the field is left, because the beginning of a valid text is often invalid. */
export function AnswerField({ error, onChange, ...fieldProps }: AnswerFieldProps): React.JSX.Element {
  const [isTyping, setTyping] = useState(false)
  return (
    <StackedTextField
      {...fieldProps}
      error={isTyping ? null : error}
      onChange={({ target }) => {
        if (error === null) setTyping(true)
        onChange(target.value.trim())
      }}
      onBlur={() => deferDuringClick(() => setTyping(false))}
    />
  )
}
