import type { Platform } from './platform.ts'

// Guesses from the name of a storage class what kind of storage is behind it, so that rules can tell whether
// it suits the backing store.

/**
 * `ssd-burst`: SSD whose throughput grows with its size. `net-block`: replicated block storage whose speed
 * depends on its pool. `local`: bound to a node.
 */
export type StorageKind = 'ssd' | 'ssd-burst' | 'hdd' | 'net-block' | 'net-file' | 'object' | 'local'

/**
 * `high`: the platform creates the class. `medium`: the project's sample or chart uses the name. `low`:
 * guessed from the name.
 */
type Confidence = 'high' | 'medium' | 'low'

/** Storage classes that have the same kind of storage behind them. */
interface KnownClasses {
  /** This is empty for software that runs anywhere. */
  readonly platforms: readonly Platform[]
  /** Each is an exact name, or a prefix that ends with `*`. */
  readonly names: readonly string[]
  readonly kind: StorageKind
  readonly confidence: Confidence
}

const eks: readonly Platform[] = ['eks']
const gke: readonly Platform[] = ['gke']
const aks: readonly Platform[] = ['aks']
const openshift: readonly Platform[] = ['openshift']
const anyPlatform: readonly Platform[] = []

function defineClasses(
  platforms: readonly Platform[],
  spaceSeparatedNames: string,
  kind: StorageKind,
  confidence: Confidence,
): KnownClasses {
  return { platforms, names: spaceSeparatedNames.split(' '), kind, confidence }
}

/**
 * Storage classes by platform. Source: aws-ebs-csi-driver docs/parameters.md, Amazon EKS notes on Kubernetes
 * 1.30, AKS documentation concepts-storage.md, GKE documentation, and the sample classes of the storage
 * projects.
 * @checked 2026-12-25
 */
const knownClasses: readonly KnownClasses[] = [
  defineClasses(eks, 'gp3 ebs-gp3', 'ssd', 'medium'), // You create it; 3000 IOPS and 125 MB/s at any size
  defineClasses(eks, 'gp2', 'ssd-burst', 'high'), // Comes with EKS; 3 IOPS per GiB, no default class since 1.30
  defineClasses(eks, 'ebs-csi-default-sc', 'ssd', 'medium'), // gp3, created by the EBS driver chart on request
  defineClasses(eks, 'auto-ebs-sc', 'ssd', 'low'), // You create it on EKS Auto Mode
  defineClasses(eks, 'io1 io2', 'ssd', 'medium'), // You create it; provisioned IOPS
  defineClasses(eks, 'st1 sc1 standard', 'hdd', 'medium'), // Hard disks
  defineClasses(eks, 'efs efs-sc', 'net-file', 'medium'), // NFS
  defineClasses(gke, 'dynamic-rwo', 'ssd', 'high'), // Comes with GKE 1.35.3 and later; Hyperdisk or persistent disk, by node
  defineClasses(gke, 'premium-rwo', 'ssd', 'high'), // Comes with GKE; SSD persistent disk
  defineClasses(gke, 'standard-rwo', 'ssd', 'high'), // Comes with GKE; balanced persistent disk, the usual default
  defineClasses(gke, 'standard', 'hdd', 'high'), // Comes with GKE; the old class, on hard disks
  defineClasses(gke, 'standard-rwx premium-rwx enterprise-rwx zonal-rwx', 'net-file', 'high'), // Filestore
  defineClasses(gke, 'hyperdisk-throughput*', 'hdd', 'medium'), // You create it; 10 to 30 ms, like hard disks
  defineClasses(gke, 'hyperdisk-*', 'ssd', 'low'), // You create it
  defineClasses(gke, 'pd-ssd pd-balanced', 'ssd', 'medium'), // A disk type; you create a class with this name
  defineClasses(gke, 'pd-standard', 'hdd', 'medium'), // A disk type; you create a class with this name
  defineClasses(aks, 'managed-csi-premium managed-premium managed-csi-premium-v2', 'ssd', 'high'), // Comes with AKS; Premium SSD
  defineClasses(aks, 'managed-csi managed default', 'ssd', 'high'), // Comes with AKS; Standard SSD
  defineClasses(aks, 'azurefile azurefile-csi', 'net-file', 'high'), // SMB on standard storage
  defineClasses(aks, 'azurefile-premium azurefile-csi-premium', 'net-file', 'high'), // SMB on SSD, still a file share
  defineClasses(aks, 'azureblob-nfs-premium azureblob-fuse-premium', 'object', 'high'), // Object storage
  defineClasses(openshift, 'ocs-storagecluster-ceph-rbd', 'net-block', 'high'), // Comes with OpenShift Data Foundation
  defineClasses(openshift, 'ocs-storagecluster-cephfs', 'net-file', 'high'), // CephFS
  defineClasses(openshift, 'gp3-csi ssd-csi managed-csi', 'ssd', 'medium'), // Created by the storage operator on a cloud
  defineClasses(openshift, 'gp2-csi', 'ssd-burst', 'medium'), // Created by the storage operator on AWS
  defineClasses(openshift, 'standard-csi', 'hdd', 'low'), // Default on Google Cloud and OpenStack
  defineClasses(openshift, 'thin-csi', 'net-block', 'medium'), // vSphere; depends on the datastore
  defineClasses(['kind'], 'standard hostpath', 'local', 'high'), // A directory on the node
  defineClasses(anyPlatform, 'local-path microk8s-hostpath', 'local', 'high'), // A directory on the node
  defineClasses(
    anyPlatform,
    'openebs-hostpath openebs-device openebs-lvmpv openebs-zfspv',
    'local',
    'medium',
  ), // Bound to a node
  defineClasses(anyPlatform, 'mayastor openebs-single-replica', 'net-block', 'medium'), // NVMe over TCP
  defineClasses(anyPlatform, 'longhorn longhorn-static', 'net-block', 'high'), // Replicated; one replica is enough under etcd
  defineClasses(anyPlatform, 'rook-ceph-block ceph-block csi-rbd-sc', 'net-block', 'medium'), // Ceph block devices
  defineClasses(anyPlatform, 'rook-cephfs ceph-filesystem csi-cephfs-sc', 'net-file', 'medium'), // CephFS
  defineClasses(anyPlatform, 'nfs-client nfs-csi nfs', 'net-file', 'medium'), // NFS
  defineClasses(anyPlatform, 'smb glusterfs* juicefs*', 'net-file', 'low'), // A file protocol
  defineClasses(anyPlatform, 's3*', 'object', 'low'), // Object storage
  defineClasses(anyPlatform, 'thin vsphere-*', 'net-block', 'low'), // Depends on the vSphere datastore
  defineClasses(anyPlatform, 'csi-cinder-* cinder-*', 'net-block', 'low'), // Depends on the OpenStack volume type
  defineClasses(anyPlatform, 'do-block-storage', 'ssd', 'medium'), // DigitalOcean volumes
  defineClasses(anyPlatform, 'linode-block-storage linode-block-storage-retain', 'ssd', 'medium'), // Linode volumes
  defineClasses(anyPlatform, 'hcloud-volumes', 'ssd', 'medium'), // Hetzner volumes
  defineClasses(anyPlatform, 'alicloud-disk-ssd alicloud-disk-essd', 'ssd', 'medium'), // Alibaba SSD disks
  defineClasses(anyPlatform, 'alicloud-disk-efficiency', 'hdd', 'medium'), // Alibaba disks as slow as hard disks
  defineClasses(anyPlatform, 'px-*', 'net-block', 'low'), // Portworx; depends on pool and profile
]

export type NameVerdict = Pick<KnownClasses, 'kind' | 'confidence'>

/** The kinds of storage that do not suit the backing store. */
export const unsuitableStorageKinds: readonly (StorageKind | null)[] = ['hdd', 'net-file', 'object']

/**
 * Hints at the kind of storage in an unknown name. The first match counts, so `sata-ssd` is an SSD. A hint
 * that also occurs inside other words, as in `us-east1` or `rawfile`, must be a whole word.
 */
const nameHints: readonly { readonly pattern: RegExp; readonly kind: StorageKind }[] = [
  { pattern: /blob|gcsfuse|s3fs|rclone|\b(?:s3|fuse|buckets?)\b/, kind: 'object' },
  {
    pattern: /nfs|smb|samba|cifs|rwx|azurefile|file-?(?:stor|share)|\b(?:files?|(?:aws)?efs(?:sc)?)\d*\b/,
    kind: 'net-file',
  },
  {
    pattern: /ceph-?(?:fs|filesystem)|gluster|lustre|manila|isilon|(?:juice|seaweed|moose|beeg|gp|weka)fs/,
    kind: 'net-file',
  },
  {
    pattern: /hdd|spinning|rotational|magnetic|pd-standard|hyperdisk-?throughput|\b(?:st1|sc1)\b/,
    kind: 'hdd',
  },
  { pattern: /^(?!.*(?:ssd|nvme)).*(?:sata|archive|slow|bronze|\bcold)/, kind: 'hdd' },
  { pattern: /local|hostpath|rawfile/, kind: 'local' },
  { pattern: /ssd|nvme|premium|fast|gp3|ultra|hyperdisk|balanced|gold|platinum|\bio[12]\b/, kind: 'ssd' },
]

/** Many platforms use these names, each for other storage. */
const platformDependentNames = ['standard', 'default']

/**
 * Maps a class on hard disks to an SSD class of the same cloud. `standard` is taken to mean GKE, which is the
 * only cloud that creates a class with this name itself.
 */
const ssdClassByHardDiskClass: ReadonlyMap<string, string> = new Map([
  ['st1', 'gp3'],
  ['sc1', 'gp3'],
  ['standard', 'premium-rwo'],
  ['pd-standard', 'premium-rwo'],
  ['standard-hdd', 'managed-csi-premium'],
  ['standard-csi', 'ssd-csi'],
  ['alicloud-disk-efficiency', 'alicloud-disk-essd'],
])

/** Returns the kind of storage behind a class, or null if its name and the platform do not reveal it. */
export function classifyName(className: string, platform: Platform | null): NameVerdict | null {
  const entry = findKnownClass(className, platform)
  const hintedKind = findHintedKind(className)
  // A prefix such as `cinder-` says less than the rest of `cinder-hdd`.
  const isPrefixOverruled =
    entry?.confidence === 'low' &&
    !unsuitableStorageKinds.includes(entry.kind) &&
    unsuitableStorageKinds.includes(hintedKind)
  if (entry && !isPrefixOverruled) return { kind: entry.kind, confidence: entry.confidence }
  return hintedKind && { kind: hintedKind, confidence: 'low' }
}

export function findHintedKind(name: string): StorageKind | null {
  const words = name.toLowerCase().replaceAll('_', '-')
  return nameHints.find(({ pattern }) => pattern.test(words))?.kind ?? null
}

/**
 * Returns an SSD class of the cloud that has this hard disk class, or undefined if the name does not reveal
 * the cloud.
 */
export const findSsdAlternative = (hardDiskClass: string): string | undefined =>
  ssdClassByHardDiskClass.get(hardDiskClass)

/** Classes of the clouds whose names other platforms use too. */
const genericCloudNames = [...platformDependentNames, 'managed']

/** Returns the one of EKS, GKE and AKS to which a name clearly belongs, or null. */
export function findCloudOfClass(className: string): Platform | null {
  if (genericCloudNames.includes(className)) return null
  const cloudEntry = knownClasses.find(
    ({ platforms, names }) =>
      [eks, gke, aks].includes(platforms) && names.some((pattern) => matchesName(pattern, className)),
  )
  return cloudEntry?.platforms[0] ?? null
}

function findKnownClass(className: string, platform: Platform | null): KnownClasses | undefined {
  const entries = knownClasses.filter(({ names }) => names.some((pattern) => matchesName(pattern, className)))
  const platformEntry = entries.find(({ platforms }) => platform !== null && platforms.includes(platform))
  if (platformEntry) return platformEntry
  const anyPlatformEntry = entries.find(({ platforms }) => platforms.length === 0)
  if (anyPlatformEntry) return anyPlatformEntry
  // Only other platforms know the name. It counts if it means the same on all of them.
  if (platformDependentNames.includes(className)) return undefined
  const [firstEntry] = entries
  const doEntriesAgree = entries.every(({ kind }) => kind === firstEntry?.kind)
  return doEntriesAgree ? firstEntry : undefined
}

function matchesName(pattern: string, className: string): boolean {
  return pattern.endsWith('*') ? className.startsWith(pattern.slice(0, -1)) : pattern === className
}
