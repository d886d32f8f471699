import { joinClassNames } from './Button.tsx'
import styles from './Field.module.css'
import arrowFrameStyles from './ArrowFrame.module.css'
import { Icon } from './Icon.tsx'
import textInputStyles from './TextInput.module.css'
import { technicalText } from './technical-text.ts'

// The basic inputs of the form, and the element IDs that link an input to its title, help and error for
// screen readers.

/** Ids that connect the parts of a field, derived from the id of its control. */
export interface FieldIds {
  readonly control: string
  readonly title: string
  readonly help: string
  readonly error: string
  /** Warnings about the field. */
  readonly findings: string
  /** The tag that shows which licence the setting needs. */
  readonly licence: string
  /** The text that says which other settings this one needs, and what it allows. */
  readonly hostRequirements: string
  /** Returns the value for `aria-describedby`. IDs that are not on the page have no effect. */
  readonly describedBy: (state: { readonly hasError: boolean }) => string
}

export function buildFieldIds(controlId: string): FieldIds {
  const help = `${controlId}-help`
  const error = `${controlId}-error`
  const findings = `${controlId}-findings`
  const licence = `${controlId}-licence`
  const consequences = `${controlId}-consequences`
  const descriptionIds = `${findings} ${help} ${licence} ${consequences}`
  return {
    control: controlId,
    title: `${controlId}-title`,
    help,
    error,
    findings,
    licence,
    hostRequirements: consequences,
    describedBy: ({ hasError }) => (hasError ? `${error} ${descriptionIds}` : descriptionIds),
  }
}

export interface TextInputProps extends React.ComponentProps<'input'> {
  readonly invalid?: boolean
  /** For names, tags and other text where each character matters. */
  readonly mono?: boolean
  /** Shown after the input: `seconds`. */
  readonly unit?: string | undefined
}

/** A text input without spell checking, because values are not prose. */
export function TextInput({ invalid, mono, unit, className, ...rest }: TextInputProps): React.JSX.Element {
  const input = (
    <input
      type="text"
      {...technicalText}
      {...rest}
      aria-invalid={invalid || undefined}
      className={joinClassNames(textInputStyles['input'], mono && textInputStyles['mono'], className)}
    />
  )
  if (!unit) return input
  return (
    <span className={textInputStyles['withUnit']}>
      {input}
      <span className={textInputStyles['unit']}>{unit}</span>
    </span>
  )
}

/** A text input for numbers: no spinner, no changes by the mouse wheel, and typed text is kept as it is. */
export function NumberInput({ className, ...rest }: TextInputProps): React.JSX.Element {
  return <TextInput inputMode="numeric" {...rest} className={joinClassNames(styles['number'], className)} />
}

interface SelectOption {
  readonly value: string
  readonly label: string
  readonly disabled?: boolean
}

interface SelectInputProps extends React.ComponentProps<'select'> {
  readonly options: readonly SelectOption[]
  readonly invalid?: boolean
}

/** A native select, which works best on phones. */
export function SelectInput({ options, invalid, className, ...rest }: SelectInputProps): React.JSX.Element {
  return (
    <span className={arrowFrameStyles['frame']}>
      <select
        {...rest}
        aria-invalid={invalid || undefined}
        className={joinClassNames(styles['select'], className)}
      >
        {options.map(({ value, label, disabled }) => (
          <option key={value} value={value} disabled={disabled}>
            {label}
          </option>
        ))}
      </select>
      <Icon name="chevron-down" size={14} />
    </span>
  )
}
