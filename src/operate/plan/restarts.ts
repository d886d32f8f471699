import { t } from '../../i18n/index.ts'
import type { EffectId } from '../../core/cluster/changes/effect-kinds.ts'
import { describeVolumeCondition } from '../../core/cluster/changes/headline.ts'
import { scalesToZero } from '../runbook/write.ts'
import type { PlannedUpgrade, PlanStep } from './input.ts'
import { isRecoveryStep } from './recovery/recovery-steps.ts'

// Says in one sentence what the required steps of a plan restart, and whether the API stays available.

interface PlanToDescribe {
  readonly steps: readonly PlanStep[]
  readonly upgrades: readonly PlannedUpgrade[]
  readonly isRestartOnly?: boolean
}

/** Checks whether a required upgrade has any of the named effects. */
type EffectTest = (...names: readonly EffectId[]) => boolean

/** With each of these effects, the whole control plane is unavailable for a while. */
const controlPlaneOutageEffects: readonly EffectId[] = [
  'api-away', // The API is unavailable during a restart.
  'api-down', // The new pods do not start.
  'workload-replaced',
  'service-restarts', // The service restarts on the only machine of Standalone.
  'container-replaced',
]

/**
 * Describes the worst restart in any of the plans, which may be for several virtual clusters. The result is
 * empty if a control plane is paused with 0 replicas, because the headline of the change says that.
 */
export function describePlanRestarts(plans: readonly PlanToDescribe[]): string {
  const requiredUpgrades = plans.flatMap(({ upgrades }) => upgrades).filter(({ isOptional }) => !isOptional)
  const effects = requiredUpgrades.flatMap((upgrade) => upgrade.effects)
  const hasEffect: EffectTest = (...names) => effects.some(({ name }) => names.includes(name))
  if (hasEffect('paused')) return ''
  if (hasEffect('resumed')) return t`The control plane starts again.`
  const restartsMachinesInTurn = hasEffect('services-restart')
  if (restartsMachinesInTurn) return t`The machines restart one at a time.`

  const isBackupOptional = plans.every(({ isRestartOnly }) => isRestartOnly)
  const hasControlPlaneOutage =
    hasEffect(...controlPlaneOutageEffects) || (!isBackupOptional && plans.some(stopsControlPlane))
  const restartsControlPlane = hasControlPlaneOutage || hasEffect('rolling', 'rollout-stuck')
  const whatRestarts = describeWhatRestarts(hasEffect, { restartsControlPlane })
  if (whatRestarts === null) return t`Nothing restarts.`

  const hasEtcdOutage = hasEffect('etcd-away')
  const mayHaveEtcdOutage = hasEffect('etcd-perhaps-away')
  let promise = t`${whatRestarts}, and the API stays available.`
  if (mayHaveEtcdOutage) promise = t`${whatRestarts}, and the API may be unavailable meanwhile.`
  if (hasControlPlaneOutage || hasEtcdOutage)
    promise = t`${whatRestarts}, and the API is unavailable meanwhile.`
  return [promise, ...describeVolumeCondition(effects)].join(' ')
}

/** Counts the upgrades in the required steps. The migration to embedded etcd ends with one of its own. */
export function countRequiredUpgrades({ upgrades, steps }: PlanToDescribe): number {
  const requiredUpgrades = upgrades.filter(({ isOptional }) => !isOptional)
  return requiredUpgrades.length + steps.filter(({ id }) => id.startsWith('drop-flag')).length
}

/** Returns the first half of the sentence, such as "etcd restarts"; null if nothing restarts. */
function describeWhatRestarts(
  hasEffect: EffectTest,
  { restartsControlPlane }: { readonly restartsControlPlane: boolean },
): string | null {
  const restartsEtcd = hasEffect('etcd-away', 'etcd-rolling')
  if (!restartsControlPlane) return restartsEtcd ? t`etcd restarts` : null
  if (restartsEtcd) return t`The control plane and etcd restart`
  const mayRestartEtcd = hasEffect('etcd-perhaps-away', 'etcd-perhaps-rolling')
  return mayRestartEtcd ? t`The control plane restarts, etcd may restart` : t`The control plane restarts`
}

/** Checks whether a required step scales the control plane down, as a snapshot of its volume does. */
function stopsControlPlane({ steps }: PlanToDescribe): boolean {
  const requiredSteps = steps.filter((step) => !step.isOptional && !isRecoveryStep(step))
  return requiredSteps.some(({ blocks }) => scalesToZero(blocks))
}
