import { useEffect } from 'react'
import { focusSearchField } from '../base/routing/setting-address.ts'
import { hasOwnUndo, isSearchShortcut } from '../base/components/shortcut-keys.ts'
import { redo, undo } from '../base/state/dispatch.ts'

/** Handles the keyboard shortcuts for search (a slash), undo (Ctrl+Z) and redo (Ctrl+Shift+Z or Ctrl+Y). */
export function useGlobalShortcuts(): void {
  useEffect(() => {
    document.addEventListener('keydown', runShortcut)
    return () => document.removeEventListener('keydown', runShortcut)
  }, [])
}

function runShortcut(event: KeyboardEvent): void {
  const action = isSearchShortcut(event) ? focusSearchField : findUndoOrRedoAction(event)
  if (!action) return
  event.preventDefault()
  action()
}

function findUndoOrRedoAction(event: KeyboardEvent): (() => void) | null {
  const hasShortcutModifier = (event.ctrlKey || event.metaKey) && !event.altKey
  if (!hasShortcutModifier) return null
  // In a text field, the browser's own undo takes precedence.
  if (hasOwnUndo(event.target)) return null
  const key = event.key.toLowerCase()
  if (key === 'z') return event.shiftKey ? redo : undo
  return key === 'y' ? redo : null
}
