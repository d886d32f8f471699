import { getActiveFleet, resolveInstaller, getInstallerFileName } from '../../../core/index.ts'
import type { Config } from '../../../core/config.ts'

/**
 * Returns the name of the main file that the installer (such as Flux) needs; null if it has none, and for
 * several or running virtual clusters.
 */
export function findToolFileName(config: Config): string | null {
  const isFleet = Boolean(getActiveFleet(config.cluster))
  const isRunning = Boolean(config.cluster.previous)
  return isFleet || isRunning ? null : getInstallerFileName(resolveInstaller(config))
}
