import { use } from 'react'
import { type Lifetime, listLifetimes, loadLifetimes, type Path } from '../../core/index.ts'
import type { LoadedLifetimes } from '../../wizard/search/setting-docs.ts'

interface Loaded {
  /** Every path of any version. */
  readonly all: LoadedLifetimes
  readonly of: (path: Path) => Lifetime | null
}

let loading: Promise<Loaded> | null = null

function load(): Promise<Loaded> {
  loading ??= Promise.all([listLifetimes(), loadLifetimes()]).then(([all, of]) => ({ all, of }))
  return loading
}

// Start loading while the view renders.
void load()

/** First and last version of each setting. Suspends until loaded. */
export const useLifetimes = (): Loaded => use(load())
