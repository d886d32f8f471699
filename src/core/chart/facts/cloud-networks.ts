import type { JsonObject } from '../../text/json.ts'
import type { Platform } from './platform.ts'

// Facts about networking on the clouds: how to get an internal load balancer, and which egress rules a
// network policy needs for DNS and workload identity.

/** The Service annotations that make a cloud's load balancer internal or public. */
export interface LoadBalancerAnnotations {
  readonly platform: Platform
  /** If a Service has several of these, the one that is listed first decides whether it is internal. */
  readonly internalAnnotations: Readonly<Record<string, string>>
  /** We recognise these, but never write them. */
  readonly legacyInternalAnnotations?: Readonly<Record<string, string>>
  /** This is missing if a load balancer of the platform is always public by default. */
  readonly publicAnnotations?: Readonly<Record<string, string>>
}

const annotationPrefix = 'service.beta.kubernetes.io'

/**
 * EKS needs two annotations. The AWS Load Balancer Controller and Auto Mode read `aws-load-balancer-scheme`,
 * and default to internal. The legacy controller reads only `aws-load-balancer-internal`, and defaults to
 * public.
 *
 * Source: the Service annotations of the AWS Load Balancer Controller, and the manuals of Amazon EKS, GKE and
 * AKS.
 * @checked 2026-12-26
 */
export const cloudLoadBalancerAnnotations: readonly LoadBalancerAnnotations[] = [
  {
    platform: 'eks',
    internalAnnotations: {
      [`${annotationPrefix}/aws-load-balancer-scheme`]: 'internal',
      [`${annotationPrefix}/aws-load-balancer-internal`]: 'true',
    },
    publicAnnotations: { [`${annotationPrefix}/aws-load-balancer-scheme`]: 'internet-facing' },
  },
  {
    platform: 'gke',
    internalAnnotations: { 'networking.gke.io/load-balancer-type': 'Internal' },
    legacyInternalAnnotations: { 'cloud.google.com/load-balancer-type': 'Internal' },
  },
  { platform: 'aks', internalAnnotations: { [`${annotationPrefix}/azure-load-balancer-internal`]: 'true' } },
]

const allowPorts = (...ports: readonly number[]): JsonObject => ({
  ports: ['UDP', 'TCP'].flatMap((protocol) => ports.map((port) => ({ port, protocol }))),
})

const toIpBlocks = (...ranges: readonly string[]) => ranges.map((cidr) => ({ ipBlock: { cidr } }))
const selectNamespace = (name: string) => ({
  namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': name } },
})

// The addresses at which a cluster's DNS may answer. One of them is in the cluster's Service range, which is
// usually within the private ranges.
const privateIpv4Ranges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']
const privateIpv6Range = 'fd00::/8'
const gkeManagedServiceRange = '34.118.224.0/20'
const gkeMetadataServerAddress = '169.254.169.254/32'
const nodeLocalDnsAddress = '169.254.20.10/32'

/**
 * A range that matches no real destination. It is used where a rule cannot be left out but must allow
 * nothing.
 */
export const allowNothingCidr = '127.0.0.1/32'

/**
 * The chart allows DNS traffic only to the kube-dns pods. These egress rules are for platforms whose DNS may
 * answer elsewhere.
 *
 * - EKS Auto Mode answers on the node, at the tenth address of the Service range. That range is private, with
 *   both IPv4 and IPv6.
 * - GKE answers at the metadata server (Cloud DNS), or in NodeLocal DNSCache. That cache is reached at its
 *   own address, at the address of the kube-dns Service, or, with Dataplane V2, in its pods.
 * - LocalDNS of AKS has addresses of the node, which Cilium does not match with an ipBlock. Only a rule
 *   without a destination reaches them.
 * - The DNS pods of OpenShift listen on 5353.
 *
 * Source: EKS manual, auto-net-pol; GKE manual, "Setting up NodeLocal DNSCache" and "About Cloud DNS for
 * GKE"; AKS manual, localdns-custom and azure-cni-powered-by-cilium.
 * @checked 2026-12-26
 */
export const dnsEgressByPlatform: Readonly<Partial<Record<Platform, JsonObject>>> = {
  eks: { to: toIpBlocks(...privateIpv4Ranges, privateIpv6Range, nodeLocalDnsAddress), ...allowPorts(53) },
  gke: {
    to: [
      ...toIpBlocks(
        ...privateIpv4Ranges,
        gkeManagedServiceRange,
        gkeMetadataServerAddress,
        nodeLocalDnsAddress,
      ),
      { ...selectNamespace('kube-system'), podSelector: { matchLabels: { 'k8s-app': 'node-local-dns' } } },
    ],
    ...allowPorts(53),
  },
  aks: allowPorts(53),
  openshift: { to: [selectNamespace('openshift-dns')], ...allowPorts(53, 5353) },
}

const gkeIdentityEndpoints = {
  withDataplaneV2: { cidr: gkeMetadataServerAddress, port: 80 },
  withoutDataplaneV2: { cidr: '169.254.169.252/32', port: 988 },
}

/**
 * The egress rule for Workload Identity on GKE, which works with and without Dataplane V2.
 * Source: GKE manual, "About Workload Identity Federation for GKE".
 * @checked 2026-12-26
 */
export const gkeIdentityEgress: JsonObject = {
  to: Object.values(gkeIdentityEndpoints).map(({ cidr }) => ({ ipBlock: { cidr } })),
  ports: Object.values(gkeIdentityEndpoints).map(({ port }) => ({ port, protocol: 'TCP' })),
}

/**
 * The egress rule for the agent of EKS Pod Identity. Source: EKS manual, pod-identities.
 * @checked 2026-12-26
 */
export const eksPodIdentityEgress: JsonObject = {
  to: [{ ipBlock: { cidr: '169.254.170.23/32' } }],
  ports: [{ port: 80, protocol: 'TCP' }],
}
