import type { EffectId } from '../../../cluster/changes/effect-kinds.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { rateChangeEffects, reportChangeEffects } from './effect-findings.ts'
import {
  storeSetting,
  statefulSetSetting,
  deployedEtcd,
  embeddedEtcd,
  upgradeExample,
  etcdWithMembers,
  databaseOnHost,
} from './upgrade-examples.ts'

// These rules warn about changes to a virtual cluster that is already running. Other code compares the
// running values with the new ones and lists the "effects" of the change, such as `service-removed`. Each
// rule here only names the effects that it reports, and supplies the texts.
//
// The IDs of effects are published, so they keep their terse names. Some endings recur:
// - `-fixed`: the setting cannot change after the installation.
// - `-refused` and `-unchecked`: vCluster rejects the change, or accepts it although it does harm.
// - `-back` and `-skips`: a downgrade, or an upgrade that skips a minor version.

/** The definition of a rule that reports certain effects of a change. */
interface EffectRule extends Omit<Rule, 'severity' | 'check' | 'examples'> {
  readonly effects: readonly EffectId[]
  readonly badExamples: readonly RuleExample[]
}

const vclusterRepository = 'loft-sh/vcluster'
const statefulSetValidationSource =
  'kubernetes/kubernetes pkg/apis/apps/validation/validation.go (ValidateStatefulSetUpdate)'
const cliSource = `${vclusterRepository} pkg/cli/create_helm.go@v0.36.1`

const effectRules: readonly EffectRule[] = [
  {
    id: 'store-change',
    isSkippedIfPlatformChoosesStore: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['store-refused', 'store-unchecked', 'store-perhaps-unchecked', 'store-copy-unsupported'],
    // `ha-sqlite-replicas` reports several replicas with SQLite. After a forbidden change to SQLite, that
    // would only distract: the change must be reverted anyway.
    hidesAllFindingsOf: ['ha-sqlite-replicas'],
    title: 'The store of a running cluster cannot be changed',
    why: 'Virtual clusters installed before 0.33 reject another store and exit. Later ones start empty, which deletes all workloads.',
    docs: [
      `${vclusterRepository} config/config.go@v0.36.1 (ValidateStoreChanges)`,
      `${vclusterRepository} pkg/setup/config/config.go@v0.36.1`,
    ],
    badExamples: [
      upgradeExample({ before: embeddedEtcd, after: deployedEtcd, runningChart: '0.32' }),
      upgradeExample({ after: deployedEtcd, runningChart: '0.24' }),
      upgradeExample({ after: embeddedEtcd }),
    ],
  },
  {
    id: 'store-change-empty',
    isSkippedIfPlatformChoosesStore: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: [
      'claim-removed',
      'tenant-emptied', // The store starts empty, and all workloads are deleted.
      'tenant-scrambled', // The store starts empty, and old objects come back.
    ],
    // `ha-sqlite-replicas` is hidden for the same reason as above. `store-change` is hidden because this rule
    // reports the same change, and also names the damage.
    hidesAllFindingsOf: ['ha-sqlite-replicas', 'store-change'],
    title: 'The store would start empty',
    why: 'The syncer then deletes all pods, volumes, Services and Secrets on the host cluster that the new store does not contain. If the reclaim policy is Delete, their data is lost, and going back to the old store does not restore it.',
    docs: [
      `${vclusterRepository} pkg/syncer/syncer.go@v0.36.1`,
      `${vclusterRepository} pkg/util/translate/translate.go@v0.36.1`,
    ],
    badExamples: [
      upgradeExample({ after: deployedEtcd }),
      upgradeExample({ before: deployedEtcd, after: embeddedEtcd }),
      upgradeExample({ after: { [`${statefulSetSetting}.persistence.volumeClaim.enabled`]: false } }),
    ],
  },
  {
    id: 'other-place',
    alsoInDeploymentModes: ['standalone', 'docker'],
    // The "other place" is another address of the external database or etcd.
    effects: ['other-place'],
    title: 'The store address would change',
    why: 'If the new database or etcd is empty, the syncer deletes all workloads. Migrate the data first.',
    docs: [`${vclusterRepository} config/config.go@v0.36.1 (ValidateStoreChanges)`],
    badExamples: [upgradeExample({ before: databaseOnHost('db'), after: databaseOnHost('other') })],
  },
  {
    id: 'store-flag-change',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['etcd-prefix-changed', 'etcd-servers-changed', 'encryption-removed'],
    title: 'A flag would cut the API server off from its data',
    why: 'Changing --etcd-prefix or --etcd-servers moves no data, and removing the encryption configuration decrypts none.',
    docs: ['kubernetes/website content/en/docs/tasks/administer-cluster/decrypt-data.md'],
    badExamples: [
      upgradeExample({ after: { 'controlPlane.distro.k8s.apiServer.extraArgs': ['--etcd-prefix=/shop'] } }),
    ],
  },
  {
    id: 'distro-change',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['distro-refused', 'distro-unchecked'],
    title: 'The distribution of a running cluster cannot be changed',
    why: 'The only supported change is from k3s to k8s, with 0.25 to 0.32, and it cannot be undone. Charts up to 0.32 reject any other change at startup; later ones allow it, but the data is incompatible.',
    docs: [
      `${vclusterRepository} config/config.go@v0.24.2 (ValidateDistroChanges)`,
      'loft-sh/vcluster-docs manage/upgrade/distro-migration.mdx',
    ],
    badExamples: [
      upgradeExample({ before: { 'controlPlane.distro.k3s.enabled': true }, runningChart: '0.24' }),
    ],
  },
  {
    id: 'claim-immutable',
    effects: ['claims-grow-by-hand', 'claims-never-shrink', 'claim-class-fixed', 'claims-renamed'],
    title: 'Helm cannot change existing volumes',
    why: 'The upgrade would fail halfway. You can expand a volume manually, but not shrink it, remove it or change its class: your data is on the existing volume, so keep the value.',
    docs: [statefulSetValidationSource],
    badExamples: [
      upgradeExample({ after: { [`${statefulSetSetting}.persistence.volumeClaim.size`]: '20Gi' } }),
      upgradeExample({ before: { [`${statefulSetSetting}.persistence.volumeClaim.size`]: '20Gi' } }),
      upgradeExample({
        before: deployedEtcd,
        after: {
          ...deployedEtcd,
          [`${storeSetting}.etcd.deploy.statefulSet.persistence.volumeClaim.enabled`]: false,
        },
      }),
    ],
  },
  {
    id: 'podmanagement-immutable',
    effects: ['pod-management-fixed', 'field-fixed'],
    title: 'This field cannot be changed on a running cluster',
    why: 'The upgrade would fail halfway. If you delete the StatefulSet with --cascade=orphan first, its pods keep running and the upgrade succeeds.',
    docs: [statefulSetValidationSource],
    badExamples: [
      upgradeExample({ after: { [`${statefulSetSetting}.scheduling.podManagementPolicy`]: 'OrderedReady' } }),
    ],
  },
  {
    id: 'cluster-ip-fixed',
    effects: ['cluster-ip-fixed', 'load-balancer-class-fixed'],
    title: 'This Service setting cannot be changed in place',
    why: 'The upgrade would fail halfway. Never delete the Service without --cascade=orphan: all synced objects are deleted with it.',
    docs: [
      'kubernetes/kubernetes pkg/apis/core/validation/validation.go (ValidateServiceUpdate)',
      `${vclusterRepository} pkg/util/translate/translate.go@v0.36.1`,
    ],
    badExamples: [upgradeExample({ after: { 'controlPlane.service.spec.clusterIP': '10.96.7.7' } })],
  },
  {
    id: 'service-removed',
    effects: ['service-removed'],
    hidesSameSettingFindingsOf: ['service-disabled'],
    title: 'All synced objects would be deleted',
    why: 'They are owned by the Service, and the control plane will not start without it.',
    docs: [
      `${vclusterRepository} pkg/util/translate/translate.go@v0.36.1`,
      `${vclusterRepository} issue 493`,
    ],
    badExamples: [upgradeExample({ after: { 'controlPlane.service.enabled': false } })],
  },
  {
    id: 'control-plane-cut-off',
    effects: ['account-removed', 'service-redirected'],
    title: 'The control plane would become unavailable',
    why: 'Kubernetes creates no pods without their service account, and an ExternalName Service leads to another address. Helm accepts both changes.',
    docs: ['kubernetes/website content/en/docs/concepts/services-networking/service.md'],
    badExamples: [
      upgradeExample({ after: { 'controlPlane.advanced.serviceAccount.enabled': false } }),
      upgradeExample({
        after: {
          'controlPlane.service.spec.type': 'ExternalName',
          'controlPlane.service.spec.externalName': 'a.example.com',
        },
      }),
    ],
  },
  {
    id: 'namespace-rejects-change',
    effects: ['host-rejects-pods', 'host-rejects-addition'],
    title: 'The limits of the namespace block this change',
    why: 'A LimitRange, quota or Pod Security level applies whenever a pod or volume is created, also if the pod only replaces a running one.',
    docs: ['https://kubernetes.io/docs/concepts/policy/limit-range/'],
    badExamples: [
      {
        ...upgradeExample({ after: { 'controlPlane.statefulSet.resources.limits.memory': '8Gi' } }),
        host: {
          limitRanges: [
            {
              namespace: 'vcluster-my-vcluster',
              name: 'team',
              limits: [{ type: 'Container', max: { memory: '4Gi' } }],
            },
          ],
        },
      },
    ],
  },
  {
    id: 'address-lost',
    effects: ['address-lost'],
    title: 'The API would lose its external address',
    why: 'Kubeconfigs that use this address stop working.',
    docs: ['kubernetes/website content/en/docs/concepts/services-networking/service.md'],
    badExamples: [upgradeExample({ before: { 'controlPlane.service.spec.type': 'LoadBalancer' } })],
  },
  {
    id: 'etcd-replicas-changed',
    effects: ['etcd-second-cluster', 'etcd-members-never-join', 'etcd-quorum-lost', 'etcd-dead-voters'],
    title: 'The chart cannot resize a running etcd cluster',
    why: 'The chart changes the number of pods, not the membership. New pods form a second cluster or wait forever; removed ones still count towards the quorum.',
    docs: [`${vclusterRepository} chart/templates/etcd-statefulset.yaml@v0.36.1`],
    badExamples: [
      upgradeExample({ before: etcdWithMembers(1), after: etcdWithMembers(3) }),
      upgradeExample({ before: etcdWithMembers(3), after: etcdWithMembers(5) }),
      upgradeExample({ before: etcdWithMembers(3), after: etcdWithMembers(1) }),
    ],
  },
  {
    id: 'etcd-downgrade',
    effects: ['etcd-back', 'etcd-skips'],
    title: 'etcd cannot be downgraded or skip a minor version',
    why: 'etcd reads only the data of its own and the previous minor version. A downgrade must be enabled in etcd first.',
    docs: ['etcd-io/website content/en/docs/v3.6/downgrades/downgrade_3_6.md'],
    badExamples: [
      upgradeExample({ before: deployedEtcd, after: deployedEtcd, runningChart: '0.29', newChart: '0.28' }),
    ],
  },
  {
    id: 'etcd-upgrade-36',
    effects: ['etcd-too-old-for-36'],
    title: 'etcd needs an intermediate upgrade before 3.6',
    why: 'Earlier 3.5 releases may still list removed members, and 3.6 then does not start. etcd requires 3.5.26 or later first; the latest in a chart is 3.5.25.',
    docs: [
      'etcd-io/website content/en/docs/v3.6/upgrades/upgrade_3_6.md',
      'loft-sh/vcluster-docs _fragments/safely-upgrade-etcd.mdx',
    ],
    badExamples: [
      upgradeExample({ before: deployedEtcd, after: deployedEtcd, runningChart: '0.28', newChart: '0.29' }),
      upgradeExample({ before: embeddedEtcd, after: embeddedEtcd, runningChart: '0.24', newChart: '0.30' }),
    ],
  },
  {
    id: 'k8s-version-downgrade',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['kubernetes-back', 'kubernetes-skips'],
    title: 'Kubernetes cannot be downgraded or skip a minor version',
    why: 'The API server may not be able to read data that another minor version has stored.',
    docs: ['kubernetes/website content/en/releases/version-skew-policy.md'],
    badExamples: [
      upgradeExample({ runningChart: '0.35', newChart: '0.34' }),
      upgradeExample({ runningChart: '0.29', newChart: '0.32' }),
    ],
  },
  {
    id: 'version-skip-minor',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['minors-skipped'],
    title: 'This upgrade skips minor versions',
    why: 'Only upgrades by one minor version are tested.',
    docs: ['loft-sh/vcluster-docs version-0.36.0/manage/upgrade/upgrade-version.mdx@0f45a068f4c6'],
    badExamples: [upgradeExample({ runningChart: '0.24', newChart: '0.36' })],
  },
  {
    id: 'private-nodes-vpn-change',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: [
      'vpn-fixed',
      'node-mode-fixed', // Private nodes are turned on or off.
      'way-fixed', // A virtual cluster that runs as pods would become Standalone.
      'machines-fixed', // A setting changes that Standalone accepts only at installation.
    ],
    title: 'The node type of a running cluster cannot be changed',
    why: 'Private nodes and their VPN are set up at installation. Only "vcluster create --upgrade" rejects a change of the VPN; Helm, Argo CD, Flux and Terraform accept any change.',
    docs: [cliSource, `${vclusterRepository} config/config.go@v0.30.5 (ValidateVPNChanges)`],
    badExamples: [
      upgradeExample({ after: { 'privateNodes.enabled': true } }),
      upgradeExample({
        before: { 'privateNodes.enabled': true },
        after: { 'privateNodes.enabled': true, 'privateNodes.vpn.enabled': true },
      }),
    ],
  },
  {
    id: 'namespaces-fixed',
    effects: ['namespaces-fixed'],
    title: 'Namespace sync of a running cluster cannot be changed',
    why: 'It is fixed at installation. Only "vcluster create --upgrade" rejects a change; Helm, Argo CD, Flux and Terraform accept it.',
    docs: [cliSource],
    badExamples: [
      upgradeExample({
        after: {
          'sync.toHost.namespaces.enabled': true,
          'sync.toHost.namespaces.mappings.byName': { a: 'b' },
        },
      }),
    ],
  },
  {
    id: 'service-range-changed',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['service-range-changed'],
    title: 'Existing Services keep their addresses',
    why: 'New Services get addresses from the new range, and the API server certificate still contains the first address of the old one.',
    docs: [`${vclusterRepository} pkg/certs@v0.36.1`],
    badExamples: [
      upgradeExample({ before: { serviceCIDR: '10.96.0.0/16' }, after: { serviceCIDR: '10.100.0.0/16' } }),
    ],
  },
  {
    id: 'domain-changed',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['domain-changed'],
    title: 'Tokens and pods keep the old domain',
    why: 'It is part of the issuer of all tokens and of the DNS search list of all pods, so both must be recreated.',
    docs: [`${vclusterRepository} pkg/k8s/k8s.go@v0.36.1`],
    badExamples: [upgradeExample({ after: { 'networking.advanced.clusterDomain': 'team.local' } })],
  },
  {
    id: 'copies-left-on-host',
    effects: ['copies-left-on-host'],
    title: 'Synced objects remain on the host cluster',
    why: 'vCluster does not delete them when their sync is disabled: an Ingress keeps serving traffic.',
    docs: [`${vclusterRepository} pkg/setup/cleanup.go@v0.36.1`],
    badExamples: [upgradeExample({ before: { 'sync.toHost.ingresses.enabled': true } })],
  },
  {
    id: 'kind-flip',
    effects: ['workload-replaced'],
    title: 'Helm replaces the whole workload',
    why: 'It creates the pods of the new kind before it deletes the old ones, so both run for a moment. The old volume remains, unless its retention policy is Delete.',
    docs: [`${vclusterRepository} chart/templates/_persistence.tpl@v0.36.1`],
    badExamples: [
      upgradeExample({
        before: deployedEtcd,
        after: {
          ...deployedEtcd,
          [`${statefulSetSetting}.persistence.volumeClaim.enabled`]: true,
        },
      }),
    ],
  },
  {
    id: 'placement-changed',
    effects: ['placement-changed'],
    title: 'The pod may be unable to reach its volume',
    why: 'A volume may tie its pod to one node or zone. If a new rule excludes that place, or lets only one replica run there, the pod stays Pending. The plan has a step that checks this.',
    docs: ['kubernetes/website content/en/docs/concepts/storage/persistent-volumes.md'],
    badExamples: [
      upgradeExample({ after: { [`${statefulSetSetting}.scheduling.nodeSelector`]: { zone: 'b' } } }),
      upgradeExample({
        before: deployedEtcd,
        after: {
          ...deployedEtcd,
          'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling.nodeSelector': { zone: 'b' },
        },
      }),
    ],
  },
  {
    id: 'rootless-switch',
    effects: ['files-of-another-user', 'fsgroup-ignored', 'fsgroup-not-checked'],
    title: 'The control plane or etcd would run as another user',
    why: 'Existing files belong to the old user. With fsGroup, the kubelet makes them readable and writable for the new one when it mounts the volume, but not on a hostPath.',
    docs: ['kubernetes/website content/en/docs/tasks/configure-pod-container/security-context.md'],
    badExamples: [
      upgradeExample({
        after: { [`${statefulSetSetting}.security.containerSecurityContext.runAsUser`]: 12_345 },
      }),
    ],
  },
  {
    id: 'output-restart-note',
    effects: [
      'api-away', // The API is unavailable during the restart.
      'rolling', // The pods restart one at a time.
    ],
    title: 'The upgrade restarts the control plane',
    why: 'Its pods carry a hash of all values, so any change replaces them. Workloads keep running.',
    docs: [`${vclusterRepository} chart/templates/_vclusterconfighash.tpl@v0.36.1`],
    badExamples: [
      upgradeExample({ after: { 'telemetry.enabled': false } }),
      upgradeExample({ before: deployedEtcd, after: { ...deployedEtcd, 'telemetry.enabled': false } }),
    ],
  },
]

export const runningClusterRules: readonly Rule[] = effectRules.map(
  ({ effects, badExamples, ...ruleFields }) => ({
    ...ruleFields,
    severity: (context) => rateChangeEffects(context, effects),
    check: (context) => reportChangeEffects(context, effects),
    examples: {
      bad: badExamples,
      good: [
        // A new installation, without a running virtual cluster.
        {},
        upgradeExample({ before: deployedEtcd, after: deployedEtcd }),
        upgradeExample({ runningChart: '0.36' }),
      ],
    },
  }),
)

/** The findings of these rules take precedence over advice for new virtual clusters. */
export const changeEffectRuleIds: ReadonlySet<string> = new Set(effectRules.map(({ id }) => id))
