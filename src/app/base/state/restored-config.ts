import { create } from 'zustand'

// Records whether this visit began with a configuration that was restored from the user's earlier work, so
// that the first step can say so.

interface RestoredConfigInfo {
  /** The time of the last change, in milliseconds since 1970; null if it is unknown. */
  readonly savedAtMs: number | null
}

/** The state is null if no configuration was restored. */
export const useRestoredConfigInfo = create<RestoredConfigInfo | null>()(() => null)

export function setRestoredConfigInfo(info: RestoredConfigInfo | null): void {
  const shouldReplaceState = true
  useRestoredConfigInfo.setState(info, shouldReplaceState)
}

/** False if the configuration comes from saved work, a link or a file, and so has a version of its own. */
export let isNewConfig = true

export function setIsNewConfig(isNew: boolean): void {
  isNewConfig = isNew
}
