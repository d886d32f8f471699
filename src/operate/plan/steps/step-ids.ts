import { listRequiredStepIds, type PlannedUpgrade } from '../input.ts'
import { lastChartUpgradeId } from './main-step.ts'
import { getChartMinor } from '../../../core/cluster/changes/rendered-release.ts'

// Chooses the IDs of the steps of an upgrade plan. A plan can have several upgrades with the same steps, so
// most IDs get a suffix that tells to which upgrade the step belongs.
//
// The suffix comes from the ID of the upgrade. There are three kinds of upgrades:
// - An upgrade such as `to-0.31` reaches an intermediate chart version.
// - The "last chart upgrade" reaches the new chart. A plan has only one, and its ID contains no version.
// - An upgrade such as `kubernetes-1.34` changes the version of Kubernetes.

const isLastChartUpgrade = ({ id }: PlannedUpgrade): boolean => id === lastChartUpgradeId

/** Returns `0.31` for the upgrade `to-0.31`, and `kubernetes-1.34` for the upgrade `kubernetes-1.34`. */
const getIdSuffix = ({ id }: PlannedUpgrade): string => id.replace(/^to-/, '')

/**
 * Returns the ID of a step that is no backup. For example, the step `warnings` of the upgrade `to-0.31` gets
 * the ID `warnings-0.31`. The steps of the last chart upgrade keep their plain IDs.
 */
export function makeStepIdUnique(plainStepId: string, upgrade: PlannedUpgrade): string {
  return isLastChartUpgrade(upgrade) ? plainStepId : `${plainStepId}-${getIdSuffix(upgrade)}`
}

/** Returns the ID of the backup before the first upgrade of a plan. This ID never has a suffix. */
export function chooseFirstBackupId(upgrade: PlannedUpgrade): string {
  // Each effect of an upgrade names the steps that protect the user from it. For example, an effect that can
  // lose data names the step `snapshot`. The backup serves as that step, so the backup takes its ID.
  const stepIdsNamedByEffects = listRequiredStepIds(upgrade)
  if (stepIdsNamedByEffects.has('snapshot')) return 'snapshot'
  if (stepIdsNamedByEffects.has('snapshot-etcd')) return 'snapshot-etcd'

  // Without a host cluster, a backup is always a snapshot. With a host cluster, the method depends on the
  // backing store, so the ID names no method.
  const isHostless = Boolean(upgrade.from.deploymentMode)
  return isHostless ? 'snapshot' : 'back-up'
}

/**
 * Returns the ID of the backup before any later upgrade, such as `snapshot-0.31`. This ID always has a
 * suffix, because the first backup may already have the plain ID `snapshot`.
 */
export function chooseLaterBackupId(upgrade: PlannedUpgrade): string {
  const suffix = isLastChartUpgrade(upgrade) ? getChartMinor(upgrade.to) : getIdSuffix(upgrade)
  return `snapshot-${suffix}`
}
