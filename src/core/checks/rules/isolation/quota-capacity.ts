import type { RawFinding, RuleContext } from '../../engine/rule.ts'
import { countFittingTenantPods, readQuotaInUserFile, suggestAmountForPods } from './quota-overhead.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { estimateMemory, formatPodCount } from '../../../cluster/topology/resources/memory-estimate.ts'
import { findPodQuota } from '../../../cluster/topology/resources/pod-quota.ts'
import { getAtPath, read, splitDottedPath } from '../../../text/values/tree.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import { normaliseQuotaKey } from '../../../cluster/topology/resources/quota-usage.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import { t } from '../../../../i18n/index.ts'
import { toShortText } from '../../engine/wording.ts'

// Compares the number of pods that the chart's quota allows with its other amounts and the memory limits.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')

/** How many pods of tenants fit into one key of the quota. */
interface KeyCapacity {
  readonly key: string
  readonly podCount: number
}

/** Counts the pods of tenants that fit into each key. Keys for which that is unknown are left out. */
function listCapacities(context: RuleContext, keys: readonly string[]): readonly KeyCapacity[] {
  const capacities: KeyCapacity[] = []
  for (const key of keys) {
    const podCount = countFittingTenantPods(context, key)
    if (podCount !== null) capacities.push({ key, podCount })
  }
  return capacities
}

/** The keys of the default quota that each further pod takes something from. */
const podLimitingKeys = [
  'count/pods',
  ...['ephemeral-storage', 'cpu', 'memory'].flatMap((resource) => [
    `requests.${resource}`,
    `limits.${resource}`,
  ]),
  'count/services',
]

export function checkQuotaCapacity(context: RuleContext): readonly RawFinding[] {
  if (!isPolicyRendered(context, policyEnabledPaths.resourceQuota)) return []
  const userKeys = Object.keys(readQuotaInUserFile(context))
  const findings = checkAllowedPodsFit(context, userKeys)
  return findings.length > 0 ? findings : checkDefaultKeys(context, userKeys)
}

/** Reports the default keys that allow the fewest pods, unless a user key is at least as tight. */
function checkDefaultKeys(context: RuleContext, userKeys: readonly string[]): readonly RawFinding[] {
  const defaultKeys = podLimitingKeys.filter((key) => !userKeys.includes(key))
  const defaultCapacities = listCapacities(context, defaultKeys)
  if (defaultCapacities.length === 0) return []

  const podLimit = Math.min(...defaultCapacities.map(({ podCount }) => podCount))
  const isLimitChosenByUser = listCapacities(context, userKeys).some(({ podCount }) => podCount <= podLimit)
  if (isLimitChosenByUser) return []
  // The rules `quota-too-small` and `quota-no-room` report a quota into which no pod fits.
  if (podLimit <= 0) return []

  const limitingKeys = defaultCapacities.filter(({ podCount }) => podCount === podLimit).map(({ key }) => key)
  const message = t`About ${podLimit} pods of tenants fit into the default quota (${limitingKeys.join(', ')}).`
  return [{ paths: limitingKeys.map((key) => [...quotaPath, key]), message }]
}

/** Reports the amounts that run out before the number of pods that the user has allowed. */
function checkAllowedPodsFit(context: RuleContext, userKeys: readonly string[]): readonly RawFinding[] {
  const podQuota = findPodQuota(context.values)
  if (!podQuota || !userKeys.includes(podQuota.key)) return []
  const tenantPods = countFittingTenantPods(context, podQuota.key) ?? 0
  // A pod can run without a Service, so a limit for Services that the user has chosen is no obstacle.
  const keys = Object.keys(read.object(context.values, quotaPath)).filter(
    (key) => normaliseQuotaKey(key) !== 'count/services' || !userKeys.includes(key),
  )
  const shortages = listCapacities(context, keys)
    .filter(({ podCount }) => podCount < tenantPods)
    .toSorted((a, b) => a.podCount - b.podCount)
  const [tightest] = shortages
  if (!tightest || tightest.podCount <= 0) return []

  const edits = shortages.map(({ key }) =>
    editValue.set([...quotaPath, key], suggestAmountForPods(context, key, tenantPods)),
  )
  const allowedPods = formatPodCount(podQuota.pods)
  return [
    {
      paths: [podQuota, ...shortages].map(({ key }) => [...quotaPath, key]),
      title: t`Fewer pods fit than the quota allows`,
      message: t`The quota allows ${allowedPods} pods, but only about ${formatPodCount(tightest.podCount)} pods of tenants with default resources fit into ${tightest.key}.`,
      fix: fix.toConfirm(t`Make room for ${allowedPods} pods`, ...edits),
      isShownAtField: true,
    },
  ]
}

export function checkMemoryHoldsQuota(context: RuleContext): readonly RawFinding[] {
  const podQuota = findPodQuota(context.values)
  if (!podQuota) return []
  return estimateMemory(context).flatMap(({ component, limitPath, toPods }) => {
    const limit = getAtPath(context.values, limitPath)
    const pods = toPods(quantityToNumber(limit) ?? Infinity)
    if (typeof pods !== 'number' || podQuota.pods <= pods) return []
    const allowedPods = formatPodCount(podQuota.pods)
    const message =
      component === 'etcd'
        ? t`The quota allows ${allowedPods} pods, but etcd’s limit of ${toShortText(limit)} is estimated to hold about ${formatPodCount(pods)}.`
        : t`The quota allows ${allowedPods} pods, but the control plane’s limit of ${toShortText(limit)} is estimated to hold about ${formatPodCount(pods)}.`
    return [{ paths: [[...quotaPath, podQuota.key], limitPath], message, isShownAtField: true }]
  })
}
