import { buildFailureTable, type FailureRow, modelInstallation } from '../../core/cluster/failures/index.ts'
import { countTaintedNodes } from '../../core/cluster/host/index.ts'
import {
  defaultConfig,
  defaultKubeVersion,
  planMachines,
  type MachinePlan,
  deriveValuesOnly,
} from '../../core/index.ts'
import type { ReadingIo } from '../command.ts'
import { openHostFacts } from '../host-files.ts'
import { loadRelease, getExplicitReleaseNames } from '../load-release.ts'
import { loadTeamFile } from '../team-file.ts'
import { UsageError } from '../usage-error.ts'
import { type MachinesReport, buildMachinesReport } from '../whatif/machines.ts'
import { readNodeFailure } from '../whatif/node-failure.ts'
import type { WhatifInput } from '../whatif/options.ts'
import { type PodsReport, buildPodsReport } from '../whatif/pods.ts'
import { type RunningReport, buildRunningReport } from '../whatif/running.ts'
import { collectNotes, type OperationIo, type WithNotes } from './notes.ts'
import { renderRelease } from '../render-release.ts'
import { readReleaseContext } from '../lint/release-context.ts'
import { addTeamDefaults } from '../team-options.ts'

// The work behind `whatif`, shared by the command, the library and the MCP server. It simulates pods on the
// nodes of a host cluster, machines for Standalone and Docker, or the virtual clusters that host facts list.

/** `report` is what `whatif --output json` prints, and the library returns. */
export type WhatifOutcome = { readonly ok: true } & (
  | { readonly kind: 'pods'; readonly report: PodsReport; readonly rows: readonly FailureRow[] }
  | { readonly kind: 'machines'; readonly report: MachinesReport; readonly machines: MachinePlan }
  /** Only with facts and without values. */
  | { readonly kind: 'running'; readonly report: RunningReport }
)

/** `ok` is false if the values cannot be read, or if Helm would reject them. The notes say why. */
export type WhatifResult = (WhatifOutcome | { readonly ok: false }) & WithNotes

/** Finds out what still works after a failure, for how long, and what to do. @throws UsageError */
export const simulateFailure = (input: WhatifInput, io: OperationIo = {}): Promise<WhatifResult> =>
  collectNotes(io, (operationIo) => simulate(operationIo, input))

async function simulate(io: ReadingIo, input: WhatifInput): Promise<WhatifOutcome | { readonly ok: false }> {
  const options = addTeamDefaults(input, 'whatif', await loadTeamFile(io, input, input.file?.[0]))
  const facts = await openHostFacts(io, options.cluster, options.file)
  if (!options.file && facts?.virtualClusters?.length)
    return { ok: true, kind: 'running', report: buildRunningReport(facts, options) }
  const loaded = await loadRelease(io, options, defaultConfig.release)
  const releaseContext = readReleaseContext(options, loaded, facts)
  const kubeVersion = releaseContext.cluster.kubeVersion ?? defaultKubeVersion
  const rendered = renderRelease(io, loaded, { isUpgrade: releaseContext.release.isUpgrade, kubeVersion })
  if (!rendered) return { ok: false }
  const config = { ...defaultConfig, ...releaseContext, overrides: rendered.values }
  // Standalone and Docker run on machines. For all others, this is null, and their pods are simulated below.
  const machines = planMachines(config)
  const { versionFromComment } = loaded
  // The report mentions a chart version that only the header comment of the file gives.
  const header = versionFromComment && { headerVersion: versionFromComment }
  if (machines)
    return {
      ok: true,
      kind: 'machines',
      report: { ...buildMachinesReport(machines, options), ...header },
      machines,
    }
  const { effective } = deriveValuesOnly(config, loaded.chart.catalog)
  const installation = modelInstallation(
    config,
    { manifests: rendered.manifests, effective },
    { allNodes: true, tainted: options.tainted ?? (facts && countTaintedNodes(facts)) },
  )
  if (!installation) throw new UsageError('these values render no control plane')
  const failure = readNodeFailure(installation.nodes, options)
  const rows = buildFailureTable(installation)
  const report = {
    ...buildPodsReport(installation, rows, failure, getExplicitReleaseNames(loaded)),
    ...header,
  }
  return { ok: true, kind: 'pods', report, rows }
}
