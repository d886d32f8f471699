import { t } from '../../../../i18n/index.ts'
import { competesForVolume } from '../../../cluster/topology/availability.ts'
import {
  type DataLocation,
  findDataLocation,
  isStoreInsideControlPlane,
} from '../../../cluster/topology/data-location.ts'
import { type Workload, readAsWorkload, isEphemeralVolume } from '../../../cluster/topology/workloads.ts'
import { findUnnamedClaimPaths } from '../../../cluster/topology/missing-values.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { isObject, type Json, type JsonArray, type JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import {
  buildSingleReplicaFix,
  buildSqliteOnVolumeFix,
  buildVolumeRemovalFix,
  switchToChartClaimEdits,
} from './data-volume-fixes.ts'

// These rules check the setting `dataVolume`: a volume that the user provides for the control plane's folder
// `/data`, instead of the volume claim that the chart would create.
//
// `topology.dataVolumeKind` says what provides `/data`: 'claim' is a claim template of the StatefulSet,
// 'volume' is the setting `dataVolume`, and 'emptyDir' is the fallback without either.
//
// With `hiddenIfSeveralEnabled: 'backing-stores'`, a rule reports nothing while several backing stores are
// enabled, because it must know which one is used.

const statefulSetSource = 'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'
const chartValuesSource = 'loft-sh/vcluster chart/values.yaml@v0.36.1'

// The examples of the rules use these settings.
const hostPathVolume: JsonArray = [{ name: 'data', hostPath: { path: '/srv/vcluster' } }]
const existingClaim: JsonArray = [{ name: 'data', persistentVolumeClaim: { claimName: 'my-existing-claim' } }]
const deployedEtcd = { backingStore: { etcd: { deploy: { enabled: true } } } }
const embeddedEtcd = { backingStore: { etcd: { embedded: { enabled: true } } } }

interface ExampleOptions {
  /** The value of `volumeClaim.enabled`, which turns on the chart's own claim. */
  readonly chartClaim?: boolean | 'auto'
  readonly store?: JsonObject
  readonly replicas?: number
}

export const dataVolumeRules: readonly Rule[] = [
  {
    id: 'datavolume-ignored',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    hidesAllFindingsOf: ['datavolume-pvc-exists'],
    title: 'Your data volume is ignored',
    why: 'The StatefulSet creates its own volume named "data", which takes precedence. To reuse a volume, create the PersistentVolumeClaim data-NAME-0 before the installation.',
    docs: [chartValuesSource, 'kubernetes/kubernetes pkg/controller/statefulset'],
    check: checkIgnoredVolume,
    examples: {
      bad: [
        dataVolumeExample(existingClaim, { chartClaim: 'auto' }),
        dataVolumeExample(existingClaim, { chartClaim: true, store: deployedEtcd }),
      ],
      good: [
        dataVolumeExample(existingClaim),
        dataVolumeExample(existingClaim, { chartClaim: 'auto', store: deployedEtcd }),
        dataVolumeExample(existingClaim, { store: embeddedEtcd }),
      ],
    },
  },
  {
    id: 'datavolume-key-typo',
    severity: 'error',
    title: 'Typo in persistentVolumeClaim',
    why: 'With "persistenceVolumeClaim", Kubernetes rejects the volume or uses an empty directory.',
    docs: ['https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/volume/'],
    check: checkMisspeltClaimKeys,
    examples: {
      bad: [dataVolumeExample([{ name: 'data', persistenceVolumeClaim: { claimName: 'a' } }])],
      good: [dataVolumeExample(existingClaim)],
    },
  },
  {
    id: 'datavolume-claim-missing',
    severity: 'error',
    stops: 'its-pod',
    title: 'The data volume has no name',
    why: 'Without claimName, Kubernetes rejects the pod.',
    docs: ['https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/volume/'],
    check: ({ values }) =>
      findUnnamedClaimPaths(values).map((path) => ({
        paths: [path],
        message: t`dataVolume does not say which existing PersistentVolumeClaim to use.`,
      })),
    examples: {
      bad: [dataVolumeExample([{ name: 'data', persistentVolumeClaim: {} }])],
      good: [dataVolumeExample(existingClaim), dataVolumeExample([{ name: 'data', emptyDir: {} }])],
    },
  },
  {
    id: 'datavolume-name',
    severity: 'error',
    stops: 'its-pod',
    title: 'No volume named "data"',
    why: 'The container mounts a volume of that name. Without it, Kubernetes rejects the pod.',
    docs: [statefulSetSource],
    check: checkVolumeName,
    examples: {
      bad: [dataVolumeExample([{ name: 'storage', persistentVolumeClaim: { claimName: 'a' } }])],
      good: [dataVolumeExample(existingClaim)],
    },
  },
  {
    id: 'datavolume-pvc-exists',
    severity: 'info',
    title: 'Your volume must exist before the installation',
    why: 'Helm neither creates nor deletes it, so it remains after an uninstall.',
    docs: [chartValuesSource],
    check: (context) =>
      readDataVolumes(context)
        .map(readClaimName)
        .filter((name) => name !== '')
        .map((name) => ({
          paths: [valuePaths.dataVolume],
          message: t`Create the PersistentVolumeClaim ${name} in ${context.release.namespace} before the installation.`,
        })),
    examples: {
      bad: [dataVolumeExample(existingClaim)],
      good: [dataVolumeExample([{ name: 'data', emptyDir: {} }])],
    },
  },
  {
    id: 'datavolume-replicas',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Replicas cannot share one volume',
    why: 'A ReadWriteOnce volume can be mounted on one node only. On a shared one, the replicas overwrite each other’s files.',
    docs: [statefulSetSource],
    check(context) {
      const { topology, values } = context
      // The rule `embedded-shared-datavolume` reports the same for embedded etcd.
      if (!isVolumeSharedByReplicas(context) || topology.store === 'embedded-etcd') return []
      return [
        {
          paths: [valuePaths.dataVolume, valuePaths.controlPlaneReplicas],
          message: t`All ${topology.controlPlaneReplicas} control-plane pods would mount the volume in dataVolume, but each needs its own.`,
          fix: buildSqliteOnVolumeFix(context) ?? buildSingleReplicaFix(values),
          alternatives: [buildVolumeRemovalFix()],
        },
      ]
    },
    examples: {
      bad: [
        dataVolumeExample(existingClaim, { store: deployedEtcd, replicas: 3 }),
        dataVolumeExample(existingClaim, { store: deployedEtcd, replicas: 2 }),
      ],
      good: [
        dataVolumeExample(existingClaim, { store: deployedEtcd }),
        dataVolumeExample(existingClaim, { chartClaim: true, store: deployedEtcd, replicas: 3 }),
      ],
    },
  },
  {
    id: 'datavolume-rollout',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Upgrades cannot replace the pod safely',
    why: 'A Deployment keeps the old pod until the new one is ready. On another node, the new one cannot mount the volume; on the same node, both write to one database. Scale to 0 before an upgrade, or let a StatefulSet adopt the volume.',
    docs: [statefulSetSource],
    check(context) {
      const controlPlane = findRenderedControlPlane(context)
      if (!controlPlane) return []
      const isVolumeSharedDuringRollout = competesForVolume(controlPlane, context.topology.store)
      if (!isVolumeSharedDuringRollout) return []
      const paths = [valuePaths.dataVolume]
      const fault = t`An upgrade starts the new pod while the old one still uses the volume.`
      if (isStoreInsideControlPlane(context.topology.store)) {
        return [{ paths, message: `${fault} ${t`Scale to 0 before each upgrade.`}` }]
      }
      // In older charts, SQLite has the same fault.
      const sqliteFix = context.chartMinor >= 37 ? buildSqliteOnVolumeFix(context) : null
      const message = `${fault} ${t`The backing store keeps its data elsewhere.`}`
      return [{ paths, message, alternatives: [...(sqliteFix ? [sqliteFix] : []), buildVolumeRemovalFix()] }]
    },
    examples: {
      bad: [
        { ...dataVolumeExample(existingClaim), chart: '0.30' },
        dataVolumeExample(existingClaim, { store: deployedEtcd }),
      ],
      good: [
        dataVolumeExample([{ name: 'data', emptyDir: {} }]),
        // With SQLite, this chart stops the old pod first (the strategy Recreate).
        { ...dataVolumeExample(existingClaim), chart: '0.38' },
        {},
      ],
    },
  },
  {
    id: 'datavolume-host-path',
    severity: 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'The data is lost if the pod changes its node',
    why: 'A hostPath is another directory on each node. With an empty store, vCluster deletes all workloads.',
    docs: ['https://kubernetes.io/docs/concepts/storage/volumes/#hostpath'],
    check(context) {
      const isStoreOnVolume = isStoreInsideControlPlane(context.topology.store)
      const hasSingleNode = context.cluster.nodes === 1
      if (!isStoreOnVolume || hasSingleNode) return []
      const location = findControlPlaneDataLocation(context)
      if (location?.kind !== 'hostPath') return []
      const isPodTiedToNode = location.pinnedNodeName !== null
      if (isPodTiedToNode) return []
      const message = t`The data is in a hostPath, but the pod is not tied to one node. Select that node with kubernetes.io/hostname in the node selector.`
      return [{ paths: [valuePaths.dataVolume], message }]
    },
    examples: {
      bad: [dataVolumeExample(hostPathVolume), dataVolumeExample(hostPathVolume, { store: embeddedEtcd })],
      good: [
        dataVolumeExample(hostPathVolume, { store: deployedEtcd }),
        { ...dataVolumeExample(hostPathVolume), cluster: { nodes: 1 } },
      ],
    },
  },
  {
    id: 'embedded-shared-datavolume',
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'etcd members cannot share a volume',
    why: 'Each pod is an etcd member with its own database, and needs its own volume.',
    docs: [statefulSetSource],
    check(context) {
      const { topology, values } = context
      if (!isVolumeSharedByReplicas(context) || topology.store !== 'embedded-etcd') return []
      return [
        {
          paths: [valuePaths.dataVolume, valuePaths.controlPlaneReplicas],
          message: t`${topology.controlPlaneReplicas} etcd members would write to one volume.`,
          fix: fix.toConfirm(t`Use one volume per member`, ...switchToChartClaimEdits),
          alternatives: [buildSingleReplicaFix(values)],
        },
      ]
    },
    examples: {
      bad: [
        dataVolumeExample(existingClaim, { store: embeddedEtcd, replicas: 3 }),
        dataVolumeExample(existingClaim, { store: embeddedEtcd, replicas: 2 }),
      ],
      good: [dataVolumeExample(existingClaim, { store: embeddedEtcd })],
    },
  },
]

/** Returns where the control plane keeps its files, or null if that is unknown. */
export function findControlPlaneDataLocation(context: RuleContext, file?: string): DataLocation | null {
  const controlPlane = findRenderedControlPlane(context)
  if (controlPlane) return findDataLocation(controlPlane, file)
  // If the chart does not render, only an emptyDir can be recognised from the values.
  return context.topology.dataVolumeKind === 'emptyDir' ? { kind: 'emptyDir' } : null
}

function findRenderedControlPlane({ renderedChart, topology, release }: RuleContext): Workload | undefined {
  return renderedChart?.objects
    .filter(({ kind }) => kind === topology.controlPlaneKind)
    .map((object) => readAsWorkload(object))
    .find(({ name }) => name === release.name)
}

function checkIgnoredVolume(context: RuleContext): readonly RawFinding[] {
  const { values, topology, release } = context
  const volumes = readDataVolumes(context)
  const usesClaimTemplate = topology.dataVolumeKind === 'claim'
  if (volumes.length === 0 || !usesClaimTemplate) return []

  const ignoredVolume = volumes.find(isNamedData) ?? volumes[0]
  const claimName = readClaimName(ignoredVolume)
  const message =
    claimName === ''
      ? t`dataVolume is ignored: the StatefulSet creates a new volume, data-${release.name}-0.`
      : t`${claimName} is ignored: the StatefulSet creates a new volume, data-${release.name}-0.`
  const hasClaimTemplates = read.list(values, valuePaths.volumeClaimTemplates).length > 0
  const disableChartClaimEdits = [editValue.set(valuePaths.volumeClaimEnabled, false)]
  if (hasClaimTemplates) disableChartClaimEdits.push(editValue.unset(valuePaths.volumeClaimTemplates))
  const removeVolumeEdit = editValue.unset(valuePaths.dataVolume)
  return [
    {
      paths: [
        valuePaths.dataVolume,
        hasClaimTemplates ? valuePaths.volumeClaimTemplates : valuePaths.volumeClaimEnabled,
      ],
      message,
      fix: fix.toConfirm(t`Use your own volume instead`, ...disableChartClaimEdits),
      alternatives: [
        fix.toConfirm(t`Remove dataVolume and create data-${release.name}-0 first`, removeVolumeEdit),
      ],
    },
  ]
}

function checkMisspeltClaimKeys(context: RuleContext): readonly RawFinding[] {
  const findings: RawFinding[] = []
  for (const [index, volume] of readDataVolumes(context).entries()) {
    if (!isObject(volume) || !Object.hasOwn(volume, 'persistenceVolumeClaim')) continue
    const { persistenceVolumeClaim: misspeltClaim = null, ...otherFields } = volume
    // If the volume has both spellings, the value of the correct key is kept.
    const persistentVolumeClaim = otherFields['persistentVolumeClaim'] ?? misspeltClaim
    const itemPath = [...valuePaths.dataVolume, String(index)]
    const edit = editList.replace(context, itemPath, { ...otherFields, persistentVolumeClaim })
    findings.push({
      paths: [[...itemPath, 'persistenceVolumeClaim']],
      message: t`The key is persistentVolumeClaim, not persistenceVolumeClaim.`,
      fix: fix.safe(t`Correct the key`, edit),
    })
  }
  return findings
}

function checkVolumeName(context: RuleContext): readonly RawFinding[] {
  const volumes = readDataVolumes(context)
  if (volumes.length === 0 || volumes.some(isNamedData)) return []
  const finding: RawFinding = {
    paths: [valuePaths.dataVolume],
    message: t`No volume in dataVolume is called "data".`,
    ...(context.topology.dataVolumeKind === 'claim' && { stops: 'nothing' }),
  }
  const [firstVolume] = volumes
  if (!isObject(firstVolume)) return [finding]
  const renameEdit = editList.replace(context, [...valuePaths.dataVolume, '0'], {
    ...firstVolume,
    name: 'data',
  })
  const mounts = read.objectList(context.values, valuePaths.addVolumeMounts)
  const buildFix = mounts.some(({ name }) => name === firstVolume['name']) ? fix.toConfirm : fix.safe
  return [{ ...finding, fix: buildFix(t`Rename it to "data"`, renameEdit) }]
}

function isVolumeSharedByReplicas({ topology, values }: RuleContext): boolean {
  const volume = read.objectList(values, valuePaths.dataVolume).find(isNamedData)
  if (volume && isEphemeralVolume(volume)) return false
  return topology.dataVolumeKind === 'volume' && topology.controlPlaneReplicas > 1
}

function readDataVolumes({ values }: RuleContext): JsonArray {
  return read.list(values, valuePaths.dataVolume)
}

function readClaimName(volume: Json | undefined): string {
  return read.string(volume, ['persistentVolumeClaim', 'claimName'])
}

function isNamedData(volume: Json): boolean {
  return read.string(volume, ['name']) === 'data'
}

function dataVolumeExample(dataVolume: JsonArray, options: ExampleOptions = {}): RuleExample {
  const { chartClaim = false, store = {}, replicas = 1 } = options
  const persistence = { volumeClaim: { enabled: chartClaim }, dataVolume }
  return ruleExample.controlPlane({ ...store, statefulSet: { highAvailability: { replicas }, persistence } })
}
