import { listHostManifestObjects } from '../../../cluster/topology/host-manifests.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { buildAddHostManifestEdit, editList, fix } from '../../engine/fixes.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'
import { isObject } from '../../../text/json.ts'
import { buildEgressPolicyManifest } from '../../../chart/generators/egress-policy.ts'

// These helpers tell which traffic the network policies of the chart allow, and build fixes that allow more.
// An `egressRule` is one entry in the `egress` list of a Kubernetes NetworkPolicy.

/** The chart has separate policies for the control plane and for the workloads of tenants. */
export type PolicySide = 'controlPlane' | 'workload'

/** The addresses outside the virtual cluster that the chart's policy lets workloads reach. */
interface PublicEgress {
  /** The allowed range. It is empty if public egress is disabled. */
  readonly cidr: string
  readonly exceptedRanges: readonly Json[]
  /** The path of the setting that lists the excepted ranges. */
  readonly exceptedRangesPath: Path
}

/** DNS uses port 53, and on OpenShift also 5353. */
export const dnsPortNumbers: readonly number[] = [53, 5353]
export const linkLocalCidr = '169.254.0.0/16'
/** The address at which the clouds serve the metadata and the credentials of a node. */
export const metadataServiceCidr = '169.254.169.254/32'

const firstMinorWithExtraRules = 25
/** From this chart on, the settings are grouped in the sections `controlPlane` and `workload`. */
export const firstMinorWithPolicySections = 31

/**
 * Checks whether the chart's network policies are enabled, and the values add no other policy. A
 * NetworkPolicy among the host manifests (extra objects that the chart creates) might allow anything.
 */
export function areOnlyChartPoliciesActive({ values }: RuleContext): boolean {
  if (!read.isTrue(values, splitDottedPath('policies.networkPolicy.enabled'))) return false
  return listHostManifestObjects(values, 'NetworkPolicy').length === 0
}

/**
 * Returns the path of the setting for additional egress rules. Returns null before chart 0.25, which needs a
 * host manifest instead.
 */
export function findEgressRulesPath(chartMinor: number, side: PolicySide): Path | null {
  if (chartMinor >= firstMinorWithPolicySections)
    return splitDottedPath(`policies.networkPolicy.${side}.egress`)
  const key = side === 'workload' ? 'extraWorkloadRules' : 'extraControlPlaneRules'
  return chartMinor >= firstMinorWithExtraRules ? splitDottedPath(`policies.networkPolicy.${key}`) : null
}

/** Returns the egress rules that the values add to the chart's policy. */
export function readEgressRules({ values, chartMinor }: RuleContext, side: PolicySide): readonly Json[] {
  const path = findEgressRulesPath(chartMinor, side)
  return path ? read.list(values, path) : []
}

/** Lists the CIDR range of each peer in `to`. A peer that selects pods or namespaces has an empty string. */
export function readPeerRanges(egressRule: Json): readonly string[] {
  return read.list(egressRule, ['to']).map((peer) => read.string(peer, ['ipBlock', 'cidr']))
}

/**
 * Lists the namespaces that an egress rule selects by name. Returns null if the rule is not limited to those:
 * it has no peers, or a peer that selects something else.
 */
export function readPeerNamespaces(egressRule: Json): readonly string[] | null {
  const nameLabelPath = ['namespaceSelector', 'matchLabels', 'kubernetes.io/metadata.name']
  const namespaces = read.list(egressRule, ['to']).map((peer) => read.string(peer, nameLabelPath))
  const hasPeerWithoutName = namespaces.includes('')
  return namespaces.length === 0 || hasPeerWithoutName ? null : namespaces
}

/** Checks whether an egress or ingress rule allows a port. A rule without ports allows all ports. */
export function allowsPort(trafficRule: Json, port: number): boolean {
  const portEntries = read.list(trafficRule, ['ports'])
  return portEntries.length === 0 || portEntries.some((entry) => includesPort(entry, port))
}

/**
 * Checks an entry such as `{ port: 5000, endPort: 5432 }`. An entry without a port allows all ports of its
 * protocol, of which only TCP counts here. A named port never matches.
 */
function includesPort(portEntry: Json, port: number): boolean {
  if (!isObject(portEntry)) return false
  const hasPort = (portEntry['port'] ?? null) !== null
  if (!hasPort) return (portEntry['protocol'] ?? 'TCP') === 'TCP'
  const firstPort = read.number(portEntry, ['port'])
  if (firstPort === null) return false
  const lastPort = read.number(portEntry, ['endPort']) ?? firstPort
  return firstPort <= port && port <= lastPort
}

/** Checks whether an egress rule allows this port on at least one address of a CIDR range. */
export function allowsEgressToRange(egressRule: Json, range: string, port: number): boolean {
  if (!allowsPort(egressRule, port)) return false
  const peerRanges = readPeerRanges(egressRule)
  const allowsAllPeers = peerRanges.length === 0
  return allowsAllPeers || peerRanges.some((peerRange) => doRangesOverlap(peerRange, range))
}

export function allowsOnlyDns(egressRule: Json): boolean {
  const ports = read.list(egressRule, ['ports']).map((entry) => read.number(entry, ['port']))
  return ports.length > 0 && ports.every((port) => port !== null && dnsPortNumbers.includes(port))
}

export function readPublicEgress({ values, chartMinor }: RuleContext): PublicEgress {
  const hasSections = chartMinor >= firstMinorWithPolicySections
  const settingName = hasSections ? 'workload.publicEgress' : 'outgoingConnections.ipBlock'
  const settingPath = splitDottedPath(`policies.networkPolicy.${settingName}`)
  // Older charts have no switch for public egress.
  const isEnabled = !hasSections || read.isTrue(values, [...settingPath, 'enabled'])
  const exceptedRangesPath = [...settingPath, 'except']
  return {
    cidr: isEnabled ? read.string(values, [...settingPath, 'cidr']) : '',
    exceptedRanges: read.list(values, exceptedRangesPath),
    exceptedRangesPath,
  }
}

/** Checks whether public egress lets workloads reach at least one address of a range. */
export function publicEgressReaches(context: RuleContext, range: string): boolean {
  const { cidr, exceptedRanges } = readPublicEgress(context)
  if (!doRangesOverlap(cidr, range)) return false
  const isRangeExcepted = exceptedRanges.some(
    (exceptedRange) => typeof exceptedRange === 'string' && containsIpRange(exceptedRange, range),
  )
  return !isRangeExcepted
}

function doRangesOverlap(first: string, second: string): boolean {
  return containsIpRange(first, second) || containsIpRange(second, first)
}

/** Builds a fix that adds an egress rule. Before 0.25, it adds a separate policy for the control plane. */
export function buildAllowEgressFix(
  context: RuleContext,
  title: string,
  sides: readonly PolicySide[],
  egressRule: JsonObject,
): Fix {
  const listPaths = sides
    .map((side) => findEgressRulesPath(context.chartMinor, side))
    .filter((path) => path !== null)
  if (listPaths.length === 0) {
    return fix.toConfirm(
      title,
      buildAddHostManifestEdit(context.values, buildEgressPolicyManifest(egressRule)),
    )
  }
  return fix.toConfirm(title, ...listPaths.map((path) => editList.append(context, path, egressRule)))
}
