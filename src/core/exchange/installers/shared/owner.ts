import type { Config, InstallerDetails } from '../../../config.ts'
import type { InstallerId } from '../../../tool-names.ts'

/**
 * The name and namespace of the object from which a tool installs a release, such as a HelmRelease or an
 * Application.
 */
export type InstallerObjectReference = Pick<InstallerDetails, 'name' | 'namespace'>

/**
 * Returns the existing object of the running release if this installer manages it, and `defaultObject`
 * otherwise.
 */
export function getInstallerObjectOrDefault(
  { cluster }: Pick<Config, 'cluster'>,
  installerId: InstallerId,
  defaultObject: InstallerObjectReference,
): InstallerObjectReference {
  const runningRelease = cluster.previous
  const installer = runningRelease?.installer
  if (installer?.tool !== installerId) return defaultObject
  return { name: installer.name, namespace: installer.namespace }
}
