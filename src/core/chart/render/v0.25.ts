import type { Probe } from 'kubernetes-types/core/v1'
import { isTruthyInGo, toGoStringOrEmpty } from '../../text/go/print.ts'
import { hasOldBehaviour } from '../facts/old-behaviours.ts'
import { type TemplateContext, deriveOlderChart } from './context.ts'
import { formatClusterDnsZone } from './coredns-manifests.ts'
import { hasSeveralReplicas, whenTruthy, alwaysTrue, whenAll } from './templates/conditions.ts'
import { k8sDistro } from './templates/container.ts'
import {
  buildCoreDnsManifestMounts,
  buildCoreDnsManifestVolumes,
  createCoreDnsTemplate,
} from './templates/coredns-configmap.ts'
import { chooseEnabledDistro, k0sDistro, k3sDistro, usesK8sDistro } from './templates/older-distros.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { buildSleepModeWakePorts } from './templates/services.ts'
import { buildBaseVolumeMounts, buildBaseVolumes } from './templates/volumes.ts'
import { chart as newerChart } from './v0.26.ts'

// The Helm templates of vCluster chart 0.25, written as their differences from chart 0.26.

const newerParts = newerChart.versionSpecific

/** This is the only switch for a scheduler in chart 0.25. Chart 0.26 has two more. */
const whenVirtualSchedulerEnabled = whenTruthy('controlPlane.advanced.virtualScheduler.enabled')

/** Chart 0.26 replaced this mode by `sync.toHost.namespaces`. */
const whenMultiNamespaceMode = whenTruthy('experimental.multiNamespaceMode.enabled')

const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  // Chart 0.26 also grants this for private nodes, which chart 0.25 lacks.
  leases: grantRulesWhen(
    hasSeveralReplicas,
    buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all),
  ),
})

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  schedulerStorage: grantRulesWhen(
    whenVirtualSchedulerEnabled,
    buildPolicyRule(
      'storage.k8s.io',
      ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'],
      rbacVerbs.getWatchList,
    ),
  ),
  namespaces: grantRulesWhen(
    whenMultiNamespaceMode,
    buildPolicyRule(
      coreApiGroup,
      ['namespaces', 'serviceaccounts'],
      ['create', 'delete', ...rbacVerbs.patchAndUpdate, ...rbacVerbs.getWatchList],
    ),
  ),
})

// The chart creates a ClusterRole if any of these conditions holds. `null` removes a condition of chart 0.26,
// and `after` names the condition that a new one follows.
const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  k8sDistroScheduler: null,
  hybridScheduling: null,
  multiNamespaceMode: { after: 'nodeMetrics', add: whenMultiNamespaceMode },
  namespaces: null,
})

/** The ServiceMonitor reads these endpoints. Only the condition for the scheduler differs from chart 0.26. */
const metricsEndpoints = {
  apiserver: { path: '/metrics', isServed: alwaysTrue },
  'controller-manager': { path: '/controller-manager/metrics', isServed: usesK8sDistro },
  scheduler: { path: '/scheduler/metrics', isServed: whenAll(usesK8sDistro, whenVirtualSchedulerEnabled) },
}

/** In chart 0.25, the values cannot change the timings of the probes. */
const fixedTimingsByProbe = {
  livenessProbe: { failureThreshold: 60, initialDelaySeconds: 60, periodSeconds: 2 },
  readinessProbe: { failureThreshold: 60, periodSeconds: 2 },
  startupProbe: { failureThreshold: 300, periodSeconds: 6 },
}

export const chart = deriveOlderChart(newerChart, {
  templates: {
    // Chart 0.26 no longer has this ConfigMap, or the volume and mount for it that are added below.
    'coredns-configmap.yaml': createCoreDnsTemplate({
      k8sAppLabel: 'vcluster-kube-dns',
      schedulingKeys: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      formatExtraDnsZones: formatClusterDnsZone,
    }),
  },
  versionSpecific: {
    roleRules,
    clusterRoleRules,
    conditionsNeedingClusterRole,
    spansNamespaces: whenMultiNamespaceMode,
    metricsEndpoints,
    // Chart 0.26 also adds the konnectivity ports here, which are for private nodes.
    buildExtraServicePorts: buildSleepModeWakePorts,
    // Chart 0.26 no longer has k0s.
    chooseDistro: (context) => chooseEnabledDistro(context, [k3sDistro, k0sDistro, k8sDistro]),
    formatKubernetesImageTag,
    buildProbeTimings: buildFixedProbeTimings,
    // Chart 0.26 also sets `NODE_IP`.
    podFieldVariables: { POD_NAME: 'metadata.name', POD_IP: 'status.podIP', NODE_NAME: 'spec.nodeName' },
    configFolder: '/var/vcluster',
    buildBaseVolumes: (context) => [...buildBaseVolumes(context), ...buildCoreDnsManifestVolumes(context)],
    buildBaseVolumeMounts: (context) => [
      ...buildBaseVolumeMounts(context),
      ...buildCoreDnsManifestMounts(context),
    ],
  },
})

/**
 * Reproduces the Helm helper `vcluster.k8s.image.tag`. Unlike in chart 0.26, the tag never gets a suffix for
 * private nodes.
 */
function formatKubernetesImageTag(context: TemplateContext): string {
  const version = context.getValue('controlPlane.distro.k8s.version')
  const tag = isTruthyInGo(version) ? version : context.getValue('controlPlane.distro.k8s.image.tag')
  return toGoStringOrEmpty(tag)
}

function buildFixedProbeTimings(
  context: TemplateContext,
  probeName: keyof typeof fixedTimingsByProbe,
): Omit<Probe, 'httpGet'> {
  const timings = fixedTimingsByProbe[probeName]
  // Older charts reuse this function. Before 0.22.5, their probes have no timeout.
  if (hasOldBehaviour(context, 'probes-without-timeout')) return { ...timings }
  return { ...timings, timeoutSeconds: 3 }
}
