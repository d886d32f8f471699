import {
  listEgressDestinations,
  dnsEgressByPlatform,
  getPlatformFacts,
  isSameJson,
  parsersByFormat,
  getAtPath,
  isMinorAtLeast,
  type Json,
  type JsonObject,
  asList,
  mayUseCloudIdentity,
  type Platform,
} from '../../../core/index.ts'
import { listAllowedNamespaces, withAllowedNamespaces } from './namespace-rules.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { withDnsServerEgressRule } from '../workloads/dns-zones.ts'

// Network isolation blocks traffic that other features need, such as DNS or an external database. This file
// works out which items the lists of the network policy must contain, and writes them next to the user's own
// items. An item is either a rule that allows traffic, or an address range that is blocked.

export const networkPolicyPath = 'policies.networkPolicy'

/**
 * The address ranges that all charts block by default, in the list `except`. Helm replaces lists as a whole,
 * so a list that blocks more ranges must repeat these.
 */
export const defaultBlockedRanges = [
  '100.64.0.0/10',
  '127.0.0.0/8',
  '10.0.0.0/8',
  '172.16.0.0/12',
  '192.168.0.0/16',
]

const allAddressesRange = '0.0.0.0/0'
const linkLocalRange = '169.254.0.0/16'
const metadataServiceRange = '169.254.169.254/32'
const apiContainerPort = 8443

/** Matches `databases/` in `databases/postgres`. */
const serviceNamespacePattern = /^(?<namespace>.*)\//

/** The dotted paths of the network policy's settings in one chart. A list that the chart lacks is null. */
interface NetworkPolicyPaths {
  readonly controlPlaneIngress: string | null
  readonly controlPlaneEgress: string | null
  readonly workloadEgress: string | null
  /** The rule for public addresses. Its list `except` has the blocked ranges. */
  readonly publicEgress: string
}

const pathsSince031 = {
  controlPlaneIngress: `${networkPolicyPath}.controlPlane.ingress`,
  controlPlaneEgress: `${networkPolicyPath}.controlPlane.egress`,
  workloadEgress: `${networkPolicyPath}.workload.egress`,
  publicEgress: `${networkPolicyPath}.workload.publicEgress`,
}

/** These charts do not limit incoming traffic. */
const pathsSince025 = {
  controlPlaneIngress: null,
  controlPlaneEgress: `${networkPolicyPath}.extraControlPlaneRules`,
  workloadEgress: `${networkPolicyPath}.extraWorkloadRules`,
  publicEgress: `${networkPolicyPath}.outgoingConnections.ipBlock`,
}

const pathsBefore025 = { ...pathsSince025, controlPlaneEgress: null, workloadEgress: null }

/** The lists to which the wizard adds rules, in any chart version. */
export const networkRuleListPaths = [
  pathsSince025.controlPlaneEgress,
  pathsSince025.workloadEgress,
  pathsSince031.controlPlaneIngress,
  pathsSince031.controlPlaneEgress,
  pathsSince031.workloadEgress,
]

export interface NetworkContext {
  readonly chartMinor: string
  readonly platform: Platform | null
  readonly releaseNamespace: string
}

/** A list of the network policy, with the items that it must contain. */
export interface RequiredNetworkList {
  /** Identifies the list across chart versions, in which its path differs. */
  readonly id: 'controlPlaneIngress' | 'controlPlaneEgress' | 'workloadEgress' | 'blockedRanges'
  /** The dotted path, or null if the chart lacks the list. */
  readonly path: string | null
  readonly items: readonly Json[]
}

/** Returns the values that turn on network isolation, with the items that `values` require. */
export function buildNetworkIsolationValues(context: NetworkContext, values: JsonObject): JsonObject {
  let isolationValues: JsonObject = { policies: { networkPolicy: { enabled: true } } }
  for (const list of listRequiredNetworkLists(context, values)) {
    isolationValues = writeRequiredItems(isolationValues, list)
  }
  return isolationValues
}

/** Returns what each list must contain so that everything in the values works under network isolation. */
export function listRequiredNetworkLists(
  context: NetworkContext,
  values: JsonObject,
): readonly RequiredNetworkList[] {
  const paths = getNetworkPolicyPaths(context.chartMinor)
  const lists: readonly RequiredNetworkList[] = [
    { id: 'controlPlaneIngress', path: paths.controlPlaneIngress, items: listApiIngressRules(context) },
    {
      id: 'controlPlaneEgress',
      path: paths.controlPlaneEgress,
      items: listControlPlaneEgressRules(context, values),
    },
    { id: 'workloadEgress', path: paths.workloadEgress, items: listWorkloadEgressRules(context, values) },
    {
      id: 'blockedRanges',
      path: `${paths.publicEgress}.except`,
      items: listMetadataRangesToBlock(context, values),
    },
  ]
  // CoreDNS must also reach the servers of the user's own DNS zones, so one of the egress lists may get
  // another rule.
  return withDnsServerEgressRule(paths, values, lists)
}

/**
 * Updates one list in the values after its required items have changed. `oldList` is undefined if nothing was
 * required before.
 */
export function updateRequiredNetworkList(
  values: JsonObject,
  oldList: RequiredNetworkList | undefined,
  newList: RequiredNetworkList,
): JsonObject {
  if (!oldList) return writeRequiredItems(values, newList)
  if (oldList.path === newList.path) {
    const isUnchanged = isSameJson(oldList.items, newList.items)
    return isUnchanged ? values : writeRequiredItems(values, newList, oldList.items)
  }
  // The new chart has the list at another path, so nothing is required at the old path any more.
  const outdatedItems = oldList.items
  const valuesWithoutOldItems = writeRequiredItems(values, { ...oldList, items: [] }, outdatedItems)
  // If the list was already moved to the new path, the outdated items are there now.
  return writeRequiredItems(valuesWithoutOldItems, newList, outdatedItems)
}

export function getNetworkPolicyPaths(chartMinor: string): NetworkPolicyPaths {
  if (isMinorAtLeast(chartMinor, '0.31')) return pathsSince031
  return isMinorAtLeast(chartMinor, '0.25') ? pathsSince025 : pathsBefore025
}

export const readDottedList = (values: JsonObject, path: string): readonly Json[] =>
  asList(getDottedValue(values, path))

/**
 * Lists the namespaces to which these items allow outgoing traffic. Only an egress rule has the key `to`, so
 * an ingress rule or an address range adds no namespace.
 */
const listDestinationNamespaces = (items: readonly Json[]): readonly string[] =>
  listAllowedNamespaces(items, 'to')

/**
 * Removes `outdatedItems` from a list in the values, and puts the required items after the user's items. A
 * required rule is left out if a rule of the user already allows traffic to one of its namespaces.
 */
function writeRequiredItems(
  values: JsonObject,
  list: RequiredNetworkList,
  outdatedItems: readonly Json[] = [],
): JsonObject {
  if (list.path === null) return values
  const chartDefaultItems = list.id === 'blockedRanges' ? defaultBlockedRanges : []
  const currentItems = asList(getDottedValue(values, list.path) ?? chartDefaultItems)
  // Required items that are already there are taken out too, so that they always end up in the same order.
  const wizardItems = [...outdatedItems, ...list.items]
  const userItems = currentItems.filter(
    (item) => !wizardItems.some((wizardItem) => isSameJson(item, wizardItem)),
  )

  const userNamespaces = listDestinationNamespaces(userItems)
  const isCoveredByUser = (item: Json): boolean =>
    listDestinationNamespaces([item]).some((namespace) => userNamespaces.includes(namespace))
  const newItems = [...userItems, ...list.items.filter((item) => !isCoveredByUser(item))]
  const isChartDefault = isSameJson(newItems, chartDefaultItems)
  return withDottedValue(values, list.path, isChartDefault ? undefined : newItems)
}

/**
 * The network policies of 0.31.0 to 0.33.1 block external access to the API (networkpolicy.yaml of vcluster
 * 0.31.0 to 0.33.2). Only the minor version is known here, so every 0.33 gets the rule.
 */
function listApiIngressRules({ chartMinor }: NetworkContext): readonly Json[] {
  const mayBlockApi = isMinorAtLeast(chartMinor, '0.31') && !isMinorAtLeast(chartMinor, '0.34')
  return mayBlockApi ? [{ ports: [{ port: apiContainerPort, protocol: 'TCP' }] }] : []
}

function listControlPlaneEgressRules(context: NetworkContext, values: JsonObject): readonly Json[] {
  const rules = [...listDnsRules(context), ...listExternalServiceRules(context, values)]
  return withAllowedNamespaces(rules, 'to', listMetricsNamespaces(values))
}

function listWorkloadEgressRules(context: NetworkContext, values: JsonObject): readonly Json[] {
  // Before 0.31, the chart itself opens port 53 for workloads. OpenShift's DNS pods listen on another port.
  const needsDnsRule = context.platform === 'openshift' || isMinorAtLeast(context.chartMinor, '0.31')
  const dnsRules = needsDnsRule ? listDnsRules(context) : []
  return withAllowedNamespaces(
    dnsRules,
    'to',
    listReplicatedServiceNamespaces(values, context.releaseNamespace),
  )
}

function listDnsRules({ platform }: NetworkContext): readonly Json[] {
  const platformDnsRule = dnsEgressByPlatform[platform ?? 'other']
  return platformDnsRule ? [platformDnsRule] : []
}

/** Lists the rules for the destinations outside the virtual cluster, without duplicates. */
function listExternalServiceRules(context: NetworkContext, values: JsonObject): readonly Json[] {
  // The release name can be empty, because only names in NO_PROXY depend on it.
  const release = { name: '', namespace: context.releaseNamespace }
  const destinations = listEgressDestinations(values, { platform: context.platform, release })
  const uniqueRules: Json[] = []
  for (const { requiredEgressRule } of destinations) {
    if (!requiredEgressRule) continue
    const isDuplicate = uniqueRules.some((knownRule) => isSameJson(requiredEgressRule, knownRule))
    if (!isDuplicate) uniqueRules.push(requiredEgressRule)
  }
  return uniqueRules
}

/**
 * Lists the host namespaces whose Services are replicated into the virtual cluster. The release namespace is
 * left out, because workloads must not reach the backing store there.
 */
function listReplicatedServiceNamespaces(values: JsonObject, releaseNamespace: string): readonly string[] {
  const namespaces: string[] = []
  for (const service of readDottedList(values, 'networking.replicateServices.fromHost')) {
    // This is `NAMESPACE/NAME`, or only a name in the namespace of the release.
    const hostService = getAtPath(service, ['from'])
    if (typeof hostService !== 'string') continue
    const namespace = serviceNamespacePattern.exec(hostService)?.groups?.['namespace'] ?? releaseNamespace
    const isOtherValidNamespace = namespace !== releaseNamespace && parsersByFormat['dns-label'](namespace).ok
    if (isOtherValidNamespace) namespaces.push(namespace)
  }
  return namespaces
}

/** Lists the namespace of the metrics server, if the control plane calls it. */
function listMetricsNamespaces(values: JsonObject): readonly string[] {
  if (getDottedValue(values, 'integrations.metricsServer.enabled') !== true) return []
  const namespace = getDottedValue(values, 'integrations.metricsServer.apiService.service.namespace')
  return [typeof namespace === 'string' && namespace !== '' ? namespace : 'kube-system']
}

/**
 * Lists the address ranges to block so that pods cannot get the credentials of their node from the metadata
 * service of a cloud.
 */
function listMetadataRangesToBlock(
  { chartMinor, platform }: NetworkContext,
  values: JsonObject,
): readonly string[] {
  const { publicEgress } = getNetworkPolicyPaths(chartMinor)
  const isEgressEnabled = getDottedValue(values, `${publicEgress}.enabled`) !== false
  const allowedRange = getDottedValue(values, `${publicEgress}.cidr`) ?? allAddressesRange
  const allowsAllAddresses = isEgressEnabled && allowedRange === allAddressesRange
  if (!allowsAllAddresses || !getPlatformFacts(platform).isCloud) return []
  if (!mayUseCloudIdentity(values)) return [linkLocalRange]
  // Workload Identity on GKE needs the address of the metadata service itself.
  if (platform === 'gke') return []
  // EKS Pod Identity needs another address of the link-local range.
  return [metadataServiceRange]
}
