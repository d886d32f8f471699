import { useDeferredValue } from 'react'
import { create } from 'zustand'
import type { Readiness } from '../../../core/index.ts'

/** What the build derived from the values of a new visitor. The page shows it until its own rules and templates have loaded. */
export interface FirstVerdict {
  readonly status: Readiness
  /** By step. */
  readonly summaries: Readonly<Record<string, string>>
  readonly manifests: number
}

/** A line that is no comment. A `standard.yaml` with one is a team's own, which the build did not know. */
export const teamContent = /^[ \t]*[^#\s]/m

let verdict: FirstVerdict | undefined
const useEnded = create<boolean>()(() => false)

export const setFirstVerdict = (known?: FirstVerdict): void => void (verdict = known)

/** Call it when anything happens that the build did not know. The verdict never returns. */
export const endFirstVerdict = (): void => useEnded.setState(true)

/**
 * Undefined once it has ended, but never while React hydrates what shows it. Deferred, so that its successors render in slices.
 * Elements that show it need `data-first-verdict`, by which `scripts/build/verdict-guard.ts` hides them.
 */
export const useFirstVerdict = (): FirstVerdict | undefined =>
  useDeferredValue(useEnded((isEnded) => (isEnded ? undefined : verdict)))
