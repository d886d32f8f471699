import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { type ExactAmounts, parseAmount, roundUpToMillis, billionthsPerUnit } from './amounts.ts'
import { type ChecksByType, hasDuplicateKeys, createNestedReporter, type ReportFault } from './checks.ts'
import type { ApiServerDecoded } from './decode.ts'
import { type ValidationContext, checkLabelKeyFormat } from './formats.ts'
import {
  maximumReason,
  duplicateValueReason,
  missingCompanionReason,
  notFoundReason,
  conflictsReason,
  requiresConditionReason,
  allowedValuesReason,
} from './reasons.ts'

// Repeats the API server's validation of resource requests and limits, ResourceQuotas and LimitRanges.
// Amounts are exact integers, counted in billionths. An empty reason means that a value is valid, and
// `reportFault` ignores it.

const countedResources =
  'pods resourcequotas services replicationcontrollers secrets configmaps persistentvolumeclaims services.nodeports services.loadbalancers'.split(
    ' ',
  )
const computeResources = ['cpu', 'memory', 'ephemeral-storage']
const quotaResources = [
  ...countedResources,
  ...computeResources,
  ...computeResources.flatMap((name) => [`requests.${name}`, `limits.${name}`]),
  'requests.storage',
]
export const isHugePagesResource = (name: string): boolean => name.startsWith('hugepages-')
/**
 * Kubernetes itself defines the native resources, such as `cpu`. Others, such as `example.com/gpu`, are
 * "extended".
 */
const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/')
const isExtended = (name: string): boolean =>
  !isNative(name) && !name.startsWith('requests.') && checkLabelKeyFormat(`requests.${name}`) === ''

function checkResourceName(name: string): string {
  const reason = checkLabelKeyFormat(name)
  if (reason) return reason
  const isKnown = name.includes('/')
    ? isNative(name) || isExtended(name)
    : computeResources.includes(name) || isHugePagesResource(name)
  return isKnown ? '' : t`"${name}" is not a resource: use cpu, memory or a name such as example.com/gpu`
}

function checkAmount(name: string, amount: bigint): string {
  if (amount < 0n) return t`it must not be negative`
  const isCount = countedResources.includes(name) || isExtended(name)
  return isCount && roundUpToMillis(amount) % 1000n !== 0n ? t`it must be a whole number` : ''
}

export function checkResources(
  { limits = {}, requests = {}, claims = [] }: ApiServerDecoded<Core.ResourceRequirements>,
  reportFault: ReportFault,
  context: ValidationContext,
): void {
  for (const [list, map] of Object.entries({ limits, requests }))
    for (const [name, amount] of Object.entries(map)) {
      reportFault(checkResourceName(name) || checkAmount(name, amount), list, name)
      if (!isHugePagesResource(name)) continue
      const pageSize = parseAmount(name.slice('hugepages-'.length))
      if (pageSize === null || pageSize === 0n || amount % pageSize !== 0n)
        reportFault(t`it must be a multiple of the page size`, list, name)
    }
  for (const [name, amount] of Object.entries(requests)) {
    const limit = limits[name]
    const mustEqualLimit = !isNative(name) || isHugePagesResource(name)
    if (limit === undefined) {
      if (mustEqualLimit) reportFault(missingCompanionReason(`limits.${name}`), 'requests', name)
    } else if (mustEqualLimit) {
      if (amount !== limit) reportFault(t`request and limit must be equal`, 'requests', name)
    } else if (roundUpToMillis(amount) > roundUpToMillis(limit))
      reportFault(t`the request is larger than the limit`, 'requests', name)
  }
  const names = Object.keys({ ...limits, ...requests })
  if (names.some(isHugePagesResource) && !names.includes('cpu') && !names.includes('memory'))
    reportFault(missingCompanionReason('cpu, memory'))
  for (const { name = '' } of claims)
    if (!context.resourceClaimNames?.includes(name))
      reportFault(notFoundReason(`resourceClaims "${name}"`), 'claims')
}

const podResources = [
  'pods',
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
  'limits.cpu',
  'limits.memory',
]
/** The resources that a quota with each scope can limit. */
const resourcesByScope: Readonly<Record<string, readonly string[]>> = {
  BestEffort: ['pods'],
  VolumeAttributesClass: ['persistentvolumeclaims', 'requests.storage'],
  Terminating: podResources,
  NotTerminating: podResources,
  NotBestEffort: podResources,
  PriorityClass: podResources,
  CrossNamespacePodAffinity: podResources,
}
const scopesWithValues = ['PriorityClass', 'VolumeAttributesClass']

/** Checks one scope of a quota against `hard`, the amounts that the quota limits. */
function checkScope(
  { scopeName = '', operator = '', values = [] }: ApiServerDecoded<Core.ScopedResourceSelectorRequirement>,
  hard: ExactAmounts,
): string {
  const allowedResources = Object.hasOwn(resourcesByScope, scopeName)
    ? resourcesByScope[scopeName]
    : undefined
  if (!allowedResources) return ''
  const forbiddenResources = Object.keys(hard).filter(
    (name) => quotaResources.includes(name) && !allowedResources.includes(name),
  )
  if (forbiddenResources.length > 0)
    return t`a quota with the scope ${scopeName} cannot limit ${forbiddenResources.slice(0, 3).join(', ')}`
  if (!scopesWithValues.includes(scopeName) && operator !== 'Exists')
    return requiresConditionReason('operator: Exists')
  const needsValues = operator.endsWith('In')
  const hasValues = values.length > 0
  return needsValues === hasValues ? '' : t`only In and NotIn need values`
}

/**
 * Returns the default limits and requests of a LimitRange item. For containers, the API server derives
 * missing ones from `max` and `min`.
 */
export function resolveLimitRangeDefaults(item: ApiServerDecoded<Core.LimitRangeItem>): {
  readonly limit: ExactAmounts
  readonly request: ExactAmounts
} {
  if (item.type !== 'Container') return { limit: item.default ?? {}, request: item.defaultRequest ?? {} }
  const limit = { ...item.max, ...item.default }
  return { limit, request: { ...item.min, ...limit, ...item.defaultRequest } }
}

const limitFields = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const

function checkLimits(item: ApiServerDecoded<Core.LimitRangeItem>, reportFault: ReportFault): void {
  const { type = '', max = {}, min = {}, maxLimitRequestRatio: ratios = {} } = item
  const { limit, request } = resolveLimitRangeDefaults(item)
  // In each pair, the first amounts must not be larger than the second.
  const orderedPairs = [
    ['min', min, 'max', max],
    ['min', min, 'defaultRequest', request],
    ['defaultRequest', request, 'max', max],
    ['defaultRequest', request, 'default', limit],
    ['min', min, 'default', limit],
    ['default', limit, 'max', max],
  ] as const
  for (const name of new Set([max, min, limit, request, ratios].flatMap((map) => Object.keys(map)))) {
    const field = limitFields.find((candidate) => item[candidate]?.[name] !== undefined) ?? 'max'
    reportFault(/^(Pod|Container)$/.test(type) ? checkResourceName(name) : '', field, name)
    const mustEqualLimit = !isNative(name) || isHugePagesResource(name)
    if (mustEqualLimit && limit[name] !== undefined && (request[name] ?? limit[name]) !== limit[name])
      reportFault(t`request and limit must be equal`, 'defaultRequest', name)
    for (const [lowerName, lowerAmounts, upperName, upperAmounts] of orderedPairs) {
      const [lower, upper] = [lowerAmounts[name], upperAmounts[name]]
      if (lower !== undefined && upper !== undefined && lower > upper)
        reportFault(t`${lowerName} of ${name} is larger than ${upperName}`, lowerName, name)
    }
    const ratio = ratios[name]
    if (ratio === undefined) continue
    const [minimum, maximum] = [min[name], max[name]]
    if (ratio < billionthsPerUnit) reportFault(t`the ratio must be at least 1`, 'maxLimitRequestRatio', name)
    else if (
      minimum &&
      maximum &&
      Number(ratio) / Number(billionthsPerUnit) > Number(maximum) / Number(minimum)
    )
      reportFault(maximumReason('max / min'), 'maxLimitRequestRatio', name)
  }
}

export const resourceChecksByType: ChecksByType = {
  ResourceRequirements: checkResources,
  ResourceQuotaSpec(
    { hard = {}, scopes = [], scopeSelector }: ApiServerDecoded<Core.ResourceQuotaSpec>,
    reportFault,
  ) {
    for (const [name, amount] of Object.entries(hard)) {
      const isKnown =
        name.includes('/') || quotaResources.includes(name) || /^(requests\.)?hugepages-/.test(name)
      const reason =
        checkLabelKeyFormat(name) || (isKnown ? checkAmount(name, amount) : t`a quota cannot limit "${name}"`)
      reportFault(reason, 'hard', name)
    }
    const selectors = scopeSelector?.matchExpressions ?? []
    const plainScopes = scopes.map((scopeName) => ({ scopeName, operator: 'Exists' }))
    for (const [field, requirements] of Object.entries({ scopes: plainScopes, scopeSelector: selectors })) {
      for (const scope of requirements) reportFault(checkScope(scope, hard), field)
      const names = new Set(requirements.map(({ scopeName }) => scopeName))
      for (const name of ['BestEffort', 'Terminating'])
        if (names.has(name) && names.has(`Not${name}`)) reportFault(conflictsReason(`Not${name}`), field)
    }
  },
  LimitRangeSpec({ limits = [] }: ApiServerDecoded<Core.LimitRangeSpec>, reportFault) {
    if (hasDuplicateKeys(limits, ({ type }) => type)) reportFault(duplicateValueReason(), 'limits')
    for (const [index, item] of limits.entries()) {
      const { type = '', min = {}, max = {} } = item
      const reportInItem = createNestedReporter(reportFault, 'limits', String(index))
      const kinds = ['Pod', 'Container', 'PersistentVolumeClaim']
      if (!type.includes('/') && !kinds.includes(type)) reportInItem(allowedValuesReason(kinds), 'type')
      else reportInItem(checkLabelKeyFormat(type), 'type')
      for (const field of ['default', 'defaultRequest'] as const)
        if (type === 'Pod' && Object.keys(item[field] ?? {}).length > 0)
          reportInItem(conflictsReason('type: Pod'), field)
      if (type === 'PersistentVolumeClaim' && !('storage' in min) && !('storage' in max))
        reportInItem(missingCompanionReason('min.storage'))
      checkLimits(item, reportInItem)
    }
  },
}
