import { useEffect, useEffectEvent } from 'react'
import { flushSync } from 'react-dom'
import { readCurrentRoute, subscribeToNavigation } from './route.ts'

/**
 * Closes a dialog when the route behind it changes, as with Back. The routes are compared, because the event
 * of a navigation can arrive after a dialog has opened at its destination.
 * @param dialog for a component that outlasts its dialogs: the open one, or null
 */
export function useCloseOnNavigation(onClose: () => void, dialog?: object | null): void {
  const close = useEffectEvent(onClose)
  useEffect(() => {
    if (dialog === null) return undefined
    const route = readCurrentRoute()
    return subscribeToNavigation(() => {
      if (readCurrentRoute() === route) return
      flushSync(() => close())
      // The new title could not take the focus behind a modal dialog.
      document.querySelector<HTMLElement>('main h1')?.focus()
    })
  }, [dialog])
}
