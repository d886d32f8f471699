import { buildFieldIds, TextInput } from '../../../ui/Field.tsx'
import { LabelledRow } from '../../../ui/Group.tsx'
import styles from './LabelledInput.module.css'

// Form rows with a label, a help text and an error message, for fields that are not settings of the chart,
// such as the release name.

interface LabelledControlRowProps {
  readonly id: string
  readonly title: string
  readonly help?: string | undefined
  readonly error?: string | null
  readonly wide?: boolean
  /** Shown unless there is an error. */
  readonly below?: React.ReactNode
  readonly children: React.ReactNode
}

/** A row around any control. The control is passed as `children`, and must have the given `id`. */
export function LabelledControlRow(props: LabelledControlRowProps): React.JSX.Element {
  const { id, help, error, below, ...rowProps } = props
  const ids = buildFieldIds(id)
  const errorMessage = error && (
    <p id={ids.error} role="alert" className={styles['error']}>
      {error}
    </p>
  )
  const helpText = help && <span id={ids.help}>{help}</span>
  return <LabelledRow {...rowProps} htmlFor={id} note={helpText} below={errorMessage || below} />
}

/** The text, the error and the event handlers of a text input. */
export interface TextInputState {
  /** Set if the text is written to the config through the page's form. */
  readonly fieldName?: string
  /** The text that the input shows. */
  readonly content: string
  readonly error: string | null
  readonly onChange: (text: string) => void
  readonly onBlur?: () => void
}

/** Converts the state of a text input to the props of an input element. */
export const buildInputProps = (id: string, input: TextInputState) => {
  const hasError = input.error !== null
  return {
    id,
    value: input.content,
    'data-field': input.fieldName,
    invalid: hasError,
    'aria-describedby': buildFieldIds(id).describedBy({ hasError }),
    onChange: (event: React.ChangeEvent<HTMLInputElement>) => input.onChange(event.target.value),
    onBlur: input.onBlur,
  }
}

export interface TextFieldAppearance extends Pick<LabelledControlRowProps, 'help' | 'wide' | 'below'> {
  readonly placeholder?: string
  readonly isRequired?: boolean
  readonly disabled?: boolean
}

/** A row with a one-line text input. */
export function LabelledTextInput(
  props: TextFieldAppearance & { id: string; title: string; input: TextInputState },
): React.JSX.Element {
  const { input, placeholder, isRequired, disabled, ...rowProps } = props
  const appearance = { placeholder, disabled, className: rowProps.wide ? styles['long'] : undefined }
  const isRequiredButEmpty = isRequired === true && input.content === ''
  const isInvalid = input.error !== null || isRequiredButEmpty
  return (
    <LabelledControlRow {...rowProps} error={input.error}>
      <TextInput mono {...buildInputProps(rowProps.id, input)} {...appearance} invalid={isInvalid} />
    </LabelledControlRow>
  )
}
