import type { JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { Platform } from './platform.ts'
import {
  classifyName,
  unsuitableStorageKinds,
  type NameVerdict,
  type StorageKind,
} from './storage-class-names.ts'
import { findStorageDriver, type StorageDriver } from './storage-drivers.ts'

export { unsuitableStorageKinds, type StorageKind }

// Judges a storage class from whatever is known: its name, its provisioner and its parameters. Parameters can
// contain logins, so the host facts keep only what `readStatedKind` makes of them.

interface KnownClass {
  readonly name: string
  readonly provisioner?: string | null
  /** The result of `readStatedKind`. It is null if the parameters were not read, as in kubectl's table. */
  readonly disk?: StorageKind | null
}

interface StorageVerdict {
  /** Null if nothing tells. */
  readonly kind: StorageKind | null
  readonly confidence: NameVerdict['confidence'] | null
  /** Whether the volumes are bound to a node, whatever their medium. */
  readonly isLocal: boolean
  /** Whether more than a word in its name shows that the class is block storage outside the node. */
  readonly isKnownBlock: boolean
}

export const isFileOrObject = (kind: string | null | undefined): kind is 'net-file' | 'object' =>
  kind === 'net-file' || kind === 'object'

export function classifyStorageClass(
  { name, provisioner, disk = null }: KnownClass,
  platform: Platform | null,
): StorageVerdict {
  const provides = provisioner ? findStorageDriver(provisioner)?.provides : undefined
  const verdict = weighEvidence(provides, disk, classifyName(name, platform))
  const { kind = null, confidence = null } = verdict ?? {}
  const isLocal = provides === 'local' || kind === 'local'
  const hasBlockDriver = provides === 'net-block' || provides === 'cloud-disk'
  const hasReliableName = provides !== 'mixed' && kind !== null && confidence !== 'low'
  const isKnownBlock =
    !isLocal && !isFileOrObject(kind) && (hasBlockDriver || disk !== null || hasReliableName)
  return { kind, confidence, isLocal, isKnownBlock }
}

/** Returns the kind for a list of classes. A mere word in a name may warn, but never recommends. */
export function findKindToShow(storageClass: KnownClass, platform: Platform | null): StorageKind | null {
  const { kind, confidence } = classifyStorageClass(storageClass, platform)
  return confidence !== 'low' || unsuitableStorageKinds.includes(kind) ? kind : null
}

/** A file or object driver beats any medium, and a stated medium beats the name. */
function weighEvidence(
  provides: StorageDriver['provides'] | undefined,
  statedKind: StorageKind | null,
  byName: NameVerdict | null,
): NameVerdict | null {
  if (isFileOrObject(provides)) return { kind: provides, confidence: 'high' }
  const isLocal = provides === 'local' || statedKind === 'local'
  if (isLocal && statedKind === 'ssd') return { kind: 'local', confidence: 'high' }
  // These two kinds say where a volume is, and nothing about its medium.
  if (statedKind && statedKind !== 'local' && statedKind !== 'net-block')
    return { kind: statedKind, confidence: 'high' }
  if (byName && unsuitableStorageKinds.includes(byName.kind)) return byName
  if (isLocal) return { kind: 'local', confidence: 'high' }
  if (byName) return byName
  return provides === 'net-block' || statedKind ? { kind: 'net-block', confidence: 'high' } : null
}

// Parameters are matched as `key=value` in lower case. Sources: the sample classes of the `mixed` drivers.
const fileParameterPattern =
  /(?:type|protocol|backend)=[^=]{0,40}(?:nfs|smb|cifs|\b(?:nas|v?fs|dtree|cvs)\b|files?$|netapp-volumes$)|^nfsresources=true|^nas(?:name|server)=./
const blockParameterPattern =
  /(?:type|protocol|backend)=[^=]{0,40}(?:iscsi|nvme|block|\b(?:san|fc|lun)\b|nutanixvolumes)|^block_type=/
const diskTypeKeyPattern = /(?:^|[/-])(?:type|skuname|storageaccounttype|disktype)$/
/** The parameters whose values choose the disks. Others, such as a Secret, may mention any medium. */
const mediumKeyPattern =
  /type|sku|pool|selector|media|tier|class|policy|path|store|storage$|group|^vg|dataset|config$/
const unrelatedKeyPattern = /cache|journal|metadata|resourcegroup|santype|transport/

/** Returns the kind of storage that the whole definition of a class states, or null. */
export function readStatedKind(provisioner: string, parameters: JsonObject): StorageKind | null {
  const pairs = Object.keys(parameters).map((key) => ({
    key: key.toLowerCase(),
    value: read.scalarAsString(parameters, [key]).toLowerCase(),
  }))
  const hasParameter = (pattern: RegExp): boolean =>
    pairs.some(({ key, value }) => pattern.test(`${key}=${value}`))
  // Huawei Cloud has one provisioner for all its drivers.
  const driver = findStorageDriver(
    pairs.find(({ key }) => key.endsWith('/csi-driver-name'))?.value ?? provisioner,
  )
  const provides = driver?.provides
  if (isFileOrObject(provides)) return provides
  if (provides !== 'local' && provides !== 'cloud-disk' && hasParameter(fileParameterPattern))
    return 'net-file'

  if (!driver && hasParameter(/^bucket(?:name)?=./)) return 'object'
  if (!driver && hasParameter(/^(?:share|export(?:path)?|nfs\w*|archiveondelete)=./)) return 'net-file'

  const medium = findMedium(driver, pairs)
  if (medium === 'hdd') return medium
  if (provides === 'mixed') return hasParameter(blockParameterPattern) ? (medium ?? 'net-block') : null
  return medium ?? (provides === 'local' ? provides : null)
}

/** Other clouds have adopted the disk types of AWS. */
const commonDiskTypes: NonNullable<StorageDriver['diskTypes']> = [
  [/^(?:st1|sc1)$/, 'hdd'],
  [/^gp2$/, 'ssd-burst'],
  [/^(?:gp3|io1|io2)$/, 'ssd'],
]

function findMedium(
  driver: StorageDriver | null,
  parameters: readonly { readonly key: string; readonly value: string }[],
): StorageKind | null {
  const typeParameter =
    parameters.find(({ key }) => key === 'type') ?? parameters.find(({ key }) => diskTypeKeyPattern.test(key))
  if (!typeParameter && driver?.defaultMedium) return driver.defaultMedium
  const [, mediumOfType] =
    [...(driver?.diskTypes ?? []), ...commonDiskTypes].find(([pattern]) =>
      pattern.test(typeParameter?.value ?? ''),
    ) ?? []
  if (mediumOfType) return mediumOfType
  const words = parameters
    .filter(({ key }) => mediumKeyPattern.test(key) && !unrelatedKeyPattern.test(key))
    .map(({ value }) => value)
    .join(' ')
  // `storage_opt` is Vultr's name for hard disks, and SolidFire arrays have only SSDs.
  if (/hdd|spinning|magnetic|storage_opt/.test(words)) return 'hdd'
  if (/ssd|nvme|solidfire/.test(words)) return 'ssd'
  return /sata|\b(?:nl)?sas\b/.test(words) ? 'hdd' : null
}
