import { parsePatchNumber, toMinor } from '../../text/formats/minor.ts'
import { loadListedChart } from '../releases/load-listed.ts'
import { type Catalog, getCatalogOfExactVersion, loadBuiltInCatalog } from './catalog.ts'

/** Loads the catalog of a built-in minor version (`0.36`) or of a listed package's ID; otherwise null. */
export async function loadCatalog(chartId: string): Promise<Catalog | null> {
  return (await loadBuiltInCatalog(chartId)) ?? (await loadListedChart(chartId))?.catalog ?? null
}

/** Like `loadCatalog`, but for `version` if that is a patch release of this built-in chart. */
export async function loadExactCatalog(chartId: string, version: string | null): Promise<Catalog | null> {
  const catalog = await loadCatalog(chartId)
  const isPatchRelease =
    version !== null && toMinor(version) === chartId && parsePatchNumber(version) !== null
  return catalog && isPatchRelease ? getCatalogOfExactVersion(catalog, version) : catalog
}
