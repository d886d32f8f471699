import { toGoStringOrEmpty, isTruthyInGo } from '../../text/go/print.ts'
import { type NetworkParts, type RbacParts, type WorkloadParts, deriveOlderChart } from './context.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as nextMinorChart } from './v0.21.ts'
import { whenTruthy } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import {
  type ChooseComponentImageTag,
  createComponentContainersBuilder,
} from './templates/component-containers.ts'
import { createCoreDnsTemplate } from './templates/coredns-configmap.ts'

// The templates of vCluster chart 0.20, written as their differences from chart 0.21.
//
// The templates are shared between chart versions. Whatever varies is kept in the object `versionSpecific` of
// each chart. Its fields are grouped by topic into the types `NetworkParts`, `RbacParts` and `WorkloadParts`.
// This file overrides some fields of each group.

// templates/limitrange.yaml sets only defaults, and no minimum or maximum.
const networkDifferences = { limitRangeBounds: [] } satisfies Partial<NetworkParts>

const snapshotApiGroup = 'snapshot.storage.k8s.io'
/**
 * In 0.20, this one setting also grants access to snapshot classes and snapshot contents. In 0.21, each of
 * them has its own setting.
 */
const syncsVolumeSnapshots = whenTruthy('sync.toHost.volumeSnapshots.enabled')

// Each key in these tables names an entry of chart 0.21. `null` removes that entry, and any other value
// replaces it. Nothing is inserted. Most removals are for integrations and custom resources, for which 0.20
// has no rules.
const rbacDifferences = {
  roleRules: replaceRemoveOrInsertEntries(nextMinorChart.versionSpecific.roleRules, {
    kubeVirt: null,
    externalSecrets: null,
    secretStores: null,
    customResources: null,
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(nextMinorChart.versionSpecific.clusterRoleRules, {
    runtimeClasses: null,
    // Priority classes can only be synced to the host cluster, and not yet from it.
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
    nextMinorChart.versionSpecific.conditionsNeedingClusterRole,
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

const defaultKubernetesTag = 'v1.30.2'

/**
 * Returns the image tag of a Kubernetes component. `controlPlane.distro.k8s.version` replaces the tag, but
 * only if the tag is still the chart's default.
 */
const chooseComponentTag: ChooseComponentImageTag = (context, component) => {
  const version = context.getValue('controlPlane.distro.k8s.version')
  const configuredTag = context.getValue(`controlPlane.distro.k8s.${component}.image.tag`)
  const shouldUseVersion = isTruthyInGo(version) && configuredTag === defaultKubernetesTag
  return toGoStringOrEmpty(shouldUseVersion ? version : configuredTag)
}

// These fields reproduce the chart's templates/_persistence.tpl, _init-containers.tpl and statefulset.yaml.
const workloadDifferences = {
  chooseWorkloadKind: (context) =>
    context.versionSpecific.isVolumeClaimEnabled(context) ? 'StatefulSet' : 'Deployment',
  buildKubernetesInitContainers: createComponentContainersBuilder(chooseComponentTag),
  // The label `release` has no quotes in the control plane's selector, on its pods, and in deployed etcd.
  placesWithUnquotedReleaseName: ['selector', 'pods', 'etcd'],
} satisfies Partial<WorkloadParts>

export const chart = deriveOlderChart(nextMinorChart, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      k8sAppLabel: 'kube-dns',
      schedulingKeys: ['topologySpreadConstraints'],
      // CoreDNS serves only `cluster.local`, whatever the cluster domain is.
      formatExtraDnsZones: () => '',
    }),
  },
  versionSpecific: { ...networkDifferences, ...rbacDifferences, ...workloadDifferences },
})
