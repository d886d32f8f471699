import { toGoString } from '../../../text/go/print.ts'
import type { TemplateCondition, PolicyRulesBuilder } from '../context.ts'
import { buildPolicyRule, coreApiGroup, grantRulesWhen } from './rbac.ts'
import { whenTruthy, whenAny } from './conditions.ts'

// The RBAC rules that the chart renders for volume snapshots, ported from its templates to TypeScript.

// templates/_rbac.tpl, vcluster.enableVolumeSnapshotRules

const hasPrivateNodes = whenTruthy('privateNodes.enabled')

/**
 * Checks whether the snapshot rules are granted even if nothing is synced. By default they are, unless the
 * nodes are private.
 */
export const needsVolumeSnapshotRules: TemplateCondition = (context) => {
  const enabled = toGoString(context.getValue('rbac.enableVolumeSnapshotRules.enabled'))
  return enabled === 'true' || (enabled === 'auto' && !hasPrivateNodes(context))
}

// templates/_rbac.tpl, role.yaml and clusterrole.yaml

const snapshotApiGroup = 'snapshot.storage.k8s.io'
const editVerbs = ['create', 'delete', 'patch', 'update', 'get', 'list']
const syncsSnapshots = whenTruthy('sync.toHost.volumeSnapshots.enabled')

/** These two resources are cluster-scoped, so syncing them needs a ClusterRole. */
export const syncsSnapshotContents = whenTruthy('sync.toHost.volumeSnapshotContents.enabled')
export const syncsSnapshotClasses = whenTruthy('sync.fromHost.volumeSnapshotClasses.enabled')

const grantWatch = (isSynced: TemplateCondition, resource: string): PolicyRulesBuilder =>
  grantRulesWhen(isSynced, buildPolicyRule(snapshotApiGroup, [resource], ['watch']))
const grantAccess = (
  isSynced: TemplateCondition,
  resource: string,
  verbs: readonly string[],
): PolicyRulesBuilder =>
  grantRulesWhen(
    whenAny(isSynced, needsVolumeSnapshotRules),
    buildPolicyRule(snapshotApiGroup, [resource], verbs),
  )

/** The rules of the Role, in their order. */
export const snapshotRoleRules = {
  volumeSnapshots: grantAccess(syncsSnapshots, 'volumesnapshots', editVerbs),
  volumeSnapshotsWatch: grantWatch(syncsSnapshots, 'volumesnapshots'),
}

/** The rules of the ClusterRole, in their order. */
export const snapshotClusterRoleRules = {
  snapshotClasses: grantAccess(syncsSnapshotClasses, 'volumesnapshotclasses', ['get', 'list']),
  snapshotClassesWatch: grantWatch(syncsSnapshotClasses, 'volumesnapshotclasses'),
  snapshotContents: grantAccess(syncsSnapshotContents, 'volumesnapshotcontents', editVerbs),
  snapshotContentsWatch: grantWatch(syncsSnapshotContents, 'volumesnapshotcontents'),
}

/** The control plane may read persistent volumes if it syncs them or takes snapshots of them. */
export const readPersistentVolumesRules = grantRulesWhen(
  whenAny(whenTruthy('sync.toHost.persistentVolumes.enabled'), needsVolumeSnapshotRules),
  buildPolicyRule(coreApiGroup, ['persistentvolumes'], ['get', 'list']),
)
