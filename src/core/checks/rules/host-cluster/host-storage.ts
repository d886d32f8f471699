import { t } from '../../../../i18n/index.ts'
import type { StorageClassSetting } from '../../../cluster/topology/volumes.ts'
import { cloudDiskDrivers, hyperdiskClassName, isDiskType } from '../../../chart/facts/disks.ts'
import type { HostFacts, HostStorageClass } from '../../../cluster/host/host-facts.ts'
import {
  getGoogleDiskType,
  findMissingCsiDriver,
  findIncompatibleMachines,
} from '../../../cluster/needs/fitting-class.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import {
  formatStorageClassAdvice,
  buildReplaceClassFix,
  resolveStorageClasses,
} from '../workloads/used-classes.ts'
import { formatComponentName } from '../../engine/wording.ts'

// These rules compare the storage classes of the volume claims with those of the host cluster, which are read
// from the output of kubectl. `claimClass` is the class that a claim names, and `hostClass` is that class in
// the host cluster. A claim with an empty class name asks for the default class.

/**
 * Reports the fault, and suggests another class of the host cluster. If there is none, the user must create
 * one.
 */
const reportUnusableClass = (
  context: RuleContext,
  claimClass: StorageClassSetting,
  fault: string,
): RawFinding => ({
  paths: [claimClass.path],
  message: `${fault} ${formatStorageClassAdvice(context, claimClass.className)}`,
  ...buildReplaceClassFix(claimClass, context),
})

/**
 * Finds the volume claims whose disks some nodes cannot attach. `machines` lists their machine types, and
 * `isAll` says that no node can.
 */
const findUnattachableClaims = (context: RuleContext) =>
  resolveStorageClasses(context).flatMap(({ hostClass, claimClass }) => {
    const unfitNodes =
      hostClass && context.host && findIncompatibleMachines(getGoogleDiskType(hostClass), context.host)
    return unfitNodes && unfitNodes.machines.length > 0 ? [{ ...unfitNodes, claimClass }] : []
  })

function describeMissingClass(
  { cluster }: RuleContext,
  { className, claimSettings }: StorageClassSetting,
): string {
  if (className === '')
    return t`The host cluster has no default storage class for ${formatComponentName(claimSettings)}.`
  if (isDiskType(className, cluster.platform) && className !== hyperdiskClassName)
    return t`${className} is a disk type, not a storage class.`
  return t`The host cluster has no storage class ${className}.`
}

const buildStorageClass = (name: string, fields: Partial<HostStorageClass> = {}): HostStorageClass => ({
  name,
  isDefault: false,
  provisioner: 'ebs.csi.aws.com',
  disk: 'ssd',
  ...fields,
})
const storageClassExample = (storageClass: string, host: Partial<HostFacts>): RuleExample => ({
  ...ruleExample.volumeClaim({ storageClass }),
  host,
})
const gp3 = buildStorageClass('gp3')
const gp2 = buildStorageClass('gp2', { provisioner: 'kubernetes.io/aws-ebs' })
const buildGoogleClass = (name: string, diskType: string): HostStorageClass =>
  buildStorageClass(name, { provisioner: 'pd.csi.storage.gke.io', diskType })
const n4Node = {
  name: 'gke-1',
  ready: true,
  schedulable: true,
  runsControlPlane: true,
  isControlPlane: false,
  taints: [],
  machine: 'n4-standard-4',
}
const n4HostFacts = {
  nodes: [n4Node],
  storageClasses: [buildGoogleClass('premium-rwo', 'pd-ssd'), buildGoogleClass('dynamic-rwo', 'dynamic')],
}

export const hostStorageRules: readonly Rule[] = [
  {
    id: 'storageclass-missing',
    isSkippedIfStoreUnknown: true,
    severity: 'error',
    requiredHostFacts: ['storageClasses'],
    skipsGuessingRules: [
      'storageclass-disk-type',
      'storageclass-newer-platform',
      'storageclass-not-builtin',
      'storageclass-standard-ambiguous',
      'storageclass-unset',
    ],
    title: 'The storage class does not exist',
    why: 'Without it, no volume is created, and the pod stays Pending.',
    docs: ['https://kubernetes.io/docs/concepts/storage/storage-classes/'],
    check: (context) => {
      const classes = context.host?.storageClasses ?? []
      const hasDefaultClass = classes.some(({ isDefault }) => isDefault)
      return resolveStorageClasses(context)
        .filter(({ hostClass, claimClass }) => {
          const getsDefaultClass = claimClass.className === '' && hasDefaultClass
          return !hostClass && !getsDefaultClass
        })
        .map(({ claimClass }) =>
          reportUnusableClass(context, claimClass, describeMissingClass(context, claimClass)),
        )
    },
    examples: {
      bad: [
        storageClassExample('gp3-encrypted', { storageClasses: [gp3] }),
        storageClassExample('', { storageClasses: [gp3] }),
      ],
      good: [
        storageClassExample('gp3', { storageClasses: [gp3] }),
        storageClassExample('', { storageClasses: [buildStorageClass('gp3', { isDefault: true })] }),
        storageClassExample('gp3', {}),
      ],
    },
  },
  {
    id: 'storageclass-driver-missing',
    isSkippedIfStoreUnknown: true,
    severity: 'error',
    requiredHostFacts: ['storageClasses', 'csiDrivers'],
    skipsGuessingRules: ['storageclass-eks-driver'],
    title: 'The driver of the storage class is not installed',
    why: 'The class exists, but no volume is created, and the pod stays Pending. EKS Auto Mode has a driver of its own.',
    docs: ['https://docs.aws.amazon.com/eks/latest/userguide/create-storage-class.html'],
    check: (context) =>
      resolveStorageClasses(context).flatMap(({ hostClass, claimClass }) => {
        const driver = hostClass && context.host && findMissingCsiDriver(hostClass, context.host)
        if (!driver) return []
        const fault = context.host?.csiDrivers?.includes(cloudDiskDrivers.ebsAutoMode)
          ? t`${claimClass.className} needs the driver ${driver}, which Auto Mode does not use.`
          : t`${claimClass.className} needs the driver ${driver}, which is not installed.`
        return [reportUnusableClass(context, claimClass, fault)]
      }),
    examples: {
      bad: [
        storageClassExample('gp2', { storageClasses: [gp2], csiDrivers: [cloudDiskDrivers.ebsAutoMode] }),
      ],
      good: [storageClassExample('gp2', { storageClasses: [gp2], csiDrivers: ['ebs.csi.aws.com'] })],
    },
  },
  {
    id: 'storageclass-disk-unsupported',
    isSkippedIfStoreUnknown: true,
    severity: (context) => (findUnattachableClaims(context).some(({ isAll }) => isAll) ? 'error' : 'warning'),
    requiredHostFacts: ['storageClasses', 'nodes'],
    title: 'The nodes cannot attach these disks',
    why: 'Some machine types of Google Cloud, such as N4 and C4, support only Hyperdisk, which E2 and N2 do not support. The disk is created, but not attached.',
    docs: ['https://cloud.google.com/kubernetes-engine/docs/concepts/storage-overview'],
    check: (context) =>
      findUnattachableClaims(context).map(({ machines, claimClass }) =>
        reportUnusableClass(
          context,
          claimClass,
          t`${machines.join(', ')} nodes cannot attach the persistent disks of ${claimClass.className}.`,
        ),
      ),
    examples: {
      bad: [
        storageClassExample('premium-rwo', n4HostFacts),
        storageClassExample('fast', {
          nodes: [{ ...n4Node, machine: 'e2-standard-4' }],
          storageClasses: [buildGoogleClass('fast', hyperdiskClassName)],
        }),
      ],
      good: [
        storageClassExample('dynamic-rwo', n4HostFacts),
        storageClassExample('premium-rwo', {
          ...n4HostFacts,
          nodes: [{ ...n4Node, machine: 'n2-standard-4' }],
        }),
      ],
    },
  },
]
