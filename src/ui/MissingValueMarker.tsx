import { Icon } from './Icon.tsx'
import styles from './ToFillIn.module.css'

interface MissingValueMarkerProps {
  /** The element ID of the label, for `aria-describedby` of the input. */
  readonly id: string
  /** A text such as "To fill in". Null once there is a value, or if none is needed. */
  readonly label: string | null
  /** The input. */
  readonly children: React.ReactNode
}

/** Puts a frame and a label on an empty input whose value only the user knows. */
export function MissingValueMarker({ id, label, children }: MissingValueMarkerProps): React.JSX.Element {
  // The elements are the same with and without the label, so that the input keeps the focus.
  return (
    <span className={label === null ? styles['plain'] : styles['frame']}>
      {children}
      {label !== null && (
        <span id={id} className={styles['tag']}>
          <Icon name="to-fill-in" size={14} />
          {label}
        </span>
      )}
    </span>
  )
}
