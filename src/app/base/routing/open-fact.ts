import { create } from 'zustand'
import type { Finding } from '../../../core/index.ts'
import { openDialog } from '../state/open-dialog.ts'
import { navigate } from './route.ts'

// Navigates to the input for a "fact": something that the user states about the release or the host cluster,
// and that is not in the values file.

export const useMoreSectionOpen = create<boolean>()(() => false)

/** Opens or closes the section of the first step with names, conditions and more starting points. */
export const setMoreSectionOpen = (isOpen: boolean): void => useMoreSectionOpen.setState(isOpen)

/**
 * Opens the input for the fact that a finding is about. Returns false, and does nothing, if the finding is
 * about values, the platform or the licence, which have fields in the form.
 */
export function openFactInput({ configField }: Finding): boolean {
  if (configField === undefined || configField === 'cluster.platform' || configField === 'cluster.licence')
    return false
  if (configField === 'chart') navigate('distro')
  else if (configField === 'cluster.intent' || configField.startsWith('release.')) {
    setMoreSectionOpen(true)
    navigate('start')
  } else openDialog({ name: 'host' })
  return true
}
