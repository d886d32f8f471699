import { deriveOlderChart } from './context.ts'
import {
  createComponentContainersBuilder,
  createHostVersionTagChooser,
} from './templates/component-containers.ts'
import { createCoreDnsTemplate } from './templates/coredns-configmap.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { chart as newerChart } from './v0.23.ts'

// The Helm templates of vCluster chart 0.22, written as their differences from chart 0.23.

const newerParts = newerChart.versionSpecific

// Chart 0.22 cannot sync ConfigMaps and Secrets from the host cluster, so `null` removes their entries from
// both RBAC tables.
const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  configMapsFromHost: null,
  secretsFromHost: null,
})

const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  configMapsFromHost: null,
  secretsFromHost: null,
})

// The images of the Kubernetes components have an older default tag than in chart 0.23.
const chooseImageTag = createHostVersionTagChooser('v1.31.1')

export const chart = deriveOlderChart(newerChart, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      k8sAppLabel: 'vcluster-kube-dns',
      schedulingKeys: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      // Unlike in chart 0.23, CoreDNS serves no DNS zone besides `cluster.local`, whatever the cluster domain
      // is.
      formatExtraDnsZones: () => '',
    }),
  },
  versionSpecific: {
    clusterRoleRules,
    conditionsNeedingClusterRole,
    buildKubernetesInitContainers: createComponentContainersBuilder(chooseImageTag),
  },
})
