import type { HelpTable } from '../form/step.ts'
import { nestHelp } from './help-builders.ts'

// The help texts for the section `networking` of the values. Each table maps the dotted path of a setting to
// its title and help. The key `''` stands for the section itself, and `[]` for any item of a list.
// `nestHelp(path, table)` puts a table below a path.

const replicateServicesHelp: HelpTable = {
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

const resolveDnsHelp: HelpTable = {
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

const advancedNetworkingHelp: HelpTable = {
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
  ...nestHelp('replicateServices', replicateServicesHelp),
  ...nestHelp('resolveDNS', resolveDnsHelp),
  ...nestHelp('advanced', advancedNetworkingHelp),
})
