import {
  chartMinorsNewestStableFirst,
  type LoadedChart,
  parseMinorNumber,
  chartMinorsNewestFirst,
} from '../core/index.ts'
import type { OpenedChartPackage } from '../core/chart/package/open-package.ts'
import { type ReadingIo } from './command.ts'
import { getErrorMessage, UsageError } from './usage-error.ts'
import { loadBuiltInChartOrThrow } from './built-in-charts.ts'

// Resolves the option `--chart`, which is either a built-in version or the path of the user's own chart.

/** Loads the code for the user's own charts on demand, because few runs need the template interpreter. */
export const importPackageSupport = () => import('../core/chart/package/open-package.ts')

interface SelectedChart {
  readonly version: LoadedChart
  /** The same chart again if it is the user's own package; null for a built-in version. */
  readonly own: OpenedChartPackage | null
}

/** A path contains a slash or backslash, ends in `.tgz`, or is `.` or `..`. */
const isChartPath = (text: string): boolean => /[/\\]|\.tgz$|^\.+$/.test(text)
const versionOnlyMessage = 'chart must be a version, not a file'

/**
 * Rejects a path where only a version is allowed, for callers that have no files and do not use `loadChart`.
 * @throws UsageError
 */
export function rejectChartPath(text = ''): void {
  if (isChartPath(text)) throw new UsageError(versionOnlyMessage)
}

/**
 * Loads the chart for `--chart`: a version, or a path if `io` can read charts. @throws UsageError if there is
 * no such chart
 */
export async function loadChart(io: Pick<ReadingIo, 'readChart'>, text: string): Promise<SelectedChart> {
  if (isChartPath(text)) {
    const userChart = await openUserChart(io, text)
    return { version: userChart, own: userChart }
  }
  return { version: await loadBuiltInChartOrThrow(text), own: null }
}

async function openUserChart(io: Pick<ReadingIo, 'readChart'>, path: string): Promise<OpenedChartPackage> {
  if (!io.readChart) throw new UsageError(versionOnlyMessage)
  const { openChartPackage } = await importPackageSupport()
  try {
    const acceptsAnyChart = false
    return await openChartPackage(await io.readChart(path), Date.now(), { acceptsAnyChart })
  } catch (error) {
    throw new UsageError(`${path}: ${getErrorMessage(error)}`, { cause: error })
  }
}

/** Returns the minor version of a chart if it is built in, and otherwise the newest released one. */
export function findNearestMinor({ catalog }: LoadedChart): string | undefined {
  const minor = `0.${parseMinorNumber(catalog.minor)}`
  return chartMinorsNewestFirst.includes(minor) ? minor : chartMinorsNewestStableFirst[0]
}
