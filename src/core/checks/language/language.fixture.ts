import { toMinor } from '../../text/formats/minor.ts'
import { loadExactCatalog } from '../../chart/catalog/load-catalog.ts'
import { loadKnownSettingsTree, loadLifetimeLookup } from '../../chart/catalog/lifetimes.ts'
import type { EditorChartData } from './typed-setting.ts'

/** The language services of a chart version, without help texts. */
export async function languageOf(version: string): Promise<EditorChartData> {
  const catalog = await loadExactCatalog(toMinor(version), version)
  if (!catalog) throw new Error(`no facts for ${version}`)
  return {
    catalog,
    findLifetime: await loadLifetimeLookup(),
    knownSettings: await loadKnownSettingsTree(),
    findHelpText: (path) => (path.at(-1) === 'replicas' ? 'How many pods run.' : undefined),
  }
}
