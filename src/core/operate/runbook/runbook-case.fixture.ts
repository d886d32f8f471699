import { apply } from '../../apply.ts'
import { deriveTopology } from '../../cluster/topology/topology.ts'
import { type ConfigPatch, defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import { loadVersion } from '../../chart/load-version.ts'
import type { RunbookInput } from './runbook-context.ts'

/** The input that the page would pass to the runbook after these patches. */
export async function runbookCase(chart: string, ...patches: readonly ConfigPatch[]): Promise<RunbookInput> {
  const version = await loadVersion(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  const config = [{ chart }, ...patches].reduce(apply, defaultConfig)
  const view = derive(config, version)
  const { catalog } = version
  return { config, view, catalog, topology: deriveTopology(view.effective, catalog.minor) }
}
