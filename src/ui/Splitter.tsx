import { useRef } from 'react'
import styles from './Splitter.module.css'

interface SplitterProps {
  readonly label: string
  /** Width of the pane after the splitter, in percent of the parent element. */
  readonly value: number
  readonly min: number
  readonly max: number
  readonly onChange: (value: number) => void
}

/** By how much each key changes the width. Moving the splitter left widens the pane after it. */
const percentByKey: Readonly<Record<string, number>> = {
  ArrowLeft: 2,
  ArrowRight: -2,
  PageUp: 10,
  PageDown: -10,
}

/** A divider between two columns that can be dragged or moved with the arrow keys, Home and End. */
export function Splitter({ label, value, min, max, onChange }: SplitterProps): React.JSX.Element {
  const isDragging = useRef(false)
  const changeWidth = (percent: number): void => onChange(Math.min(max, Math.max(min, percent)))
  const onKeyDown = (event: React.KeyboardEvent<HTMLDivElement>): void => {
    const newPercent = computeWidthAfterKey(event, { value, min, max })
    if (newPercent === null) return
    event.preventDefault()
    changeWidth(newPercent)
  }
  const onPointerMove = (event: React.PointerEvent<HTMLDivElement>): void => {
    const parentRect = event.currentTarget.offsetParent?.getBoundingClientRect()
    if (!isDragging.current || !parentRect || parentRect.width === 0) return
    const widthPixels = isRightToLeft(event.currentTarget)
      ? event.clientX - parentRect.left
      : parentRect.right - event.clientX
    changeWidth((widthPixels / parentRect.width) * 100)
  }
  const stopDragging = (): void => {
    isDragging.current = false
  }
  return (
    <div
      // A movable separator is a widget, which `hr` is not.
      // eslint-disable-next-line jsx-a11y/prefer-tag-over-role
      role="separator"
      // eslint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={label}
      aria-valuenow={Math.round(value)}
      aria-valuemin={min}
      aria-valuemax={max}
      className={styles['splitter']}
      onKeyDown={onKeyDown}
      onPointerDown={(event) => {
        isDragging.current = true
        event.currentTarget.setPointerCapture(event.pointerId)
      }}
      onPointerMove={onPointerMove}
      onPointerUp={stopDragging}
      onPointerCancel={stopDragging}
    />
  )
}

/** Returns the width in percent that a key asks for, or null if the key does not move the splitter. */
function computeWidthAfterKey(
  { key, currentTarget }: React.KeyboardEvent<HTMLDivElement>,
  { value, min, max }: Pick<SplitterProps, 'value' | 'min' | 'max'>,
): number | null {
  if (key === 'Home') return min
  if (key === 'End') return max
  const stepPercent = Object.hasOwn(percentByKey, key) ? percentByKey[key] : undefined
  if (stepPercent === undefined) return null
  // In a right-to-left language, the pane is on the other side, so the arrow keys have the opposite effect.
  const isMirrored = key.startsWith('Arrow') && isRightToLeft(currentTarget)
  return isMirrored ? value - stepPercent : value + stepPercent
}

function isRightToLeft(element: Element): boolean {
  return getComputedStyle(element).direction === 'rtl'
}
