import {
  buildFailureTable,
  type FailureTableRow,
  buildInstallationModel,
} from '../../core/cluster/failures/index.ts'
import { countTaintedNodes, type HostFacts } from '../../core/cluster/host/index.ts'
import {
  defaultConfig,
  defaultKubeVersion,
  planMachines,
  type MachinePlan,
  type Manifest,
  deriveValuesOnly,
  type Config,
} from '../../core/index.ts'
import type { ReadingIo } from '../command.ts'
import { loadHostFactsAndPrintSummary } from '../input/host-files.ts'
import { type LoadedRelease, loadRelease, getExplicitReleaseNames } from '../input/load-release.ts'
import { loadTeamFile, type TeamFile } from '../input/team-file.ts'
import { UsageError } from '../usage-error.ts'
import { type MachinesReport, buildMachinesReport } from '../whatif/machines.ts'
import { readNodeFailure } from '../whatif/node-failure.ts'
import type { WhatifInput } from '../whatif/options.ts'
import { type PodsReport, buildPodsReport } from '../whatif/pods.ts'
import {
  type RunningClustersReport,
  buildRunningClustersReport,
  describeRunningPlacement,
} from '../whatif/running.ts'
import { collectStderrLines, type OperationIo, type WithStderrLines } from './stderr-lines.ts'
import { renderRelease } from '../render-release.ts'
import { buildConfigWithoutValues } from '../lint/config-without-values.ts'
import { addTeamDefaults } from '../input/team-options.ts'
import { checkValues } from '../lint/check-values.ts'
import { findOutage } from '../../core/derive.ts'

// The work behind `whatif`, shared by the command, the library and the MCP server. It simulates pods on the
// nodes of a host cluster, machines for Standalone and Docker, or the virtual clusters that host facts list.

/** `report` is what `whatif --output json` prints, and the library returns. */
export type WhatifSuccess = { readonly ok: true } & (
  | { readonly kind: 'pods'; readonly report: PodsReport; readonly rows: readonly FailureTableRow[] }
  | { readonly kind: 'machines'; readonly report: MachinesReport; readonly machines: MachinePlan }
  /**
   * The report is about the virtual clusters that run according to the host facts, because there is no values
   * file.
   */
  | { readonly kind: 'running'; readonly report: RunningClustersReport }
)

/** `ok` is false if the values cannot be read, or if Helm would reject them. `stderrLines` says why. */
export type WhatifResult = (WhatifSuccess | { readonly ok: false }) & WithStderrLines

/** The release of the values file, ready to be simulated. */
interface SimulatedRelease {
  readonly loadedRelease: LoadedRelease
  /** The values, together with the release names and what is known about the host cluster. */
  readonly config: Config
  readonly manifests: readonly Manifest[]
  readonly outage: ReturnType<typeof findOutage>
}

/**
 * Finds out what still works after a failure, for how long, and what to do.
 * @throws UsageError
 */
export function simulateFailure(input: WhatifInput, io: OperationIo = {}): Promise<WhatifResult> {
  return collectStderrLines(io, (collectingIo) => chooseAndRunSimulation(input, collectingIo))
}

async function chooseAndRunSimulation(
  input: WhatifInput,
  io: ReadingIo,
): Promise<WhatifSuccess | { readonly ok: false }> {
  // `file` and `cluster` are named after the repeatable flags `--file` and `--cluster`, so each holds a list
  // of files.
  const firstValuesFile = input.file?.[0]
  const teamFile = await loadTeamFile(io, input, firstValuesFile)
  const options = addTeamDefaults(input, 'whatif', teamFile)
  const { cluster: hostFactFiles, file: valuesFiles } = options
  const hostFacts = await loadHostFactsAndPrintSummary(io, hostFactFiles, valuesFiles, {
    namespace: options.namespace,
    needsVirtualClusters: !valuesFiles,
  })
  if (!valuesFiles && hostFacts?.virtualClusters?.length) {
    return { ok: true, kind: 'running', report: buildRunningClustersReport(hostFacts, options) }
  }

  const release = await loadAndRenderRelease(options, hostFacts, teamFile, io)
  if (!release) return { ok: false }
  // Only Standalone and Docker run directly on machines. Any other release has no machine plan, and runs as
  // pods.
  const machinePlan = planMachines(release.config)
  if (machinePlan) return simulateMachines(release, machinePlan, options)
  return simulatePods(release, hostFacts, options)
}

/** Returns null if the values cannot be read, or if Helm would reject them. */
async function loadAndRenderRelease(
  options: WhatifInput,
  hostFacts: HostFacts | null,
  teamFile: TeamFile | null,
  io: ReadingIo,
): Promise<SimulatedRelease | null> {
  const loadedRelease = await loadRelease(io, options, defaultConfig.release)
  const configWithoutValues = buildConfigWithoutValues(options, loadedRelease, hostFacts)
  const kubeVersion = configWithoutValues.cluster.kubeVersion ?? defaultKubeVersion
  const { isUpgrade } = configWithoutValues.release
  const rendered = renderRelease(io, loadedRelease, { isUpgrade, kubeVersion })
  if (!rendered) return null
  const config = { ...defaultConfig, ...configWithoutValues, overrides: rendered.values }
  const { importResult, chart, inputFiles } = loadedRelease
  const { findings } = checkValues(importResult, configWithoutValues, chart, {
    files: inputFiles,
    team: teamFile?.team ?? null,
  })
  return { loadedRelease, config, manifests: rendered.manifests, outage: findOutage(findings) }
}

function simulateMachines(
  { loadedRelease, outage }: SimulatedRelease,
  machinePlan: MachinePlan,
  options: WhatifInput,
): WhatifSuccess {
  const report = addHeaderVersion(
    { ...buildMachinesReport(machinePlan, options), ...(outage && { verdict: outage.title }) },
    loadedRelease,
  )
  return { ok: true, kind: 'machines', report, machines: machinePlan }
}

function simulatePods(
  { loadedRelease, config, manifests, outage }: SimulatedRelease,
  hostFacts: HostFacts | null,
  options: WhatifInput,
): WhatifSuccess {
  const { effectiveValues } = deriveValuesOnly(config, loadedRelease.chart.catalog)
  const taintedNodeCount = options.tainted ?? (hostFacts ? countTaintedNodes(hostFacts) : null)
  const namedNodes = new Set([options.drain, ...(options.nodeOff ?? [])])
  const keepsRealNames = hostFacts?.nodes?.some(({ name }) => namedNodes.has(name)) ?? false
  // The user can let any node fail, so the model also needs the nodes without pods.
  const installation = buildInstallationModel(
    config,
    { manifests, effectiveValues, outage },
    { shouldIncludeEmptyNodes: true, keepsRealNames, taintedNodeCount },
  )
  if (!installation) throw new UsageError('these values render no control plane')
  const failure = readNodeFailure(installation.nodes, options)
  const rows = buildFailureTable(installation)
  const explicitNames = getExplicitReleaseNames(loadedRelease)
  const podsReport = buildPodsReport(installation, rows, failure, {
    ...explicitNames,
    values: config.overrides,
  })
  const failedNodes = installation.nodes.filter(({ name }) => podsReport.off?.nodes.includes(name))
  const running = describeRunningPlacement(
    hostFacts,
    { name: config.release.name, ...explicitNames },
    failedNodes.map(({ name, realName = name }) => realName),
  )
  const report = addHeaderVersion({ ...podsReport, ...(running && { running }) }, loadedRelease)
  return { ok: true, kind: 'pods', report, rows }
}

/**
 * If the chart version was taken from a comment at the top of the values file, the report says so in its
 * field `headerVersion`.
 */
function addHeaderVersion<Report extends object>(
  report: Report,
  { versionFromHeader }: LoadedRelease,
): Report {
  return versionFromHeader ? { ...report, headerVersion: versionFromHeader } : report
}
