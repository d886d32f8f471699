import { useState } from 'react'
import { Combobox } from './Combobox.tsx'
import type { TextInputProps } from './Field.tsx'
import { messages } from './messages.ts'
import { StatusText } from './Panel.tsx'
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
export function SuggestInput({ suggestions, ...inputProps }: SuggestInputProps): React.JSX.Element {
  // Only typing filters the list. A click shows all of it.
  const [typedText, setTypedText] = useState('')
  // Text that was typed earlier no longer filters once something else has changed the value.
  const isValueTyped = typedText === inputProps.value
  const searchText = isValueTyped ? typedText.toLowerCase() : ''
  const matches = dropDuplicateValues(suggestions).filter(({ value }) =>
    value.toLowerCase().includes(searchText),
  )
  // Once a whole value is typed, the list would only cover the warning below the field.
  const exactMatch = matches.find(({ value }) => value.toLowerCase() === searchText)
  const isComplete = exactMatch !== undefined && (matches.length === 1 || exactMatch.isDiscouraged === true)
  const options = (isComplete ? [] : matches).map(({ value, note, isDiscouraged }) => ({
    id: value,
    isSelected: value === inputProps.value,
    content: (
      <>
        <span className={styles['value']} translate="no">
          {value}
        </span>{' '}
        <span className={styles['note']}>
          {isDiscouraged ? <StatusText tone="warning">{note}</StatusText> : note}
        </span>
      </>
    ),
  }))
  return (
    <Combobox
      {...inputProps}
      options={options}
      listLabel={messages.suggestions()}
      onChange={(text) => {
        setTypedText(text)
        inputProps.onChange(text)
      }}
      onClick={() => setTypedText('')}
      onSelect={(value) => {
        setTypedText('')
        inputProps.onChange(value)
      }}
    />
  )
}

/** Keeps the first suggestion for each value. */
function dropDuplicateValues(suggestions: readonly SuggestedValue[]): readonly SuggestedValue[] {
  return suggestions.filter(
    ({ value }, index) => suggestions.findIndex((other) => other.value === value) === index,
  )
}
