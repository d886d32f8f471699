import type { LabelSelector } from 'kubernetes-types/meta/v1'
import type {
  NetworkPolicyPeer,
  NetworkPolicyPort,
  NetworkPolicy,
  NetworkPolicySpec,
  NetworkPolicyEgressRule,
  NetworkPolicyIngressRule,
} from 'kubernetes-types/networking/v1'
import { mergeLikeSprig } from '../../../text/go/merge.ts'
import { isTruthyInGo } from '../../../text/go/print.ts'
import type { TemplateContext, KubernetesObject, Template } from '../context.ts'
import { emulateToYaml, emulateUnquotedValue, emulateToYamlItems } from './helm-idioms.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import { mergeAnnotations } from './metadata.ts'

// The network policies that isolate a virtual cluster on its host cluster, ported from the vCluster chart's
// templates/networkpolicy.yaml. The `emulate…` functions return the value that YAML would read from the text
// that the chart prints.

interface PodPeer {
  readonly podSelector: LabelSelector
}

const networkPolicyPath = 'policies.networkPolicy'
const controlPlanePolicyPath = 'policies.networkPolicy.controlPlane'
const workloadPolicyPath = 'policies.networkPolicy.workload'

const tcp = (port: number): NetworkPolicyPort => ({ port, protocol: 'TCP' })
const udp = (port: number): NetworkPolicyPort => ({ port, protocol: 'UDP' })

/** The ports that the policies open. The virtual cluster's API server uses 8443, and its DNS 1053. */
const policyPorts = {
  api: [tcp(8443)],
  dns: [tcp(1053), udp(1053)],
  dnsAndApi: [udp(1053), tcp(1053), tcp(8443)],
  /** The API server of a host cluster commonly uses one of these. */
  hostApi: [tcp(443), tcp(8443), tcp(6443)],
} as const

/**
 * The groups of pods on the host cluster that the policies refer to. Those that depend on the release are
 * functions.
 */
export const policyPeers = {
  /** This also selects the pods of deployed etcd. */
  controlPlane: (context: TemplateContext): PodPeer => ({
    podSelector: { matchLabels: { release: context.versionSpecific.getSelectorReleaseName(context) } },
  }),
  workloads: (context: TemplateContext): PodPeer => ({
    podSelector: {
      matchLabels: { 'vcluster.loft.sh/managed-by': context.versionSpecific.getSelectorReleaseName(context) },
    },
  }),
  snapshots: { podSelector: { matchLabels: { app: 'vcluster-snapshot' } } },
  hostDns: {
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'kube-system' } },
    podSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
  },
  platform: { podSelector: { matchLabels: { app: 'loft' } }, namespaceSelector: {} },
} as const

/** Builds the policies for the tenants' workloads, the control plane, CoreDNS and the snapshot pods. */
export const networkPoliciesTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('policies.networkPolicy.enabled'))) return []
  const hasCoreDnsPods =
    isTruthyInGo(context.getValue('controlPlane.coredns.enabled')) &&
    !isTruthyInGo(context.getValue('controlPlane.coredns.embedded'))
  // Policies on the host cluster have no effect on private nodes, but some chart versions create them anyway.
  const usesPrivateNodes = isTruthyInGo(context.getValue('privateNodes.enabled'))
  const hasWorkloadPolicies =
    !usesPrivateNodes || hasOldBehaviour(context, 'workload-policies-with-private-nodes')

  const policies: KubernetesObject[] = []
  if (hasWorkloadPolicies) policies.push(buildWorkloadPolicy(context))
  policies.push(buildControlPlanePolicy(context))
  if (hasCoreDnsPods && hasWorkloadPolicies) policies.push(buildCoreDnsPolicy(context))
  policies.push(buildSnapshotPolicy(context))
  return policies
}

/** Workloads can reach each other, DNS, the control plane and, if enabled, public addresses. */
function buildWorkloadPolicy(context: TemplateContext): KubernetesObject {
  const controlPlane = policyPeers.controlPlane(context)
  const workloads = policyPeers.workloads(context)
  return buildPolicy(context, 'vc-work', {
    podSelector: workloads.podSelector,
    egress: [
      { ports: [...policyPorts.dnsAndApi], to: [controlPlane] },
      { to: [workloads] },
      ...buildPublicEgress(context),
      ...emulateToYamlItems<NetworkPolicyEgressRule>(context.getValue(`${workloadPolicyPath}.egress`)),
    ],
    ingress: [
      { from: [controlPlane] },
      { from: [workloads] },
      ...emulateToYamlItems<NetworkPolicyIngressRule>(context.getValue(`${workloadPolicyPath}.ingress`)),
    ],
  })
}

function buildPublicEgress(context: TemplateContext): NetworkPolicyEgressRule[] {
  if (!isTruthyInGo(context.getValue(`${workloadPolicyPath}.publicEgress.enabled`))) return []
  const cidr = emulateUnquotedValue<string>(context.getValue(`${workloadPolicyPath}.publicEgress.cidr`))
  const except = emulateToYaml<string[]>(context.getValue(`${workloadPolicyPath}.publicEgress.except`))
  return [{ to: [{ ipBlock: { cidr, except } }] }]
}

/**
 * The control plane can reach the host cluster's API server and DNS, its own replicas, the workloads and
 * vCluster Platform.
 */
function buildControlPlanePolicy(context: TemplateContext): KubernetesObject {
  const controlPlane = policyPeers.controlPlane(context)
  const workloads = policyPeers.workloads(context)
  // Some chart versions lack the rule that admits API clients from outside.
  const apiClientRules = hasOldBehaviour(context, 'netpol-api-blocked')
    ? []
    : [{ ports: [...policyPorts.api] }]
  return buildPolicy(context, 'vc-cp', {
    podSelector: controlPlane.podSelector,
    egress: [
      { to: [buildHostDnsPeer(context)] },
      { ports: [...policyPorts.hostApi] },
      { to: [controlPlane] },
      { to: [workloads] },
      { to: [policyPeers.platform] },
      ...emulateToYamlItems<NetworkPolicyEgressRule>(context.getValue(`${controlPlanePolicyPath}.egress`)),
    ],
    ingress: [
      ...apiClientRules,
      { from: [controlPlane] },
      { ports: [...policyPorts.dnsAndApi], from: [workloads] },
      { from: [policyPeers.snapshots] },
      { from: [policyPeers.platform] },
      ...emulateToYamlItems<NetworkPolicyIngressRule>(context.getValue(`${controlPlanePolicyPath}.ingress`)),
    ],
  })
}

/**
 * CoreDNS, which runs as a workload, accepts traffic from other workloads, and can reach the host cluster's
 * DNS and the control plane.
 */
function buildCoreDnsPolicy(context: TemplateContext): KubernetesObject {
  const workloads = policyPeers.workloads(context)
  return buildPolicy(context, 'vc-kube-dns', {
    podSelector: {
      matchLabels: { 'k8s-app': 'vcluster-kube-dns', ...workloads.podSelector.matchLabels },
    },
    egress: [
      { to: [buildHostDnsPeer(context)] },
      { ports: [...policyPorts.api], to: [policyPeers.controlPlane(context)] },
    ],
    ingress: [{ ports: [...policyPorts.dns], from: [workloads] }],
  })
}

/**
 * The snapshot pods can reach the control plane, and the host cluster's DNS and API server. No incoming
 * traffic is allowed.
 */
function buildSnapshotPolicy(context: TemplateContext): KubernetesObject {
  return buildPolicy(context, 'vc-snapshot', {
    podSelector: policyPeers.snapshots.podSelector,
    egress: [
      { to: [policyPeers.controlPlane(context)] },
      { to: [buildHostDnsPeer(context)] },
      { ports: [...policyPorts.hostApi] },
    ],
  })
}

/** The second label is that of a host cluster which is itself a virtual cluster. */
function buildHostDnsPeer(context: TemplateContext): NetworkPolicyPeer {
  if (hasOldBehaviour(context, 'one-host-dns-label')) return policyPeers.hostDns
  const matchExpressions = [{ key: 'k8s-app', operator: 'In', values: ['kube-dns', 'vcluster-kube-dns'] }]
  return { ...policyPeers.hostDns, podSelector: { matchExpressions } }
}

/**
 * Builds a policy for both directions. Unlike for the chart's other objects, the chart's labels override the
 * user's, and annotations are written even if there are none.
 */
function buildPolicy(
  context: TemplateContext,
  namePrefix: string,
  spec: Omit<NetworkPolicySpec, 'policyTypes'>,
): KubernetesObject & NetworkPolicy {
  return {
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: {
      name: emulateUnquotedValue(`${namePrefix}-${context.release.name}`),
      namespace: emulateUnquotedValue(context.release.namespace),
      annotations: emulateToYaml(mergeAnnotations.preferGlobal(context, `${networkPolicyPath}.annotations`)),
      labels: buildLabels(context),
    },
    spec: { policyTypes: ['Egress', 'Ingress'], ...spec },
  }
}

function buildLabels(context: TemplateContext): Record<string, string> {
  const chartLabels = {
    app: 'vcluster',
    chart: context.versionSpecific.formatChartLabel(context),
    release: context.release.name,
    heritage: 'Helm',
  }
  const userLabels = context.getValue(`${networkPolicyPath}.labels`)
  return emulateToYaml(mergeLikeSprig({}, chartLabels, userLabels))
}
