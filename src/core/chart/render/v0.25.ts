import type { Volume, VolumeMount, Probe } from 'kubernetes-types/core/v1'
import { isTruthyInGo, printValue } from '../../text/go/print.ts'
import {
  type NetworkParts,
  type RbacParts,
  type TemplateContext,
  type WorkloadParts,
  type Template,
  overlay,
} from './context.ts'
import { buildCoreDnsConfigData, type CoreDnsShape, formatClusterZone } from './coredns-manifests.ts'
import { k8sDistro } from './templates/container.ts'
import { renderYamlIfSet, renderUnquoted } from './templates/raw.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { buildWakePorts } from './templates/services.ts'
import { buildBaseVolumeMounts, buildBaseVolumes } from './templates/volumes.ts'
import { chart as newer } from './v0.26.ts'
import { usesK8sDistro, defineSingleBinaryDistro, createDistroChooser, k3sDistro } from './v0.32.ts'
import { hasOldBehaviour } from '../facts/old-behaviours.ts'
import { hasSeveralReplicas, whenEnabled, unconditional, whenAll } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.25, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature, and `after` inserts one.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The Service and the ServiceMonitor do not know private nodes or the scheduler of the k8s distribution yet.
const networkParts = {
  extraServicePorts: buildWakePorts,
  metricsEndpoints: {
    apiserver: { path: '/metrics', when: unconditional },
    'controller-manager': { path: '/controller-manager/metrics', when: usesK8sDistro },
    scheduler: {
      path: '/scheduler/metrics',
      when: whenAll(usesK8sDistro, whenEnabled('controlPlane.advanced.virtualScheduler.enabled')),
    },
  },
} satisfies Partial<NetworkParts>

// The roles support multi-namespace mode, which synced namespaces replaced in 0.26.

const multiNamespaceMode = whenEnabled('experimental.multiNamespaceMode.enabled')

const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, {
    leases: grantRulesWhen(
      hasSeveralReplicas,
      buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all),
    ),
  }),
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    scheduler: grantRulesWhen(
      whenEnabled('controlPlane.advanced.virtualScheduler.enabled'),
      buildPolicyRule(
        'storage.k8s.io',
        ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'],
        rbacVerbs.readCluster,
      ),
    ),
    namespaces: grantRulesWhen(
      multiNamespaceMode,
      buildPolicyRule(
        coreApiGroup,
        ['namespaces', 'serviceaccounts'],
        ['create', 'delete', ...rbacVerbs.change, ...rbacVerbs.readCluster],
      ),
    ),
  }),
  clusterRoleTriggers: reviseEntries(newer.parts.clusterRoleTriggers, {
    scheduler: null,
    hybridScheduling: null,
    multiNamespaceMode: { after: 'nodeMetrics', add: multiNamespaceMode },
    namespaces: null,
  }),
  spansNamespaces: multiNamespaceMode,
} satisfies Partial<RbacParts>

const isCoreDnsEnabled = (context: TemplateContext): boolean =>
  isTruthyInGo(context.value('controlPlane.coredns.enabled'))

/** The ConfigMap with the CoreDNS manifests, which the control plane applies. */
const coreDnsVolume = {
  volumes: (context: TemplateContext): Volume[] =>
    isCoreDnsEnabled(context)
      ? [{ name: 'coredns', configMap: { name: `vc-coredns-${context.release.name}` } }]
      : [],
  mounts: (context: TemplateContext): VolumeMount[] =>
    isCoreDnsEnabled(context) ? [{ name: 'coredns', mountPath: '/manifests/coredns', readOnly: true }] : [],
}

type ProbeTimings = Omit<Probe, 'httpGet'>

/** Builds the timings of a probe, which cannot be configured yet. */
const buildFixedProbeTimings: WorkloadParts['probeNumbers'] = (context, probe) => ({
  ...timingsByProbe[probe],
  ...(!hasOldBehaviour(context, 'probes-without-timeout') && { timeoutSeconds: 3 }),
})

const timingsByProbe: Readonly<Record<'livenessProbe' | 'readinessProbe' | 'startupProbe', ProbeTimings>> = {
  livenessProbe: { failureThreshold: 60, initialDelaySeconds: 60, periodSeconds: 2 },
  readinessProbe: { failureThreshold: 60, periodSeconds: 2 },
  startupProbe: { failureThreshold: 300, periodSeconds: 6 },
}

/** `vcluster.k0s.initContainers` */
const k0sDistro = defineSingleBinaryDistro({
  name: 'k0s',
  binary: '/usr/local/bin/k0s',
  scratch: { name: 'run-k0s', mountPath: '/run/k0s' },
})

/** Ports `vcluster.k8s.image.tag`, which has no suffix for private nodes yet. */
function formatKubernetesTag(context: TemplateContext): string {
  const version = context.value('controlPlane.distro.k8s.version')
  return printValue(isTruthyInGo(version) ? version : context.value('controlPlane.distro.k8s.image.tag'))
}

// templates/statefulset.yaml, _distro.tpl, _init-containers.tpl
const workloadParts = {
  distroInUse: createDistroChooser([k3sDistro, k0sDistro, k8sDistro]),
  kubernetesTag: formatKubernetesTag,
  probeNumbers: buildFixedProbeTimings,
  podFields: { POD_NAME: 'metadata.name', POD_IP: 'status.podIP', NODE_NAME: 'spec.nodeName' },
  configFolder: '/var/vcluster',
  baseVolumes: (context) => [...buildBaseVolumes(context), ...coreDnsVolume.volumes(context)],
  baseMounts: (context) => [...buildBaseVolumeMounts(context), ...coreDnsVolume.mounts(context)],
} satisfies Partial<WorkloadParts>

// templates/coredns-configmap.yaml

/**
 * Creates the template of the ConfigMap with the CoreDNS manifests, which the control plane applies inside
 * the virtual cluster.
 */
export const createCoreDnsTemplate =
  (shape: CoreDnsShape): Template =>
  (context) => {
    if (!isTruthyInGo(context.value('controlPlane.coredns.enabled')) || !context.parts.runsWorkload(context))
      return []
    const object = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: `vc-coredns-${context.release.name}`,
        namespace: renderUnquoted<string>(context.release.namespace),
        ...renderYamlIfSet('annotations', context.value('controlPlane.advanced.globalMetadata.annotations')),
      },
      data: buildCoreDnsConfigData(context, shape),
    }
    return [object]
  }

/** Chart 0.25, as changes to 0.26. */
export const chart = overlay(newer, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      label: 'vcluster-kube-dns',
      scheduling: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      zones: formatClusterZone,
    }),
  },
  parts: { ...networkParts, ...rbacParts, ...workloadParts },
})
