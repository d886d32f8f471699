import { joinClassNames } from './Button.tsx'
import styles from './Choices.module.css'

// A segmented control: a row of buttons of which one is selected.

interface SegmentOption {
  readonly value: string
  readonly label: React.ReactNode
  readonly disabled?: boolean
}

interface SegmentedControlProps {
  /** Name of the radio group, unique on the page. */
  readonly name: string
  readonly options: readonly SegmentOption[]
  /** Null if nothing is selected. */
  readonly value: string | null
  readonly onChange: (value: string) => void
  readonly onBlur?: React.FocusEventHandler<HTMLInputElement>
  readonly labelledBy?: string | undefined
  readonly label?: string | undefined
  readonly describedBy?: string | undefined
  /** The selected value is the default and was not set by the user. */
  readonly isDefault?: boolean | undefined
  readonly className?: string
}

/** Shows a few options as one control, based on native radio buttons. */
export function SegmentedControl(props: SegmentedControlProps): React.JSX.Element {
  const { name, options, value, onChange, onBlur, labelledBy, label, describedBy, isDefault, className } =
    props
  return (
    <div
      role="radiogroup"
      aria-label={label}
      aria-labelledby={labelledBy}
      aria-describedby={describedBy}
      className={joinClassNames(styles['group'], isDefault && styles['default'], className)}
    >
      {options.map((option) => (
        <label key={option.value} className={styles['segment']}>
          <input
            type="radio"
            name={name}
            value={option.value}
            checked={option.value === value}
            onChange={() => onChange(option.value)}
            onBlur={onBlur}
            disabled={option.disabled}
          />
          <span>{option.label}</span>
        </label>
      ))}
    </div>
  )
}
