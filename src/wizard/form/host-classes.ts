import type { HostStorageClass } from '../../core/cluster/host/index.ts'
import { t } from '../../i18n/index.ts'
import type { SuggestionProvider, Suggestion } from './step.ts'
import { unsuitableStorageKinds } from '../../core/index.ts'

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
  'net-block': () => t`Network storage of unknown speed.`,
  local: () => t`Local disk: lost with its node.`,
  hdd: () => t`HDD: too slow for etcd.`,
  'net-file': () => t`File share: unsuitable for etcd.`,
  object: () => t`Object storage: unsuitable for etcd.`,
}

function describeStorageClass({ name, disk, isDefault }: HostStorageClass): Suggestion {
  const diskDescription = disk === null ? '' : diskDescriptions[disk]()
  const note = isDefault ? t`Default class. ${diskDescription}`.trim() : diskDescription
  const suggestion = { value: name, note }
  return unsuitableStorageKinds.includes(disk) ? { ...suggestion, isDiscouraged: true } : suggestion
}

const sortPositions = { best: 0, default: 1, ordinary: 2, discouraged: 3 }

/**
 * Suggests the storage classes of the host cluster: the best one first, then the default, and last those that
 * are too slow or do not work.
 * @param canProvision whether the cluster has the driver of a class, and nodes that can attach its disks
 * @param bestClassName the class that the wizard would choose for a starting point, if any
 */
export function rankHostStorageClasses(
  classes: readonly HostStorageClass[],
  canProvision: (storageClass: HostStorageClass) => boolean = () => true,
  bestClassName: string | null = null,
): readonly Suggestion[] {
  const getSortPosition = (storageClass: HostStorageClass): number => {
    const isDiscouraged = !canProvision(storageClass) || unsuitableStorageKinds.includes(storageClass.disk)
    if (isDiscouraged) return sortPositions.discouraged
    if (storageClass.name === bestClassName) return sortPositions.best
    return storageClass.isDefault ? sortPositions.default : sortPositions.ordinary
  }
  return classes
    .toSorted((a, b) => getSortPosition(a) - getSortPosition(b))
    .map((storageClass) =>
      canProvision(storageClass)
        ? describeStorageClass(storageClass)
        : { value: storageClass.name, note: t`Does not work on these nodes.`, isDiscouraged: true },
    )
}
