import { Fragment, useId, useLayoutEffect, useRef, useState } from 'react'
import { joinClassNames } from './Button.tsx'
import styles from './Combobox.module.css'
import { TextInput, type TextInputProps } from './Field.tsx'
import { Icon } from './Icon.tsx'

/*
 * A text input with a list of options. It follows the combobox pattern of the ARIA Authoring Practices,
 * because no native element can show formatted content in its options.
 */
/* eslint-disable jsx-a11y/prefer-tag-over-role, jsx-a11y/click-events-have-key-events */

export interface ComboboxOption {
  readonly id: string
  readonly content: React.ReactNode
  readonly isSelected: boolean
  /** The heading that is shown once above consecutive options of the same group. */
  readonly group?: string
}

interface ComboboxProps extends Omit<TextInputProps, 'value' | 'onChange' | 'onSelect' | 'unit'> {
  readonly value: string
  readonly onChange: (text: string) => void
  readonly options: readonly ComboboxOption[]
  readonly listLabel: string
  readonly onSelect: (id: string) => void
  /** Whether the user must choose one of the options. Enter then takes the first one. */
  readonly requiresOption?: boolean
}

/** The index while no option is active. */
const noIndex = -1

/**
 * A text input with a list. Arrow keys open the list and move, Enter selects, Escape closes only the list.
 */
export function Combobox(props: ComboboxProps): React.JSX.Element {
  const { options, listLabel, onChange, onSelect, onBlur, requiresOption, ...inputProps } = props
  const listId = useId()
  const [isOpenRequested, setOpenRequested] = useState(false)
  // The option that the user has reached with the arrow keys.
  const [keyboardIndex, setKeyboardIndex] = useState(noIndex)
  const optionCount = options.length
  const isOpen = isOpenRequested && optionCount > 0
  const defaultIndex = requiresOption ? 0 : noIndex
  const hasKeyboardOption = keyboardIndex >= 0 && keyboardIndex < optionCount
  // The active option is highlighted, and Enter selects it.
  const activeIndex = hasKeyboardOption ? keyboardIndex : defaultIndex
  const { anchorRef, listRef } = useListPopover(isOpen, optionCount)
  const closeList = (): void => {
    setOpenRequested(false)
    setKeyboardIndex(noIndex)
  }
  const selectOption = (id: string): void => {
    closeList()
    onSelect(id)
  }
  /** Moves down (1) or up (-1), and wraps around at the ends of the list. */
  const moveActiveOption = (direction: number): void => {
    setOpenRequested(true)
    if (optionCount === 0) return
    if (activeIndex >= 0) setKeyboardIndex((activeIndex + direction + optionCount) % optionCount)
    else setKeyboardIndex(direction > 0 ? 0 : optionCount - 1)
  }
  const activeOption = isOpen ? options[activeIndex] : undefined
  const isFirstOfGroup = (index: number): boolean => options[index]?.group !== options[index - 1]?.group
  // A key whose handler is undefined keeps its usual effect, such as closing a dialog.
  const keyHandlers: Readonly<Record<string, (() => void) | undefined>> = {
    ArrowDown: () => moveActiveOption(1),
    ArrowUp: () => moveActiveOption(-1),
    Enter: activeOption ? () => selectOption(activeOption.id) : undefined,
    Escape: isOpen ? closeList : undefined,
  }
  return (
    <span ref={anchorRef} className={styles['frame']}>
      <TextInput
        {...inputProps}
        role="combobox"
        aria-expanded={isOpen}
        aria-controls={listId}
        aria-autocomplete="list"
        aria-activedescendant={activeOption && `${listId}-${activeIndex}`}
        className={styles['input'] ?? ''}
        onChange={({ target }) => {
          onChange(target.value)
          setOpenRequested(true)
          setKeyboardIndex(noIndex)
        }}
        onClick={(event) => {
          setOpenRequested(true)
          inputProps.onClick?.(event)
        }}
        onKeyDown={(event) => {
          const handleKey = Object.hasOwn(keyHandlers, event.key) ? keyHandlers[event.key] : undefined
          if (!handleKey || event.nativeEvent.isComposing) return
          event.preventDefault()
          event.stopPropagation()
          handleKey()
        }}
        onBlur={(event) => {
          closeList()
          onBlur?.(event)
        }}
      />
      <Icon name="chevron-down" size={14} />
      <div
        ref={listRef}
        id={listId}
        role="listbox"
        popover="manual"
        tabIndex={-1}
        aria-label={listLabel}
        hidden={!isOpen}
        className={styles['list']}
        // Keeps the focus in the input. Otherwise, its blur would close the list before the click.
        onMouseDown={(event) => event.preventDefault()}
      >
        {isOpen &&
          options.map(({ id, content, isSelected, group }, index) => (
            <Fragment key={id}>
              {isFirstOfGroup(index) && <small aria-hidden="true">{group}</small>}
              <div
                ref={index === keyboardIndex ? scrollIntoView : undefined}
                id={`${listId}-${index}`}
                role="option"
                tabIndex={-1}
                aria-selected={isSelected}
                className={joinClassNames(styles['option'], index === activeIndex && styles['active'])}
                onClick={() => selectOption(id)}
              >
                {content}
              </div>
            </Fragment>
          ))}
      </div>
    </span>
  )
}

function scrollIntoView(option: HTMLElement | null): void {
  option?.scrollIntoView({ block: 'nearest' })
}

/** The distance of the list from the input and from the edges of the window. */
const gapPx = 6

/**
 * Shows the list in the browser's top layer, where no panel cuts it off. It is positioned by script, because
 * older browsers lack CSS anchors.
 */
function useListPopover(isOpen: boolean, optionCount: number) {
  const anchorRef = useRef<HTMLSpanElement>(null)
  const listRef = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const anchor = anchorRef.current
    const list = listRef.current
    if (!isOpen || optionCount === 0 || !anchor || !list || !('showPopover' in list)) return undefined
    const reposition = (): void => positionList(anchor.getBoundingClientRect(), list)
    list.showPopover()
    reposition()
    const listenerController = new AbortController()
    for (const type of ['scroll', 'resize'])
      addEventListener(type, reposition, { capture: true, signal: listenerController.signal })
    // A help text that appears above the input moves the input, so the list is positioned again in the next
    // frame.
    const frameRequest = requestAnimationFrame(reposition)
    return () => {
      listenerController.abort()
      cancelAnimationFrame(frameRequest)
      if (list.isConnected) list.hidePopover()
    }
  }, [isOpen, optionCount])
  return { anchorRef, listRef }
}

/**
 * Places the list below the input, or above it if the list does not fit below and there is more space above.
 */
function positionList({ top, bottom, left, width }: DOMRect, list: HTMLElement): void {
  const { clientWidth, clientHeight } = document.documentElement
  const spaceAbove = top - 2 * gapPx
  const spaceBelow = clientHeight - bottom - 2 * gapPx
  const hasRoomBelow = spaceBelow >= list.scrollHeight
  const isBelow = hasRoomBelow || spaceBelow >= spaceAbove
  const { style } = list
  style.minWidth = `${width}px`
  style.maxHeight = `${isBelow ? spaceBelow : spaceAbove}px`
  style.top = `${isBelow ? bottom + gapPx : top - gapPx - list.offsetHeight}px`
  style.left = `${Math.max(gapPx, Math.min(left, clientWidth - gapPx - list.offsetWidth))}px`
}
