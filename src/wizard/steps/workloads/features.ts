import { listCloudIdentityChecks } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { whenSettingIsTrue, getDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry, ConfigCondition } from '../../form/step.ts'
import { buildSetOrUnsetEdits, defineFeatureSwitch, whenInValuesFile } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

// The switches of the Workloads step, each of which lets tenants use a feature of the host cluster. Turning a
// switch on writes the values in `on`. Turning it off removes them, along with the settings in `options`.
// `also` returns further values that depend on other settings.

const hostClassesPath = 'sync.fromHost.storageClasses.enabled'
const tenantClassesPath = 'sync.toHost.storageClasses.enabled'
const tenantVolumesPath = 'sync.toHost.persistentVolumes.enabled'
const allNodesPath = 'sync.fromHost.nodes.selector.all'

export const ingressSwitch = defineFeatureSwitch({
  questionId: 'ingresses',
  title: 'Ingresses',
  help: 'Served by the host’s Ingress controller.',
  hostRequirementText: 'Needs an Ingress controller on the host.',
  valuesWhenOn: { 'sync.toHost.ingresses.enabled': true },
})

const schedulerConditions = [
  'controlPlane.advanced.virtualScheduler.enabled',
  'controlPlane.distro.k8s.scheduler.enabled',
  'sync.toHost.pods.hybridScheduling.enabled',
].map(whenSettingIsTrue)

/**
 * Holds if the value `auto` syncs the host's storage classes. Source: loft-sh/vcluster
 * pkg/config/validation.go@v0.36.1.
 */
const autoSyncsClasses: ConfigCondition = (config, view) =>
  schedulerConditions.some((isEnabled) => isEnabled(config, view)) &&
  whenSettingIsTrue('sync.toHost.persistentVolumeClaims.enabled')(config, view) &&
  !whenSettingIsTrue(tenantClassesPath)(config, view)

const syncsHostClasses: ConfigCondition = (config, view) => {
  const value = getDottedValue(view.effective, hostClassesPath)
  return value === 'auto' ? autoSyncsClasses(config, view) : value === true || value === 'true'
}

/**
 * Storage classes can be synced in only one direction at a time, and tenant PersistentVolumes need one of the
 * two.
 */
export const storageClassSwitch = defineFeatureSwitch({
  questionId: 'storage-classes',
  title: 'Storage classes',
  help: 'Tenants see the host’s classes and can expand volumes.',
  valuesWhenOn: { [hostClassesPath]: true },
  pathsRemovedWhenOff: ['sync.fromHost.storageClasses.selector'],
  isActive: syncsHostClasses,
  getExtraValues: (turnsOn, config, view) => {
    if (turnsOn) return { [tenantClassesPath]: undefined }
    if (whenSettingIsTrue(tenantVolumesPath)(config, view)) return { [tenantClassesPath]: true }
    return autoSyncsClasses(config, view) ? { [hostClassesPath]: false } : {}
  },
})

export const volumeSwitch = defineFeatureSwitch({
  questionId: 'own-volumes',
  title: 'Tenant PersistentVolumes',
  help: 'Host classes then work only with Storage classes on.',
  valuesWhenOn: { [tenantVolumesPath]: true },
  pathsRemovedWhenOff: [tenantClassesPath],
  getExtraValues: (turnsOn, config, view) =>
    turnsOn && !syncsHostClasses(config, view) ? { [tenantClassesPath]: true } : {},
})

/**
 * Turning this off keeps `selector.labels`, which limits pods to a node pool even while nodes are not synced.
 */
export const nodeSwitch = defineFeatureSwitch({
  questionId: 'real-nodes',
  title: 'Real nodes',
  help: 'Tenants see the host’s nodes instead of pseudo nodes.',
  valuesWhenOn: { 'sync.fromHost.nodes.enabled': true, 'sync.fromHost.nodes.clearImageStatus': true },
  pathsRemovedWhenOff: [allNodesPath, 'sync.fromHost.nodes.syncBackChanges'],
})

const hasNodePool = whenInValuesFile('sync.fromHost.nodes.selector.labels')

export const visibleNodesQuestion: QuestionEntry = {
  questionId: 'visible-nodes',
  paths: [allNodesPath],
  title: 'Visible nodes',
  help: 'DaemonSets need all nodes.',
  // "All nodes" would overrule a node pool.
  when: (config, view) =>
    nodeSwitch.isActive(config, view) &&
    (!hasNodePool(config, view) || whenSettingIsTrue(allNodesPath)(config, view)),
  answers: () => [
    { value: 'used', title: t`Nodes with tenant pods` },
    { value: 'all', title: t`All nodes` },
  ],
  read: ({ config, view }) => (whenSettingIsTrue(allNodesPath)(config, view) ? 'all' : 'used'),
  applyAnswer: (_, answer) => buildSetOrUnsetEdits({ [allNodesPath]: answer === 'all' ? true : undefined }),
}

export const metricsSwitch = defineFeatureSwitch({
  questionId: 'metrics',
  title: 'Metrics',
  help: 'Needed for kubectl top and autoscalers.',
  hostRequirementText: 'Needs a metrics server on the host.',
  valuesWhenOn: { 'integrations.metricsServer.enabled': true },
  pathsRemovedWhenOff: ['integrations.metricsServer'],
})

export const identitySwitch = defineFeatureSwitch({
  questionId: 'cloud-identity',
  title: 'Cloud identity',
  help: 'Lets pods assume cloud roles (IRSA, Workload Identity).',
  hostRequirementText: 'The cloud role must trust the name that the service account has on the host.',
  valuesWhenOn: { 'sync.toHost.serviceAccounts.enabled': true },
})

export const cloudIdentitySetUp: SetUp = {
  question: identitySwitch,
  ownedPaths: identitySwitch.paths,
  listHostChecks: listCloudIdentityChecks,
}

export const snapshotSwitch = defineFeatureSwitch({
  questionId: 'volume-snapshots',
  title: 'Volume snapshots',
  help: 'Tenants take snapshots with the host’s snapshot classes.',
  hostRequirementText: 'Needs a CSI driver and a snapshot controller on the host.',
  valuesWhenOn: {
    'sync.toHost.volumeSnapshots.enabled': true,
    'sync.toHost.volumeSnapshotContents.enabled': true,
    'sync.fromHost.volumeSnapshotClasses.enabled': true,
  },
})

export const deviceSwitch = defineFeatureSwitch({
  questionId: 'device-claims',
  title: 'Device claims',
  help: 'For DRA. Requests such as nvidia.com/gpu work without it.',
  hostRequirementText: 'Needs the API resource.k8s.io/v1 and a DRA driver on the host.',
  valuesWhenOn: {
    'sync.toHost.resourceClaims.enabled': true,
    'sync.toHost.resourceClaimTemplates.enabled': true,
    'sync.fromHost.deviceClasses.enabled': true,
  },
  pathsRemovedWhenOff: ['sync.fromHost.deviceClasses.selector'],
})

export const certManagerSwitch = defineFeatureSwitch({
  questionId: 'cert-manager',
  title: 'cert-manager',
  help: 'The host’s cert-manager issues tenants’ certificates.',
  hostRequirementText: 'Needs cert-manager on the host.',
  valuesWhenOn: { 'integrations.certManager.enabled': true },
  pathsRemovedWhenOff: ['integrations.certManager'],
})

export const gatewaySwitch = defineFeatureSwitch({
  questionId: 'gateway-api',
  title: 'Gateway API',
  help: 'Tenants create their own Gateways and routes.',
  hostRequirementText: 'Needs a Gateway controller and the CRDs of v1.5 or later on the host.',
  valuesWhenOn: { 'sync.toHost.gatewayApi.enabled': true },
})

export const externalSecretsSwitch = defineFeatureSwitch({
  questionId: 'external-secrets',
  title: 'External Secrets',
  help: 'The host’s operator resolves tenants’ ExternalSecrets.',
  hostRequirementText: 'Needs the External Secrets Operator on the host.',
  valuesWhenOn: { 'integrations.externalSecrets.enabled': true },
  pathsRemovedWhenOff: ['integrations.externalSecrets'],
})

export const istioSwitch = defineFeatureSwitch({
  questionId: 'istio',
  title: 'Istio',
  help: 'Tenants’ workloads join the host’s mesh.',
  hostRequirementText: 'Needs Istio on the host, in ambient mode and without DNS capture.',
  valuesWhenOn: { 'integrations.istio.enabled': true },
  pathsRemovedWhenOff: ['integrations.istio'],
})

export const kubeVirtSwitch = defineFeatureSwitch({
  questionId: 'kubevirt',
  title: 'KubeVirt',
  help: 'The host runs tenants’ virtual machines.',
  hostRequirementText: 'Needs KubeVirt on the host.',
  valuesWhenOn: { 'integrations.kubeVirt.enabled': true },
  pathsRemovedWhenOff: ['integrations.kubeVirt'],
})
