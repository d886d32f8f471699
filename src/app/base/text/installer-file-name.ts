import {
  getFleetIfSupported,
  resolveInstaller,
  getInstallerFileName,
  type Config,
} from '../../../core/index.ts'

/**
 * Returns the name of the main file that the page generates for the installer, such as Flux. Returns null if
 * the installer has no such file, or if the config is not for a single new virtual cluster.
 */
export function findSingleInstallerFileName(config: Config): string | null {
  const isFleet = Boolean(getFleetIfSupported(config.cluster))
  const runningRelease = config.cluster.previous
  if (isFleet || runningRelease) return null
  return getInstallerFileName(resolveInstaller(config))
}
