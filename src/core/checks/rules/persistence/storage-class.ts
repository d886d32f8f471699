import { t } from '../../../../i18n/index.ts'
import { type StorageClassSetting, listStorageClassSettings } from '../../../cluster/topology/volumes.ts'
import type { StatedClusterFacts } from '../../../config.ts'
import { getPlatformFacts } from '../../../chart/facts/platform.ts'
import { findSsdAlternative, type StorageKind } from '../../../chart/facts/storage-classes.ts'
import { ruleExample } from '../../engine/example.ts'
import {
  formatBetterClassHint,
  buildReplaceClassFix,
  resolveStorageClasses,
} from '../workloads/used-classes.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { formatComponentName } from '../../engine/wording.ts'

// These rules judge whether a storage class suits a database, from its name and the platform of the host
// cluster. `claimClass` is the class that a volume claim names, and `isSure` is false if its disk type is
// only a guess. The kinds of storage are `hdd`, `ssd-burst` (SSDs with burst credits), `net-block` and
// `net-file` (block devices and file systems over the network), `ssd`, `object` and `local`; null means
// unknown.

const etcdDocs = [
  'etcd-io/website content/en/docs/v3.6/op-guide/hardware.md',
  'etcd-io/website content/en/docs/v3.6/faq.md',
]

/** Storage classes that no platform creates by default. */
const customClassNames: ReadonlySet<string> = new Set(
  'auto-ebs-sc ebs-gp3 gp3 hyperdisk-balanced io1 io2 fast fast-ssd local-ssd ssd ssd-class pd-ssd pd-balanced pd-standard premium'.split(
    ' ',
  ),
)

function findClassesOfKind(context: RuleContext, ...kinds: readonly StorageKind[]) {
  return resolveStorageClasses(context).filter(({ kind }) => kind !== null && kinds.includes(kind))
}

/**
 * Finds the classes that use hard disks. If the platform is unknown, "standard" counts as one when etcd has
 * several members, because it only means a local directory on a single computer.
 */
function findHardDiskClasses(context: RuleContext) {
  const mayBeCloud = context.cluster.platform === null && context.topology.etcdReplicas > 1
  return resolveStorageClasses(context).flatMap((entry) => {
    if (entry.kind === 'hdd') return [entry]
    const isStandard =
      entry.kind === null && entry.claimClass.className === 'standard' && holdsEtcd(context, entry.claimClass)
    return mayBeCloud && isStandard ? [{ ...entry, isSure: false }] : []
  })
}

/**
 * Suggests a class with SSDs. If the platform is unknown, only the name of the current class can tell which
 * cloud it is.
 */
function buildFasterClassFix(claimClass: StorageClassSetting, context: RuleContext): Pick<RawFinding, 'fix'> {
  const platformFix = buildReplaceClassFix(claimClass, context)
  const { platform } = context.cluster
  if (context.host?.storageClasses || (platform !== null && platform !== 'other')) return platformFix
  const ssd = findSsdAlternative(claimClass.className)
  if (ssd !== undefined) return { fix: fix.toConfirm(t`Use ${ssd}`, editValue.set(claimClass.path, ssd)) }
  return platform === null
    ? { fix: fix.toConfirm(t`Use the default class`, editValue.unset(claimClass.path)) }
    : platformFix
}

const holdsEtcd = ({ topology }: RuleContext, { claimSettings }: StorageClassSetting): boolean =>
  claimSettings.componentName === 'etcd' || topology.store === 'embedded-etcd'

const etcdClassExample = (storageClass: string, cluster: Partial<StatedClusterFacts> = {}): RuleExample => ({
  ...ruleExample.etcdVolumeClaim({ storageClass }),
  cluster,
})
const sqliteClassExample = (
  storageClass: string,
  cluster: Partial<StatedClusterFacts> = {},
): RuleExample => ({
  ...ruleExample.volumeClaim({ storageClass }),
  cluster,
})

export const storageClassRules: readonly Rule[] = [
  {
    id: 'storageclass-gp2',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'Small gp2 volumes are slow',
    why: 'gp2 has 3 IOPS per GiB, at least 100, and its burst credits run out. gp3 has 3000 at any size, but you must create its storage class first.',
    docs: ['kubernetes-sigs/aws-ebs-csi-driver docs/parameters.md'],
    check: (context) =>
      context.cluster.platform !== 'eks'
        ? []
        : findClassesOfKind(context, 'ssd-burst').map(({ claimClass }) => ({
            paths: [claimClass.path],
            message: t`On gp2, a volume of 10Gi has 100 IOPS for ${formatComponentName(claimClass.claimSettings)} once its burst credits are used up.`,
            ...buildReplaceClassFix(claimClass, context),
          })),
    examples: {
      bad: [etcdClassExample('gp2', { platform: 'eks' })],
      good: [etcdClassExample('gp3', { platform: 'eks' }), etcdClassExample('gp2')],
    },
  },
  {
    id: 'storageclass-hdd',
    isSkippedIfStoreUnknown: true,
    severity: 'warning',
    hidesSameSettingFindingsOf: ['storageclass-machine-type', 'storageclass-standard-ambiguous'],
    title: 'HDD storage for etcd',
    why: 'etcd needs each write on disk within 10 ms (99th percentile of WAL fsync). On slower disks, it keeps electing new leaders, and API requests time out. SQLite also waits for the disk.',
    docs: etcdDocs,
    check: (context) =>
      findHardDiskClasses(context).map(({ claimClass, isSure }) => ({
        paths: [claimClass.path],
        ...(!holdsEtcd(context, claimClass) && { title: t`HDD storage for the control plane` }),
        message: isSure
          ? t`${claimClass.className} uses hard disks, which are too slow for ${formatComponentName(claimClass.claimSettings)}: API requests time out.` +
            formatBetterClassHint(context, claimClass.className)
          : t`Judging by its name, ${claimClass.className} may use hard disks, which are too slow for ${formatComponentName(claimClass.claimSettings)}.`,
        ...buildFasterClassFix(claimClass, context),
      })),
    examples: {
      bad: [
        etcdClassExample('standard', { platform: 'gke' }),
        etcdClassExample('slow-hdd'),
        sqliteClassExample('st1', { platform: 'eks' }),
        ruleExample.etcdStatefulSet({
          highAvailability: { replicas: 2 },
          persistence: { volumeClaim: { storageClass: 'standard' } },
        }),
      ],
      good: [
        etcdClassExample('premium-rwo', { platform: 'gke' }),
        etcdClassExample('standard'),
        sqliteClassExample('standard'),
      ],
    },
  },
  {
    id: 'storageclass-network-block',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'Each write is replicated over the network',
    why: 'On SSD pools, that is usually fast enough. etcd replicates its data itself, so a single copy in the storage layer is enough.',
    docs: etcdDocs,
    check: (context) =>
      findClassesOfKind(context, 'net-block').map(({ claimClass }) => ({
        paths: [claimClass.path],
        message: t`Measure the fsync latency of ${claimClass.className} before ${formatComponentName(claimClass.claimSettings)} depends on it.`,
      })),
    examples: { bad: [etcdClassExample('longhorn')], good: [etcdClassExample('gp3')] },
  },
  {
    id: 'storageclass-network-file',
    isSkippedIfStoreUnknown: true,
    severity: 'warning',
    title: 'File storage can corrupt the database',
    why: 'Network file systems write slowly, and their locks are a known cause of corrupt SQLite and etcd databases.',
    docs: etcdDocs,
    check: (context) =>
      findClassesOfKind(context, 'net-file', 'object').map(({ claimClass, isSure }) => ({
        paths: [claimClass.path],
        message: isSure
          ? t`${claimClass.className} is not block storage, which ${formatComponentName(claimClass.claimSettings)} needs for reliable locks and writes.` +
            formatBetterClassHint(context, claimClass.className)
          : t`Judging by its name, ${claimClass.className} is not block storage, which ${formatComponentName(claimClass.claimSettings)} needs for reliable locks and writes.`,
        ...buildReplaceClassFix(claimClass, context),
      })),
    examples: {
      bad: [
        etcdClassExample('efs-sc', { platform: 'eks' }),
        sqliteClassExample('nfs-client'),
        sqliteClassExample('my-cephfs'),
      ],
      good: [etcdClassExample('managed-csi-premium', { platform: 'aks' })],
    },
  },
  {
    id: 'storageclass-node-local',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'The volume ties its pod to one node',
    why: 'Local disks are fast, but if the node is lost, so is its data: SQLite loses everything, and an etcd member must be rebuilt.',
    docs: ['rancher/local-path-provisioner README.md'],
    check: (context) =>
      findClassesOfKind(context, 'local').map(({ claimClass, isSure }) => ({
        paths: [claimClass.path],
        message: isSure
          ? t`${claimClass.className} uses local disks: if a node is lost, ${formatComponentName(claimClass.claimSettings)} loses the data on it.`
          : t`${claimClass.className} appears to use local disks: if a node is lost, ${formatComponentName(claimClass.claimSettings)} loses the data on it.`,
      })),
    examples: {
      bad: [sqliteClassExample('local-path'), sqliteClassExample('standard', { platform: 'kind' })],
      good: [sqliteClassExample('premium-rwo', { platform: 'gke' })],
    },
  },
  {
    id: 'storageclass-not-builtin',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'The storage class may not exist',
    why: 'Names such as gp3 or pd-ssd are disk types, not storage classes. Without a class of that name, the volume stays Pending.',
    docs: ['https://kubernetes.io/docs/concepts/storage/storage-classes/'],
    check: (context) =>
      listStorageClassSettings(context)
        .filter(({ className }) => customClassNames.has(className))
        .map((claimClass) => ({
          paths: [claimClass.path],
          message: t`No platform creates a storage class ${claimClass.className} by default: check that it exists.`,
        })),
    examples: {
      bad: [etcdClassExample('gp3', { platform: 'eks' }), etcdClassExample('fast-ssd')],
      good: [etcdClassExample('managed-csi', { platform: 'aks' })],
    },
  },
  {
    id: 'storageclass-standard-ambiguous',
    isSkippedIfStoreUnknown: true,
    severity: 'info',
    title: 'This storage class differs by platform',
    why: '"standard" means hard disks on GKE, but a directory on the node in kind and minikube. "default" means Standard SSD on AKS.',
    docs: ['https://cloud.google.com/kubernetes-engine/docs/concepts/storage-overview'],
    check: (context) =>
      context.cluster.platform !== null
        ? []
        : listStorageClassSettings(context)
            .filter(({ className }) => className === 'standard' || className === 'default')
            .map((claimClass) => ({
              paths: [claimClass.path],
              message: t`"${claimClass.className}" may be a hard disk, an SSD or a directory on the node.`,
            })),
    examples: {
      bad: [etcdClassExample('standard')],
      good: [etcdClassExample('standard', { platform: 'gke' })],
    },
  },
  {
    id: 'storageclass-unset',
    isSkippedIfStoreUnknown: true,
    severity: ({ cluster }) => (cluster.platform === 'eks' ? 'warning' : 'info'),
    title: 'No storage class',
    why: 'The default class of the host cluster is used. New clusters of EKS, RKE2 and Talos have none.',
    docs: [
      'https://docs.aws.amazon.com/eks/latest/userguide/kubernetes-versions-standard.html',
      'loft-sh/vcluster issue 145',
    ],
    check(context) {
      const { platform } = context.cluster
      // Other platforms have a default class, or the check of the host cluster covers it.
      if (platform !== null && platform !== 'bare-metal' && getPlatformFacts(platform).defaultClass !== null)
        return []
      return listStorageClassSettings(context)
        .filter(({ className }) => className === '')
        .map((claimClass) => ({
          paths: [claimClass.path],
          message: t`Unless the host cluster has a default class, ${formatComponentName(claimClass.claimSettings)} will stay Pending.`,
          ...(platform === null
            ? { missingFact: 'platform' as const }
            : buildReplaceClassFix(claimClass, context)),
        }))
    },
    examples: {
      bad: [
        {},
        etcdClassExample('', { platform: 'eks' }),
        { cluster: { platform: 'rke2' } },
        { cluster: { platform: 'bare-metal' } },
      ],
      good: [
        sqliteClassExample('gp3'),
        { cluster: { platform: 'gke' } },
        { cluster: { platform: 'k3s' } },
        ruleExample.volumeClaim({ enabled: false }),
      ],
    },
  },
]
