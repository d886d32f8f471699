import { truncateBytes } from '../../../text/go/print.ts'
import type { TemplateContext, NetworkParts, RbacParts, WorkloadParts, ChartTemplates } from '../context.ts'
import {
  validateExportKubeConfig,
  validateKubeVirtStorage,
  validateLogVolume,
  createRemovedSettingsCheck,
} from './checks.ts'
import {
  clusterRoleRules,
  clusterRoleTriggers,
  clusterRoleTemplate,
  clusterRoleBindingTemplate,
  platformRbacTemplate,
} from './cluster-role.ts'
import {
  buildContainerSecurityContext,
  podFieldVariables,
  buildProbeTimings,
  buildControlPlaneUserEnv,
  k8sDistro,
  buildKubernetesInitContainers,
  formatKubernetesImageTag,
} from './container.ts'
import { etcdStatefulSetTemplate } from './etcd.ts'
import {
  limitRangeTemplate,
  extraManifestsTemplate,
  podDisruptionBudgetTemplate,
  resourceQuotaTemplate,
  serviceAccountTemplate,
  workloadServiceAccountTemplate,
} from './objects.ts'
import { networkPoliciesTemplate } from './policies.ts'
import { emulateUnquotedValue } from './helm-idioms.ts'
import { readPlatformKeyLocation } from './rbac.ts'
import {
  buildSleepModeWakePorts,
  etcdHeadlessServiceTemplate,
  etcdServiceTemplate,
  headlessServiceTemplate,
  controlPlaneServiceTemplate,
} from './services.ts'
import { roleRules, roleTemplate, roleBindingTemplate } from './shared-rules.ts'
import {
  configSecretTemplate,
  computeConfigHash,
  chooseWorkloadKind,
  statefulSetTemplate,
  buildDeploymentStrategy,
} from './statefulset.ts'
import {
  renderAddedVolumes,
  buildBaseVolumeMounts,
  buildBaseVolumes,
  isVolumeClaimEnabled,
} from './volumes.ts'
import { whenTruthy } from './conditions.ts'
import { serviceMonitorTemplate, metricsEndpoints } from './monitoring.ts'
import { namedTemplates } from './named-templates.ts'
import { tlsRouteTemplate, ingressTemplate, renderTemplatedSpec } from './routes.ts'

// Assembles the newest built-in version of the vCluster chart from its templates, which are ported to
// TypeScript. The "parts" are pieces of those templates that older versions replace.

/**
 * Joins the chart's name and version into a valid label value, which has at most 63 characters and no `+` or
 * `@` (`vcluster.version.label`).
 */
const formatChartLabel = ({ chart }: TemplateContext): string =>
  truncateBytes(63, `${chart.name}-${chart.version}`.replaceAll(/[+@]/g, '_'))

/** The parts for Services, routes, monitoring and policies. */
const network: NetworkParts = {
  getSelectorReleaseName: (context) => context.release.name,
  deploysControlPlanePods: () => true,
  buildExtraServicePorts: buildSleepModeWakePorts,
  metricsEndpoints,
  getScrapeInterval: (context) =>
    emulateUnquotedValue(context.getValue('controlPlane.serviceMonitor.interval')),
  buildIngressSpec: renderTemplatedSpec,
  getPolicyNamespace: (context) => emulateUnquotedValue(context.release.namespace),
  limitRangeBounds: ['min', 'max'],
  namedTemplates,
}

// templates/_rbac.tpl and the rules of role.yaml and clusterrole.yaml

/** The parts for roles and their bindings. */
const rbac: RbacParts = {
  roleRules,
  clusterRoleRules,
  conditionsNeedingClusterRole: clusterRoleTriggers,
  spansNamespaces: whenTruthy('sync.toHost.namespaces.enabled'),
  readPlatformKeyLocation,
}

/** The parts for the pods of the control plane and etcd. */
const workload: WorkloadParts = {
  valueValidators: [
    validateExportKubeConfig,
    createRemovedSettingsCheck('deploy.volumeSnapshotController'),
    validateKubeVirtStorage,
    validateLogVolume,
  ],
  chooseWorkloadKind,
  buildDeploymentStrategy,
  isVolumeClaimEnabled,
  backingStores: ['etcd.embedded', 'etcd.deploy', 'etcd.external', 'database.embedded', 'database.external'],
  getDistroName: (context) => context.versionSpecific.chooseDistro(context).name,
  chooseDistro: () => k8sDistro,
  buildKubernetesInitContainers,
  formatKubernetesImageTag,
  computeConfigHash,
  placesWithUnquotedReleaseName: [],
  buildProbeTimings,
  buildContainerSecurityContext,
  podFieldVariables,
  buildUserEnv: buildControlPlaneUserEnv,
  buildBaseVolumes,
  buildBaseVolumeMounts,
  configFolder: '/var/lib/vcluster',
  buildAddedVolumes: renderAddedVolumes,
  etcdProbePaths: { liveness: '/livez', startup: '/readyz' },
}

/** The newest chart minor version. */
export const chart: ChartTemplates = {
  templates: {
    'clusterrole.yaml': clusterRoleTemplate,
    'clusterrolebinding.yaml': clusterRoleBindingTemplate,
    'config-secret.yaml': configSecretTemplate,
    'etcd-headless-service.yaml': etcdHeadlessServiceTemplate,
    'etcd-service.yaml': etcdServiceTemplate,
    'etcd-statefulset.yaml': etcdStatefulSetTemplate,
    'headless-service.yaml': headlessServiceTemplate,
    'ingress.yaml': ingressTemplate,
    'limitrange.yaml': limitRangeTemplate,
    'manifests.yaml': extraManifestsTemplate,
    'networkpolicy.yaml': networkPoliciesTemplate,
    'platform-rbac.yaml': platformRbacTemplate,
    'pod-disruption-budget.yaml': podDisruptionBudgetTemplate,
    'resourcequota.yaml': resourceQuotaTemplate,
    'role.yaml': roleTemplate,
    'rolebinding.yaml': roleBindingTemplate,
    'service-monitor.yaml': serviceMonitorTemplate,
    'service.yaml': controlPlaneServiceTemplate,
    'serviceaccount.yaml': serviceAccountTemplate,
    'statefulset.yaml': statefulSetTemplate,
    'tlsroute.yaml': tlsRouteTemplate,
    'workload-serviceaccount.yaml': workloadServiceAccountTemplate,
  },
  versionSpecific: {
    formatChartLabel,
    ...network,
    ...rbac,
    ...workload,
  },
}
