import { listHostManifestObjects } from '../../../cluster/topology/host-manifests.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { buildAddHostManifestEdit, editList, fix } from '../../engine/fixes.ts'
import type { Fix, RuleContext } from '../../engine/rule.ts'

// These helpers tell which traffic the network policies of the chart allow, and build fixes that allow more.
// "Host manifests" are extra objects in the values that the chart creates in the host cluster.

/** The chart has separate policies for the control plane and for the workloads of tenants. */
export type PolicySide = 'controlPlane' | 'workload'

/**
 * Returns the path of the setting for additional egress rules. Returns null before chart 0.25, which needs a
 * host manifest instead.
 */
export function findEgressRulesPath(minor: number, side: PolicySide): Path | null {
  if (minor >= 31) return splitDottedPath(`policies.networkPolicy.${side}.egress`)
  const key = side === 'workload' ? 'extraWorkloadRules' : 'extraControlPlaneRules'
  return minor >= 25 ? splitDottedPath(`policies.networkPolicy.${key}`) : null
}

export function readEgressRules({ values, chartMinor }: RuleContext, side: PolicySide): readonly Json[] {
  const path = findEgressRulesPath(chartMinor, side)
  return path ? read.list(values, path) : []
}

/** Checks whether the host manifests contain a NetworkPolicy. */
const hasCustomNetworkPolicy = (values: JsonObject): boolean =>
  listHostManifestObjects(values, 'NetworkPolicy').length > 0

/**
 * Checks whether the chart's policies are on and are the only ones. A policy among the host manifests might
 * allow anything.
 */
export const hasOnlyChartPolicies = ({ values }: RuleContext): boolean =>
  read.isTrue(values, splitDottedPath('policies.networkPolicy.enabled')) && !hasCustomNetworkPolicy(values)

/** Checks whether an egress or ingress rule allows a port. A rule without ports allows all. */
export function allowsPort(rule: Json, port: number): boolean {
  const ports = read.list(rule, ['ports'])
  const includesPort = (item: Json): boolean => {
    const firstPort = read.number(item, ['port']) ?? Infinity
    return firstPort <= port && port <= (read.number(item, ['endPort']) ?? firstPort)
  }
  return ports.length === 0 || ports.some(includesPort)
}

/** Checks whether an egress rule allows this port on any address of a CIDR range. */
export function allowsEgressToRange(rule: Json, range: string, port: number): boolean {
  const blocks = read.list(rule, ['to']).map((peer) => read.string(peer, ['ipBlock', 'cidr']))
  const overlaps = (block: string): boolean => containsIpRange(block, range) || containsIpRange(range, block)
  return allowsPort(rule, port) && (blocks.length === 0 || blocks.some(overlaps))
}

/** Checks whether a rule allows only the DNS ports: 53, and 5353, which OpenShift uses. */
export function allowsOnlyDns(rule: Json): boolean {
  const ports = read.list(rule, ['ports']).map((item) => read.number(item, ['port']))
  return ports.length > 0 && ports.every((port) => port === 53 || port === 5353)
}

/**
 * Returns the range that workloads may reach, with its exceptions. `cidr` is empty if public egress is
 * disabled.
 */
export function readPublicEgress({ values, chartMinor }: RuleContext) {
  const path = splitDottedPath(
    `policies.networkPolicy.${chartMinor >= 31 ? 'workload.publicEgress' : 'outgoingConnections.ipBlock'}`,
  )
  const isOpen = chartMinor < 31 || read.isTrue(values, [...path, 'enabled'])
  return {
    path,
    cidr: isOpen ? read.string(values, [...path, 'cidr']) : '',
    except: read.list(values, [...path, 'except']),
  }
}

/** Checks whether the rule for public egress lets workloads reach any part of a range. */
export function publicEgressReaches(context: RuleContext, range: string): boolean {
  const { cidr, except } = readPublicEgress(context)
  return (
    (containsIpRange(cidr, range) || containsIpRange(range, cidr)) &&
    !except.some((exception) => containsIpRange(read.string(exception, []), range))
  )
}

/**
 * Builds a NetworkPolicy for charts that have no setting for egress rules. The label `release` also selects
 * the pods of etcd.
 */
const buildEgressPolicyManifest = (rule: JsonObject): string => `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-egress
spec:
  podSelector:
    matchLabels:
      release: {{ .Release.Name | quote }}
  policyTypes:
    - Egress
  egress:
    - ${JSON.stringify(rule)}
`

/** Builds a fix that adds an egress rule. Before 0.25, it adds a separate policy for the control plane. */
export function buildAllowEgressFix(
  context: RuleContext,
  title: string,
  sides: readonly PolicySide[],
  rule: JsonObject,
): Fix {
  const listPaths = sides
    .map((side) => findEgressRulesPath(context.chartMinor, side))
    .filter((path) => path !== null)
  const edits = listPaths.map((path) => editList.append(context, path, rule))
  return fix.toConfirm(
    title,
    ...(edits.length > 0
      ? edits
      : [buildAddHostManifestEdit(context.values, buildEgressPolicyManifest(rule))]),
  )
}
