import type { HostStorageClass } from '../../core/cluster/host/index.ts'
import { t } from '../../i18n/index.ts'
import type { SuggestionProvider, Suggestion } from './step.ts'

// Suggests values for fields that name a class, such as a storage class, from what kubectl has reported about
// the host cluster.

/** Suggests the classes of a kind that were read from the host cluster. */
export const suggestHostClasses =
  (kind: 'ingressClasses' | 'priorityClasses' | 'runtimeClasses'): SuggestionProvider =>
  ({ host }) =>
    host?.[kind]?.map((value) => ({ value, note: '' })) ?? []

const diskDescriptions: Readonly<Record<NonNullable<HostStorageClass['disk']>, () => string>> = {
  ssd: () => t`SSD.`,
  'ssd-burst': () => t`SSD, slow at small sizes.`,
  'net-block': () => t`Network storage; measure fsync latency first.`,
  local: () => t`Local disk: fast, but lost with its node.`,
  hdd: () => t`HDD: too slow for etcd.`,
  'net-file': () => t`File share: unsuitable for etcd.`,
  object: () => t`Object storage: unsuitable for etcd.`,
}
const unsuitableDisks: readonly HostStorageClass['disk'][] = ['hdd', 'net-file', 'object']

function describeStorageClass({ name, disk, isDefault }: HostStorageClass): Suggestion {
  const diskDescription = disk === null ? '' : diskDescriptions[disk]()
  const note = isDefault ? t`Default class. ${diskDescription}`.trim() : diskDescription
  return { value: name, note, ...(unsuitableDisks.includes(disk) && { isDiscouraged: true }) }
}

const ranks = { best: 0, default: 1, ordinary: 2, unsuitable: 3 }

/**
 * Suggests the storage classes of the host cluster: the best one first, then the default, and last those that
 * are too slow or do not work.
 * @param isUsable whether the cluster has the driver of a class, and nodes that can attach its disks
 */
export function suggestStorageClasses(
  classes: readonly HostStorageClass[],
  isUsable: (storageClass: HostStorageClass) => boolean = () => true,
  bestClassName: string | null = null,
): readonly Suggestion[] {
  const rank = (storageClass: HostStorageClass): number => {
    if (!isUsable(storageClass) || unsuitableDisks.includes(storageClass.disk)) return ranks.unsuitable
    if (storageClass.name === bestClassName) return ranks.best
    return storageClass.isDefault ? ranks.default : ranks.ordinary
  }
  return classes
    .toSorted((a, b) => rank(a) - rank(b))
    .map((storageClass) =>
      isUsable(storageClass)
        ? describeStorageClass(storageClass)
        : { value: storageClass.name, note: t`Does not work on these nodes.`, isDiscouraged: true },
    )
}
