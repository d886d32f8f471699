import { t } from '../../../i18n/index.ts'
import type { EffectName } from '../../cluster/changes/effect-kinds.ts'
import { matchesProgramCall } from '../../text/shell/command.ts'
import { listProgramCalls } from '../runbook/write.ts'
import type { PlannedUpgrade, PlanStep } from './input.ts'
import { isRecoveryStep } from './recovery-steps.ts'

// Says in one sentence what the required steps of a plan restart, and whether the API stays available.

interface PlanWithSteps {
  readonly steps: readonly PlanStep[]
  readonly upgrades: readonly PlannedUpgrade[]
}

/** Effects with which the whole control plane is away for a while. */
const controlPlaneOutages: readonly EffectName[] = [
  'api-away',
  'api-down',
  'workload-replaced',
  'service-restarts',
  'container-replaced',
]

/** Whether a required step scales the control plane down, as a snapshot of its volume does. */
const stopsControlPlane = ({ steps }: PlanWithSteps): boolean =>
  steps
    .filter((step) => !step.isOptional && !isRecoveryStep(step))
    .flatMap(({ blocks }) => listProgramCalls(blocks))
    .some((call) => matchesProgramCall(call, 'kubectl scale') && call.text.includes('--replicas=0'))

/** States the worst that happens to any of the virtual clusters. */
export function describePlanRestarts(plans: readonly PlanWithSteps[]): string {
  const effects = plans
    .flatMap(({ upgrades }) => upgrades)
    .flatMap((upgrade) => (upgrade.isOptional ? [] : upgrade.effects))
  const hasEffect = (...names: readonly EffectName[]): boolean =>
    effects.some(({ name }) => names.includes(name))
  // Nothing starts again. `findLossTitle` says that the control plane stops.
  if (hasEffect('paused')) return ''
  if (hasEffect('resumed')) return t`The control plane starts again.`
  if (hasEffect('services-restart')) return t`The machines restart one at a time.`
  const isControlPlaneAway = hasEffect(...controlPlaneOutages) || plans.some(stopsControlPlane)
  const restartsControlPlane = isControlPlaneAway || hasEffect('rolling', 'rollout-stuck')
  const restartsEtcd = hasEffect('etcd-away', 'etcd-rolling')
  if (!restartsControlPlane && !restartsEtcd) return t`Nothing restarts.`
  let restart = t`The control plane and etcd restart`
  if (!restartsEtcd) restart = t`The control plane restarts`
  if (!restartsControlPlane) restart = t`etcd restarts`
  const mayRestartEtcd = !restartsEtcd && hasEffect('etcd-perhaps-away', 'etcd-perhaps-rolling')
  if (mayRestartEtcd) restart = t`The control plane restarts, etcd may restart`
  if (isControlPlaneAway || hasEffect('etcd-away'))
    return t`${restart}, and the API is unavailable meanwhile.`
  return hasEffect('etcd-perhaps-away')
    ? t`${restart}, and the API may be unavailable meanwhile.`
    : t`${restart}, and the API stays available.`
}
