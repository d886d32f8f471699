import type { HelpTable } from '../form/step.ts'
import { buildResourcesHelp, buildVolumeMountsHelp, nestHelp } from './help-builders.ts'

// The help texts for the sections of `controlPlane` and of its StatefulSet. Each table maps the dotted path
// of a setting to its title and help. The key `''` stands for the section itself, and `[]` for any item of a
// list. `nestHelp(path, table)` puts a table below a path.

/** Sections and single settings directly below `controlPlane`. */
export const controlPlaneSectionsHelp: HelpTable = {
  controlPlane: {
    title: 'Control plane',
    help: 'The API server of the virtual cluster, with its store, pods, DNS and access.',
  },
  'controlPlane.endpoint': {
    help: 'Host and port that private nodes use to reach the API server. The host is added to its certificate. Rejected without private nodes.',
  },
  'controlPlane.hostPathMapper': {
    title: 'Host path mapper',
    help: 'Lets log collectors in the virtual cluster find the log files of its pods on the nodes.',
  },
  'controlPlane.hostPathMapper.enabled': {
    title: 'Map host paths',
    help: 'Lets a host path mapper link log files on the nodes to the pod names in the virtual cluster.',
  },
  'controlPlane.hostPathMapper.central': {
    title: 'Central mapper',
    help: 'Uses one mapper for the whole host cluster, which you install, instead of one per virtual cluster.',
  },
  'controlPlane.serviceMonitor': {
    title: 'Service monitor',
    help: 'Lets the Prometheus Operator collect metrics from the control plane.',
  },
  'controlPlane.serviceMonitor.enabled': {
    help: 'Creates a ServiceMonitor for the control plane. The host cluster needs the ServiceMonitor CRD.',
  },
  'controlPlane.serviceMonitor.interval': {
    title: 'Interval',
    help: 'How often Prometheus collects the metrics, such as 60s.',
  },
  'controlPlane.serviceMonitor.labels': {
    help: 'Labels added to the ServiceMonitor, for example the one that your Prometheus selects.',
  },
  'controlPlane.serviceMonitor.annotations': {
    title: 'Annotations',
    help: 'Annotations of the ServiceMonitor. They override global annotations with the same key.',
  },
}

const podDnsHelp: HelpTable = {
  dnsConfig: {
    title: 'DNS settings',
    help: 'Name servers, search domains and resolver options of the control-plane pods.',
  },
  'dnsConfig.options[]': {
    title: 'Resolver option',
    help: 'One option of the resolver, with or without a value.',
  },
  'dnsConfig.options[].name': { title: 'Option', help: 'Name of the resolver option, such as ndots.' },
  'dnsConfig.options[].value': { title: 'Value', help: 'Value of the option, if it takes one.' },
  'hostAliases[]': { title: 'Host alias', help: 'One line of the hosts file: an IP address and its names.' },
  'hostAliases[].ip': { title: 'IP address', help: 'IP address that the names resolve to.' },
  'hostAliases[].hostnames': { title: 'Names', help: 'Names that resolve to the IP address.' },
}

const probeSectionsHelp: HelpTable = {
  probes: {
    title: 'Probes',
    help: 'How the kubelet checks whether the control plane has started, is ready and is alive.',
  },
  'probes.startupProbe': { title: 'Startup probe', help: 'How long the control plane can take to start.' },
  'probes.readinessProbe': {
    title: 'Readiness probe',
    help: 'When a control-plane pod receives no more requests.',
  },
  'probes.livenessProbe': { title: 'Liveness probe', help: 'When a hung control plane is restarted.' },
}

/** Sections and list items of the control-plane pods, which the wizard has no fields for. */
export const controlPlanePodSectionsHelp: HelpTable = nestHelp('controlPlane.statefulSet', {
  '': { title: 'Control-plane pods', help: 'The StatefulSet or Deployment that runs the control plane.' },
  highAvailability: {
    title: 'Availability',
    help: 'Number of replicas, and how fast a new leader takes over.',
  },
  image: { title: 'Image', help: 'Registry, repository and version of the control-plane image.' },
  persistence: { title: 'Persistence', help: 'Volumes of the control-plane pods.' },
  'persistence.volumeClaim': {
    title: 'Volume claim',
    help: 'The volume that each control-plane pod claims for its data.',
  },
  pods: { title: 'Pod metadata', help: 'Labels and annotations of the control-plane pods.' },
  scheduling: {
    title: 'Scheduling',
    help: 'Where the replicas run in the host cluster, and how they are spread.',
  },
  security: {
    title: 'Security',
    help: 'Security contexts of the control-plane pods and their main container.',
  },
  ...nestHelp('resources', buildResourcesHelp('each control-plane pod')),
  ...nestHelp('persistence.addVolumeMounts', buildVolumeMountsHelp('the control-plane container')),
  ...podDnsHelp,
  ...probeSectionsHelp,
})
