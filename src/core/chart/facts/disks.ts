import type { Platform } from './platform.ts'

// Facts about the disks of AWS, Google Cloud and Azure, which the checks of storage classes use.

/**
 * The CSI drivers of cloud disks. EKS has two: the EBS CSI add-on, and the driver that is built into EKS Auto
 * Mode, which cannot use the volumes of that add-on.
 * Source: awsdocs/amazon-eks-user-guide storage/ebs-csi.adoc, automode/create-storage-class.adoc; the GKE
 * manual; azuredisk-csi-driver deploy/example/storageclass-azuredisk-csi.yaml.
 * @checked 2026-12-25
 */
export const cloudDiskDrivers = {
  azure: 'disk.csi.azure.com',
  ebsAddOn: 'ebs.csi.aws.com',
  ebsAutoMode: 'ebs.csi.eks.amazonaws.com',
  google: 'pd.csi.storage.gke.io',
} as const

/**
 * Maps each old in-tree volume plugin to the CSI driver that now serves it. Source: kubernetes
 * staging/src/k8s.io/csi-translation-lib.
 * @checked 2026-12-23
 */
export const csiDriversByInTreePlugin: Readonly<Record<string, string>> = {
  'kubernetes.io/aws-ebs': cloudDiskDrivers.ebsAddOn,
  'kubernetes.io/azure-disk': cloudDiskDrivers.azure,
  'kubernetes.io/azure-file': 'file.csi.azure.com',
  'kubernetes.io/cinder': 'cinder.csi.openstack.org',
  'kubernetes.io/gce-pd': cloudDiskDrivers.google,
  'kubernetes.io/vsphere-volume': 'csi.vsphere.vmware.com',
}

/**
 * Matches the machine types of Google Cloud that cannot attach a kind of disk: `n4-standard-4` cannot attach
 * a persistent disk, for example. Those in `probablyNoPersistentDisk` are inferred from public projects.
 * Source: GKE manual, "About Hyperdisk for GKE"; gcp-compute-persistent-disk-csi-driver
 * deploy/disk_type_labels.sh.
 * @checked 2026-10-22
 */
export const googleMachineTypePatterns = {
  noPersistentDisk: /^(?:a4x?|c4d?|g4|h4d|m4|n4|x4)-/,
  probablyNoPersistentDisk: /^(?:c4a|n4[ad])-/,
  noHyperdisk: /^(?:e2|n1|n2d?|t2[ad]|c2d?)-/,
} as const

/**
 * Matches the machine types of Azure that cannot attach a Premium SSD, such as `Standard_D4_v5`. The others
 * have an `s` after their number of CPUs, or an `S` in older families such as `DS2`.
 * Source: Azure's manual, "Azure virtual machine sizes naming conventions".
 * @checked 2027-01-08
 */
export const azureMachineWithoutPremiumPattern = /^Standard_[A-RT-Z]+\d[^s_]*(?:_|$)/

/** The disk type for machines without persistent disks. People give its storage class the same name. */
export const hyperdiskBalanced = 'hyperdisk-balanced'

/**
 * The disk types behind the usual names of storage classes. We go by the name if the parameters of a class
 * are unknown, or if the class does not exist yet.
 * Source: aws-ebs-csi-driver docs/parameters.md; the manuals of AKS, EKS and GKE; OpenShift 4.20, "GCP PD
 * CSI Driver Operator".
 * @checked 2026-12-25
 */
const diskTypesByClassName: Readonly<Partial<Record<Platform, Readonly<Record<string, string>>>>> = {
  aks: { 'managed-csi': 'StandardSSD_LRS', 'managed-csi-premium': 'Premium_LRS' },
  eks: { gp3: 'gp3', 'ebs-gp3': 'gp3', 'auto-ebs-sc': 'gp3' },
  gke: {
    standard: 'pd-standard',
    'standard-rwo': 'pd-balanced',
    'premium-rwo': 'pd-ssd',
    [hyperdiskBalanced]: hyperdiskBalanced,
  },
  openshift: {
    'standard-csi': 'pd-standard',
    'ssd-csi': 'pd-ssd',
    [hyperdiskBalanced]: hyperdiskBalanced,
  },
}

/** Returns the disk type that the name of a storage class usually stands for, or null if it is unknown. */
export function guessDiskType(className: string, platform: Platform | null): string | null {
  const diskTypes = diskTypesByClassName[platform ?? 'other'] ?? {}
  return Object.hasOwn(diskTypes, className) ? (diskTypes[className] ?? null) : null
}

/**
 * Disk types that people mistake for the names of storage classes. Source: the manuals of GKE and AKS.
 * @checked 2026-12-25
 */
const diskTypePatterns: Readonly<Partial<Record<Platform, RegExp>>> = {
  gke: /^(?:pd-(?:ssd|balanced|standard|extreme)|hyperdisk-(?:balanced|extreme|throughput))$/,
  aks: /^(?:Premium(?:V2)?|Standard(?:SSD)?|UltraSSD)_[LZ]RS$/,
}

export const isDiskType = (className: string, platform: Platform | null): boolean =>
  diskTypePatterns[platform ?? 'other']?.test(className) === true

/**
 * Matches the storage classes of AKS, such as `managed-csi`, whose disks are zone-redundant in a cluster with
 * several zones. Source: azure-aks-docs concepts-storage.md.
 * @checked 2026-08-21
 */
export const zoneRedundantClassPattern = /^(?:default|managed(?:-csi)?(?:-premium)?)$/
