import { use } from 'react'
import { type Lifetime, loadSettingLifetimes, loadLifetimeLookup, type Path } from '../../core/index.ts'
import type { LoadedLifetimes } from '../../wizard/search/search-entries.ts'

// Loads the range of chart versions that have each setting. Elsewhere in the code, such a range is called a
// `Lifetime`.

interface SettingVersionRanges {
  /** Covers the settings of all chart versions. */
  readonly rangesOfAllSettings: LoadedLifetimes
  /** Returns null if no chart version has the setting. */
  readonly findRange: (path: Path) => Lifetime | null
}

// Loading starts as soon as this module is imported, while the view renders.
const rangesPromise = loadVersionRanges()

/** Suspends until the data is loaded. */
export const useSettingVersionRanges = (): SettingVersionRanges => use(rangesPromise)

async function loadVersionRanges(): Promise<SettingVersionRanges> {
  const [rangesOfAllSettings, findRange] = await Promise.all([loadSettingLifetimes(), loadLifetimeLookup()])
  return { rangesOfAllSettings, findRange }
}
