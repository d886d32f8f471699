import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import type { Path } from '../../text/json.ts'
import { type ExactAmounts, billionthsPerUnit } from './amounts.ts'
import type { DecodedPod } from './containers.ts'
import type { RejectionStage, ApiServerDecoded } from './decode.ts'
import { missingCompanionReason, notFoundReason } from './reasons.ts'
import { resolveLimitRangeDefaults } from './resources.ts'

// Simulates the admission controllers of Kubernetes for a release in an empty namespace. It finds pods that
// would be rejected because of the release's own LimitRange or ResourceQuota, or because their service
// account is missing. Amounts are exact integers, counted in billionths.

/** A valid object, as the API server reads it. */
export interface ValidObject {
  readonly kind?: string
  readonly metadata?: { readonly name?: string }
  readonly spec?: ApiServerDecoded<StatefulSetSpec> &
    ApiServerDecoded<Core.LimitRangeSpec> &
    ApiServerDecoded<Core.ResourceQuotaSpec> &
    ApiServerDecoded<Core.ServiceSpec>
}
export type ReportAdmissionFault = (
  object: ValidObject,
  stage: RejectionStage,
  path: Path,
  reason: string,
) => void

const podPath = ['spec', 'template', 'spec']

/** Stands for a missing amount in comparisons. It is less than every real one, including 0. */
const missingAmount = -1n

function addAmounts(sum: ExactAmounts, addend: ExactAmounts, times = 1n): ExactAmounts {
  const result = { ...sum }
  for (const [name, amount] of Object.entries(addend)) result[name] = (result[name] ?? 0n) + amount * times
  return result
}
function maxAmounts(a: ExactAmounts, b: ExactAmounts): ExactAmounts {
  const result = { ...a }
  for (const [name, amount] of Object.entries(b))
    if (amount > (result[name] ?? missingAmount)) result[name] = amount
  return result
}

interface ContainerResources {
  readonly name: string
  readonly limits: ExactAmounts
  readonly requests: ExactAmounts
  /** The amounts under the names that quotas use: `cpu`, `requests.cpu` and `limits.cpu`. */
  readonly usage: ExactAmounts
}

/** Returns the resources of a container after the defaults of all limit ranges are applied. */
function resolveResources(
  { name = '', resources = {} }: ApiServerDecoded<Core.Container>,
  limitRangeItems: readonly ApiServerDecoded<Core.LimitRangeItem>[],
): ContainerResources {
  const { limits: declaredLimits, requests: declaredRequests } = resources
  const defaults = limitRangeItems.map(resolveLimitRangeDefaults)
  const limits: ExactAmounts = Object.assign(
    {},
    ...defaults.map(({ limit }) => limit),
    declaredLimits,
  ) as ExactAmounts
  // Later entries win. A limit without a request also serves as the request.
  const requests = Object.assign(
    {},
    ...defaults.map(({ request }) => request),
    declaredLimits,
    declaredRequests,
  ) as ExactAmounts
  const usage = Object.fromEntries([
    ...Object.entries(requests).flatMap(([key, amount]) => [
      [key, amount] as const,
      [`requests.${key}`, amount] as const,
    ]),
    ...Object.entries(limits).map(([key, amount]) => [`limits.${key}`, amount] as const),
  ])
  return { name, limits, requests, usage }
}

/** Returns why a LimitRange rejects a container, or '' if none does. */
function findLimitRangeViolation(
  { limits, requests }: ContainerResources,
  limitRangeItems: readonly ApiServerDecoded<Core.LimitRangeItem>[],
): string {
  for (const [name, amount] of Object.entries(requests)) {
    const limit = limits[name]
    if (limit !== undefined && amount > limit)
      return t`with the defaults of the LimitRange, the request for ${name} is larger than the limit`
  }
  for (const { min = {}, max = {}, maxLimitRequestRatio = {} } of limitRangeItems) {
    for (const [name, amount] of Object.entries(min))
      if ((requests[name] ?? missingAmount) < amount || (limits[name] ?? amount) < amount)
        return t`the LimitRange requires more ${name}`
    for (const [name, amount] of Object.entries(max))
      if (limits[name] === undefined || limits[name] > amount || (requests[name] ?? 0n) > amount)
        return t`the LimitRange allows less ${name}`
    for (const [name, ratio] of Object.entries(maxLimitRequestRatio)) {
      const [limit, request] = [limits[name], requests[name]]
      if (!limit || !request || limit * billionthsPerUnit > ratio * request)
        return missingCompanionReason(
          `limits.${name} / requests.${name} ≤ ${Number(ratio) / Number(billionthsPerUnit)}`,
        )
    }
  }
  return ''
}

/**
 * Sums what one pod uses: all its containers together, or the peak during initialisation if that is more. The
 * list has the main containers first, then the init containers.
 */
function sumPodUsage(pod: DecodedPod, containerResources: readonly ContainerResources[]): ExactAmounts {
  const mainContainerCount = (pod.containers ?? []).length
  let sidecarUsage: ExactAmounts = {}
  let initPeak: ExactAmounts = {}
  for (const [index, container] of (pod.initContainers ?? []).entries()) {
    const usage = containerResources[mainContainerCount + index]?.usage ?? {}
    const usageWithSidecars = addAmounts(sidecarUsage, usage)
    if (container.restartPolicy === 'Always') sidecarUsage = usageWithSidecars
    initPeak = maxAmounts(initPeak, usageWithSidecars)
  }
  const mainUsage = containerResources
    .slice(0, mainContainerCount)
    .reduce<ExactAmounts>((sum, { usage }) => addAmounts(sum, usage), {})
  return maxAmounts(addAmounts(mainUsage, sidecarUsage), initPeak)
}

function countQuotaObjects(objects: readonly ValidObject[]): ExactAmounts {
  let totalUsage: ExactAmounts = {}
  for (const { spec = {} } of objects.filter(({ kind }) => kind === 'Service')) {
    const { type = '', ports = [], allocateLoadBalancerNodePorts } = spec
    const isBalancer = type === 'LoadBalancer'
    const nodePorts =
      isBalancer && allocateLoadBalancerNodePorts === false ? ports.filter(({ nodePort }) => nodePort) : ports
    totalUsage = addAmounts(totalUsage, {
      services: billionthsPerUnit,
      'services.loadbalancers': isBalancer ? billionthsPerUnit : 0n,
      'services.nodeports':
        isBalancer || type === 'NodePort' ? billionthsPerUnit * BigInt(nodePorts.length) : 0n,
    })
  }
  for (const [kind, name] of [
    ['Secret', 'secrets'],
    ['ConfigMap', 'configmaps'],
    ['PersistentVolumeClaim', 'persistentvolumeclaims'],
  ] as const)
    totalUsage = addAmounts(totalUsage, {
      [name]: billionthsPerUnit * BigInt(objects.filter((object) => object.kind === kind).length),
    })
  return totalUsage
}

/**
 * Reports the pods and objects that admission would reject. The stage `pod` means that a workload is
 * accepted, but its pods are not created.
 */
export function simulateAdmission(objects: readonly ValidObject[], report: ReportAdmissionFault): void {
  const accounts = new Set(
    objects.filter(({ kind }) => kind === 'ServiceAccount').map(({ metadata }) => metadata?.name),
  ).add('default')
  const limitRangeItems = objects
    .flatMap(({ kind, spec }) => (kind === 'LimitRange' ? (spec?.limits ?? []) : []))
    .filter(({ type }) => type === 'Container')
  // A quota with a scope applies only to some pods, and is not simulated.
  const quotas = objects.filter(
    ({ kind, spec }) => kind === 'ResourceQuota' && !spec?.scopes?.length && !spec?.scopeSelector,
  )
  let totalUsage: ExactAmounts = {}
  for (const workload of objects.filter(({ kind = '' }) => ['StatefulSet', 'Deployment'].includes(kind))) {
    const pod: DecodedPod = workload.spec?.template?.spec ?? {}
    const account = pod.serviceAccountName || pod.serviceAccount || 'default'
    if (!accounts.has(account))
      report(
        workload,
        'pod',
        [...podPath, 'serviceAccountName'],
        notFoundReason(t`service account called "${account}"`),
      )
    if (limitRangeItems.length + quotas.length === 0) continue

    // Check each container against the limit ranges.
    const containerResources = [...(pod.containers ?? []), ...(pod.initContainers ?? [])].map((container) =>
      resolveResources(container, limitRangeItems),
    )
    for (const resources of containerResources) {
      const reason = findLimitRangeViolation(resources, limitRangeItems)
      if (reason) report(workload, 'pod', [...podPath, 'containers'], `${resources.name}: ${reason}`)
    }

    // Add the pods and their volume claims to the usage that the quotas limit.
    const replicas = BigInt(workload.spec?.replicas ?? 1)
    if (replicas > 0n && !pod.resources) checkRequiredResources(workload, containerResources, quotas, report)
    totalUsage = addAmounts(addAmounts(totalUsage, sumPodUsage(pod, containerResources), replicas), {
      pods: billionthsPerUnit * replicas,
      'count/pods': billionthsPerUnit * replicas,
    })
    for (const { spec } of workload.spec?.volumeClaimTemplates ?? [])
      totalUsage = addAmounts(
        totalUsage,
        {
          persistentvolumeclaims: billionthsPerUnit,
          'requests.storage': spec?.resources?.requests?.['storage'] ?? 0n,
        },
        replicas,
      )
  }
  if (quotas.length > 0) checkQuotas(quotas, addAmounts(totalUsage, countQuotaObjects(objects)), report)
}

/** A quota for cpu or memory requires every container to state it. */
function checkRequiredResources(
  workload: ValidObject,
  containerResources: readonly ContainerResources[],
  quotas: readonly ValidObject[],
  report: ReportAdmissionFault,
): void {
  for (const name of new Set(quotas.flatMap(({ spec }) => Object.keys(spec?.hard ?? {})))) {
    if (!/^((requests|limits)\.)?(cpu|memory)$/.test(name)) continue
    const containerNames = containerResources
      .filter(({ usage }) => usage[name] === undefined)
      .map((resources) => resources.name)
    if (containerNames.length > 0)
      report(
        workload,
        'pod',
        [...podPath, 'containers'],
        t`the quota requires ${name} for ${containerNames.join(', ')}`,
      )
  }
}

function checkQuotas(
  quotas: readonly ValidObject[],
  totalUsage: ExactAmounts,
  report: ReportAdmissionFault,
): void {
  for (const quota of quotas)
    for (const [name, hard] of Object.entries(quota.spec?.hard ?? {})) {
      if ((totalUsage[name] ?? 0n) <= hard) continue
      // Helm creates these itself; everything else is created by controllers later.
      const stage = /^(services|secrets|configmaps)/.test(name) ? 'invalid' : 'pod'
      report(
        quota,
        stage,
        ['spec', 'hard', name],
        t`this release alone needs ${Number(totalUsage[name]) / Number(billionthsPerUnit)} of ${name}`,
      )
    }
}
