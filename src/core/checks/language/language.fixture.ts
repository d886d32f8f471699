import { loadCatalog } from '../../chart/catalog/load-catalog.ts'
import { loadKnownSettingsTree, loadLifetimeLookup } from '../../chart/catalog/lifetimes.ts'
import type { EditorChartData } from './typed-setting.ts'

/** The language services of a chart minor version, without help texts. */
export async function languageOf(minor: string): Promise<EditorChartData> {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`no facts for ${minor}`)
  return {
    catalog,
    findLifetime: await loadLifetimeLookup(),
    knownSettings: await loadKnownSettingsTree(),
    findHelpText: (path) => (path.at(-1) === 'replicas' ? 'How many pods run.' : undefined),
  }
}
