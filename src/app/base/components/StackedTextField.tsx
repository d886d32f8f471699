import { useId } from 'react'
import { t } from '../../../i18n/index.ts'
import { TextInput, type TextInputProps } from '../../../ui/Field.tsx'
import styles from './StackedTextField.module.css'

interface StackedTextFieldProps extends TextInputProps {
  readonly label: string
  readonly isRequired?: boolean
  readonly error?: string | null
}

/** An input for a name or version outside the form, with its label above it and its error below. */
export function StackedTextField({
  label,
  isRequired = false,
  error,
  ...inputProps
}: StackedTextFieldProps): React.JSX.Element {
  const id = useId()
  const errorId = `${id}-error`
  return (
    <div className={styles['field']}>
      <label htmlFor={id}>
        {label}
        {isRequired && <span aria-hidden="true"> ({t`required`})</span>}
      </label>
      <TextInput
        id={id}
        mono
        invalid={Boolean(error)}
        aria-required={isRequired}
        aria-describedby={error ? errorId : undefined}
        {...inputProps}
      />
      {error && (
        <small id={errorId} role="alert">
          {error}
        </small>
      )}
    </div>
  )
}
