import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { storeDisplayNames } from '../../../cluster/topology/stores.ts'
import type { JsonObject, Json, Path } from '../../../text/json.ts'
import { read, splitDottedPath, getAtPath } from '../../../text/values/tree.ts'
import { findControlPlaneDataLocation } from './data-volume.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RawFinding, RuleExample, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// These rules check that the control plane has a persistent volume if its backing store needs one, and none
// otherwise.

const persistenceSource = 'loft-sh/vcluster chart/templates/_persistence.tpl@v0.36.1'

/** With `auto`, the chart creates a volume claim exactly if the backing store needs one. */
const automaticClaimEdit = editValue.set(valuePaths.volumeClaimEnabled, 'auto')

export const persistenceRules: readonly Rule[] = [
  {
    id: 'embedded-no-persistence',
    severity: ({ chartMinor }) => (chartMinor === 20 ? 'error' : 'warning'),
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Embedded etcd has no persistent storage',
    why: 'A replaced pod loses its etcd member, which cannot rejoin by itself. In 0.20, the members do not even find each other.',
    docs: [persistenceSource, 'loft-sh/vcluster PR 2158'],
    check: checkEmbeddedEtcdVolume,
    examples: {
      bad: [
        claimExample({ enabled: false, etcd: 'embedded' }),
        ...['0.20', '0.21'].map((chart) => ({
          ...claimExample({ enabled: false, etcd: 'embedded' }),
          chart,
        })),
      ],
      good: [
        claimExample({ enabled: 'auto', etcd: 'embedded' }),
        claimExample({ enabled: false, etcd: 'deploy' }),
      ],
    },
  },
  {
    id: 'kind-explained',
    traits: { isOnlyFact: true },
    severity: 'info',
    hiddenIfSeveralEnabled: 'backing-stores',
    onlyIfSetByUser: [
      splitDottedPath('controlPlane.backingStore'),
      splitDottedPath('controlPlane.statefulSet'),
    ],
    title: 'The volume determines the kind of workload',
    why: 'With its own volume, the control plane is a StatefulSet, otherwise a Deployment. "auto" creates a volume for SQLite and embedded etcd; other stores keep all data outside the pod.',
    docs: [persistenceSource],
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
    traits: { isOnlyFact: true, isPrinted: 'if-written' },
    // For development, storage without a volume can be intended.
    severity: ({ cluster }) => (cluster.intent === 'development' ? 'info' : 'warning'),
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'SQLite has no persistent storage',
    why: 'Every change to the values replaces the pod and leaves an empty virtual cluster. That is fine only for disposable clusters.',
    docs: [persistenceSource],
    check: checkSqliteVolume,
    examples: {
      bad: [claimExample({ enabled: false })],
      good: [{}, claimExample({ enabled: true }), claimExample({ enabled: false, etcd: 'deploy' })],
    },
  },
  {
    id: 'persistence-unneeded',
    // This is only a note for a running cluster, whose StatefulSet cannot drop its volumes, and for custom
    // claims, which the user may need for something else.
    severity: ({ values, runningCluster }) =>
      runningCluster || hasClaimTemplates(values) ? 'info' : 'warning',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Unneeded persistent volumes',
    why: 'With this store, the control plane has no data of its own, but each replica would still wait for its volume at startup.',
    docs: [persistenceSource],
    check: checkUnneededVolume,
    examples: {
      bad: [claimExample({ enabled: true, etcd: 'deploy' })],
      good: [claimExample({ enabled: 'auto', etcd: 'deploy' }), claimExample({ enabled: true }), {}],
    },
  },
  {
    id: 'volumeclaim-enabled-word',
    severity: 'warning',
    title: 'This value disables persistent storage',
    why: 'With any value except "true" and "auto", the data is stored in the pod and lost with it.',
    docs: [persistenceSource],
    check({ values }) {
      const switchValue = getAtPath(values, valuePaths.volumeClaimEnabled)
      const isUnknownWord =
        typeof switchValue === 'string' && !['true', 'false', 'auto', ''].includes(switchValue)
      if (!isUnknownWord) return []
      const message = t`"${switchValue}" is treated as false: only true and auto create a volume.`
      return [
        { paths: [valuePaths.volumeClaimEnabled], message, fix: fix.safe(t`Use auto`, automaticClaimEdit) },
      ]
    },
    examples: {
      bad: [claimExample({ enabled: 'yes' }), claimExample({ enabled: 'on-demand' })],
      good: [
        claimExample({ enabled: 'auto' }),
        claimExample({ enabled: true }),
        claimExample({ enabled: 'false' }),
      ],
    },
  },
]

function checkEmbeddedEtcdVolume(context: RuleContext): readonly RawFinding[] {
  const { topology, values } = context
  if (topology.store !== 'embedded-etcd' || hasClaimTemplates(values)) return []
  const isPersistent = topology.controlPlaneKind === 'StatefulSet' && !isDataInEmptyDir(context)
  if (isPersistent) return []
  const message = t`Embedded etcd has no persistent volume, so its data is lost with its pods.`
  const claimFix = hasUserVolume(context)
    ? buildReplaceUserVolumeFix()
    : fix.safe(t`Use a persistent volume`, automaticClaimEdit)
  return [{ paths: [valuePaths.volumeClaimEnabled], message, fix: claimFix }]
}

function checkSqliteVolume(context: RuleContext): readonly RawFinding[] {
  const { store, controlPlaneKind } = context.topology
  const isSqliteDeployment = store === 'sqlite' && controlPlaneKind === 'Deployment'
  if (!isSqliteDeployment || !isDataInEmptyDir(context)) return []
  const message = t`The SQLite file is stored in the pod: if the pod is replaced, the virtual cluster is empty.`
  // This fix is never a safe fix, because SQLite without a volume can be intended.
  const claimFix = hasUserVolume(context)
    ? buildReplaceUserVolumeFix()
    : fix.toConfirm(t`Use a persistent volume`, automaticClaimEdit)
  return [{ paths: [valuePaths.volumeClaimEnabled], message, fix: claimFix }]
}

/** This fix needs confirmation, because it discards the volume that the user provides. */
function buildReplaceUserVolumeFix(): Fix {
  return fix.toConfirm(t`Use a persistent volume`, automaticClaimEdit, editValue.unset(valuePaths.dataVolume))
}

function checkUnneededVolume({ topology, values, runningCluster }: RuleContext): readonly RawFinding[] {
  const { store, controlPlaneReplicas } = topology
  const needsVolume = store === 'sqlite' || store === 'embedded-etcd'
  if (needsVolume) return []
  const causePaths: Path[] = []
  if (read.switchAsString(values, valuePaths.volumeClaimEnabled) === 'true')
    causePaths.push(valuePaths.volumeClaimEnabled)
  if (hasClaimTemplates(values)) causePaths.push(valuePaths.volumeClaimTemplates)
  if (causePaths.length === 0) return []

  const message =
    controlPlaneReplicas === 1
      ? t`With ${storeDisplayNames[store]}, the volume of the control plane would stay empty.`
      : t`With ${storeDisplayNames[store]}, the ${controlPlaneReplicas} volumes of the control plane would stay empty.`
  if (runningCluster) return [{ paths: causePaths, message }]
  return [{ paths: causePaths, message, fix: buildRemoveVolumeFix(values) }]
}

function buildRemoveVolumeFix(values: JsonObject): Fix {
  const edits = [automaticClaimEdit]
  for (const key of ['size', 'storageClass', 'retentionPolicy']) {
    edits.push(editValue.unset([...valuePaths.volumeClaim, key]))
  }
  if (hasClaimTemplates(values)) edits.push(editValue.unset(valuePaths.volumeClaimTemplates))
  return fix.toConfirm(t`Use no volume`, ...edits)
}

function describeWorkloadKind(context: RuleContext): string {
  const { controlPlaneKind, store, dataVolumeKind } = context.topology
  const storeName = storeDisplayNames[store]
  if (dataVolumeKind === 'claim') {
    return t`With ${storeName}, the control plane is a ${controlPlaneKind} with its own volume.`
  }
  if (hasUserVolume(context) && !isDataInEmptyDir(context)) {
    return t`With ${storeName}, the control plane is a ${controlPlaneKind} with a volume that you provide.`
  }
  return t`With ${storeName}, the control plane is a ${controlPlaneKind} without a persistent volume.`
}

/**
 * Checks whether the control plane uses the volume in the setting `dataVolume`, instead of the chart's claim.
 */
function hasUserVolume({ topology }: RuleContext): boolean {
  return topology.dataVolumeKind === 'volume'
}

/** The emptyDir may be the chart's fallback, or a volume that the user provides. */
function isDataInEmptyDir(context: RuleContext): boolean {
  return findControlPlaneDataLocation(context)?.kind === 'emptyDir'
}

function hasClaimTemplates(values: JsonObject): boolean {
  return read.list(values, valuePaths.volumeClaimTemplates).length > 0
}

/** Builds an example that sets `volumeClaim.enabled`. Without `etcd`, its backing store is SQLite. */
function claimExample({ enabled, etcd }: { enabled: Json; etcd?: 'deploy' | 'embedded' }): RuleExample {
  const statefulSet = { persistence: { volumeClaim: { enabled } } }
  if (!etcd) return ruleExample.controlPlane({ statefulSet })
  return ruleExample.controlPlane({ backingStore: { etcd: { [etcd]: { enabled: true } } }, statefulSet })
}
