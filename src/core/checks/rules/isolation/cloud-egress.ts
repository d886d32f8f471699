import { t } from '../../../../i18n/index.ts'
import { dnsEgress, gkeIdentityEgress, podIdentityEgress } from '../../../chart/facts/cloud-networks.ts'
import type { Platform } from '../../../chart/facts/platform.ts'
import { hasGkeIdentity, mayUseCloudIdentity } from '../../../cluster/topology/cloud-use.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  allowsPort,
  buildAllowEgressFix,
  readEgressRules,
  hasOnlyChartPolicies,
  allowsEgressToRange,
  type PolicySide,
  publicEgressReaches,
} from './egress.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { reportBlockedDestination } from './unreachable.ts'

// In the clouds, DNS and cloud credentials may be served by an address on the node. These rules warn if the
// network policies of the chart block those addresses. The policies have two "sides": the control plane, and
// the workloads of tenants.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')
const networkPolicyTemplate = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'
const linkLocalRange = '169.254.0.0/16'

const hasSharedNodes = ({ values }: RuleContext): boolean =>
  !read.isTrue(values, splitDottedPath('privateNodes.enabled'))

/**
 * Checks whether an egress rule allows DNS to an address where the platform may have its resolver. A rule
 * without ports counts only for link-local addresses.
 */
function allowsNodeDns(rule: Json, { cluster }: RuleContext): boolean {
  const peers =
    read.list(rule, ['ports']).length > 0
      ? read.list(dnsEgress[cluster.platform ?? 'other'] ?? {}, ['to'])
      : []
  const ranges = peers.map((peer) => read.string(peer, ['ipBlock', 'cidr'])).filter((range) => range !== '')
  return (
    [linkLocalRange, ...ranges].some((range) => allowsEgressToRange(rule, range, 53)) ||
    (allowsPort(rule, 53) && JSON.stringify(rule).includes('node-local-dns'))
  )
}

/**
 * Lists the sides that cannot reach a resolver on the node. Before 0.31, workloads may use port 53 anywhere.
 * The resolvers of GKE and AKS have link-local addresses.
 */
function findSidesWithoutDns(context: RuleContext): readonly PolicySide[] {
  const isWorkloadOpen =
    context.chartMinor < 31 ||
    !hasSharedNodes(context) ||
    (context.cluster.platform !== 'eks' && publicEgressReaches(context, linkLocalRange))
  const sides: readonly PolicySide[] = isWorkloadOpen ? ['controlPlane'] : ['controlPlane', 'workload']
  return sides.filter((side) => !readEgressRules(context, side).some((rule) => allowsNodeDns(rule, context)))
}

const nodeDnsExplanations: Readonly<Partial<Record<Platform, () => string>>> = {
  eks: () => t`On the nodes of EKS Auto Mode, DNS does not run in kube-dns pods.`,
  gke: () => t`With Cloud DNS or NodeLocal DNSCache, as on Autopilot, pods do not query kube-dns.`,
  aks: () => t`With LocalDNS, as on AKS Automatic, pods do not query kube-dns.`,
}

const platformExample = (
  platform: Platform,
  policy: JsonObject = {},
  otherOverrides: JsonObject = {},
): RuleExample => ({
  ...ruleExample.networkPolicy(policy, otherOverrides),
  cluster: { platform },
})
const useRecentChart = (example: RuleExample): RuleExample => ({ ...example, chart: '0.36' })
const blockedLinkLocal = { workload: { publicEgress: { except: [linkLocalRange] } } }
const egressToNodeDns = {
  egress: [{ to: [{ ipBlock: { cidr: '169.254.20.10/32' } }], ports: [{ port: 53 }] }],
}
const egressToPublicDns = { egress: [{ to: [{ ipBlock: { cidr: '8.8.8.8/32' } }], ports: [{ port: 53 }] }] }
const egressToNamespace = { egress: [{ to: [{ namespaceSelector: { matchLabels: { team: 'db' } } }] }] }

const nodeDnsRule: Rule = {
  id: 'netpol-node-dns',
  severity: 'warning',
  title: 'Network policies may block DNS',
  why: 'They allow DNS only to the kube-dns pods in kube-system. The clouds can answer queries on the node instead. The control plane finds etcd and databases by name, so it then does not start.',
  docs: [
    networkPolicyTemplate,
    'https://cloud.google.com/kubernetes-engine/docs/how-to/nodelocal-dns-cache',
    'https://docs.aws.amazon.com/eks/latest/userguide/auto-coredns.html',
    'https://learn.microsoft.com/azure/aks/localdns-custom',
  ],
  check(context) {
    const { cluster, host, topology } = context
    const platform = cluster.platform ?? 'other'
    const explainNodeDns = nodeDnsExplanations[platform]
    const rule = dnsEgress[platform]
    if (!explainNodeDns || !rule || !hasOnlyChartPolicies(context)) return []
    const sides = findSidesWithoutDns(context)
    if (sides.length === 0) return []
    const isControlPlane = sides.includes('controlPlane')
    const effect = isControlPlane
      ? t`The control plane then cannot resolve names: allow egress to port 53.`
      : t`CoreDNS then cannot reach the DNS of the host cluster: allow egress to port 53.`
    // This driver shows that the cluster uses EKS Auto Mode.
    const isLikely = platform === 'gke' || host?.csiDrivers?.includes('ebs.csi.eks.amazonaws.com') === true
    // With SQLite, the control plane has no store to look up by name.
    const isHarmful = sides.includes('workload') || topology.store !== 'sqlite'
    return [
      {
        paths: [networkPolicyEnabledPath],
        severity: isLikely && isHarmful ? 'warning' : 'info',
        message: `${explainNodeDns()} ${effect}`,
        fix: buildAllowEgressFix(context, t`Allow DNS`, sides, rule),
      },
    ]
  },
  examples: {
    bad: [
      platformExample('gke'),
      platformExample('eks'),
      useRecentChart(platformExample('aks', { controlPlane: egressToNamespace })),
      useRecentChart(platformExample('gke', { controlPlane: egressToNodeDns, ...blockedLinkLocal })),
      { ...platformExample('eks'), chart: '0.30' },
      { ...platformExample('eks'), chart: '0.31' },
      useRecentChart(platformExample('gke', { controlPlane: egressToPublicDns })),
    ],
    good: [
      platformExample('kind'),
      useRecentChart(platformExample('gke', { controlPlane: egressToNodeDns })),
      useRecentChart(
        platformExample('gke', {
          controlPlane: {
            egress: [
              {
                to: [
                  { ipBlock: { cidr: 'fd00::/8' } },
                  { podSelector: { matchLabels: { 'k8s-app': 'node-local-dns' } } },
                ],
                ports: [{ port: 53 }],
              },
            ],
          },
        }),
      ),
    ],
  },
}

const podIdentityAgent = '169.254.170.23/32'
const gkeMetadata = '169.254.169.252/30'
const gkeMetadataPorts = [80, 988]

const reachesGkeMetadata = (rule: Json): boolean =>
  gkeMetadataPorts.some((port) => allowsEgressToRange(rule, gkeMetadata, port))

function checkWorkloadIdentity(context: RuleContext): readonly RawFinding[] {
  const { values, cluster, chartMinor } = context
  const usesGkeIdentity = hasGkeIdentity(values, 'workloadServiceAccount')
  const isGke = usesGkeIdentity || cluster.platform === 'gke'
  if (!hasSharedNodes(context) || !mayUseCloudIdentity(values) || !(isGke || cluster.platform === 'eks'))
    return []
  const isReachable =
    publicEgressReaches(context, isGke ? '169.254.169.254/32' : podIdentityAgent) ||
    readEgressRules(context, 'workload').some((rule) =>
      isGke ? reachesGkeMetadata(rule) : allowsEgressToRange(rule, podIdentityAgent, 80),
    )
  if (isReachable) return []
  const [message, title, rule] = isGke
    ? [
        t`Workloads cannot reach the GKE metadata server, which Workload Identity needs.`,
        t`Allow egress to the metadata server`,
        gkeIdentityEgress,
      ]
    : [
        t`Workloads cannot reach 169.254.170.23, which EKS Pod Identity needs. IAM roles for service accounts do not use it.`,
        t`Allow egress to the Pod Identity agent`,
        podIdentityEgress,
      ]
  return [
    {
      paths: [networkPolicyEnabledPath],
      severity: usesGkeIdentity ? 'warning' : 'info',
      message,
      // Older charts have no setting for the egress of workloads.
      ...(chartMinor >= 25 && { fix: buildAllowEgressFix(context, title, ['workload'], rule) }),
    },
  ]
}

const buildGoogleIdentityOverrides = (account: string): JsonObject => ({
  controlPlane: {
    advanced: {
      [account]: { annotations: { 'iam.gke.io/gcp-service-account': 'a@example.iam.gserviceaccount.com' } },
    },
  },
})
const buildS3SnapshotOverrides = (s3: JsonObject): JsonObject => ({
  snapshots: {
    auto: { schedule: '0 3 * * *', storage: { type: 's3', s3: { url: 's3://backups/team', ...s3 } } },
  },
})
const serviceAccountSync = { sync: { toHost: { serviceAccounts: { enabled: true } } } }

const cloudIdentityRule: Rule = {
  id: 'netpol-cloud-identity',
  severity: 'warning',
  title: 'Network policy blocks the cloud identity',
  why: 'Workload Identity on GKE and EKS Pod Identity hand out tokens at a link-local address of the node.',
  docs: [networkPolicyTemplate, 'https://cloud.google.com/kubernetes-engine/docs/concepts/workload-identity'],
  check: (context) =>
    hasOnlyChartPolicies(context)
      ? [...reportBlockedDestination(context, 'identity'), ...checkWorkloadIdentity(context)]
      : [],
  examples: {
    bad: [
      platformExample('gke', {}, buildGoogleIdentityOverrides('serviceAccount')),
      useRecentChart(
        platformExample('gke', blockedLinkLocal, buildGoogleIdentityOverrides('workloadServiceAccount')),
      ),
      useRecentChart(platformExample('eks', blockedLinkLocal, serviceAccountSync)),
      ...['0.24', '0.25'].map((chart) => ({
        ...platformExample(
          'eks',
          { outgoingConnections: { ipBlock: { except: [linkLocalRange] } } },
          serviceAccountSync,
        ),
        chart,
      })),
      useRecentChart(platformExample('eks', {}, buildS3SnapshotOverrides({}))),
    ],
    good: [
      useRecentChart(
        platformExample('eks', {}, buildS3SnapshotOverrides({ credential: { secretName: 'aws' } })),
      ),
      useRecentChart(
        platformExample(
          'eks',
          { controlPlane: { egress: [podIdentityEgress] } },
          buildS3SnapshotOverrides({}),
        ),
      ),
      platformExample('gke', {}, buildGoogleIdentityOverrides('workloadServiceAccount')),
      useRecentChart(platformExample('gke', blockedLinkLocal)),
      useRecentChart(platformExample('aks', blockedLinkLocal, serviceAccountSync)),
      ...[80, 988].map((port) =>
        useRecentChart(
          platformExample(
            'gke',
            { controlPlane: { egress: [{ ports: [{ port }] }] } },
            buildGoogleIdentityOverrides('serviceAccount'),
          ),
        ),
      ),
      useRecentChart(
        platformExample(
          'eks',
          { workload: { ...blockedLinkLocal.workload, egress: [{ ports: [{ port: 80 }] }] } },
          serviceAccountSync,
        ),
      ),
    ],
  },
}

/** Services on the nodes of a cloud that the network policies of the chart cut off. */
export const cloudEgressRules: readonly Rule[] = [nodeDnsRule, cloudIdentityRule]
