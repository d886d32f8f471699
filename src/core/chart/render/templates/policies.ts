import type { LabelSelector } from 'kubernetes-types/meta/v1'
import type {
  NetworkPolicyPort,
  NetworkPolicy,
  NetworkPolicySpec,
  NetworkPolicyEgressRule,
} from 'kubernetes-types/networking/v1'
import { mergeLikeSprig } from '../../../text/go/merge.ts'
import { toGoString, isTruthyInGo } from '../../../text/go/print.ts'
import type { TemplateContext, KubernetesObject, Template } from '../context.ts'
import { emulateToYaml, emulateUnquotedValue, emulateToYamlItems } from './helm-idioms.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import { mergeAnnotations } from './metadata.ts'

// The network policies that isolate a virtual cluster on its host, ported from the chart's
// templates/networkpolicy.yaml to TypeScript.
//
// Helm prints text and parses it as YAML. `emulateUnquotedValue` returns what that gives for `{{ value }}`,
// and the `renderYaml…` helpers for `{{ toYaml value }}`. Those that end in `IfSet` leave out the key if the
// value is empty.

const tcp = (port: number): NetworkPolicyPort => ({ port, protocol: 'TCP' })
const udp = (port: number): NetworkPolicyPort => ({ port, protocol: 'UDP' })

/** Ports that policies open. The virtual cluster's DNS uses 1053. */
const policyPorts = {
  api: [tcp(8443)],
  dns: [tcp(1053), udp(1053)],
  dnsAndApi: [udp(1053), tcp(1053), tcp(8443)],
  /** Common ports of a host's API server. */
  hostApi: [tcp(443), tcp(8443), tcp(6443)],
} as const

interface PodPeer {
  readonly podSelector: LabelSelector
}

/** Peers of the virtual cluster's traffic on the host. */
export const policyPeers = {
  /** Control plane and deployed etcd. */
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

const section = 'policies.networkPolicy'

/**
 * Builds a policy for both directions. Here the chart's labels override the user's, and annotations are
 * written even if there are none.
 */
const buildPolicy = (
  context: TemplateContext,
  name: string,
  spec: Omit<NetworkPolicySpec, 'policyTypes'>,
): KubernetesObject & NetworkPolicy => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: {
    name: emulateUnquotedValue(`${name}-${context.release.name}`),
    namespace: emulateUnquotedValue(context.release.namespace),
    annotations: emulateToYaml(mergeAnnotations.preferGlobal(context, `${section}.annotations`)),
    labels: emulateToYaml(
      mergeLikeSprig({}, buildChartLabels(context), context.getValue(`${section}.labels`)),
    ),
  },
  spec: { policyTypes: ['Egress', 'Ingress'], ...spec },
})

const buildChartLabels = (context: TemplateContext): Record<string, string> => ({
  app: 'vcluster',
  chart: context.versionSpecific.formatChartLabel(context),
  release: context.release.name,
  heritage: 'Helm',
})

const controlPlanePolicySection = 'policies.networkPolicy.controlPlane'

/**
 * The control plane can reach the host's API server and DNS, its own replicas, the workloads and the
 * platform.
 */
function buildControlPlanePolicy(context: TemplateContext): KubernetesObject {
  const controlPlane = policyPeers.controlPlane(context)
  const workloads = policyPeers.workloads(context)
  return buildPolicy(context, 'vc-cp', {
    ...controlPlane,
    egress: [
      { to: [policyPeers.hostDns] },
      { ports: [...policyPorts.hostApi] },
      { to: [controlPlane] },
      { to: [workloads] },
      { to: [policyPeers.platform] },
      ...emulateToYamlItems<never>(context.getValue(`${controlPlanePolicySection}.egress`)),
    ],
    ingress: [
      ...(hasOldBehaviour(context, 'netpol-api-blocked') ? [] : [{ ports: [...policyPorts.api] }]),
      { from: [controlPlane] },
      { ports: [...policyPorts.dnsAndApi], from: [workloads] },
      { from: [policyPeers.snapshots] },
      { from: [policyPeers.platform] },
      ...emulateToYamlItems<never>(context.getValue(`${controlPlanePolicySection}.ingress`)),
    ],
  })
}

/**
 * CoreDNS, which runs as a workload, accepts traffic from other workloads and can reach the host's DNS and
 * the control plane.
 */
function buildKubeDnsPolicy(context: TemplateContext): KubernetesObject {
  const workloads = policyPeers.workloads(context)
  return buildPolicy(context, 'vc-kube-dns', {
    podSelector: {
      matchLabels: { 'k8s-app': 'vcluster-kube-dns', ...workloads.podSelector.matchLabels },
    },
    egress: [
      { to: [policyPeers.hostDns] },
      { ports: [...policyPorts.api], to: [policyPeers.controlPlane(context)] },
    ],
    ingress: [{ ports: [...policyPorts.dns], from: [workloads] }],
  })
}

type LimitPolicy = 'resourceQuota' | 'limitRange'

/**
 * Checks whether the quota or the limit range is rendered. Enabling one also enables the other, unless that
 * is explicitly `false`.
 */
export function isLimitPolicyEnabled(
  context: TemplateContext,
  policyName: LimitPolicy,
  otherPolicyName: LimitPolicy,
): boolean {
  const readSwitch = (kind: LimitPolicy): string => toGoString(context.getValue(`policies.${kind}.enabled`))
  return (
    (readSwitch(policyName) === 'true' || readSwitch(otherPolicyName) === 'true') &&
    readSwitch(policyName) !== 'false'
  )
}

/**
 * The snapshot pods can reach the control plane, DNS and the host's API server. No incoming traffic is
 * allowed.
 */
const buildSnapshotPolicy = (context: TemplateContext): KubernetesObject =>
  buildPolicy(context, 'vc-snapshot', {
    ...policyPeers.snapshots,
    egress: [
      { to: [policyPeers.controlPlane(context)] },
      { to: [policyPeers.hostDns] },
      { ports: [...policyPorts.hostApi] },
    ],
  })

const workloadPolicySection = 'policies.networkPolicy.workload'

/** Workloads can reach each other, DNS, the control plane and, if enabled, public addresses. */
function buildWorkloadPolicy(context: TemplateContext): KubernetesObject {
  const controlPlane = policyPeers.controlPlane(context)
  const workloads = policyPeers.workloads(context)
  return buildPolicy(context, 'vc-work', {
    ...workloads,
    egress: [
      { ports: [...policyPorts.dnsAndApi], to: [controlPlane] },
      { to: [workloads] },
      ...buildPublicEgress(context),
      ...emulateToYamlItems<NetworkPolicyEgressRule>(context.getValue(`${workloadPolicySection}.egress`)),
    ],
    ingress: [
      { from: [controlPlane] },
      { from: [workloads] },
      ...emulateToYamlItems<never>(context.getValue(`${workloadPolicySection}.ingress`)),
    ],
  })
}

function buildPublicEgress(context: TemplateContext): NetworkPolicyEgressRule[] {
  if (!isTruthyInGo(context.getValue(`${workloadPolicySection}.publicEgress.enabled`))) return []
  const cidr = emulateUnquotedValue<string>(context.getValue(`${workloadPolicySection}.publicEgress.cidr`))
  const except = emulateToYaml<string[]>(context.getValue(`${workloadPolicySection}.publicEgress.except`))
  return [{ to: [{ ipBlock: { cidr, except } }] }]
}

// templates/networkpolicy.yaml

/**
 * Policies for workloads, control plane, DNS and snapshots. On private nodes, the host's policies cannot
 * restrict workloads.
 */
export const networkPoliciesTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('policies.networkPolicy.enabled'))) return []
  const hasDns =
    isTruthyInGo(context.getValue('controlPlane.coredns.enabled')) &&
    !isTruthyInGo(context.getValue('controlPlane.coredns.embedded'))
  const restrictsWorkloads =
    hasOldBehaviour(context, 'workload-policies-with-private-nodes') ||
    !isTruthyInGo(context.getValue('privateNodes.enabled'))
  return [
    ...(restrictsWorkloads ? [buildWorkloadPolicy(context)] : []),
    buildControlPlanePolicy(context),
    ...(hasDns && restrictsWorkloads ? [buildKubeDnsPolicy(context)] : []),
    buildSnapshotPolicy(context),
  ]
}
