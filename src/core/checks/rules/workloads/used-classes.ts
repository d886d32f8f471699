import { t } from '../../../../i18n/index.ts'
import {
  type StorageClassSetting,
  type VolumeContext,
  listStorageClassSettings,
} from '../../../cluster/topology/volumes.ts'
import { cloudDiskDrivers, hyperdiskBalanced } from '../../../chart/facts/disks.ts'
import { getPlatformFacts } from '../../../chart/facts/platform.ts'
import { classifyStorageClass, type StorageKind } from '../../../chart/facts/storage-classes.ts'
import type { HostStorageClass } from '../../../cluster/host/host-facts.ts'
import {
  recommendStorageClass,
  detectEbsDriver,
  findHostStorageClass,
  findIncompatibleMachines,
} from '../../../cluster/needs/fitting-class.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These helpers find out which storage class each volume claim of the chart gets, and suggest a better one,
// for the rules about storage.

export type StorageContext = VolumeContext & Pick<RuleContext, 'host' | 'cluster'>

/** The storage class that a volume claim gets. */
interface EffectiveStorageClass {
  /**
   * The setting that chooses the class, with its `path` and `className`. If the values name no class,
   * `className` is the name of the default class, or empty if the default is not known.
   */
  readonly classSetting: StorageClassSetting
  /** The storage behind the class, such as `ssd`, `hdd` or `local`. Null if that is unknown. */
  readonly storageKind: StorageKind | null
  /**
   * False if the storage kind is only a weak guess from the name of the class. A message should then say
   * "appears to". An unknown storage kind is no guess, so the flag is true for it.
   */
  readonly isSure: boolean
  /** The class as the host cluster has it, or null if that is not known or it does not exist. */
  readonly hostClass: HostStorageClass | null
}

/**
 * Lists the storage class of each volume claim. The default class comes from the facts about the host
 * cluster, or else from its platform.
 */
export function resolveEffectiveStorageClasses(context: StorageContext): readonly EffectiveStorageClass[] {
  const assumedDefaultName = getAssumedDefaultClassName(context)
  return listStorageClassSettings(context).map((setting) =>
    resolveClass(context, setting, assumedDefaultName),
  )
}

/** Returns the usual default class of the platform, or an empty string if none should be assumed. */
function getAssumedDefaultClassName({ host, cluster }: StorageContext): string {
  const areRealClassesKnown = Boolean(host?.storageClasses)
  // This platform is Kubernetes in Docker (KinD). It runs on one computer, so its default class needs no
  // advice.
  const isLocalTestCluster = cluster.platform === 'kind'
  if (areRealClassesKnown || isLocalTestCluster) return ''
  return getPlatformFacts(cluster.platform).defaultStorageClass ?? ''
}

function resolveClass(
  { host, cluster }: StorageContext,
  setting: StorageClassSetting,
  assumedDefaultName: string,
): EffectiveStorageClass {
  // If the values name no class, this finds the default class of the host cluster.
  const hostClass = findHostStorageClass(setting.className, host)
  const expectedClassName = setting.className === '' ? assumedDefaultName : setting.className
  const className = hostClass ? hostClass.name : expectedClassName
  const { kind, confidence } = classifyStorageClass(hostClass ?? { name: className }, cluster.platform)
  return {
    classSetting: { ...setting, className },
    storageKind: kind,
    isSure: confidence !== 'low',
    hostClass,
  }
}

/**
 * Builds the `fix` field of a finding, which switches to a better class of the host cluster or its platform.
 * The result is `{}` if there is none. The fix needs confirmation, because the class of an existing volume
 * cannot be changed.
 */
export function buildBetterClassFixField(
  { path, className }: StorageClassSetting,
  context: RuleContext,
): Pick<RawFinding, 'fix'> {
  const recommendedClass = recommendStorageClass(context, className)
  if (recommendedClass === null || recommendedClass === className) return {}
  return { fix: fix.toConfirm(t`Use ${recommendedClass}`, editValue.set(path, recommendedClass)) }
}

/**
 * Returns a sentence to append to a message, such as ` Use fast.`, if the host cluster is known to have a
 * better class.
 */
export function formatBetterHostClassAdvice(context: RuleContext, currentClass: string): string {
  if (!context.host?.storageClasses) return ''
  const recommendedClass = recommendStorageClass(context, currentClass)
  return recommendedClass === null ? '' : ` ${t`Use ${recommendedClass}`}.`
}

/** Returns a sentence that names another class to use, or else the one to create. */
export function formatUseOrCreateClassAdvice(context: RuleContext, currentClass: string): string {
  const { host, cluster } = context
  const recommendedClass = recommendStorageClass(context, currentClass)
  if (recommendedClass !== null) return `${t`Use ${recommendedClass}`}.`

  // EKS Auto Mode needs a class for its own driver. We look for that driver if the platform is EKS, or if the
  // CSI drivers of the host cluster are known.
  const canDetectEbsDriver = cluster.platform === 'eks' || Boolean(host?.csiDrivers)
  const driver = canDetectEbsDriver ? detectEbsDriver(host) : null
  if (driver === cloudDiskDrivers.ebsAutoMode) return `${t`Create a storage class for the driver ${driver}`}.`

  // Machines that cannot attach Persistent Disks (`pd-ssd`) need Hyperdisk.
  const needsHyperdisk = host && findIncompatibleMachines('pd-ssd', host).machines.length > 0
  if (needsHyperdisk) return t`Create a storage class with the disk type ${hyperdiskBalanced}.`
  return `${t`Create a storage class`}.`
}
