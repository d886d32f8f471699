import { useCallback } from 'react'

const offsetsByKey = new Map<string, { readonly top: number; readonly left: number }>()

/** Returns a ref that gives an element the scroll position of the last one with the same key. */
export function useKeptScroll(key: string): React.RefCallback<HTMLElement> {
  return useCallback(
    (element) => {
      if (!element) return undefined
      element.scrollTo(offsetsByKey.get(key) ?? {})
      // An element that is already hidden when it is removed has no position to read.
      const save = (): void =>
        void offsetsByKey.set(key, { top: element.scrollTop, left: element.scrollLeft })
      element.addEventListener('scroll', save)
      return () => element.removeEventListener('scroll', save)
    },
    [key],
  )
}
