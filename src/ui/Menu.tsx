import { Fragment, useEffect, useId, useRef, useState } from 'react'
import { Button, type ButtonProps } from './Button.tsx'
import { Icon, type IconName } from './Icon.tsx'
import styles from './Menu.module.css'

export interface MenuItem {
  readonly title: string
  readonly icon?: IconName
  /** Is set for the items of a single choice, and true for the selected one. */
  readonly checked?: boolean
  readonly disabled?: boolean
  /** Whether a line separates this item from the previous one. */
  readonly startsGroup?: boolean
  readonly onSelect: () => void
}

interface MenuProps extends Omit<ButtonProps, 'onClick' | 'children' | 'title'> {
  readonly label: string
  /** Called on each render while the menu is open, and never while it is closed. */
  readonly items: () => readonly MenuItem[]
}

/** A button that opens a menu. Arrow keys move the focus; Escape and Tab close the menu. */
export function Menu({ label, items, ...buttonProps }: MenuProps): React.JSX.Element {
  const [isOpen, setOpen] = useState(false)
  const menuId = useId()
  const rootRef = useRef<HTMLSpanElement>(null)
  useEffect(() => {
    if (!isOpen) return undefined
    rootRef.current?.querySelector<HTMLElement>('[role^="menuitem"]')?.focus()
    const closeOnOutsideClick = (event: PointerEvent): void => {
      if (event.target instanceof Node && !rootRef.current?.contains(event.target)) setOpen(false)
    }
    document.addEventListener('pointerdown', closeOnOutsideClick)
    return () => document.removeEventListener('pointerdown', closeOnOutsideClick)
  }, [isOpen])
  const closeAndRestoreFocus = (): void => {
    setOpen(false)
    rootRef.current?.querySelector('button')?.focus()
  }
  /** Moves the focus to the next (1) or previous (-1) enabled item, and wraps around at both ends. */
  const moveFocus = (step: 1 | -1): void => {
    const enabledItems = [
      ...(rootRef.current?.querySelectorAll<HTMLElement>('[role^="menuitem"]:not(:disabled)') ?? []),
    ]
    const focusedIndex = enabledItems.findIndex((item) => item === document.activeElement)
    const nextIndex = (focusedIndex + step + enabledItems.length) % enabledItems.length
    enabledItems[nextIndex]?.focus()
  }
  const onKeyDown = (event: React.KeyboardEvent): void => {
    if (event.key === 'Tab') setOpen(false)
    if (!['Escape', 'ArrowDown', 'ArrowUp'].includes(event.key)) return
    event.preventDefault()
    event.stopPropagation()
    if (event.key === 'Escape') closeAndRestoreFocus()
    else moveFocus(event.key === 'ArrowDown' ? 1 : -1)
  }
  return (
    <span ref={rootRef} className={styles['root']}>
      <Button
        {...buttonProps}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        aria-controls={menuId}
        aria-label={label}
        onClick={() => setOpen(!isOpen)}
      />
      {isOpen && (
        <div
          id={menuId}
          role="menu"
          aria-label={label}
          tabIndex={-1}
          className={styles['menu']}
          onKeyDown={onKeyDown}
        >
          {items().map((item, index) => (
            <Fragment key={item.title}>
              {index > 0 && item.startsGroup && <hr />}
              <MenuItemButton item={item} closeMenu={closeAndRestoreFocus} />
            </Fragment>
          ))}
        </div>
      )}
    </span>
  )
}

interface MenuItemButtonProps {
  readonly item: MenuItem
  readonly closeMenu: () => void
}

function MenuItemButton({ item, closeMenu }: MenuItemButtonProps): React.JSX.Element {
  return (
    <button
      type="button"
      role={item.checked === undefined ? 'menuitem' : 'menuitemradio'}
      aria-checked={item.checked}
      disabled={item.disabled}
      tabIndex={-1}
      className={styles['item']}
      onClick={() => {
        closeMenu()
        item.onSelect()
      }}
    >
      <span className={styles['sign']}>{item.icon && <Icon name={item.icon} />}</span>
      {item.title}
      {item.checked && <Icon name="check" />}
    </button>
  )
}
