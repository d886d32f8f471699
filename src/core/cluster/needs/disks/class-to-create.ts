import { t } from '../../../../i18n/index.ts'
import { cloudDiskDrivers, guessDiskType, hyperdiskBalanced } from '../../../chart/facts/disks.ts'
import { getPlatformFacts, type Platform } from '../../../chart/facts/platform.ts'
import { classifyStorageClass, unsuitableStorageKinds } from '../../../chart/facts/storage-classes.ts'
import type { HostFacts } from '../../host/host-facts.ts'
import {
  detectEbsDriver,
  findHostStorageClass,
  findIncompatibleMachines,
  getCsiDriver,
  getGoogleDiskType,
  isDriverMissing,
  listMachineTypes,
  recommendStorageClass,
  type StatedAndReadHostFacts,
} from './fitting-class.ts'

// Chooses the storage class that the user must create if the host cluster has none that fits. The starting
// point, the manifest in Install and the advice of findings all come from here, so that they agree.

export interface ClassToCreate {
  readonly name: string
  readonly diskType: string
  /** Null on EKS if it is not known which of its two drivers the host cluster uses. */
  readonly driver: string | null
}

const googleSsd = 'pd-ssd'
const maxNamedHardDiskClasses = 3

/**
 * Chooses the class for a starting point. If no existing class fits, returns the name of a class that the
 * user has to create. Returns null outside of a cloud, where the default class is used.
 */
export function chooseStartingPointStorageClass(known: StatedAndReadHostFacts): string | null {
  if (!getPlatformFacts(known.cluster.platform).isCloud) return null
  return recommendStorageClass(known) ?? chooseClassToCreate(known)?.name ?? null
}

/** Returns null if the cloud is not known. */
function chooseClassToCreate(known: StatedAndReadHostFacts): ClassToCreate | null {
  const cloud = findCloudOfDisks(known)
  const usualName = chooseUsualName(cloud, known.host)
  const usualClass = usualName === null ? null : defineClass(usualName, cloud, known.host)
  if (!usualClass) return null
  // The parameters of a class cannot be changed, so a name that stands for other disks is lost.
  let { name } = usualClass
  for (let number = 2; isTakenByOtherDisks({ ...usualClass, name }, known); number++)
    name = `${usualClass.name}-${number}`
  return { ...usualClass, name }
}

/** Other platforms, such as OpenShift, also run on the machines of a cloud. */
function findCloudOfDisks({ cluster: { platform }, host }: StatedAndReadHostFacts): Platform | null {
  if (getPlatformFacts(platform).isCloud) return platform
  if (host?.csiDrivers?.includes(cloudDiskDrivers.ebsAutoMode)) return 'eks'
  const hasGoogleClass = host?.storageClasses?.some(
    (found) => getCsiDriver(found) === cloudDiskDrivers.google,
  )
  return hasGoogleClass || findMachineWithout(googleSsd, host) ? 'gke' : null
}

function chooseUsualName(cloud: Platform | null, host: StatedAndReadHostFacts['host']): string | null {
  if (cloud === 'gke') {
    const takesOnlyPersistentDisks =
      findMachineWithout(hyperdiskBalanced, host) && !findMachineWithout(googleSsd, host)
    return takesOnlyPersistentDisks ? 'premium-rwo' : hyperdiskBalanced
  }
  if (cloud === 'aks' && findMachineWithout('Premium_LRS', host)) return 'managed-csi'
  return getPlatformFacts(cloud).fastStorageClass ?? null
}

/** Returns one machine type of the nodes that cannot attach a disk type. */
function findMachineWithout(diskType: string, host: StatedAndReadHostFacts['host']): string | undefined {
  return host ? findIncompatibleMachines(diskType, host).machines[0] : undefined
}

/** Returns null unless the name usually stands for an SSD whose manifest we know. */
function defineClass(
  name: string,
  platform: Platform | null,
  host: StatedAndReadHostFacts['host'],
): ClassToCreate | null {
  const diskType = guessDiskType(name, platform)
  if (diskType === 'gp3') return { name, diskType, driver: detectEbsDriver(host, [name]) }
  if (diskType === hyperdiskBalanced || diskType === googleSsd)
    return { name, diskType, driver: cloudDiskDrivers.google }
  return diskType !== null && platform === 'aks' ? { name, diskType, driver: cloudDiskDrivers.azure } : null
}

function isTakenByOtherDisks(
  { name, diskType, driver }: ClassToCreate,
  { cluster, host }: StatedAndReadHostFacts,
): boolean {
  const existingClass = findHostStorageClass(name, host)
  if (!existingClass) return false
  if (unsuitableStorageKinds.includes(classifyStorageClass(existingClass, cluster.platform).kind)) return true
  if (driver !== null && !['', driver].includes(getCsiDriver(existingClass))) return true
  return !['', diskType].includes(getGoogleDiskType(existingClass))
}

/**
 * Says how to create a class with this name. Returns null if we do not know its disks, or if the nodes cannot
 * attach them although they can attach others.
 */
export function findClassToCreate(name: string, known: StatedAndReadHostFacts): ClassToCreate | null {
  const chosenClass = chooseClassToCreate(known)
  if (chosenClass?.name === name) return chosenClass
  const namedClass = defineClass(name, known.cluster.platform, known.host)
  return namedClass && !findMachineWithout(namedClass.diskType, known.host) ? namedClass : null
}

/**
 * Says which class to create, if no existing one can replace `currentName`. Returns null if the cloud is not
 * known.
 */
export function adviseClassToCreate(currentName: string, known: StatedAndReadHostFacts): string | null {
  const { host } = known
  const isMissing = !findHostStorageClass(currentName, host)
  const advisedClass = (isMissing && findClassToCreate(currentName, known)) || chooseClassToCreate(known)
  if (!advisedClass) return null
  const sentences = [describeCreation(advisedClass, currentName, host), describeCondition(advisedClass, host)]
  return describeMixedMachines(known) ?? (sentences.filter(Boolean).join(' ') || null)
}

function describeCreation(
  { name, diskType }: ClassToCreate,
  currentName: string,
  host: StatedAndReadHostFacts['host'],
): string | null {
  if (findHostStorageClass(name, host)) return name === currentName ? null : `${t`Use ${name}`}.`
  return name === currentName
    ? t`Create it with the disk type ${diskType}.`
    : t`Create a storage class such as ${name}, with the disk type ${diskType}.`
}

function describeCondition(
  { diskType, driver }: ClassToCreate,
  host: StatedAndReadHostFacts['host'],
): string | null {
  if (!host || driver === null) return null
  if (isDriverMissing(driver, host)) return t`Install the driver ${driver} first.`
  if (driver === cloudDiskDrivers.ebsAutoMode) return t`It needs the driver ${driver}.`
  if (diskType === hyperdiskBalanced && !areMachineTypesRead(host))
    return t`The machine types were not read: older ones, such as E2, cannot attach it.`
  return null
}

const areMachineTypesRead = (host: HostFacts): boolean => listMachineTypes(host).some(Boolean)

/** Returns null unless some nodes can attach only Persistent Disks, and others only Hyperdisk. */
export function describeMixedMachines({ host }: StatedAndReadHostFacts): string | null {
  const olderMachine = findMachineWithout(hyperdiskBalanced, host)
  const newerMachine = findMachineWithout(googleSsd, host)
  if (!olderMachine || !newerMachine) return null
  return t`No disk type fits all nodes: ${newerMachine} needs Hyperdisk, which ${olderMachine} cannot attach. Choose a node pool with only one of them.`
}

/** Names the classes of the host cluster that are not proposed because they use hard disks. */
export function describePassedOverHardDisks({ cluster, host }: StatedAndReadHostFacts): string | null {
  const names = (host?.storageClasses ?? [])
    .filter((storageClass) => classifyStorageClass(storageClass, cluster.platform).kind === 'hdd')
    .slice(0, maxNamedHardDiskClasses)
    .map(({ name }) => name)
  return names.length > 0
    ? t`The hard disks of ${names.join(', ')} are too slow for the backing store.`
    : null
}

/** @param provisionerYaml the YAML text after `provisioner:`, which may end in a comment */
export function formatClassManifest(
  { name, diskType, driver }: ClassToCreate,
  provisionerYaml: string,
): string {
  const typeKey = driver === cloudDiskDrivers.azure ? 'skuName' : 'type'
  return `apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: ${name}
provisioner: ${provisionerYaml}
parameters:
  ${typeKey}: ${diskType}${diskType === 'gp3' ? '\n  encrypted: "true"' : ''}
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
`
}
