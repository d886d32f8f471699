import type { ConfigWithView } from '../../form/step.ts'
import {
  type Path,
  findPodQuota,
  formatPodCount,
  getAtPath,
  measuredMemory,
  quantityToNumber,
} from '../../../core/index.ts'
import { listMemoryEstimates, listSizedSettings, readSize, readMemoryBytes } from './memory-sizes.ts'
import { podComponentPaths } from '../../form/pod-components.ts'
import { t } from '../../../i18n/index.ts'
import { toNonEmptyTextOr } from '../../form/format-values.ts'

// The sentences about the answer to "How many workload pods?", for the page and for `init`.

const readQuantity = ({ view }: ConfigWithView, path: Path): string =>
  toNonEmptyTextOr(getAtPath(view.effectiveValues, path), '')

export const describeEstimate = (): string =>
  t`Memory is estimated from one run with ordinary pods; CPU is not estimated. Add ${measuredMemory.controlPlane.per100Crds} for every 100 large CRDs.`

export function describeSize(state: ConfigWithView): string | null {
  const size = readSize(state)
  if (size === null) return describeOwnRequest(state)
  const settings = listSizedSettings(state, size)
  return [
    t`For up to ${formatPodCount(size)} pods, the control plane requests ${settings[0]?.quantity ?? ''}.`,
    ...settings
      .filter(({ isKept }) => isKept)
      .map(({ component, quantity }) =>
        component === 'etcd'
          ? t`etcd’s limit is not lowered to ${quantity}, because it must stay above GOMEMLIMIT.`
          : t`The limit is not lowered to ${quantity}, because it must stay above GOMEMLIMIT.`,
      ),
    describeSmallerQuota(state),
  ]
    .filter(Boolean)
    .join(' ')
}

export function describeSmallerQuota(state: ConfigWithView): string | null {
  const quota = findPodQuota(state.view.effectiveValues)
  const size = quota && readSize(state)
  if (!quota || size === null || quota.pods >= size) return null
  return t`The quota allows only ${formatPodCount(quota.pods)} of the ${formatPodCount(size)} pods that the memory is sized for.`
}

/** Describes the request that is used up first. Returns null if a request cannot be read. */
export function describeOwnRequest(state: ConfigWithView): string | null {
  const capacities = []
  for (const { component, requestPath, limitPath, toPods } of listMemoryEstimates(state)) {
    // Without a request, Kubernetes requests the limit.
    const bytes = quantityToNumber(readQuantity(state, requestPath) || readQuantity(state, limitPath))
    if (bytes === null) return null
    const pods = toPods(bytes)
    if (pods !== 'beyond-measured')
      capacities.push({ isEtcd: component === 'etcd', pods: pods === 'below-idle' ? 0 : pods })
  }
  const [smallest] = capacities.toSorted((a, b) => a.pods - b.pods)
  if (!smallest)
    return t`The memory request is enough for at least ${formatPodCount(measuredMemory.maxPods)} pods.`
  const { isEtcd, pods } = smallest
  if (pods === 0) return isEtcd ? t`etcd’s request is below idle use.` : t`The request is below idle use.`
  return isEtcd
    ? t`etcd’s request is used up at about ${formatPodCount(pods)} pods.`
    : t`The request is used up at about ${formatPodCount(pods)} pods.`
}

/** Returns a clause with the old amounts, or null if none was lowered. */
export function describeLoweredMemory(before: ConfigWithView, after: ConfigWithView): string | null {
  const isLowered = (path: Path): boolean =>
    (readMemoryBytes(after, path) ?? Infinity) < (readMemoryBytes(before, path) ?? 0)
  const amounts = listMemoryEstimates(after).flatMap(({ component, requestPath, limitPath }) => {
    const request = readQuantity(before, requestPath)
    const limit = readQuantity(before, limitPath)
    const isEtcd = component === 'etcd'
    return [
      isLowered(requestPath) && (isEtcd ? t`etcd’s request was ${request}` : t`the request was ${request}`),
      isLowered(limitPath) && (isEtcd ? t`etcd’s limit was ${limit}` : t`the limit was ${limit}`),
    ].filter(Boolean)
  })
  return amounts.length > 0 ? t`the memory is now lower (${amounts.join(', ')})` : null
}

/** Returns a clause about a size that has followed the store, or that a starting point has reset. */
export function describeResizedMemory(before: ConfigWithView, after: ConfigWithView): string | null {
  const path = `${podComponentPaths.controlPlane}.resources.requests.memory`.split('.')
  if (readMemoryBytes(before, path) === readMemoryBytes(after, path)) return null
  return t`the memory request is now ${readQuantity(after, path)} instead of ${readQuantity(before, path)}`
}
