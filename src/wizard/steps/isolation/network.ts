import {
  listEgressDestinations,
  dnsEgress,
  isSameJson,
  formatValidators,
  getAtPath,
  isAtLeast,
  type Json,
  type JsonObject,
  asList,
  mayUseCloudIdentity,
  setAtPath,
  unsetAtPath,
} from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type { Lens } from '../../form/step.ts'
import { withZoneServers } from '../workloads/dns-zones.ts'
import type { Platform } from '../../../core/chart/facts/platform.ts'

// Writes the rules for network isolation. Isolation blocks traffic that other features need, such as DNS or
// an external database, so the wizard adds rules for that traffic, next to the user's own rules.

export const networkPolicyPath = 'policies.networkPolicy'

/**
 * Returns the dotted paths of a chart's rule lists, with null for a list that it lacks. Before 0.31 incoming
 * traffic is not limited, and before 0.25 there are no extra rules.
 */
export function getNetworkRulePaths(chart: string) {
  const pickPath = (keySince31: string, keySince25?: string): string | null => {
    if (isAtLeast(chart, '0.31')) return `${networkPolicyPath}.${keySince31}`
    return isAtLeast(chart, '0.25') && keySince25 !== undefined ? `${networkPolicyPath}.${keySince25}` : null
  }
  return {
    controlPlaneFrom: pickPath('controlPlane.ingress'),
    controlPlaneTo: pickPath('controlPlane.egress', 'extraControlPlaneRules'),
    workloadTo: pickPath('workload.egress', 'extraWorkloadRules'),
    except:
      pickPath('workload.publicEgress.except') ?? `${networkPolicyPath}.outgoingConnections.ipBlock.except`,
  }
}

export const readDottedList = (values: JsonObject, path: string): readonly Json[] =>
  asList(getDottedValue(values, path))

const nameLabel = 'kubernetes.io/metadata.name'
const buildNamespacePeer = (name: string): Json => ({
  namespaceSelector: { matchLabels: { [nameLabel]: name } },
})

type Side = 'from' | 'to'

/** Lists the namespaces of a rule that only admits whole namespaces. Returns none for any other rule. */
function listRuleNamespaces(rule: Json, side: Side): readonly string[] {
  const names = asList(getAtPath(rule, [side]))
    .map((peer) => getAtPath(peer, ['namespaceSelector', 'matchLabels', nameLabel]))
    .filter((name) => typeof name === 'string')
  return isSameJson(rule, { [side]: names.map(buildNamespacePeer) }) ? names : []
}

export const listAdmittedNamespaces = (rules: readonly Json[], side: Side): readonly string[] => [
  ...new Set(rules.flatMap((rule) => listRuleNamespaces(rule, side))),
]

/**
 * Makes the rules admit exactly these whole namespaces. Rules with ports, pods or addresses stay as they are.
 */
function withNamespaces(rules: readonly Json[], side: Side, names: readonly string[]): readonly Json[] {
  const remainingRules = rules.flatMap((rule) => {
    const ruleNamespaces = listRuleNamespaces(rule, side)
    if (ruleNamespaces.length === 0) return [rule]
    const peers = ruleNamespaces.filter((name) => names.includes(name)).map(buildNamespacePeer)
    // A rule without peers would admit everyone.
    return peers.length > 0 ? [{ [side]: peers }] : []
  })
  const admittedNamespaces = listAdmittedNamespaces(remainingRules, side)
  const missingNamespaces = [...new Set(names)].filter((name) => !admittedNamespaces.includes(name))
  return [...remainingRules, ...missingNamespaces.map((name) => ({ [side]: [buildNamespacePeer(name)] }))]
}

const splitNames = (text: Json | undefined): readonly string[] =>
  typeof text === 'string' ? text.split(/[\s,]+/).filter((name) => name !== '') : []

export const namespacesLensName = 'namespaces'

/** Lets a text field edit the namespaces that a list of rules admits, separated by commas. */
export const buildNamespacesLens = (side: Side): Lens => ({
  partName: namespacesLensName,
  type: 'string',
  read: (rules) => listAdmittedNamespaces(asList(rules), side).join(', ') || undefined,
  write: (rules, text) => {
    const list = withNamespaces(asList(rules), side, splitNames(text))
    return list.length > 0 ? list : undefined
  },
  findValidationError: (text) => {
    const invalidName = splitNames(text).find((name) => !formatValidators['dns-label'](name).ok)
    return invalidName === undefined ? null : t`"${invalidName}" is not the name of a namespace.`
  },
})

/**
 * Lists the host namespaces whose Services are replicated. The namespace of the release stays closed, because
 * it contains the store.
 */
const listServiceNamespaces = (values: JsonObject, releaseNamespace: string): readonly string[] =>
  readDottedList(values, 'networking.replicateServices.fromHost')
    .map((service) => getAtPath(service, ['from']))
    // `from` is `NAMESPACE/NAME`, or only a name in the namespace of the release.
    .map((from) => (typeof from === 'string' ? /^(.*)\//.exec(from)?.[1] : undefined) ?? releaseNamespace)
    .filter((name) => name !== releaseNamespace && formatValidators['dns-label'](name).ok)

/** Lists the namespace of the metrics server, if the control plane calls it. */
function listMetricsNamespaces(values: JsonObject): readonly string[] {
  if (getDottedValue(values, 'integrations.metricsServer.enabled') !== true) return []
  const name = getDottedValue(values, 'integrations.metricsServer.apiService.service.namespace')
  return [typeof name === 'string' && name !== '' ? name : 'kube-system']
}

/** The default of `except` in all charts. Helm replaces lists, so a longer one must repeat it. */
export const privateRanges = ['100.64.0.0/10', '127.0.0.0/8', '10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16']

const linkLocalRange = '169.254.0.0/16'
const metadataServiceRange = '169.254.169.254/32'
const apiContainerPort = 8443

/**
 * Lists the address ranges to block so that pods cannot get the credentials of their node from the metadata
 * service of a cloud. EKS Pod Identity needs another address of the link-local range, and Workload Identity
 * on GKE needs that of the service itself.
 */
function listMetadataRanges({ chartMinor, platform }: NetworkContext, values: JsonObject): readonly string[] {
  const publicEgressPath = getNetworkRulePaths(chartMinor).except.replace(/\.except$/, '')
  const isOpen =
    getDottedValue(values, `${publicEgressPath}.enabled`) !== false &&
    (getDottedValue(values, `${publicEgressPath}.cidr`) ?? '0.0.0.0/0') === '0.0.0.0/0'
  if (!isOpen || !['eks', 'gke', 'aks'].includes(platform ?? '')) return []
  if (!mayUseCloudIdentity(values)) return [linkLocalRange]
  return platform === 'gke' ? [] : [metadataServiceRange]
}

const buildTcpPort = (port: number) => ({ port, protocol: 'TCP' })

/**
 * The network policies of 0.31 to 0.33.1 block external access to the API (networkpolicy.yaml of vcluster
 * 0.31.0 to 0.33.2).
 */
const blocksApi = (chart: string): boolean => isAtLeast(chart, '0.31') && !isAtLeast(chart, '0.34')

export interface NetworkContext {
  readonly chartMinor: string
  readonly platform: Platform | null
  /** The namespace of the release. */
  readonly namespace: string
}

/**
 * A list of the network policy by its dotted path, which is null if the chart lacks it, and the items that it
 * must contain.
 */
type RequiredItems = readonly [path: string | null, items: readonly Json[]]

/**
 * Returns what each list must contain so that everything in the values works under network isolation. The
 * order is the same for every chart.
 */
export function listRequiredNetworkItems(
  context: NetworkContext,
  values: JsonObject,
): readonly RequiredItems[] {
  const { chartMinor, platform, namespace } = context
  const rulePaths = getNetworkRulePaths(chartMinor)
  const rule = dnsEgress[platform ?? 'other']
  const dnsRules = rule ? [rule] : []
  // Before 0.31, the chart itself opens port 53 for workloads.
  const workloadDns = platform === 'openshift' || isAtLeast(chartMinor, '0.31') ? dnsRules : []
  // The destinations outside the virtual cluster, without duplicates. The release name can be empty, because
  // only names in NO_PROXY depend on it.
  const externalRules = listEgressDestinations(values, { platform, release: { name: '', namespace } })
    .flatMap(({ egress }) => egress ?? [])
    .filter((egress, index, allRules) => allRules.findIndex((other) => isSameJson(egress, other)) === index)
  return withZoneServers(rulePaths, values, [
    [rulePaths.controlPlaneFrom, blocksApi(chartMinor) ? [{ ports: [buildTcpPort(apiContainerPort)] }] : []],
    [
      rulePaths.controlPlaneTo,
      withNamespaces([...dnsRules, ...externalRules], 'to', listMetricsNamespaces(values)),
    ],
    [rulePaths.workloadTo, withNamespaces(workloadDns, 'to', listServiceNamespaces(values, namespace))],
    [rulePaths.except, listMetadataRanges(context, values)],
  ])
}

/**
 * Updates the required items in one list: it removes those that were required before, and appends the current
 * ones after the user's items.
 */
export function withRequiredNetworkItems(
  values: JsonObject,
  [path, items]: RequiredItems,
  previousItems: readonly Json[],
): JsonObject {
  if (path === null) return values
  const defaultItems = path.endsWith('.except') ? privateRanges : []
  // Required items always have the same order, whichever answer added each of them.
  const userItems = asList(getDottedValue(values, path) ?? defaultItems).filter(
    (existingItem) => ![...previousItems, ...items].some((item) => isSameJson(existingItem, item)),
  )
  const admittedNamespaces = listAdmittedNamespaces(userItems, 'to')
  const missingItems = items.filter(
    (item) => !listRuleNamespaces(item, 'to').some((name) => admittedNamespaces.includes(name)),
  )
  const list = [...userItems, ...missingItems]
  return isSameJson(list, defaultItems)
    ? unsetAtPath(values, path.split('.'))
    : setAtPath(values, path.split('.'), list)
}

/** Returns the values that turn on network isolation, with the rules that `values` require. */
export const buildNetworkIsolationValues = (context: NetworkContext, values: JsonObject): JsonObject =>
  listRequiredNetworkItems(context, values).reduce<JsonObject>(
    (result, requiredItems) => withRequiredNetworkItems(result, requiredItems, []),
    {
      policies: { networkPolicy: { enabled: true } },
    },
  )
