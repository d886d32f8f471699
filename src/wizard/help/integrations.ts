import type { HelpTable } from '../form/step.ts'
import {
  buildApiServiceHelp,
  buildSelectorLabelsHelp,
  buildLabelSelectorHelp,
  buildSwitchHelp,
  nestHelp,
} from './help-builders.ts'

// The help texts for the section `integrations` of the values. Each table maps the dotted path of a setting
// to its title and help. The key `''` stands for the section itself. `nestHelp(path, table)` puts a table
// below a path.

interface SyncSwitchTexts {
  readonly path: string
  /** The synced objects as a sentence names them, such as "Istio Gateways". */
  readonly pluralName: string
  /** The title of the section, if it is not `pluralName`. */
  readonly title?: string
}

const metricsServerHelp: HelpTable = {
  '': { title: 'Metrics server', help: 'Metrics from the metrics server of the host cluster.' },
  enabled: {
    title: 'Reuse the metrics server',
    help: 'Makes kubectl top and autoscaling on CPU or memory work. Needs a metrics server in the host cluster. Tenants see the load of the nodes that they can see.',
  },
  nodes: {
    title: 'Node metrics',
    help: 'Forwards requests for node metrics. Needs permissions in the whole host cluster.',
  },
  pods: { title: 'Pod metrics', help: 'Forwards requests for pod metrics.' },
  ...nestHelp('apiService', buildApiServiceHelp('metrics server', 'metrics-server in kube-system')),
}

const certManagerHelp: HelpTable = {
  '': { title: 'cert-manager', help: 'Certificates from the cert-manager of the host cluster.' },
  enabled: {
    title: 'Reuse cert-manager',
    help: 'Makes cert-manager resources available in the virtual cluster. The cert-manager of the host cluster processes them. Tenants can use every ClusterIssuer, unless you select some by their labels.',
  },
  sync: { title: 'Sync', help: 'Which cert-manager objects are synced.' },
  'sync.toHost': {
    title: 'To the host',
    help: 'Objects that are synced from the virtual cluster to the host cluster.',
  },
  ...buildSyncSwitchHelp({ path: 'sync.toHost.certificates', pluralName: 'Certificates' }),
  ...buildSyncSwitchHelp({ path: 'sync.toHost.issuers', pluralName: 'Issuers' }),
  'sync.fromHost': {
    title: 'From the host',
    help: 'Objects that are synced from the host cluster to the virtual cluster.',
  },
  ...nestHelp('sync.fromHost.clusterIssuers', {
    ...buildSwitchHelp({
      title: 'ClusterIssuers',
      sectionHelp: 'How ClusterIssuers are synced from the host cluster to the virtual cluster.',
      switchTitle: 'Sync ClusterIssuers',
      switchHelp: 'Syncs ClusterIssuers to the virtual cluster. Needs permissions in the whole host cluster.',
    }),
    ...buildSelectorLabelsHelp('ClusterIssuers', 'Which ClusterIssuers are synced. Empty means all of them.'),
  }),
}

const istioHelp: HelpTable = {
  '': {
    title: 'Istio',
    help: 'Routing through Istio in the host cluster. Deprecated from 0.38, with no date for its removal.',
  },
  enabled: {
    title: 'Reuse Istio',
    help: 'Syncs Istio objects to the host cluster, where Istio must run in ambient mode without DNS capture. Adds a wake-up port to the Service of the API server. Deprecated from 0.38.',
  },
  sync: { title: 'Sync', help: 'Which Istio objects are synced.' },
  'sync.toHost': {
    title: 'To the host',
    help: 'Objects that are synced from the virtual cluster to the host cluster.',
  },
  ...buildSyncSwitchHelp({ path: 'sync.toHost.destinationRules', pluralName: 'DestinationRules' }),
  ...buildSyncSwitchHelp({ path: 'sync.toHost.gateways', pluralName: 'Istio Gateways', title: 'Gateways' }),
  ...buildSyncSwitchHelp({ path: 'sync.toHost.virtualServices', pluralName: 'VirtualServices' }),
}

const kubeVirtHelp: HelpTable = {
  '': { title: 'KubeVirt', help: 'Virtual machines that run on KubeVirt in the host cluster.' },
  enabled: {
    title: 'Reuse KubeVirt',
    help: 'Makes KubeVirt resources available in the virtual cluster. The KubeVirt of the host cluster processes them. The Pod Security Standard does not check these virtual machines.',
  },
  ...nestHelp('apiService', buildApiServiceHelp('KubeVirt API', 'virt-api in kubevirt')),
  ...nestHelp(
    'webhook',
    buildSwitchHelp({
      title: 'Webhooks',
      sectionHelp: 'Admission webhooks of KubeVirt.',
      switchTitle: 'Apply the webhooks',
      switchHelp: 'Applies the admission webhooks of KubeVirt in the virtual cluster.',
    }),
  ),
  sync: { title: 'Sync', help: 'Which KubeVirt objects are synced.' },
  ...buildSyncSwitchHelp({ path: 'sync.dataVolumes', pluralName: 'DataVolumes' }),
  ...buildSyncSwitchHelp({ path: 'sync.virtualMachines', pluralName: 'VirtualMachines' }),
  ...buildSyncSwitchHelp({ path: 'sync.virtualMachineInstances', pluralName: 'VirtualMachineInstances' }),
  ...buildSyncSwitchHelp({
    path: 'sync.virtualMachineInstanceMigrations',
    pluralName: 'VirtualMachineInstanceMigrations',
    title: 'Migrations',
  }),
  ...buildSyncSwitchHelp({ path: 'sync.virtualMachineClones', pluralName: 'VirtualMachineClones' }),
  ...buildSyncSwitchHelp({ path: 'sync.virtualMachinePools', pluralName: 'VirtualMachinePools' }),
}

const clusterSecretStoresHelp = buildSwitchHelp({
  title: 'ClusterSecretStores',
  sectionHelp: 'How ClusterSecretStores are synced from the host cluster to the virtual cluster.',
  switchTitle: 'Sync ClusterSecretStores',
  switchHelp:
    'Syncs ClusterSecretStores to the virtual cluster. Needs permissions in the whole host cluster.',
})

const externalSecretsHelp: HelpTable = {
  '': { title: 'External Secrets', help: 'Secrets from the External Secrets Operator in the host cluster.' },
  enabled: {
    title: 'Reuse the operator',
    help: 'Makes External Secrets resources available in the virtual cluster. The operator in the host cluster processes them. Tenants get whatever a cluster store can read.',
  },
  version: {
    title: 'API version',
    help: 'API version of the resources. Empty means the storage version of the host cluster.',
  },
  ...nestHelp(
    'webhook',
    buildSwitchHelp({
      title: 'Webhooks',
      sectionHelp: "The operator's admission webhooks.",
      switchTitle: 'Apply the webhooks',
      switchHelp: "Applies the operator's admission webhooks in the virtual cluster.",
    }),
  ),
  sync: { title: 'Sync', help: 'Which objects of the operator are synced.' },
  'sync.toHost': {
    title: 'To the host',
    help: 'Objects that are synced from the virtual cluster to the host cluster.',
  },
  'sync.toHost.externalSecrets': {
    title: 'ExternalSecrets',
    help: 'Which ExternalSecrets are synced to the host cluster.',
  },
  ...nestHelp('sync.toHost.externalSecrets', buildSyncSelectorHelp('ExternalSecrets')),
  ...buildSyncSwitchHelp({ path: 'sync.toHost.stores', pluralName: 'SecretStores' }),
  ...nestHelp('sync.toHost.stores', buildSyncSelectorHelp('SecretStores')),
  'sync.fromHost': {
    title: 'From the host',
    help: 'Objects that are synced from the host cluster to the virtual cluster.',
  },
  ...nestHelp('sync.fromHost.clusterStores', clusterSecretStoresHelp),
  ...nestHelp('sync.fromHost.clusterStores', buildSyncSelectorHelp('ClusterSecretStores')),
  ...buildSyncSwitchHelp({
    path: 'sync.externalSecrets',
    pluralName: 'ExternalSecrets',
    title: 'ExternalSecrets (older key)',
  }),
  ...buildSyncSwitchHelp({
    path: 'sync.stores',
    pluralName: 'SecretStores',
    title: 'SecretStores (older key)',
  }),
  ...nestHelp('sync.clusterStores', {
    ...clusterSecretStoresHelp,
    ...buildSelectorLabelsHelp(
      'ClusterSecretStores',
      'Which ClusterSecretStores are synced. Empty means all of them.',
    ),
  }),
}

const netrisHelp: HelpTable = {
  '': { title: 'Netris', help: 'Networks from Netris.' },
  enabled: { title: 'Use Netris', help: 'Enables the Netris integration.' },
  connector: { title: 'Connector', help: 'Platform connector for Netris.' },
  kubeVip: { title: 'kube-vip', help: 'The virtual IP of the API server in a Netris network.' },
  'kubeVip.serverCluster': { title: 'Server cluster', help: 'Name of the server cluster in Netris.' },
  'kubeVip.bridge': { title: 'Bridge', help: 'Name of the bridge interface.' },
  'kubeVip.ipRange': { title: 'IP range', help: 'Address range for the virtual IP.' },
}

/** Software in the host cluster that the virtual cluster uses. */
export const integrationsHelp: HelpTable = nestHelp('integrations', {
  '': {
    title: 'Integrations',
    help: 'Software in the host cluster that the virtual cluster uses instead of its own.',
  },
  ...nestHelp('metricsServer', metricsServerHelp),
  ...nestHelp('certManager', certManagerHelp),
  ...nestHelp('istio', istioHelp),
  ...nestHelp('kubeVirt', kubeVirtHelp),
  ...nestHelp('externalSecrets', externalSecretsHelp),
  ...nestHelp('netris', netrisHelp),
  ...nestHelp('argoCD', {
    '': { title: 'Argo CD', help: 'Applications that an external Argo CD deploys into the virtual cluster.' },
    enabled: {
      title: 'Use Argo CD',
      help: 'Enables the Argo CD integration. Required for Applications.',
    },
    connector: {
      title: 'Connector',
      help: 'Platform connector for Argo CD.',
    },
    cluster: { title: 'Cluster', help: 'The virtual cluster as Argo CD lists it.' },
    'cluster.metadata': { title: 'Metadata', help: 'Lets an ApplicationSet select the virtual cluster.' },
    'cluster.metadata.labels': { title: 'Labels', help: 'Labels of the cluster in Argo CD.' },
    'cluster.metadata.annotations': { title: 'Annotations', help: 'Annotations of the cluster in Argo CD.' },
  }),
  ...nestHelp('observability', {
    '': { title: 'Observability', help: 'Sends metrics to vCluster Platform 5.0 or later.' },
    enabled: { title: 'Send metrics', help: 'Delivers the credentials for metrics. Needs a connector.' },
    connector: { title: 'Connector', help: 'Platform connector for observability.' },
    gatewaySecret: {
      title: 'Secret',
      help: 'Where the credentials are stored, if not in observability/metrics-writer.',
    },
    'gatewaySecret.namespace': { title: 'Namespace', help: 'Namespace of the Secret.' },
    'gatewaySecret.name': { title: 'Name', help: 'Name of the Secret.' },
  }),
})

/** Builds the help for a section whose switch syncs one kind of object to the host cluster. */
function buildSyncSwitchHelp({ path, pluralName, title = pluralName }: SyncSwitchTexts): HelpTable {
  const sectionHelp = buildSwitchHelp({
    title,
    sectionHelp: `How ${pluralName} are synced from the virtual cluster to the host cluster.`,
    switchTitle: `Sync ${pluralName}`,
    switchHelp: `Syncs ${pluralName} to the host cluster.`,
  })
  return nestHelp(path, sectionHelp)
}

/** Builds the help for the label selector that limits which objects of one kind are synced. */
function buildSyncSelectorHelp(pluralName: string): HelpTable {
  const help = `Which ${pluralName} are synced. Empty means all of them.`
  return nestHelp('selector', buildLabelSelectorHelp({ pluralName, help }))
}
