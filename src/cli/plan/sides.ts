import {
  compareMinors,
  defaultConfig,
  isLaterPatchOfSameMinor,
  type LoadedChart,
  parsePatchNumber,
  type Release,
} from '../../core/index.ts'
import { type ImportedRelease, importFilesAsRelease } from '../../core/exchange/import/index.ts'
import { type NamedText, type PathOrText, type ReadingIo } from '../command.ts'
import { addDependencyVersions } from '../read-files.ts'
import { UsageError } from '../usage-error.ts'
import type { PlanChangeOptions } from './options.ts'
import { readPathOrText } from '../read-input.ts'
import { loadBuiltInChartOrThrow } from '../built-in-charts.ts'
import { reportAndUnwrapImport } from '../print-remarks.ts'

// A change has two sides: the running side (`--from`) and the new side (`--to`). This file reads each side,
// and decides the chart versions and the names of the release.

/**
 * One side of the change, with the files that it was read from. Its field `file` is the text of the file that
 * installs the release.
 */
export type PlanSide = ImportedRelease & { readonly sources: readonly NamedText[] }

/** A fact about the running release that neither the files nor the options give. */
export type AssumedReleaseFact = 'version' | 'name' | 'namespace'

/** Charts before this one are called legacy. Their values have another format, and must be converted. */
export const oldestNonLegacyMinor = '0.20'

/** Matches the chart versions from 0.0 to 0.19, such as `0.9` and `v0.19.7`. */
const legacyVersionPattern = /^v?0\.1?\d(?:\.|$)/

/** Matches `v0.24.1`, in which the minor version is `0.24`. */
const chartVersionPattern = /^v?(?<minor>0\.\d+)/

/** Reads the files of `--from`. Returns null if they cannot be imported; the reason has then been printed. */
export async function readRunningSide(
  io: ReadingIo,
  options: PlanChangeOptions,
): Promise<{ readonly runningSide: PlanSide; readonly hasLegacyValues: boolean } | null> {
  const optionVersion = options.fromChart ?? null
  const runningSide = await readSide(io, '--from', options.from, chooseConversionMinor(optionVersion))
  if (!runningSide) return null
  if (optionVersion !== null) return { runningSide, hasLegacyValues: isLegacyVersion(optionVersion) }
  const wasConvertedFromLegacyFormat = runningSide.convertedFromDistro !== null
  const hasLegacyValues = isLegacyVersion(runningSide.exactChartVersion) || wasConvertedFromLegacyFormat
  return { runningSide, hasLegacyValues }
}

function isLegacyVersion(chartVersion: string | null): boolean {
  return legacyVersionPattern.test(chartVersion ?? '')
}

/** Chooses the chart minor version that legacy values of the running side are converted to. */
function chooseConversionMinor(runningVersion: string | null): string {
  if (runningVersion === null || isLegacyVersion(runningVersion)) return oldestNonLegacyMinor
  return chartVersionPattern.exec(runningVersion)?.groups?.['minor'] ?? runningVersion
}

/**
 * Reads one side of the change. Returns null if it cannot be imported; the reason has then been printed.
 * @param conversionMinor the chart minor version that legacy values are converted to; by default the latest
 *   possible one
 */
export async function readSide(
  io: ReadingIo,
  optionName: string,
  files: readonly PathOrText[] | undefined,
  conversionMinor?: string,
): Promise<PlanSide | null> {
  if (!files) throw new UsageError(`${optionName} is missing`)
  const sources: NamedText[] = []
  for (const file of files) sources.push(await readPathOrText(io, file))

  let importResult = await importFilesAsRelease(await addDependencyVersions(io, sources), {})
  const wasConvertedFromLegacyFormat = importResult.ok && importResult.convertedFromDistro !== null
  if (wasConvertedFromLegacyFormat && conversionMinor !== undefined) {
    // Only the first import shows whether the values are legacy. They are now converted for the requested
    // minor version.
    importResult = await importFilesAsRelease(sources, { chart: conversionMinor })
  }
  const release = reportAndUnwrapImport(io, sources, importResult)
  if (!release) return null
  // With plain Helm, the file that installs the release is the values file itself.
  const installerFileText = release.isValuesFile ? sources[0]?.text : release.file
  return { ...release, file: installerFileText ?? null, sources }
}

/**
 * Loads the chart of each side. Its version comes from the side's option, else from its file, else from the
 * other side. If none of these gives one, it is the newest version that has all the settings.
 */
export async function loadSideCharts(
  options: Pick<PlanChangeOptions, 'fromChart'> & { readonly chart?: string | undefined },
  runningSide: ImportedRelease,
  newSide: ImportedRelease,
): Promise<{ readonly runningChart: LoadedChart; readonly newChart: LoadedChart }> {
  const statedRunningVersion = options.fromChart ?? getSupportedVersion(runningSide)
  const statedNewVersion = options.chart ?? getSupportedVersion(newSide)
  const runningVersion =
    statedRunningVersion ?? statedNewVersion ?? pickOlderMinor(runningSide.targetMinor, newSide.targetMinor)
  const newVersion = statedNewVersion ?? statedRunningVersion ?? newSide.targetMinor
  const runningChart = await loadBuiltInChartOrThrow(runningVersion)
  const newChart = await loadBuiltInChartOrThrow(newVersion)

  // A bare "0.36" means the patch version that our templates come from. If a later one is running, keep it
  // instead of downgrading.
  const isBareMinor = parsePatchNumber(newVersion) === null
  const wouldDowngradePatch =
    isBareMinor && isLaterPatchOfSameMinor(runningChart.catalog.chartVersion, newChart.catalog.chartVersion)
  return { runningChart, newChart: wouldDowngradePatch ? runningChart : newChart }
}

function pickOlderMinor(firstMinor: string, secondMinor: string): string {
  return compareMinors(firstMinor, secondMinor) < 0 ? firstMinor : secondMinor
}

/** Returns the chart version that a file states, or undefined if it states none that we support. */
export function getSupportedVersion({
  exactChartVersion,
  declaredChart,
}: ImportedRelease): string | undefined {
  // The importer leaves `declaredChart` null for an unsupported version, even if `exactChartVersion` is set.
  if (!declaredChart) return undefined
  return exactChartVersion ?? declaredChart.minor
}

/** The new file can supply the name and the namespace, which stay the same, but not the running version. */
export function listAssumedFacts(
  options: Pick<PlanChangeOptions, 'fromChart' | 'name' | 'namespace'>,
  runningSide: ImportedRelease,
  newSide: ImportedRelease,
): readonly AssumedReleaseFact[] {
  const assumedFacts: AssumedReleaseFact[] = []
  const runningVersion = options.fromChart ?? getSupportedVersion(runningSide)
  if (runningVersion === undefined) assumedFacts.push('version')
  for (const field of ['name', 'namespace'] as const) {
    const statedValue = options[field] ?? runningSide.release[field] ?? newSide.release[field]
    if (statedValue === undefined) assumedFacts.push(field)
  }
  return assumedFacts
}

/** Takes the name and the namespace from the options, else from a side, else from the defaults. */
export function resolveRelease(
  options: PlanChangeOptions,
  runningSide: ImportedRelease,
  newSide: ImportedRelease,
): Release {
  const resolveField = (field: 'name' | 'namespace'): string =>
    options[field] ?? runningSide.release[field] ?? newSide.release[field] ?? defaultConfig.release[field]
  return { name: resolveField('name'), namespace: resolveField('namespace'), isUpgrade: true }
}
