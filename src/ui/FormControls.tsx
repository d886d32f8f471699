import { joinClassNames } from './Button.tsx'
import checkListStyles from './CheckList.module.css'
import styles from './ListInput.module.css'
import { technicalText } from './technical-text.ts'

// Three form controls: a list of checkboxes, a switch, and a text area for YAML.

interface CheckListProps {
  readonly options: readonly string[]
  readonly values: readonly string[]
  readonly onChange: (values: readonly string[]) => void
  readonly labelledBy?: string | undefined
  readonly describedBy?: string | undefined
}

/** Checkboxes for known values. Unknown values in the list are shown as well and can be unchecked. */
export function CheckList(props: CheckListProps): React.JSX.Element {
  const { options, values, onChange, labelledBy, describedBy } = props
  const allOptions = [...options, ...values.filter((value) => !options.includes(value))]
  const toggle = (option: string, isChecked: boolean): void =>
    onChange(isChecked ? [...values, option] : values.filter((value) => value !== option))
  return (
    <fieldset aria-labelledby={labelledBy} aria-describedby={describedBy} className={checkListStyles['list']}>
      {allOptions.map((option) => (
        <label key={option} className={checkListStyles['option']}>
          <input
            type="checkbox"
            className={checkListStyles['box']}
            checked={values.includes(option)}
            onChange={(event) => toggle(option, event.target.checked)}
          />
          {option}
        </label>
      ))}
    </fieldset>
  )
}

type SwitchProps = Omit<React.ComponentProps<'input'>, 'type' | 'role' | 'children'>

/**
 * A native checkbox with the switch role. Its `label` has no text and only enlarges the clickable area, so
 * the caller must name the switch.
 */
export function Switch(props: SwitchProps): React.JSX.Element {
  return (
    <label className={styles['line']}>
      {/* A native checkbox exposes its state without `aria-checked`. */}
      {/* eslint-disable-next-line jsx-a11y/role-has-required-aria-props */}
      <input type="checkbox" role="switch" {...props} className={styles['switch']} />
    </label>
  )
}

interface YamlInputProps extends Omit<React.ComponentProps<'textarea'>, 'value' | 'rows' | 'wrap'> {
  readonly value: string
  /** Line of the syntax error, starting at 1; null if the text is valid. */
  readonly errorLine?: number | null
}

const minYamlRowCount = 2

/** A small YAML field with line numbers that grows with its text. Tab leaves it, as in every other field. */
export function YamlInput({ value, errorLine, className, ...rest }: YamlInputProps): React.JSX.Element {
  const shownText = value || (rest.placeholder ?? '')
  const rowCount = Math.max(minYamlRowCount, shownText.split('\n').length)
  const isInvalid = errorLine !== undefined && errorLine !== null
  return (
    <div className={joinClassNames(styles['frame'], isInvalid && styles['invalid'], className)}>
      <div
        className={joinClassNames(styles['numbers'], shownText !== value && styles['blank'])}
        aria-hidden="true"
      >
        {Array.from({ length: rowCount }, (_, index) => (
          // eslint-disable-next-line react/no-array-index-key
          <span key={index} className={index + 1 === errorLine ? styles['bad'] : undefined}>
            {index + 1}
          </span>
        ))}
      </div>
      <textarea
        {...technicalText}
        {...rest}
        value={value}
        rows={rowCount}
        wrap="off"
        aria-invalid={isInvalid || undefined}
        className={styles['yaml']}
      />
    </div>
  )
}
