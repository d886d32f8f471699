import { t } from '../../../i18n/index.ts'
import type { Severity } from '../topology/severity.ts'
import type { RemedyStepId } from './remedy-steps.ts'

// The table of everything that a change of values or version can do to a running virtual cluster, with the
// text shown for each. The IDs of groups and effects appear in the JSON output, so they cannot be renamed.

/**
 * The groups of effects, from worst to harmless:
 * - `take-back`: the change is accepted, but causes damage, so the user should revert it.
 * - `refused`: Helm, Kubernetes or the control plane rejects the change.
 * - `restarts`: pods restart.
 * - `at-once`: the change applies without a restart.
 */
export const effectGroups = ['take-back', 'refused', 'restarts', 'at-once'] as const
export type EffectGroup = (typeof effectGroups)[number]

interface EffectKind {
  readonly severity: Severity
  /** What happens, in one short sentence. */
  readonly summary: () => string
  /** The IDs of the steps that the user must take because of this effect. */
  readonly steps: readonly RemedyStepId[]
}

const defineKindWithSeverity =
  (severity: Severity) =>
  (summary: () => string, ...steps: readonly RemedyStepId[]): EffectKind => ({ severity, summary, steps })

// Each of these functions defines an effect. It takes the summary, and then the IDs of the steps.
const error = defineKindWithSeverity('error')
const warning = defineKindWithSeverity('warning')
const info = defineKindWithSeverity('info')

/**
 * Every possible effect by its ID, the worst first. The code that detects an effect may override its severity
 * and steps.
 *
 * Some endings of IDs recur: `-fixed` is a setting that cannot change after the installation, `-unchecked` a
 * harmful change that vCluster does not reject, `-back` a downgrade, and `-away` a short outage.
 */
const kindsByGroup = {
  'take-back': {
    'release-replaced': error(() => t`A release with another identity is a new installation.`, 'keep-value'),
    'namespace-pruned': error(
      () =>
        t`The Namespace leaves Git, so pruning deletes it with all volume claims. Keep it, or first commit the annotation kustomize.toolkit.fluxcd.io/prune: disabled on it (for Argo CD, the sync option Prune=false).`,
    ),
    'claim-pruned': error(
      () =>
        t`The volume claim with the data leaves Git, so pruning deletes it once its pod stops. Keep it, or first commit the annotation kustomize.toolkit.fluxcd.io/prune: disabled on it (for Argo CD, the sync option Prune=false).`,
    ),
    'release-uninstalled': error(() => t`Helmfile uninstalls the release, which deletes all workloads.`),
    'owner-changed': error(
      () =>
        t`The old Kustomization prunes, so Flux may uninstall the release, which deletes all workloads and their volume claims. Set prune: false on it in an earlier commit.`,
    ),
    'chart-renamed': error(
      () =>
        t`Flux uninstalls a release when the name of its chart changes, which deletes all workloads. Set spec.upgrade.chartNameChangeStrategy to InPlaceUpdate, which needs helm-controller 1.6.`,
    ),
    'host-changed': error(
      () =>
        t`This selects the host cluster. On another host cluster, a new, empty virtual cluster is installed, and the old one keeps running unmanaged.`,
    ),
    'values-preserved': error(
      () =>
        t`With preserveValues, removed settings stay in effect. Set them to the values that you want, or remove preserveValues.`,
    ),
    'values-not-reset': error(
      () => t`Terraform keeps the removed settings in effect. Set reset_values = true.`,
    ),
    'write-only-dropped': error(
      () =>
        t`Terraform drops the values of set_wo in any update that does not raise set_wo_revision. Raise it in this change.`,
    ),
    'variables-replaced': error(
      () =>
        t`postBuild replaces variables that are not meant for Flux with nothing, or fails since kustomize-controller 1.9. Add the annotation kustomize.toolkit.fluxcd.io/substitute: disabled to the object with the values.`,
    ),
    'claim-removed': error(
      () => t`The volume claim with the data leaves the release, so Helm deletes it.`,
      'keep-value',
    ),
    'tenant-emptied': error(() => t`The store starts empty, and all workloads are deleted.`, 'keep-value'),
    'tenant-scrambled': error(() => t`The store starts empty, and old objects come back.`, 'keep-value'),
    'store-unchecked': error(
      () => t`vCluster accepts a different store, but does not migrate the data.`,
      'keep-value',
    ),
    'store-perhaps-unchecked': error(
      () => t`Rejected if vCluster was installed before 0.33. Otherwise, the store starts empty.`,
      'keep-value',
    ),
    'store-copy-unsupported': error(
      () => t`This migration is not supported. Try it on a copy first.`,
      'try-on-a-copy',
    ),
    'other-place': error(() => t`The store address changes. Migrate the data first.`, 'move-data-first'),
    'etcd-prefix-changed': error(
      () =>
        t`With another --etcd-prefix, the API server finds none of its objects, and the syncer deletes their pods and volume claims.`,
      'keep-value',
    ),
    'etcd-servers-changed': error(
      () =>
        t`With other --etcd-servers, the API server may read another store. If that is empty, all workloads are deleted.`,
      'keep-value',
    ),
    'encryption-removed': error(
      () =>
        t`Without its encryption configuration, the API server cannot read encrypted Secrets. Keep it until all objects are decrypted.`,
      'keep-value',
    ),
    'distro-unchecked': error(() => t`Not supported, but vCluster does not reject it.`, 'keep-value'),
    'kubernetes-back': error(
      () => t`Kubernetes cannot be downgraded: the older version may not read the data.`,
      'keep-kubernetes',
    ),
    'etcd-back': error(() => t`An older etcd cannot read the data.`, 'keep-etcd'),
    'etcd-skips': error(
      () => t`etcd may not start if it skips a version: upgrade it one minor version at a time.`,
      'keep-etcd',
    ),
    'etcd-second-cluster': error(() => t`The new members form a second, empty cluster.`, 'keep-value'),
    'etcd-members-never-join': error(
      () => t`The new members do not join, and the update hangs.`,
      'keep-value',
    ),
    'etcd-quorum-lost': error(() => t`etcd loses its quorum, and the API becomes unavailable.`, 'keep-value'),
    'etcd-dead-voters': error(
      () => t`Removed members still count towards the quorum: one more failure stops etcd.`,
      'keep-value',
    ),
    'stores-split': error(() => t`Each replica gets its own store.`, 'one-replica'),
    'service-removed': error(() => t`The control plane stops, and synced objects are deleted.`, 'keep-value'),
    'account-removed': error(
      () => t`Without its service account, the control plane gets no new pods.`,
      'keep-value',
    ),
    'host-rejects-pods': error(
      () => t`The host cluster rejects the new pods, although Helm reports success.`,
    ),
    'host-rejects-addition': error(() => t`The host cluster rejects what this change adds.`),
    'service-redirected': error(() => t`The Service no longer leads to the control plane.`, 'keep-value'),
    'service-range-changed': error(
      () => t`Existing Services keep their addresses; new ones use the new range.`,
      'keep-value',
    ),
    'namespaces-fixed': error(
      () => t`Fixed at installation, but only the vCluster CLI rejects a change.`,
      'keep-value',
    ),
    'vpn-fixed': error(
      () => t`Fixed at installation, but only the vCluster CLI rejects a change.`,
      'keep-value',
    ),
    'node-mode-fixed': error(() => t`Fixed at installation, but a change is not rejected.`, 'keep-value'),
    'way-fixed': error(() => t`A virtual cluster that runs as pods cannot become Standalone.`, 'keep-value'),
    'machines-fixed': error(() => t`Fixed at installation, but a change is not rejected.`, 'keep-value'),
    'failure-uninstalls': warning(
      () =>
        t`If an upgrade fails or times out, Flux uninstalls the release, which deletes all workloads. Remove strategy: uninstall in an earlier commit.`,
    ),
    'workers-deleted': warning(
      () => t`Workers that leave the file are deleted, with their volumes.`,
      'snapshot',
    ),
    'nodes-deleted': warning(
      () => t`Nodes without these labels leave the virtual cluster, and the pods on them are deleted.`,
    ),
    'charts-uninstalled': warning(
      () => t`A chart that leaves the list, or gets another release name or namespace, is uninstalled.`,
      'snapshot',
    ),
    'manifests-deleted': warning(
      () => t`Objects that leave the manifests, or get another name or API version, are deleted.`,
      'snapshot',
    ),
  },
  refused: {
    'chart-refuses': error(() => t`Helm rejects the new values.`, 'fix-values'),
    'chart-not-rendered': error(
      () => t`The wizard cannot render the new values, so the effects are unknown.`,
      'fix-values',
    ),
    'value-invalid': error(() => t`This value has an error that must be fixed first.`, 'fix-values'),
    'store-refused': error(() => t`The control plane rejects a different store and exits.`, 'keep-value'),
    'distro-refused': error(
      () => t`The control plane rejects a different distribution and exits.`,
      'keep-value',
    ),
    'replicas-refused': error(
      () => t`SQLite allows only one replica: the pods exit at startup.`,
      'one-replica',
    ),
    'claims-grow-by-hand': error(
      () => t`This change needs manual steps.`,
      'expand-claims',
      'orphan-statefulset',
      'upgrade',
    ),
    'pod-management-fixed': error(() => t`This change needs manual steps.`, 'orphan-statefulset', 'upgrade'),
    'cluster-ip-fixed': error(
      () => t`This change needs manual steps, and the Service gets a new address.`,
      'orphan-service',
      'upgrade',
    ),
    'load-balancer-class-fixed': error(
      () => t`This change needs manual steps, and the Service gets a new address.`,
      'orphan-service',
      'upgrade',
    ),
    'claims-never-shrink': error(() => t`Volumes cannot shrink.`, 'keep-value'),
    'claim-class-fixed': error(
      () =>
        t`The storage class of a volume cannot be changed. To move the data, restore a backup in a second virtual cluster with the new class, and move the volumes of workloads there.`,
      'keep-value',
    ),
    'claims-renamed': error(() => t`The data is on a volume that would no longer be used.`, 'keep-value'),
    'field-fixed': error(() => t`Cannot be changed on a running cluster.`, 'keep-value'),
    'two-control-planes': error(
      () => t`If the upgrade fails halfway, the old and the new control plane both keep running.`,
      'finish-or-roll-back',
    ),
    'half-applied': warning(
      () => t`Helm still applies the other changes: finish the upgrade, or roll back.`,
      'finish-or-roll-back',
    ),
  },
  restarts: {
    'api-down': error(() => t`The new pods do not start, and the API is unavailable.`, 'roll-back'),
    'etcd-too-old-for-36': error(
      () => t`etcd 3.6 requires an upgrade to the latest 3.5 release first.`,
      'newest-etcd-35-first',
    ),
    'rollout-stuck': warning(
      () => t`The new pods exit at startup. An old pod still serves the API.`,
      'roll-back',
    ),
    'quota-blocks-rollout': warning(
      () =>
        t`The new control-plane pod does not fit into the quota beside the old one, so it is never created, although Helm reports success. Raise this quota.`,
    ),
    'quota-may-block-restart': warning(
      () =>
        t`If the workloads already use up the quota, the control plane gets no new pod, although Helm reports success. Their use is not checked.`,
    ),
    'data-left-on-node': warning(
      () =>
        t`The data is in a hostPath. If the new pod starts on another node, the store is empty and all workloads are deleted.`,
      'check-data-node',
    ),
    'volume-in-use': warning(
      () => t`An upgrade starts the new pod while the old one still uses the volume.`,
      'stop-first',
    ),
    'api-away': warning(() => t`The API is unavailable for 20 seconds to 2 minutes.`, 'choose-the-time'),
    'service-restarts': warning(() => t`The API is unavailable while the service restarts.`),
    'services-restart': info(() => t`The machines restart one at a time. Each serves no requests meanwhile.`),
    'container-replaced': warning(() => t`The control-plane container is replaced, and gets another port.`),
    'local-volumes-lost': warning(
      () => t`Inferred, not tested: local volumes on the control-plane container are lost.`,
    ),
    'etcd-away': warning(
      () => t`etcd has fewer than 3 members: the API is unavailable for 10 to 30 seconds.`,
      'choose-the-time',
    ),
    'etcd-perhaps-away': warning(
      () =>
        t`etcd may restart, and has fewer than 3 members: the API may be unavailable for 10 to 30 seconds.`,
      'choose-the-time',
    ),
    'workload-replaced': warning(
      () => t`Helm creates the new workload, then deletes the old one.`,
      'choose-the-time',
    ),
    'tenant-pods-recreated': warning(() => t`All workload pods are recreated.`),
    'classes-deleted': warning(
      () =>
        t`Classes of this kind in the virtual cluster are deleted, unless they are synced from the host cluster.`,
    ),
    'services-deleted': warning(
      () => t`Services that are no longer replicated are deleted in the virtual cluster.`,
    ),
    'distro-converted': warning(
      () => t`k3s is converted to k8s. This cannot be undone.`,
      'snapshot',
      'upgrade',
    ),
    'distro-converted-late': warning(
      () => t`k3s is converted to k8s, which is supported only before 0.33.`,
      'convert-before-033',
    ),
    'kubeconfigs-invalid': warning(
      () =>
        t`Saved kubeconfigs and service account tokens stop working, because no data volume keeps the certificates of k3s. Replace them after the conversion.`,
    ),
    'store-copied': warning(
      () => t`Embedded etcd copies the data, which takes 1 to 5 minutes.`,
      'snapshot-etcd',
      'upgrade',
      'check-copied',
      'drop-flag',
      'delete-old-claims',
    ),
    'minors-skipped': warning(() => t`Only upgrades by one minor version are tested.`, 'one-minor-at-a-time'),
    'upgrade-not-checked': warning(() => t`Only the effects that follow from the manifests are checked.`),
    'value-not-checked': warning(
      () => t`The effect is not checked: it depends on a value that another tool fills in.`,
    ),
    'setting-dropped': warning(() => t`A version on the way lacks a setting, so its feature is off there.`),
    'patch-first': info(() => t`etcd gets a late 3.5 release first, which 3.6 requires.`),
    'etcd-minor': info(
      () =>
        t`etcd goes from 3.5 to 3.6, as vCluster's manual describes. etcd itself recommends 3.5.26 first.`,
    ),
    'nodes-upgraded': warning(
      () => t`vCluster then upgrades the private nodes one at a time, and pods on them may restart.`,
      'check-nodes',
    ),
    'nodes-stay': warning(
      () => t`The private nodes keep their Kubernetes version: upgrade each with vcluster node upgrade.`,
      'check-nodes',
    ),
    'kubernetes-skips': warning(() => t`Kubernetes skips a minor version.`, 'keep-kubernetes'),
    'kubernetes-minor': info(() => t`Kubernetes is upgraded by one minor version.`),
    downgrade: warning(() => t`vCluster does not support downgrades. Take a snapshot first.`, 'snapshot'),
    // This text does not promise that the API stays available, because that also depends on etcd. The
    // headline of the whole change (`headline.ts`) considers both the control plane and etcd.
    rolling: info(
      () =>
        t`The control-plane pods restart one at a time. New workload pods wait until there is a new leader.`,
    ),
    'etcd-rolling': info(() => t`The etcd members restart one at a time, and keep their quorum.`),
    'etcd-perhaps-rolling': info(() => t`The etcd members may restart one at a time, and keep their quorum.`),
    'two-syncers': info(() => t`Two pods run the syncer for a moment.`),
    'dns-moves': warning(() => t`DNS is unavailable until the control plane responds.`),
    'dns-restarts': info(() => t`CoreDNS restarts.`),
    'restart-needed': warning(
      () =>
        t`This chart does not restart the control plane. Restart it yourself, so that it reads the new values.`,
    ),
    'domain-changed': warning(
      () => t`Running pods keep the old domain until you restart them.`,
      'recreate-tenant-pods',
    ),
    'placement-changed': warning(
      () => t`A pod stays Pending if the new rules exclude the node or zone of its volume.`,
      'check-zones',
    ),
    'files-of-another-user': warning(
      () => t`The new user usually cannot read or write the existing files.`,
      'set-fsgroup',
    ),
    'fsgroup-ignored': warning(
      () => t`The pod may not start again as the new user, because hostPath volumes ignore fsGroup.`,
      'check-volume-type',
    ),
    'policies-enforced': warning(() => t`Network policies take effect at once, for running pods too.`),
    'pods-not-synced': warning(
      () => t`Running pods that break the standard keep running, but their status is no longer synced.`,
    ),
    'claims-pending': warning(
      () => t`New claims that name a storage class of the host cluster stay Pending.`,
    ),
    'claims-not-synced': warning(
      () =>
        t`Claims of other storage classes are no longer synced: new ones stay Pending, and existing ones cannot grow.`,
    ),
    'metrics-removed': warning(
      () => t`The metrics API is removed: kubectl top and autoscaling on CPU or memory stop.`,
    ),
    'not-documented': warning(
      () => t`The effect on existing objects is unknown: vCluster does not document it.`,
    ),
    'fsgroup-not-checked': info(
      () =>
        t`The new user can use the existing files only if the volume applies fsGroup. That is not checked.`,
    ),
    'new-pods-only': info(() => t`Running pods stay as they are. Only new pods are affected.`),
    paused: warning(() => t`With 0 replicas, the API is unavailable. Workloads keep running.`),
    resumed: info(() => t`The control plane starts again.`),
    'members-join': info(() => t`The new etcd members join automatically.`),
    'members-leave': info(() => t`Removed etcd members leave automatically.`),
  },
  'at-once': {
    'address-lost': warning(() => t`The load balancer and its address are deleted.`),
    'headless-kept': warning(
      () => t`The Service gets no address until it is recreated.`,
      'orphan-service',
      'upgrade',
    ),
    'workers-unchanged': warning(
      () => t`An existing worker ignores this. Remove it, upgrade, then add it again.`,
    ),
    'copies-left-on-host': warning(
      () => t`Copies remain on the host cluster: delete them manually.`,
      'delete-copies',
    ),
    'imports-left-in-tenant': info(
      () => t`Objects synced from the host cluster remain in the virtual cluster.`,
    ),
    'dns-left': info(() => t`CoreDNS keeps running until you delete it.`),
    'no-restart': info(() => t`Nothing restarts.`),
  },
} as const satisfies Record<EffectGroup, Record<string, EffectKind>>

/** The ID of any effect in the table above, such as `api-down`. */
export type EffectId = { [G in EffectGroup]: keyof (typeof kindsByGroup)[G] }[EffectGroup]

type GroupedEffectKind = EffectKind & { readonly group: EffectGroup }

/** All effects by their ID, each with its group, in the same order as above. */
export const effectKinds = Object.fromEntries(
  effectGroups.flatMap((group) =>
    Object.entries<EffectKind>(kindsByGroup[group]).map(([id, kind]) => [id, { ...kind, group }]),
  ),
) as Readonly<Record<EffectId, GroupedEffectKind>>
