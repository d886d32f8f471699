import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read, setAtPath } from '../../../text/values/tree.ts'
import { computeQuotaUsage, normaliseQuotaKey } from '../../topology/resources/quota-usage.ts'
import { type Workload, listObjectsOfManifests } from '../../topology/workloads.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import { hasPodTemplateChanged, type RenderedRelease, findReleaseObjects } from '../rendered-release.ts'

// A Deployment with `maxUnavailable: 0` starts the new pod before it stops the old one, so both count against
// the resource quota. This file finds the limits that then block the rollout of the control plane. The
// behaviour was measured with the controllers of Kubernetes 1.34.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')

/**
 * Returns one effect for each limit of the quota that the rollout exceeds. The pods of tenants are not
 * counted, so the real usage may be higher.
 */
export function listRolloutQuotaEffects(
  oldControlPlane: Workload | null,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const newControlPlane = findReleaseObjects(newRelease).controlPlane
  if (!oldControlPlane || !newControlPlane || !willPodsOverlap(oldControlPlane, newControlPlane)) return []

  const newObjects = listObjectsOfManifests(newRelease.manifests)
  // A copy of the old Deployment with one replica stands for the old pod that is still running.
  const oldDeploymentWithOnePod = setAtPath(oldControlPlane.object, ['spec', 'replicas'], 1)
  const namespace = read.string(newControlPlane.object, ['metadata', 'namespace'])
  const usageByKey = computeQuotaUsage(
    [...newObjects, oldDeploymentWithOnePod],
    newRelease.effectiveValues,
    namespace,
  )

  const effects: ChangeEffect[] = []
  for (const [key, limit] of Object.entries(readQuotaLimits(newObjects))) {
    const usage = usageByKey.get(normaliseQuotaKey(key)) ?? 0
    if (exceedsLimit(usage, limit)) effects.push(createEffect('quota-blocks-rollout', [[...quotaPath, key]]))
  }
  return effects
}

/** Whether a new pod of the control plane starts while an old one still runs. */
export function willPodsOverlap(oldControlPlane: Workload, newControlPlane: Workload): boolean {
  if (oldControlPlane.kind !== 'Deployment' || !hasPodTemplateChanged(oldControlPlane, newControlPlane))
    return false
  if (oldControlPlane.replicas === 0 || newControlPlane.replicas === 0) return false
  const maxUnavailable = read.number(
    newControlPlane.object,
    splitDottedPath('spec.strategy.rollingUpdate.maxUnavailable'),
  )
  return maxUnavailable === 0
}

function readQuotaLimits(objects: readonly JsonObject[]): JsonObject {
  const resourceQuota = objects.find(({ kind }) => kind === 'ResourceQuota')
  return read.object(resourceQuota, ['spec', 'hard'])
}

/** A limit that is not a valid quantity is never exceeded. */
function exceedsLimit(usage: number, limitQuantity: Json): boolean {
  const limit = quantityToNumber(limitQuantity) ?? Infinity
  return usage > limit
}
