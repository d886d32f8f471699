import { create } from 'zustand'
import type { SettingChange } from '../../../core/index.ts'
import type { DeliveryKind } from '../../../wizard/delivery/request.ts'

// Holds which dialog of the page is open.

/** Settings of a chart from a package, compared with those of a built-in version. */
export interface ChartDifferences {
  readonly title: string
  readonly baseVersion: string
  readonly changes: readonly SettingChange[]
}

/** Opens the dialog that precedes a download. */
interface SaveDialogRequest {
  readonly name: 'save'
  /** What the user wants to download. */
  readonly deliveryKind: DeliveryKind
}

/** A dialog of the page, with the data that it needs. */
type DialogRequest =
  | { readonly name: 'about' | 'shortcuts' | 'team' }
  // This dialog asks for facts about the host cluster.
  | { readonly name: 'host' }
  | { readonly name: 'import-running-clusters' }
  // `isCopied` tells whether the share link has reached the clipboard.
  | { readonly name: 'share'; readonly isCopied: Promise<boolean> }
  | { readonly name: 'chart'; readonly differences: ChartDifferences }
  | SaveDialogRequest

/** The open dialog; null if there is none. */
export const useDialog = create<DialogRequest | null>()(() => null)

/** Tells zustand to replace the state, instead of merging the new state into it. */
const shouldReplaceState = true

/**
 * Opens a dialog and closes the previous one. A feature can thus open another's dialog without importing it.
 */
export function openDialog(request: DialogRequest): void {
  useDialog.setState(request, shouldReplaceState)
}

export function closeDialog(): void {
  useDialog.setState(null, shouldReplaceState)
}
