import { getActiveFleet, resolveInstaller, getInstallerFileName } from '../../../core/index.ts'
import type { Config } from '../../../core/config.ts'

/**
 * Returns the name of the main file that the page generates for the installer, such as Flux. Returns null if
 * the installer has no such file, or if the config is not for a single new virtual cluster.
 */
export function findToolFileName(config: Config): string | null {
  const isFleet = Boolean(getActiveFleet(config.cluster))
  const runningRelease = config.cluster.previous
  if (isFleet || runningRelease) return null
  return getInstallerFileName(resolveInstaller(config))
}
