import type * as Core from 'kubernetes-types/core/v1'
import { t } from '../../../i18n/index.ts'
import { type ExactAmounts, parseAmount, thousandths, unit } from './amounts.ts'
import { type ChecksByType, hasTwice, reportInside, type ReportFault } from './checks.ts'
import type { Decoded } from './decode.ts'
import { type FormatContext, labelKey } from './formats.ts'
import { atMost, duplicate, needs, notFound, notWith, onlyWith, useOne } from './reasons.ts'

/** Requests, limits, quotas and limit ranges. */

const counted =
  'pods resourcequotas services replicationcontrollers secrets configmaps persistentvolumeclaims services.nodeports services.loadbalancers'.split(
    ' ',
  )
const compute = ['cpu', 'memory', 'ephemeral-storage']
const inQuota = [
  ...counted,
  ...compute,
  ...compute.flatMap((name) => [`requests.${name}`, `limits.${name}`]),
  'requests.storage',
]
export const isHuge = (name: string): boolean => name.startsWith('hugepages-')
const isNative = (name: string): boolean => !name.includes('/') || name.includes('kubernetes.io/')
const isExtended = (name: string): boolean =>
  !isNative(name) && !name.startsWith('requests.') && labelKey(`requests.${name}`) === ''

function faultOfName(name: string): string {
  const reason = labelKey(name)
  if (reason) return reason
  const isKnown = name.includes('/')
    ? isNative(name) || isExtended(name)
    : compute.includes(name) || isHuge(name)
  return isKnown ? '' : t`"${name}" is not a resource: use cpu, memory or a name such as example.com/gpu`
}

function faultOfAmount(name: string, amount: bigint): string {
  if (amount < 0n) return t`it must not be negative`
  const isCount = counted.includes(name) || isExtended(name)
  return isCount && thousandths(amount) % 1000n !== 0n ? t`it must be a whole number` : ''
}

export function checkResources(
  { limits = {}, requests = {}, claims = [] }: Decoded<Core.ResourceRequirements>,
  reportFault: ReportFault,
  context: FormatContext,
): void {
  for (const [list, map] of Object.entries({ limits, requests }))
    for (const [name, amount] of Object.entries(map)) {
      reportFault(faultOfName(name) || faultOfAmount(name, amount), list, name)
      if (!isHuge(name)) continue
      const page = parseAmount(name.slice('hugepages-'.length))
      if (page === null || page === 0n || amount % page !== 0n)
        reportFault(t`it must be a multiple of the page size`, list, name)
    }
  for (const [name, amount] of Object.entries(requests)) {
    const limit = limits[name]
    const isStrict = !isNative(name) || isHuge(name)
    if (limit === undefined) {
      if (isStrict) reportFault(needs(`limits.${name}`), 'requests', name)
    } else if (isStrict ? amount !== limit : thousandths(amount) > thousandths(limit))
      reportFault(
        isStrict ? t`request and limit must be equal` : t`the request is larger than the limit`,
        'requests',
        name,
      )
  }
  const names = Object.keys({ ...limits, ...requests })
  if (names.some(isHuge) && !names.includes('cpu') && !names.includes('memory'))
    reportFault(needs('cpu, memory'))
  for (const { name = '' } of claims)
    if (!context.claims?.includes(name)) reportFault(notFound(`resourceClaims "${name}"`), 'claims')
}

const ofPods = ['pods', 'cpu', 'memory', 'requests.cpu', 'requests.memory', 'limits.cpu', 'limits.memory']
/** What a quota with a scope can count. */
const byScope: Readonly<Record<string, readonly string[]>> = {
  BestEffort: ['pods'],
  VolumeAttributesClass: ['persistentvolumeclaims', 'requests.storage'],
  Terminating: ofPods,
  NotTerminating: ofPods,
  NotBestEffort: ofPods,
  PriorityClass: ofPods,
  CrossNamespacePodAffinity: ofPods,
}
const withValues = ['PriorityClass', 'VolumeAttributesClass']

function faultOfScope(
  { scopeName = '', operator = '', values = [] }: Decoded<Core.ScopedResourceSelectorRequirement>,
  hard: ExactAmounts,
): string {
  const allowed = Object.hasOwn(byScope, scopeName) ? byScope[scopeName] : undefined
  if (!allowed) return ''
  const others = Object.keys(hard).filter((name) => inQuota.includes(name) && !allowed.includes(name))
  if (others.length > 0)
    return t`a quota with the scope ${scopeName} cannot limit ${others.slice(0, 3).join(', ')}`
  if (!withValues.includes(scopeName) && operator !== 'Exists') return onlyWith('operator: Exists')
  return operator.endsWith('In') === values.length > 0 ? '' : t`only In and NotIn need values`
}

/** The limits that a pod gets, as defaults fill them in. */
export function completed(item: Decoded<Core.LimitRangeItem>): {
  readonly limit: ExactAmounts
  readonly request: ExactAmounts
} {
  if (item.type !== 'Container') return { limit: item.default ?? {}, request: item.defaultRequest ?? {} }
  const limit = { ...item.max, ...item.default }
  return { limit, request: { ...item.min, ...limit, ...item.defaultRequest } }
}

const limitFields = ['max', 'min', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const

function checkLimits(item: Decoded<Core.LimitRangeItem>, reportFault: ReportFault): void {
  const { type = '', max = {}, min = {}, maxLimitRequestRatio: ratios = {} } = item
  const { limit, request } = completed(item)
  const pairs = [
    ['min', min, 'max', max],
    ['min', min, 'defaultRequest', request],
    ['defaultRequest', request, 'max', max],
    ['defaultRequest', request, 'default', limit],
    ['min', min, 'default', limit],
    ['default', limit, 'max', max],
  ] as const
  for (const name of new Set([max, min, limit, request, ratios].flatMap((map) => Object.keys(map)))) {
    const field = limitFields.find((one) => item[one]?.[name] !== undefined) ?? 'max'
    reportFault(/^(Pod|Container)$/.test(type) ? faultOfName(name) : '', field, name)
    const isStrict = !isNative(name) || isHuge(name)
    if (isStrict && limit[name] !== undefined && (request[name] ?? limit[name]) !== limit[name])
      reportFault(t`request and limit must be equal`, 'defaultRequest', name)
    for (const [small, least, large, most] of pairs) {
      const [from, to] = [least[name], most[name]]
      if (from !== undefined && to !== undefined && from > to)
        reportFault(t`${small} of ${name} is larger than ${large}`, small, name)
    }
    const ratio = ratios[name]
    if (ratio === undefined) continue
    const [least, most] = [min[name], max[name]]
    if (ratio < unit) reportFault(t`the ratio must be at least 1`, 'maxLimitRequestRatio', name)
    else if (least && most && Number(ratio) / Number(unit) > Number(most) / Number(least))
      reportFault(atMost('max / min'), 'maxLimitRequestRatio', name)
  }
}

export const ofResources: ChecksByType = {
  ResourceRequirements: checkResources,
  ResourceQuotaSpec({ hard = {}, scopes = [], scopeSelector }: Decoded<Core.ResourceQuotaSpec>, reportFault) {
    for (const [name, amount] of Object.entries(hard)) {
      const isKnown = name.includes('/') || inQuota.includes(name) || /^(requests\.)?hugepages-/.test(name)
      const reason =
        labelKey(name) || (isKnown ? faultOfAmount(name, amount) : t`a quota cannot limit "${name}"`)
      reportFault(reason, 'hard', name)
    }
    const selectors = scopeSelector?.matchExpressions ?? []
    const plain = scopes.map((scopeName) => ({ scopeName, operator: 'Exists' }))
    for (const [at, wanted] of Object.entries({ scopes: plain, scopeSelector: selectors })) {
      for (const scope of wanted) reportFault(faultOfScope(scope, hard), at)
      const names = new Set(wanted.map(({ scopeName }) => scopeName))
      for (const name of ['BestEffort', 'Terminating'])
        if (names.has(name) && names.has(`Not${name}`)) reportFault(notWith(`Not${name}`), at)
    }
  },
  LimitRangeSpec({ limits = [] }: Decoded<Core.LimitRangeSpec>, reportFault) {
    if (hasTwice(limits, ({ type }) => type)) reportFault(duplicate(), 'limits')
    for (const [index, item] of limits.entries()) {
      const { type = '', min = {}, max = {} } = item
      const inItem = reportInside(reportFault, 'limits', String(index))
      const kinds = ['Pod', 'Container', 'PersistentVolumeClaim']
      if (!type.includes('/') && !kinds.includes(type)) inItem(useOne(kinds), 'type')
      else inItem(labelKey(type), 'type')
      for (const field of ['default', 'defaultRequest'] as const)
        if (type === 'Pod' && Object.keys(item[field] ?? {}).length > 0) inItem(notWith('type: Pod'), field)
      if (type === 'PersistentVolumeClaim' && !('storage' in min) && !('storage' in max))
        inItem(needs('min.storage'))
      checkLimits(item, inItem)
    }
  },
}
