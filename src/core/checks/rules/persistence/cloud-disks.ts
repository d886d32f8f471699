import { t } from '../../../../i18n/index.ts'
import { listStorageClassSettings, type StorageClassSetting } from '../../../cluster/topology/volumes.ts'
import type { StatedClusterFacts } from '../../../config.ts'
import { cloudDiskDrivers, hyperdiskBalanced, isDiskType, guessDiskType } from '../../../chart/facts/disks.ts'
import { findUnmetKubeVersionForClass, getPlatformFacts } from '../../../chart/facts/platform.ts'
import {
  recommendStorageClass,
  detectEbsDriver,
  findIncompatibleMachines,
  type StatedAndReadHostFacts,
} from '../../../cluster/needs/disks/fitting-class.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { findCloudOfClass } from '../../../chart/facts/storage-class-names.ts'
import { platformTitles } from '../../../cluster/host/platform-titles.ts'
import { ruleExample } from '../../engine/example.ts'
import { isInstalled } from '../../engine/fixes.ts'
import type { RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import {
  formatUseOrCreateClassAdvice,
  buildBetterClassFixField,
  readFactsForClaim,
  resolveEffectiveStorageClasses,
} from '../workloads/used-classes.ts'

// These rules give advice about the disks of AKS, EKS and GKE. They mostly judge a storage class by its name,
// for users who have not provided the real classes of the host cluster. `isSkippedIfPlatformChoosesStore`
// hides a rule if a template of vCluster Platform chooses the backing store.

/** GKE has this storage class since 1.35.3. It chooses a disk type that the node can attach. */
const gkeDynamicClassName = 'dynamic-rwo'

/** Matches `managed-premium` and `managed-csi-premium`, the classes of AKS for Premium SSDs. */
const azurePremiumClassPattern = /^managed(?:-csi)?-premium$/
const maxSlowAzureDiskBytes = 32 * bytesPerGibibyte

const hyperdiskDocs = ['https://cloud.google.com/kubernetes-engine/docs/concepts/hyperdisk']

// The examples of the rules use these host clusters.
const gke = { platform: 'gke' } as const
const gkeWithoutDynamicClass = { platform: 'gke', kubeVersion: '1.34' } as const

export const cloudDiskRules: readonly Rule[] = [
  {
    id: 'storageclass-azure-small',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'info',
    title: 'Small Premium SSD volumes are slow',
    why: 'Their size sets their speed, and bursts last about 30 minutes. A busy backing store needs more.',
    docs: ['https://learn.microsoft.com/azure/virtual-machines/disks-types#premium-ssd-size'],
    check: (context) =>
      listStorageClassSettings(context).flatMap((setting) => checkAzureDiskSize(context, setting)),
    examples: {
      bad: [storageClassExample('managed-csi-premium', { platform: 'aks' })],
      good: [storageClassExample('managed-csi-premium-v2', { platform: 'aks' })],
    },
  },
  {
    id: 'storageclass-disk-type',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'warning',
    hidesSameSettingFindingsOf: ['storageclass-not-builtin', 'storageclass-hdd'],
    title: 'A disk type instead of a storage class',
    why: 'The volume stays Pending, unless you have created a class with this name.',
    docs: hyperdiskDocs,
    check: (context) =>
      listStorageClassSettings(context).flatMap((setting) => checkDiskTypeAsClass(context, setting)),
    examples: {
      bad: [
        storageClassExample('pd-ssd', gke),
        storageClassExample('pd-standard', gkeWithoutDynamicClass),
        storageClassExample(hyperdiskBalanced, gke),
      ],
      good: [
        storageClassExample('dynamic-rwo', gke),
        storageClassExample(hyperdiskBalanced, gkeWithoutDynamicClass),
        storageClassExample('pd-ssd', { platform: 'eks' }),
      ],
    },
  },
  {
    id: 'storageclass-eks-driver',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'info',
    title: 'EKS needs the right driver for these volumes',
    why: 'Otherwise they stay Pending. The add-on needs an IAM role, and its setting defaultStorageClass.enabled creates a default class. Fargate cannot mount EBS volumes.',
    docs: ['https://docs.aws.amazon.com/eks/latest/userguide/ebs-csi.html'],
    check: checkEksDriver,
    examples: { bad: [{ cluster: { platform: 'eks' } }], good: [{ cluster: gke }] },
  },
  {
    id: 'storageclass-machine-type',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'info',
    title: 'Newer machines cannot attach these disks',
    why: 'Their pods stay in ContainerCreating. Since 1.35.3, GKE includes dynamic-rwo, which chooses a disk type that fits the node.',
    docs: hyperdiskDocs,
    check: checkPersistentDisks,
    examples: {
      bad: [
        storageClassExample('premium-rwo', gke),
        storageClassExample('premium-rwo', gkeWithoutDynamicClass),
        storageClassExample('ssd-csi', { platform: 'openshift' }),
      ],
      good: [storageClassExample('dynamic-rwo', gke), storageClassExample('standard', { platform: 'kind' })],
    },
  },
  {
    id: 'storageclass-newer-platform',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'warning',
    title: 'The host cluster is too old for this storage class',
    why: 'The volume stays Pending, unless you have created a class with this name.',
    docs: hyperdiskDocs,
    check: (context) =>
      listStorageClassSettings(context).flatMap((setting) =>
        checkClassNeedsNewerKubernetes(context, setting),
      ),
    examples: {
      bad: [
        storageClassExample('dynamic-rwo', { ...gke, kubeVersion: 'v1.35.2-gke.1000' }),
        storageClassExample('managed-csi-premium-v2', { platform: 'aks', kubeVersion: '1.34' }),
      ],
      good: [
        storageClassExample('dynamic-rwo', { ...gke, kubeVersion: '1.35' }),
        storageClassExample('dynamic-rwo', gke),
      ],
    },
  },
  {
    id: 'storageclass-other-cloud',
    isSkippedIfPlatformChoosesStore: true,
    severity: 'warning',
    hidesSameSettingFindingsOf: ['storageclass-not-builtin'],
    title: 'The storage class belongs to another cloud',
    why: 'The volume stays Pending, unless you have created a class with this name.',
    docs: ['https://kubernetes.io/docs/concepts/storage/storage-classes/'],
    check: (context) =>
      listStorageClassSettings(context).flatMap((setting) => checkCloudOfClass(context, setting)),
    examples: {
      bad: [
        storageClassExample('dynamic-rwo', { platform: 'eks' }),
        storageClassExample('gp3', gke),
        storageClassExample('managed-csi', gke),
        { ...storageClassExample('gp3', { platform: 'aks' }), release: { isUpgrade: true } },
      ],
      good: [
        storageClassExample('premium-rwo', gke),
        storageClassExample('default', gke),
        storageClassExample('managed-csi', { platform: 'openshift' }),
      ],
    },
  },
]

function checkAzureDiskSize({ values }: RuleContext, setting: StorageClassSetting): readonly RawFinding[] {
  const { className, claimSettings, path: classPath } = setting
  if (!claimSettings.usesVolumeClaimSetting || !azurePremiumClassPattern.test(className)) return []
  const sizePath = [...claimSettings.volumeClaimPath, 'size']
  const sizeBytes = quantityToNumber(getAtPath(values, sizePath))
  const isSmall = sizeBytes !== null && sizeBytes <= maxSlowAzureDiskBytes
  if (!isSmall) return []
  const message = t`On ${className}, a volume of up to 32Gi has 120 IOPS once its burst credits are used up. 128Gi has 500.`
  return [{ paths: [sizePath, classPath], message }]
}

function checkDiskTypeAsClass(context: RuleContext, setting: StorageClassSetting): readonly RawFinding[] {
  const { className } = setting
  if (!isDiskType(className, context.cluster.platform)) return []
  // The disk type of Hyperdisk is also the usual name of a class that users create themselves. Newer machines
  // need such a class where the dynamic class is not available, so the name is not reported there.
  const canUseDynamicClass = recommendStorageClass(context, className) === gkeDynamicClassName
  if (className === hyperdiskBalanced && !canUseDynamicClass) return []
  return [reportUnusableClass(context, setting, t`${className} is a disk type, not a storage class.`)]
}

/** Reports a class that the platform includes only in later versions of Kubernetes. */
function checkClassNeedsNewerKubernetes(
  context: RuleContext,
  setting: StorageClassSetting,
): readonly RawFinding[] {
  const { platform, kubeVersion } = context.cluster
  const requiredVersion = findUnmetKubeVersionForClass(setting.className, platform, kubeVersion)
  if (requiredVersion === null) return []
  const reason = t`${setting.className} is included only since Kubernetes ${requiredVersion}.`
  return [reportUnusableClass(context, setting, reason)]
}

function reportUnusableClass(context: RuleContext, setting: StorageClassSetting, reason: string): RawFinding {
  const advice = formatUseOrCreateClassAdvice(context, setting)
  return {
    paths: [setting.path],
    message: `${reason} ${advice}`,
    ...buildBetterClassFixField(setting, context),
  }
}

/** EKS gets its volumes from one of two drivers: that of Auto Mode, or the EBS add-on. */
function checkEksDriver(context: RuleContext): readonly RawFinding[] {
  const { host, cluster } = context
  const classNames = listStorageClassSettings(context).map(({ className }) => className)
  if (cluster.platform !== 'eks' || classNames.length === 0) return []
  const isAddOnInstalled = host?.csiDrivers?.includes(cloudDiskDrivers.ebsAddOn)
  if (isAddOnInstalled) return []
  const message = describeEbsDriverNeeds(detectEbsDriver(host, classNames))
  return [{ paths: [], configField: 'cluster.platform', message }]
}

/** Says what the driver needs. If it is unknown (null), the text covers both drivers. */
function describeEbsDriverNeeds(driver: string | null): string {
  const autoModeText = t`With Auto Mode, the storage class needs the provisioner ${cloudDiskDrivers.ebsAutoMode}, so gp2 does not work.`
  const addOnText = t`Without Auto Mode, EKS needs the EBS CSI driver add-on.`
  if (driver === null) return `${autoModeText} ${addOnText}`
  return driver === cloudDiskDrivers.ebsAddOn ? addOnText : autoModeText
}

/** Reports classes that use Google's Persistent Disks, whose types start with `pd-`. */
function checkPersistentDisks(context: RuleContext): readonly RawFinding[] {
  return resolveEffectiveStorageClasses(context)
    .map(({ classSetting }) => classSetting)
    .filter((claimClass) => !areHostFactsConclusive(readFactsForClaim(context, claimClass)))
    .filter(({ className }) => guessDiskType(className, context.cluster.platform)?.startsWith('pd-'))
    .map((claimClass) => reportPersistentDisk(context, claimClass))
}

/** Checks whether we know enough about the real machines to do without general advice on disk types. */
function areHostFactsConclusive({ host }: StatedAndReadHostFacts): boolean {
  const areMachineTypesKnown = host?.nodes?.some(({ machine }) => machine) === true
  if (!areMachineTypesKnown) return false
  // With the real classes, the rule `storageclass-disk-unsupported` reports machines that do not fit.
  if (host.storageClasses) return true
  const machinesWithoutPersistentDisk = findIncompatibleMachines('pd-ssd', host).machines
  return machinesWithoutPersistentDisk.length === 0
}

function reportPersistentDisk(context: RuleContext, setting: StorageClassSetting): RawFinding {
  const reason = t`N4, C4 and newer machines of Google Cloud cannot attach the disks of ${setting.className}.`
  const recommendedClass = recommendStorageClass(readFactsForClaim(context, setting), setting.className)
  if (recommendedClass !== gkeDynamicClassName) {
    const advice = t`For those, create a storage class with the disk type ${hyperdiskBalanced}.`
    return { paths: [setting.path], message: `${reason} ${advice}` }
  }
  const advice = t`Use ${recommendedClass}`
  return {
    paths: [setting.path],
    message: `${reason} ${advice}.`,
    ...buildBetterClassFixField(setting, context),
  }
}

function storageClassExample(storageClass: string, cluster: Partial<StatedClusterFacts>): RuleExample {
  return { ...ruleExample.volumeClaim({ storageClass }), cluster }
}

function checkCloudOfClass(context: RuleContext, setting: StorageClassSetting): readonly RawFinding[] {
  const { className, path } = setting
  const hostCloud = getPlatformFacts(context.cluster.platform).isCloud && context.cluster.platform
  const classCloud = findCloudOfClass(className)
  if (!hostCloud || !classCloud || hostCloud === classCloud) return []
  return [
    {
      paths: [path],
      message: t`${className} belongs to ${platformTitles[classCloud]}. On ${platformTitles[hostCloud]}, the volume will stay Pending unless you have created such a class.`,
      ...(!isInstalled(context) && buildBetterClassFixField(setting, context)),
    },
  ]
}
