import { t } from '../../i18n/index.ts'
import type { AssessedCluster } from './assess-clusters.ts'

// Updates a virtual cluster from the user's files, once we learn that it runs. An upgrade must start from the
// version that runs, and needs a healthy virtual cluster.

/**
 * Checks whether we know that nothing in the files installs the cluster. `isInstallerFound` is null if we
 * cannot tell.
 */
export function hasNoInstaller({ isInstallerFound }: AssessedCluster): boolean {
  return isInstallerFound === false
}

/**
 * Withdraws the claim that a cluster has no installer, and leaves that unknown. A cluster that runs must have
 * been installed by something, even if we did not find it.
 */
export function clearMissingInstaller(cluster: AssessedCluster): AssessedCluster {
  return hasNoInstaller(cluster) ? { ...cluster, isInstallerFound: null } : cluster
}

/**
 * Checks whether the running version differs from the one in the file. `0.35.3` matches a file with `0.35`.
 */
export function runsOtherVersion({ version }: AssessedCluster, runningVersion: string | null): boolean {
  if (version === null || runningVersion === null) return false
  return runningVersion !== version && !runningVersion.startsWith(`${version}.`)
}

/**
 * Returns the cluster with its upgrade blocked if it is down or runs another version, and otherwise
 * unchanged.
 */
export function blockUnsafeUpgrade(
  cluster: AssessedCluster,
  runningVersion: string | null,
  health: AssessedCluster['runningHealth'],
): AssessedCluster {
  if (health?.state === 'down')
    return blockUpgrade(cluster, t`Not running`, t`${health.text}. Repair or start it before an upgrade.`)
  if (runsOtherVersion(cluster, runningVersion))
    return blockUpgrade(
      cluster,
      t`${runningVersion ?? ''} runs instead`,
      t`The file has ${cluster.version ?? ''}, but ${runningVersion ?? ''} runs. Plan the next step from the version that runs.`,
    )
  return cluster
}

/** Adds a blocker that the user has to resolve, and removes the next upgrade step. */
function blockUpgrade(cluster: AssessedCluster, title: string, text: string): AssessedCluster {
  const blockers = [...cluster.blockers, { title, text, needsDecision: true }]
  return { ...cluster, upgradeState: 'blocked', blockers, nextUpgrade: null, needsDecision: true }
}
