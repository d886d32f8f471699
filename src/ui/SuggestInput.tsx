import { useState } from 'react'
import { Combobox } from './Combobox.tsx'
import type { TextInputProps } from './Field.tsx'
import { messages } from './messages.ts'
import { VerdictLine } from './Panel.tsx'
import styles from './SuggestInput.module.css'

interface SuggestedValue {
  readonly value: string
  /** When to use it, in a few words. */
  readonly note: string
  /** Marks a value that is not recommended. Its note then says why. */
  readonly isDiscouraged?: boolean
}

interface SuggestInputProps extends Omit<TextInputProps, 'value' | 'onChange' | 'onSelect' | 'unit'> {
  readonly value: string
  readonly onChange: (value: string) => void
  readonly suggestions: readonly SuggestedValue[]
}

/** A text input with suggestions that accepts any value. */
export function SuggestInput({ suggestions, ...input }: SuggestInputProps): React.JSX.Element {
  // Only typing filters the list. A click shows all of it.
  const [typedText, setTypedText] = useState('')
  const filter = typedText === input.value ? typedText.toLowerCase() : ''
  const matches = suggestions.filter(
    ({ value }, index) =>
      value.toLowerCase().includes(filter) &&
      suggestions.findIndex((suggestion) => suggestion.value === value) === index,
  )
  const options = matches.map(({ value, note, isDiscouraged }) => ({
    id: value,
    isSelected: value === input.value,
    content: (
      <>
        <span className={styles['value']}>{value}</span>{' '}
        <span className={styles['note']}>
          {isDiscouraged ? <VerdictLine tone="warning">{note}</VerdictLine> : note}
        </span>
      </>
    ),
  }))
  return (
    <Combobox
      {...input}
      options={options}
      listLabel={messages.suggestions()}
      onChange={(text) => {
        setTypedText(text)
        input.onChange(text)
      }}
      onClick={() => setTypedText('')}
      onSelect={(value) => {
        setTypedText('')
        input.onChange(value)
      }}
    />
  )
}
