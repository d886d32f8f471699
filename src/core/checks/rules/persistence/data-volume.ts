import { t } from '../../../../i18n/index.ts'
import { competesForVolume } from '../../../cluster/topology/availability.ts'
import {
  type DataLocation,
  findDataLocation,
  isInControlPlane,
} from '../../../cluster/topology/data-location.ts'
import { type Workload, readAsWorkload } from '../../../cluster/topology/workloads.ts'
import { findUnnamedClaimPaths } from '../../../cluster/topology/missing-values.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { isObject, type Json, type JsonArray, type JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Fix, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix, buildSingleReplicaEdits } from '../../engine/fixes.ts'

// These rules check the setting `dataVolume`: a volume that the user provides for the control plane's folder
// `/data`, instead of the volume claim that the chart would create. `topology.data` says which takes effect:
// `volume` for the user's, `claim` for the chart's, or `emptyDir` for neither.

const statefulSetTemplate = 'loft-sh/vcluster chart/templates/statefulset.yaml@v0.36.1'
const chartValuesSource = 'loft-sh/vcluster chart/values.yaml@v0.36.1'

const readDataVolumes = ({ values }: RuleContext): JsonArray => read.list(values, paths.dataVolume)
const readClaimName = (volume: Json | undefined): string =>
  read.string(volume, ['persistentVolumeClaim', 'claimName'])
const buildVolumePath = (index: number): readonly string[] => [...paths.dataVolume, String(index)]
const useClaimEdits = [editValue.unset(paths.dataVolume), editValue.set(paths.volumeClaimEnabled, 'auto')]
const buildKeepVolumeFix = (values: JsonObject): Fix =>
  fix.toConfirm(t`Keep the volume, and use 1 replica`, ...buildSingleReplicaEdits(values))

const findRenderedControlPlane = ({ renderedChart, topology, release }: RuleContext): Workload | undefined =>
  renderedChart?.objects
    .filter(({ kind }) => kind === topology.controlPlaneKind)
    .map((object) => readAsWorkload(object))
    .find(({ name }) => name === release.name)

/**
 * Returns where the control plane keeps its files, or null if that is unknown. If the chart does not render,
 * we can only tell that it has no volume at all.
 */
export function findControlPlaneDataLocation(context: RuleContext): DataLocation | null {
  const controlPlane = findRenderedControlPlane(context)
  if (controlPlane) return findDataLocation(controlPlane)
  return context.topology.dataVolumeKind === 'emptyDir' ? { kind: 'emptyDir' } : null
}

const hostPathVolume: JsonArray = [{ name: 'data', hostPath: { path: '/srv/vcluster' } }]
const existingClaim: JsonArray = [{ name: 'data', persistentVolumeClaim: { claimName: 'my-existing-claim' } }]
function dataVolumeExample(
  dataVolume: JsonArray,
  enabled: Json = false,
  otherSettings: JsonObject = {},
  replicas = 1,
): RuleExample {
  const persistence = { volumeClaim: { enabled }, dataVolume }
  return ruleExample.controlPlane({
    ...otherSettings,
    statefulSet: { highAvailability: { replicas }, persistence },
  })
}
const deployedEtcd = { backingStore: { etcd: { deploy: { enabled: true } } } }
const embeddedEtcd = { backingStore: { etcd: { embedded: { enabled: true } } } }

export const dataVolumeRules: readonly Rule[] = [
  {
    id: 'datavolume-ignored',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    hidesAllFindingsOf: ['datavolume-pvc-exists'],
    title: 'Your data volume is ignored',
    why: 'The StatefulSet creates its own volume named "data", which takes precedence. To reuse a volume, create the PersistentVolumeClaim data-NAME-0 before the installation.',
    docs: [chartValuesSource, 'kubernetes/kubernetes pkg/controller/statefulset'],
    check(context) {
      const { topology, release } = context
      const volumes = readDataVolumes(context)
      if (volumes.length === 0 || topology.dataVolumeKind !== 'claim') return []
      const name = readClaimName(
        volumes.find((volume) => read.string(volume, ['name']) === 'data') ?? volumes[0],
      )
      const hasTemplates = read.list(context.values, paths.volumeClaimTemplates).length > 0
      const disableClaimEdits = [
        editValue.set(paths.volumeClaimEnabled, false),
        ...(hasTemplates ? [editValue.unset(paths.volumeClaimTemplates)] : []),
      ]
      return [
        {
          paths: [paths.dataVolume, hasTemplates ? paths.volumeClaimTemplates : paths.volumeClaimEnabled],
          message:
            name === ''
              ? t`dataVolume is ignored: the StatefulSet creates a new volume, data-${release.name}-0.`
              : t`${name} is ignored: the StatefulSet creates a new volume, data-${release.name}-0.`,
          fix: fix.toConfirm(t`Use dataVolume instead`, ...disableClaimEdits),
          alternatives: [
            fix.toConfirm(
              t`Remove dataVolume and create data-${release.name}-0 first`,
              editValue.unset(paths.dataVolume),
            ),
          ],
        },
      ]
    },
    examples: {
      bad: [dataVolumeExample(existingClaim, 'auto'), dataVolumeExample(existingClaim, true, deployedEtcd)],
      good: [
        dataVolumeExample(existingClaim),
        dataVolumeExample(existingClaim, 'auto', deployedEtcd),
        dataVolumeExample(existingClaim, false, embeddedEtcd),
      ],
    },
  },
  {
    id: 'datavolume-key-typo',
    severity: 'error',
    title: 'Typo in persistentVolumeClaim',
    why: 'With "persistenceVolumeClaim", Kubernetes rejects the volume or uses an empty directory.',
    docs: ['https://kubernetes.io/docs/reference/kubernetes-api/config-and-storage-resources/volume/'],
    check: (context) =>
      readDataVolumes(context).flatMap((volume, index) => {
        if (!isObject(volume) || !Object.hasOwn(volume, 'persistenceVolumeClaim')) return []
        const { persistenceVolumeClaim = null, ...otherFields } = volume
        const correctedVolume = {
          ...otherFields,
          persistentVolumeClaim: otherFields['persistentVolumeClaim'] ?? persistenceVolumeClaim,
        }
        return [
          {
            paths: [[...buildVolumePath(index), 'persistenceVolumeClaim']],
            message: t`The key is persistentVolumeClaim, not persistenceVolumeClaim.`,
            fix: fix.safe(
              t`Correct the key`,
              editList.replace(context, buildVolumePath(index), correctedVolume),
            ),
          },
        ]
      }),
    examples: {
      bad: [dataVolumeExample([{ name: 'data', persistenceVolumeClaim: { claimName: 'a' } }])],
      good: [dataVolumeExample(existingClaim)],
    },
  },
  {
    id: 'datavolume-claim-missing',
    severity: 'error',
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
    title: 'No volume named "data"',
    why: 'The container mounts a volume of that name. Without it, Kubernetes rejects the pod.',
    docs: [statefulSetTemplate],
    check(context) {
      const volumes = readDataVolumes(context)
      const [firstVolume] = volumes
      if (volumes.length === 0 || volumes.some((volume) => read.string(volume, ['name']) === 'data'))
        return []
      const message = t`No volume in dataVolume is called "data".`
      if (!isObject(firstVolume)) return [{ paths: [paths.dataVolume], message }]
      const renameEdit = editList.replace(context, buildVolumePath(0), { ...firstVolume, name: 'data' })
      return [{ paths: [paths.dataVolume], message, fix: fix.safe(t`Rename it to "data"`, renameEdit) }]
    },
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
          paths: [paths.dataVolume],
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
    skipIfAmbiguous: 'store',
    title: 'Replicas cannot share one volume',
    why: 'A ReadWriteOnce volume can be mounted on one node only. On a shared one, the replicas overwrite each other’s files.',
    docs: [statefulSetTemplate],
    check({ topology, values }) {
      const { dataVolumeKind, controlPlaneReplicas, store } = topology
      if (dataVolumeKind !== 'volume' || controlPlaneReplicas <= 1 || store === 'embedded-etcd') return []
      const message = t`All ${controlPlaneReplicas} control-plane pods would mount the volume in dataVolume, but each needs its own.`
      return [
        {
          paths: [paths.dataVolume, paths.controlPlaneReplicas],
          message,
          fix: buildKeepVolumeFix(values),
          alternatives: [fix.toConfirm(t`Remove dataVolume`, ...useClaimEdits)],
        },
      ]
    },
    examples: {
      bad: [
        dataVolumeExample(existingClaim, false, deployedEtcd, 3),
        dataVolumeExample(existingClaim, false, deployedEtcd, 2),
      ],
      good: [
        dataVolumeExample(existingClaim, false, deployedEtcd),
        dataVolumeExample(existingClaim, true, deployedEtcd, 3),
      ],
    },
  },
  {
    id: 'datavolume-rollout',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'Upgrades cannot replace the pod safely',
    why: 'A Deployment keeps the old pod until the new one is ready. On another node, the new one cannot mount the volume; on the same node, both write to one database. Scale to 0 before an upgrade, or let a StatefulSet adopt the volume.',
    docs: [statefulSetTemplate],
    check(context) {
      const controlPlane = findRenderedControlPlane(context)
      if (!controlPlane || !competesForVolume(controlPlane, context.topology.store)) return []
      const message = t`An upgrade starts the new pod while the old one still uses the volume.`
      return [{ paths: [paths.dataVolume], message }]
    },
    examples: {
      bad: [
        { ...dataVolumeExample(existingClaim), chart: '0.30' },
        dataVolumeExample(existingClaim, false, deployedEtcd),
      ],
      good: [
        dataVolumeExample([{ name: 'data', emptyDir: {} }]),
        { ...dataVolumeExample(existingClaim), chart: '0.38' },
        {},
      ],
    },
  },
  {
    id: 'datavolume-host-path',
    severity: 'warning',
    skipIfAmbiguous: 'store',
    title: 'The data is lost if the pod changes its node',
    why: 'A hostPath is another directory on each node. With an empty store, vCluster deletes all workloads.',
    docs: ['https://kubernetes.io/docs/concepts/storage/volumes/#hostpath'],
    check(context) {
      if (!isInControlPlane(context.topology.store) || context.cluster.nodes === 1) return []
      const data = findControlPlaneDataLocation(context)
      // `node` is the node that the pod is tied to, if any.
      if (data?.kind !== 'hostPath' || data.node !== null) return []
      const message = t`The data is in a hostPath, but the pod is not tied to one node. Select that node with kubernetes.io/hostname in the node selector.`
      return [{ paths: [paths.dataVolume], message }]
    },
    examples: {
      bad: [dataVolumeExample(hostPathVolume), dataVolumeExample(hostPathVolume, false, embeddedEtcd)],
      good: [
        dataVolumeExample(hostPathVolume, false, deployedEtcd),
        { ...dataVolumeExample(hostPathVolume), cluster: { nodes: 1 } },
      ],
    },
  },
  {
    id: 'embedded-shared-datavolume',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'etcd members cannot share a volume',
    why: 'Each pod is an etcd member with its own database, and needs its own volume.',
    docs: [statefulSetTemplate],
    check({ topology, values }) {
      const { dataVolumeKind, controlPlaneReplicas, store } = topology
      if (store !== 'embedded-etcd' || dataVolumeKind !== 'volume' || controlPlaneReplicas <= 1) return []
      const message = t`${controlPlaneReplicas} etcd members would write to one volume.`
      return [
        {
          paths: [paths.dataVolume, paths.controlPlaneReplicas],
          message,
          fix: fix.toConfirm(t`Use one volume per member`, ...useClaimEdits),
          alternatives: [buildKeepVolumeFix(values)],
        },
      ]
    },
    examples: {
      bad: [
        dataVolumeExample(existingClaim, false, embeddedEtcd, 3),
        dataVolumeExample(existingClaim, false, embeddedEtcd, 2),
      ],
      good: [dataVolumeExample(existingClaim, false, embeddedEtcd)],
    },
  },
]
