import { buildPreviousRelease, type RenderedRelease } from '../../core/cluster/changes/index.ts'
import type { TeamConfig } from '../../core/checks/team/index.ts'
import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  defaultConfig,
  resolveDeploymentMode,
  formatPath,
  resolveInstaller,
  type JsonObject,
  type LoadedChart,
  listPathsLeftInSecretsFile,
  type SupportStatus,
  supportFactsDate,
  getSupportStatus,
  type InstallerDetails,
  type Config,
} from '../../core/index.ts'
import { renderReleaseWithGivenPatchVersion } from '../../core/operate/plan/plan.ts'
import { type ReadingIo, nodeJsEncodings, createCliDeriveOptions } from '../command.ts'
import { loadHostFactsAndPrintSummary } from '../host-files.ts'
import { chooseInstaller } from '../load-release.ts'
import { applyHelmSetOptions } from '../set-values.ts'
import { loadTeamFile } from '../team-file.ts'
import { type PlanChangeOptions, normaliseChartOptions } from './options.ts'
import {
  type AssumedReleaseFact,
  listAssumedFacts,
  loadSideCharts,
  oldestNonLegacyMinor,
  getSupportedVersion,
  resolveRelease,
  type PlanSide,
  readRunningSide,
  readSide,
} from './sides.ts'
import { getInputName } from '../read-input.ts'
import { buildConfigWithoutValues } from '../lint/config-without-values.ts'
import { addTeamDefaults } from '../team-options.ts'
import {
  dropOverruledHeaderComments,
  type VersionsFromComments,
  describeVersionsFromComments,
} from './header-comments.ts'

// Loads the two sides of `plan --from FILE --to FILE`. The running side is read from `--from`, and the new
// side from `--to`. The steps are:
// 1. Complete the options with the defaults in the team's file.
// 2. Read the files of both sides.
// 3. Load the chart of each side.
// 4. Decide the release name, the host cluster and the installer.
// 5. Render the running side, which its chart must accept.

interface ChangeCharts {
  readonly runningChart: LoadedChart
  readonly newChart: LoadedChart
}

/** Both sides of a change, with their charts and host cluster. */
export interface LoadedChange {
  /** The options of the command line, completed by the defaults in the team's file. */
  readonly options: PlanChangeOptions
  readonly team: TeamConfig | null
  readonly runningSide: PlanSide
  /** The running values have the format before 0.20. */
  readonly hasLegacyRunningValues: boolean
  /** The new side exactly as its files have it. `sources` has the names and texts of those files. */
  readonly newSideAsWritten: PlanSide
  /** The new side with `--set` applied to its values. It has no `sources`. */
  readonly newSideWithSetFlags: ImportedRelease
  readonly charts: ChangeCharts
  /** The release name and the host cluster, in the form that the core takes. */
  readonly config: Config
  readonly installer: InstallerDetails
  /** The running side, rendered. */
  readonly runningRelease: RenderedRelease
  /** Renders values for this release and host cluster. */
  readonly render: (chart: LoadedChart, overrides: JsonObject) => RenderedRelease
  /** Notes about values that a file refers to but does not contain, such as those in a ConfigMap. */
  readonly unreadableValuesNotes: readonly string[]
  /** Support of the target version; null if its dates are unknown. */
  readonly newChartSupport: SupportStatus | null
  /** The facts about the running release that neither the files nor the options give. */
  readonly assumed: readonly AssumedReleaseFact[]
  /** The chart versions that comments at the top of the files state. */
  readonly versionsFromComments: VersionsFromComments
}

/** What the files of both sides contain. */
type ChangeSides = Pick<
  LoadedChange,
  | 'runningSide'
  | 'hasLegacyRunningValues'
  | 'newSideAsWritten'
  | 'newSideWithSetFlags'
  | 'versionsFromComments'
>

/** What the files and options say about where and how the release runs. */
type ReleaseEnvironment = Pick<LoadedChange, 'config' | 'installer' | 'render'>

/**
 * Reads the inputs of a plan. If they cannot be compared, prints the reason and returns null.
 * @throws UsageError
 */
export async function loadChange(io: ReadingIo, input: PlanChangeOptions): Promise<LoadedChange | null> {
  const { options, team, explicitChart } = await completeOptions(io, input)
  const sides = await readSides(io, options)
  if (!sides) return null

  const chartVersions = decideChartVersions(sides, { explicitChart, defaultChart: options.chart })
  const { runningChart, newChart } = await loadSideCharts(
    { ...options, ...chartVersions },
    sides.runningSide,
    sides.newSideWithSetFlags,
  )
  const charts: ChangeCharts = { runningChart, newChart }

  const environment = await loadReleaseEnvironment(io, options, { sides, charts, team })

  const runningRelease = {
    ...environment.render(runningChart, sides.runningSide.values),
    // `--created` is the chart version with which the release was first installed.
    firstInstalledMinor: options.created ?? null,
  }
  if (runningRelease.helmRejections.length > 0) {
    const fileNames = (options.from ?? []).map(getInputName).join(', ')
    io.err(explainRejectedRunningFile(fileNames, runningRelease))
    for (const note of describeVersionsFromComments(sides.versionsFromComments)) io.err(`${note}\n`)
    return null
  }
  return {
    options,
    team,
    ...sides,
    charts,
    ...environment,
    runningRelease,
    unreadableValuesNotes: listMissingValuesNotes(sides),
    newChartSupport: getChartSupport(newChart, sides.newSideWithSetFlags),
    assumed: listAssumedFacts({ ...options, ...chartVersions }, sides.runningSide, sides.newSideWithSetFlags),
  }
}

/**
 * Adds the defaults in the team's file to the options. `explicitChart` is the user's own `--chart`, without
 * such a default.
 */
async function completeOptions(io: ReadingIo, input: PlanChangeOptions) {
  const userOptions = await normaliseChartOptions(io, input)
  const firstNewFilePath = userOptions.to?.[0]
  const teamFile = await loadTeamFile(io, userOptions, firstNewFilePath)
  return {
    options: addTeamDefaults(userOptions, 'plan', teamFile),
    team: teamFile?.team ?? null,
    explicitChart: userOptions.chart,
  }
}

/** Returns null if a side cannot be imported; the reason has then been printed. */
async function readSides(io: ReadingIo, options: PlanChangeOptions): Promise<ChangeSides | null> {
  const runningInput = await readRunningSide(io, options)
  if (!runningInput) return null
  const importedNewSide = await readSide(io, '--to', options.to)
  if (!importedNewSide) return null
  // A comment at the top of a file may state its chart version. That version is dropped if a better source
  // gives one.
  const { runningSide, newSide, versionsFromComments } = dropOverruledHeaderComments(
    options,
    runningInput.runningSide,
    importedNewSide,
  )
  // In a plan, `--set` always names paths in the values of vCluster, never in a chart that wraps vCluster.
  const { imported: newSideWithSetFlags } = await applyHelmSetOptions(io, options, {
    imported: newSide,
    vclusterPath: [],
    wrapperValues: {},
  })
  return {
    runningSide,
    hasLegacyRunningValues: runningInput.hasLegacyValues,
    newSideAsWritten: newSide,
    newSideWithSetFlags,
    versionsFromComments,
  }
}

/**
 * Returns the chart version of the new side (`chart`) and, for legacy values, that of the running side
 * (`fromChart`). The keys are those of the options that they replace.
 */
function decideChartVersions(
  sides: ChangeSides,
  { explicitChart, defaultChart }: Readonly<Record<'explicitChart' | 'defaultChart', string | undefined>>,
): Pick<PlanChangeOptions, 'chart' | 'fromChart'> {
  // A version in the new files is more specific than the team's default.
  const chart = explicitChart ?? getSupportedVersion(sides.newSideWithSetFlags) ?? defaultChart
  // Legacy values have the format before 0.20. They are converted for the oldest chart with the current
  // format.
  if (sides.hasLegacyRunningValues) return { fromChart: oldestNonLegacyMinor, chart }
  return { chart }
}

/** Decides the release name, the host cluster and the installer, which both sides share. */
async function loadReleaseEnvironment(
  io: ReadingIo,
  options: PlanChangeOptions,
  {
    sides,
    charts,
    team,
  }: { readonly sides: ChangeSides; readonly charts: ChangeCharts; readonly team: TeamConfig | null },
): Promise<ReleaseEnvironment> {
  const { runningSide, newSideWithSetFlags: newSide } = sides
  const release = resolveRelease(options, runningSide, newSide)
  const valuesFiles = [...(options.from ?? []), ...(options.to ?? [])]
  const hostFacts = await loadHostFactsAndPrintSummary(io, options.cluster, valuesFiles)
  // `cluster` is what the user states about the host cluster, and `host` is what kubectl has reported.
  const { cluster, host = null } = buildConfigWithoutValues(
    { ...options, upgrade: true },
    { chart: charts.newChart, release },
    hostFacts,
  )

  const runningWithInstaller = {
    ...runningSide,
    // A wrapper chart has vCluster as a dependency. Values that were read from the cluster may not reveal the
    // wrapper, while the new files do.
    wrapperKey: runningSide.wrapperKey ?? newSide.wrapperKey,
    installer: chooseInstaller(options.installer, runningSide.installer),
  }
  const previous = buildPreviousRelease(
    runningWithInstaller,
    charts.runningChart.catalog.minor,
    release,
    team?.cluster?.installer,
  )

  // The installer and the deployment mode (Standalone or Docker) hold for both sides, even if only one side
  // shows them. So they are decided from the running release (`previous`) and the new values together.
  const factsOfBothSides = { cluster: { ...cluster, previous }, release, overrides: newSide.values }
  const deploymentMode = resolveDeploymentMode(factsOfBothSides) ?? undefined

  // This config has no values and no `previous` release, so that it can render either side.
  const config = { ...defaultConfig, cluster, host, release }
  const render = (chart: LoadedChart, overrides: JsonObject): RenderedRelease => ({
    ...renderReleaseWithGivenPatchVersion(config, chart, overrides, nodeJsEncodings),
    deploymentMode,
  })
  return { config, installer: resolveInstaller(factsOfBothSides), render }
}

function getChartSupport(chart: LoadedChart, release: ImportedRelease): SupportStatus | null {
  return getSupportStatus(chart.catalog.minor, {
    today: createCliDeriveOptions().today ?? supportFactsDate,
    hasPlatform: release.kind === 'platform',
  })
}

function listMissingValuesNotes(sides: ChangeSides): readonly string[] {
  const newSide = { ...sides.newSideWithSetFlags, sources: sides.newSideAsWritten.sources }
  return [
    ...listMissingValuesNotesOfSide('--from', sides.runningSide),
    ...listMissingValuesNotesOfSide('--to', newSide),
  ]
}

/**
 * Returns a note for each set of values that a side only refers to. The change may then have more effects
 * than the plan finds.
 */
function listMissingValuesNotesOfSide(
  option: string,
  { notes, sources, values }: PlanSide,
): readonly string[] {
  // These notes say that whole sets of values are missing, such as a referenced ConfigMap.
  const missingValuesNotes = notes.filter(({ mayHideAnySetting }) => mayHideAnySetting)
  const messages = missingValuesNotes.map(({ message }) => message)
  for (const { name, text } of sources) {
    const settings = listPathsLeftInSecretsFile(text, values).map(formatPath).join(', ')
    if (settings !== '')
      messages.push(
        `A comment in ${name} says that a second file sets ${settings}. Add it with another ${option}.`,
      )
  }
  return messages.map((message) => `${option}: ${message}`)
}

/** Says that the running chart would reject the file, so a comparison with it would be wrong. */
function explainRejectedRunningFile(file: string, { catalog, helmRejections }: RenderedRelease): string {
  const reasons = helmRejections.map(({ path = [], message }) => {
    const pathText = formatPath(path)
    const needsPathPrefix = pathText !== '' && !message.includes(pathText)
    return needsPathPrefix ? `  ${pathText}: ${message}` : `  ${message}`
  })
  return `${file} is not what runs: chart ${catalog.chartVersion} rejects it.\n${reasons.join('\n')}\nUse the output of "helm get values" for --from, or set its version with --from-chart.\n`
}
