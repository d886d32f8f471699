import { useDialog } from '../state/open-dialog.ts'
import { readCurrentRoute, readValidView, allStepIds } from './route.ts'

/**
 * Names where the user works: a dialog, the values editor, a setting under "All settings", or a view such as
 * a step. The preview of a fix belongs to the view that has the fix.
 */
export function readPlace(): string {
  if (typeof document === 'undefined') return ''
  const dialogName = useDialog.getState()?.name
  const focused = document.activeElement
  // Share is not modal, so the user may work beside it.
  if (dialogName && (dialogName !== 'share' || focused?.closest('dialog'))) return `dialog ${dialogName}`
  if (focused?.closest('[data-values-editor]')) return 'editor'
  const view = readValidView(allStepIds)
  // A window that was widened shows the last step beside the output.
  if (view === 'output') return document.querySelector('main')?.dataset['lastStep'] ?? view
  return view === 'settings' ? readCurrentRoute() : view
}
