import { t } from '../../../../i18n/index.ts'
import { listStorageClassSettings } from '../../../cluster/topology/volumes.ts'
import type { StatedClusterFacts } from '../../../config.ts'
import {
  cloudDiskDrivers,
  hyperdiskClassName,
  isDiskType,
  guessDiskType,
} from '../../../chart/facts/disks.ts'
import { findVersionRequiredForClass } from '../../../chart/facts/platform.ts'
import {
  recommendStorageClass,
  detectEbsDriver,
  findIncompatibleMachines,
} from '../../../cluster/needs/fitting-class.ts'
import { bytesPerGibibyte, quantityToNumber } from '../../../text/formats/quantity.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import {
  formatStorageClassAdvice,
  buildReplaceClassFix,
  resolveStorageClasses,
} from '../workloads/used-classes.ts'

// These rules give advice about the disks of AKS, EKS and GKE. They mostly judge a storage class by its name,
// for users who have not provided the real classes of the host cluster.

const hyperdiskDocs = ['https://cloud.google.com/kubernetes-engine/docs/concepts/hyperdisk']

const storageClassExample = (storageClass: string, cluster: Partial<StatedClusterFacts>): RuleExample => ({
  ...ruleExample.volumeClaim({ storageClass }),
  cluster,
})
const gke = { platform: 'gke' } as const
const oldGke = { platform: 'gke', kubeVersion: '1.34' } as const

export const cloudDiskRules: readonly Rule[] = [
  {
    id: 'storageclass-azure-small',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'Small Premium SSD volumes are slow',
    why: 'Their size sets their speed, and bursts last about 30 minutes. A busy backing store needs more.',
    docs: ['https://learn.microsoft.com/azure/virtual-machines/disks-types#premium-ssd-size'],
    check: (context) =>
      listStorageClassSettings(context).flatMap(({ className, claimSettings, path }) => {
        const sizePath = [...claimSettings.volumeClaimPath, 'size']
        const isSmall =
          (quantityToNumber(getAtPath(context.values, sizePath)) ?? Infinity) <= 32 * bytesPerGibibyte
        if (
          !claimSettings.usesVolumeClaimSetting ||
          !isSmall ||
          !/^managed(?:-csi)?-premium$/.test(className)
        )
          return []
        const message = t`On ${className}, a volume of up to 32Gi has 120 IOPS once its burst credits are used up. 128Gi has 500.`
        return [{ paths: [sizePath, path], message }]
      }),
    examples: {
      bad: [storageClassExample('managed-csi-premium', { platform: 'aks' })],
      good: [storageClassExample('managed-csi-premium-v2', { platform: 'aks' })],
    },
  },
  {
    id: 'storageclass-disk-type',
    isSkippedIfStoreUnknown: true,
    severity: 'warning',
    hidesSameSettingFindingsOf: ['storageclass-not-builtin', 'storageclass-hdd'],
    title: 'A disk type instead of a storage class',
    why: 'The volume stays Pending, unless you have created a class with this name.',
    docs: hyperdiskDocs,
    check: (context) =>
      listStorageClassSettings(context).flatMap((claimClass) => {
        const recommendedClass = recommendStorageClass(context, claimClass.className)
        // Without dynamic-rwo, this is the class that newer machines need.
        const isNeeded = claimClass.className === hyperdiskClassName && recommendedClass !== 'dynamic-rwo'
        if (!isDiskType(claimClass.className, context.cluster.platform) || isNeeded) return []
        const message = `${t`${claimClass.className} is a disk type, not a storage class.`} ${formatStorageClassAdvice(context, claimClass.className)}`
        return [{ paths: [claimClass.path], message, ...buildReplaceClassFix(claimClass, context) }]
      }),
    examples: {
      bad: [
        storageClassExample('pd-ssd', gke),
        storageClassExample('pd-standard', oldGke),
        storageClassExample(hyperdiskClassName, gke),
      ],
      good: [
        storageClassExample('dynamic-rwo', gke),
        storageClassExample(hyperdiskClassName, oldGke),
        storageClassExample('pd-ssd', { platform: 'eks' }),
      ],
    },
  },
  {
    id: 'storageclass-eks-driver',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'EKS needs the right driver for these volumes',
    why: 'Otherwise they stay Pending. The add-on needs an IAM role, and its setting defaultStorageClass.enabled creates a default class. Fargate cannot mount EBS volumes.',
    docs: ['https://docs.aws.amazon.com/eks/latest/userguide/ebs-csi.html'],
    check(context) {
      const classes = listStorageClassSettings(context).map(({ className }) => className)
      const { host, cluster } = context
      if (cluster.platform !== 'eks' || classes.length === 0) return []
      if (host?.csiDrivers?.includes(cloudDiskDrivers.ebsAddOn)) return []
      // `driver` is null if we cannot tell which of the two the cluster uses.
      const driver = detectEbsDriver(host, classes)
      const autoModeText = t`With Auto Mode, the storage class needs the provisioner ${cloudDiskDrivers.ebsAutoMode}, so gp2 does not work.`
      const addOnText = t`Without Auto Mode, EKS needs the EBS CSI driver add-on.`
      const driverText = driver === cloudDiskDrivers.ebsAddOn ? addOnText : autoModeText
      const message = driver === null ? `${autoModeText} ${addOnText}` : driverText
      return [{ paths: [], configField: 'cluster.platform', message }]
    },
    examples: { bad: [{ cluster: { platform: 'eks' } }], good: [{ cluster: gke }] },
  },
  {
    id: 'storageclass-machine-type',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'Newer machines cannot attach these disks',
    why: 'Their pods stay in ContainerCreating. Since 1.35.3, GKE includes dynamic-rwo, which chooses a disk type that fits the node.',
    docs: hyperdiskDocs,
    check(context) {
      const { host, cluster } = context
      const hasMachines = host?.nodes?.some(({ machine }) => machine) === true
      // If the machine types are known, they either fit, or `storageclass-disk-unsupported` reports them.
      const areMachinesCovered =
        hasMachines && (host.storageClasses || findIncompatibleMachines('pd-ssd', host).machines.length === 0)
      if (areMachinesCovered) return []
      // The disk types that start with `pd-` are Persistent Disks.
      return resolveStorageClasses(context)
        .filter(({ claimClass }) => guessDiskType(claimClass.className, cluster.platform)?.startsWith('pd-'))
        .map(({ claimClass }) => {
          const recommendedClass = recommendStorageClass(context, claimClass.className)
          const fitsAllMachines = recommendedClass === 'dynamic-rwo'
          const advice = fitsAllMachines
            ? `${t`Use ${recommendedClass}`}.`
            : t`For those, create a storage class with the disk type ${hyperdiskClassName}.`
          return {
            paths: [claimClass.path],
            message: `${t`N4, C4 and newer machines of Google Cloud cannot attach the disks of ${claimClass.className}.`} ${advice}`,
            ...(fitsAllMachines && buildReplaceClassFix(claimClass, context)),
          }
        })
    },
    examples: {
      bad: [
        storageClassExample('premium-rwo', gke),
        storageClassExample('premium-rwo', oldGke),
        storageClassExample('ssd-csi', { platform: 'openshift' }),
      ],
      good: [storageClassExample('dynamic-rwo', gke), storageClassExample('standard', { platform: 'kind' })],
    },
  },
  {
    id: 'storageclass-newer-platform',
    isSkippedIfStoreUnknown: true,
    severity: 'warning',
    title: 'The host cluster is too old for this storage class',
    why: 'The volume stays Pending, unless you have created a class with this name.',
    docs: hyperdiskDocs,
    check: (context) =>
      listStorageClassSettings(context).flatMap((claimClass) => {
        const { platform, kubeVersion } = context.cluster
        const firstVersion = findVersionRequiredForClass(claimClass.className, platform, kubeVersion)
        if (firstVersion === null) return []
        const message = `${t`${claimClass.className} is included only since Kubernetes ${firstVersion}.`} ${formatStorageClassAdvice(context, claimClass.className)}`
        return [{ paths: [claimClass.path], message, ...buildReplaceClassFix(claimClass, context) }]
      }),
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
]
