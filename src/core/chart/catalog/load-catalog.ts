import { loadListedChart } from '../releases/load-listed.ts'
import { type Catalog, loadBuiltInCatalog } from './catalog.ts'

/** Loads the catalog of a built-in minor version (`0.36`) or of a listed package's ID; otherwise null. */
export async function loadCatalog(chartId: string): Promise<Catalog | null> {
  return (await loadBuiltInCatalog(chartId)) ?? (await loadListedChart(chartId))?.catalog ?? null
}
