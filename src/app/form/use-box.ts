import { useLayoutEffect, useState } from 'react'
import { whenReleased } from '../base/loading/when-released.ts'
import type { BoxKind } from './control-kind.ts'

const isInField = (controlId: string): boolean =>
  document.getElementById(controlId)?.closest('[data-path]')?.contains(document.activeElement) ?? false

const isInEditor = (): boolean => Boolean(document.activeElement?.closest('[data-values-editor]'))

/**
 * The text area that replaces a control, or null. It follows `needed`, but not while someone types: a value in the editor may be half
 * typed, and a field must not be replaced under the cursor.
 */
export function useBox(needed: BoxKind | null, controlId: string): BoxKind | null {
  const [box, setBox] = useState(needed)
  useLayoutEffect(() => {
    if (box === needed) return undefined
    let isLatest = true
    const follow = (): void => {
      const mustWait = needed === null ? isInField(controlId) : isInEditor()
      if (isLatest && !mustWait) setBox(needed)
    }
    // The next element has the focus only after the event.
    const onLeave = (): void => whenReleased(() => setTimeout(follow, 0))
    follow()
    document.addEventListener('focusout', onLeave)
    return () => {
      isLatest = false
      document.removeEventListener('focusout', onLeave)
    }
  }, [box, needed, controlId])
  return box
}
