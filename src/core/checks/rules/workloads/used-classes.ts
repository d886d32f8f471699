import { t } from '../../../../i18n/index.ts'
import {
  type StorageClassSetting,
  type VolumeContext,
  listStorageClassSettings,
} from '../../../cluster/topology/volumes.ts'
import { getPlatformFacts } from '../../../chart/facts/platform.ts'
import { classifyStorageClass, type StorageKind } from '../../../chart/facts/storage-classes.ts'
import type { HostStorageClass } from '../../../cluster/host/host-facts.ts'
import {
  recommendStorageClass,
  findHostStorageClass,
  type StatedAndReadHostFacts,
} from '../../../cluster/needs/disks/fitting-class.ts'
import {
  adviseClassToCreate,
  describePassedOverHardDisks,
} from '../../../cluster/needs/disks/class-to-create.ts'
import { limitHostToVolumeNodes } from '../../../cluster/needs/disks/volume-nodes.ts'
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

/** Returns what is known about the host cluster, with only the nodes that may attach this claim's volumes. */
export function readFactsForClaim(
  { cluster, host, values }: StorageContext,
  { claimSettings }: StorageClassSetting,
): StatedAndReadHostFacts {
  return { cluster, host: limitHostToVolumeNodes(host, values, claimSettings.componentName) }
}

/**
 * Builds the `fix` field of a finding, which switches to a better class of the host cluster or its platform.
 * The result is `{}` if there is none. The fix needs confirmation, because the class of an existing volume
 * cannot be changed.
 */
export function buildBetterClassFixField(
  setting: StorageClassSetting,
  context: RuleContext,
): Pick<RawFinding, 'fix'> {
  const { path, className } = setting
  const recommendedClass = recommendStorageClass(readFactsForClaim(context, setting), className)
  if (recommendedClass === null || recommendedClass === className) return {}
  return { fix: fix.toConfirm(t`Use ${recommendedClass}`, editValue.set(path, recommendedClass)) }
}

/**
 * Returns a sentence to append to a message, such as ` Use fast.`, if the host cluster is known to have a
 * better class.
 */
export function formatBetterHostClassAdvice(context: RuleContext, setting: StorageClassSetting): string {
  if (!context.host?.storageClasses) return ''
  const recommendedClass = recommendStorageClass(readFactsForClaim(context, setting), setting.className)
  return recommendedClass === null ? '' : ` ${t`Use ${recommendedClass}`}.`
}

/** Names another class to use, or else the one to create, and why no hard disk is offered instead. */
export function formatUseOrCreateClassAdvice(context: RuleContext, setting: StorageClassSetting): string {
  const known = readFactsForClaim(context, setting)
  const recommendedClass = recommendStorageClass(known, setting.className)
  if (recommendedClass !== null) return `${t`Use ${recommendedClass}`}.`
  const advice = adviseClassToCreate(setting.className, known) ?? `${t`Create a storage class`}.`
  return [advice, describePassedOverHardDisks(known)].filter(Boolean).join(' ')
}
