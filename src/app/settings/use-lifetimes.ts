import { use } from 'react'
import { type Lifetime, loadSettingLifetimes, loadLifetimeLookup, type Path } from '../../core/index.ts'
import type { LoadedLifetimes } from '../../wizard/search/search-entries.ts'

// Loads the "lifetime" of every setting: the first and the last chart version that has it.

interface Lifetimes {
  /** Every path of any version. */
  readonly all: LoadedLifetimes
  /** Looks up one setting; null if no version has it. */
  readonly of: (path: Path) => Lifetime | null
}

// Loading starts as soon as this module is imported, while the view renders.
const lifetimesPromise = Promise.all([loadSettingLifetimes(), loadLifetimeLookup()]).then(([all, of]) => ({
  all,
  of,
}))

/** Suspends until the data is loaded. */
export const useLifetimes = (): Lifetimes => use(lifetimesPromise)
