import { t } from '../../../../i18n/index.ts'
import { podIdentityEgress } from '../../../chart/facts/cloud-networks.ts'
import { type Destination, listEgressDestinations } from '../../../cluster/topology/destinations.ts'
import { looksLikeIpAddress } from '../../../text/formats/host-name.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  allowsPort,
  buildAllowEgressFix,
  readEgressRules,
  findEgressRulesPath,
  hasOnlyChartPolicies,
  allowsOnlyDns,
  allowsEgressToRange,
} from './egress.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'

// The control plane connects to "destinations" outside its pod, such as a database, an OIDC issuer or a
// proxy. These rules report destinations that the network policy of the chart blocks. The `egress` of a
// destination is the rule that it needs, if it needs one.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')
const networkPolicyTemplate = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'

/**
 * Checks whether an egress rule may allow traffic to a destination. A host name may resolve to any address
 * that is not link-local.
 */
function mayReach(rule: Json, { kind, host, port, egress }: Destination): boolean {
  if (kind === 'identity') {
    // Cloud credentials have fixed addresses and ports, which are listed in `egress`.
    const addresses = read.list(egress, ['to']).map((peer) => read.string(peer, ['ipBlock', 'cidr']))
    const ports = read.list(egress, ['ports']).map((entry) => read.number(entry, ['port']) ?? 0)
    return addresses.some((address) =>
      ports.some((identityPort) => allowsEgressToRange(rule, address, identityPort)),
    )
  }
  const blocks = read.list(rule, ['to']).map((peer) => read.string(peer, ['ipBlock', 'cidr']))
  // The block is empty for a peer that selects pods or namespaces instead of addresses.
  const mayContain = (block: string): boolean =>
    block === '' ||
    (looksLikeIpAddress(host) ? containsIpRange(block, host) : !containsIpRange('169.254.0.0/16', block))
  return !allowsOnlyDns(rule) && allowsPort(rule, port) && (blocks.length === 0 || blocks.some(mayContain))
}

/** Returns the message of the finding and the title of its fix. */
function describeBlockedDestination({
  kind,
  port,
  variable,
}: Destination): readonly [message: string, fix: string] {
  const fixTitle = t`Allow egress to port ${port}`
  if (kind === 'external-etcd')
    return [t`The network policy blocks port ${port}, so the control plane cannot reach etcd.`, fixTitle]
  if (kind === 'database')
    return [
      t`The network policy blocks port ${port}, so the control plane cannot reach the database.`,
      fixTitle,
    ]
  if (kind === 'issuer')
    return [t`The network policy blocks port ${port} of the OIDC issuer, so users cannot sign in.`, fixTitle]
  if (kind === 'proxy')
    return [t`The network policy blocks port ${port}, so the control plane cannot reach its proxy.`, fixTitle]
  if (kind === 'bucket')
    return [t`The network policy blocks port ${port}, so the control plane cannot store snapshots.`, fixTitle]
  // What remains is a cloud identity. That of GKE has no proxy `variable`, because its client uses no proxy.
  const isGkeIdentity = variable === null
  return isGkeIdentity
    ? [
        t`The control plane cannot reach the GKE metadata server, so it gets no Google Cloud token.`,
        t`Allow egress to the metadata server`,
      ]
    : [
        t`The control plane cannot reach the agent of EKS Pod Identity, so it gets no AWS credentials.`,
        t`Allow egress to the Pod Identity agent`,
      ]
}

/** Reports the first destination of these kinds that the network policy blocks, with a fix that allows it. */
export function reportBlockedDestination(
  context: RuleContext,
  ...kinds: readonly Destination['kind'][]
): readonly RawFinding[] {
  if (!hasOnlyChartPolicies(context)) return []
  const { values, release, cluster, chartMinor } = context
  const rules = readEgressRules(context, 'controlPlane')
  const blockedDestination = listEgressDestinations(values, { release, platform: cluster.platform }).find(
    (destination) =>
      kinds.includes(destination.kind) &&
      destination.egress &&
      !rules.some((rule) => mayReach(rule, destination)),
  )
  if (!blockedDestination?.egress) return []
  const [message, title] = describeBlockedDestination(blockedDestination)
  const egressPath = findEgressRulesPath(chartMinor, 'controlPlane')
  return [
    {
      paths: [networkPolicyEnabledPath, ...(egressPath ? [egressPath] : []), blockedDestination.path],
      message,
      fix: buildAllowEgressFix(context, title, ['controlPlane'], blockedDestination.egress),
    },
  ]
}

const databaseExample = (networkPolicy: JsonObject, otherOverrides: JsonObject = {}): RuleExample => ({
  overrides: {
    controlPlane: {
      backingStore: {
        database: { external: { enabled: true, dataSource: 'postgres://vc@db.example.com:5432/team' } },
      },
    },
    policies: { networkPolicy: { enabled: true, ...networkPolicy } },
    ...otherOverrides,
  },
})

const oidcIssuerExample = (issuer: string): RuleExample => ({
  chart: '0.36',
  overrides: {
    controlPlane: {
      distro: { k8s: { apiServer: { extraArgs: [`--oidc-issuer-url=${issuer}`, '--oidc-client-id=shop'] } } },
    },
    policies: { networkPolicy: { enabled: true } },
  },
})
const proxyExample = (value: string, networkPolicy: JsonObject = {}): RuleExample => ({
  chart: '0.36',
  overrides: {
    controlPlane: { statefulSet: { env: [{ name: 'HTTPS_PROXY', value }] } },
    policies: { networkPolicy: { enabled: true, ...networkPolicy } },
  },
})
const snapshotStorageExample = (storage: JsonObject): RuleExample => ({
  chart: '0.36',
  overrides: {
    snapshots: { auto: { schedule: '0 3 * * *', storage } },
    policies: { networkPolicy: { enabled: true } },
  },
})
const defaultPolicyExample: RuleExample = { overrides: { policies: { networkPolicy: { enabled: true } } } }

export const unreachableRules: readonly Rule[] = [
  {
    id: 'netpol-bucket-blocked',
    severity: 'warning',
    title: 'Network policy blocks the snapshot storage',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. It uploads scheduled snapshots itself.',
    docs: [networkPolicyTemplate, 'loft-sh/vcluster-docs manage/backup-restore/backup.mdx'],
    check: (context) => reportBlockedDestination(context, 'bucket'),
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
    severity: 'error',
    skipIfAmbiguous: 'store',
    title: 'Network policy blocks the store',
    why: 'By default, the control plane may connect only to certain ports. It will not start if it cannot reach its external database or etcd.',
    docs: [networkPolicyTemplate, 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.24.2'],
    check: (context) => reportBlockedDestination(context, 'external-etcd', 'database'),
    examples: {
      bad: [
        databaseExample({}),
        ...['0.24', '0.25'].map((chart) => ({ ...databaseExample({}), chart })),
        ...[
          { database: { external: { enabled: true, dataSource: 'postgres://vc@db.example.com/team' } } },
          { database: { external: { enabled: true, dataSource: 'mysql://vc@tcp(db.example.com)/team' } } },
          { etcd: { external: { enabled: true, endpoint: 'etcd.example.com' } } },
        ].map((backingStore: JsonObject) => ({
          chart: '0.36',
          ...databaseExample({}, { controlPlane: { backingStore } }),
        })),
      ],
      good: [
        defaultPolicyExample,
        databaseExample(
          {},
          {
            controlPlane: {
              backingStore: { etcd: { external: { enabled: true, endpoint: 'etcd.example.com:443' } } },
            },
          },
        ),
        {
          chart: '0.36',
          ...databaseExample({ controlPlane: { egress: [{ ports: [{ port: 5000, endPort: 5432 }] }] } }),
        },
        { chart: '0.36', ...databaseExample({ controlPlane: { egress: [{ ports: [{ port: 5432 }] }] } }) },
        {
          chart: '0.28',
          ...databaseExample({ extraControlPlaneRules: [{ to: [{ ipBlock: { cidr: '10.0.0.0/8' } }] }] }),
        },
      ],
    },
  },
  {
    id: 'netpol-issuer-blocked',
    severity: 'warning',
    title: 'Network policy blocks the OIDC issuer',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. Without the keys of the issuer, the API server rejects all of its tokens.',
    docs: [networkPolicyTemplate],
    check: (context) => reportBlockedDestination(context, 'issuer'),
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
    severity: 'warning',
    title: 'Network policy blocks the HTTP proxy',
    why: 'By default, the control plane may connect only to ports 443, 6443 and 8443. Without its proxy, it reaches nothing outside the host cluster.',
    docs: [networkPolicyTemplate],
    check: (context) => reportBlockedDestination(context, 'proxy'),
    examples: {
      bad: [
        proxyExample('http://proxy.example.com:3128'),
        proxyExample('http://proxy.example.com'),
        proxyExample('http://proxy.example.com', { controlPlane: { egress: [podIdentityEgress] } }),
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
