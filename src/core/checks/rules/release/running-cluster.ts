import { t } from '../../../../i18n/index.ts'
import { supportsSetting } from '../../../chart/catalog/fields.ts'
import type { EffectName } from '../../../cluster/changes/effect-kinds.ts'
import {
  findValueCorrection,
  buildEtcdMigration,
  findUpgradeWorkaround,
} from '../../../cluster/changes/corrections.ts'
import { getEffectGroup } from '../../../cluster/changes/effect.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { compareSeverity, type Severity } from '../../../cluster/topology/severity.ts'
import type { JsonObject } from '../../../text/json.ts'
import { isPathPrefix, setAtPath, read } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { fix, editValue } from '../../engine/fixes.ts'
import { describeEffect } from '../../../cluster/changes/changed-settings.ts'

// These rules warn about changes to a virtual cluster that is already running. Other code compares the
// deployed values with the new ones and lists the "effects" of the change, such as `service-removed`. Each
// rule here only names the effects that it reports, and supplies the texts.

/** A rule that reports certain effects of a change. `bad` lists examples of such changes. */
interface EffectRule extends Omit<Rule, 'severity' | 'check' | 'examples'> {
  readonly effects: readonly EffectName[]
  readonly bad: readonly RuleExample[]
}

const expandDottedPaths = (valuesByPath: JsonObject): JsonObject =>
  Object.entries(valuesByPath).reduce<JsonObject>(
    (values, [path, value]) => setAtPath(values, path.split('.'), value ?? null),
    {},
  )

/** Builds an example that changes the values, given by dotted paths, and optionally the chart version. */
const changeExample = (before: JsonObject, after: JsonObject, from = '0.36', to = from): RuleExample => ({
  chart: to,
  overrides: expandDottedPaths(after),
  cluster: { previous: { chart: from, values: expandDottedPaths(before) } },
})

const storeSetting = 'controlPlane.backingStore'
const statefulSetSetting = 'controlPlane.statefulSet'
const deployedEtcd = { [`${storeSetting}.etcd.deploy.enabled`]: true }
const embeddedEtcd = { [`${storeSetting}.etcd.embedded.enabled`]: true }
const buildEtcdMembers = (count: number): JsonObject => ({
  ...deployedEtcd,
  [`${storeSetting}.etcd.deploy.statefulSet.highAvailability.replicas`]: count,
})
const buildExternalDatabase = (host: string): JsonObject => ({
  [`${storeSetting}.database.external.enabled`]: true,
  [`${storeSetting}.database.external.dataSource`]: `postgres://u:p@${host}:5432/team`,
})

const vclusterRepository = 'loft-sh/vcluster'
const statefulSetValidationSource =
  'kubernetes/kubernetes pkg/apis/apps/validation/validation.go (ValidateStatefulSetUpdate)'
const cliSource = `${vclusterRepository} pkg/cli/create_helm.go@v0.36.1`

const effectRules: readonly EffectRule[] = [
  {
    id: 'store-change',
    isSkippedIfStoreUnknown: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['store-refused', 'store-unchecked', 'store-perhaps-unchecked', 'store-copy-unsupported'],
    // The running store decides whether the number of replicas is valid, and not the new one.
    hidesAllFindingsOf: ['ha-sqlite-replicas'],
    title: 'The store of a running cluster cannot be changed',
    why: 'Virtual clusters installed before 0.33 reject another store and exit. Later ones start empty, which deletes all workloads.',
    docs: [
      `${vclusterRepository} config/config.go@v0.36.1 (ValidateStoreChanges)`,
      `${vclusterRepository} pkg/setup/config/config.go@v0.36.1`,
    ],
    bad: [
      changeExample(embeddedEtcd, deployedEtcd, '0.32'),
      changeExample({}, deployedEtcd, '0.24'),
      changeExample({}, embeddedEtcd),
    ],
  },
  {
    id: 'store-change-empty',
    isSkippedIfStoreUnknown: true,
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['tenant-emptied', 'tenant-scrambled'],
    // As above, the running store decides about the replicas. `store-change` is hidden because this rule also
    // names the damage.
    hidesAllFindingsOf: ['ha-sqlite-replicas', 'store-change'],
    title: 'The store would start empty',
    why: 'The syncer then deletes all pods, volumes, Services and Secrets on the host cluster that the new store does not contain. If the reclaim policy is Delete, their data is lost, and going back to the old store does not restore it.',
    docs: [
      `${vclusterRepository} pkg/syncer/syncer.go@v0.36.1`,
      `${vclusterRepository} pkg/util/translate/translate.go@v0.36.1`,
    ],
    bad: [
      changeExample({}, deployedEtcd),
      changeExample(deployedEtcd, embeddedEtcd),
      changeExample({}, { [`${statefulSetSetting}.persistence.volumeClaim.enabled`]: false }),
    ],
  },
  {
    id: 'other-place',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['other-place'],
    title: 'The store address would change',
    why: 'If the new database or etcd is empty, the syncer deletes all workloads. Migrate the data first.',
    docs: [`${vclusterRepository} config/config.go@v0.36.1 (ValidateStoreChanges)`],
    bad: [changeExample(buildExternalDatabase('db'), buildExternalDatabase('other'))],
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
    bad: [changeExample({ 'controlPlane.distro.k3s.enabled': true }, {}, '0.24')],
  },
  {
    id: 'claim-immutable',
    effects: ['claims-grow-by-hand', 'claims-never-shrink', 'claim-class-fixed', 'claims-renamed'],
    title: 'Helm cannot change existing volumes',
    why: 'The upgrade would fail halfway. You can expand a volume manually, but not shrink it, remove it or change its class: your data is on the existing volume, so keep the value.',
    docs: [statefulSetValidationSource],
    bad: [
      changeExample({}, { [`${statefulSetSetting}.persistence.volumeClaim.size`]: '20Gi' }),
      changeExample({ [`${statefulSetSetting}.persistence.volumeClaim.size`]: '20Gi' }, {}),
      changeExample(deployedEtcd, {
        ...deployedEtcd,
        [`${storeSetting}.etcd.deploy.statefulSet.persistence.volumeClaim.enabled`]: false,
      }),
    ],
  },
  {
    id: 'podmanagement-immutable',
    effects: ['pod-management-fixed', 'field-fixed'],
    title: 'This field cannot be changed on a running cluster',
    why: 'The upgrade would fail halfway. If you delete the StatefulSet with --cascade=orphan first, its pods keep running and the upgrade succeeds.',
    docs: [statefulSetValidationSource],
    bad: [changeExample({}, { [`${statefulSetSetting}.scheduling.podManagementPolicy`]: 'OrderedReady' })],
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
    bad: [changeExample({}, { 'controlPlane.service.spec.clusterIP': '10.96.7.7' })],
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
    bad: [changeExample({}, { 'controlPlane.service.enabled': false })],
  },
  {
    id: 'control-plane-cut-off',
    effects: ['account-removed', 'service-redirected'],
    title: 'The control plane would become unavailable',
    why: 'Kubernetes creates no pods without their service account, and an ExternalName Service leads to another address. Helm accepts both changes.',
    docs: ['kubernetes/website content/en/docs/concepts/services-networking/service.md'],
    bad: [
      changeExample({}, { 'controlPlane.advanced.serviceAccount.enabled': false }),
      changeExample(
        {},
        {
          'controlPlane.service.spec.type': 'ExternalName',
          'controlPlane.service.spec.externalName': 'a.example.com',
        },
      ),
    ],
  },
  {
    id: 'address-lost',
    effects: ['address-lost'],
    title: 'The API would lose its external address',
    why: 'Kubeconfigs that use this address stop working.',
    docs: ['kubernetes/website content/en/docs/concepts/services-networking/service.md'],
    bad: [changeExample({ 'controlPlane.service.spec.type': 'LoadBalancer' }, {})],
  },
  {
    id: 'etcd-replicas-changed',
    effects: ['etcd-second-cluster', 'etcd-members-never-join', 'etcd-quorum-lost', 'etcd-dead-voters'],
    title: 'The chart cannot resize a running etcd cluster',
    why: 'The chart changes the number of pods, not the membership. New pods form a second cluster or wait forever; removed ones still count towards the quorum.',
    docs: [`${vclusterRepository} chart/templates/etcd-statefulset.yaml@v0.36.1`],
    bad: [
      changeExample(buildEtcdMembers(1), buildEtcdMembers(3)),
      changeExample(buildEtcdMembers(3), buildEtcdMembers(5)),
      changeExample(buildEtcdMembers(3), buildEtcdMembers(1)),
    ],
  },
  {
    id: 'etcd-downgrade',
    effects: ['etcd-back', 'etcd-skips'],
    title: 'etcd cannot be downgraded or skip a minor version',
    why: 'etcd reads only the data of its own and the previous minor version. A downgrade must be enabled in etcd first.',
    docs: ['etcd-io/website content/en/docs/v3.6/downgrades/downgrade_3_6.md'],
    bad: [changeExample(deployedEtcd, deployedEtcd, '0.29', '0.28')],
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
    bad: [
      changeExample(deployedEtcd, deployedEtcd, '0.28', '0.29'),
      changeExample(embeddedEtcd, embeddedEtcd, '0.24', '0.30'),
    ],
  },
  {
    id: 'k8s-version-downgrade',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['kubernetes-back', 'kubernetes-skips'],
    title: 'Kubernetes cannot be downgraded or skip a minor version',
    why: 'The API server may not be able to read data that another minor version has stored.',
    docs: ['kubernetes/website content/en/releases/version-skew-policy.md'],
    bad: [changeExample({}, {}, '0.35', '0.34'), changeExample({}, {}, '0.29', '0.32')],
  },
  {
    id: 'version-skip-minor',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['minors-skipped'],
    title: 'This upgrade skips minor versions',
    why: 'Only upgrades by one minor version are tested.',
    docs: ['loft-sh/vcluster-docs version-0.36.0/manage/upgrade/upgrade-version.mdx'],
    bad: [changeExample({}, {}, '0.24', '0.36')],
  },
  {
    id: 'private-nodes-vpn-change',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['vpn-fixed', 'node-mode-fixed', 'way-fixed', 'machines-fixed'],
    title: 'The node type of a running cluster cannot be changed',
    why: 'Private nodes and their VPN are set up at installation. Only "vcluster create --upgrade" rejects a change of the VPN; Helm, Argo CD, Flux and Terraform accept any change.',
    docs: [cliSource, `${vclusterRepository} config/config.go@v0.30.5 (ValidateVPNChanges)`],
    bad: [
      changeExample({}, { 'privateNodes.enabled': true }),
      changeExample(
        { 'privateNodes.enabled': true },
        { 'privateNodes.enabled': true, 'privateNodes.vpn.enabled': true },
      ),
    ],
  },
  {
    id: 'namespaces-fixed',
    effects: ['namespaces-fixed'],
    title: 'Namespace sync of a running cluster cannot be changed',
    why: 'It is fixed at installation. Only "vcluster create --upgrade" rejects a change; Helm, Argo CD, Flux and Terraform accept it.',
    docs: [cliSource],
    bad: [
      changeExample(
        {},
        { 'sync.toHost.namespaces.enabled': true, 'sync.toHost.namespaces.mappings.byName': { a: 'b' } },
      ),
    ],
  },
  {
    id: 'service-range-changed',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['service-range-changed'],
    title: 'Existing Services keep their addresses',
    why: 'New Services get addresses from the new range, and the API server certificate still contains the first address of the old one.',
    docs: [`${vclusterRepository} pkg/certs@v0.36.1`],
    bad: [changeExample({ serviceCIDR: '10.96.0.0/16' }, { serviceCIDR: '10.100.0.0/16' })],
  },
  {
    id: 'domain-changed',
    alsoInDeploymentModes: ['standalone', 'docker'],
    effects: ['domain-changed'],
    title: 'Tokens and pods keep the old domain',
    why: 'It is part of the issuer of all tokens and of the DNS search list of all pods, so both must be recreated.',
    docs: [`${vclusterRepository} pkg/k8s/k8s.go@v0.36.1`],
    bad: [changeExample({}, { 'networking.advanced.clusterDomain': 'team.local' })],
  },
  {
    id: 'copies-left-on-host',
    effects: ['copies-left-on-host'],
    title: 'Synced objects remain on the host cluster',
    why: 'vCluster does not delete them when their sync is disabled: an Ingress keeps serving traffic.',
    docs: [`${vclusterRepository} pkg/setup/cleanup.go@v0.36.1`],
    bad: [changeExample({ 'sync.toHost.ingresses.enabled': true }, {})],
  },
  {
    id: 'kind-flip',
    effects: ['workload-replaced'],
    title: 'Helm replaces the whole workload',
    why: 'It creates the pods of the new kind before it deletes the old ones, so both run for a moment. The old volume remains, unless its retention policy is Delete.',
    docs: [`${vclusterRepository} chart/templates/_persistence.tpl@v0.36.1`],
    bad: [
      changeExample(deployedEtcd, {
        ...deployedEtcd,
        [`${statefulSetSetting}.persistence.volumeClaim.enabled`]: true,
      }),
    ],
  },
  {
    id: 'placement-changed',
    effects: ['placement-changed'],
    title: 'The pod may be unable to reach its volume',
    why: 'The volume ties its pod to the zone where it was created. Without an allowed node there, the pod stays Pending.',
    docs: ['kubernetes/website content/en/docs/concepts/storage/persistent-volumes.md'],
    bad: [changeExample({}, { [`${statefulSetSetting}.scheduling.nodeSelector`]: { zone: 'b' } })],
  },
  {
    id: 'rootless-switch',
    effects: ['files-of-another-user'],
    title: 'The control plane would run as a different user',
    why: 'They belong to the old user. With fsGroup, the kubelet makes them readable and writable for the new one when it mounts the volume.',
    docs: ['kubernetes/website content/en/docs/tasks/configure-pod-container/security-context.md'],
    bad: [
      changeExample({}, { [`${statefulSetSetting}.security.containerSecurityContext.runAsUser`]: 12_345 }),
    ],
  },
  {
    id: 'output-restart-note',
    effects: ['api-away', 'rolling'],
    title: 'The upgrade restarts the control plane',
    why: 'Its pods carry a hash of all values, so any change replaces them. Workloads keep running.',
    docs: [`${vclusterRepository} chart/templates/_vclusterconfighash.tpl@v0.36.1`],
    bad: [
      changeExample({}, { 'telemetry.enabled': false }),
      changeExample(deployedEtcd, { ...deployedEtcd, 'telemetry.enabled': false }),
    ],
  },
]

/** Returns a function that gives a rule the highest severity among its effects. */
const createSeverityLookup =
  (effectNames: readonly EffectName[]) =>
  ({ changes }: RuleContext): Severity => {
    const matchingEffects = (changes?.effects ?? []).filter(({ name }) => effectNames.includes(name))
    return matchingEffects.toSorted(compareSeverity)[0]?.severity ?? 'info'
  }

/** Reports each of these effects that the change has, with a fix that undoes or migrates it. */
function reportEffects(
  { changes, catalog, isInWebPage }: RuleContext,
  effectNames: readonly EffectName[],
): readonly RawFinding[] {
  if (!changes) return []
  const { runningRelease: runningSetup, newRelease: newSetup } = changes
  return changes.effects
    .filter(({ name }) => effectNames.includes(name))
    .map((effect) => {
      // A migration of the data is the best fix. Undoing the change is offered unless the effect is only a
      // note.
      const revertCorrection = findValueCorrection(runningSetup, newSetup, effect)
      const migration = effect.name === 'tenant-emptied' ? buildEtcdMigration(runningSetup, newSetup) : null
      const [mainFix, ...otherFixes] = [migration, effect.severity === 'info' ? null : revertCorrection]
        .filter((correction) => correction !== null)
        .map(({ title, edits }) => fix.toConfirm(title, ...edits))

      // The finding points to the settings that the fix would undo, or else to those of the effect that this
      // chart has.
      const revertedPaths = revertCorrection?.edits.map(({ path }) => path) ?? []
      const knownPaths = effect.paths.filter((path) => supportsSetting(catalog, path))
      const revertedEffectPaths = revertedPaths.filter((path) =>
        knownPaths.some((knownPath) => isPathPrefix(knownPath, path)),
      )
      const isCausedByChartVersion = effect.paths.length === 0 && runningSetup.catalog !== newSetup.catalog

      const forward = isInWebPage ? findUpgradeWorkaround(effect) : undefined
      // If the web page can list manual steps that make the change possible, it is only a warning. It stays
      // an error in a pipeline, which would skip the steps, and if skipping them loses data.
      const isRoutine = forward === 'steps' && getEffectGroup(effect.name) === 'refused'
      return {
        ...(forward && { upgradeWorkaround: forward }),
        ...(isRoutine && { severity: 'warning' as const }),
        paths: revertedEffectPaths.length > 0 ? revertedEffectPaths : knownPaths,
        ...(isCausedByChartVersion && { configField: 'chart' as const }),
        message: describeEffect(runningSetup, newSetup, effect),
        ...(mainFix && { fix: mainFix }),
        ...(otherFixes.length > 0 && { alternatives: otherFixes }),
      }
    })
}

export const runningClusterRules: readonly Rule[] = effectRules.map(({ effects, bad, ...texts }) => ({
  ...texts,
  severity: createSeverityLookup(effects),
  check: (context) => reportEffects(context, effects),
  examples: { bad, good: [{}, changeExample(deployedEtcd, deployedEtcd), changeExample({}, {}, '0.36')] },
}))

/** The findings of these rules take precedence over advice for new virtual clusters. */
export const runningClusterRuleIds: ReadonlySet<string> = new Set(effectRules.map(({ id }) => id))

export const unusedMigrationFlagRule: Rule = {
  id: 'store-migrate-flag-alone',
  isSkippedIfStoreUnknown: true,
  // With another store, the flag is only a leftover. With SQLite, the user probably meant to move the data,
  // and it does not move.
  severity: ({ topology }) => (topology.store === 'sqlite' ? 'warning' : 'info'),
  title: 'The migration flag has no effect',
  why: 'It tells embedded etcd to migrate the data of deployed etcd, but embedded etcd is disabled.',
  docs: ['loft-sh/vcluster chart/templates/_backingstore.tpl@v0.24.2'],
  check: ({ values }) =>
    read.isTrue(values, paths.migrateFromDeployedEtcd) && !read.isTrue(values, paths.embeddedEtcdEnabled)
      ? [
          {
            paths: [paths.migrateFromDeployedEtcd, paths.embeddedEtcdEnabled],
            message: t`migrateFromDeployedEtcd has no effect: embedded etcd is disabled.`,
            fix: fix.toConfirm(t`Remove the flag`, editValue.unset(paths.migrateFromDeployedEtcd)),
          },
        ]
      : [],
  examples: {
    bad: [ruleExample.storeAndStatefulSet({ etcd: { embedded: { migrateFromDeployedEtcd: true } } })],
    good: [
      ruleExample.storeAndStatefulSet({
        etcd: { embedded: { enabled: true, migrateFromDeployedEtcd: true } },
      }),
    ],
  },
}
