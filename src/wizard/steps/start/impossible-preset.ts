import { findListedChart } from '../../../core/chart/releases/chart-source.ts'
import { type Catalog, type Config, diffValues, explainMissingSetting, toMinor } from '../../../core/index.ts'
import { generateStartingPointValues } from './write.ts'

/** In a release that is held back, "Highly available" without its replicas would not keep its promise. */
export function explainImpossiblePreset(config: Config, presetId: string, catalog: Catalog): string | null {
  if (!findListedChart(config.chart)?.heldBack) return null
  // With the ID of the package, the missing settings would already be left out.
  const configOfMinor = { ...config, chart: toMinor(config.chart) }
  const values = generateStartingPointValues({ presetId, presetOptions: [] }, configOfMinor)
  return (
    diffValues({}, values)
      .map(({ path }) => explainMissingSetting(catalog, path))
      .find(Boolean) ?? null
  )
}
