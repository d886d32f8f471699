import { t } from '../../../../i18n/index.ts'
import type { StorageClassSetting } from '../../../cluster/topology/volumes.ts'
import { cloudDiskDrivers, hyperdiskBalanced, isDiskType } from '../../../chart/facts/disks.ts'
import type { HostFacts, HostStorageClass } from '../../../cluster/host/host-facts.ts'
import {
  getDiskType,
  findMissingCsiDriver,
  findIncompatibleMachines,
} from '../../../cluster/needs/disks/fitting-class.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import {
  formatUseOrCreateClassAdvice,
  buildBetterClassFixField,
  readFactsForClaim,
  resolveEffectiveStorageClasses,
} from '../workloads/used-classes.ts'
import { formatComponentName } from '../../engine/wording.ts'
import { isBoundWithoutClass } from '../../../cluster/needs/storage.ts'
import { findClusterComponents } from '../../../cluster/topology/components.ts'
import { read } from '../../../text/values/tree.ts'

// These rules compare the storage classes of the volume claims with those of the host cluster, which are read
// from the output of kubectl.
//
// For each claim, `resolveEffectiveStorageClasses` gives the setting that chooses its class, and `hostClass`,
// which is that class in the host cluster. `hostClass` is null if the class is not found.

/** A volume claim whose disk type does not work with some machine types of the host cluster. */
interface IncompatibleClaim {
  readonly claimClass: StorageClassSetting
  readonly machineTypes: readonly string[]
  readonly affectsAllNodes: boolean
}

// The examples of the rules share these helpers and host facts.
function storageClassExample(storageClass: string, host: Partial<HostFacts>): RuleExample {
  return { ...ruleExample.volumeClaim({ storageClass }), host }
}

function buildStorageClass(name: string, fields: Partial<HostStorageClass> = {}): HostStorageClass {
  return { name, isDefault: false, provisioner: 'ebs.csi.aws.com', disk: 'ssd', ...fields }
}

function buildGoogleClass(name: string, diskType: string): HostStorageClass {
  return buildStorageClass(name, { provisioner: 'pd.csi.storage.gke.io', diskType })
}

const gp3 = buildStorageClass('gp3')
const gp2 = buildStorageClass('gp2', { provisioner: 'kubernetes.io/aws-ebs' })
const n4WorkerNode = {
  name: 'gke-1',
  ready: true,
  schedulable: true,
  // The node takes ordinary pods, so it can run the control plane of a virtual cluster.
  runsControlPlane: true,
  // The node is no part of the host cluster's own control plane.
  isControlPlane: false,
  taints: [],
  machine: 'n4-standard-4',
}
const n4HostFacts = {
  nodes: [n4WorkerNode],
  storageClasses: [buildGoogleClass('premium-rwo', 'pd-ssd'), buildGoogleClass('dynamic-rwo', 'dynamic')],
}

export const hostStorageRules: readonly Rule[] = [
  {
    id: 'storageclass-missing',
    // An instance of vCluster Platform may get its backing store from a template that we cannot see.
    isSkippedIfPlatformChoosesStore: true,
    severity: 'error',
    requiredHostFacts: ['storageClasses'],
    // The following other rules only guess whether a class exists. They are skipped if this rule has its
    // facts.
    replacedGuessingRuleIds: [
      'storageclass-disk-type',
      'storageclass-newer-platform',
      'storageclass-not-builtin',
      'storageclass-other-cloud',
      'storageclass-standard-ambiguous',
      'storageclass-unset',
    ],
    stops: 'its-pod',
    title: 'The storage class does not exist',
    why: 'Without it, no volume is created, and the pod stays Pending.',
    docs: ['https://kubernetes.io/docs/concepts/storage/storage-classes/'],
    check: checkClassesExist,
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
    isSkippedIfPlatformChoosesStore: true,
    severity: 'error',
    requiredHostFacts: ['storageClasses', 'csiDrivers'],
    replacedGuessingRuleIds: ['storageclass-eks-driver'],
    stops: 'its-pod',
    title: 'The driver of the storage class is not installed',
    why: 'The class exists, but no volume is created, and the pod stays Pending. EKS Auto Mode has a driver of its own.',
    docs: ['https://docs.aws.amazon.com/eks/latest/userguide/create-storage-class.html'],
    check: checkDriversInstalled,
    examples: {
      bad: [
        storageClassExample('gp2', { storageClasses: [gp2], csiDrivers: [cloudDiskDrivers.ebsAutoMode] }),
      ],
      good: [storageClassExample('gp2', { storageClasses: [gp2], csiDrivers: ['ebs.csi.aws.com'] })],
    },
  },
  {
    id: 'storageclass-disk-unsupported',
    isSkippedIfPlatformChoosesStore: true,
    severity: (context) =>
      findIncompatibleClaims(context).some(({ affectsAllNodes }) => affectsAllNodes) ? 'error' : 'warning',
    requiredHostFacts: ['storageClasses', 'nodes'],
    stops: 'its-pod',
    title: 'The nodes cannot attach these disks',
    why: 'Some machine types of Google Cloud, such as N4 and C4, support only Hyperdisk, which E2 and N2 do not support. On Azure, sizes such as D4_v5 take no Premium SSD. The disk is created, but not attached.',
    docs: ['https://cloud.google.com/kubernetes-engine/docs/concepts/storage-overview'],
    check: (context) =>
      findIncompatibleClaims(context).map(({ machineTypes, claimClass }) => {
        const explanation = t`${machineTypes.join(', ')} nodes cannot attach the persistent disks of ${claimClass.className}.`
        return reportUnusableClass(context, claimClass, explanation)
      }),
    examples: {
      bad: [
        storageClassExample('premium-rwo', n4HostFacts),
        storageClassExample('fast', {
          nodes: [{ ...n4WorkerNode, machine: 'e2-standard-4' }],
          storageClasses: [buildGoogleClass('fast', hyperdiskBalanced)],
        }),
      ],
      good: [
        storageClassExample('dynamic-rwo', n4HostFacts),
        storageClassExample('premium-rwo', {
          ...n4HostFacts,
          nodes: [{ ...n4WorkerNode, machine: 'n2-standard-4' }],
        }),
      ],
    },
  },
]

function checkClassesExist(context: RuleContext): readonly RawFinding[] {
  const hostClasses = context.host?.storageClasses ?? []
  const hasDefaultClass = hostClasses.some(({ isDefault }) => isDefault)
  const findings: RawFinding[] = []
  for (const { hostClass, classSetting } of resolveEffectiveStorageClasses(context)) {
    if (hostClass || hasBoundVolumes(context, classSetting)) continue
    // The class name is empty if the values name no class, and the host cluster has no default class or
    // several. Of several, Kubernetes picks one, so the claim does get a class.
    const getsOneOfSeveralDefaults = classSetting.className === '' && hasDefaultClass
    if (getsOneOfSeveralDefaults) continue
    findings.push(reportUnusableClass(context, classSetting, describeMissingClass(context, classSetting)))
  }
  return findings
}

function hasBoundVolumes(context: RuleContext, { claimSettings }: StorageClassSetting): boolean {
  const { controlPlane, etcd } = findClusterComponents(context, context.renderedChart?.manifests ?? [])
  const workload = claimSettings.componentName === 'etcd' ? etcd : controlPlane
  const template = workload?.claimTemplates.find(
    (claim) => read.string(claim, ['metadata', 'name']) === 'data',
  )
  return Boolean(workload && template && isBoundWithoutClass(workload, template, context.host))
}

function describeMissingClass(
  { cluster }: RuleContext,
  { className, claimSettings }: StorageClassSetting,
): string {
  const asksForDefaultClass = className === ''
  if (asksForDefaultClass) {
    return t`The host cluster has no default storage class for ${formatComponentName(claimSettings)}.`
  }
  // Users sometimes give a disk type instead of a class name. `hyperdisk-balanced` does not count as this
  // mistake, because it is also the usual name of the class for that disk type.
  const isMistakenDiskType = isDiskType(className, cluster.platform) && className !== hyperdiskBalanced
  if (isMistakenDiskType) return t`${className} is a disk type, not a storage class.`
  return t`The host cluster has no storage class ${className}.`
}

function checkDriversInstalled(context: RuleContext): readonly RawFinding[] {
  const { host } = context
  if (!host) return []
  const isEksAutoMode = host.csiDrivers?.includes(cloudDiskDrivers.ebsAutoMode)
  const findings: RawFinding[] = []
  for (const { hostClass, classSetting } of resolveEffectiveStorageClasses(context)) {
    const missingDriver = hostClass ? findMissingCsiDriver(hostClass, host) : null
    if (!missingDriver) continue
    const explanation = isEksAutoMode
      ? t`${classSetting.className} needs the driver ${missingDriver}, which Auto Mode does not use.`
      : t`${classSetting.className} needs the driver ${missingDriver}, which is not installed.`
    findings.push(reportUnusableClass(context, classSetting, explanation))
  }
  return findings
}

function findIncompatibleClaims(context: RuleContext): readonly IncompatibleClaim[] {
  const claims: IncompatibleClaim[] = []
  for (const { hostClass, classSetting } of resolveEffectiveStorageClasses(context)) {
    const { host } = readFactsForClaim(context, classSetting)
    if (!host || !hostClass) continue
    const { machines, affectsAllNodes } = findIncompatibleMachines(getDiskType(hostClass), host)
    if (machines.length > 0)
      claims.push({ claimClass: classSetting, machineTypes: machines, affectsAllNodes })
  }
  return claims
}

/**
 * Builds a finding that gives the explanation and suggests another class of the host cluster. If there is no
 * other class, the user must create one, and the finding has no fix.
 */
function reportUnusableClass(
  context: RuleContext,
  claimClass: StorageClassSetting,
  explanation: string,
): RawFinding {
  const advice = formatUseOrCreateClassAdvice(context, claimClass)
  return {
    paths: [claimClass.path],
    message: `${explanation} ${advice}`,
    ...buildBetterClassFixField(claimClass, context),
  }
}
