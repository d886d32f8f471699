import { useEffect } from 'react'
import { focusSearchField } from '../base/routing/setting-address.ts'
import { isEditable, isSearchShortcut, readUndoShortcut } from '../base/components/shortcut-keys.ts'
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
  const shortcut = readUndoShortcut(event)
  // The form handles the key in its own fields. In any other text box, it is the browser's.
  if (!shortcut || isEditable(event.target)) return null
  return shortcut === 'undo' ? undo : redo
}
