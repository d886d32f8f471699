import { create } from 'zustand'
import type { Finding } from '../../../core/index.ts'
import { openDialog } from '../state/open-dialog.ts'
import { go } from './route.ts'

export const useMore = create<boolean>()(() => false)

/** Opens or closes the section of the first step with names, conditions and more starting points. */
export const openMore = (isOpen: boolean): void => useMore.setState(isOpen)

/** Leads to the answer that a finding is about; returns false for values, and for facts with a field in the form. */
export function openFactOf({ field }: Finding): boolean {
  if (field === undefined || field === 'cluster.platform' || field === 'cluster.licence') return false
  if (field === 'chart') go('distro')
  else if (field === 'cluster.intent' || field.startsWith('release.')) {
    openMore(true)
    go('start')
  } else openDialog({ name: 'host' })
  return true
}
