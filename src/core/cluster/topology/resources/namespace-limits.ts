import {
  type BillionthsByResource,
  parseQuantityToBillionths,
} from '../../../text/kubernetes/exact-quantities.ts'
import type { HostFacts, HostLimitRange, HostQuota } from '../../host/host-facts.ts'
import type { JsonObject } from '../../../text/json.ts'
import type { LimitRangeAmounts } from '../../../text/kubernetes/pod-usage.ts'
import { type NamedLimitRange, mergeLimitRangeDefaults } from '../../../text/kubernetes/limit-range.ts'
import { type UsageDefaults, isInReleaseNamespace } from './quota-usage.ts'
import { identifyReleasePart } from './part-settings.ts'
import { isReadInNamespace } from './read-namespaces.ts'
import { read } from '../../../text/values/tree.ts'
import { readAsWorkload } from '../workloads.ts'
import { readExactAmounts } from './pod-resources.ts'
import { t } from '../../../../i18n/index.ts'

// The LimitRanges and quotas that the namespace has once the release is installed.

export interface NamespaceQuota {
  readonly name: string
  /** False if the release creates it. */
  readonly isFromHost: boolean
  /** What is left of each key. It is negative if the quota was lowered below its use. */
  readonly left: BillionthsByResource
}

export interface NamespaceLimits {
  readonly namespace: string
  readonly limitRanges: readonly NamedLimitRange[]
  /** If false, the host cluster may add defaults that we do not know. */
  readonly areLimitRangesRead: boolean
  /** Only the quotas without scopes whose use was read. */
  readonly quotas: readonly NamespaceQuota[]
  /** Empty if there is none, or if it is not known. */
  readonly defaultClassName: string
  /** One sentence for each limit that exists, but cannot be checked. */
  readonly uncheckedNotes: readonly string[]
}

/** @param removedObjects those of the running release, whose pasted copies will not stay either */
export function resolveNamespaceLimits(
  objects: readonly JsonObject[],
  facts: HostFacts | null | undefined,
  removedObjects: readonly JsonObject[] = [],
): NamespaceLimits {
  const host = facts?.isVirtual ? null : facts
  const controlPlane = objects
    .map(readAsWorkload)
    .find((workload) => workload.containers.length > 0 && identifyReleasePart(workload) === 'control-plane')
  const namespace = read.scalarAsString(controlPlane?.object, ['metadata', 'namespace'])
  const listOwn = (kind: string, from = objects) =>
    from.filter((object) => object['kind'] === kind && isInReleaseNamespace(object, namespace))
  const listPasted = <Fact extends HostQuota | HostLimitRange>(
    kind: string,
    all: readonly Fact[] | null | undefined,
  ) => {
    const ownNames = new Set([
      `vc-${controlPlane?.name}`,
      ...listOwn(kind, [...objects, ...removedObjects]).map(readName),
    ])
    return (all ?? []).filter((fact) => fact.namespace === namespace && !ownNames.has(fact.name))
  }
  const hostRanges = listPasted('LimitRange', host?.limitRanges)
  const hostQuotas = listPasted('ResourceQuota', host?.quotas)
  const ownQuotas = listOwn('ResourceQuota').flatMap((quota) => {
    const copy = host?.quotas?.find((fact) => fact.namespace === namespace && fact.name === readName(quota))
    return copy && !hasScopes(quota) ? toQuota(copy, read.object(quota, ['spec', 'hard']), false) : []
  })
  const defaultClasses = host?.storageClasses?.filter(({ isDefault }) => isDefault) ?? []
  const limits = {
    namespace,
    limitRanges: [
      ...listOwn('LimitRange').map((object) => ({
        name: readName(object),
        isFromHost: false,
        items: read.objectList(object, ['spec', 'limits']).map(readItem),
      })),
      // The facts are JSON, which their interface does not say.
      ...hostRanges.map(({ name, limits: items }) => ({
        name,
        isFromHost: true,
        items: (items ?? []).map((item) => readItem({ ...item } as JsonObject)),
      })),
    ],
    areLimitRangesRead:
      isReadInNamespace(host, 'limitRanges', namespace) && hostRanges.every((range) => range.limits !== null),
    quotas: [
      ...hostQuotas.filter(({ scopes }) => !scopes).map((quota) => toQuota(quota, quota.hard, true)),
      ...ownQuotas,
    ],
    defaultClassName: defaultClasses.length === 1 ? (defaultClasses[0]?.name ?? '') : '',
  }
  return { ...limits, uncheckedNotes: listUncheckedNotes(limits, hostQuotas) }
}

function listUncheckedNotes(
  { limitRanges, areLimitRangesRead, defaultClassName }: Omit<NamespaceLimits, 'uncheckedNotes'>,
  hostQuotas: readonly HostQuota[],
): readonly string[] {
  const notes = hostQuotas
    .filter(({ scopes }) => scopes)
    .map(({ name }) => t`The quota ${name} is not checked, because it has scopes.`)
  const hasHostRange = limitRanges.some(({ isFromHost }) => isFromHost)
  const keys = hostQuotas.flatMap(({ hard }) => Object.keys(hard))
  if (!areLimitRangesRead && (hasHostRange || keys.some((key) => /cpu|memory/.test(key))))
    notes.push(t`The bounds and defaults of LimitRanges are not checked, because they were not read.`)
  const conflicts = [...mergeLimitRangeDefaults(limitRanges).conflictingResources]
  if (hasHostRange && conflicts.length > 0)
    notes.push(
      t`The defaults for ${conflicts.join(', ')} are not checked, because they differ between the LimitRanges ${limitRanges.map(({ name }) => name).join(', ')}.`,
    )
  if (defaultClassName === '' && keys.some((key) => key.includes('.storageclass.')))
    notes.push(
      t`The quota for volumes without a storage class is not checked, because the default class is not known.`,
    )
  return notes
}

const readName = (object: JsonObject): string => read.scalarAsString(object, ['metadata', 'name'])

const hasScopes = (quota: JsonObject): boolean =>
  read.list(quota, ['spec', 'scopes']).length +
    read.list(quota, ['spec', 'scopeSelector', 'matchExpressions']).length >
  0

function toQuota({ name, used }: HostQuota, hard: JsonObject, isFromHost: boolean): NamespaceQuota {
  const entries = Object.keys(hard).flatMap((key) => {
    const allowed = parseQuantityToBillionths(read.scalarAsString(hard, [key]))
    const usedAmount = parseQuantityToBillionths(read.scalarAsString(used, [key])) ?? 0n
    return allowed === null ? [] : [[key, allowed - usedAmount] as const]
  })
  return { name, isFromHost, left: Object.fromEntries(entries) }
}

function readItem(item: JsonObject): LimitRangeAmounts {
  const fields = ['min', 'max', 'default', 'defaultRequest', 'maxLimitRequestRatio']
  return {
    type: read.string(item, ['type']),
    ...Object.fromEntries(fields.map((field) => [field, readExactAmounts(item, [field])])),
  }
}

export const getUsageDefaults = ({ limitRanges, defaultClassName }: NamespaceLimits): UsageDefaults => ({
  limitRanges: [mergeLimitRangeDefaults(limitRanges).defaults],
  className: defaultClassName,
})
