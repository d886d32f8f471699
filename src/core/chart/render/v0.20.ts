import { toGoStringOrEmpty, isTruthyInGo } from '../../text/go/print.ts'
import { type NetworkParts, type RbacParts, type WorkloadParts, deriveOlderChart } from './context.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.21.ts'
import { type ComponentTag, createComponentContainers } from './v0.24.ts'
import { createCoreDnsTemplate } from './v0.25.ts'
import { whenTruthy } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.20, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// templates/limitrange.yaml sets only defaults, and no minimum or maximum.
const networkParts = { limitRangeBounds: [] } satisfies Partial<NetworkParts>

// The roles have no rules for integrations or custom resources, and one switch covers all snapshot resources.

const snapshotApiGroup = 'snapshot.storage.k8s.io'
const syncsVolumeSnapshots = whenTruthy('sync.toHost.volumeSnapshots.enabled')

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    kubeVirt: null,
    externalSecrets: null,
    secretStores: null,
    customResources: null,
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    runtimeClasses: null,
    priorityClasses: grantRulesWhen(
      whenTruthy('sync.toHost.priorityClasses.enabled'),
      buildPolicyRule('scheduling.k8s.io', ['priorityclasses'], rbacVerbs.all),
    ),
    snapshotClasses: grantRulesWhen(
      syncsVolumeSnapshots,
      buildPolicyRule(snapshotApiGroup, ['volumesnapshotclasses'], rbacVerbs.getListWatch),
    ),
    snapshotContents: grantRulesWhen(
      syncsVolumeSnapshots,
      buildPolicyRule(snapshotApiGroup, ['volumesnapshotcontents'], rbacVerbs.all),
    ),
    webhooks: null,
    customResourceDefinitions: null,
    clusterSecretStores: null,
    customResources: null,
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    {
      priorityClassesFromHost: null,
      snapshotContents: syncsVolumeSnapshots,
      snapshotClasses: null,
      runtimeClasses: null,
      customResourcesToHost: null,
      customResourcesFromHost: null,
      kubeVirt: null,
      externalSecrets: null,
    },
  ),
} satisfies Partial<RbacParts>

const defaultTag = 'v1.30.2'

/**
 * Returns a component's image tag. The distribution's version is used only if the tag is the chart's default.
 */
const chooseComponentTag: ComponentTag = (context, component) => {
  const version = context.getValue('controlPlane.distro.k8s.version')
  const configuredTag = context.getValue(`controlPlane.distro.k8s.${component}.image.tag`)
  return toGoStringOrEmpty(isTruthyInGo(version) && configuredTag === defaultTag ? version : configuredTag)
}

// templates/_persistence.tpl, _init-containers.tpl, statefulset.yaml
const workloadParts = {
  chooseWorkloadKind: (context) =>
    context.versionSpecific.isVolumeClaimEnabled(context) ? 'StatefulSet' : 'Deployment',
  buildKubernetesInitContainers: createComponentContainers(chooseComponentTag),
  placesWithUnquotedReleaseName: ['selector', 'pods', 'etcd'],
} satisfies Partial<WorkloadParts>

/** Chart 0.20, as changes to 0.21. */
export const chart = deriveOlderChart(newer, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      label: 'kube-dns',
      scheduling: ['topologySpreadConstraints'],
      zones: () => '',
    }),
  },
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
