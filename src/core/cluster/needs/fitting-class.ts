import type { StatedClusterFacts } from '../../config.ts'
import {
  cloudDiskDrivers,
  googleMachines,
  hyperdiskClassName,
  migratedDrivers,
  guessDiskType,
  zoneRedundantClasses,
} from '../../chart/facts/disks.ts'
import {
  firstKubernetesVersions,
  isOlderKubernetesVersion,
  findVersionRequiredForClass,
  getPlatformFacts,
} from '../../chart/facts/platform.ts'
import { classifyStorageClass, type StorageKind } from '../../chart/facts/storage-classes.ts'
import type { HostFacts, HostStorageClass } from '../host/host-facts.ts'

// Chooses a storage class that works on the user's host cluster: its CSI driver is installed, and the nodes
// can attach its disks. The host's facts, if there are any, were read from the output of kubectl.

/** What is known about a host cluster: the answers of the user, and what was read. */
export interface KnownHost {
  readonly cluster: Pick<StatedClusterFacts, 'platform' | 'kubeVersion'>
  readonly host?: HostFacts | null | undefined
}

/**
 * Finds the class that a volume claim gets, or returns null if there is none or classes were not read. An
 * empty name means the default class.
 */
export function findHostStorageClass(name: string, host: KnownHost['host']): HostStorageClass | null {
  const [first = null, ...others] =
    host?.storageClasses?.filter((storageClass) =>
      name === '' ? storageClass.isDefault : storageClass.name === name,
    ) ?? []
  // Of several default classes, Kubernetes uses the newest, but the facts do not say which that is.
  return others.length === 0 ? first : null
}

/**
 * Returns the CSI driver of a class. An old in-tree provisioner stands for the driver that has replaced it.
 */
const getCsiDriver = ({ provisioner }: HostStorageClass): string =>
  migratedDrivers[provisioner ?? ''] ?? provisioner ?? ''

/**
 * The driver that a class needs but the host cluster lacks. Only drivers that always register themselves
 * count.
 */
export function findMissingCsiDriver(
  storageClass: HostStorageClass,
  { csiDrivers }: HostFacts,
): string | null {
  const driver = getCsiDriver(storageClass)
  const isRegistered = [...Object.values(migratedDrivers), cloudDiskDrivers.ebsAutoMode].includes(driver)
  return csiDrivers && isRegistered && !csiDrivers.includes(driver) ? driver : null
}

/** The driver for new volumes on EKS. Null if nothing tells, or if the cluster has both. */
export function detectEbsDriver(host: KnownHost['host'], classes: readonly string[] = []): string | null {
  const { ebsAddOn, ebsAutoMode } = cloudDiskDrivers
  if (host?.csiDrivers) {
    if (!host.csiDrivers.includes(ebsAutoMode)) return ebsAddOn
    return host.csiDrivers.includes(ebsAddOn) ? null : ebsAutoMode
  }
  // AWS uses this class name in its manual, and Auto Mode names its nodes after their instances.
  const isAutoMode =
    classes.includes('auto-ebs-sc') ||
    host?.storageClasses?.some(({ provisioner }) => provisioner === ebsAutoMode) === true ||
    host?.nodes?.some(({ name }) => /^i-[0-9a-f]{17}$/.test(name)) === true
  return isAutoMode ? ebsAutoMode : null
}

/**
 * Lists the machine types of the nodes that cannot attach a Google Cloud disk type. `isAll` says that this is
 * certain for all nodes.
 */
export function findIncompatibleMachines(
  diskType: string,
  { nodes }: HostFacts,
): { readonly machines: readonly string[]; readonly isAll: boolean } {
  const { noPersistentDisk, probablyNoPersistentDisk, noHyperdisk } = googleMachines
  // The first pattern matches the machine types that certainly cannot attach the disk.
  let patterns: readonly RegExp[] = []
  if (diskType.startsWith('pd-')) patterns = [noPersistentDisk, probablyNoPersistentDisk]
  else if (diskType === hyperdiskClassName) patterns = [noHyperdisk]
  const machineTypes =
    nodes?.flatMap((node) => (node.runsControlPlane === false ? [] : [node.machine ?? ''])) ?? []
  const machines = [...new Set(machineTypes)].filter((machine) =>
    patterns.some((pattern) => pattern.test(machine)),
  )
  return {
    machines,
    isAll: machineTypes.length > 0 && machineTypes.every((machine) => patterns[0]?.test(machine)),
  }
}

/** The disk type of a class of Google Cloud; empty for other classes. */
export function getGoogleDiskType(storageClass: HostStorageClass): string {
  const { name, diskType } = storageClass
  if (getCsiDriver(storageClass) !== cloudDiskDrivers.google) return ''
  // Without a type, it creates pd-standard. Tables do not show the type, but the names of the platforms' own
  // classes do.
  return diskType === undefined
    ? (guessDiskType(name, 'gke') ?? guessDiskType(name, 'openshift') ?? '')
    : (diskType ?? 'pd-standard')
}

/** Whether the host cluster can create the volumes of a class, and attach them to all its nodes. */
export const isStorageClassUsable = (storageClass: HostStorageClass, host: HostFacts): boolean =>
  findMissingCsiDriver(storageClass, host) === null &&
  findIncompatibleMachines(getGoogleDiskType(storageClass), host).machines.length === 0

/** Kinds of storage for a database, the best first. Null stands for an unknown kind. */
const kindsFromBest: readonly (StorageKind | null)[] = ['ssd', 'ssd-burst', 'net-block', null, 'local']
const unsuitableScore = -1

/**
 * Returns the best existing class other than `replacedName`, or the platform's usual one if classes were not
 * read. Returns null if there is none.
 */
export function recommendStorageClass({ host, cluster }: KnownHost, replacedName = ''): string | null {
  const { platform, kubeVersion } = cluster
  const { fastClass = null } = getPlatformFacts(platform)
  if (!host?.storageClasses) {
    if (fastClass === null || findVersionRequiredForClass(fastClass, platform, kubeVersion) === null)
      return fastClass
    // Only GKE has a fast class that older versions lack.
    return host && findIncompatibleMachines('pd-ssd', host).machines.length > 0 ? null : 'premium-rwo'
  }
  const scoreClass = ({ name, disk, isDefault }: HostStorageClass): number => {
    const rank = kindsFromBest.indexOf(disk ?? classifyStorageClass(name, platform)?.kind ?? null)
    if (rank < 0) return unsuitableScore
    // The kind of storage counts most. The other points only decide between classes of the same kind.
    let score = 20 * (kindsFromBest.length - rank)
    // A similar name usually has the same purpose.
    if (replacedName !== '' && (replacedName.startsWith(name) || name.startsWith(replacedName))) score += 8
    if (name === fastClass) score += 4
    // The SSD class that older versions of GKE have too.
    else if (name === 'premium-rwo') score += 2
    if (isDefault) score += 1
    return score
  }
  const [best] = host.storageClasses
    .filter(
      (storageClass) =>
        storageClass.name !== replacedName &&
        scoreClass(storageClass) >= 0 &&
        isStorageClassUsable(storageClass, host),
    )
    .toSorted((a, b) => scoreClass(b) - scoreClass(a))
  return best?.name ?? null
}

/**
 * Chooses the class for a preset on a cloud: one that fits, or else one to create. Returns null elsewhere,
 * where the default class is used.
 */
export function choosePresetStorageClass(knownHost: KnownHost): string | null {
  const { platform } = knownHost.cluster
  const { isCloud, fastClass = null } = getPlatformFacts(platform)
  return isCloud
    ? (recommendStorageClass(knownHost) ?? (platform === 'gke' ? hyperdiskClassName : fastClass))
    : null
}

/** Whether the default class is known to work: it was read, or that of the platform fits all machines. */
export function hasUsableDefaultClass({ cluster, host }: KnownHost): boolean {
  const defaultClassName = ''
  const storageClass = findHostStorageClass(defaultClassName, host)
  if (!host?.storageClasses) return cluster.platform !== 'eks' && cluster.platform !== 'gke'
  if (storageClass === null || !isStorageClassUsable(storageClass, host)) return false
  // The usual tables of kubectl do not show machine types.
  return (
    !getGoogleDiskType(storageClass).startsWith('pd-') || host.nodes?.some(({ machine }) => machine) === true
  )
}

/**
 * Whether a pod can move to another zone with its volume. The parameters of a class that was read count more
 * than its name.
 */
export function isZoneRedundant(
  name: string,
  { cluster, host }: KnownHost & { readonly cluster: Pick<StatedClusterFacts, 'zones'> },
): boolean {
  const storageClass = findHostStorageClass(name, host)
  // Azure's zone-redundant disk types end in `_ZRS`. Without a type, we go by the built-in classes of AKS.
  if (storageClass?.diskType) return storageClass.diskType.endsWith('_ZRS')
  return (
    cluster.platform === 'aks' &&
    (cluster.zones === null || cluster.zones > 1) &&
    !isOlderKubernetesVersion(cluster.kubeVersion, firstKubernetesVersions.zoneRedundantDisks) &&
    zoneRedundantClasses.test(storageClass?.name ?? (name || 'default'))
  )
}
