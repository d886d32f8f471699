import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { storeDisplayNames } from '../../../cluster/topology/stores.ts'
import { listVolumeClaimSettings } from '../../../cluster/topology/volumes.ts'
import type { JsonArray, JsonObject, Json } from '../../../text/json.ts'
import { read, splitDottedPath, getAtPath } from '../../../text/values/tree.ts'
import { findControlPlaneDataLocation } from './data-volume.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check whether the control plane has persistent storage when it needs it, its custom
// volumeClaimTemplates ("vct"), and the settings for volume snapshots. `topology.data` says where its files
// are: in the chart's volume `claim`, in a `volume` that the user provides, or in an `emptyDir`.

const docs = [
  'loft-sh/vcluster chart/templates/_persistence.tpl@v0.36.1',
  'loft-sh/vcluster chart/templates/etcd-statefulset.yaml@v0.36.1',
]
const keysReplacedByTemplates = ['size', 'storageClass', 'accessModes']

const buildClaimTemplate = (name: string): JsonObject => ({
  metadata: { name },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '5Gi' } } },
})
const claimTemplateExample = (volumeClaimTemplates: JsonArray, volumeClaim: JsonObject = {}): RuleExample =>
  ruleExample.statefulSet({ persistence: { volumeClaimTemplates, volumeClaim } })

export const claimTemplateRules: readonly Rule[] = [
  {
    id: 'vct-no-data',
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'No volumeClaimTemplate named "data"',
    why: 'Your templates replace that of the chart, but the container still mounts "data". Without it, no pod is created.',
    docs,
    check: (context) =>
      listVolumeClaimSettings(context)
        .filter(({ hasCustomTemplates, templatesPath }) => {
          const items = read.list(context.values, templatesPath)
          return (
            hasCustomTemplates && !items.some((item) => read.string(item, ['metadata', 'name']) === 'data')
          )
        })
        .map(({ templatesPath, componentName }) => ({
          paths: [templatesPath],
          message:
            componentName === 'etcd'
              ? t`No volumeClaimTemplate of etcd is called "data".`
              : t`No volumeClaimTemplate of the control plane is called "data".`,
          fix: fix.toConfirm(t`Use the default volume`, editValue.unset(templatesPath)),
        })),
    examples: {
      bad: [claimTemplateExample([buildClaimTemplate('other')])],
      good: [claimTemplateExample([buildClaimTemplate('data')]), {}],
    },
  },
  {
    id: 'vct-overrides-claim',
    severity: 'info',
    skipIfAmbiguous: 'store',
    title: 'Only volumeClaimTemplates take effect',
    why: 'With volumeClaimTemplates, only the retention policy of volumeClaim is used.',
    docs,
    check: (context) =>
      listVolumeClaimSettings(context)
        .filter(({ hasCustomTemplates }) => hasCustomTemplates)
        .flatMap(({ volumeClaimPath }) => {
          const ignoredPaths = keysReplacedByTemplates
            .map((key) => [...volumeClaimPath, key])
            .filter((settingPath) => getAtPath(context.overrides, settingPath) !== undefined)
          if (ignoredPaths.length === 0) return []
          const message = t`volumeClaimTemplates override ${ignoredPaths.map((settingPath) => settingPath.at(-1)).join(', ')} of volumeClaim.`
          return [
            {
              paths: ignoredPaths,
              message,
              fix: fix.safe(t`Remove the settings`, ...ignoredPaths.map(editValue.unset)),
            },
          ]
        }),
    examples: {
      bad: [claimTemplateExample([buildClaimTemplate('data')], { size: '10Gi' })],
      good: [claimTemplateExample([buildClaimTemplate('data')]), ruleExample.volumeClaim({ size: '10Gi' })],
    },
  },
]

const claimEnabledPath = paths.volumeClaimEnabled
const persistenceHelpers = 'loft-sh/vcluster chart/templates/_persistence.tpl@v0.36.1'
const setAutoEdit = editValue.set(claimEnabledPath, 'auto')
const buildUseClaimEdits = ({ topology }: RuleContext) =>
  topology.dataVolumeKind === 'volume' ? [setAutoEdit, editValue.unset(paths.dataVolume)] : [setAutoEdit]
const storesDataInPod = (context: RuleContext): boolean =>
  findControlPlaneDataLocation(context)?.kind === 'emptyDir'

function describeWorkloadKind(context: RuleContext): string {
  const { controlPlaneKind, store, dataVolumeKind } = context.topology
  const name = storeDisplayNames[store]
  if (dataVolumeKind === 'claim')
    return t`With ${name}, the control plane is a ${controlPlaneKind} with its own volume.`
  if (dataVolumeKind === 'volume' && !storesDataInPod(context))
    return t`With ${name}, the control plane is a ${controlPlaneKind} with a volume that you provide.`
  return t`With ${name}, the control plane is a ${controlPlaneKind} without a persistent volume.`
}

function claimEnabledExample(value: Json, etcd: 'deploy' | 'embedded' | null = null): RuleExample {
  return ruleExample.controlPlane({
    ...(etcd ? { backingStore: { etcd: { [etcd]: { enabled: true } } } } : {}),
    statefulSet: { persistence: { volumeClaim: { enabled: value } } },
  })
}

export const persistenceRules: readonly Rule[] = [
  {
    id: 'embedded-no-persistence',
    severity: ({ chartMinor }) => (chartMinor === 20 ? 'error' : 'warning'),
    skipIfAmbiguous: 'store',
    title: 'Embedded etcd has no persistent storage',
    why: 'A replaced pod loses its etcd member, which cannot rejoin by itself. In 0.20, the members do not even find each other.',
    docs: [persistenceHelpers, 'loft-sh/vcluster PR 2158'],
    check(context) {
      const { topology, values } = context
      if (topology.store !== 'embedded-etcd' || read.list(values, paths.volumeClaimTemplates).length > 0)
        return []
      if (topology.controlPlaneKind === 'StatefulSet' && !storesDataInPod(context)) return []
      const message = t`Embedded etcd has no persistent volume, so its data is lost with its pods.`
      const createFix = topology.dataVolumeKind === 'volume' ? fix.toConfirm : fix.safe
      return [
        {
          paths: [claimEnabledPath],
          message,
          fix: createFix(t`Use a persistent volume`, ...buildUseClaimEdits(context)),
        },
      ]
    },
    examples: {
      bad: [
        claimEnabledExample(false, 'embedded'),
        ...['0.20', '0.21'].map((chart) => ({ ...claimEnabledExample(false, 'embedded'), chart })),
      ],
      good: [claimEnabledExample('auto', 'embedded'), claimEnabledExample(false, 'deploy')],
    },
  },
  {
    id: 'kind-explained',
    severity: 'info',
    skipIfAmbiguous: 'store',
    onlyIfSetByUser: [
      splitDottedPath('controlPlane.backingStore'),
      splitDottedPath('controlPlane.statefulSet'),
    ],
    title: 'The volume determines the kind of workload',
    why: 'With its own volume, the control plane is a StatefulSet, otherwise a Deployment. "auto" creates a volume for SQLite and embedded etcd; other stores keep all data outside the pod.',
    docs: [persistenceHelpers],
    check: (context) => [{ paths: [], message: describeWorkloadKind(context) }],
    examples: {
      bad: [
        ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true } } }),
        ruleExample.statefulSet({ labels: { team: 'a' } }),
      ],
      good: [
        {},
        ruleExample.storeAndStatefulSet({ etcd: { deploy: { enabled: true }, embedded: { enabled: true } } }),
      ],
    },
  },
  {
    id: 'persistence-off-sqlite',
    // For development, storage without a volume can be intended.
    severity: ({ cluster }) => (cluster.intent === 'development' ? 'info' : 'warning'),
    skipIfAmbiguous: 'store',
    title: 'SQLite has no persistent storage',
    why: 'Every change to the values replaces the pod and leaves an empty virtual cluster. That is fine only for disposable clusters.',
    docs: [persistenceHelpers],
    check(context) {
      const { store, controlPlaneKind } = context.topology
      if (store !== 'sqlite' || controlPlaneKind !== 'Deployment' || !storesDataInPod(context)) return []
      const message = t`The SQLite file is stored in the pod: if the pod is replaced, the virtual cluster is empty.`
      return [
        {
          paths: [claimEnabledPath],
          message,
          fix: fix.toConfirm(t`Use a persistent volume`, ...buildUseClaimEdits(context)),
        },
      ]
    },
    examples: {
      bad: [claimEnabledExample(false)],
      good: [{}, claimEnabledExample(true), claimEnabledExample(false, 'deploy')],
    },
  },
  {
    id: 'persistence-unneeded',
    // Templates may be for other files, and a running StatefulSet cannot drop its volumes.
    severity: ({ values, runningCluster }) =>
      runningCluster || read.list(values, paths.volumeClaimTemplates).length > 0 ? 'info' : 'warning',
    skipIfAmbiguous: 'store',
    title: 'Unneeded persistent volumes',
    why: 'With this store, the control plane has no data of its own, but each replica would still wait for its volume at startup.',
    docs: [persistenceHelpers],
    check({ topology, values, runningCluster }) {
      const { store, controlPlaneReplicas } = topology
      if (store === 'sqlite' || store === 'embedded-etcd') return []
      const hasTemplates = read.list(values, paths.volumeClaimTemplates).length > 0
      const isClaimEnabled = read.switchAsString(values, claimEnabledPath) === 'true'
      if (!isClaimEnabled && !hasTemplates) return []
      const unusedPaths = ['size', 'storageClass', 'retentionPolicy'].map((key) => [
        ...paths.volumeClaim,
        key,
      ])
      const edits = [
        setAutoEdit,
        ...unusedPaths.map(editValue.unset),
        ...(hasTemplates ? [editValue.unset(paths.volumeClaimTemplates)] : []),
      ]
      return [
        {
          paths: [
            ...(isClaimEnabled ? [claimEnabledPath] : []),
            ...(hasTemplates ? [paths.volumeClaimTemplates] : []),
          ],
          message:
            controlPlaneReplicas === 1
              ? t`With ${storeDisplayNames[store]}, the volume of the control plane would stay empty.`
              : t`With ${storeDisplayNames[store]}, the ${controlPlaneReplicas} volumes of the control plane would stay empty.`,
          ...(runningCluster ? {} : { fix: fix.toConfirm(t`Use no volume`, ...edits) }),
        },
      ]
    },
    examples: {
      bad: [claimEnabledExample(true, 'deploy')],
      good: [claimEnabledExample('auto', 'deploy'), claimEnabledExample(true), {}],
    },
  },
  {
    id: 'volumeclaim-enabled-word',
    severity: 'warning',
    title: 'This value disables persistent storage',
    why: 'With any value except "true" and "auto", the data is stored in the pod and lost with it.',
    docs: [persistenceHelpers],
    check({ values }) {
      const configured = getAtPath(values, claimEnabledPath)
      if (typeof configured !== 'string' || ['true', 'false', 'auto', ''].includes(configured)) return []
      const message = t`"${configured}" is treated as false: only true and auto create a volume.`
      return [{ paths: [claimEnabledPath], message, fix: fix.safe(t`Use auto`, setAutoEdit) }]
    },
    examples: {
      bad: [claimEnabledExample('yes'), claimEnabledExample('on-demand')],
      good: [claimEnabledExample('auto'), claimEnabledExample(true), claimEnabledExample('false')],
    },
  },
]

const snapshotControllerPath = splitDottedPath('deploy.volumeSnapshotController')
/** Settings that 0.36 rejects, and all later versions accept again. */
const pathsRejectedBy036 = [
  splitDottedPath('sync.toHost.volumeSnapshots'),
  splitDottedPath('sync.toHost.volumeSnapshotContents'),
  splitDottedPath('sync.fromHost.volumeSnapshotClasses'),
  splitDottedPath('rbac.enableVolumeSnapshotRules'),
]
const snapshotSyncPath = splitDottedPath('sync.toHost.volumeSnapshots.enabled')
const snapshotContentSyncPath = splitDottedPath('sync.toHost.volumeSnapshotContents.enabled')

/** Settings for volume snapshots that the chart rejects, or that need each other. */
export const volumeSnapshotRules: readonly Rule[] = [
  {
    id: 'volume-snapshot-keys-removed',
    severity: 'error',
    versions: { from: '0.36' },
    hidesSameSettingFindingsOf: ['chart-refuses'],
    title: 'Volume snapshot settings were removed',
    why: 'The chart stops if any of these settings exists, even with "enabled: false".',
    docs: ['loft-sh/vcluster chart/templates/_validate.tpl@v0.36.1'],
    check({ values, chartMinor }) {
      const removedPaths =
        chartMinor === 36 ? [...pathsRejectedBy036, snapshotControllerPath] : [snapshotControllerPath]
      const presentPaths = removedPaths.filter((path) => getAtPath(values, path) !== undefined)
      if (presentPaths.length === 0) return []
      const names = presentPaths.map((path) => path.join('.')).join(', ')
      const message = t`This version of the chart rejects ${names}, whatever the value.`
      return [
        {
          paths: presentPaths,
          message,
          fix: fix.safe(t`Remove the settings`, ...presentPaths.map(editValue.unset)),
        },
      ]
    },
    examples: {
      bad: [
        { chart: '0.36', overrides: { sync: { toHost: { volumeSnapshots: { enabled: false } } } } },
        { overrides: { deploy: { volumeSnapshotController: { enabled: true } } } },
      ],
      good: [{}, { chart: '0.37', overrides: { sync: { toHost: { volumeSnapshots: { enabled: true } } } } }],
    },
  },
  {
    id: 'volume-snapshot-pair',
    severity: 'error',
    versions: { from: '0.21', to: '0.35' },
    title: 'Incomplete sync of volume snapshots',
    why: 'If only one of them is synced, the control plane exits at startup.',
    docs: ['loft-sh/vcluster pkg/config/validation.go@v0.35.3'],
    check({ values }) {
      const syncsSnapshots = read.isTrue(values, snapshotSyncPath)
      if (syncsSnapshots === read.isTrue(values, snapshotContentSyncPath)) return []
      const message = syncsSnapshots
        ? t`Volume snapshots are synced without their contents, so the control plane will not start.`
        : t`Snapshot contents are synced without their volume snapshots, so the control plane will not start.`
      return [
        {
          paths: [snapshotContentSyncPath, snapshotSyncPath],
          message,
          fix: fix.safe(
            syncsSnapshots ? t`Sync the contents too` : t`Sync neither`,
            editValue.set(snapshotContentSyncPath, syncsSnapshots),
          ),
        },
      ]
    },
    examples: {
      bad: [
        ruleExample.syncToHost({ volumeSnapshots: { enabled: true } }),
        ruleExample.syncToHost({ volumeSnapshotContents: { enabled: true } }),
      ],
      good: [
        ruleExample.syncToHost({
          volumeSnapshots: { enabled: true },
          volumeSnapshotContents: { enabled: true },
        }),
      ],
    },
  },
]
