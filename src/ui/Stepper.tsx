import { classNames } from './Button.tsx'
import { Icon } from './Icon.tsx'
import { messages } from './messages.ts'
import styles from './Stepper.module.css'

interface StepperProps {
  readonly id?: string
  /** Accessible name: `etcd members`. */
  readonly label: string
  /** The typed text, which may not be a number; empty if the default applies. */
  readonly value: string
  readonly fallback: string
  readonly onChange: (text: string) => void
  /** The buttons and arrow keys stop here. */
  readonly least?: number
  readonly invalid?: boolean
  readonly describedBy?: string | undefined
  readonly onFocus?: () => void
  readonly onBlur?: () => void
}

/** A small number with buttons on both sides. Any other number can be typed. */
export function Stepper(props: StepperProps): React.JSX.Element {
  const { id, label, value, fallback, onChange, least = 0, invalid, describedBy, onFocus, onBlur } = props
  const shown = value.trim() || fallback
  const count = /^\d+$/.test(shown) ? Number(shown) : null
  const [less, more] = count === null ? [null, null] : [count > least ? count - 1 : null, count + 1]
  const go = (to: number | null): void => {
    if (to !== null) onChange(String(to))
  }
  // Safari does not focus buttons on click.
  const press = (to: number | null): void => {
    onFocus?.()
    go(to)
  }
  const onKeyDown = (event: React.KeyboardEvent): void => {
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return
    event.preventDefault()
    go(event.key === 'ArrowUp' ? more : less)
  }
  return (
    <span className={classNames(styles['stepper'], invalid && styles['invalid'])}>
      <button
        type="button"
        // The arrow keys do the same in the input.
        tabIndex={-1}
        aria-label={messages.less(label)}
        disabled={less === null}
        onClick={() => press(less)}
      >
        <Icon name="minus" size={12} />
      </button>
      <input
        id={id}
        role="spinbutton"
        inputMode="numeric"
        autoComplete="off"
        aria-label={label}
        aria-valuenow={count ?? undefined}
        aria-invalid={invalid || undefined}
        aria-describedby={describedBy}
        value={value}
        placeholder={fallback}
        onChange={(event) => onChange(event.target.value)}
        onKeyDown={onKeyDown}
        onFocus={onFocus}
        onBlur={onBlur}
      />
      <button
        type="button"
        tabIndex={-1}
        aria-label={messages.moreOf(label)}
        disabled={more === null}
        onClick={() => press(more)}
      >
        <Icon name="plus" size={12} />
      </button>
    </span>
  )
}
