import { useEffect, useRef, useState } from 'react'

// Decides when the tooltip of a tag, such as the licence tag, is visible.

/**
 * Matches controls that were reached with the keyboard. Text fields are left out, because a click gives them
 * a visible focus too.
 */
const keyboardFocusSelector = ':is(button, select, [type=radio], [type=checkbox]):focus-visible'

interface TagTooltip {
  /** The tooltip is positioned by these bounds of its tag. They are null while it is closed. */
  readonly tooltipPosition: DOMRect | null
  /** Spread these props on the tag. */
  readonly tagProps: React.ComponentProps<'span'>
}

/**
 * The tooltip is open on hover, and while the control that the tag belongs to has the keyboard focus. The tag
 * itself is not a tab stop.
 */
export function useTagTooltip(): TagTooltip {
  const tagRef = useRef<HTMLSpanElement>(null)
  const [tooltipPosition, setTooltipPosition] = useState<DOMRect | null>(null)
  useEffect(() => {
    if (!tagRef.current) return undefined
    return watchFocusAndScrolling(tagRef.current, setTooltipPosition)
  }, [])
  return {
    tooltipPosition,
    tagProps: {
      ref: tagRef,
      // `onMouseEnter` would not do: a tag that appears under the pointer gets no such event.
      onMouseMove: ({ currentTarget }) =>
        setTooltipPosition(tooltipPosition ?? currentTarget.getBoundingClientRect()),
      onMouseLeave: () => setTooltipPosition(null),
    },
  }
}

/**
 * Opens, moves and closes the tooltip as the focus changes, the page scrolls or Escape is pressed. Returns a
 * function that stops this.
 */
function watchFocusAndScrolling(
  tag: HTMLElement,
  setPosition: (position: DOMRect | null) => void,
): () => void {
  // The tag belongs to a button, a table row or a form row.
  const owningControl = tag.closest('button, tr, [data-path]')
  const closeTooltip = (): void => setPosition(null)
  const updateTooltip = (): void => {
    const shouldBeOpen = tag.matches(':hover') || (owningControl !== null && hasKeyboardFocus(owningControl))
    setPosition(shouldBeOpen ? measureVisibleTag(tag) : null)
  }
  const closeOnEscape = ({ key }: KeyboardEvent): void => {
    if (key === 'Escape') closeTooltip()
  }
  const abortController = new AbortController()
  const listenerOptions = { signal: abortController.signal, capture: true }
  owningControl?.addEventListener('focusin', updateTooltip, listenerOptions)
  owningControl?.addEventListener('focusout', closeTooltip, listenerOptions)
  document.addEventListener('scroll', updateTooltip, listenerOptions)
  document.addEventListener('keydown', closeOnEscape, listenerOptions)
  return () => abortController.abort()
}

/** Whether the element, or a control inside it, was focused with the keyboard. */
function hasKeyboardFocus(element: Element): boolean {
  return element.matches(keyboardFocusSelector) || element.querySelector(keyboardFocusSelector) !== null
}

/** Returns null for a hidden tag, which has no width. A tag is hidden if its section already shows one. */
function measureVisibleTag(tag: HTMLElement): DOMRect | null {
  const bounds = tag.getBoundingClientRect()
  return bounds.width > 0 ? bounds : null
}
