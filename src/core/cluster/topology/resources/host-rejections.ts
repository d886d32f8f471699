import type { JsonObject, Path } from '../../../text/json.ts'
import {
  type LimitViolation,
  admitClaim,
  admitPod,
  listContainersWithoutAmount,
} from '../../../text/kubernetes/limit-range.ts'
import type { NamespaceLimits, NamespaceQuota } from './namespace-limits.ts'
import { type QuotaConsumer, listQuotaConsumers, normaliseQuotaKey } from './quota-usage.ts'
import { type ReleasePart, findClaimSetting, findContainerSetting, findPartSetting } from './part-settings.ts'
import { convertBillionthsToNumber, formatExactQuantity } from '../../../text/kubernetes/exact-quantities.ts'
import { formatPath } from '../../../text/values/tree.ts'
import { groupItems } from '../../../text/values/group-by.ts'
import { readExactAmounts, readWrittenResources } from './pod-resources.ts'
import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../paths.ts'

// Finds the pods and claims that the host's own LimitRanges and quotas reject one by one, whatever room is
// left. The rules and the effects of a change share it.

export interface HostRejection {
  readonly consumer: QuotaConsumer
  readonly isClaim: boolean
  /** Null if a quota requires an amount that is missing. */
  readonly violation: LimitViolation | null
  readonly path: Path
  readonly message: string
}

export function findHostRejections(
  objects: readonly JsonObject[],
  values: JsonObject,
  limits: NamespaceLimits,
): readonly HostRejection[] {
  if (![...limits.limitRanges, ...limits.quotas].some(({ isFromHost }) => isFromHost)) return []
  const rejections = listQuotaConsumers(objects, values, limits.namespace)
    .filter(({ replicas, isEstimated }) => replicas > 0 && !isEstimated)
    .flatMap((consumer) => [...checkPod(consumer, values, limits), ...checkClaims(consumer, values, limits)])
  // Several bounds often reject one amount, and older charts have several init containers with one setting.
  const rejectionsBySetting = groupItems(rejections, ({ consumer, path }) =>
    JSON.stringify([consumer.name, path]),
  )
  return [...rejectionsBySetting.values()].flatMap((group) => group.slice(0, 1))
}

function checkPod(
  consumer: QuotaConsumer,
  values: JsonObject,
  limits: NamespaceLimits,
): readonly HostRejection[] {
  const { workload, part } = consumer
  if (!workload) return []
  const { admittedPod, violations } = admitPod(readWrittenResources(workload), limits.limitRanges)
  const rejections = violations
    .filter(({ limitRange }) => limitRange.isFromHost)
    .map((violation): HostRejection => {
      const { containerName, resource } = violation
      const path = findContainerSetting(
        values,
        part,
        containerName,
        'resources',
        chooseFaultyField(violation),
        resource,
      )
      const subject = containerName === null ? t`the pod ${workload.name}` : t`the container ${containerName}`
      return {
        consumer,
        isClaim: false,
        violation,
        path,
        message: describeViolation(violation, subject, path),
      }
    })
  if (!limits.areLimitRangesRead) return rejections
  for (const quota of limits.quotas.filter(({ isFromHost }) => isFromHost)) {
    for (const key of Object.keys(quota.left)) {
      for (const name of listContainersWithoutAmount(admittedPod, key)) {
        const path = findContainerSetting(
          values,
          part,
          name,
          'resources',
          ...normaliseQuotaKey(key).split('.'),
        )
        const message = t`The quota ${quota.name} requires ${key} for the container ${name}, and has ${formatAmountLeft(quota, key)} left. Set it in ${formatPath(path)}.`
        rejections.push({ consumer, isClaim: false, violation: null, path, message })
      }
    }
  }
  return rejections
}

function checkClaims(
  consumer: QuotaConsumer,
  values: JsonObject,
  { limitRanges }: NamespaceLimits,
): readonly HostRejection[] {
  const hostRanges = limitRanges.filter(({ isFromHost }) => isFromHost)
  const path = findClaimSetting(values, consumer.part, 'size')
  return consumer.claims
    .flatMap((claim) => readExactAmounts(claim, ['spec', 'resources', 'requests'])['storage'] ?? [])
    .flatMap((storage) => admitClaim(storage, hostRanges))
    .map((violation) => ({
      consumer,
      isClaim: true,
      violation,
      path,
      message: describeViolation(violation, t`a volume`, path),
    }))
}

function chooseFaultyField({ bound, allowed, request = 0n, limit }: LimitViolation): 'requests' | 'limits' {
  if (bound === 'min') return request < allowed ? 'requests' : 'limits'
  if (bound === 'default' || limit === undefined) return 'limits'
  return bound === 'max' && limit > allowed ? 'limits' : 'requests'
}

function describeViolation(violation: LimitViolation, subject: string, path: Path): string {
  const {
    limitRange: { name },
    bound,
    resource,
  } = violation
  const format = (amount: bigint | undefined) =>
    amount === undefined ? t`not set` : formatExactQuantity(resource, amount)
  const [allowed, request, limit] = [
    format(violation.allowed),
    format(violation.request),
    format(violation.limit),
  ]
  const actual = chooseFaultyField(violation) === 'limits' ? limit : request
  const sentences = {
    min: () =>
      t`The LimitRange ${name} requires at least ${allowed} of ${resource} for ${subject}, but the amount is ${actual}.`,
    max: () =>
      t`The LimitRange ${name} allows at most ${allowed} of ${resource} for ${subject}, but the amount is ${actual}.`,
    default: () =>
      t`The LimitRange ${name} sets a default limit of ${allowed} of ${resource} for ${subject}, below its request of ${request}.`,
    maxLimitRequestRatio: () =>
      t`The LimitRange ${name} allows a limit of at most ${convertBillionthsToNumber(violation.allowed)} times the ${resource} request for ${subject}, but the limit is ${limit}, and the request is ${request}.`,
  }
  return `${sentences[bound]()} ${t`Change ${formatPath(path)}.`}`
}

export function formatAmountLeft({ left }: NamespaceQuota, key: string): string {
  const amount = left[key] ?? 0n
  return formatExactQuantity(key, amount > 0n ? amount : 0n)
}

/** Names the setting with which a part takes its share of a quota key, in the key's long spelling. */
export function findQuotaSetting(values: JsonObject, part: ReleasePart, key: string): Path {
  if (key.startsWith('services.')) return ['controlPlane', 'service', 'spec', 'type']
  if (key.endsWith('requests.storage')) return findClaimSetting(values, part, 'size')
  if (key.includes('.storageclass.')) return findClaimSetting(values, part, 'storageClass')
  if (/^(requests|limits)\./.test(key)) return findPartSetting(values, part, 'resources', ...key.split('.'))
  return part === 'coredns'
    ? valuePaths.corednsReplicas
    : findPartSetting(values, part, 'highAvailability', 'replicas')
}
