import { Fragment, useId, useLayoutEffect, useRef, useState } from 'react'
import { classNames } from './Button.tsx'
import styles from './Combobox.module.css'
import { TextInput, type TextInputProps } from './Field.tsx'
import { Icon } from './Icon.tsx'

/* The combobox pattern of the ARIA Authoring Practices: no native element shows notes next to options. */
/* eslint-disable jsx-a11y/prefer-tag-over-role, jsx-a11y/click-events-have-key-events */

export interface ComboboxOption {
  readonly id: string
  readonly content: React.ReactNode
  readonly isSelected: boolean
  /** Heading above the first of several options that have it. */
  readonly group?: string
}

interface ComboboxProps extends Omit<TextInputProps, 'value' | 'onChange' | 'onSelect' | 'unit'> {
  readonly value: string
  readonly onChange: (text: string) => void
  readonly options: readonly ComboboxOption[]
  readonly listLabel: string
  readonly onSelect: (id: string) => void
  /** Whether only options count, so that Enter takes the first one. */
  readonly isClosed?: boolean
}

/** A text input with a list. Arrow keys open the list and move, Enter selects, Escape closes only the list. */
export function Combobox(props: ComboboxProps): React.JSX.Element {
  const { options, listLabel, onChange, onSelect, onBlur, isClosed, ...input } = props
  const listId = useId()
  const [isWanted, setWanted] = useState(false)
  const [moved, setMoved] = useState(-1)
  const count = options.length
  const isOpen = isWanted && count > 0
  const active = moved >= 0 && moved < count ? moved : isClosed ? 0 : -1
  const [frame, list] = useTopLayer(isOpen, count)
  const show = (isShown: boolean): void => {
    setWanted(isShown)
    setMoved(-1)
  }
  const take = (id: string): void => {
    show(false)
    onSelect(id)
  }
  const move = (step: number): void => {
    setWanted(true)
    if (count > 0) setMoved(active < 0 ? (step > 0 ? 0 : count - 1) : (active + step + count) % count)
  }
  const chosen = isOpen ? options[active] : undefined
  const keys: Readonly<Record<string, (() => void) | undefined>> = {
    ArrowDown: () => move(1),
    ArrowUp: () => move(-1),
    Enter: chosen && (() => take(chosen.id)),
    Escape: isOpen ? () => show(false) : undefined,
  }
  return (
    <span ref={frame} className={styles['frame']}>
      <TextInput
        {...input}
        role="combobox"
        aria-expanded={isOpen}
        aria-controls={listId}
        aria-autocomplete="list"
        aria-activedescendant={chosen && `${listId}-${active}`}
        className={styles['input'] ?? ''}
        onChange={({ target }) => {
          onChange(target.value)
          show(true)
        }}
        onClick={(event) => {
          setWanted(true)
          input.onClick?.(event)
        }}
        onKeyDown={(event) => {
          const act = Object.hasOwn(keys, event.key) ? keys[event.key] : undefined
          if (!act || event.nativeEvent.isComposing) return
          event.preventDefault()
          event.stopPropagation()
          act()
        }}
        onBlur={(event) => {
          show(false)
          onBlur?.(event)
        }}
      />
      <Icon name="chevron-down" size={14} />
      <div
        ref={list}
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
              {group !== options[index - 1]?.group && <small aria-hidden="true">{group}</small>}
              <div
                ref={index === moved ? scrollIntoView : undefined}
                id={`${listId}-${index}`}
                role="option"
                tabIndex={-1}
                aria-selected={isSelected}
                className={classNames(styles['option'], index === active && styles['active'])}
                onClick={() => take(id)}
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

/** Distance to the input and to the edges of the window, in pixels. */
const gap = 6

/** Shows the list in the top layer, where no panel cuts it off, beside its input. Older browsers lack anchors in CSS. */
function useTopLayer(isOpen: boolean, count: number) {
  const frame = useRef<HTMLSpanElement>(null)
  const list = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const [anchor, popover] = [frame.current, list.current]
    if (!isOpen || count === 0 || !anchor || !popover || !('showPopover' in popover)) return undefined
    const place = (): void => placeBeside(anchor.getBoundingClientRect(), popover)
    popover.showPopover()
    place()
    const end = new AbortController()
    for (const type of ['scroll', 'resize'])
      addEventListener(type, place, { capture: true, signal: end.signal })
    // Help that appears above the input moves it.
    const next = requestAnimationFrame(place)
    return () => {
      end.abort()
      cancelAnimationFrame(next)
      if (popover.isConnected) popover.hidePopover()
    }
  }, [isOpen, count])
  return [frame, list] as const
}

function placeBeside({ top, bottom, left, width }: DOMRect, list: HTMLElement): void {
  const { clientWidth, clientHeight } = document.documentElement
  const [above, below] = [top - 2 * gap, clientHeight - bottom - 2 * gap]
  const isBelow = below >= Math.min(list.scrollHeight, above)
  const { style } = list
  style.minWidth = `${width}px`
  style.maxHeight = `${isBelow ? below : above}px`
  style.top = `${isBelow ? bottom + gap : top - gap - list.offsetHeight}px`
  style.left = `${Math.max(gap, Math.min(left, clientWidth - gap - list.offsetWidth))}px`
}
