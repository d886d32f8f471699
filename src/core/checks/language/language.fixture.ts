import { loadCatalog } from '../../chart/catalog/catalog.ts'
import { loadKnownSettingsTree, loadLifetimeLookup } from '../../chart/catalog/lifetimes.ts'
import type { LanguageData } from './spot.ts'

/** The language services of a chart minor version, without help texts. */
export async function languageOf(minor: string): Promise<LanguageData> {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`no facts for ${minor}`)
  return {
    catalog,
    lifetimes: await loadLifetimeLookup(),
    settings: await loadKnownSettingsTree(),
    help: (path) => (path.at(-1) === 'replicas' ? 'How many pods run.' : undefined),
  }
}
