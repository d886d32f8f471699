import { quantityToNumber } from '../../text/formats/quantity.ts'
import { splitDottedPath, read, setAtPath } from '../../text/values/tree.ts'
import { computeQuotaUsage, normaliseQuotaKey } from '../topology/quota-share.ts'
import type { Workload } from '../topology/workloads.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import { hasPodTemplateChanged, type RenderedRelease, findReleaseObjects } from './rendered-release.ts'

const quotaPath = splitDottedPath('policies.resourceQuota.quota')

/** Sums of fractions, such as 0.1 + 0.2 CPUs, must not exceed a limit by a rounding error. */
const roundingTolerance = 1e-9

/**
 * Reports the quota keys that block a rollout. A Deployment with `maxUnavailable: 0` starts the new pod
 * before it stops the old one, so both count against the quota. Tenant workloads, which are not counted here,
 * may use more. Measured with the controllers of Kubernetes 1.34.
 * @param running the control plane before the change
 */
export function listRolloutQuotaEffects(
  running: Workload | null,
  to: RenderedRelease,
): readonly ChangeEffect[] {
  const newControlPlane = findReleaseObjects(to).controlPlane
  if (running?.kind !== 'Deployment' || !newControlPlane || !hasPodTemplateChanged(running, newControlPlane))
    return []
  const startsNewPodFirst =
    read.number(newControlPlane.object, splitDottedPath('spec.strategy.rollingUpdate.maxUnavailable')) === 0
  const objects = to.manifests.flatMap(({ object }) => (object ? [object] : []))
  const hardLimits = read.object(
    objects.find(({ kind }) => kind === 'ResourceQuota'),
    ['spec', 'hard'],
  )
  if (!startsNewPodFirst || running.replicas === 0 || newControlPlane.replicas === 0) return []
  // A copy of the running Deployment with one replica stands for the old pod.
  const oldPod = setAtPath(running.object, ['spec', 'replicas'], 1)
  const usageDuringRollout = computeQuotaUsage(
    [...objects, oldPod],
    to.effective,
    read.string(newControlPlane.object, ['metadata', 'namespace']),
  )
  const exceededLimits = Object.entries(hardLimits).filter(
    ([key, limit]) =>
      (usageDuringRollout.get(normaliseQuotaKey(key)) ?? 0) >
      (quantityToNumber(limit) ?? Infinity) + roundingTolerance,
  )
  return exceededLimits.map(([key]) => createEffect('quota-blocks-rollout', [[...quotaPath, key]]))
}
