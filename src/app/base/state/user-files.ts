import { create } from 'zustand'
import type { NamedFile } from '../../../repositories/index.ts'
import type { Config } from '../../../core/index.ts'

// Holds the user's files, such as a GitOps folder, from which a running virtual cluster was opened. They are
// never stored, and never part of a link.

export interface UserFilesState {
  readonly files: readonly NamedFile[]
  /** Whether a change also applies to the other virtual clusters that share a file with this one. */
  readonly shouldChangeWholeFleet: boolean
}

export const useUserFiles = create<UserFilesState>()(() => ({ files: [], shouldChangeWholeFleet: false }))

export function setUserFiles(files: readonly NamedFile[]): void {
  useUserFiles.setState({ files, shouldChangeWholeFleet: false })
}

/**
 * Whether a change can be offered as a patch to the user's files: they are open, or the page can ask for them
 * again.
 */
export function canOfferFilePatch({ cluster }: Config, openFiles: readonly NamedFile[]): boolean {
  const runningRelease = cluster.previous
  if (runningRelease === null) return false
  // The label identifies the release within a folder, so it is set only if a folder was opened.
  const wasOpenedFromFolder = runningRelease.label !== undefined
  const wasOpenedFromSingleFile = runningRelease.file !== undefined
  return openFiles.length > 0 || wasOpenedFromFolder || wasOpenedFromSingleFile
}
