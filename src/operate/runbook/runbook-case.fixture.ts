import { applyPatch } from '../../core/apply.ts'
import { deriveTopology } from '../../core/cluster/topology/topology.ts'
import { type ConfigPatch, defaultConfig } from '../../core/config.ts'
import { derive } from '../../core/derive.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import type { RunbookInput } from './runbook-context.ts'

/** The input that the page would pass to the runbook after these patches. */
export async function runbookCase(chart: string, ...patches: readonly ConfigPatch[]): Promise<RunbookInput> {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  const config = [{ chart }, ...patches].reduce(applyPatch, defaultConfig)
  const view = derive(config, version)
  const { catalog } = version
  return { config, view, catalog, topology: deriveTopology(view.effectiveValues, catalog.minor) }
}
