import type { Config, InstallerDetails } from '../../../config.ts'
import type { InstallerId } from '../../../tool-names.ts'

/**
 * The name and namespace of the object from which a tool installs a release, such as a HelmRelease or an
 * Application.
 */
export type OwningObject = Pick<InstallerDetails, 'name' | 'namespace'>

/** Returns the existing object of the release if this tool installed it, and `defaultObject` otherwise. */
export function findOwningObject(
  { cluster }: Pick<Config, 'cluster'>,
  tool: InstallerId,
  defaultObject: OwningObject,
): OwningObject {
  // `cluster.previous` describes the release that already runs, if there is one.
  const installer = cluster.previous?.installer
  return installer?.tool === tool ? { name: installer.name, namespace: installer.namespace } : defaultObject
}
