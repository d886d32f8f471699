import { t } from '../../../../i18n/index.ts'
import { hasGkeIdentity, mayUseCloudIdentity } from '../../../cluster/topology/cloud-use.ts'
import { parseDnsLabel } from '../../../text/formats/names.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { formatPath, splitDottedPath, read } from '../../../text/values/tree.ts'
import { listEgressDestinations } from '../../../cluster/topology/destinations.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import { findEgressRulesPath, hasOnlyChartPolicies, readPublicEgress, publicEgressReaches } from './egress.ts'
import { ruleExample } from '../../engine/example.ts'
import { listServiceReplications } from '../workloads/replicated-services.ts'
import type { RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, editList, fix } from '../../engine/fixes.ts'
import { skipWithPrivateNodes } from '../workloads/synced-only.ts'

// These rules report features that the network policies of the chart break, and gaps that those policies
// leave.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')
const workloadIngressPath = splitDottedPath('policies.networkPolicy.workload.ingress')
const policySyncPath = splitDottedPath('sync.toHost.networkPolicies.enabled')
const metricsPath = splitDottedPath('integrations.metricsServer')
const networkPolicyTemplate = 'loft-sh/vcluster chart/templates/networkpolicy.yaml@v0.36.1'
const namespaceNameLabel = 'kubernetes.io/metadata.name'
const dnsPorts = [53, 5353]
const metadataAddress = '169.254.169.254/32'
/** Stands for a rule that is not limited to one namespace by name. */
const anyNamespace = ''

/**
 * Returns a function that checks whether these egress rules may allow traffic into a namespace. A rule does
 * not if it names only other namespaces, or only unrelated ports.
 */
function createNamespaceEgressTest(
  egressRules: readonly Json[],
  unrelatedPorts: readonly number[],
): (namespace: string) => boolean {
  const isUnrelated = (item: Json): boolean =>
    unrelatedPorts.includes(read.number(item, ['port']) ?? 0) && read.number(item, ['endPort']) === null
  const names = new Set(
    egressRules.flatMap((rule) => {
      const [ports, peers] = [read.list(rule, ['ports']), read.list(rule, ['to'])]
      if (ports.length > 0 && ports.every(isUnrelated)) return []
      return peers.length > 0
        ? peers.map((target) => read.string(target, ['namespaceSelector', 'matchLabels', namespaceNameLabel]))
        : [anyNamespace]
    }),
  )
  return (namespace) => names.has(anyNamespace) || names.has(namespace)
}

const buildNamespacePeer = (namespace: string): JsonObject => ({
  namespaceSelector: { matchLabels: { [namespaceNameLabel]: namespace } },
})

/** Reports that egress to a namespace is blocked, with a fix that allows it. */
function reportBlockedEgress(
  context: RuleContext,
  egressPath: Path | null,
  causePath: Path,
  namespace: string,
  message: string,
): RawFinding {
  if (egressPath === null) return { paths: [causePath], message }
  const paths = [egressPath, causePath]
  // There is no fix for the namespace of the release, because it would also open the control plane and its
  // store.
  if (namespace === context.release.namespace) return { paths, message }
  const allowEdit = editList.append(context, egressPath, { to: [buildNamespacePeer(namespace)] })
  return { paths, message, fix: fix.toConfirm(t`Allow egress to ${namespace}`, allowEdit) }
}

/**
 * Finds the enabled settings that sync Ingresses or Gateway routes. Before 0.35, routes can be synced only as
 * custom resources.
 */
function findRouteSyncPaths(values: JsonObject): readonly Path[] {
  const customResourcesPath = splitDottedPath('sync.toHost.customResources')
  return [
    ...['ingresses', 'gatewayApi', 'gatewayApi.httpRoutes', 'gatewayApi.tlsRoutes'].map((key) =>
      splitDottedPath(`sync.toHost.${key}.enabled`),
    ),
    ...Object.keys(read.object(values, customResourcesPath))
      .filter((key) => key.includes('routes.gateway.networking.k8s.io'))
      .map((key) => [...customResourcesPath, key, 'enabled']),
  ].filter((path) => read.isTrue(values, path))
}

const isolatedExample = (
  otherOverrides: JsonObject,
  networkPolicy: JsonObject = {},
  chart?: string,
): RuleExample => ({
  ...(chart !== undefined && { chart }),
  ...ruleExample.networkPolicy(networkPolicy, otherOverrides),
})
const runOnEks = (example: RuleExample): RuleExample => ({ ...example, cluster: { platform: 'eks' } })
const ingressSync = { sync: { toHost: { ingresses: { enabled: true } } } }
const policySync = { sync: { toHost: { networkPolicies: { enabled: true } } } }
const replicatedDatabase = {
  networking: { replicateServices: { fromHost: [{ from: 'db/main', to: 'default/db' }] } },
}
const metricsIntegration = { integrations: { metricsServer: { enabled: true } } }

const rules: readonly Rule[] = [
  {
    id: 'isolation-blocks-ingress',
    severity: 'warning',
    versions: { from: '0.31' },
    title: 'Network policy blocks traffic to workloads',
    why: 'Workloads accept connections only from their own virtual cluster. Ingress controllers, Gateways and other pods of the host cluster need a rule in workload.ingress.',
    docs: [networkPolicyTemplate],
    check(context) {
      if (!hasOnlyChartPolicies(context) || read.list(context.values, workloadIngressPath).length > 0)
        return []
      const routes = findRouteSyncPaths(context.values)
      const causes =
        routes.length > 0 ? routes : listServiceReplications(context, 'toHost').map(({ path }) => path)
      if (causes.length === 0) return []
      const message =
        routes.length > 0
          ? t`The ingress controller or Gateway of the host cluster cannot reach workloads. Allow ingress from its namespace.`
          : t`Pods of the host cluster cannot reach the replicated Services. Allow ingress from their namespace.`
      return [{ paths: [workloadIngressPath, ...causes], message }]
    },
    examples: {
      bad: [
        isolatedExample(ingressSync),
        isolatedExample({ sync: { toHost: { gatewayApi: { enabled: true } } } }, {}, '0.36'),
        isolatedExample({
          networking: { replicateServices: { toHost: [{ from: 'default/web', to: 'web' }] } },
        }),
      ],
      good: [
        isolatedExample(ingressSync, { workload: { ingress: [{ from: [buildNamespacePeer('traefik')] }] } }),
        isolatedExample({ ...ingressSync, privateNodes: { enabled: true } }),
        isolatedExample({}),
      ],
    },
  },
  {
    id: 'isolation-blocks-host-service',
    severity: 'warning',
    hidesAllFindingsOf: ['netpol-private-egress'],
    title: 'Network policy blocks a replicated Service',
    why: 'Workloads cannot reach private addresses, which the pods of the host cluster usually have. Before 0.25, you can only remove their range from outgoingConnections.ipBlock.except.',
    docs: [
      networkPolicyTemplate,
      'loft-sh/vcluster-docs configure/vcluster-yaml/networking/replicate-services.mdx',
    ],
    check(context) {
      const privateRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']
      if (
        !hasOnlyChartPolicies(context) ||
        privateRanges.some((range) => publicEgressReaches(context, range))
      )
        return []
      const egressPath = findEgressRulesPath(context.chartMinor, 'workload')
      const mayReachNamespace = createNamespaceEgressTest(
        egressPath ? read.list(context.values, egressPath) : [],
        dnsPorts,
      )
      // The `source` of a replicated Service is `namespace/name` in the host cluster, and `to` is its name in
      // the virtual cluster. Each namespace is reported once.
      const byNamespace = new Map(
        listServiceReplications(context, 'fromHost').map((entry) => [
          entry.source.split('/')[0] ?? '',
          entry,
        ]),
      )
      return [...byNamespace]
        .filter(([name]) => parseDnsLabel(name).ok && !mayReachNamespace(name))
        .map(([name, { path, to }]) => {
          const message = t`The name of ${to} resolves, but the network policy blocks connections to the namespace ${name} of the host cluster.`
          return reportBlockedEgress(context, egressPath, path, name, message)
        })
    },
    examples: {
      bad: [
        isolatedExample(replicatedDatabase),
        isolatedExample(replicatedDatabase, { workload: { publicEgress: { enabled: false } } }, '0.36'),
        isolatedExample(
          replicatedDatabase,
          { extraWorkloadRules: [{ to: [buildNamespacePeer('other')] }, { ports: [{ port: 53 }] }] },
          '0.28',
        ),
        isolatedExample(replicatedDatabase, { workload: { egress: [{ ports: [{ port: 5353 }] }] } }, '0.36'),
      ],
      good: [
        isolatedExample(
          replicatedDatabase,
          { workload: { egress: [{ to: [buildNamespacePeer('db')] }] } },
          '0.36',
        ),
        isolatedExample(
          replicatedDatabase,
          { outgoingConnections: { ipBlock: { except: ['192.168.0.0/16'] } } },
          '0.24',
        ),
        { overrides: replicatedDatabase },
      ],
    },
  },
  {
    id: 'isolation-blocks-metrics',
    severity: 'warning',
    title: 'Network policy blocks the metrics server',
    why: 'The control plane may reach other namespaces only on ports 443, 6443 and 8443, but the pods of the metrics server usually listen on 10250. Before 0.25, you need a NetworkPolicy of your own.',
    docs: [networkPolicyTemplate, 'loft-sh/vcluster-docs _fragments/metrics-server.mdx'],
    check(context) {
      const { values, chartMinor, release, cluster } = context
      const causePath = [...metricsPath, 'enabled']
      if (!hasOnlyChartPolicies(context) || !read.isTrue(values, causePath)) return []
      const metricsNamespace =
        read.string(values, [...metricsPath, 'apiService', 'service', 'namespace']) || 'kube-system'
      const egressPath = findEgressRulesPath(chartMinor, 'controlPlane')
      const unrelatedPorts = [
        ...dnsPorts,
        ...listEgressDestinations(values, { release, platform: cluster.platform })
          .filter((destination) => destination.egress)
          .map((destination) => destination.port),
      ]
      if (egressPath) {
        const mayReachNamespace = createNamespaceEgressTest(read.list(values, egressPath), unrelatedPorts)
        if (mayReachNamespace(metricsNamespace)) return []
      }
      const message = t`The control plane usually cannot reach the metrics server in ${metricsNamespace}, so kubectl top and autoscaling fail.`
      return [reportBlockedEgress(context, egressPath, causePath, metricsNamespace, message)]
    },
    examples: {
      bad: [
        isolatedExample(metricsIntegration),
        isolatedExample(
          metricsIntegration,
          { controlPlane: { egress: [{ to: [buildNamespacePeer('db')] }] } },
          '0.36',
        ),
      ],
      good: [
        isolatedExample(
          metricsIntegration,
          { controlPlane: { egress: [{ to: [buildNamespacePeer('kube-system')] }] } },
          '0.36',
        ),
        isolatedExample(
          metricsIntegration,
          { extraControlPlaneRules: [{ ports: [{ port: 10250 }] }] },
          '0.28',
        ),
        { overrides: metricsIntegration },
      ],
    },
  },
  {
    id: 'isolation-and-tenant-policies',
    severity: 'warning',
    title: 'Synced policies can undo the isolation',
    why: 'A connection is allowed if any NetworkPolicy allows it. To use both, enforce the isolation with an AdminNetworkPolicy on the host cluster.',
    docs: ['loft-sh/vcluster-docs configure/vcluster-yaml/sync/to-host/networking/network-policies.mdx'],
    check: ({ values }) =>
      read.isTrue(values, networkPolicyEnabledPath) && read.isTrue(values, policySyncPath)
        ? [
            {
              paths: [policySyncPath],
              message: t`With their own NetworkPolicies, tenants can allow what ${formatPath(networkPolicyEnabledPath.slice(0, -1))} blocks, and cannot block what it allows.`,
              fix: fix.toConfirm(t`Stop syncing NetworkPolicies`, editValue.set(policySyncPath, false)),
              alternatives: [
                fix.toConfirm(t`Disable network isolation`, editValue.set(networkPolicyEnabledPath, false)),
              ],
            },
          ]
        : [],
    examples: { bad: [isolatedExample(policySync)], good: [isolatedExample({}), { overrides: policySync }] },
  },
  {
    id: 'isolation-leaves-metadata',
    severity: 'warning',
    title: 'Workloads can reach the metadata service',
    why: 'The default exceptions omit the link-local range. Before you block it, check whether your pods get their cloud identity there, as with EKS Pod Identity or Workload Identity on GKE.',
    docs: ['loft-sh/vcluster-docs security/shared-nodes-hardening.mdx'],
    check(context) {
      const isCloud = ['eks', 'gke', 'aks'].some((platform) => platform === context.cluster.platform)
      const isUnknown = (context.cluster.platform ?? 'other') === 'other'
      const isOpen =
        read.isTrue(context.values, networkPolicyEnabledPath) && publicEgressReaches(context, metadataAddress)
      if (!isOpen || !(isCloud || isUnknown)) return []
      const { path, cidr } = readPublicEgress(context)
      const exceptPath = [...path, 'except']
      const isGoogle = isUnknown && hasGkeIdentity(context.values, 'workloadServiceAccount')
      // On GKE, workloads with a cloud identity need the address, so there is no fix.
      const hasIdentity = mayUseCloudIdentity(context.values)
      if (hasIdentity && (context.cluster.platform === 'gke' || isGoogle)) {
        const message = t`Workload Identity needs 169.254.169.254. On node pools without it, pods get the cloud credentials of the node there.`
        return [{ paths: [exceptPath, networkPolicyEnabledPath], severity: 'info', message }]
      }
      // EKS Pod Identity needs another address of the link-local range.
      const rangesToBlock = hasIdentity ? [metadataAddress] : ['169.254.0.0/16', metadataAddress]
      // Kubernetes accepts only exceptions that are smaller than the range.
      const [mainFix, ...alternatives] = rangesToBlock
        .filter((range) => range !== cidr && containsIpRange(cidr, range))
        .map((range) => fix.toConfirm(t`Block ${range}`, editList.append(context, exceptPath, range)))
      if (isUnknown) {
        const message = t`In a cloud, workloads can reach 169.254.169.254, which may give them the credentials of the node.`
        // The host cluster may be GKE, where Workload Identity needs this address.
        const fixPart = mainFix && !hasIdentity && { fix: mainFix, alternatives }
        return [{ paths: [exceptPath, networkPolicyEnabledPath], severity: 'info', message, ...fixPart }]
      }
      const message = t`Workloads can reach 169.254.169.254, which may give them the cloud credentials of the node.`
      return [
        {
          paths: [exceptPath, networkPolicyEnabledPath],
          message,
          ...(mainFix && { fix: mainFix, alternatives }),
        },
      ]
    },
    examples: {
      bad: [runOnEks(isolatedExample({})), isolatedExample({})],
      good: [
        { ...isolatedExample({}), cluster: { platform: 'kind' } },
        runOnEks(isolatedExample({}, { workload: { publicEgress: { enabled: false } } }, '0.36')),
        runOnEks(
          isolatedExample({}, { outgoingConnections: { ipBlock: { except: ['169.254.169.0/24'] } } }, '0.28'),
        ),
        runOnEks(
          isolatedExample(
            {},
            { outgoingConnections: { ipBlock: { cidr: '8.8.8.0/24', except: [] } } },
            '0.28',
          ),
        ),
      ],
    },
  },
]

export const networkIsolationRules = rules.map(skipWithPrivateNodes)
