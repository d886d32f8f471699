import { t } from '../../../../i18n/index.ts'
import { dnsEgressByPlatform } from '../../../chart/facts/cloud-networks.ts'
import type { Platform } from '../../../chart/facts/platform.ts'
import type { Json } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import {
  allowsPort,
  buildAllowEgressFix,
  readEgressRules,
  areOnlyChartPoliciesActive,
  allowsEgressToRange,
  type PolicySide,
  publicEgressReaches,
  readPeerRanges,
  linkLocalCidr,
  firstMinorWithPolicySections,
} from './egress.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// The network policies of the chart allow DNS only to the kube-dns pods, but EKS, GKE and AKS may answer
// queries on the node instead. This file checks whether the control plane and the workloads of tenants (the
// two "sides" of the policies) can reach such a resolver.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')
const dnsPort = 53
const eksAutoModeCsiDriver = 'ebs.csi.eks.amazonaws.com'

const nodeDnsExplanations: Readonly<Partial<Record<Platform, () => string>>> = {
  eks: () => t`On the nodes of EKS Auto Mode, DNS does not run in kube-dns pods.`,
  gke: () => t`With Cloud DNS or NodeLocal DNSCache, as on Autopilot, pods do not query kube-dns.`,
  aks: () => t`With LocalDNS, as on AKS Automatic, pods do not query kube-dns.`,
}

export function checkNodeDnsReachable(context: RuleContext): readonly RawFinding[] {
  const platform = context.cluster.platform ?? 'other'
  const explainNodeDns = nodeDnsExplanations[platform]
  const requiredEgressRule = dnsEgressByPlatform[platform]
  if (!explainNodeDns || !requiredEgressRule || !areOnlyChartPoliciesActive(context)) return []
  // These are the CIDR ranges in the `to` list of `requiredEgressRule`. An entry that selects pods instead
  // gives an empty string.
  const resolverRanges = readPeerRanges(requiredEgressRule).filter((range) => range !== '')
  const blockedSides = findSidesWithoutDns(context, resolverRanges)
  if (blockedSides.length === 0) return []

  const effect = blockedSides.includes('controlPlane')
    ? t`The control plane then cannot resolve names: allow egress to port 53.`
    : t`CoreDNS then cannot reach the DNS of the host cluster: allow egress to port 53.`
  // Workloads always need DNS. The control plane needs it to find its backing store, unless that is SQLite.
  const wouldCauseOutage = blockedSides.includes('workload') || context.topology.store !== 'sqlite'
  return [
    {
      paths: [networkPolicyEnabledPath],
      severity: isNodeDnsLikely(context) && wouldCauseOutage ? 'warning' : 'info',
      message: `${explainNodeDns()} ${effect}`,
      fix: buildAllowEgressFix(context, t`Allow DNS`, blockedSides, requiredEgressRule),
    },
  ]
}

/**
 * Checks whether DNS is probably answered on the node. We assume this for every GKE cluster, and for EKS if
 * it is known to use Auto Mode.
 */
function isNodeDnsLikely({ cluster, host }: RuleContext): boolean {
  const isEksAutoMode = host?.csiDrivers?.includes(eksAutoModeCsiDriver) === true
  return cluster.platform === 'gke' || isEksAutoMode
}

/**
 * Lists the sides that cannot reach a resolver on the node. The address of that resolver is in one of the
 * CIDR ranges in `resolverRanges`.
 */
function findSidesWithoutDns(context: RuleContext, resolverRanges: readonly string[]): readonly PolicySide[] {
  const sides: PolicySide[] = ['controlPlane']
  if (doWorkloadsNeedDnsRule(context)) sides.push('workload')
  return sides.filter((side) => {
    const egressRules = readEgressRules(context, side)
    return !egressRules.some((egressRule) => allowsNodeDns(egressRule, resolverRanges))
  })
}

function doWorkloadsNeedDnsRule(context: RuleContext): boolean {
  // Charts before the version with a policy section for each side let workloads use port 53 anywhere.
  if (context.chartMinor < firstMinorWithPolicySections) return false
  // The policies do not apply to workloads on private nodes.
  if (hasPrivateNodes(context.values)) return false
  // The resolvers of GKE and AKS have link-local addresses, which public egress may include already.
  const { platform } = context.cluster
  const hasLinkLocalResolver = platform === 'gke' || platform === 'aks'
  const canReachResolver = hasLinkLocalResolver && publicEgressReaches(context, linkLocalCidr)
  return !canReachResolver
}

/** Checks whether an egress rule allows DNS to a resolver on the node, by its address or by its pod label. */
function allowsNodeDns(egressRule: Json, resolverRanges: readonly string[]): boolean {
  // `resolverRanges` may include all private addresses. An egress rule that allows all ports of a private
  // address is probably meant for another server, such as a database. So if the egress rule lists no ports,
  // only link-local addresses count.
  const listsPorts = read.list(egressRule, ['ports']).length > 0
  const ranges = listsPorts ? [linkLocalCidr, ...resolverRanges] : [linkLocalCidr]
  const allowsResolverAddress = ranges.some((range) => allowsEgressToRange(egressRule, range, dnsPort))
  if (allowsResolverAddress) return true

  const mentionsDnsCachePods = JSON.stringify(egressRule).includes('node-local-dns')
  return mentionsDnsCachePods && allowsPort(egressRule, dnsPort)
}
