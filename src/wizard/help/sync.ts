import type { HelpTable } from '../form/step.ts'
import {
  buildLabelSelectorHelp,
  buildNameMappingsHelp,
  buildPatchesHelp,
  buildSyncedKindHelp,
  nestHelp,
  buildResourcesHelp,
} from './object-settings.ts'

// The help texts for the section `sync` of the values.
// Each table maps the dotted path of a setting to its title and help. `[]` stands for a list item, and the
// key `''` for the section itself. `nestHelp(path, table)` puts a table below a path.

const buildFromHostKindHelp = (key: string, objects: string, enabled: string): HelpTable =>
  nestHelp(key, buildSyncedKindHelp({ title: objects, objects, direction: 'from', enabled }))

/** A kind with a selector for the objects to sync. */
const buildSelectableKindHelp = (key: string, objects: string, enabled: string): HelpTable => ({
  ...buildFromHostKindHelp(key, objects, enabled),
  ...nestHelp(
    `${key}.selector`,
    buildLabelSelectorHelp({
      objects,
      help: `Which ${objects} are synced to the virtual cluster. Empty means all of them.`,
    }),
  ),
})

const nodes: HelpTable = {
  ...buildSyncedKindHelp({
    title: 'Nodes',
    objects: 'nodes',
    direction: 'from',
    enabled:
      'Syncs the real nodes of the host cluster instead of pseudo nodes. Tenants see their labels, capacity and image names. The control plane can then read all pods of the host cluster.',
  }),
  selector: {
    title: 'Selector',
    help: 'Which nodes are synced. Empty means nodes that run pods of the virtual cluster, or all nodes if it has its own scheduler.',
  },
  'selector.all': {
    title: 'All nodes',
    help: 'Syncs every node of the host cluster, whether used or not. DaemonSets need this to run on all nodes. It overrides the labels for what tenants see.',
  },
  'selector.labels': {
    help: 'Schedules new pods on host nodes with these labels. Unless nodes are synced, a pod can name any other node. If they are, all others leave the virtual cluster, and their pods are deleted.',
  },
  syncBackChanges: {
    help: 'Lets tenants change labels and taints of real nodes. Needs permissions in the whole host cluster.',
  },
  clearImageStatus: { help: 'Hides the list of images on each node.' },
}

const customResources: HelpTable = {
  '': {
    help: 'Custom resources that are synced read-only from the host cluster, by plural name and group.',
  },
  '*': {
    title: 'Custom resource',
    help: 'How one kind of custom resource is synced to the virtual cluster.',
  },
  '*.enabled': {
    title: 'Sync this resource',
    help: 'Syncs these objects and their definition to the virtual cluster. The control plane does not start if the host cluster lacks the definition.',
  },
  '*.scope': { title: 'Scope', help: 'Cluster, or Namespaced, which needs mappings.' },
  ...nestHelp('*', buildPatchesHelp('these objects')),
  ...nestHelp('*', buildNameMappingsHelp('objects')),
}

const autoSentence = 'With auto, it is on if the virtual cluster has its own scheduler.'

/** Objects synced from the host cluster, except Gateways. */
export const syncFromHostHelp: HelpTable = nestHelp('sync.fromHost', {
  '': {
    title: 'From the host',
    help: 'Objects that are synced from the host cluster to the virtual cluster, but not back.',
  },
  ...nestHelp('nodes', nodes),
  ...buildFromHostKindHelp(
    'events',
    'Events',
    'Shows host cluster events on the objects in the virtual cluster that they refer to.',
  ),
  ...buildSelectableKindHelp(
    'ingressClasses',
    'IngressClasses',
    'Lists the Ingress classes of the host cluster in the virtual cluster, and deletes all others there. Ingresses can use a class without this.',
  ),
  ...buildSelectableKindHelp(
    'gatewayClasses',
    'GatewayClasses',
    'Syncs Gateway classes, so that tenants can use them.',
  ),
  ...buildSelectableKindHelp(
    'runtimeClasses',
    'RuntimeClasses',
    'Syncs the runtime classes of the host cluster, so that pods can use them. Classes that exist only in the virtual cluster are deleted.',
  ),
  ...buildSelectableKindHelp(
    'priorityClasses',
    'PriorityClasses',
    'Syncs the priority classes of the host cluster, so that pods can use them. Classes that exist only in the virtual cluster are deleted. Cannot be combined with syncing them to the host.',
  ),
  ...buildSelectableKindHelp(
    'storageClasses',
    'StorageClasses',
    'Shows the storage classes of the host cluster with their parameters, so that volumes can be expanded. Deletes all other classes. Cannot be combined with syncing them to the host. With auto, it is on if the virtual cluster has its own scheduler.',
  ),
  ...buildSelectableKindHelp(
    'deviceClasses',
    'DeviceClasses',
    'Syncs device classes, so that device claims can use them. The control plane does not start if the host cluster lacks the API resource.k8s.io/v1.',
  ),
  ...buildFromHostKindHelp(
    'csiNodes',
    'CSINodes',
    `Syncs the list of storage drivers on each node. ${autoSentence}`,
  ),
  ...buildFromHostKindHelp(
    'csiDrivers',
    'CSIDrivers',
    `Syncs the storage drivers of the host cluster. ${autoSentence}`,
  ),
  ...buildFromHostKindHelp(
    'csiStorageCapacities',
    'CSIStorageCapacities',
    `Syncs information about available storage. ${autoSentence}`,
  ),
  ...buildFromHostKindHelp(
    'volumeSnapshotClasses',
    'VolumeSnapshotClasses',
    'Syncs volume snapshot classes to the virtual cluster. Chart 0.36 rejects it.',
  ),
  ...buildFromHostKindHelp(
    'configMaps',
    'ConfigMaps',
    'Syncs the mapped ConfigMaps to the virtual cluster, and overwrites changes there. Tenants see only these, but the control plane can list all ConfigMaps of the host cluster.',
  ),
  ...nestHelp('configMaps', buildNameMappingsHelp('ConfigMaps')),
  ...buildFromHostKindHelp(
    'secrets',
    'Secrets',
    'Syncs the mapped Secrets to the virtual cluster, and overwrites changes there. Tenants see only these, but the control plane can read all Secrets of the host cluster.',
  ),
  ...nestHelp('secrets', buildNameMappingsHelp('Secrets')),
  ...nestHelp('customResources', customResources),
})

const buildGatewayApiKindHelp = (key: string, objects: string, enabled: string): HelpTable =>
  nestHelp(key, buildSyncedKindHelp({ title: objects, objects, direction: 'to', enabled }))

/** Gateway API objects synced to the host cluster. */
export const syncGatewayApiHelp: HelpTable = nestHelp('sync.toHost.gatewayApi', {
  ...buildSyncedKindHelp({
    title: 'Gateway API',
    objects: 'Gateway API objects',
    direction: 'to',
    enabled:
      'Syncs Gateways and HTTPRoutes to the host cluster, and GatewayClasses from it. Needs Gateway API 1.5 or later and a controller there. TLSRoutes have their own switch; other routes are never synced.',
  }),
  ...buildGatewayApiKindHelp(
    'gateways',
    'Gateways',
    'Syncs Gateways to the host cluster, which serves them.',
  ),
  ...buildGatewayApiKindHelp(
    'httpRoutes',
    'HTTPRoutes',
    'Syncs HTTP routes, so that Gateways in the host cluster use them. Needs Gateway API 1.5 or later there. Tenants can use any host name, unless the allowed routes restrict it.',
  ),
  ...buildGatewayApiKindHelp(
    'tlsRoutes',
    'TLSRoutes',
    'Syncs TLS routes, so that Gateways in the host cluster use them.',
  ),
  ...buildGatewayApiKindHelp(
    'backendTLSPolicies',
    'BackendTLSPolicies',
    'Syncs policies for TLS between Gateways and Services.',
  ),
  ...buildGatewayApiKindHelp(
    'referenceGrants',
    'ReferenceGrants',
    'With auto, grants are synced along with routes, but only if namespaces are synced too.',
  ),
})

const buildNamespacePolicyHelp = (what: string): HelpTable => ({
  '': { title: 'Namespace policy', help: `Namespaces of the virtual cluster whose routes can use ${what}.` },
  from: { title: 'From', help: 'All, Same for the namespace of the Gateway, or Selector.' },
  ...nestHelp(
    'selector',
    buildLabelSelectorHelp({
      objects: 'namespaces',
      help: 'Which namespaces of the virtual cluster, if you choose Selector.',
    }),
  ),
})

const allowedRoutes: HelpTable = {
  '': {
    title: 'Allowed routes',
    help: 'Which routes of the virtual cluster can use Gateways of the host cluster.',
  },
  ...nestHelp('defaultVirtualNamespacePolicy', buildNamespacePolicyHelp('Gateways without an override')),
  overrides: { title: 'Overrides', help: 'Gateways with their own policy.' },
  'overrides[]': {
    title: 'Override',
    help: 'The policy for one Gateway of the host cluster, which a mapping must cover.',
  },
  'overrides[].hostNamespace': {
    title: 'Host namespace',
    help: 'Namespace of the Gateway in the host cluster.',
  },
  'overrides[].name': { title: 'Gateway', help: 'Name of the Gateway in the host cluster.' },
  'overrides[].allowedHostnames': {
    title: 'Allowed host names',
    help: 'Host names that routes can use on the Gateway, such as *.example.com. Empty allows any.',
  },
  ...nestHelp('overrides[].virtualNamespacePolicy', buildNamespacePolicyHelp('this Gateway')),
}

/** Gateways synced from the host cluster. */
export const syncGatewaysHelp: HelpTable = nestHelp('sync.fromHost.gateways', {
  ...buildSyncedKindHelp({
    title: 'Gateways',
    objects: 'Gateways',
    direction: 'from',
    enabled:
      'Syncs the mapped Gateways to the virtual cluster, so that its routes can use them. Needs mappings.',
  }),
  ...nestHelp(
    'selector',
    buildLabelSelectorHelp({
      objects: 'Gateways',
      help: 'Which of the mapped Gateways are synced. Empty means all of them.',
    }),
  ),
  ...buildNameMappingsHelp('Gateways'),
  ...nestHelp('allowedRoutes', allowedRoutes),
  metadata: { title: 'Metadata', help: 'What the copies show about their origin.' },
  'metadata.exposeSourceGateway': {
    title: 'Record the source',
    help: 'Records the namespace and name of the host Gateway in an annotation of its copy.',
  },
  sanitize: { title: 'Hidden fields', help: 'Parts of Gateways that tenants cannot see.' },
  'sanitize.certificateRefs': {
    title: 'Hide certificates',
    help: 'Removes the names of certificate Secrets from the copies.',
  },
  'sanitize.infrastructure': {
    title: 'Hide infrastructure',
    help: 'Removes the infrastructure settings from the copies.',
  },
  status: { title: 'Status', help: 'What tenants see of the Gateway status.' },
  'status.exposeAddresses': { title: 'Show addresses', help: 'Shows tenants the addresses of the Gateway.' },
})

const initContainer: HelpTable = {
  '': { title: 'Init container', help: 'The init container that rewrites the hosts file.' },
  image: {
    title: 'Image',
    help: 'Image of the init container. Mirror it if nodes cannot reach public registries.',
  },
  'image.registry': {
    title: 'Registry',
    help: 'Registry host of the image. The registry for all images overrides it.',
  },
  'image.repository': { title: 'Repository', help: 'Path of the image, without the registry host.' },
  'image.tag': { title: 'Tag', help: 'Version of the image.' },
  ...nestHelp('resources', buildResourcesHelp('the init container')),
}

/** How pods are synced to the host cluster. */
export const syncPodsHelp: HelpTable = nestHelp('sync.toHost.pods', {
  ...buildSyncedKindHelp({
    title: 'Pods',
    objects: 'pods',
    direction: 'to',
    enabled: 'Syncs pods to the host cluster, where they run.',
  }),
  translateImage: {
    help: 'Images in pod specs, and the images that run instead. The whole text must match: nginx does not replace nginx:1.27.',
  },
  enforceTolerations: {
    help: 'Tolerations added to every synced pod, each written as key=value:effect.',
  },
  useSecretsForSATokens: {
    help: 'Passes service account tokens to pods in Secrets instead of pod annotations.',
  },
  runtimeClassName: {
    help: 'Runtime class of every synced pod, regardless of its spec.',
  },
  priorityClassName: {
    help: 'Priority class in the host cluster for synced pods without one. If classes are not synced, this applies to all pods.',
  },
  rewriteHosts: {
    title: 'Hosts file',
    help: 'Keeps the full host names of pods with a subdomain, such as those of StatefulSets.',
  },
  'rewriteHosts.enabled': {
    help: 'Adds an init container to pods with a subdomain, so that they see the host name they have in the virtual cluster.',
  },
  ...nestHelp('rewriteHosts.initContainer', initContainer),
  hybridScheduling: {
    title: 'Hybrid scheduling',
    help: 'Uses schedulers of the virtual cluster and of the host cluster side by side.',
  },
  'hybridScheduling.enabled': {
    title: 'Use both schedulers',
    help: 'Lets each pod choose a scheduler of the virtual cluster or of the host cluster. Needs nodes synced from the host cluster.',
  },
  'hybridScheduling.hostSchedulers': {
    title: 'Host schedulers',
    help: 'Names of schedulers that run in the host cluster. They schedule pods with a matching schedulerName.',
  },
})

const buildToHostKindHelp = (key: string, title: string, enabled: string, objects = title): HelpTable =>
  nestHelp(key, buildSyncedKindHelp({ title, objects, direction: 'to', enabled }))

const namespaces: HelpTable = {
  mappings: {
    title: 'Mappings',
    help: 'Which namespaces of the virtual cluster map to which host namespaces.',
  },
  'mappings.byName': {
    title: 'By name',
    help: 'Virtual namespace to host namespace. A * at the end of both matches any text.',
  },
  mappingsOnly: {
    title: 'Only mapped namespaces',
    help: 'Rejects namespaces without a mapping. If off, their objects are synced to the host namespace of the virtual cluster.',
  },
  extraLabels: {
    title: 'Extra labels',
    help: 'Labels added to the namespaces that are created in the host cluster.',
  },
}

const toHostCustomResources: HelpTable = {
  '': {
    help: 'Custom resources that are synced to the host cluster, by plural name and group.',
  },
  '*': { title: 'Custom resource', help: 'How one kind of custom resource is synced to the host cluster.' },
  '*.enabled': {
    title: 'Sync this resource',
    help: 'Syncs these objects to the host cluster, which must have their definition. Tenants can use whatever its operator does, and the Pod Security Standard does not check that.',
  },
  '*.scope': { title: 'Scope', help: 'Scope of the resource. Only Namespaced is possible here.' },
  ...nestHelp('*', buildPatchesHelp('these objects')),
}

/** Objects synced to the host cluster, except pods and the Gateway API. */
export const syncToHostHelp: HelpTable = {
  sync: { title: 'Sync', help: 'Which objects are synced between the virtual cluster and the host cluster.' },
  ...nestHelp('sync.toHost', {
    '': {
      title: 'To the host',
      help: 'Objects that are synced from the virtual cluster to the host cluster.',
    },
    ...buildToHostKindHelp('secrets', 'Secrets', 'Syncs Secrets that pods and other synced objects use.'),
    'secrets.all': {
      help: 'Syncs every Secret of the virtual cluster, whether used or not.',
    },
    ...buildToHostKindHelp(
      'configMaps',
      'ConfigMaps',
      'Syncs ConfigMaps that pods and other synced objects use.',
    ),
    'configMaps.all': {
      help: 'Syncs every ConfigMap of the virtual cluster, whether used or not.',
    },
    ...buildToHostKindHelp(
      'services',
      'Services',
      'Syncs Services to the host cluster, so that they route to the synced pods.',
    ),
    ...buildToHostKindHelp('endpoints', 'Endpoints', 'Syncs Endpoints that tenants create.'),
    ...buildToHostKindHelp('endpointSlices', 'EndpointSlices', 'Syncs EndpointSlices that tenants create.'),
    ...buildToHostKindHelp(
      'ingresses',
      'Ingresses',
      'Syncs Ingresses, so that an Ingress controller in the host cluster serves them. If off, they are accepted but have no effect. Tenants can use any host name and class, including those of others.',
    ),
    ...buildToHostKindHelp(
      'networkPolicies',
      'NetworkPolicies',
      'Syncs network policies, which otherwise have no effect. Needs a network plugin that enforces them. Policies add up, so tenants can open what network isolation closes.',
    ),
    ...buildToHostKindHelp(
      'persistentVolumeClaims',
      'PersistentVolumeClaims',
      'Syncs volume claims, so that the host cluster provides the storage.',
    ),
    ...buildToHostKindHelp(
      'persistentVolumes',
      'PersistentVolumes',
      'Syncs persistent volumes that tenants create. They can then mount any path of a node. Volume claims work without this. Needs permissions in the whole host cluster.',
    ),
    ...buildToHostKindHelp(
      'storageClasses',
      'StorageClasses',
      'Syncs storage classes that tenants create. New claims that name a class of the host cluster then stay Pending. Cannot be combined with syncing those classes.',
    ),
    ...buildToHostKindHelp(
      'serviceAccounts',
      'ServiceAccounts',
      'Syncs service accounts, so that new pods run under their own, as cloud identities require. The cloud must trust the name in the host cluster. Tenants can assume any cloud role that trusts such a name.',
    ),
    ...buildToHostKindHelp(
      'podDisruptionBudgets',
      'PodDisruptionBudgets',
      'Syncs disruption budgets, so that drains of host nodes respect them. A budget of a tenant can then block a drain.',
    ),
    ...buildToHostKindHelp(
      'priorityClasses',
      'PriorityClasses',
      'Syncs priority classes that tenants create. Their pods can then evict those of others. Cannot be combined with syncing the classes of the host cluster.',
    ),
    ...buildToHostKindHelp(
      'resourceClaims',
      'ResourceClaims',
      'Syncs device claims, so that the host cluster allocates the devices.',
    ),
    ...buildToHostKindHelp(
      'resourceClaimTemplates',
      'ResourceClaimTemplates',
      'Syncs templates of device claims to the host cluster.',
    ),
    ...buildToHostKindHelp(
      'volumeSnapshots',
      'VolumeSnapshots',
      'Syncs volume snapshots to the host cluster. Chart 0.36 rejects it.',
    ),
    ...buildToHostKindHelp(
      'volumeSnapshotContents',
      'VolumeSnapshotContents',
      'Syncs volume snapshot contents to the host cluster. Chart 0.36 rejects it.',
    ),
    ...buildToHostKindHelp(
      'namespaces',
      'Namespaces',
      'Syncs mapped namespaces to their own host namespaces, where objects keep their names. Cannot be changed later.',
    ),
    ...nestHelp('namespaces', namespaces),
    ...nestHelp('customResources', toHostCustomResources),
  }),
}
