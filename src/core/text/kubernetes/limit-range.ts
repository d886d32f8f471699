import {
  type AdmittedPod,
  type ContainerResources,
  type LimitRangeAmounts,
  type PodResources,
  applyLimitRangeDefaults,
  computePodUsage,
  resolveLimitRangeDefaults,
} from './pod-usage.ts'
import { type BillionthsByResource, billionthsPerUnit } from './exact-quantities.ts'

// What the API server does with a pod or a claim in a namespace with LimitRanges. Source:
// kubernetes/kubernetes plugin/pkg/admission/limitranger/admission.go@v1.34.3.

export interface NamedLimitRange {
  readonly name: string
  /** False if the release creates it. */
  readonly isFromHost: boolean
  readonly items: readonly LimitRangeAmounts[]
}

export interface LimitViolation {
  readonly limitRange: NamedLimitRange
  /** With `default`, the default limit is below the request. */
  readonly bound: 'min' | 'max' | 'maxLimitRequestRatio' | 'default'
  readonly resource: string
  readonly allowed: bigint
  /** Null if the bound is for a whole pod or a claim. */
  readonly containerName: string | null
  readonly request: bigint | undefined
  readonly limit: bigint | undefined
}

interface MergedDefaults {
  readonly defaults: LimitRangeAmounts
  readonly conflictingResources: ReadonlySet<string>
}

/** Of different defaults, the API server may take any. The result has the smallest, as a lower bound. */
export function mergeLimitRangeDefaults(limitRanges: readonly NamedLimitRange[]): MergedDefaults {
  const candidates = limitRanges.flatMap(listContainerDefaults)
  const conflictingResources = new Set<string>()
  const merge = (field: 'defaultLimits' | 'defaultRequests'): BillionthsByResource => {
    const amounts = new Map<string, bigint>()
    for (const [resource, amount] of candidates.flatMap((candidate) => Object.entries(candidate[field]))) {
      const earlier = amounts.get(resource) ?? amount
      if (earlier !== amount) conflictingResources.add(resource)
      amounts.set(resource, earlier < amount ? earlier : amount)
    }
    return Object.fromEntries(amounts)
  }
  return {
    defaults: { default: merge('defaultLimits'), defaultRequest: merge('defaultRequests') },
    conflictingResources,
  }
}

const listContainerDefaults = ({ items }: NamedLimitRange) =>
  items.filter(({ type }) => type === 'Container').map(resolveLimitRangeDefaults)

/** Adds the defaults to a pod, and checks all bounds, except where conflicting defaults decide. */
export function admitPod(
  pod: PodResources,
  limitRanges: readonly NamedLimitRange[],
): { readonly admittedPod: AdmittedPod; readonly violations: readonly LimitViolation[] } {
  const { defaults, conflictingResources } = mergeLimitRangeDefaults(limitRanges)
  const admittedPod = applyLimitRangeDefaults(pod, [defaults])
  const writtenContainers = [...(pod.containers ?? []), ...(pod.initContainers ?? [])]
  const isCertainFor =
    (containers: readonly ContainerResources[]) =>
    ({ resource }: LimitViolation) =>
      !conflictingResources.has(resource) ||
      containers.every(({ resources }) => resources?.limits?.[resource] !== undefined)
  const violations = [...admittedPod.containers, ...admittedPod.initContainers].flatMap(
    (container, index) => {
      const written = writtenContainers[index] ?? {}
      return [
        ...checkDefaultLimits(written, limitRanges),
        ...checkBounds('Container', container.quotaUsage, limitRanges, container.name),
      ].filter(isCertainFor([written]))
    },
  )
  const podViolations = checkBounds('Pod', computePodUsage(admittedPod), limitRanges)
  return {
    admittedPod,
    violations: [...violations, ...podViolations.filter(isCertainFor(writtenContainers))],
  }
}

/** A claim has only a request, for which both the minimum and the maximum apply. */
export function admitClaim(
  storage: bigint,
  limitRanges: readonly NamedLimitRange[],
): readonly LimitViolation[] {
  return checkBounds(
    'PersistentVolumeClaim',
    { 'requests.storage': storage, 'limits.storage': storage },
    limitRanges,
  )
}

function checkDefaultLimits(
  { name = '', resources = {} }: ContainerResources,
  limitRanges: readonly NamedLimitRange[],
): readonly LimitViolation[] {
  const violations: LimitViolation[] = []
  for (const limitRange of limitRanges) {
    const defaults = listContainerDefaults(limitRange).flatMap(({ defaultLimits }) =>
      Object.entries(defaultLimits),
    )
    for (const [resource, limit] of defaults) {
      const request = resources.requests?.[resource] ?? 0n
      if (resources.limits?.[resource] === undefined && request > limit)
        violations.push({
          limitRange,
          bound: 'default',
          resource,
          allowed: limit,
          containerName: name,
          request,
          limit,
        })
    }
  }
  return violations
}

function checkBounds(
  type: string,
  usage: BillionthsByResource,
  limitRanges: readonly NamedLimitRange[],
  containerName: string | null = null,
): readonly LimitViolation[] {
  const violations: LimitViolation[] = []
  for (const limitRange of limitRanges) {
    const item = limitRange.items.find((candidate) => candidate.type === type)
    for (const bound of ['min', 'max', 'maxLimitRequestRatio'] as const) {
      for (const [resource, allowed] of Object.entries(item?.[bound] ?? {})) {
        const [request, limit] = [usage[`requests.${resource}`], usage[`limits.${resource}`]]
        const candidate = { limitRange, bound, resource, allowed, containerName, request, limit }
        if (!isWithinBound(candidate)) violations.push(candidate)
      }
    }
  }
  return violations
}

function isWithinBound({ bound, allowed, request, limit }: LimitViolation): boolean {
  if (bound === 'min') return request !== undefined && request >= allowed && (limit ?? allowed) >= allowed
  if (bound === 'max') return limit !== undefined && limit <= allowed && (request ?? 0n) <= allowed
  // A ratio needs two amounts above zero. This compares it without a division, which would round.
  return Boolean(limit && request && limit * billionthsPerUnit <= allowed * request)
}

/** A quota for CPU or memory requires every container to state that amount. */
export function listContainersWithoutAmount(
  { containers, initContainers }: AdmittedPod,
  quotaKey: string,
): readonly string[] {
  if (!/^((requests|limits)\.)?(cpu|memory)$/.test(quotaKey)) return []
  return [...containers, ...initContainers]
    .filter(({ quotaUsage }) => quotaUsage[quotaKey] === undefined)
    .map(({ name }) => name)
}
