import { type RbacParts, type WorkloadParts, deriveOlderChart } from './context.ts'
import { chart as newer } from './v0.23.ts'
import { createComponentContainers, createHostVersionTagChooser } from './v0.24.ts'
import { createCoreDnsTemplate } from './v0.25.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.22, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The ClusterRole has no rules for syncing ConfigMaps and Secrets from the host yet.
const rbacParts = {
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    configMapsFromHost: null,
    secretsFromHost: null,
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    {
      configMapsFromHost: null,
      secretsFromHost: null,
    },
  ),
} satisfies Partial<RbacParts>

// templates/_init-containers.tpl has another default tag.
const workloadParts = {
  buildKubernetesInitContainers: createComponentContainers(createHostVersionTagChooser('v1.31.1')),
} satisfies Partial<WorkloadParts>

/** Chart 0.22, as changes to 0.23. */
export const chart = deriveOlderChart(newer, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      label: 'vcluster-kube-dns',
      scheduling: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      zones: () => '',
    }),
  },
  versionSpecific: { ...rbacParts, ...workloadParts },
})
