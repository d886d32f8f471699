import { t } from '../../../../i18n/index.ts'
import { type StorageClassSetting, listStorageClassSettings } from '../../../cluster/topology/volumes.ts'
import { cloudDiskDrivers, hyperdiskClassName } from '../../../chart/facts/disks.ts'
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

/** The storage class that a volume claim gets. */
interface UsedClass {
  /**
   * The class that the claim names. If it names none, this has the name of the default class, as far as that
   * is known.
   */
  readonly claimClass: StorageClassSetting
  readonly kind: StorageKind | null
  /** False if the kind is guessed from the name. */
  readonly isSure: boolean
  /** The class as the host cluster has it, or null if that is not known or it does not exist. */
  readonly hostClass: HostStorageClass | null
}

/**
 * Lists the storage class of each volume claim. The default class comes from the facts about the host
 * cluster, or else from its platform.
 */
export function resolveStorageClasses(context: RuleContext): readonly UsedClass[] {
  const { host, cluster } = context
  // kind runs on one computer, so its default class needs no advice.
  const platformDefaultClass =
    host?.storageClasses || cluster.platform === 'kind'
      ? null
      : getPlatformFacts(cluster.platform).defaultClass
  return listStorageClassSettings(context).map((claim) => {
    const hostClass = findHostStorageClass(claim.className, host)
    const statedOrDefaultName = claim.className || (platformDefaultClass ?? '')
    const name = hostClass?.name ?? statedOrDefaultName
    const guess = name === '' ? null : classifyStorageClass(name, cluster.platform)
    return {
      claimClass: { ...claim, className: name },
      kind: hostClass?.disk ?? guess?.kind ?? null,
      isSure: Boolean(hostClass?.disk) || guess?.confidence !== 'low',
      hostClass,
    }
  })
}

/**
 * Builds a fix that uses a better class of the host cluster or its platform. It needs confirmation, because
 * the class of an existing volume cannot be changed.
 */
export function buildReplaceClassFix(
  { path, className }: StorageClassSetting,
  context: RuleContext,
): Pick<RawFinding, 'fix'> {
  const recommendedClass = recommendStorageClass(context, className)
  return recommendedClass === null || recommendedClass === className
    ? {}
    : { fix: fix.toConfirm(t`Use ${recommendedClass}`, editValue.set(path, recommendedClass)) }
}

/**
 * Returns a sentence to append to a message, such as ` Use fast.`, if the host cluster is known to have a
 * better class.
 */
export function formatBetterClassHint(context: RuleContext, currentClass: string): string {
  const recommendedClass = context.host?.storageClasses ? recommendStorageClass(context, currentClass) : null
  return recommendedClass === null ? '' : ` ${t`Use ${recommendedClass}`}.`
}

/** Returns a sentence that names another class to use, or else the one to create. */
export function formatStorageClassAdvice(context: RuleContext, currentClass: string): string {
  const { host, cluster } = context
  const recommendedClass = recommendStorageClass(context, currentClass)
  if (recommendedClass !== null) return `${t`Use ${recommendedClass}`}.`
  const driver = cluster.platform === 'eks' || host?.csiDrivers ? detectEbsDriver(host) : null
  if (driver === cloudDiskDrivers.ebsAutoMode) return `${t`Create a storage class for the driver ${driver}`}.`
  // Machines that cannot attach Persistent Disks (`pd-ssd`) need Hyperdisk.
  return host && findIncompatibleMachines('pd-ssd', host).machines.length > 0
    ? t`Create a storage class with the disk type ${hyperdiskClassName}.`
    : `${t`Create a storage class`}.`
}
