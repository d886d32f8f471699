import { finalsFirst, type LoadedChart, minorOf, minors } from '../core/index.ts'
import type { PackageVersion } from '../core/chart/package/open-package.ts'
import { type InputIo, requireVersion } from './command.ts'
import { errorMessage, UsageError } from './usage-error.ts'

/** Few runs need the interpreter of templates. */
export const loadPackages = () => import('../core/chart/package/open-package.ts')

interface Chart {
  readonly version: LoadedChart
  /** The same version, if it is the user's own chart. */
  readonly own: PackageVersion | null
}

const isChartPath = (text: string): boolean => /[/\\]|\.tgz$|^\.+$/.test(text)
const onlyVersions = 'chart must be a version, not a file'

/** For callers without files, whose operation does not use `loadChart`. @throws UsageError */
export function rejectChartPath(text = ''): void {
  if (isChartPath(text)) throw new UsageError(onlyVersions)
}

/** The chart for `--chart`: a version, or a path if `io` can read charts. @throws UsageError if there is none */
export async function loadChart(io: Pick<InputIo, 'readChart'>, text: string): Promise<Chart> {
  if (isChartPath(text)) {
    const own = await openOwn(io, text)
    return { version: own, own }
  }
  return { version: await requireVersion(text), own: null }
}

async function openOwn(io: Pick<InputIo, 'readChart'>, path: string): Promise<PackageVersion> {
  if (!io.readChart) throw new UsageError(onlyVersions)
  const { openPackage } = await loadPackages()
  try {
    return await openPackage(await io.readChart(path), Date.now(), false)
  } catch (error) {
    throw new UsageError(`${path}: ${errorMessage(error)}`, { cause: error })
  }
}

/** The built-in minor version that is closest to a chart. */
export function minorFor({ catalog }: LoadedChart): string | undefined {
  const minor = `0.${minorOf(catalog.minor)}`
  return minors.includes(minor) ? minor : finalsFirst[0]
}
