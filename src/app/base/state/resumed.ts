import { create } from 'zustand'

/** Earlier work that this visit began with. */
interface Resumed {
  /** Time of its last change, in milliseconds since 1970; null if it is unknown. */
  readonly saved: number | null
}

export const useResumed = create<Resumed | null>()(() => null)

export const setResumed = (resumed: Resumed | null): void => useResumed.setState(resumed, true)
