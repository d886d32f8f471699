import { listCloudIdentityChecks } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { whenSettingIsTrue, getDottedValue } from '../../form/conditions.ts'
import type { QuestionEntry, ConfigCondition } from '../../form/step.ts'
import { buildSetOrUnsetEdits, defineFeatureSwitch, whenInValuesFile } from '../../form/switch.ts'
import type { SetUp } from '../../set-ups/set-up.ts'

// The switches of the Workloads step, each of which lets tenants use a feature of the host cluster.

// Storage classes can be synced in only one of two directions at a time. Tenants either see the classes of
// the host, or create tenant classes, which are copied to the host. Tenant PersistentVolumes need one of the
// two.
const hostStorageClassesPath = 'sync.fromHost.storageClasses.enabled'
const tenantStorageClassesPath = 'sync.toHost.storageClasses.enabled'
const tenantVolumesPath = 'sync.toHost.persistentVolumes.enabled'
const allNodesPath = 'sync.fromHost.nodes.selector.all'

const syncsTenantStorageClasses = whenSettingIsTrue(tenantStorageClassesPath)
const syncsTenantVolumes = whenSettingIsTrue(tenantVolumesPath)
const syncsAllNodes = whenSettingIsTrue(allNodesPath)

export const ingressSwitch = defineFeatureSwitch({
  questionId: 'ingresses',
  title: 'Ingresses',
  help: 'Served by the host’s Ingress controller.',
  hostRequirementText: 'Needs an Ingress controller on the host.',
  valuesWhenOn: { 'sync.toHost.ingresses.enabled': true },
})

/** Each of these settings gives the virtual cluster a scheduler of its own. */
const schedulerConditions = [
  'controlPlane.advanced.virtualScheduler.enabled',
  'controlPlane.distro.k8s.scheduler.enabled',
  'sync.toHost.pods.hybridScheduling.enabled',
].map(whenSettingIsTrue)

/**
 * Checks whether vCluster syncs the host classes if their setting is `auto`, which is the default. Source:
 * loft-sh/vcluster pkg/config/validation.go@v0.36.1.
 */
const doesAutoSyncHostClasses: ConfigCondition = (config, view) => {
  const hasScheduler = schedulerConditions.some((isEnabled) => isEnabled(config, view))
  const syncsVolumeClaims = whenSettingIsTrue('sync.toHost.persistentVolumeClaims.enabled')
  return hasScheduler && syncsVolumeClaims(config, view) && !syncsTenantStorageClasses(config, view)
}

const syncsHostStorageClasses: ConfigCondition = (config, view) => {
  const value = getDottedValue(view.effectiveValues, hostStorageClassesPath)
  if (value === 'auto') return doesAutoSyncHostClasses(config, view)
  return value === true || value === 'true'
}

/** The switch for the host classes. */
export const storageClassSwitch = defineFeatureSwitch({
  questionId: 'storage-classes',
  title: 'Storage classes',
  help: 'Tenants see the host’s classes and can expand volumes.',
  valuesWhenOn: { [hostStorageClassesPath]: true },
  pathsRemovedWhenOff: ['sync.fromHost.storageClasses.selector'],
  isActive: syncsHostStorageClasses,
  getExtraValues: (isOn, config, view) => {
    // Host classes replace tenant classes. The value `undefined` removes a setting.
    if (isOn) return { [tenantStorageClassesPath]: undefined }

    // The host classes are being turned off, so tenant PersistentVolumes need tenant classes instead.
    if (syncsTenantVolumes(config, view)) return { [tenantStorageClassesPath]: true }
    // Turning a switch off only resets its setting to the default. If `auto` means true, that is not enough.
    if (doesAutoSyncHostClasses(config, view)) return { [hostStorageClassesPath]: false }
    return {}
  },
})

export const tenantPersistentVolumesSwitch = defineFeatureSwitch({
  questionId: 'own-volumes',
  title: 'Tenant PersistentVolumes',
  help: 'Host classes then work only with Storage classes on.',
  valuesWhenOn: { [tenantVolumesPath]: true },
  pathsRemovedWhenOff: [tenantStorageClassesPath],
  getExtraValues: (isOn, config, view) => {
    const needsTenantStorageClasses = isOn && !syncsHostStorageClasses(config, view)
    return needsTenantStorageClasses ? { [tenantStorageClassesPath]: true } : {}
  },
})

/**
 * Turning this switch off does not remove `sync.fromHost.nodes.selector.labels`. That setting limits pods to
 * a node pool even while nodes are not synced.
 */
export const syncRealNodesSwitch = defineFeatureSwitch({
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
  when: (config, view) => {
    if (!syncRealNodesSwitch.isActive(config, view)) return false
    // The answer "All nodes" would overrule a node pool, so a pool hides the question. If that answer is
    // already chosen, the question stays visible, so that the user can change it.
    return !hasNodePool(config, view) || syncsAllNodes(config, view)
  },
  answers: () => [
    { value: 'used', title: t`Nodes with tenant pods` },
    { value: 'all', title: t`All nodes` },
  ],
  read: ({ config, view }) => (syncsAllNodes(config, view) ? 'all' : 'used'),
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

export const cloudIdentitySwitch = defineFeatureSwitch({
  questionId: 'cloud-identity',
  title: 'Cloud identity',
  help: 'Lets pods assume cloud roles (IRSA, Workload Identity).',
  hostRequirementText: 'The cloud role must trust the name that the service account has on the host.',
  valuesWhenOn: { 'sync.toHost.serviceAccounts.enabled': true },
})

export const cloudIdentitySetUp: SetUp = {
  question: cloudIdentitySwitch,
  ownedPaths: cloudIdentitySwitch.paths,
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
