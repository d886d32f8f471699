import type { Catalog } from '../../../chart/catalog/catalog.ts'
import type { MirroredImage } from '../../../cluster/topology/images.ts'
import type { Config } from '../../../config.ts'
import { formatCommandText } from '../../../text/shell/command.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { chartSource, type InstalledChart } from './commands.ts'

// Supports installations without internet access, where the images and the chart come from the user's own
// registry.

/**
 * Returns the folder of the chart in the user's registry, `oci://HOST/charts`. Returns null unless the values
 * suggest an offline installation: they must set a registry for all images, and turn telemetry off.
 */
export function findOfflineChartFolder({ overrides }: Pick<Config, 'overrides'>): string | null {
  const registry = read.string(overrides, splitDottedPath('controlPlane.advanced.defaultImageRegistry'))
  const isOffline = registry !== '' && read.object(overrides, ['telemetry'])['enabled'] === false
  return isOffline ? `oci://${registry.replace(/\/+$/, '')}/charts` : null
}

/** Adds the registry folder from which the chart is installed; that is null for the public repository. */
export const addChartLocation = (
  config: Pick<Config, 'overrides'>,
  chart: InstalledChart,
): Exclude<InstalledChart, string> => ({
  ...(typeof chart === 'string' ? { chartVersion: chart } : chart),
  folder: findOfflineChartFolder(config),
})

/**
 * Returns the commands that copy all images, and without internet access the chart, into the user's own
 * registry.
 */
export function formatMirrorCommands(
  config: Pick<Config, 'overrides'>,
  chart: Pick<Catalog, 'chartVersion' | 'userChart'>,
  images: readonly MirroredImage[],
): string {
  const folder = findOfflineChartFolder(config)
  const { repository, chart: name } = chartSource
  // `chart.own` is a chart package that the user has provided. It is not in the public repository, so it is
  // not copied.
  return [
    ...images.map(({ from, to }) =>
      formatCommandText('docker buildx imagetools create', ['--tag', to], from),
    ),
    ...(folder === null || chart.userChart
      ? []
      : [
          formatCommandText('helm pull', name, ['--version', chart.chartVersion], ['--repo', repository]),
          formatCommandText('helm push', `${name}-${chart.chartVersion}.tgz`, folder),
        ]),
  ].join('\n')
}
