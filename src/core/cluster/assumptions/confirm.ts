import type { Config, AssumedFactId, ConfigPatch } from '../../config.ts'
import { type InstallerId, defaultInstallerId } from '../../tool-names.ts'
import { resolveInstaller, isConfirmed, buildDefaultInstaller } from './assume.ts'

// Some parts of the config, such as the release name or the installer, are only assumed until the user
// confirms them. This file builds the patches of the config that record such a confirmation.

/**
 * Whether the installer is only assumed: the user has not confirmed it, and no running release reveals it.
 */
export function isInstallerAssumed(config: Config): boolean {
  if (isConfirmed(config, 'installer')) return false
  const hasRunningRelease = config.cluster.previous !== null
  // If the files of a running release name no installer, the release gets the default installer. So the
  // default installer may be only a guess, while any other installer is certain.
  return !hasRunningRelease || resolveInstaller(config).tool === defaultInstallerId
}

/**
 * Returns a patch that makes the changes of `patch`, and also marks the assumptions as confirmed by the user.
 */
export function buildConfirmingPatch(
  { cluster }: Config,
  assumptions: readonly AssumedFactId[],
  patch: ConfigPatch = {},
): ConfigPatch {
  const confirmed = [...new Set([...(cluster.confirmed ?? []), ...assumptions])]
  return { ...patch, cluster: { ...patch.cluster, confirmed } }
}

/** Returns a patch that sets and confirms the installer, for the running release too if there is one. */
export function buildInstallerPatch(config: Config, installerId: InstallerId): ConfigPatch {
  const runningRelease = config.cluster.previous
  if (!runningRelease) return buildConfirmingPatch(config, ['installer'], { cluster: { tool: installerId } })
  const previous = { ...runningRelease, installer: buildDefaultInstaller(installerId, config.release) }
  return buildConfirmingPatch(config, ['installer'], { cluster: { tool: installerId, previous } })
}

/** Whether the user has ticked off a requirement on the host cluster, or another row of Install. */
export const isCheckConfirmed = (
  { confirmedChecks }: Pick<Config, 'confirmedChecks'>,
  checkId: string,
): boolean => confirmedChecks.includes(checkId)
