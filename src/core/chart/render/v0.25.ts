import type { Volume, VolumeMount, Probe } from 'kubernetes-types/core/v1'
import { isTruthyInGo, toGoStringOrEmpty } from '../../text/go/print.ts'
import {
  type NetworkParts,
  type RbacParts,
  type TemplateContext,
  type WorkloadParts,
  type Template,
  deriveOlderChart,
} from './context.ts'
import { buildCoreDnsConfigData, type CoreDnsShape, formatClusterZone } from './coredns-manifests.ts'
import { k8sDistro } from './templates/container.ts'
import { emulateToYamlIfSet, emulateUnquotedValue } from './templates/helm-idioms.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { buildSleepModeWakePorts } from './templates/services.ts'
import { buildBaseVolumeMounts, buildBaseVolumes } from './templates/volumes.ts'
import { chart as newer } from './v0.26.ts'
import { usesK8sDistro, defineSingleBinaryDistro, createDistroChooser, k3sDistro } from './v0.32.ts'
import { hasOldBehaviour } from '../facts/old-behaviours.ts'
import { hasSeveralReplicas, whenTruthy, alwaysTrue, whenAll } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.25, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature, and `after` inserts one.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The Service and the ServiceMonitor do not know private nodes or the scheduler of the k8s distribution yet.
const networkParts = {
  buildExtraServicePorts: buildSleepModeWakePorts,
  metricsEndpoints: {
    apiserver: { path: '/metrics', isServed: alwaysTrue },
    'controller-manager': { path: '/controller-manager/metrics', isServed: usesK8sDistro },
    scheduler: {
      path: '/scheduler/metrics',
      isServed: whenAll(usesK8sDistro, whenTruthy('controlPlane.advanced.virtualScheduler.enabled')),
    },
  },
} satisfies Partial<NetworkParts>

// The roles support multi-namespace mode, which synced namespaces replaced in 0.26.

const multiNamespaceMode = whenTruthy('experimental.multiNamespaceMode.enabled')

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    leases: grantRulesWhen(
      hasSeveralReplicas,
      buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all),
    ),
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    scheduler: grantRulesWhen(
      whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
      buildPolicyRule(
        'storage.k8s.io',
        ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'],
        rbacVerbs.getWatchList,
      ),
    ),
    namespaces: grantRulesWhen(
      multiNamespaceMode,
      buildPolicyRule(
        coreApiGroup,
        ['namespaces', 'serviceaccounts'],
        ['create', 'delete', ...rbacVerbs.patchAndUpdate, ...rbacVerbs.getWatchList],
      ),
    ),
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    {
      scheduler: null,
      hybridScheduling: null,
      multiNamespaceMode: { after: 'nodeMetrics', add: multiNamespaceMode },
      namespaces: null,
    },
  ),
  spansNamespaces: multiNamespaceMode,
} satisfies Partial<RbacParts>

const isCoreDnsEnabled = (context: TemplateContext): boolean =>
  isTruthyInGo(context.getValue('controlPlane.coredns.enabled'))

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
const buildFixedProbeTimings: WorkloadParts['buildProbeTimings'] = (context, probe) => ({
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
  const version = context.getValue('controlPlane.distro.k8s.version')
  return toGoStringOrEmpty(
    isTruthyInGo(version) ? version : context.getValue('controlPlane.distro.k8s.image.tag'),
  )
}

// templates/statefulset.yaml, _distro.tpl, _init-containers.tpl
const workloadParts = {
  chooseDistro: createDistroChooser([k3sDistro, k0sDistro, k8sDistro]),
  formatKubernetesImageTag: formatKubernetesTag,
  buildProbeTimings: buildFixedProbeTimings,
  podFieldVariables: { POD_NAME: 'metadata.name', POD_IP: 'status.podIP', NODE_NAME: 'spec.nodeName' },
  configFolder: '/var/vcluster',
  buildBaseVolumes: (context) => [...buildBaseVolumes(context), ...coreDnsVolume.volumes(context)],
  buildBaseVolumeMounts: (context) => [...buildBaseVolumeMounts(context), ...coreDnsVolume.mounts(context)],
} satisfies Partial<WorkloadParts>

// templates/coredns-configmap.yaml

/**
 * Creates the template of the ConfigMap with the CoreDNS manifests, which the control plane applies inside
 * the virtual cluster.
 */
export const createCoreDnsTemplate =
  (shape: CoreDnsShape): Template =>
  (context) => {
    if (
      !isTruthyInGo(context.getValue('controlPlane.coredns.enabled')) ||
      !context.versionSpecific.deploysControlPlanePods(context)
    )
      return []
    const object = {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: {
        name: `vc-coredns-${context.release.name}`,
        namespace: emulateUnquotedValue<string>(context.release.namespace),
        ...emulateToYamlIfSet(
          'annotations',
          context.getValue('controlPlane.advanced.globalMetadata.annotations'),
        ),
      },
      data: buildCoreDnsConfigData(context, shape),
    }
    return [object]
  }

/** Chart 0.25, as changes to 0.26. */
export const chart = deriveOlderChart(newer, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      label: 'vcluster-kube-dns',
      scheduling: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      zones: formatClusterZone,
    }),
  },
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
