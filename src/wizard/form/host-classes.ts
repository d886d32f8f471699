import type { HostStorageClass } from '../../core/cluster/host/index.ts'
import { t } from '../../i18n/index.ts'
import type { Suggest, Suggestion } from './step.ts'

/** Suggests the classes of a kind that were read from the host cluster. */
export const classesOfHost =
  (kind: 'ingressClasses' | 'priorityClasses' | 'runtimeClasses'): Suggest =>
  ({ host }) =>
    host?.[kind]?.map((value) => ({ value, note: '' })) ?? []

const disks: Readonly<Record<NonNullable<HostStorageClass['disk']>, () => string>> = {
  ssd: () => t`SSD.`,
  'ssd-burst': () => t`SSD, slow at small sizes.`,
  'net-block': () => t`Network storage; measure fsync latency first.`,
  local: () => t`Local disk: fast, but lost with its node.`,
  hdd: () => t`HDD: too slow for etcd.`,
  'net-file': () => t`File share: unsuitable for etcd.`,
  object: () => t`Object storage: unsuitable for etcd.`,
}
const unsuitable: readonly HostStorageClass['disk'][] = ['hdd', 'net-file', 'object']

function describeClass({ name, disk, isDefault }: HostStorageClass): Suggestion {
  const kind = disk === null ? '' : disks[disk]()
  const note = isDefault ? t`Default class. ${kind}`.trim() : kind
  return { value: name, note, ...(unsuitable.includes(disk) && { isPoor: true }) }
}

/**
 * The storage classes of the host cluster: the best one first, then the default, and last those that are too slow or do not work.
 * @param isUsable whether the cluster has the driver of a class, and nodes that can attach its disks
 */
export function describeClasses(
  classes: readonly HostStorageClass[],
  isUsable: (one: HostStorageClass) => boolean = () => true,
  best: string | null = null,
): readonly Suggestion[] {
  const rank = (one: HostStorageClass): number =>
    !isUsable(one) || unsuitable.includes(one.disk) ? 3 : one.name === best ? 0 : one.isDefault ? 1 : 2
  return classes
    .toSorted((one, other) => rank(one) - rank(other))
    .map((one) =>
      isUsable(one)
        ? describeClass(one)
        : { value: one.name, note: t`Does not work on these nodes.`, isPoor: true },
    )
}
