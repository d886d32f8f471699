import { use } from 'react'
import { type Lifetime, listLifetimes, loadLifetimes, type Path } from '../../core/index.ts'
import type { LoadedLifetimes } from '../../wizard/search/setting-docs.ts'

interface Loaded {
  /** Every path of any version. */
  readonly all: LoadedLifetimes
  readonly of: (path: Path) => Lifetime | null
}

// Starts while the view renders.
const loading = Promise.all([listLifetimes(), loadLifetimes()]).then(([all, of]) => ({ all, of }))

/** First and last version of each setting. Suspends until loaded. */
export const useLifetimes = (): Loaded => use(loading)
