import { buildPreviousRelease, type RenderedRelease } from '../../core/cluster/changes/index.ts'
import type { Team } from '../../core/checks/team/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  defaultConfig,
  resolveDeploymentMode,
  formatPath,
  resolveInstaller,
  type JsonObject,
  type LoadedChart,
  readPrivateSettingPaths,
  type Support,
  supportFactsDate,
  getSupportStatus,
} from '../../core/index.ts'
import { renderReleaseWithExactChart } from '../../core/operate/plan/plan.ts'
import { type InputIo, getInputName, nativeCodec, createNodeEnvironment } from '../command.ts'
import { openHostFacts } from '../host-files.ts'
import { chooseInstaller } from '../inputs.ts'
import { readReleaseContext } from '../lint/check-values.ts'
import { applySetFlags } from '../set-values.ts'
import { loadTeamFile, addTeamDefaults } from '../team-file.ts'
import { type ChangeInput, normaliseChartOptions } from './options.ts'
import {
  type Assumed,
  listAssumedFacts,
  loadSideCharts,
  describeHeaderVersions,
  firstCurrentMinor,
  type HeaderVersions,
  getSupportedVersion,
  resolveRelease,
  type PlanSide,
  readRunningSide,
  readSide,
  resolveHeaders,
} from './sides.ts'
import type { Installer, Config } from '../../core/config.ts'

// Reads the two sides of `plan --from FILE --to FILE`, and decides their chart versions, release names and
// installer.

/** Both sides of a change, with their charts and host cluster. */
export interface LoadedChange {
  /** The input, completed by the team's file. */
  readonly options: ChangeInput
  readonly team: Team | null
  readonly running: PlanSide
  /** The running values have the format before 0.20. */
  readonly isOld: boolean
  /** The new side exactly as its files have it. */
  readonly written: PlanSide
  /** The new side with `--set` applied. */
  readonly wanted: ImportedRelease
  readonly charts: { readonly now: LoadedChart; readonly next: LoadedChart }
  /** The release name and the host cluster, in the form that the core takes. */
  readonly config: Config
  readonly installer: Installer
  /** The running side, rendered. */
  readonly from: RenderedRelease
  /** Renders values for this release and host cluster. */
  readonly render: (version: LoadedChart, overrides: JsonObject) => RenderedRelease
  /** Notes about values that a file only refers to, so that the plan may be incomplete. */
  readonly missing: readonly string[]
  /** Support of the target version; null if its dates are unknown. */
  readonly support: Support | null
  /** The facts about the running release that neither the files nor the options give. */
  readonly assumed: readonly Assumed[]
  readonly headerVersions: HeaderVersions
}

/**
 * Reads the inputs of a plan. If they cannot be compared, prints the reason and returns null. @throws
 * UsageError
 */
export async function loadChange(io: InputIo, input: ChangeInput): Promise<LoadedChange | null> {
  const explicitOptions = await normaliseChartOptions(io, input)
  const teamFile = await loadTeamFile(io, explicitOptions, explicitOptions.to?.[0])
  const team = teamFile?.team ?? null
  const options = addTeamDefaults(explicitOptions, 'plan', teamFile)

  // Read both sides.
  const runningSide = await readRunningSide(io, options)
  const newSide = runningSide && (await readSide(io, '--to', options.to))
  if (!runningSide || !newSide) return null
  const { running, written, headerVersions } = resolveHeaders(options, runningSide.running, newSide)
  const { imported: wanted } = await applySetFlags(io, options, { imported: written, below: [], around: {} })
  const { isOld } = runningSide

  // Decide the chart versions, the release name and the host cluster.
  const versions = {
    ...options,
    ...(isOld && { fromChart: firstCurrentMinor }),
    // A version in the file is more specific than that of the team.
    chart: explicitOptions.chart ?? getSupportedVersion(wanted) ?? options.chart,
  }
  const [now, next] = await loadSideCharts(versions, running, wanted)
  const release = resolveRelease(options, running, wanted)
  const facts = await openHostFacts(io, options.cluster, [...(options.from ?? []), ...(options.to ?? [])])
  const { cluster, host = null } = readReleaseContext(
    { ...options, upgrade: true },
    { version: next, release },
    facts,
  )
  const runningWithInstaller = {
    ...running,
    wrapper: running.wrapper ?? wanted.wrapper,
    installer: chooseInstaller(options.installer, running.installer),
  }
  const previous = buildPreviousRelease(
    runningWithInstaller,
    now.catalog.minor,
    release,
    team?.cluster?.installer,
  )
  const change = { cluster: { ...cluster, previous }, release, overrides: wanted.values }
  const config = { ...defaultConfig, cluster, host, release }

  // Render the running side, which its own chart must accept.
  // Both sides run in the same way, also if only one of their files shows it.
  const deploymentMode = resolveDeploymentMode(change) ?? undefined
  const render = (version: LoadedChart, overrides: JsonObject): RenderedRelease => ({
    ...renderReleaseWithExactChart(config, version, overrides, nativeCodec),
    deploymentMode,
  })
  const from = { ...render(now, running.values), created: options.created ?? null }
  if (from.rejections.length > 0) {
    io.err(explainRejectedRunningFile((options.from ?? []).map(getInputName).join(', '), from))
    for (const note of describeHeaderVersions(headerVersions)) io.err(`${note}\n`)
    return null
  }
  return {
    options,
    team,
    running,
    isOld,
    written,
    wanted,
    charts: { now, next },
    config,
    installer: resolveInstaller(change),
    from,
    render,
    missing: [
      ...listMissingValues('--from', running),
      ...listMissingValues('--to', { ...written, ...wanted }),
    ],
    support: getSupportStatus(next.catalog.minor, {
      today: createNodeEnvironment().today ?? supportFactsDate,
      hasPlatform: wanted.kind === 'platform',
    }),
    assumed: listAssumedFacts(versions, running, wanted),
    headerVersions,
  }
}

/**
 * Returns a note for each set of values that a side only refers to. The change may then have more effects
 * than the plan finds.
 */
function listMissingValues(option: string, { notes, sources, values }: PlanSide): readonly string[] {
  // An import note `isOpen` if whole sets of values are missing, such as a referenced ConfigMap.
  const messages = notes.filter(({ isOpen }) => isOpen).map(({ message }) => message)
  for (const { name, text } of sources) {
    const settings = readPrivateSettingPaths(text, values).map(formatPath).join(', ')
    if (settings !== '')
      messages.push(
        `A comment in ${name} says that a second file sets ${settings}. Add it with another ${option}.`,
      )
  }
  return messages.map((message) => `${option}: ${message}`)
}

/** Says that the running chart would reject the file, so a comparison with it would be wrong. */
function explainRejectedRunningFile(file: string, { catalog, rejections }: RenderedRelease): string {
  const reasons = rejections.map(({ path = [], message }) =>
    message.includes(formatPath(path)) ? `  ${message}` : `  ${formatPath(path)}: ${message}`,
  )
  return `${file} is not what runs: chart ${catalog.chartVersion} rejects it.\n${reasons.join('\n')}\nUse the output of "helm get values" for --from, or set its version with --from-chart.\n`
}
