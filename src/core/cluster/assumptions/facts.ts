import type { Config, AssumedFactId, ConfigPatch } from '../../config.ts'
import { type InstallerId, defaultInstallerId } from '../../tool-names.ts'
import { resolveInstaller, isConfirmed, buildDefaultInstaller } from './assume.ts'

// Some facts, such as the release name or the installing tool, are guessed until the user confirms them.
// These functions record that.

/**
 * Whether the installing tool is only assumed: the user has not confirmed it, and no imported release
 * specifies it.
 */
export const isInstallerAssumed = (config: Config): boolean =>
  !isConfirmed(config, 'installer') &&
  (!config.cluster.previous || resolveInstaller(config).tool === defaultInstallerId)

/** Extends `patch` so that it also marks `facts` as confirmed by the user. */
export function confirmFacts(
  { cluster }: Config,
  facts: readonly AssumedFactId[],
  patch: ConfigPatch = {},
): ConfigPatch {
  const confirmed = [...new Set([...(cluster.confirmed ?? []), ...facts])]
  return { ...patch, cluster: { ...patch.cluster, confirmed } }
}

/** A patch that sets and confirms the tool that installs the release, or has installed it. */
export function buildInstallerPatch(config: Config, tool: InstallerId): ConfigPatch {
  const { previous } = config.cluster
  const cluster = previous
    ? { tool, previous: { ...previous, installer: buildDefaultInstaller(tool, config.release) } }
    : { tool }
  return confirmFacts(config, ['installer'], { cluster })
}
