import { toMinor, chartMinorsNewestStableFirst, type LoadedChart } from '../../core/index.ts'
import type { OpenedChartPackage } from '../../core/chart/package/open-package.ts'
import { resolveVersion } from '../../core/chart/releases/resolve-version.ts'
import type { ImportOptions } from '../../import/index.ts'
import { type ReadingIo } from '../command.ts'
import { getErrorMessage, UsageError } from '../usage-error.ts'
import { loadChartVersionOrThrow } from './built-in-charts.ts'

// Resolves the option `--chart`, which is either a version or the path of the user's own chart.

/** Loads the code for the user's own charts on demand, because few runs need the template interpreter. */
export const importPackageSupport = () => import('../../core/chart/package/open-package.ts')

interface SelectedChart {
  readonly chart: LoadedChart
  /**
   * The same object as `chart` if that is the user's own chart, but with the type that has the details of its
   * package. It is null for a built-in chart.
   */
  readonly userChart: OpenedChartPackage | null
}

/** Matches a text with a slash or backslash, the name of an archive, or only dots, such as `..`. */
const chartPathPattern = /[/\\]|\.tgz$|\.tar\.gz$|^\.+$/

const versionOnlyMessage = 'chart must be a version, not a file'

/**
 * Loads the chart for `--chart`. A path is only allowed if `io` can read charts.
 * @throws UsageError if there is no such chart
 */
export async function loadChartOption(
  io: Pick<ReadingIo, 'readChart'>,
  versionOrPath: string,
): Promise<SelectedChart> {
  if (chartPathPattern.test(versionOrPath)) {
    const userChart = await openUserChart(io, versionOrPath)
    return { chart: userChart, userChart }
  }
  return { chart: await loadChartVersionOrThrow(versionOrPath), userChart: null }
}

/**
 * Rejects a path as the value of `--chart`. It is for callers that cannot read files.
 * @throws UsageError if the chart is a path
 */
export function assertNotChartPath(versionOrPath = ''): void {
  if (chartPathPattern.test(versionOrPath)) throw new UsageError(versionOnlyMessage)
}

/** @throws UsageError if the chart cannot be read, or if it neither is nor contains vCluster */
async function openUserChart(
  io: Pick<ReadingIo, 'readChart'>,
  filePath: string,
): Promise<OpenedChartPackage> {
  if (!io.readChart) throw new UsageError(versionOnlyMessage)
  const { openChartPackage } = await importPackageSupport()
  try {
    const chartFiles = await io.readChart(filePath)
    const nowMs = Date.now()
    return await openChartPackage(chartFiles, nowMs)
  } catch (error) {
    throw new UsageError(`${filePath}: ${getErrorMessage(error)}`, { cause: error })
  }
}

/**
 * Returns the options with which the import judges values for a chart. It cannot load the user's own chart,
 * so that gets the built-in chart of its minor version, or else the newest stable one.
 */
export function chooseImportTarget({ catalog }: LoadedChart): Pick<ImportOptions, 'chart' | 'printedBy'> {
  // Values are often printed before an upgrade.
  const printedBy = { latest: catalog.chartVersion }
  if (!catalog.userChart) return { chart: catalog.minor, printedBy }
  return {
    chart: resolveVersion(toMinor(catalog.minor), []).id ?? chartMinorsNewestStableFirst[0],
    printedBy,
  }
}
