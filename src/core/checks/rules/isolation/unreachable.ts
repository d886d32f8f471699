import { t } from '../../../../i18n/index.ts'
import { gkeIdentityEgress, eksPodIdentityEgress } from '../../../chart/facts/cloud-networks.ts'
import { listEgressDestinations } from '../../../cluster/topology/network/destinations.ts'
import { looksLikeIpAddress } from '../../../text/formats/host-name.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  allowsPort,
  buildAllowEgressFix,
  readEgressRules,
  findEgressRulesPath,
  areOnlyChartPoliciesActive,
  allowsOnlyDns,
  allowsEgressToRange,
  linkLocalCidr,
  readPeerRanges,
} from './egress.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import type { Destination } from '../../../cluster/topology/network/network-endpoint.ts'

// The control plane connects to "destinations" outside its pod, such as a database, an OIDC issuer or a
// proxy. These rules report destinations that the network policy of the chart blocks.
//
// Another rule file uses the same check for the destination `identity`, the agent that hands out cloud
// credentials.

interface BlockageTexts {
  readonly message: string
  readonly fixTitle: string
}

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')
const networkPolicyTemplateSource = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'

const postgresStore = {
  database: { external: { enabled: true, dataSource: 'postgres://vc@db.example.com:5432/team' } },
}
const defaultPolicyExample: RuleExample = { overrides: { policies: { networkPolicy: { enabled: true } } } }

export const unreachableRules: readonly Rule[] = [
  {
    id: 'netpol-bucket-blocked',
    traits: { causesTimeouts: true },
    severity: 'warning',
    title: 'Network policy blocks the snapshot storage',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. It uploads scheduled snapshots itself.',
    docs: [networkPolicyTemplateSource, 'loft-sh/vcluster-docs manage/backup-restore/backup.mdx'],
    check: (context) => reportBlockedControlPlaneEgress(context, 'bucket'),
    examples: {
      bad: [
        snapshotStorageExample({
          type: 'oci',
          oci: { repository: 'oci://registry.example.com:5000/snapshots' },
        }),
        // http://minio:9000
        snapshotStorageExample({ type: 's3', s3: { url: 's3://backups/team?url=aHR0cDovL21pbmlvOjkwMDA=' } }),
      ],
      good: [
        snapshotStorageExample({ type: 'oci', oci: { repository: 'oci://ghcr.io/my-team/snapshots' } }),
        snapshotStorageExample({ type: 's3', s3: { url: 's3://backups/team' } }),
      ],
    },
  },
  {
    id: 'netpol-external-store',
    traits: { causesTimeouts: true },
    severity: 'error',
    hiddenIfSeveralEnabled: 'backing-stores',
    title: 'Network policy blocks the store',
    why: 'By default, the control plane may connect only to certain ports. It will not start if it cannot reach its external database or etcd.',
    docs: [networkPolicyTemplateSource, 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.24.2'],
    check: (context) => reportBlockedControlPlaneEgress(context, 'external-etcd', 'database'),
    examples: {
      bad: [
        storeExample(postgresStore),
        ...['0.24', '0.25'].map((chart) => ({ ...storeExample(postgresStore), chart })),
        ...[
          { database: { external: { enabled: true, dataSource: 'postgres://vc@db.example.com/team' } } },
          { database: { external: { enabled: true, dataSource: 'mysql://vc@tcp(db.example.com)/team' } } },
          { etcd: { external: { enabled: true, endpoint: 'etcd.example.com' } } },
        ].map((backingStore: JsonObject) => ({ chart: '0.36', ...storeExample(backingStore) })),
      ],
      good: [
        defaultPolicyExample,
        storeExample({ etcd: { external: { enabled: true, endpoint: 'etcd.example.com:443' } } }),
        {
          chart: '0.36',
          ...storeExample(postgresStore, {
            controlPlane: { egress: [{ ports: [{ port: 5000, endPort: 5432 }] }] },
          }),
        },
        {
          chart: '0.36',
          ...storeExample(postgresStore, { controlPlane: { egress: [{ ports: [{ port: 5432 }] }] } }),
        },
        {
          chart: '0.28',
          ...storeExample(postgresStore, {
            extraControlPlaneRules: [{ to: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }],
          }),
        },
      ],
    },
  },
  {
    id: 'netpol-issuer-blocked',
    traits: { causesTimeouts: true },
    severity: 'warning',
    title: 'Network policy blocks the OIDC issuer',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. Without the keys of the issuer, the API server rejects all of its tokens.',
    docs: [networkPolicyTemplateSource],
    check: (context) => reportBlockedControlPlaneEgress(context, 'issuer'),
    examples: {
      bad: [oidcIssuerExample('https://dex.example.com:5556/dex')],
      good: [
        oidcIssuerExample('https://dex.example.com/dex'),
        oidcIssuerExample('https://dex.example.com:8443'),
      ],
    },
  },
  {
    id: 'netpol-proxy-blocked',
    traits: { causesTimeouts: true },
    severity: 'warning',
    title: 'Network policy blocks the HTTP proxy',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. Without its proxy, it reaches nothing outside the host cluster.',
    docs: [networkPolicyTemplateSource],
    check: (context) => reportBlockedControlPlaneEgress(context, 'proxy'),
    examples: {
      bad: [
        proxyExample('http://proxy.example.com:3128'),
        proxyExample('http://proxy.example.com'),
        proxyExample('http://proxy.example.com', { controlPlane: { egress: [eksPodIdentityEgress] } }),
        proxyExample('http://10.1.1.1:3128', {
          controlPlane: { egress: [{ to: [{ ipBlock: { cidr: '10.2.0.0/16' } }] }] },
        }),
      ],
      good: [
        defaultPolicyExample,
        proxyExample('https://proxy.example.com'),
        proxyExample('http://proxy.example.com:3128', {
          controlPlane: { egress: [{ ports: [{ port: 3128 }] }] },
        }),
      ],
    },
  },
]

/** Reports the first destination of these kinds that the network policy blocks, with a fix that allows it. */
export function reportBlockedControlPlaneEgress(
  context: RuleContext,
  ...kinds: readonly Destination['kind'][]
): readonly RawFinding[] {
  if (!areOnlyChartPoliciesActive(context)) return []
  const { values, release, cluster } = context
  const userEgressRules = readEgressRules(context, 'controlPlane')
  for (const destination of listEgressDestinations(values, { release, platform: cluster.platform })) {
    // A destination that the chart's policy allows anyway requires no egress rule.
    const requiredEgressRule = destination.requiredEgressRule
    if (!kinds.includes(destination.kind) || !requiredEgressRule) continue
    if (userEgressRules.some((egressRule) => mayReach(egressRule, destination))) continue

    const { message, fixTitle } = describeBlockage(destination)
    const allowFix = buildAllowEgressFix(context, fixTitle, ['controlPlane'], requiredEgressRule)
    return [{ paths: listFindingPaths(context, destination), message, fix: allowFix }]
  }
  return []
}

function listFindingPaths({ chartMinor }: RuleContext, destination: Destination): readonly Path[] {
  const egressRulesPath = findEgressRulesPath(chartMinor, 'controlPlane')
  if (!egressRulesPath) return [networkPolicyEnabledPath, destination.path]
  return [networkPolicyEnabledPath, egressRulesPath, destination.path]
}

/** Checks whether an egress rule may allow traffic to a destination. */
function mayReach(egressRule: Json, destination: Destination): boolean {
  if (destination.kind === 'identity') return mayReachIdentityAgent(egressRule, destination)
  if (allowsOnlyDns(egressRule) || !allowsPort(egressRule, destination.port)) return false
  const peerRanges = readPeerRanges(egressRule)
  const allowsAllPeers = peerRanges.length === 0
  return allowsAllPeers || peerRanges.some((peerRange) => mayIncludeHost(peerRange, destination.host))
}

/**
 * The agent that hands out cloud credentials has fixed addresses and ports, which its required egress rule
 * lists.
 */
function mayReachIdentityAgent(egressRule: Json, { requiredEgressRule }: Destination): boolean {
  const agentAddresses = readPeerRanges(requiredEgressRule)
  const agentPorts = read
    .list(requiredEgressRule, ['ports'])
    .map((entry) => read.number(entry, ['port']) ?? 0)
  return agentAddresses.some((address) =>
    agentPorts.some((port) => allowsEgressToRange(egressRule, address, port)),
  )
}

function mayIncludeHost(peerRange: string, host: string): boolean {
  const selectsPodsOrNamespaces = peerRange === ''
  if (selectsPodsOrNamespaces) return true
  if (looksLikeIpAddress(host)) return containsIpRange(peerRange, host)
  // A host name may resolve to any address that is not link-local.
  const isRangeLinkLocal = containsIpRange(linkLocalCidr, peerRange)
  return !isRangeLinkLocal
}

function describeBlockage(destination: Destination): BlockageTexts {
  const { kind, port } = destination
  const fixTitle = t`Allow egress to port ${port}`
  if (kind === 'external-etcd') {
    return {
      message: t`The network policy blocks port ${port}, so the control plane cannot reach etcd.`,
      fixTitle,
    }
  }
  if (kind === 'database') {
    return {
      message: t`The network policy blocks port ${port}, so the control plane cannot reach the database.`,
      fixTitle,
    }
  }
  if (kind === 'issuer') {
    return {
      message: t`The network policy blocks port ${port} of the OIDC issuer, so users cannot sign in.`,
      fixTitle,
    }
  }
  if (kind === 'proxy') {
    return {
      message: t`The network policy blocks port ${port}, so the control plane cannot reach its proxy.`,
      fixTitle,
    }
  }
  if (kind === 'bucket') {
    return {
      message: t`The network policy blocks port ${port}, so the control plane cannot store snapshots.`,
      fixTitle,
    }
  }
  // The only other kind that a rule asks about is `identity`.
  return describeBlockedIdentityAgent(destination)
}

function describeBlockedIdentityAgent(destination: Destination): BlockageTexts {
  const isGkeMetadataServer = destination.requiredEgressRule === gkeIdentityEgress
  if (isGkeMetadataServer) {
    return {
      message: t`The control plane cannot reach the GKE metadata server, so it gets no Google Cloud token.`,
      fixTitle: t`Allow egress to the metadata server`,
    }
  }
  return {
    message: t`The control plane cannot reach the agent of EKS Pod Identity, so it gets no AWS credentials.`,
    fixTitle: t`Allow egress to the Pod Identity agent`,
  }
}

function storeExample(backingStore: JsonObject, networkPolicy: JsonObject = {}): RuleExample {
  return {
    overrides: {
      controlPlane: { backingStore },
      policies: { networkPolicy: { enabled: true, ...networkPolicy } },
    },
  }
}

function oidcIssuerExample(issuerUrl: string): RuleExample {
  const extraArgs = [`--oidc-issuer-url=${issuerUrl}`, '--oidc-client-id=shop']
  return networkPolicyExample({ controlPlane: { distro: { k8s: { apiServer: { extraArgs } } } } })
}

function proxyExample(proxyUrl: string, networkPolicy: JsonObject = {}): RuleExample {
  const env = [{ name: 'HTTPS_PROXY', value: proxyUrl }]
  return networkPolicyExample({ controlPlane: { statefulSet: { env } } }, networkPolicy)
}

function snapshotStorageExample(storage: JsonObject): RuleExample {
  return networkPolicyExample({ snapshots: { auto: { schedule: '0 3 * * *', storage } } })
}

/** Builds an example for a recent chart, with the network policies enabled. */
function networkPolicyExample(overrides: JsonObject, networkPolicy: JsonObject = {}): RuleExample {
  return {
    chart: '0.36',
    overrides: { ...overrides, policies: { networkPolicy: { enabled: true, ...networkPolicy } } },
  }
}
