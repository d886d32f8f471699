import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { MirroredImage } from '../../../cluster/topology/images/images.ts'
import type { Config } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { publicChartSource, type ChartVersionOrDetails } from './commands.ts'

// Supports installations without internet access, where the images and the chart come from the user's own
// registry.

/** The form of `ChartVersionOrDetails` that is an object, and not only a version string. */
type ChartDetails = Exclude<ChartVersionOrDetails, string>

/**
 * Returns the URL of the charts in the user's registry, `oci://HOST/charts`. Returns null unless the values
 * suggest an offline installation: they must set a registry for all images, and turn telemetry off.
 */
export function findOfflineChartRepositoryUrl({ overrides }: Pick<Config, 'overrides'>): string | null {
  const registry = read.string(overrides, splitDottedPath('controlPlane.advanced.defaultImageRegistry'))
  const isOffline = registry !== '' && read.object(overrides, ['telemetry'])['enabled'] === false
  if (!isOffline) return null
  const registryWithoutFinalSlash = registry.replace(/\/+$/, '')
  return `oci://${registryWithoutFinalSlash}/charts`
}

/**
 * Adds the URL of the user's registry to a chart. The URL is null if the chart comes from the public
 * repository.
 */
export function toChartWithRepositoryUrl(
  config: Pick<Config, 'overrides'>,
  chartOrVersion: ChartVersionOrDetails,
): ChartDetails {
  const chart = typeof chartOrVersion === 'string' ? { chartVersion: chartOrVersion } : chartOrVersion
  const ociRepositoryUrl = findOfflineChartRepositoryUrl(config)
  return { ...chart, ociRepositoryUrl }
}

/**
 * Returns the commands that copy all images into the user's registry. For an offline installation, they also
 * copy the chart.
 */
export function formatMirrorCommands(
  config: Pick<Config, 'overrides'>,
  { chartVersion, userChart }: Pick<Catalog, 'chartVersion' | 'userChart'>,
  images: readonly MirroredImage[],
): string {
  const commands = images.map(({ from, to }) =>
    formatCommandText('docker buildx imagetools create', ['--tag', to], from),
  )
  const offlineRepositoryUrl = findOfflineChartRepositoryUrl(config)
  // A chart package that the user has provided cannot be pulled from the public repository.
  const shouldCopyChart = offlineRepositoryUrl !== null && !userChart
  if (shouldCopyChart) {
    const { repository: publicRepositoryUrl, chart: chartName } = publicChartSource
    commands.push(
      formatCommandText('helm pull', chartName, ['--version', chartVersion], ['--repo', publicRepositoryUrl]),
      formatCommandText('helm push', `${chartName}-${chartVersion}.tgz`, offlineRepositoryUrl),
    )
  }
  return commands.join('\n')
}
