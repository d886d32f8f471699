import { t } from '../../../../i18n/index.ts'
import {
  policyEnabledPaths,
  type ContainerWithResources,
  readResourceAmount,
  listContainersWithResources,
  containerResourceNames,
} from '../../../cluster/topology/resources/resources.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import { type Json, type Path } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import type { RuleContext, RawFinding } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatComponentName, toShortText } from '../../engine/wording.ts'
import { getNamespaceLimits } from '../manifests/rendered-objects.ts'
import { mergeLimitRangeDefaults } from '../../../text/kubernetes/limit-range.ts'
import { isInQuotaScope } from '../../../cluster/topology/resources/pod-quota.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'

// The chart's LimitRange and ResourceQuota are meant for tenants, but also apply to the containers of the
// virtual cluster itself. These functions report containers that they would starve or reject. The rules that
// call them are in `limits.ts`.

/** One resource of one container, such as the `memory` of etcd. */
interface ContainerResource {
  readonly container: ContainerWithResources
  readonly resource: string
}

/** If a quota has one of the `quotaKeys`, every container must set this request or limit. */
interface QuotaRequirement {
  readonly kind: 'requests' | 'limits'
  readonly resource: string
  readonly quotaKeys: readonly string[]
}

const limitRangePath = splitDottedPath('policies.limitRange')
const quotaPath = splitDottedPath('policies.resourceQuota.quota')

/** The limits that we recommend, by component and resource. They leave room for the usual load. */
export const recommendedLimits: Partial<
  Record<ContainerWithResources['componentName'], Readonly<Record<string, string>>>
> = {
  'control plane': { cpu: '2', memory: '2Gi' },
  etcd: { cpu: '1', memory: '2Gi' },
}

/** Source: kubernetes/kubernetes pkg/quota/v1/evaluator/core/pods.go@v1.34.3. */
const quotaRequirements: readonly QuotaRequirement[] = [
  { kind: 'limits', resource: 'cpu', quotaKeys: ['limits.cpu'] },
  { kind: 'limits', resource: 'memory', quotaKeys: ['limits.memory'] },
  { kind: 'requests', resource: 'cpu', quotaKeys: ['requests.cpu', 'cpu'] },
  { kind: 'requests', resource: 'memory', quotaKeys: ['requests.memory', 'memory'] },
]

/**
 * Checks whether a limit, in cores or bytes, is so low that the control plane may restart. The control plane
 * has been seen to lose its leader lease with 500m CPU, and it uses about 560 MiB when idle.
 */
export function starvesControlPlane(resource: string, amount: number): boolean {
  if (resource === 'cpu') return amount < 1
  return resource === 'memory' && amount < bytesPerGibibyte
}

/**
 * Reports the containers, other than CoreDNS, that request more than the default limit of the LimitRange, and
 * have no limit of their own.
 */
export function reportDefaultLimitsBelowRequests(context: RuleContext): readonly RawFinding[] {
  return listEachResourceOfEachContainer(context)
    .filter(({ container }) => container.componentName !== 'CoreDNS')
    .flatMap((containerResource) => checkRequestFitsDefaultLimit(context, containerResource))
}

function checkRequestFitsDefaultLimit(
  context: RuleContext,
  { container, resource }: ContainerResource,
): readonly RawFinding[] {
  const request = readResourceAmount(context, container, 'requests', resource)
  const limit = readResourceAmount(context, container, 'limits', resource)
  const defaultLimit = readLimitRangeValue(context, 'default', resource)
  const defaultAmount = quantityToNumber(defaultLimit)
  const hasOwnLimit = limit.rawValue !== undefined
  if (hasOwnLimit || request.amount === null || defaultAmount === null) return []
  if (request.amount <= defaultAmount) return []
  if (mergeLimitRangeDefaults(getNamespaceLimits(context).limitRanges).conflictingResources.has(resource))
    return []

  const requestText = toShortText(request.rawValue)
  return [
    {
      paths: [limit.path, request.path],
      message: t`The LimitRange limits ${formatComponentName(container)} to ${toShortText(defaultLimit)} ${resource}, below its request of ${requestText}.`,
      fix: fix.safe(t`Set the limit to ${requestText}`, editValue.set(limit.path, request.rawValue ?? '')),
    },
  ]
}

/** Reports where the control plane or etcd gets a default limit that is below the recommended one. */
export function reportLowDefaultLimits(context: RuleContext): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const container of listContainersWithResources(context)) {
    const recommendedLimitsByResource = recommendedLimits[container.componentName] ?? {}
    for (const [resource, recommendedLimit] of Object.entries(recommendedLimitsByResource)) {
      findings.push(...checkDefaultLimitSuffices(context, { container, resource }, recommendedLimit))
    }
  }
  return findings
}

function checkDefaultLimitSuffices(
  context: RuleContext,
  { container, resource }: ContainerResource,
  recommendedLimit: string,
): readonly RawFinding[] {
  const limit = readResourceAmount(context, container, 'limits', resource)
  const defaultLimit = readLimitRangeValue(context, 'default', resource)
  const defaultAmount = quantityToNumber(defaultLimit)
  const recommendedAmount = quantityToNumber(recommendedLimit) ?? 0
  const hasOwnLimit = limit.rawValue !== undefined
  if (hasOwnLimit || defaultAmount === null || defaultAmount >= recommendedAmount) return []

  const isEtcd = container.componentName === 'etcd'
  let finding: RawFinding = {
    paths: [limit.path, policyEnabledPaths.limitRange],
    message: isEtcd
      ? t`etcd gets the default limit of ${toShortText(defaultLimit)} ${resource}.`
      : t`The control plane gets the default limit of ${toShortText(defaultLimit)} ${resource}.`,
  }
  const mayRestartControlPlane = !isEtcd && starvesControlPlane(resource, defaultAmount)
  if (mayRestartControlPlane) finding = { ...finding, severity: 'warning' }

  const requestAmount = readResourceAmount(context, container, 'requests', resource).amount ?? 0
  // A limit must not be below the request, so the recommended limit is no fix for a higher request.
  if (requestAmount > recommendedAmount) return [finding]
  const setLimitEdit = editValue.set(limit.path, recommendedLimit)
  return [{ ...finding, fix: fix.safe(t`Set the limit to ${recommendedLimit} ${resource}`, setLimitEdit) }]
}

/** Reports the containers that lack a request or limit which the quota requires. */
export function reportAmountsRequiredByQuota(context: RuleContext): readonly RawFinding[] {
  const quota = read.object(context.values, quotaPath)
  const { defaults } = mergeLimitRangeDefaults(getNamespaceLimits(context).limitRanges)
  const requirements = quotaRequirements
    .filter(({ quotaKeys }) => quotaKeys.some((key) => quota[key] !== undefined && quota[key] !== null))
    .filter(
      ({ kind, resource }) =>
        defaults[kind === 'limits' ? 'default' : 'defaultRequest']?.[resource] === undefined,
    )
  return listContainersWithResources(context)
    .filter((container) =>
      isInQuotaScope(context.values, read.object(context.values, getPriorityClassSection(container))),
    )
    .flatMap((container) => reportUnmetQuotaRequirements(context, container, requirements))
}

function reportUnmetQuotaRequirements(
  context: RuleContext,
  container: ContainerWithResources,
  requirements: readonly QuotaRequirement[],
): readonly RawFinding[] {
  const unmetRequirements = requirements.filter(({ kind, resource }) => {
    const hasAmount = (amountKind: QuotaRequirement['kind']): boolean =>
      readResourceAmount(context, container, amountKind, resource).rawValue !== undefined
    // A limit meets both kinds of requirement, because Kubernetes uses it as the request if that is not set.
    return !hasAmount(kind) && !hasAmount('limits')
  })
  const [firstUnmet] = unmetRequirements
  if (!firstUnmet) return []
  const missingNames = unmetRequirements.map(({ kind, resource }) => `${kind}.${resource}`).join(', ')
  const name = formatComponentName(container)
  const finding = {
    paths: [[...container.path, firstUnmet.kind, firstUnmet.resource], policyEnabledPaths.limitRange],
    fix: fix.toConfirm(t`Enable the LimitRange`, editValue.set(policyEnabledPaths.limitRange, true)),
  }
  if (getNamespaceLimits(context).areLimitRangesRead)
    return [
      {
        ...finding,
        message: t`No pod is created: ${name} has no ${missingNames}, which the quota requires.`,
      },
    ]
  const message = t`No pod is created, unless the namespace has a LimitRange: ${name} has no ${missingNames}, which the quota requires.`
  return [{ ...finding, message, stops: 'nothing' }]
}

/**
 * Reports each resource of a container that is below the `min` of the LimitRange, or else above its `max`.
 */
export function reportAmountsOutsideLimitRange(context: RuleContext): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const containerResource of listEachResourceOfEachContainer(context)) {
    const finding =
      checkRequestAgainstMin(context, containerResource) ?? checkLimitAgainstMax(context, containerResource)
    if (finding) findings.push(finding)
  }
  return findings
}

function checkRequestAgainstMin(
  context: RuleContext,
  { container, resource }: ContainerResource,
): RawFinding | null {
  const min = readLimitRangeValue(context, 'min', resource)
  const minAmount = quantityToNumber(min)
  const request = readResourceAmount(context, container, 'requests', resource)
  const limit = readResourceAmount(context, container, 'limits', resource)
  const defaultRequest = readLimitRangeValue(context, 'defaultRequest', resource)
  const effectiveRequest = request.amount ?? limit.amount ?? quantityToNumber(defaultRequest)
  const isBelowMin = minAmount !== null && effectiveRequest !== null && effectiveRequest < minAmount
  if (!isBelowMin) return null
  return {
    paths: [request.path, [...limitRangePath, 'min', resource]],
    message: t`The LimitRange rejects the pod: ${formatComponentName(container)} requests less ${resource} than ${toShortText(min)}.`,
    fix: fix.toConfirm(t`Request ${toShortText(min)}`, editValue.set(request.path, min ?? '')),
  }
}

function checkLimitAgainstMax(
  context: RuleContext,
  { container, resource }: ContainerResource,
): RawFinding | null {
  const max = readLimitRangeValue(context, 'max', resource)
  const maxAmount = quantityToNumber(max)
  const limit = readResourceAmount(context, container, 'limits', resource)
  const effectiveLimit = limit.amount ?? quantityToNumber(readLimitRangeValue(context, 'default', resource))
  const isAboveMax = maxAmount !== null && effectiveLimit !== null && effectiveLimit > maxAmount
  if (!isAboveMax) return null
  return {
    paths: [limit.path, [...limitRangePath, 'max', resource]],
    message: t`The LimitRange rejects the pod: ${formatComponentName(container)} has a higher ${resource} limit than ${toShortText(max)}.`,
  }
}

/** Lists CPU, memory and ephemeral storage for each container of the virtual cluster itself. */
function listEachResourceOfEachContainer(context: RuleContext): readonly ContainerResource[] {
  return listContainersWithResources(context).flatMap((container) =>
    containerResourceNames.map((resource) => ({ container, resource })),
  )
}

/** Reads a setting such as `policies.limitRange.min.cpu`. The section `default` has the default limits. */
function readLimitRangeValue(
  { values }: RuleContext,
  section: 'min' | 'max' | 'default' | 'defaultRequest',
  resource: string,
): Json | undefined {
  return getAtPath(values, [...limitRangePath, section, resource])
}

function getPriorityClassSection({ componentName }: ContainerWithResources): Path {
  if (componentName === 'CoreDNS') return ['sync', 'toHost', 'pods']
  return [
    ...valuePaths[componentName === 'etcd' ? 'etcdStatefulSet' : 'controlPlaneStatefulSet'],
    'scheduling',
  ]
}
