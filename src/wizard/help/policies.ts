import type { HelpTable } from '../form/step.ts'
import {
  buildMetadataHelp,
  buildNetworkRulesHelp,
  buildWebhookConfigurationsHelp,
  nestHelp,
} from './help-builders.ts'

// The help texts for the section `policies` of the values: admission webhooks, resource limits and network
// policies. Each table maps the dotted path of a setting to its title and help. The key `''` stands for the
// section itself, and `[]` for any item of a list. `nestHelp(path, table)` puts a table below a path.
//
// `annotationPrecedence: 'global'` makes the help say that global annotations override an object's own.

/** Admission webhooks that tenants cannot change. */
export const centralAdmissionHelp: HelpTable = nestHelp('policies.centralAdmission', {
  '': {
    title: 'Central admission',
    help: 'Admission webhooks of the host cluster that also apply in the virtual cluster and cannot be changed there.',
  },
  ...nestHelp(
    'validatingWebhooks',
    buildWebhookConfigurationsHelp({ webhookType: 'validating', allowedAction: 'reject' }),
  ),
  ...nestHelp(
    'mutatingWebhooks',
    buildWebhookConfigurationsHelp({ webhookType: 'mutating', allowedAction: 'change or reject' }),
  ),
  'mutatingWebhooks[].webhooks[].reinvocationPolicy': {
    title: 'Reinvocation',
    help: 'With IfNeeded, the webhook is called again if later webhooks change the object. The default is Never.',
  },
})

/** Gives the amounts of CPU, memory and ephemeral storage below `sectionPath` the same help text. */
const buildResourceAmountsHelp = (sectionPath: string, help: string): HelpTable =>
  nestHelp(sectionPath, { cpu: { help }, memory: { help }, 'ephemeral-storage': { help } })

const limitRangeHelp: HelpTable = {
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
  ...buildResourceAmountsHelp('default', 'The limit for containers that do not set their own.'),
  ...buildResourceAmountsHelp('defaultRequest', 'The request for containers that do not set their own.'),
  ...buildMetadataHelp({ object: 'LimitRange', annotationPrecedence: 'global' }),
}

const resourceQuotaHelp: HelpTable = {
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
  ...buildMetadataHelp({ object: 'ResourceQuota', annotationPrecedence: 'global' }),
}

/** Resource limits and the pod security standard. */
export const limitsHelp: HelpTable = {
  policies: { title: 'Policies', help: 'Limits on what the virtual cluster can use, reach and run.' },
  'policies.podSecurityStandard': {
    title: 'Pod security standard',
    help: 'Pod Security Standard for every namespace of the virtual cluster: privileged, baseline or restricted. Tenants cannot lower it. Without one, privileged pods run on the real nodes, unless the host cluster rejects them.',
  },
  ...nestHelp('policies.limitRange', limitRangeHelp),
  ...nestHelp('policies.resourceQuota', resourceQuotaHelp),
}

const publicEgressHelp: HelpTable = {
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

/** The settings of the network policy in charts before 0.31. */
const legacyNetworkPolicyHelp: HelpTable = {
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
  ...nestHelp('controlPlane', buildNetworkRulesHelp({ subject: 'the control plane', direction: 'ingress' })),
  ...nestHelp('controlPlane', buildNetworkRulesHelp({ subject: 'the control plane', direction: 'egress' })),
  workload: { title: 'Workloads', help: 'Additional rules for the pods of the virtual cluster.' },
  ...nestHelp('workload', buildNetworkRulesHelp({ subject: 'workloads', direction: 'ingress' })),
  ...nestHelp('workload', buildNetworkRulesHelp({ subject: 'workloads', direction: 'egress' })),
  ...nestHelp('workload.publicEgress', publicEgressHelp),
  ...legacyNetworkPolicyHelp,
})
