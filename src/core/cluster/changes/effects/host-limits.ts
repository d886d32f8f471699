import { findPodSecurityLevel } from '../../topology/resources/known-objects.ts'
import { type BillionthsByResource, formatExactQuantity } from '../../../text/kubernetes/exact-quantities.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import type { HostFacts } from '../../host/host-facts.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import {
  type NamespaceLimits,
  type NamespaceQuota,
  getUsageDefaults,
  resolveNamespaceLimits,
} from '../../topology/resources/namespace-limits.ts'
import {
  type QuotaConsumer,
  countRenderedObjects,
  listQuotaConsumers,
  normaliseQuotaKey,
  sumConsumerUsage,
} from '../../topology/resources/quota-usage.ts'
import type { ReleasePart } from '../../topology/resources/part-settings.ts'
import { type RenderedRelease, hasPodTemplateChanged } from '../rendered-release.ts'
import {
  findHostRejections,
  findQuotaSetting,
  formatAmountLeft,
} from '../../topology/resources/host-rejections.ts'
import { isSameJson } from '../../../text/values/tree.ts'
import { listObjectsOfManifests } from '../../topology/workloads.ts'
import { multiplyResourceUsage, sumResourceUsages } from '../../../text/kubernetes/pod-usage.ts'
import { t } from '../../../../i18n/index.ts'
import { willPodsOverlap } from './rollout-quota.ts'
import { describeLevelRejection, findRejectedWorkloads } from '../../needs/rejected-workloads.ts'
import { findContextSetting } from '../../topology/pods/host-pods.ts'

// Compares a change with the Pod Security level, LimitRanges and quotas of the namespace. Kubernetes applies
// them only to what is created, so running pods may exceed them until they are replaced.

interface ReleaseInNamespace {
  readonly objects: readonly JsonObject[]
  readonly values: JsonObject
  readonly limits: NamespaceLimits
  readonly consumers: readonly QuotaConsumer[]
}

/** If the new pods are rejected, a short interruption lasts, and a rolling restart does not end. */
const restartIdsByPart: Partial<
  Record<ReleasePart, { readonly away: readonly EffectId[]; readonly rolling: readonly EffectId[] }>
> = {
  'control-plane': {
    away: ['api-away', 'workload-replaced'],
    rolling: ['rolling', 'two-syncers', 'quota-blocks-rollout'],
  },
  etcd: { away: ['etcd-away'], rolling: ['etcd-rolling'] },
}

interface Obstacle {
  /** Set if the pods that replace the running ones of this part are not created. */
  readonly blockedPart: ReleasePart | null
  readonly path: Path | null
  readonly detail: string
}

/** Adds what the host cluster rejects to the effects of the restart, and corrects what those promise. */
export function addHostLimitEffects(
  from: RenderedRelease,
  to: RenderedRelease,
  restartEffects: readonly ChangeEffect[],
): readonly ChangeEffect[] {
  if (!to.host || from.manifests.length === 0) return restartEffects
  const before = placeInNamespace(from, to.host, [])
  const after = placeInNamespace(to, to.host, before.objects)
  const obstacles = [
    ...listPodsRejectedByLevel(before, after, to),
    ...listRejectedObjects(before, after),
    ...listExceededQuotas(before, after),
  ]
  const blockedIds = obstacles.flatMap(
    ({ blockedPart }) => (blockedPart && restartIdsByPart[blockedPart]) ?? [],
  )
  const isApiDown = restartEffects.some(({ name }) => blockedIds.some(({ away }) => away.includes(name)))
  const brokenPromises = new Set(blockedIds.flatMap(({ away, rolling }) => [...away, ...rolling]))
  if (isApiDown) for (const name of ['api-away', 'rolling'] as const) brokenPromises.add(name)
  return [
    ...obstacles.map(({ blockedPart, path, detail }) =>
      createEffect(blockedPart ? 'host-rejects-pods' : 'host-rejects-addition', path ? [path] : [], {
        detail,
      }),
    ),
    ...(isApiDown ? [createEffect('api-down')] : []),
    ...restartEffects.filter(({ name }) => !brokenPromises.has(name)),
  ]
}

function placeInNamespace(
  { manifests, effectiveValues: values }: RenderedRelease,
  host: HostFacts,
  oldObjects: readonly JsonObject[],
): ReleaseInNamespace {
  const objects = listObjectsOfManifests(manifests)
  const limits = resolveNamespaceLimits(objects, host, oldObjects)
  return { objects, values, limits, consumers: listQuotaConsumers(objects, values, limits.namespace) }
}

const findRunning = (
  { consumers }: ReleaseInNamespace,
  { name, part }: Pick<QuotaConsumer, 'name' | 'part'>,
) => consumers.find((consumer) => consumer.name === name && consumer.part === part)

function arePodsReplaced(running: QuotaConsumer | undefined, { workload, replicas }: QuotaConsumer): boolean {
  if (!running?.workload || !workload || running.replicas === 0 || replicas === 0) return false
  // The settings of CoreDNS stand in for its pod spec, and include the replicas.
  const hasOtherSpec = !isSameJson(
    { ...running.workload.podSpec, replicas },
    { ...workload.podSpec, replicas },
  )
  return hasOtherSpec || hasPodTemplateChanged(running.workload, workload)
}

function listPodsRejectedByLevel(
  before: ReleaseInNamespace,
  after: ReleaseInNamespace,
  { host, platform }: RenderedRelease,
): readonly Obstacle[] {
  const { namespace } = after.limits
  const level = findPodSecurityLevel(host, namespace) ?? ''
  return findRejectedWorkloads(level, { ...after, namespace, platform }).flatMap((rejected) => {
    const { part, workload } = rejected.pod
    const consumer = findRunning(after, { part, name: workload.name })
    if (!consumer) return []
    const running = findRunning(before, consumer)
    const isReplaced = arePodsReplaced(running, consumer)
    if (!isReplaced && consumer.replicas <= (running?.replicas ?? 0)) return []
    const detail = describeLevelRejection(namespace, level, rejected)
    const contextPath = findContextSetting(after.values, part, null)
    // The parent section also has the context of the pod. The backup job is one manifest.
    const path = part === 'backup' ? contextPath : contextPath.slice(0, -1)
    return [{ blockedPart: isReplaced ? part : null, path, detail }]
  })
}

function listRejectedObjects(before: ReleaseInNamespace, after: ReleaseInNamespace): readonly Obstacle[] {
  return findHostRejections(after.objects, after.values, after.limits).flatMap(
    ({ consumer, isClaim, path, message: detail }): readonly Obstacle[] => {
      const running = findRunning(before, consumer)
      if (!isClaim && arePodsReplaced(running, consumer))
        return [{ blockedPart: consumer.part, path, detail }]
      const isAdded = isClaim
        ? consumer.replicas > countExistingClaims(running, consumer) ||
          !isSameJson(running?.claims, consumer.claims)
        : consumer.replicas > (running?.replicas ?? 0)
      return isAdded ? [{ blockedPart: null, path, detail }] : []
    },
  )
}

/** A paused workload has kept its claims. */
function countExistingClaims(running: QuotaConsumer | undefined, { replicas }: QuotaConsumer): number {
  return running ? running.replicas || replicas : 0
}

/** What one workload or claim uses, before and after the change. */
function measureConsumer(before: ReleaseInNamespace, after: ReleaseInNamespace, consumer: QuotaConsumer) {
  const running = findRunning(before, consumer)
  const measureOld = (fields: Partial<QuotaConsumer>) =>
    sumConsumerUsage(running ? [{ ...running, ...fields }] : [], getUsageDefaults(before.limits))
  const measureNew = (fields: Partial<QuotaConsumer>) =>
    sumConsumerUsage([{ ...consumer, ...fields }], getUsageDefaults(after.limits))
  const oldUsage = sumResourceUsages([
    measureOld({ claims: [] }),
    measureOld({
      workload: null,
      replicas: Math.min(consumer.replicas, countExistingClaims(running, consumer)),
    }),
  ])
  const onePod = { claims: [], replicas: 1 }
  return {
    consumer,
    running,
    growth: subtract(measureNew({}), oldUsage),
    oldPod: measureOld(onePod),
    newPod: arePodsReplaced(running, consumer) ? measureNew(onePod) : {},
    doPodsOverlap: Boolean(
      running?.workload && consumer.workload && willPodsOverlap(running.workload, consumer.workload),
    ),
  }
}

const subtract = (usage: BillionthsByResource, other: BillionthsByResource) =>
  sumResourceUsages([usage, multiplyResourceUsage(other, -1)])

function listExceededQuotas(before: ReleaseInNamespace, after: ReleaseInNamespace): readonly Obstacle[] {
  const { namespace, quotas } = after.limits
  const measures = after.consumers.map((consumer) => measureConsumer(before, after, consumer))
  const removedPods = before.consumers
    .filter((consumer) => !findRunning(after, consumer))
    .map((consumer) => ({ ...consumer, claims: [] }))
  const growth = subtract(
    sumResourceUsages([
      ...measures.map((measure) => measure.growth),
      countRenderedObjects(after.objects, namespace),
    ]),
    sumResourceUsages([
      sumConsumerUsage(removedPods, getUsageDefaults(before.limits)),
      countRenderedObjects(before.objects, namespace),
    ]),
  )
  return quotas.flatMap((quota) =>
    Object.entries(quota.left).flatMap(([quotaKey, left]): readonly Obstacle[] => {
      const key = normaliseQuotaKey(quotaKey)
      const get = (usage: BillionthsByResource | undefined): bigint => usage?.[key] ?? 0n
      const replaced = measures.filter(({ newPod }) => get(newPod) > 0n)
      const overlap = replaced.find(({ doPodsOverlap }) => doPodsOverlap)
      const needed = get(growth) + get(overlap?.oldPod)
      if (needed <= left || (needed <= 0n && replaced.length === 0)) return []

      const blocked = replaced.find(
        ({ newPod, oldPod, doPodsOverlap }) => get(newPod) - (doPodsOverlap ? 0n : get(oldPod)) > left,
      )
      const cause = measures
        .toSorted((a, b) => Number(get(b.growth) - get(a.growth)))
        .find((measure) => get(measure.growth) > 0n)
      const detail = describeShortage(quota, quotaKey, needed, overlap !== undefined)
      return [
        { blockedPart: blocked?.consumer.part ?? null, path: findCause(after.values, key, cause), detail },
      ]
    }),
  )
}

function findCause(
  values: JsonObject,
  key: string,
  measure: ReturnType<typeof measureConsumer> | undefined,
): Path | null {
  if (!measure) return key.startsWith('services.') ? findQuotaSetting(values, 'control-plane', key) : null
  const { consumer, running } = measure
  return findQuotaSetting(
    values,
    consumer.part,
    running && consumer.replicas > running.replicas ? 'count/pods' : key,
  )
}

function describeShortage(quota: NamespaceQuota, key: string, needed: bigint, hasExtraPod: boolean): string {
  if (needed <= 0n)
    return t`The use of ${key} already exceeds the quota ${quota.name}, so a pod that stops is not replaced.`
  const [left, amount] = [formatAmountLeft(quota, key), formatExactQuantity(key, needed)]
  return hasExtraPod
    ? t`The quota ${quota.name} has ${left} of ${key} left, but the change needs ${amount}, including the extra pod of the rollout.`
    : t`The quota ${quota.name} has ${left} of ${key} left, but the change needs ${amount}.`
}
