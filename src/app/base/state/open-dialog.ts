import { create } from 'zustand'
import type { SettingChange } from '../../../core/index.ts'
import type { Parcel } from '../../../wizard/delivery/request.ts'

/** Settings of a chart from a package, compared with those of a built-in version. */
export interface ChartDifferences {
  readonly title: string
  readonly than: string
  readonly changes: readonly SettingChange[]
}

/** A dialog of the page and what it is about. */
type Request =
  | { readonly name: 'about' | 'host' | 'running' | 'shortcuts' | 'team' }
  | { readonly name: 'share'; readonly isCopied: Promise<boolean> }
  | { readonly name: 'chart'; readonly differences: ChartDifferences }
  | { readonly name: 'save'; readonly parcel: Parcel }

/** The open dialog; null if there is none. */
export const useDialog = create<Request | null>()(() => null)

/** Opens a dialog and closes the previous one; null only closes it. A feature can thus open another's dialog without importing it. */
export const openDialog = (open: Request | null): void => useDialog.setState(open, true)
