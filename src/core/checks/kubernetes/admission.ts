import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import type { Path } from '../../text/json.ts'
import { type ExactAmounts, unit } from './amounts.ts'
import type { DecodedPod } from './containers.ts'
import type { Stage, Decoded } from './decode.ts'
import { needs, notFound } from './reasons.ts'
import { completed } from './resources.ts'

/** What admission rejects when all objects of a release arrive in an empty namespace: its own limits, quotas and accounts. */

/** A valid object, as the API server reads it. */
export interface ValidObject {
  readonly kind?: string
  readonly metadata?: { readonly name?: string }
  readonly spec?: Decoded<StatefulSetSpec> &
    Decoded<Core.LimitRangeSpec> &
    Decoded<Core.ResourceQuotaSpec> &
    Decoded<Core.ServiceSpec>
}
export type Admit = (object: ValidObject, stage: Stage, path: Path, reason: string) => void

const podPath = ['spec', 'template', 'spec']

function plus(sum: ExactAmounts, more: ExactAmounts, times = 1n): ExactAmounts {
  const result = { ...sum }
  for (const [name, amount] of Object.entries(more)) result[name] = (result[name] ?? 0n) + amount * times
  return result
}
function larger(a: ExactAmounts, b: ExactAmounts): ExactAmounts {
  const result = { ...a }
  for (const [name, amount] of Object.entries(b)) if (amount > (result[name] ?? -1n)) result[name] = amount
  return result
}

interface Size {
  readonly name: string
  readonly limits: ExactAmounts
  readonly requests: ExactAmounts
  /** As quotas count it: `cpu`, `requests.cpu` and `limits.cpu`. */
  readonly usage: ExactAmounts
}

/** The resources of a container after the defaults of all limit ranges. */
function sizeOf(
  { name = '', resources = {} }: Decoded<Core.Container>,
  items: readonly Decoded<Core.LimitRangeItem>[],
): Size {
  const { limits: ownLimits, requests: ownRequests } = resources
  const defaults = items.map(completed)
  const limits: ExactAmounts = Object.assign(
    {},
    ...defaults.map(({ limit }) => limit),
    ownLimits,
  ) as ExactAmounts
  const requests = Object.assign(
    {},
    ...defaults.map(({ request }) => request),
    ownLimits,
    ownRequests,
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

function faultOfSize({ limits, requests }: Size, items: readonly Decoded<Core.LimitRangeItem>[]): string {
  for (const [name, amount] of Object.entries(requests)) {
    const limit = limits[name]
    if (limit !== undefined && amount > limit)
      return t`with the defaults of the LimitRange, the request for ${name} is larger than the limit`
  }
  for (const { min = {}, max = {}, maxLimitRequestRatio = {} } of items) {
    for (const [name, amount] of Object.entries(min))
      if ((requests[name] ?? -1n) < amount || (limits[name] ?? amount) < amount)
        return t`the LimitRange requires more ${name}`
    for (const [name, amount] of Object.entries(max))
      if (limits[name] === undefined || limits[name] > amount || (requests[name] ?? 0n) > amount)
        return t`the LimitRange allows less ${name}`
    for (const [name, ratio] of Object.entries(maxLimitRequestRatio)) {
      const [limit, request] = [limits[name], requests[name]]
      if (!limit || !request || limit * unit > ratio * request)
        return needs(`limits.${name} / requests.${name} ≤ ${Number(ratio) / Number(unit)}`)
    }
  }
  return ''
}

/** What the pods use together: all containers, or the largest init container if that is more. */
function usageOf(pod: DecodedPod, sizes: readonly Size[]): ExactAmounts {
  const ofMain = (pod.containers ?? []).length
  let staying: ExactAmounts = {}
  let peak: ExactAmounts = {}
  for (const [index, container] of (pod.initContainers ?? []).entries()) {
    const usage = sizes[ofMain + index]?.usage ?? {}
    const together = plus(staying, usage)
    if (container.restartPolicy === 'Always') staying = together
    peak = larger(peak, together)
  }
  const main = sizes.slice(0, ofMain).reduce<ExactAmounts>((sum, { usage }) => plus(sum, usage), {})
  return larger(plus(main, staying), peak)
}

function usageOfServices(objects: readonly ValidObject[]): ExactAmounts {
  let used: ExactAmounts = {}
  for (const { spec = {} } of objects.filter(({ kind }) => kind === 'Service')) {
    const { type = '', ports = [], allocateLoadBalancerNodePorts } = spec
    const isBalancer = type === 'LoadBalancer'
    const open =
      isBalancer && allocateLoadBalancerNodePorts === false ? ports.filter(({ nodePort }) => nodePort) : ports
    used = plus(used, {
      services: unit,
      'services.loadbalancers': isBalancer ? unit : 0n,
      'services.nodeports': isBalancer || type === 'NodePort' ? unit * BigInt(open.length) : 0n,
    })
  }
  for (const [kind, name] of [
    ['Secret', 'secrets'],
    ['ConfigMap', 'configmaps'],
    ['PersistentVolumeClaim', 'persistentvolumeclaims'],
  ] as const)
    used = plus(used, { [name]: unit * BigInt(objects.filter((object) => object.kind === kind).length) })
  return used
}

export function admit(objects: readonly ValidObject[], report: Admit): void {
  const accounts = new Set(
    objects.filter(({ kind }) => kind === 'ServiceAccount').map(({ metadata }) => metadata?.name),
  ).add('default')
  const items = objects
    .flatMap(({ kind, spec }) => (kind === 'LimitRange' ? (spec?.limits ?? []) : []))
    .filter(({ type }) => type === 'Container')
  const quotas = objects.filter(
    ({ kind, spec }) => kind === 'ResourceQuota' && !spec?.scopes?.length && !spec?.scopeSelector,
  )
  let used: ExactAmounts = {}
  for (const workload of objects.filter(({ kind = '' }) => ['StatefulSet', 'Deployment'].includes(kind))) {
    const pod: DecodedPod = workload.spec?.template?.spec ?? {}
    const account = pod.serviceAccountName || pod.serviceAccount || 'default'
    if (!accounts.has(account))
      report(
        workload,
        'pod',
        [...podPath, 'serviceAccountName'],
        notFound(t`service account called "${account}"`),
      )
    if (items.length + quotas.length === 0) continue
    const sizes = [...(pod.containers ?? []), ...(pod.initContainers ?? [])].map((one) => sizeOf(one, items))
    for (const size of sizes) {
      const reason = faultOfSize(size, items)
      if (reason) report(workload, 'pod', [...podPath, 'containers'], `${size.name}: ${reason}`)
    }
    const replicas = BigInt(workload.spec?.replicas ?? 1)
    if (replicas > 0n && !pod.resources) checkStated(workload, sizes, quotas, report)
    used = plus(plus(used, usageOf(pod, sizes), replicas), {
      pods: unit * replicas,
      'count/pods': unit * replicas,
    })
    for (const { spec } of workload.spec?.volumeClaimTemplates ?? [])
      used = plus(
        used,
        { persistentvolumeclaims: unit, 'requests.storage': spec?.resources?.requests?.['storage'] ?? 0n },
        replicas,
      )
  }
  if (quotas.length > 0) checkQuotas(quotas, plus(used, usageOfServices(objects)), report)
}

/** A quota for cpu or memory requires every container to state it. */
function checkStated(
  workload: ValidObject,
  sizes: readonly Size[],
  quotas: readonly ValidObject[],
  report: Admit,
): void {
  for (const name of new Set(quotas.flatMap(({ spec }) => Object.keys(spec?.hard ?? {})))) {
    if (!/^((requests|limits)\.)?(cpu|memory)$/.test(name)) continue
    const missing = sizes.filter(({ usage }) => usage[name] === undefined).map((size) => size.name)
    if (missing.length > 0)
      report(
        workload,
        'pod',
        [...podPath, 'containers'],
        t`the quota requires ${name} for ${missing.join(', ')}`,
      )
  }
}

function checkQuotas(quotas: readonly ValidObject[], used: ExactAmounts, report: Admit): void {
  for (const quota of quotas)
    for (const [name, hard] of Object.entries(quota.spec?.hard ?? {})) {
      if ((used[name] ?? 0n) <= hard) continue
      // Helm creates these itself; everything else is created by controllers later.
      const stage = /^(services|secrets|configmaps)/.test(name) ? 'invalid' : 'pod'
      report(
        quota,
        stage,
        ['spec', 'hard', name],
        t`this release alone needs ${Number(used[name]) / Number(unit)} of ${name}`,
      )
    }
}
