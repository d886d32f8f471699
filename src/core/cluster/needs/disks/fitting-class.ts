import { listKnownObjects } from '../../topology/resources/known-objects.ts'
import type { StatedClusterFacts } from '../../../config.ts'
import {
  azureMachineWithoutPremiumPattern,
  cloudDiskDrivers,
  googleMachineTypePatterns,
  hyperdiskBalanced,
  csiDriversByInTreePlugin,
  guessDiskType,
  zoneRedundantClassPattern,
} from '../../../chart/facts/disks.ts'
import {
  firstKubernetesVersions,
  isOlderKubernetesVersion,
  findUnmetKubeVersionForClass,
  getPlatformFacts,
} from '../../../chart/facts/platform.ts'
import {
  classifyStorageClass,
  type StorageKind,
  isFileOrObject,
} from '../../../chart/facts/storage-classes.ts'
import type { HostFacts, HostStorageClass } from '../../host/host-facts.ts'

// Chooses a storage class that works on the user's host cluster: its CSI driver is installed, and the nodes
// can attach its disks.

/** Everything that is known about the host cluster, from two sources. */
export interface StatedAndReadHostFacts {
  /** The answers that the user has given. */
  readonly cluster: Pick<StatedClusterFacts, 'platform' | 'kubeVersion'>
  /** The facts that were read from the output of kubectl, if any. */
  readonly host?: HostFacts | null | undefined
}

interface IncompatibleMachines {
  /** The machine types that certainly or probably cannot attach the disk. */
  readonly machines: readonly string[]
  /** Whether it is certain that no node for the control plane can attach the disk. */
  readonly affectsAllNodes: boolean
}

/** A volume claim with this class name gets the default class. */
const unspecifiedClassName = ''
/** The SSD class that older versions of GKE have too. */
const gkePremiumClassName = 'premium-rwo'

/** Kinds of storage for a database, the best first. Null stands for an unknown kind. */
const storageKindsBestFirst: readonly (StorageKind | null)[] = [
  'ssd',
  'ssd-burst',
  'net-block',
  null,
  'local',
]
/** The points with which a class is rated. A criterion counts more than all criteria below it together. */
const scorePoints = {
  perKindRank: 20,
  similarName: 8,
  platformFastClass: 4,
  gkePremiumClass: 2,
  defaultClass: 1,
}

/**
 * Returns the name of the best class on the host cluster. If the classes were not read, returns the
 * platform's usual fast class. Returns null if there is none.
 * @param replacedClassName a class that must not be recommended; empty if no named class is being replaced
 */
export function recommendStorageClass(
  knownHost: StatedAndReadHostFacts,
  replacedClassName = unspecifiedClassName,
): string | null {
  const { host, cluster } = knownHost
  if (!host?.storageClasses) return guessFastClass(knownHost)
  let bestName: string | null = null
  let bestScore = 0
  const replacedClass = host.storageClasses.find(({ name }) => name === replacedClassName)
  const workingClass = replacedClass && isStorageClassUsable(replacedClass, host) ? replacedClass : null
  for (const storageClass of host.storageClasses) {
    if (storageClass.name === replacedClassName) continue
    if (workingClass && !isKnownImprovement(storageClass, workingClass, cluster.platform)) continue
    const score = scoreClass(storageClass, cluster.platform, replacedClassName)
    if (score > bestScore && isStorageClassUsable(storageClass, host)) {
      bestName = storageClass.name
      bestScore = score
    }
  }
  return bestName
}

/** An unknown class may be a file share, and a directory on a node may be on a hard disk too. */
function isKnownImprovement(
  candidate: HostStorageClass,
  current: HostStorageClass,
  platform: StatedClusterFacts['platform'],
): boolean {
  const { isKnownBlock, isLocal } = classifyStorageClass(candidate, platform)
  return isKnownBlock || (isLocal && isFileOrObject(classifyStorageClass(current, platform).kind))
}

/** Returns the fast class that the platform usually has in the stated Kubernetes version. */
function guessFastClass({ host, cluster }: StatedAndReadHostFacts): string | null {
  const { platform, kubeVersion } = cluster
  const { fastStorageClass = null } = getPlatformFacts(platform)
  if (fastStorageClass === null) return null
  const needsNewerKubernetes = findUnmetKubeVersionForClass(fastStorageClass, platform, kubeVersion) !== null
  // Only GKE has a fast class that older versions lack.
  const className = needsNewerKubernetes ? gkePremiumClassName : fastStorageClass
  const diskType = (needsNewerKubernetes ? 'pd-ssd' : guessDiskType(className, platform)) ?? ''
  return host && findIncompatibleMachines(diskType, host).machines.length > 0 ? null : className
}

/** Rates a class for a database. The score is 0 if its kind of storage is unsuitable. */
function scoreClass(
  storageClass: HostStorageClass,
  platform: StatedClusterFacts['platform'],
  replacedClassName: string,
): number {
  const { name, isDefault } = storageClass
  const { kind, isKnownBlock, isLocal } = classifyStorageClass(storageClass, platform)
  if (!storageKindsBestFirst.includes(kind)) return 0
  // A name such as `gold` may also stand for a fast file share.
  const storageKind = isKnownBlock || isLocal ? (kind ?? 'net-block') : null
  const kindRank = storageKindsBestFirst.length - storageKindsBestFirst.indexOf(storageKind)
  let score = scorePoints.perKindRank * kindRank
  // A class with a similar name usually has the same purpose.
  const replacesNamedClass = replacedClassName !== unspecifiedClassName
  const hasSimilarName =
    replacesNamedClass && (replacedClassName.startsWith(name) || name.startsWith(replacedClassName))
  if (hasSimilarName) score += scorePoints.similarName
  if (name === getPlatformFacts(platform).fastStorageClass) score += scorePoints.platformFastClass
  else if (name === gkePremiumClassName) score += scorePoints.gkePremiumClass
  if (isDefault) score += scorePoints.defaultClass
  return score
}

/**
 * Finds the class that a volume claim gets, or returns null if there is none or classes were not read. An
 * empty name means the default class.
 */
export function findHostStorageClass(
  name: string,
  host: StatedAndReadHostFacts['host'],
): HostStorageClass | null {
  const matchingClasses = (listKnownObjects(host, 'storageClasses') ?? []).filter((storageClass) =>
    name === unspecifiedClassName ? storageClass.isDefault : storageClass.name === name,
  )
  // Of several default classes, Kubernetes uses the newest, but the facts do not say which that is.
  if (matchingClasses.length > 1) return null
  return matchingClasses[0] ?? null
}

/** Checks whether the default storage class is known to work on the nodes of the host cluster. */
export function hasUsableDefaultClass({ cluster, host }: StatedAndReadHostFacts): boolean {
  // If the classes were not read, we trust the default class, with two exceptions: EKS may lack the CSI
  // driver for it, and some machine types of GKE cannot attach its disks.
  if (!host?.storageClasses) return cluster.platform !== 'eks' && cluster.platform !== 'gke'
  const defaultClass = findHostStorageClass(unspecifiedClassName, host)
  if (defaultClass === null || !isStorageClassUsable(defaultClass, host)) return false
  // Some machine types of Google Cloud cannot attach a Persistent Disk. So a class with such disks is known
  // to work only if the machine types were read. The default tables of kubectl do not show them.
  const hasPersistentDisks = isPersistentDiskType(getGoogleDiskType(defaultClass))
  if (!hasPersistentDisks) return true
  return host.nodes?.some(({ machine }) => machine) === true
}

/** Checks whether the host cluster can create the volumes of a class, and attach them to all its nodes. */
export function isStorageClassUsable(storageClass: HostStorageClass, host: HostFacts): boolean {
  if (findMissingCsiDriver(storageClass, host) !== null) return false
  return findIncompatibleMachines(getDiskType(storageClass), host).machines.length === 0
}

/**
 * Returns the driver that a class needs but the host cluster lacks, or null if none is known to be missing.
 */
export function findMissingCsiDriver(storageClass: HostStorageClass, host: HostFacts): string | null {
  const driver = getCsiDriver(storageClass)
  return isDriverMissing(driver, host) ? driver : null
}

export function isDriverMissing(driver: string, { csiDrivers }: HostFacts): boolean {
  if (!csiDrivers || csiDrivers.includes(driver)) return false
  // A driver can be installed without appearing in the list of CSIDriver objects. The following drivers
  // always appear there, so only their absence proves anything.
  const selfRegisteringDrivers = [...Object.values(csiDriversByInTreePlugin), cloudDiskDrivers.ebsAutoMode]
  return selfRegisteringDrivers.includes(driver)
}

/**
 * Returns the CSI driver of a class. An old in-tree provisioner stands for the driver that has replaced it.
 */
export function getCsiDriver({ provisioner }: HostStorageClass): string {
  return csiDriversByInTreePlugin[provisioner ?? ''] ?? provisioner ?? ''
}

/** EKS Auto Mode names its nodes after their instances, such as `i-0123456789abcdef0`. */
const autoModeNodeNamePattern = /^i-[0-9a-f]{17}$/

/**
 * Returns the CSI driver for new volumes on EKS, or null if it is unknown or the cluster has both drivers.
 * EKS Auto Mode has a driver of its own. Any other cluster needs the driver of the EBS add-on, even if that
 * is not installed yet.
 */
export function detectEbsDriver(
  host: StatedAndReadHostFacts['host'],
  classNamesInValues: readonly string[] = [],
): string | null {
  const { ebsAddOn, ebsAutoMode } = cloudDiskDrivers
  if (host?.csiDrivers) {
    if (!host.csiDrivers.includes(ebsAutoMode)) return ebsAddOn
    return host.csiDrivers.includes(ebsAddOn) ? null : ebsAutoMode
  }
  // The drivers were not read, so look for other signs of Auto Mode.
  const isAutoMode =
    // AWS uses this class name in its manual for Auto Mode.
    classNamesInValues.includes('auto-ebs-sc') ||
    host?.storageClasses?.some(({ provisioner }) => provisioner === ebsAutoMode) === true ||
    host?.nodes?.some(({ name }) => autoModeNodeNamePattern.test(name)) === true
  return isAutoMode ? ebsAutoMode : null
}

/** Finds the machine types that cannot attach a disk type, among the nodes that may run vCluster's pods. */
export function findIncompatibleMachines(diskType: string, host: HostFacts): IncompatibleMachines {
  const machineTypes = listMachineTypes(host)
  const certainlyCannotAttach = (machineType: string): boolean =>
    isCertainlyIncompatible(machineType, diskType)
  const probablyCannotAttach = (machineType: string): boolean =>
    isPersistentDiskType(diskType) && googleMachineTypePatterns.probablyNoPersistentDisk.test(machineType)
  return {
    machines: machineTypes.filter(
      (machineType) => certainlyCannotAttach(machineType) || probablyCannotAttach(machineType),
    ),
    affectsAllNodes: machineTypes.length > 0 && machineTypes.every(certainlyCannotAttach),
  }
}

/** Lists the machine types of the nodes that may run the pods of vCluster. An unknown one is empty. */
export function listMachineTypes({ nodes }: HostFacts): readonly string[] {
  // `runsControlPlane` is false if a taint keeps the pods of vCluster off the node, and null if that is
  // unknown.
  const candidateNodes = (nodes ?? []).filter((node) => node.runsControlPlane !== false)
  return [...new Set(candidateNodes.map((node) => node.machine ?? ''))]
}

function isCertainlyIncompatible(machineType: string, diskType: string): boolean {
  if (isPersistentDiskType(diskType)) return googleMachineTypePatterns.noPersistentDisk.test(machineType)
  if (isAzurePremiumType(diskType)) return azureMachineWithoutPremiumPattern.test(machineType)
  return diskType === hyperdiskBalanced && googleMachineTypePatterns.noHyperdisk.test(machineType)
}

/** Checks for a type of Google's Persistent Disk, such as `pd-ssd`, as opposed to Hyperdisk. */
function isPersistentDiskType(diskType: string): boolean {
  return diskType.startsWith('pd-')
}

const isAzurePremiumType = (diskType: string): boolean => /^Premium(?:V2)?_/i.test(diskType)

/** Returns the disk type of a class of Azure or Google Cloud. It is empty if unknown. */
export function getDiskType(storageClass: HostStorageClass): string {
  if (getCsiDriver(storageClass) !== cloudDiskDrivers.azure) return getGoogleDiskType(storageClass)
  const { name, diskType = guessDiskType(name, 'aks') } = storageClass
  return diskType ?? ''
}

/**
 * Returns the disk type of a class of Google Cloud. It is empty for other classes, and if it cannot be
 * guessed.
 */
export function getGoogleDiskType(storageClass: HostStorageClass): string {
  const { name, diskType } = storageClass
  if (getCsiDriver(storageClass) !== cloudDiskDrivers.google) return ''
  // `diskType` is undefined if the parameters of the class were not read, and null if they name no type.
  const wereParametersRead = diskType !== undefined
  const defaultTypeOfDriver = 'pd-standard'
  if (wereParametersRead) return diskType ?? defaultTypeOfDriver
  // Both GKE and OpenShift use Google's driver, each with its own class names: `premium-rwo` and `ssd-csi`.
  return guessDiskType(name, 'gke') ?? guessDiskType(name, 'openshift') ?? ''
}

/** The default class of AKS is called `default`. */
const aksDefaultClassName = 'default'

/** Checks whether a pod can move to another zone with a volume of this class. */
export function isZoneRedundant(
  name: string,
  { cluster, host }: StatedAndReadHostFacts & { readonly cluster: Pick<StatedClusterFacts, 'zones'> },
): boolean {
  const storageClass = findHostStorageClass(name, host)
  // Azure's zone-redundant disk types end in `_ZRS`.
  if (storageClass?.diskType) return storageClass.diskType.endsWith('_ZRS')
  if (cluster.platform !== 'aks') return false
  // Without a disk type, we go by the name. Some built-in classes of AKS are zone-redundant if the cluster
  // has several zones and a recent Kubernetes version.
  const canHaveSeveralZones = cluster.zones === null || cluster.zones > 1
  const isKubernetesTooOld = isOlderKubernetesVersion(
    cluster.kubeVersion,
    firstKubernetesVersions.withZoneRedundantDisks,
  )
  const className = storageClass?.name ?? (name || aksDefaultClassName)
  return canHaveSeveralZones && !isKubernetesTooOld && zoneRedundantClassPattern.test(className)
}
