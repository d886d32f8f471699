import { deriveOlderChart } from './context.ts'
import {
  createComponentContainersBuilder,
  createHostVersionTagChooser,
} from './templates/component-containers.ts'
import { createEgressPolicyTemplate } from './templates/egress-policies.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newerChart } from './v0.25.ts'
import { whenCrdsNeededIgnoringIstio } from './v0.34.ts'

// The Helm templates of vCluster chart 0.24, written as their differences from chart 0.25.

const newerParts = newerChart.versionSpecific

// Chart 0.24 has no Istio integration, so `null` removes its entries from the RBAC tables.
const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  istio: null,
  istioReferenceGrants: null,
})

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  // The newer charts add Istio to this condition. The file of chart 0.34 defines the part without Istio.
  customResourceDefinitions: grantRulesWhen(
    whenCrdsNeededIgnoringIstio,
    buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.getListWatch),
  ),
})

const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  istio: null,
})

const defaultImageTag = 'v1.32.1'
const chooseImageTag = createHostVersionTagChooser(defaultImageTag)

export const chart = deriveOlderChart(newerChart, {
  templates: { 'networkpolicy.yaml': createEgressPolicyTemplate({ hasUserRules: false }) },
  versionSpecific: {
    roleRules,
    clusterRoleRules,
    conditionsNeedingClusterRole,
    // The Service has no port for Istio.
    buildExtraServicePorts: () => [],
    // Chart 0.25 also has `etcd.external`.
    backingStores: ['etcd.embedded', 'etcd.deploy', 'database.embedded', 'database.external'],
    // Each Kubernetes component has its own image, whereas chart 0.25 has one image for all of them.
    buildKubernetesInitContainers: createComponentContainersBuilder(chooseImageTag),
  },
})
