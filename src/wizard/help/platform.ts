import type { HelpTable } from '../form/step.ts'
import {
  buildApiServiceHelp,
  buildLabelMapHelp,
  buildLabelSelectorHelp,
  buildSwitchHelp,
  nestHelp,
  buildWebhooksHelp,
  buildMetadataHelp,
  buildNetworkRulesHelp,
} from './object-settings.ts'

// The help texts for integrations, vCluster Platform, networking, policies and RBAC.
// Each table maps the dotted path of a setting to its title and help. `[]` stands for a list item, and the
// key `''` for the section itself. `nestHelp(path, table)` puts a table below a path.

const buildSyncSwitchHelp = (key: string, title: string, objects: string): HelpTable =>
  nestHelp(
    key,
    buildSwitchHelp({
      title,
      about: `How ${objects} are synced from the virtual cluster to the host cluster.`,
      action: `Sync ${objects}`,
      effect: `Syncs ${objects} to the host cluster.`,
    }),
  )

const metricsServer: HelpTable = {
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

const certManager: HelpTable = {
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
  ...buildSyncSwitchHelp('sync.toHost.certificates', 'Certificates', 'Certificates'),
  ...buildSyncSwitchHelp('sync.toHost.issuers', 'Issuers', 'Issuers'),
  'sync.fromHost': {
    title: 'From the host',
    help: 'Objects that are synced from the host cluster to the virtual cluster.',
  },
  ...nestHelp('sync.fromHost.clusterIssuers', {
    ...buildSwitchHelp({
      title: 'ClusterIssuers',
      about: 'How ClusterIssuers are synced from the host cluster to the virtual cluster.',
      action: 'Sync ClusterIssuers',
      effect: 'Syncs ClusterIssuers to the virtual cluster. Needs permissions in the whole host cluster.',
    }),
    ...buildLabelMapHelp('ClusterIssuers', 'Which ClusterIssuers are synced. Empty means all of them.'),
  }),
}

const istio: HelpTable = {
  '': { title: 'Istio', help: 'Routing through Istio in the host cluster.' },
  enabled: {
    title: 'Reuse Istio',
    help: 'Syncs Istio objects to the host cluster, where Istio must run in ambient mode without DNS capture. Adds a wake-up port to the Service of the API server.',
  },
  sync: { title: 'Sync', help: 'Which Istio objects are synced.' },
  'sync.toHost': {
    title: 'To the host',
    help: 'Objects that are synced from the virtual cluster to the host cluster.',
  },
  ...buildSyncSwitchHelp('sync.toHost.destinationRules', 'DestinationRules', 'DestinationRules'),
  ...buildSyncSwitchHelp('sync.toHost.gateways', 'Gateways', 'Istio Gateways'),
  ...buildSyncSwitchHelp('sync.toHost.virtualServices', 'VirtualServices', 'VirtualServices'),
}

const kubeVirt: HelpTable = {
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
      about: 'Admission webhooks of KubeVirt.',
      action: 'Apply the webhooks',
      effect: 'Applies the admission webhooks of KubeVirt in the virtual cluster.',
    }),
  ),
  sync: { title: 'Sync', help: 'Which KubeVirt objects are synced.' },
  ...buildSyncSwitchHelp('sync.dataVolumes', 'DataVolumes', 'DataVolumes'),
  ...buildSyncSwitchHelp('sync.virtualMachines', 'VirtualMachines', 'VirtualMachines'),
  ...buildSyncSwitchHelp(
    'sync.virtualMachineInstances',
    'VirtualMachineInstances',
    'VirtualMachineInstances',
  ),
  ...buildSyncSwitchHelp(
    'sync.virtualMachineInstanceMigrations',
    'Migrations',
    'VirtualMachineInstanceMigrations',
  ),
  ...buildSyncSwitchHelp('sync.virtualMachineClones', 'VirtualMachineClones', 'VirtualMachineClones'),
  ...buildSyncSwitchHelp('sync.virtualMachinePools', 'VirtualMachinePools', 'VirtualMachinePools'),
}

const clusterStores = buildSwitchHelp({
  title: 'ClusterSecretStores',
  about: 'How ClusterSecretStores are synced from the host cluster to the virtual cluster.',
  action: 'Sync ClusterSecretStores',
  effect: 'Syncs ClusterSecretStores to the virtual cluster. Needs permissions in the whole host cluster.',
})

const buildSelectorHelp = (objects: string, does: string): HelpTable =>
  nestHelp(
    'selector',
    buildLabelSelectorHelp({ objects, help: `Which ${objects} ${does}. Empty means all of them.` }),
  )

const externalSecrets: HelpTable = {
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
      about: "The operator's admission webhooks.",
      action: 'Apply the webhooks',
      effect: "Applies the operator's admission webhooks in the virtual cluster.",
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
  ...nestHelp('sync.toHost.externalSecrets', buildSelectorHelp('ExternalSecrets', 'are synced')),
  ...buildSyncSwitchHelp('sync.toHost.stores', 'SecretStores', 'SecretStores'),
  ...nestHelp('sync.toHost.stores', buildSelectorHelp('SecretStores', 'are synced')),
  'sync.fromHost': {
    title: 'From the host',
    help: 'Objects that are synced from the host cluster to the virtual cluster.',
  },
  ...nestHelp('sync.fromHost.clusterStores', clusterStores),
  ...nestHelp('sync.fromHost.clusterStores', buildSelectorHelp('ClusterSecretStores', 'are synced')),
  ...buildSyncSwitchHelp('sync.externalSecrets', 'ExternalSecrets (older key)', 'ExternalSecrets'),
  ...buildSyncSwitchHelp('sync.stores', 'SecretStores (older key)', 'SecretStores'),
  ...nestHelp('sync.clusterStores', {
    ...clusterStores,
    ...buildLabelMapHelp(
      'ClusterSecretStores',
      'Which ClusterSecretStores are synced. Empty means all of them.',
    ),
  }),
}

const netris: HelpTable = {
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
  ...nestHelp('metricsServer', metricsServer),
  ...nestHelp('certManager', certManager),
  ...nestHelp('istio', istio),
  ...nestHelp('kubeVirt', kubeVirt),
  ...nestHelp('externalSecrets', externalSecrets),
  ...nestHelp('netris', netris),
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

const access: HelpTable = {
  apiKey: { title: 'Access key', help: 'The Secret with the access key for the platform.' },
  'apiKey.secretName': {
    title: 'Secret',
    help: 'Name of the Secret. Empty means vcluster-platform-api-key.',
  },
  'apiKey.namespace': {
    title: 'Namespace',
    help: 'Namespace of the Secret. Empty means that of the control plane.',
  },
  'apiKey.createRBAC': {
    title: 'Create the Role',
    help: 'Lets the control plane read the Secret in another namespace.',
  },
  project: { title: 'Project', help: 'Platform project that the virtual cluster belongs to.' },
}

const exclusion: HelpTable = {
  '': { title: 'Exclusions', help: 'Workloads that never sleep.' },
  selector: { title: 'Selector', help: 'Which workloads never sleep.' },
  'selector.labels': { help: 'Labels that exclude a workload from sleep.' },
}

const sleep: HelpTable = {
  '': { title: 'Sleep', help: 'Stops workloads while nobody uses the virtual cluster.' },
  auto: { title: 'Automatic sleep', help: 'When workloads are put to sleep and woken.' },
  'auto.afterInactivity': {
    help: 'Idle time after which workloads are scaled down, such as 3h. The largest unit is h. Needs vCluster Platform.',
  },
  'auto.schedule': { help: 'When workloads are put to sleep, as a cron expression.' },
  'auto.timezone': {
    help: 'Time zone of the schedules, such as Europe/London. Empty means UTC.',
  },
  'auto.wakeup': { title: 'Wake-up', help: 'Wakes workloads on a schedule, without waiting for activity.' },
  'auto.wakeup.schedule': {
    help: 'When workloads are woken, as a cron expression.',
  },
  ...nestHelp('auto.exclude', exclusion),
}

const sleepMode: HelpTable = {
  '': { title: 'Sleep mode', help: 'Stops workloads while nobody uses the virtual cluster.' },
  enabled: {
    title: 'Use sleep mode',
    help: 'Enables sleep mode. If off, the other settings have no effect.',
  },
  timeZone: {
    help: 'Time zone of the schedules, such as Europe/London. Empty means UTC.',
  },
  autoSleep: { title: 'Automatic sleep', help: 'When workloads are put to sleep.' },
  'autoSleep.afterInactivity': {
    help: 'Idle time after which workloads are scaled down, such as 3h. The largest unit is h. Needs vCluster Platform.',
  },
  'autoSleep.schedule': { help: 'When workloads are put to sleep, as a cron expression.' },
  ...nestHelp('autoSleep.exclude', exclusion),
}

const wakeup: HelpTable = {
  '': { title: 'Wake-up', help: 'Wakes workloads on a schedule, without waiting for activity.' },
  schedule: { help: 'When workloads are woken, as a cron expression.' },
}

/** Platform connection, sleep and deletion. Snapshots are in `deploy.ts`. */
export const platformHelp: HelpTable = {
  ...nestHelp('platform', {
    '': { title: 'Platform', help: 'The connection to vCluster Platform.' },
    ...access,
  }),
  external: { title: 'External (older key)', help: 'Settings for products outside the chart, up to 0.31.' },
  ...nestHelp('external.platform', {
    '': { title: 'Platform (older key)', help: 'The connection to vCluster Platform, up to 0.31.' },
    ...access,
  }),
  ...nestHelp('sleep', sleep),
  ...nestHelp('sleepMode', { ...sleepMode, ...nestHelp('autoWakeup', wakeup) }),
  ...nestHelp('experimental.sleepMode', { ...sleepMode, ...nestHelp('autoSleep.wakeup', wakeup) }),
  ...nestHelp('deletion', {
    '': { title: 'Deletion', help: 'Protection from deletion, and automatic deletion when idle.' },
    prevent: { title: 'Prevent deletion', help: 'Protects the virtual cluster from being deleted.' },
    auto: { title: 'Automatic deletion', help: 'When the virtual cluster is deleted automatically.' },
    'auto.afterInactivity': {
      title: 'After inactivity',
      help: 'Idle time after which the virtual cluster is deleted, such as 720h.',
    },
  }),
}

/** Telemetry, logging, and single settings at the top level. */
export const generalHelp: HelpTable = {
  ...nestHelp('telemetry', {
    '': { title: 'Telemetry', help: 'Usage data that the control plane sends.' },
    enabled: {
      help: 'Lets the control plane send usage data. Turn it off if there is no internet access.',
    },
    instanceCreator: {
      title: 'Creator',
      help: 'Tool that created the virtual cluster, as reported in usage data. The tool sets this itself.',
    },
    machineID: {
      title: 'Machine',
      help: 'Identifier of the machine that created it, as reported in usage data.',
    },
    platformUserID: {
      title: 'Platform user',
      help: 'Identifier of the platform user, as reported in usage data.',
    },
    platformInstanceID: {
      title: 'Platform instance',
      help: 'Identifier of the platform, as reported in usage data.',
    },
  }),
  ...nestHelp('logging', {
    '': { title: 'Logging', help: 'Log format of the control plane.' },
    encoding: {
      help: 'Format of the log lines: console for people, json for log collectors.',
    },
    file: { title: 'Log file', help: 'A log file that sidecars can read.' },
    'file.enabled': {
      title: 'Write a log file',
      help: 'Also writes the log to the volume vcluster-logs, which sidecars can mount. Uses up to 600Mi.',
    },
  }),
  global: {
    title: 'Global values',
    help: 'Values that a parent chart shares with its subcharts. This chart does not read them.',
  },
  pro: {
    title: 'Pro (older key)',
    help: 'Adds permissions for the platform to the ClusterRole. It does not enable any features.',
  },
  serviceCIDR: {
    title: 'Service addresses (older key)',
    help: 'Older key for the Service address range.',
  },
}

const replicateServices: HelpTable = {
  '': {
    help: 'Services that are replicated between the host cluster and the virtual cluster.',
  },
  toHost: {
    title: 'To the host',
    help: 'Services of the virtual cluster that the host cluster can reach. Each needs a free name there, and its copy stays if you remove the entry.',
  },
  'toHost[]': { title: 'Service', help: 'One Service of the virtual cluster and the name of its copy.' },
  'toHost[].from': { title: 'From', help: 'Service in the virtual cluster, as namespace/name.' },
  'toHost[].to': {
    title: 'To',
    help: 'Name of the copy, which is created in the host namespace of the virtual cluster.',
  },
  fromHost: {
    title: 'From the host',
    help: 'Services of the host cluster that tenants can reach. The control plane can then read all Services and endpoints there. From 0.25, removing an entry deletes its copy.',
  },
  'fromHost[]': { title: 'Service', help: 'One Service in the host cluster and where it is copied to.' },
  'fromHost[].from': {
    title: 'From',
    help: 'Service in the host cluster, as namespace/name. Without a namespace, the host namespace of the virtual cluster is used. The type ExternalName does not work.',
  },
  'fromHost[].to': { title: 'To', help: 'The copy in the virtual cluster, as namespace/name.' },
}

const resolveDns: HelpTable = {
  '': {
    help: 'DNS names that resolve to something else. Needs CoreDNS inside the control plane.',
  },
  '[]': {
    title: 'DNS rule',
    help: 'A host name, Service or namespace of the virtual cluster, and what it resolves to.',
  },
  '[].hostname': { title: 'Host name', help: 'Host name that the rule matches.' },
  '[].service': {
    title: 'Service',
    help: 'Service in the virtual cluster that the rule matches, as namespace/name.',
  },
  '[].namespace': {
    title: 'Namespace',
    help: 'Namespace in the virtual cluster whose Services the rule matches.',
  },
  '[].target': { title: 'Target', help: 'What the name resolves to.' },
  '[].target.hostname': { title: 'Host name', help: 'Resolves to another host name.' },
  '[].target.ip': { title: 'IP address', help: 'Resolves to a fixed IP address.' },
  '[].target.hostService': {
    title: 'Host Service',
    help: 'Resolves to a Service in the host cluster, as namespace/name.',
  },
  '[].target.hostNamespace': {
    title: 'Host namespace',
    help: 'Resolves to the Services in a host cluster namespace.',
  },
  '[].target.vClusterService': {
    title: 'Service of another virtual cluster',
    help: 'Resolves to a Service in another virtual cluster: host namespace/virtual cluster/namespace/name.',
  },
}

const advanced: HelpTable = {
  '': { title: 'Advanced', help: 'Cluster domain, host cluster DNS and access to kubelets.' },
  clusterDomain: {
    help: 'Domain suffix of Service names in the virtual cluster.',
  },
  fallbackHostCluster: {
    help: 'Forwards unknown names to the host cluster DNS, so that host Services resolve as name.namespace.',
  },
  proxyKubelets: {
    title: 'Kubelet proxy',
    help: 'How tools in the virtual cluster reach kubelets for metrics of their own pods.',
  },
  'proxyKubelets.byHostname': {
    help: 'Gives nodes a host name that routes through the control plane. Some tools need an IP address instead.',
  },
  'proxyKubelets.byIP': {
    help: 'Creates a Service for each node in the host cluster. Its IP represents the node and routes through the control plane.',
  },
}

/** Address ranges, DNS, and Services shared with the host cluster. */
export const networkingHelp: HelpTable = nestHelp('networking', {
  '': { title: 'Networking', help: 'Address ranges, DNS, and Services shared with the host cluster.' },
  podCIDR: {
    help: 'Address range of pods on private nodes. It must not overlap with other networks in use.',
  },
  serviceCIDR: {
    help: 'Address range of Services, for private nodes or if the range of the host cluster cannot be detected.',
  },
  ...nestHelp('replicateServices', replicateServices),
  ...nestHelp('resolveDNS', resolveDns),
  ...nestHelp('advanced', advanced),
})

/** Admission webhooks that tenants cannot change. */
export const centralAdmissionHelp: HelpTable = nestHelp('policies.centralAdmission', {
  '': {
    title: 'Central admission',
    help: 'Admission webhooks of the host cluster that also apply in the virtual cluster and cannot be changed there.',
  },
  ...nestHelp(
    'validatingWebhooks',
    buildWebhooksHelp({ webhookType: 'validating', allowedAction: 'reject' }),
  ),
  ...nestHelp(
    'mutatingWebhooks',
    buildWebhooksHelp({ webhookType: 'mutating', allowedAction: 'change or reject' }),
  ),
  'mutatingWebhooks[].webhooks[].reinvocationPolicy': {
    title: 'Reinvocation',
    help: 'With IfNeeded, the webhook is called again if later webhooks change the object. The default is Never.',
  },
})

/** The resources that have their own fields. */
const buildAmountsHelp = (key: string, help: string): HelpTable =>
  nestHelp(key, { cpu: { help }, memory: { help }, 'ephemeral-storage': { help } })

const limitRange: HelpTable = {
  '': {
    title: 'Limit range',
    help: 'Default requests and limits for containers in the host namespace.',
  },
  enabled: {
    title: 'Create a LimitRange',
    help: 'Also applies to the control plane. With auto, it is created if the resource quota is on.',
  },
  default: { title: 'Default limits', help: 'Limits for containers that do not set any, by resource.' },
  defaultRequest: {
    title: 'Default requests',
    help: 'Requests for containers that do not set any, by resource.',
  },
  max: { help: 'Containers with higher limits are rejected.' },
  min: { help: 'Containers with lower requests are rejected.' },
  ...buildAmountsHelp('default', 'The limit for containers that do not set their own.'),
  ...buildAmountsHelp('defaultRequest', 'The request for containers that do not set their own.'),
  ...buildMetadataHelp({ object: 'LimitRange', wins: 'global' }),
}

const resourceQuota: HelpTable = {
  '': { title: 'Resource quota', help: 'How much the whole host namespace can use.' },
  enabled: {
    title: 'Create a ResourceQuota',
    help: 'Limits what the control plane and workloads use together. Tenants cannot see the quota, and learn of a rejection from an event. With auto, it is created if the limit range is on.',
  },
  quota: {
    help: 'Limits by resource or kind of object. The control plane, etcd and CoreDNS count too. Keys that you omit keep their defaults, such as no node ports.',
  },
  scopes: {
    title: 'Scopes',
    help: 'Restricts the quota to pods with all of these properties, such as BestEffort.',
  },
  scopeSelector: {
    title: 'Scope selector',
    help: 'Restricts the quota to pods that meet conditions, such as a priority class.',
  },
  ...buildMetadataHelp({ object: 'ResourceQuota', wins: 'global' }),
}

/** Resource limits and the pod security standard. */
export const limitsHelp: HelpTable = {
  policies: { title: 'Policies', help: 'Limits on what the virtual cluster can use, reach and run.' },
  'policies.podSecurityStandard': {
    title: 'Pod security standard',
    help: 'Pod Security Standard for every namespace of the virtual cluster: privileged, baseline or restricted. Tenants cannot lower it. Without one, privileged pods run on the real nodes, unless the host cluster rejects them.',
  },
  ...nestHelp('policies.limitRange', limitRange),
  ...nestHelp('policies.resourceQuota', resourceQuota),
}

const publicEgress: HelpTable = {
  '': { title: 'Public destinations', help: 'What workloads can reach outside the host cluster.' },
  enabled: {
    title: 'Internet access',
    help: 'Allows workloads to reach public addresses. If off, only the egress rules apply.',
  },
  cidr: { title: 'CIDR', help: 'Address range that workloads can reach. The default is any address.' },
  except: {
    help: 'Parts of the range that stay blocked. The default is private networks.',
  },
}

const settingsBefore031: HelpTable = {
  outgoingConnections: {
    title: 'Outgoing connections',
    help: 'What workloads can reach outside the virtual cluster.',
  },
  'outgoingConnections.ipBlock': { title: 'IP range', help: 'Addresses that workloads can reach.' },
  'outgoingConnections.ipBlock.cidr': { title: 'CIDR', help: 'Address range that workloads can reach.' },
  'outgoingConnections.ipBlock.except': {
    help: 'Parts of the range that stay blocked.',
  },
  'outgoingConnections.platform': {
    title: 'Reach the platform',
    help: 'Allows the control plane to reach platform pods in any namespace.',
  },
  extraControlPlaneRules: {
    help: 'Egress rules that allow more traffic from the control plane, for example to an external database.',
  },
  extraWorkloadRules: {
    help: 'Egress rules that allow more traffic from workloads.',
  },
}

/** Network isolation in the host cluster. */
export const networkPolicyHelp: HelpTable = nestHelp('policies.networkPolicy', {
  '': {
    title: 'Network policy',
    help: 'Which traffic of the control plane and workloads is allowed in the host cluster.',
  },
  enabled: {
    title: 'Isolate the network',
    help: 'Creates NetworkPolicies that block private address ranges and, from 0.31, incoming traffic. The internet stays open. Needs a network plugin that enforces them.',
  },
  fallbackDns: {
    title: 'Fallback DNS server',
    help: 'DNS server that CoreDNS uses if the host cluster DNS does not respond.',
  },
  labels: { title: 'Labels', help: 'Labels added to the network policies.' },
  annotations: {
    title: 'Annotations',
    help: 'Annotations of the network policies. Global annotations with the same key override them.',
  },
  controlPlane: { title: 'Control plane', help: 'Additional rules for the control plane.' },
  ...nestHelp('controlPlane', buildNetworkRulesHelp({ who: 'the control plane', key: 'ingress' })),
  ...nestHelp('controlPlane', buildNetworkRulesHelp({ who: 'the control plane', key: 'egress' })),
  workload: { title: 'Workloads', help: 'Additional rules for the pods of the virtual cluster.' },
  ...nestHelp('workload', buildNetworkRulesHelp({ who: 'workloads', key: 'ingress' })),
  ...nestHelp('workload', buildNetworkRulesHelp({ who: 'workloads', key: 'egress' })),
  ...nestHelp('workload.publicEgress', publicEgress),
  ...settingsBefore031,
})

const buildRoleRulesHelp = (name: string): HelpTable => ({
  extraRules: { help: `Rules added to those that the chart creates in the ${name}.` },
  overwriteRules: {
    title: 'Custom rules',
    help: `Replaces all rules of the ${name}, including extra rules. Features then lack any permission that you do not list.`,
  },
})

/** Permissions of the control plane in the host cluster. */
export const rbacHelp: HelpTable = nestHelp('rbac', {
  '': { title: 'RBAC', help: 'Permissions of the control plane in the host cluster.' },
  role: { title: 'Role', help: 'Permissions in the host namespace of the virtual cluster.' },
  'role.enabled': {
    help: 'Creates the Role and its binding. If off, you must grant these permissions yourself.',
  },
  ...nestHelp('role', buildRoleRulesHelp('Role')),
  clusterRole: { title: 'ClusterRole', help: 'Permissions in the whole host cluster.' },
  'clusterRole.enabled': {
    help: 'With auto, it is created if a feature needs it. If off, such features fail unless you grant the permissions.',
  },
  ...nestHelp('clusterRole', buildRoleRulesHelp('ClusterRole')),
  enableVolumeSnapshotRules: {
    title: 'Rules for volume snapshots',
    help: 'Permissions that volume snapshots need.',
  },
  'enableVolumeSnapshotRules.enabled': {
    help: 'Adds permissions for volume snapshots. With auto, they are omitted for private nodes. Chart 0.36 rejects it.',
  },
})
