import type { HelpTable } from '../form/step.ts'
import {
  buildLabelSelectorHelp,
  buildNameMappingsHelp,
  buildPatchesHelp,
  buildSyncedKindHelp,
  nestHelp,
} from './help-builders.ts'

// The help texts for `sync.fromHost`, which copies objects from the host cluster into the virtual cluster.
// Each table maps the dotted path of a setting to its title and help. The key `''` stands for the section
// itself, `[]` for any item of a list, and `*` for any key of a map. `nestHelp(path, table)` puts a table
// below a path.

/** The words for the section of one kind of synced object. */
interface FromHostKindTexts {
  readonly path: string
  /** The title of the section, which also names the objects in sentences: "Secrets". */
  readonly pluralName: string
  /** The help text of the section's `enabled` switch. */
  readonly switchHelp: string
}

const nodesHelp: HelpTable = {
  ...buildSyncedKindHelp({
    title: 'Nodes',
    pluralName: 'nodes',
    direction: 'from',
    switchHelp:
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

const customResourcesHelp: HelpTable = {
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

const onWithOwnSchedulerSentence = 'With auto, it is on if the virtual cluster has its own scheduler.'

/** Objects synced from the host cluster, except Gateways. */
export const syncFromHostHelp: HelpTable = nestHelp('sync.fromHost', {
  '': {
    title: 'From the host',
    help: 'Objects that are synced from the host cluster to the virtual cluster, but not back.',
  },
  ...nestHelp('nodes', nodesHelp),
  ...buildFromHostKindHelp({
    path: 'events',
    pluralName: 'Events',
    switchHelp: 'Shows host cluster events on the objects in the virtual cluster that they refer to.',
  }),
  ...buildKindWithSelectorHelp({
    path: 'ingressClasses',
    pluralName: 'IngressClasses',
    switchHelp:
      'Lists the Ingress classes of the host cluster in the virtual cluster, and deletes all others there. Ingresses can use a class without this.',
  }),
  ...buildKindWithSelectorHelp({
    path: 'gatewayClasses',
    pluralName: 'GatewayClasses',
    switchHelp: 'Syncs Gateway classes, so that tenants can use them.',
  }),
  ...buildKindWithSelectorHelp({
    path: 'runtimeClasses',
    pluralName: 'RuntimeClasses',
    switchHelp:
      'Syncs the runtime classes of the host cluster, so that pods can use them. Classes that exist only in the virtual cluster are deleted.',
  }),
  ...buildKindWithSelectorHelp({
    path: 'priorityClasses',
    pluralName: 'PriorityClasses',
    switchHelp:
      'Syncs the priority classes of the host cluster, so that pods can use them. Classes that exist only in the virtual cluster are deleted. Cannot be combined with syncing them to the host.',
  }),
  ...buildKindWithSelectorHelp({
    path: 'storageClasses',
    pluralName: 'StorageClasses',
    switchHelp:
      'Shows the storage classes of the host cluster with their parameters, so that volumes can be expanded. Deletes all other classes. Cannot be combined with syncing them to the host. With auto, it is on if the virtual cluster has its own scheduler.',
  }),
  ...buildKindWithSelectorHelp({
    path: 'deviceClasses',
    pluralName: 'DeviceClasses',
    switchHelp:
      'Syncs device classes, so that device claims can use them. The control plane does not start if the host cluster lacks the API resource.k8s.io/v1.',
  }),
  ...buildFromHostKindHelp({
    path: 'csiNodes',
    pluralName: 'CSINodes',
    switchHelp: `Syncs the list of storage drivers on each node. ${onWithOwnSchedulerSentence}`,
  }),
  ...buildFromHostKindHelp({
    path: 'csiDrivers',
    pluralName: 'CSIDrivers',
    switchHelp: `Syncs the storage drivers of the host cluster. ${onWithOwnSchedulerSentence}`,
  }),
  ...buildFromHostKindHelp({
    path: 'csiStorageCapacities',
    pluralName: 'CSIStorageCapacities',
    switchHelp: `Syncs information about available storage. ${onWithOwnSchedulerSentence}`,
  }),
  ...buildFromHostKindHelp({
    path: 'volumeSnapshotClasses',
    pluralName: 'VolumeSnapshotClasses',
    switchHelp: 'Syncs volume snapshot classes to the virtual cluster. Not in 0.36.0 and 0.36.1.',
  }),
  ...buildFromHostKindHelp({
    path: 'configMaps',
    pluralName: 'ConfigMaps',
    switchHelp:
      'Syncs the mapped ConfigMaps, and overwrites changes to the copies. From 0.37.9 and 0.38.1, each mapped host namespace must exist, and gets a Role for its ConfigMaps. Before, or with synced namespaces, the control plane can list all ConfigMaps of the host.',
  }),
  ...nestHelp('configMaps', buildNameMappingsHelp('ConfigMaps')),
  ...buildFromHostKindHelp({
    path: 'secrets',
    pluralName: 'Secrets',
    switchHelp:
      'Syncs the mapped Secrets, and overwrites changes to the copies. From 0.37.9 and 0.38.1, each mapped host namespace must exist, and gets a Role for its Secrets. Before, or with synced namespaces, the control plane can read all Secrets of the host.',
  }),
  ...nestHelp('secrets', buildNameMappingsHelp('Secrets')),
  ...nestHelp('customResources', customResourcesHelp),
})

const allowedRoutesHelp: HelpTable = {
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
export const gatewaysFromHostHelp: HelpTable = nestHelp('sync.fromHost.gateways', {
  ...buildSyncedKindHelp({
    title: 'Gateways',
    pluralName: 'Gateways',
    direction: 'from',
    switchHelp:
      'Syncs the mapped Gateways to the virtual cluster, so that its routes can use them. Needs mappings.',
  }),
  ...nestHelp(
    'selector',
    buildLabelSelectorHelp({
      pluralName: 'Gateways',
      help: 'Which of the mapped Gateways are synced. Empty means all of them.',
    }),
  ),
  ...buildNameMappingsHelp('Gateways'),
  ...nestHelp('allowedRoutes', allowedRoutesHelp),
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

function buildFromHostKindHelp({ path, pluralName, switchHelp }: FromHostKindTexts): HelpTable {
  const sectionHelp = buildSyncedKindHelp({
    title: pluralName,
    pluralName,
    direction: 'from',
    switchHelp,
  })
  return nestHelp(path, sectionHelp)
}

/** Builds the help for a kind that also has a label selector for the objects to sync. */
function buildKindWithSelectorHelp(texts: FromHostKindTexts): HelpTable {
  const { path, pluralName } = texts
  const selectorHelp = buildLabelSelectorHelp({
    pluralName,
    help: `Which ${pluralName} are synced to the virtual cluster. Empty means all of them.`,
  })
  return { ...buildFromHostKindHelp(texts), ...nestHelp(`${path}.selector`, selectorHelp) }
}

/**
 * Builds the help for a policy that says which namespaces can use Gateways.
 * @param gatewaysPhrase the Gateways to which the policy applies, such as "this Gateway"
 */
function buildNamespacePolicyHelp(gatewaysPhrase: string): HelpTable {
  return {
    '': {
      title: 'Namespace policy',
      help: `Namespaces of the virtual cluster whose routes can use ${gatewaysPhrase}.`,
    },
    from: { title: 'From', help: 'All, Same for the namespace of the Gateway, or Selector.' },
    ...nestHelp(
      'selector',
      buildLabelSelectorHelp({
        pluralName: 'namespaces',
        help: 'Which namespaces of the virtual cluster, if you choose Selector.',
      }),
    ),
  }
}
