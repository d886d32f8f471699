import { create } from 'zustand'
import type { NamedFile } from '../../../repositories/index.ts'
import type { Config } from '../../../core/config.ts'

/**
 * The user's files, such as a GitOps folder, from which the running virtual cluster was opened. They are
 * never stored, and never part of a link.
 */
export interface UserFiles {
  readonly files: readonly NamedFile[]
  /** Whether a change also applies to the other virtual clusters that share a file with this one. */
  readonly isForAll: boolean
}

export const useUserFiles = create<UserFiles>()(() => ({ files: [], isForAll: false }))

export const setUserFiles = (files: readonly NamedFile[]): void =>
  useUserFiles.setState({ files, isForAll: false })

/**
 * Whether a change can be offered as a patch to the user's own files: they are loaded, or the page can ask
 * for them again.
 */
export function mayEditFiles({ cluster }: Config, files: readonly NamedFile[]): boolean {
  const { previous: runningRelease } = cluster
  if (runningRelease === null) return false
  // A release that was opened from files remembers its label in them, or the name of its file.
  const wasOpenedFromFiles = runningRelease.label !== undefined || runningRelease.file !== undefined
  return files.length > 0 || wasOpenedFromFiles
}
