import { quantityOf } from '../../text/formats/quantity.ts'
import { pathOf, read, set } from '../../text/values/tree.ts'
import { quotaShare, usualQuotaKey } from '../topology/quota-share.ts'
import type { Workload } from '../topology/workloads.ts'
import { type ChangeEffect, effect } from './effect.ts'
import { isRestarted, type State, workloadsOfState } from './state.ts'

const quota = pathOf('policies.resourceQuota.quota')

/**
 * Reports the quota keys that block a rollout. A Deployment with `maxUnavailable: 0` starts the new pod before it stops the old one, so
 * both count against the quota. Tenant workloads, which are not counted here, may use more.
 * Measured with the controllers of Kubernetes 1.34.
 * @param running the control plane before the change
 */
export function quotaEffects(running: Workload | null, to: State): readonly ChangeEffect[] {
  const next = workloadsOfState(to).controlPlane
  if (running?.kind !== 'Deployment' || !next || !isRestarted(running, next)) return []
  const isSurge = read.number(next.object, pathOf('spec.strategy.rollingUpdate.maxUnavailable')) === 0
  const objects = to.manifests.flatMap(({ object }) => (object ? [object] : []))
  const hard = read.map(
    objects.find(({ kind }) => kind === 'ResourceQuota'),
    ['spec', 'hard'],
  )
  if (!isSurge || running.replicas === 0 || next.replicas === 0) return []
  const oldPod = set(running.object, ['spec', 'replicas'], 1)
  const needed = quotaShare(
    [...objects, oldPod],
    to.effective,
    read.text(next.object, ['metadata', 'namespace']),
  )
  const exceeded = Object.entries(hard).filter(
    ([key, allowed]) => (needed.get(usualQuotaKey(key)) ?? 0) > (quantityOf(allowed) ?? Infinity) + 1e-9,
  )
  return exceeded.map(([key]) => effect('quota-blocks-rollout', [[...quota, key]]))
}
