import { useEffect, useRef, useState } from 'react'

/** The keyboard has led to it. Text fields are left out, because a click gives them a visible focus too. */
const reached = ':is(button, select, [type=radio], [type=checkbox]):focus-visible'

interface Tip {
  /** The place of the tag while its tip is shown; otherwise null. */
  readonly box: DOMRect | null
  readonly props: React.ComponentProps<'span'>
}

/** Shows the tip of a tag when that is pointed at, and when its control has the focus. The tag is no stop of its own for Tab. */
export function useTip(): Tip {
  const tag = useRef<HTMLSpanElement>(null)
  const [box, setBox] = useState<DOMRect | null>(null)
  useEffect(() => {
    const element = tag.current
    if (!element) return undefined
    const owner = element.closest('button, tr, [data-path]')
    const show = (isShown: boolean): void => {
      const rect = isShown ? element.getBoundingClientRect() : null
      // A tag is hidden if its fold has one.
      setBox(rect?.width ? rect : null)
    }
    const follow = (): void =>
      show(Boolean(element.matches(':hover') || owner?.matches(reached) || owner?.querySelector(reached)))
    const end = new AbortController()
    const options = { signal: end.signal, capture: true }
    owner?.addEventListener('focusin', follow, options)
    owner?.addEventListener('focusout', () => show(false), options)
    document.addEventListener('scroll', follow, options)
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && show(false), options)
    return () => end.abort()
  }, [])
  return {
    box,
    props: {
      ref: tag,
      // A tag that appears under the pointer is never entered.
      onMouseMove: ({ currentTarget }) => setBox(box ?? currentTarget.getBoundingClientRect()),
      onMouseLeave: () => setBox(null),
    },
  }
}
