import { dirname } from 'node:path'
import { isPrivateFile, getInstallerOperations } from '../../core/exchange/installers/index.ts'
import { loadIntermediateVersions } from '../../core/chart/load-version.ts'
import {
  migrateRunningOverrides,
  type ChangedValueRow,
  type ChangeEffect,
  compareValues,
  sumEffectsOfUpgradePath,
  namespacePrunedEffect,
  buildChangeRows,
  listSkippedMinorEffects,
  type RenderedRelease,
  type ValueChange,
} from '../../core/cluster/changes/index.ts'
import { isSameJson, type JsonObject } from '../../core/index.ts'
import { type InputFiles, type NewWarning, type Plan, buildPlan } from '../../core/operate/plan/plan.ts'
import {
  type ChangedFile,
  compareInstallers,
  findImportedDefinition,
  getAppliedValues,
  type InstallerReport,
  isHarmful,
  listInstallerFieldEffects,
  type PlannedChange,
  type ReleaseVersion,
  listPrunableNamespaces,
} from '../../repositories/index.ts'
import { nodeJsEncodings, createCliEnvironment } from '../command.ts'
import { createTeamCheck } from '../lint/check-values.ts'
import type { LoadedChange } from './load-change.ts'
import { describeSavingFiles } from './save-files.ts'
import type { InstallerDetails } from '../../core/config.ts'
import type { PathOrText } from '../read-input.ts'
import { getInputName } from '../read-input.ts'

// Plans one change for `plan --from FILE --to FILE`: asks the core for its effects and steps.
//
// A `LoadedChange` has three versions of the release. `running` is the `--from` side. `written` is the `--to`
// side as its files have it, and `wanted` is that side with `--set` applied.

interface PlannedState {
  readonly plan: Plan
  readonly to: RenderedRelease
  /** What must change in the new values before their chart accepts them. */
  readonly moved: readonly ValueChange[]
  readonly report: InstallerReport
}

/**
 * The path of the `--from` or `--to` file, if the plan's commands can pass it to the installer unchanged: a
 * values file for Helm, or the tool's own file, such as a HelmRelease for Flux.
 */
function findUsableFile(
  inputs: readonly PathOrText[] = [],
  {
    installer,
    isValuesFile,
    wrapperKey,
    convertedFromDistro,
    syntaxDefects,
  }: LoadedChange['newSideAsWritten'],
  { tool, isRendered }: InstallerDetails,
): string | undefined {
  const [input] = inputs
  // Helm cannot take a file with the format before 0.20 (`converted`), or one with defects (`damage`).
  const isValues =
    (isValuesFile || wrapperKey !== undefined) &&
    !installer &&
    convertedFromDistro === null &&
    syntaxDefects.length === 0
  const suitsInstaller = getInstallerOperations({ tool, isRendered }).takesValuesFile
    ? isValues
    : installer !== null
  return suitsInstaller && inputs.length === 1 && typeof input === 'string' && input !== '-'
    ? input
    : undefined
}

/**
 * The second `--to` file, if it is the private file in which the wizard's download keeps its secrets. The
 * commands pass it after the first file, so that no step copies the secrets anywhere else.
 */
function findPrivateFile({ options: { to = [] }, installer }: LoadedChange): string | undefined {
  const [, second] = to
  const isPair = to.length === 2 && typeof second === 'string' && isPrivateFile(second.replaceAll('\\', '/'))
  return isPair && getInstallerOperations(installer).takesValuesFile ? second : undefined
}

function listInputFiles(change: LoadedChange): InputFiles {
  const { options, runningSide, newSideAsWritten, newSideWithSetFlags, installer } = change
  const all = [options.from, options.to, options.cluster, options.config].flat()
  // If `--set` changes the values, the `--to` file is incomplete, and the commands cannot use it.
  const isNewFileComplete =
    !getInstallerOperations(installer).takesValuesFile ||
    isSameJson(newSideAsWritten.values, newSideWithSetFlags.values)
  const [first] = options.to ?? []
  const secrets = findPrivateFile(change)
  const isPair = secrets !== undefined && typeof first === 'string' && first !== '-'
  const newFile = isPair ? first : findUsableFile(options.to, newSideAsWritten, installer)
  return {
    secretValuesFile: secrets,
    allFileNames: all.filter((input) => typeof input === 'string'),
    runningStateFile: findUsableFile(options.from, runningSide, installer),
    newStateFile: isNewFileComplete ? newFile : undefined,
  }
}

/** Returns the folder of a wrapper chart, if all values files are beside the same Chart.yaml. */
function findChartFolder({ runningSide, newSideAsWritten }: LoadedChange): string | undefined {
  // `chart.why` names the place from which the chart version was read.
  const wrapperSides = [runningSide, newSideAsWritten].filter(
    ({ declaredChart }) => declaredChart?.versionSource === 'Chart.yaml',
  )
  const folders = [...new Set(wrapperSides.map(({ sources }) => dirname(sources.at(-1)?.name ?? '')))]
  return folders.length === 1 ? folders[0] : undefined
}

/**
 * Reports `namespacePrunedEffect` if the running Flux files have a prunable Namespace for the release, and
 * the new files do not have it.
 */
function findNamespaceLoss({ runningSide, newSideAsWritten, config }: LoadedChange): readonly ChangeEffect[] {
  if (runningSide.kind !== 'flux' || newSideAsWritten.kind !== 'flux') return []
  const [before, after] = [runningSide, newSideAsWritten].map(({ sources }) =>
    listPrunableNamespaces(sources.map(({ text }) => text)).get(config.release.namespace),
  )
  // The lookup gives undefined if the files do not have the Namespace.
  return before === true && after === undefined ? [namespacePrunedEffect] : []
}

/**
 * Returns the installer, version and values of both sides. A version counts as missing only if its side has
 * an installer that could set it.
 */
function describeSides({
  runningSide,
  newSideAsWritten,
  newSideWithSetFlags,
  charts,
}: LoadedChange): readonly [ReleaseVersion, ReleaseVersion] {
  const definition = findImportedDefinition(newSideAsWritten, newSideAsWritten.sources)
  const isVersionMissing =
    definition !== null &&
    newSideAsWritten.exactChartVersion === null &&
    newSideAsWritten.declaredChart === null &&
    runningSide.exactChartVersion !== null
  return [
    {
      definition: findImportedDefinition(runningSide, runningSide.sources),
      version: charts.runningChart.catalog.chartVersion,
      values: runningSide.values,
    },
    {
      definition,
      version: isVersionMissing ? null : charts.newChart.catalog.chartVersion,
      values: newSideWithSetFlags.values,
    },
  ]
}

const defaultTimeoutMinutes = 10

/** Plans the steps from the running state to the new one, through all chart versions between them. */
export async function planUpgrade(change: LoadedChange): Promise<PlannedState> {
  const { runningSide, newSideAsWritten, newSideWithSetFlags, config, installer, renderedRunningSide, team } =
    change
  const { runningChart, newChart } = change.charts
  const sides = describeSides(change)
  const report = compareInstallers(...sides)
  const { to, moved } = renderNewValues(change, getAppliedValues(...sides))
  const between = await loadIntermediateVersions(runningChart.catalog.minor, newChart.catalog.minor)
  const teams = {
    running: createTeamCheck(runningSide, { files: runningSide.sources, team }),
    wanted: createTeamCheck(newSideWithSetFlags, { files: newSideAsWritten.sources, team }),
  }
  const plan = buildPlan({
    config,
    runningRelease: renderedRunningSide,
    newRelease: to,
    chart:
      runningChart.catalog.minor === newChart.catalog.minor
        ? newChart
        : { ...newChart, runningChart: runningChart, intermediateCharts: between },
    codec: nodeJsEncodings,
    getLintEnvironment: (state) => ({
      ...createCliEnvironment(),
      team:
        state !== renderedRunningSide && state.catalog.minor === to.catalog.minor
          ? teams.wanted
          : teams.running,
    }),
    installer: {
      ...installer,
      chartFolder: findChartFolder(change),
      isAutomatic: installer.isAutomatic ?? newSideAsWritten.installer?.isAutomatic,
      timeoutMinutes: Math.max(
        installer.timeoutMinutes ?? defaultTimeoutMinutes,
        newSideAsWritten.installer?.timeoutMinutes ?? defaultTimeoutMinutes,
      ),
      ...(newSideAsWritten.hasUnknownInputs && { areInputsKnown: false }),
      // A supported minor version (`chart`) without an exact `version` means that the file has a range.
      ...(newSideAsWritten.installer &&
        newSideAsWritten.declaredChart &&
        newSideAsWritten.exactChartVersion === null && { hasVersionRange: true }),
    },
    files: listInputFiles(change),
    assumedReleaseFields: change.assumed.filter((part) => part !== 'version'),
    hasLegacyValuesFormat: change.hasLegacyRunningValues,
    hasInstallerFile: runningSide.installer !== null && runningSide.file !== null,
    migrationMessages: moved.map(({ words }) => words),
    buildSaveFilesBlocks: describeSavingFiles,
    harmfulFileEffects: [
      ...findNamespaceLoss(change),
      ...listInstallerFieldEffects(report).filter(({ severity }) => severity === 'error'),
    ],
  })
  return { plan, to, moved, report }
}

/**
 * The effects and steps of a change that keeps the release's identity. For other changes, see
 * `ReleaseReplacement`.
 */
export interface ChangeDetails
  extends PlannedChange, Pick<LoadedChange, 'newChartSupport' | 'assumed' | 'versionsFromComments'> {
  readonly kind: 'change'
  readonly rows: readonly ChangedValueRow[]
  readonly warnings: readonly NewWarning[]
  /** The file before and after the change; null unless both sides have a file, of the same kind. */
  readonly file: ChangedFile | null
  /** The change causes damage, or something rejects it. */
  readonly isRejected: boolean
}

export async function evaluateChange(change: LoadedChange): Promise<ChangeDetails> {
  const { config, renderedRunningSide, newChartSupport, missing, assumed, versionsFromComments } = change
  const { plan, to, moved, report } = await planUpgrade(change)
  const { errors, warnings } = plan.findings
  const invalidPaths = errors.flatMap(({ paths }) => paths.slice(0, 1))
  const effects = [
    ...findNamespaceLoss(change),
    ...sumEffectsOfUpgradePath(renderedRunningSide, plan.intermediateUpgrades, to, invalidPaths),
    ...listSkippedMinorEffects(renderedRunningSide, to),
  ]
  return {
    kind: 'change',
    name: config.release.name,
    from: renderedRunningSide,
    to,
    effects,
    rows: buildChangeRows(renderedRunningSide, to, effects),
    plan,
    newChartSupport,
    missing,
    installer: report,
    assumed,
    versionsFromComments,
    warnings,
    file: getChangedFile(change),
    isRejected:
      moved.length > 0 ||
      report.changes.some(isHarmful) ||
      plan.steps.some(({ id }) => id === 'fix-running') ||
      effects.some(({ severity }) => severity === 'error'),
  }
}

const getChangedFile = ({ options, runningSide, newSideWithSetFlags }: LoadedChange): ChangedFile | null =>
  runningSide.file === null ||
  newSideWithSetFlags.file === null ||
  runningSide.kind !== newSideWithSetFlags.kind
    ? null
    : { name: getInputName(options.to?.[0] ?? ''), before: runningSide.file, after: newSideWithSetFlags.file }

/**
 * Renders the new values. If their chart rejects them, but accepts them once settings of an older chart are
 * migrated, the plan continues with the migrated values, and `moved` lists the differences.
 */
function renderNewValues(
  { charts, render }: LoadedChange,
  values: JsonObject,
): Pick<PlannedState, 'to' | 'moved'> {
  const to = render(charts.newChart, values)
  if (to.helmRejections.length === 0) return { to, moved: [] }
  const next = render(charts.newChart, migrateRunningOverrides(to.overrides, to.catalog).values)
  return next.helmRejections.length === 0
    ? { to: next, moved: compareValues(to.overrides, next.overrides) }
    : { to, moved: [] }
}
