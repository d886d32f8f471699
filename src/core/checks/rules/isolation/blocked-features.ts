import { t } from '../../../../i18n/index.ts'
import { parseDnsLabel } from '../../../text/formats/names.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { listEgressDestinations } from '../../../cluster/topology/network/destinations.ts'
import {
  dnsPortNumbers,
  findEgressRulesPath,
  areOnlyChartPoliciesActive,
  type PolicySide,
  publicEgressReaches,
  readEgressRules,
  readPeerNamespaces,
} from './egress.ts'
import { listServiceReplications } from '../workloads/replicated-services.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'

// Ingresses, replicated Services and the metrics server need traffic to or from other namespaces of the host
// cluster. These functions check whether the network policies of the chart block that traffic. The rules that
// call them are in `network-isolation.ts`.

/** A connection into a namespace of the host cluster that a feature needs and a network policy blocks. */
interface BlockedConnection {
  /** Who connects: the control plane or the workloads of tenants. */
  readonly side: PolicySide
  readonly namespace: string
  /** The setting that enables the feature. */
  readonly featurePath: Path
  readonly message: string
}

const workloadIngressPath = splitDottedPath('policies.networkPolicy.workload.ingress')
const metricsServerPath = splitDottedPath('integrations.metricsServer')
const customResourcesPath = splitDottedPath('sync.toHost.customResources')
const builtInRouteKinds = ['ingresses', 'gatewayApi', 'gatewayApi.httpRoutes', 'gatewayApi.tlsRoutes']
const privateRanges = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']

/**
 * Reports that traffic from the host cluster cannot reach the workloads. Such traffic comes through synced
 * routes, or through Services that are replicated to the host cluster. If both exist, only the routes are
 * reported.
 */
export function checkIngressToWorkloads(context: RuleContext): readonly RawFinding[] {
  if (!areOnlyChartPoliciesActive(context)) return []
  const hasIngressRules = read.list(context.values, workloadIngressPath).length > 0
  if (hasIngressRules) return []

  const routeSyncPaths = findRouteSyncPaths(context.values)
  if (routeSyncPaths.length > 0) {
    const message = t`The ingress controller or Gateway of the host cluster cannot reach workloads. Allow ingress from its namespace.`
    return [{ paths: [workloadIngressPath, ...routeSyncPaths], message }]
  }

  const replicationPaths = listServiceReplications(context, 'toHost').map(({ path }) => path)
  if (replicationPaths.length === 0) return []
  const message = t`Pods of the host cluster cannot reach the replicated Services. Allow ingress from their namespace.`
  return [{ paths: [workloadIngressPath, ...replicationPaths], message }]
}

/**
 * Finds the enabled settings that sync Ingresses or Gateway routes. Before 0.35, routes can be synced only as
 * custom resources.
 */
function findRouteSyncPaths(values: JsonObject): readonly Path[] {
  const builtInPaths = builtInRouteKinds.map((kind) => splitDottedPath(`sync.toHost.${kind}.enabled`))
  const customPaths = Object.keys(read.object(values, customResourcesPath))
    .filter((resource) => resource.includes('routes.gateway.networking.k8s.io'))
    .map((resource) => [...customResourcesPath, resource, 'enabled'])
  return [...builtInPaths, ...customPaths].filter((path) => read.isTrue(values, path))
}

/** Reports each namespace of the host cluster that has a replicated Service which workloads cannot reach. */
export function checkEgressToHostServices(context: RuleContext): readonly RawFinding[] {
  if (!areOnlyChartPoliciesActive(context)) return []
  // The chart's rule for public egress normally excludes the private ranges, which contain the addresses of
  // pods.
  const mayReachHostPods = privateRanges.some((range) => publicEgressReaches(context, range))
  if (mayReachHostPods) return []

  const mayReachNamespace = createNamespaceEgressTest(readEgressRules(context, 'workload'), dnsPortNumbers)
  const findings: RawFinding[] = []
  for (const [namespace, { path, virtualName }] of pickHostServicePerNamespace(context)) {
    const isValidNamespace = parseDnsLabel(namespace).ok
    if (!isValidNamespace || mayReachNamespace(namespace)) continue
    const message = t`The name of ${virtualName} resolves, but the network policy blocks connections to the namespace ${namespace} of the host cluster.`
    findings.push(
      reportBlockedConnection(context, { side: 'workload', namespace, featurePath: path, message }),
    )
  }
  return findings
}

/** For each namespace of the host cluster, picks the last Service that is replicated from it. */
function pickHostServicePerNamespace(
  context: RuleContext,
): ReadonlyMap<string, { path: Path; virtualName: string }> {
  const servicesByNamespace = new Map<string, { path: Path; virtualName: string }>()
  for (const replication of listServiceReplications(context, 'fromHost')) {
    // The source has the form `namespace/name`.
    const [namespace = ''] = replication.namespacedSource.split('/')
    servicesByNamespace.set(namespace, { path: replication.path, virtualName: replication.target })
  }
  return servicesByNamespace
}

export function checkEgressToMetricsServer(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const featurePath = [...metricsServerPath, 'enabled']
  if (!areOnlyChartPoliciesActive(context) || !read.isTrue(values, featurePath)) return []

  const namespace =
    read.string(values, [...metricsServerPath, 'apiService', 'service', 'namespace']) || 'kube-system'
  // An egress rule for only these ports was written for another server, and does not help the metrics server.
  const unrelatedPorts = [...dnsPortNumbers, ...listPortsNeedingEgressRules(context)]
  const mayReachNamespace = createNamespaceEgressTest(
    readEgressRules(context, 'controlPlane'),
    unrelatedPorts,
  )
  if (mayReachNamespace(namespace)) return []
  const message = t`The control plane usually cannot reach the metrics server in ${namespace}, so kubectl top and autoscaling fail.`
  return [reportBlockedConnection(context, { side: 'controlPlane', namespace, featurePath, message })]
}

/** Lists the ports of servers, such as a database, for which the control plane needs an extra egress rule. */
function listPortsNeedingEgressRules({ values, release, cluster }: RuleContext): readonly number[] {
  return listEgressDestinations(values, { release, platform: cluster.platform })
    .filter((destination) => destination.requiredEgressRule !== null)
    .map((destination) => destination.port)
}

/**
 * Returns a function that checks whether these egress rules may allow traffic into a namespace. An egress
 * rule is ignored if it allows only `unrelatedPorts`, such as those of DNS.
 */
function createNamespaceEgressTest(
  egressRules: readonly Json[],
  unrelatedPorts: readonly number[],
): (namespace: string) => boolean {
  const allowedNamespaces = new Set<string>()
  for (const egressRule of egressRules) {
    if (isLimitedToPorts(egressRule, unrelatedPorts)) continue
    const namespaces = readPeerNamespaces(egressRule)
    const mayReachAllNamespaces = namespaces === null
    if (mayReachAllNamespaces) return () => true
    for (const namespace of namespaces) allowedNamespaces.add(namespace)
  }
  return (namespace) => allowedNamespaces.has(namespace)
}

function isLimitedToPorts(egressRule: Json, ports: readonly number[]): boolean {
  const portEntries = read.list(egressRule, ['ports'])
  if (portEntries.length === 0) return false
  return portEntries.every((entry) => {
    const isSinglePort = read.number(entry, ['endPort']) === null
    return isSinglePort && ports.includes(read.number(entry, ['port']) ?? 0)
  })
}

/** Builds the finding and, where possible, a fix that allows egress to the namespace. */
function reportBlockedConnection(
  context: RuleContext,
  { side, namespace, featurePath, message }: BlockedConnection,
): RawFinding {
  const egressRulesPath = findEgressRulesPath(context.chartMinor, side)
  // Charts before 0.25 have no setting for egress rules.
  if (egressRulesPath === null) return { paths: [featurePath], message }
  const paths = [egressRulesPath, featurePath]
  // The namespace of the release gets no fix, because it would also open the control plane and its backing
  // store.
  if (namespace === context.release.namespace) return { paths, message }
  const allowEdit = editList.append(context, egressRulesPath, { to: [buildNamespacePeer(namespace)] })
  return { paths, message, fix: fix.toConfirm(t`Allow egress to ${namespace}`, allowEdit) }
}

/** Builds the entry of `to` or `from` in a NetworkPolicy that selects one namespace by name. */
export function buildNamespacePeer(namespace: string): JsonObject {
  return { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } } }
}
