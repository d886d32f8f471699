import {
  compareMinors,
  defaultConfig,
  isLaterPatch,
  type LoadedChart,
  parsePatchNumber,
} from '../../core/index.ts'
import {
  dropHeaderVersion,
  getHeaderVersion,
  type ImportedRelease,
  isHeaderBehind,
  importFilesAsRelease,
} from '../../core/exchange/import/index.ts'
import { type ReadingIo } from '../command.ts'
import { addDependencyVersions } from '../read-files.ts'
import { UsageError } from '../usage-error.ts'
import type { ChangeInput } from './options.ts'
import type { Release } from '../../core/config.ts'
import type { PathOrText, NamedText } from '../read-input.ts'
import { readPathOrText } from '../read-input.ts'
import { loadBuiltInChartOrThrow } from '../built-in-charts.ts'
import { reportAndUnwrapImport } from '../print-remarks.ts'

// A change has two sides: what runs now (`--from`), and what should run (`--to`). This module reads each
// side, and decides its chart version.

/** The oldest chart with today's values format. */
export const firstCurrentMinor = '0.20'

/** Checks for a chart version from 0.0 to 0.19. */
const isLegacyVersion = (version: string | null): boolean => /^v?0\.1?\d(?:\.|$)/.test(version ?? '')

/** `v0.24.1` becomes `0.24`. Any other text stays as it is. */
const toMinor = (version: string): string => /^v?(0\.\d+)/.exec(version)?.[1] ?? version

/**
 * Reads the `--from` side. `isOld`: it is for a chart before 0.20, so its values are converted for
 * `firstCurrentMinor`.
 */
export async function readRunningSide(
  io: ReadingIo,
  options: ChangeInput,
): Promise<{ readonly isOld: boolean; readonly running: PlanSide } | null> {
  const chart = options.fromChart ?? null
  const conversionMinor = chart === null || isLegacyVersion(chart) ? firstCurrentMinor : toMinor(chart)
  const running = await readSide(io, '--from', options.from, conversionMinor)
  if (!running) return null
  // `converted` is set if the values themselves had the format before 0.20.
  const isOld =
    isLegacyVersion(chart ?? running.exactChartVersion) ||
    (chart === null && running.convertedFromDistro !== null)
  return { isOld, running }
}

/** The chart versions of a plan that header comments have decided. */
export type HeaderVersions = Readonly<{ from?: string; to?: string }>

/**
 * A values file from the wizard has its version and names in a header comment. This drops them if an option
 * says otherwise. The header of the new file asks for an upgrade only if it has changed, and never for a
 * downgrade. `written` in the result is the `--to` side.
 * @param options with the defaults of the team
 */
export function resolveHeaders(
  options: ChangeInput,
  from: PlanSide,
  to: PlanSide,
): { readonly running: PlanSide; readonly written: PlanSide; readonly headerVersions: HeaderVersions } {
  const { fromChart, chart, name = from.release.name, namespace = from.release.namespace } = options
  const hasHeaderNames = from.kind === 'values' && from.installer === null
  const withOptionNames = hasHeaderNames
    ? { ...from, release: { ...(name && { name }), ...(namespace && { namespace }) } }
    : from
  const running = fromChart === undefined ? withOptionNames : dropHeaderVersion(withOptionNames)
  const runningVersion = fromChart ?? running.exactChartVersion ?? running.declaredChart?.minor
  const isIgnored =
    chart !== undefined ||
    getHeaderVersion(to) === getHeaderVersion(from) ||
    (runningVersion !== undefined && isHeaderBehind(to, runningVersion))
  const newSide = isIgnored ? dropHeaderVersion(to) : to
  const [fromHeader, toHeader] = [getHeaderVersion(running), getHeaderVersion(newSide)]
  return {
    running,
    written: newSide,
    headerVersions: { ...(fromHeader && { from: fromHeader }), ...(toHeader && { to: toHeader }) },
  }
}

/** Says which versions are taken from header comments, each with the option that sets it. */
export const describeHeaderVersions = ({ from, to }: HeaderVersions): readonly string[] => [
  ...(from
    ? [
        `The running version ${from} is taken from the header comment, which may be outdated. This plan is wrong for any other. Set it with --from-chart.`,
      ]
    : []),
  ...(to
    ? [`The new version ${to} is taken from the header comment of the new file. Set another with --chart.`]
    : []),
]

/** One side of the change (`--from` or `--to`), with its files. */
export type PlanSide = ImportedRelease & { readonly sources: readonly NamedText[] }

/**
 * Reads one side of the change; null if it has no values, with the reason as a note.
 * @param conversionMinor the chart minor version for values in the format before 0.20; the latest possible
 *   one if not given
 */
export async function readSide(
  io: ReadingIo,
  option: string,
  files: readonly PathOrText[] | undefined,
  conversionMinor?: string,
): Promise<PlanSide | null> {
  if (!files) throw new UsageError(`${option} is missing`)
  const sources: NamedText[] = []
  for (const file of files) sources.push(await readPathOrText(io, file))
  const imported = await importFilesAsRelease(await addDependencyVersions(io, sources), {})
  const isOld = imported.ok && imported.convertedFromDistro !== null && conversionMinor !== undefined
  const accepted = reportAndUnwrapImport(
    io,
    sources,
    isOld ? await importFilesAsRelease(sources, { chart: conversionMinor }) : imported,
  )
  // `file` is the text that the release is installed from. With plain Helm, that is the values file itself.
  const file = accepted?.isValuesFile ? (sources[0]?.text ?? null) : (accepted?.file ?? null)
  return accepted && { ...accepted, file, sources }
}

/**
 * The version of each side comes from its option, else from its file, else from the other side. Without any,
 * it is the newest one with all settings of the side.
 */
export async function loadSideCharts(
  options: Pick<ChangeInput, 'fromChart'> & { readonly chart?: string | undefined },
  running: ImportedRelease,
  wanted: ImportedRelease,
): Promise<readonly [LoadedChart, LoadedChart]> {
  const statedFrom = options.fromChart ?? getSupportedVersion(running)
  const statedTo = options.chart ?? getSupportedVersion(wanted)
  // A side's `target` is the newest minor version that has all of its settings.
  const newest = wanted.targetMinor
  const fallbackFrom = compareMinors(running.targetMinor, newest) < 0 ? running.targetMinor : newest
  const newVersion = statedTo ?? statedFrom ?? newest
  const now = await loadBuiltInChartOrThrow(statedFrom ?? statedTo ?? fallbackFrom)
  const next = await loadBuiltInChartOrThrow(newVersion)
  // A bare "0.36" means the patch release that our templates come from. If a later one is running, keep it
  // instead of downgrading.
  const isAhead =
    parsePatchNumber(newVersion) === null && isLaterPatch(now.catalog.chartVersion, next.catalog.chartVersion)
  return [now, isAhead ? now : next]
}

/** The chart version in a file; undefined if there is none, or if it is not supported. */
export const getSupportedVersion = ({
  exactChartVersion,
  declaredChart,
}: ImportedRelease): string | undefined =>
  declaredChart ? (exactChartVersion ?? declaredChart.minor) : undefined

/** A fact about the running release that neither the files nor the options give. */
export type Assumed = 'version' | 'name' | 'namespace'

/**
 * Lists the facts that must be assumed. The new file can supply the name and namespace, which stay the same,
 * but not the running version.
 */
export const listAssumedFacts = (
  options: Pick<ChangeInput, 'fromChart' | 'name' | 'namespace'>,
  running: ImportedRelease,
  wanted: ImportedRelease,
): readonly Assumed[] => [
  ...((options.fromChart ?? getSupportedVersion(running)) === undefined ? ['version' as const] : []),
  ...(['name', 'namespace'] as const).filter(
    (part) => (options[part] ?? running.release[part] ?? wanted.release[part]) === undefined,
  ),
]

export const resolveRelease = (
  options: ChangeInput,
  running: ImportedRelease,
  wanted: ImportedRelease,
): Release => ({
  name: options.name ?? running.release.name ?? wanted.release.name ?? defaultConfig.release.name,
  namespace:
    options.namespace ??
    running.release.namespace ??
    wanted.release.namespace ??
    defaultConfig.release.namespace,
  isUpgrade: true,
})
