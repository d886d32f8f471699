import type { StorageKind } from '../../chart/facts/storage-classes.ts'
import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Finds out which kind of disk is behind a storage class of the host cluster, from its provisioner and its
// parameters.

/** Matches the provisioner of a network file system, such as `efs.csi.aws.com` or `file.csi.azure.com`. */
const fileProvisionerPattern = /efs|nfs|file|cephfs/
/** Matches a provisioner such as `rancher.io/local-path`. */
const localProvisionerPattern = /local-path|openebs\.io\/local|topolvm/

/** Matches the parameter `type` of a hard disk on AWS (`st1`) or Google Cloud (`pd-standard`). */
const hddTypePattern = /^(?:pd-standard|hyperdisk-throughput|st1|sc1|standard)$/
/**
 * Matches the parameter `type` of an SSD on AWS (`gp3`) or Google Cloud (`pd-ssd`). With `dynamic`, Google
 * Cloud picks the type that suits the node.
 */
const ssdTypePattern = /^(?:gp3|io1|io2|pd-|hyperdisk|dynamic)/
/** Matches an Azure SKU such as `StandardSSD_LRS` or `Premium_ZRS`. */
const ssdSkuPattern = /SSD|Premium/
/** Matches a name that people gave to a pool or disk, such as `fast-nvme`. */
const ssdNamePattern = /ssd|nvme/

/** Azure's driver ignores the case of parameter names. */
const azureSkuParameterPattern = /^(?:skuName|storageAccountType)$/i

/** Returns the kind of disk, or null if neither the provisioner nor the parameters tell. */
export function classifyStorageClassDisk(provisioner: string, parameters: JsonObject): StorageKind | null {
  if (fileProvisionerPattern.test(provisioner)) return 'net-file'
  if (localProvisionerPattern.test(provisioner)) return 'local'

  const diskType = read.string(parameters, ['type'])
  const azureSku = findAzureSku(parameters) ?? ''
  // Ceph and Longhorn have no disk types. The only hint is the name of the Ceph pool, or of the Longhorn
  // disks.
  const poolOrDiskName = read.string(parameters, ['pool']) + read.string(parameters, ['diskSelector'])
  const isHdd =
    hddTypePattern.test(diskType) || azureSku.startsWith('Standard_') || poolOrDiskName.includes('hdd')
  if (isHdd) return 'hdd'
  // The speed of AWS's `gp2` depends on burst credits.
  if (diskType === 'gp2') return 'ssd-burst'
  const isSsd =
    ssdTypePattern.test(diskType) || ssdSkuPattern.test(azureSku) || ssdNamePattern.test(poolOrDiskName)
  return isSsd ? 'ssd' : null
}

/** Returns the disk type of a storage class on Azure, such as `Premium_ZRS`, or null for other classes. */
export function findAzureSku(parameters: JsonObject): string | null {
  const skus = Object.keys(parameters)
    .filter((name) => azureSkuParameterPattern.test(name))
    .map((name) => read.string(parameters, [name]))
  return skus.find((sku) => sku !== '') ?? null
}
