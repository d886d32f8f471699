import type { HelpTable } from '../form/step.ts'
import { buildPatchesHelp, buildResourcesHelp, buildSyncedKindHelp, nestHelp } from './help-builders.ts'

// The help texts for `sync.toHost`, which copies objects from the virtual cluster to the host cluster. Each
// table maps the dotted path of a setting to its title and help. The key `''` stands for the section itself,
// and `*` for any key of a map. `nestHelp(path, table)` puts a table below a path.

/** The words for the section of one kind of synced object. */
interface ToHostKindTexts {
  readonly path: string
  /** The title of the section, which also names the objects in sentences: "Secrets". */
  readonly pluralName: string
  /** The help text of the section's `enabled` switch. */
  readonly switchHelp: string
}

/** Builds the help for one kind of object that is synced to the host cluster, and puts it below `path`. */
function buildToHostKindHelp({ path, pluralName, switchHelp }: ToHostKindTexts): HelpTable {
  const sectionHelp = buildSyncedKindHelp({
    title: pluralName,
    pluralName,
    direction: 'to',
    switchHelp,
  })
  return nestHelp(path, sectionHelp)
}

/** Gateway API objects synced to the host cluster. */
export const gatewayApiToHostHelp: HelpTable = nestHelp('sync.toHost.gatewayApi', {
  ...buildSyncedKindHelp({
    title: 'Gateway API',
    pluralName: 'Gateway API objects',
    direction: 'to',
    switchHelp:
      'Syncs Gateways and HTTPRoutes to the host cluster, and GatewayClasses from it. Needs Gateway API 1.5 or later and a controller there. TLSRoutes have their own switch; other routes are never synced.',
  }),
  ...buildToHostKindHelp({
    path: 'gateways',
    pluralName: 'Gateways',
    switchHelp: 'Syncs Gateways to the host cluster, which serves them.',
  }),
  ...buildToHostKindHelp({
    path: 'httpRoutes',
    pluralName: 'HTTPRoutes',
    switchHelp:
      'Syncs HTTP routes, so that Gateways in the host cluster use them. Needs Gateway API 1.5 or later there. Tenants can use any host name, unless the allowed routes restrict it.',
  }),
  ...buildToHostKindHelp({
    path: 'tlsRoutes',
    pluralName: 'TLSRoutes',
    switchHelp: 'Syncs TLS routes, so that Gateways in the host cluster use them.',
  }),
  ...buildToHostKindHelp({
    path: 'backendTLSPolicies',
    pluralName: 'BackendTLSPolicies',
    switchHelp: 'Syncs policies for TLS between Gateways and Services.',
  }),
  ...buildToHostKindHelp({
    path: 'referenceGrants',
    pluralName: 'ReferenceGrants',
    switchHelp: 'With auto, grants are synced along with routes, but only if namespaces are synced too.',
  }),
})

const hostsInitContainerHelp: HelpTable = {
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
    pluralName: 'pods',
    direction: 'to',
    switchHelp: 'Syncs pods to the host cluster, where they run.',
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
  ...nestHelp('rewriteHosts.initContainer', hostsInitContainerHelp),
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

const namespaceMappingsHelp: HelpTable = {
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

const customResourcesHelp: HelpTable = {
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
    ...buildToHostKindHelp({
      path: 'secrets',
      pluralName: 'Secrets',
      switchHelp: 'Syncs Secrets that pods and other synced objects use.',
    }),
    'secrets.all': {
      help: 'Syncs every Secret of the virtual cluster, whether used or not.',
    },
    ...buildToHostKindHelp({
      path: 'configMaps',
      pluralName: 'ConfigMaps',
      switchHelp: 'Syncs ConfigMaps that pods and other synced objects use.',
    }),
    'configMaps.all': {
      help: 'Syncs every ConfigMap of the virtual cluster, whether used or not.',
    },
    ...buildToHostKindHelp({
      path: 'services',
      pluralName: 'Services',
      switchHelp: 'Syncs Services to the host cluster, so that they route to the synced pods.',
    }),
    ...buildToHostKindHelp({
      path: 'endpoints',
      pluralName: 'Endpoints',
      switchHelp: 'Syncs Endpoints that tenants create.',
    }),
    ...buildToHostKindHelp({
      path: 'endpointSlices',
      pluralName: 'EndpointSlices',
      switchHelp: 'Syncs EndpointSlices that tenants create.',
    }),
    ...buildToHostKindHelp({
      path: 'ingresses',
      pluralName: 'Ingresses',
      switchHelp:
        'Syncs Ingresses, so that an Ingress controller in the host cluster serves them. If off, they are accepted but have no effect. Tenants can use any host name and class, including those of others.',
    }),
    ...buildToHostKindHelp({
      path: 'networkPolicies',
      pluralName: 'NetworkPolicies',
      switchHelp:
        'Syncs network policies, which otherwise have no effect. Needs a network plugin that enforces them. Policies add up, so tenants can open what network isolation closes.',
    }),
    ...buildToHostKindHelp({
      path: 'persistentVolumeClaims',
      pluralName: 'PersistentVolumeClaims',
      switchHelp: 'Syncs volume claims, so that the host cluster provides the storage.',
    }),
    ...buildToHostKindHelp({
      path: 'persistentVolumes',
      pluralName: 'PersistentVolumes',
      switchHelp:
        'Syncs persistent volumes that tenants create. They can then mount any path of a node. Volume claims work without this. Needs permissions in the whole host cluster.',
    }),
    ...buildToHostKindHelp({
      path: 'storageClasses',
      pluralName: 'StorageClasses',
      switchHelp:
        'Syncs storage classes that tenants create. New claims that name a class of the host cluster then stay Pending. Cannot be combined with syncing those classes.',
    }),
    ...buildToHostKindHelp({
      path: 'serviceAccounts',
      pluralName: 'ServiceAccounts',
      switchHelp:
        'Syncs service accounts, so that new pods run under their own, as cloud identities require. The cloud must trust the name in the host cluster. Tenants can assume any cloud role that trusts such a name.',
    }),
    ...buildToHostKindHelp({
      path: 'podDisruptionBudgets',
      pluralName: 'PodDisruptionBudgets',
      switchHelp:
        'Syncs disruption budgets, so that drains of host nodes respect them. A budget of a tenant can then block a drain.',
    }),
    ...buildToHostKindHelp({
      path: 'priorityClasses',
      pluralName: 'PriorityClasses',
      switchHelp:
        'Syncs priority classes that tenants create. Their pods can then evict those of others. Cannot be combined with syncing the classes of the host cluster.',
    }),
    ...buildToHostKindHelp({
      path: 'resourceClaims',
      pluralName: 'ResourceClaims',
      switchHelp: 'Syncs device claims, so that the host cluster allocates the devices.',
    }),
    ...buildToHostKindHelp({
      path: 'resourceClaimTemplates',
      pluralName: 'ResourceClaimTemplates',
      switchHelp: 'Syncs templates of device claims to the host cluster.',
    }),
    ...buildToHostKindHelp({
      path: 'volumeSnapshots',
      pluralName: 'VolumeSnapshots',
      switchHelp: 'Syncs volume snapshots to the host cluster. Not in 0.36.0 and 0.36.1.',
    }),
    ...buildToHostKindHelp({
      path: 'volumeSnapshotContents',
      pluralName: 'VolumeSnapshotContents',
      switchHelp: 'Syncs volume snapshot contents to the host cluster. Not in 0.36.0 and 0.36.1.',
    }),
    ...buildToHostKindHelp({
      path: 'namespaces',
      pluralName: 'Namespaces',
      switchHelp:
        'Syncs mapped namespaces to their own host namespaces, where objects keep their names. Cannot be changed later.',
    }),
    ...nestHelp('namespaces', namespaceMappingsHelp),
    ...nestHelp('customResources', customResourcesHelp),
  }),
}
