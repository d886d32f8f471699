import { eksPodIdentityEgress } from '../../../chart/facts/cloud-networks.ts'
import type { Platform } from '../../../chart/facts/platform.ts'
import type { JsonObject } from '../../../text/json.ts'
import { areOnlyChartPoliciesActive, linkLocalCidr } from './egress.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, Rule } from '../../engine/rule.ts'
import { checkNodeDnsReachable } from './node-dns.ts'
import { reportBlockedControlPlaneEgress } from './unreachable.ts'
import { checkWorkloadsReachIdentityAgent } from './workload-identity.ts'

// In the clouds, DNS and cloud credentials may be served by an address on the node. These rules warn if the
// network policies of the chart block those addresses.

const networkPolicyTemplateSource = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'

interface ExampleSettings {
  /** Settings below `policies.networkPolicy`, which is always enabled in the examples. */
  readonly policy?: JsonObject
  readonly otherOverrides?: JsonObject
}

/** Builds an example for a platform, without naming a chart version. */
function platformExample(
  platform: Platform,
  { policy = {}, otherOverrides = {} }: ExampleSettings = {},
): RuleExample {
  return { ...ruleExample.networkPolicy(policy, otherOverrides), cluster: { platform } }
}

/** Builds the same example for chart 0.36 only. Use it for settings that older charts lack. */
function chart036Example(platform: Platform, settings: ExampleSettings): RuleExample {
  return { ...platformExample(platform, settings), chart: '0.36' }
}

/**
 * Binds a service account of the chart to one of Google Cloud. `serviceAccount` is that of the control plane.
 */
function buildGoogleIdentityOverrides(accountKey: 'serviceAccount' | 'workloadServiceAccount'): JsonObject {
  const annotations = { 'iam.gke.io/gcp-service-account': 'a@example.iam.gserviceaccount.com' }
  return { controlPlane: { advanced: { [accountKey]: { annotations } } } }
}

function buildS3SnapshotOverrides(s3Settings: JsonObject): JsonObject {
  const storage = { type: 's3', s3: { url: 's3://backups/team', ...s3Settings } }
  return { snapshots: { auto: { schedule: '0 3 * * *', storage } } }
}

// The examples share these settings.
const blockedLinkLocal = { workload: { publicEgress: { except: [linkLocalCidr] } } }
const egressToNodeDns = {
  egress: [{ to: [{ ipBlock: { cidr: '169.254.20.10/32' } }], ports: [{ port: 53 }] }],
}
/**
 * Allows DNS to the pods of NodeLocal DNSCache, which answer queries on the node. The unrelated IPv6 range
 * tests that the pod selector alone is enough.
 */
const egressToDnsCachePods = {
  egress: [
    {
      to: [
        { ipBlock: { cidr: 'fd00::/8' } },
        { podSelector: { matchLabels: { 'k8s-app': 'node-local-dns' } } },
      ],
      ports: [{ port: 53 }],
    },
  ],
}
const egressToPublicDns = { egress: [{ to: [{ ipBlock: { cidr: '8.8.8.8/32' } }], ports: [{ port: 53 }] }] }
const egressToNamespace = { egress: [{ to: [{ namespaceSelector: { matchLabels: { team: 'db' } } }] }] }
const serviceAccountSync = { sync: { toHost: { serviceAccounts: { enabled: true } } } }

export const cloudEgressRules: readonly Rule[] = [
  {
    id: 'netpol-node-dns',
    traits: { causesTimeouts: true },
    severity: 'warning',
    title: 'Network policies may block DNS',
    why: 'They allow DNS only to the kube-dns pods in kube-system. The clouds can answer queries on the node instead. The control plane finds etcd and databases by name, so it then does not start.',
    docs: [
      networkPolicyTemplateSource,
      'https://cloud.google.com/kubernetes-engine/docs/how-to/nodelocal-dns-cache',
      'https://docs.aws.amazon.com/eks/latest/userguide/auto-coredns.html',
      'https://learn.microsoft.com/azure/aks/localdns-custom',
    ],
    check: checkNodeDnsReachable,
    examples: {
      bad: [
        platformExample('gke'),
        platformExample('eks'),
        chart036Example('aks', { policy: { controlPlane: egressToNamespace } }),
        // The control plane reaches the resolver, but the workloads do not.
        chart036Example('gke', { policy: { controlPlane: egressToNodeDns, ...blockedLinkLocal } }),
        // Chart 0.30 blocks only the control plane. From 0.31 on, the workloads are blocked too.
        { ...platformExample('eks'), chart: '0.30' },
        { ...platformExample('eks'), chart: '0.31' },
        chart036Example('gke', { policy: { controlPlane: egressToPublicDns } }),
      ],
      good: [
        platformExample('kind'),
        chart036Example('gke', { policy: { controlPlane: egressToNodeDns } }),
        chart036Example('gke', { policy: { controlPlane: egressToDnsCachePods } }),
      ],
    },
  },
  {
    id: 'netpol-cloud-identity',
    traits: { causesTimeouts: true },
    severity: 'warning',
    title: 'Network policy blocks the cloud identity',
    why: 'Workload Identity on GKE and EKS Pod Identity hand out tokens at a link-local address of the node.',
    docs: [
      networkPolicyTemplateSource,
      'https://cloud.google.com/kubernetes-engine/docs/concepts/workload-identity',
    ],
    check(context) {
      // A NetworkPolicy among the host manifests might allow anything, so we could not tell what is blocked.
      if (!areOnlyChartPoliciesActive(context)) return []
      const controlPlaneFindings = reportBlockedControlPlaneEgress(context, 'identity')
      const workloadFindings = checkWorkloadsReachIdentityAgent(context)
      return [...controlPlaneFindings, ...workloadFindings]
    },
    examples: {
      bad: [
        platformExample('gke', { otherOverrides: buildGoogleIdentityOverrides('serviceAccount') }),
        chart036Example('gke', {
          policy: blockedLinkLocal,
          otherOverrides: buildGoogleIdentityOverrides('workloadServiceAccount'),
        }),
        chart036Example('eks', { policy: blockedLinkLocal, otherOverrides: serviceAccountSync }),
        // Both charts get the finding. We offer a fix only from 0.25 on, which has a setting for extra egress
        // rules.
        ...['0.24', '0.25'].map((chart) => ({
          ...platformExample('eks', {
            policy: { outgoingConnections: { ipBlock: { except: [linkLocalCidr] } } },
            otherOverrides: serviceAccountSync,
          }),
          chart,
        })),
        // Without a credential, the control plane needs a cloud identity to store its snapshots.
        chart036Example('eks', { otherOverrides: buildS3SnapshotOverrides({}) }),
      ],
      good: [
        chart036Example('eks', {
          otherOverrides: buildS3SnapshotOverrides({ credential: { secretName: 'aws' } }),
        }),
        chart036Example('eks', {
          policy: { controlPlane: { egress: [eksPodIdentityEgress] } },
          otherOverrides: buildS3SnapshotOverrides({}),
        }),
        // By default, public egress includes the link-local range.
        platformExample('gke', { otherOverrides: buildGoogleIdentityOverrides('workloadServiceAccount') }),
        chart036Example('gke', { policy: blockedLinkLocal }),
        chart036Example('aks', { policy: blockedLinkLocal, otherOverrides: serviceAccountSync }),
        // Either port of the GKE metadata server is enough.
        ...[80, 988].map((port) =>
          chart036Example('gke', {
            policy: { controlPlane: { egress: [{ ports: [{ port }] }] } },
            otherOverrides: buildGoogleIdentityOverrides('serviceAccount'),
          }),
        ),
        chart036Example('eks', {
          policy: { workload: { ...blockedLinkLocal.workload, egress: [{ ports: [{ port: 80 }] }] } },
          otherOverrides: serviceAccountSync,
        }),
      ],
    },
  },
]
