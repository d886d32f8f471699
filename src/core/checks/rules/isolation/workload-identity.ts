import { t } from '../../../../i18n/index.ts'
import { gkeIdentityEgress, eksPodIdentityEgress } from '../../../chart/facts/cloud-networks.ts'
import { doesAccountHaveGkeIdentity, mayUseCloudIdentity } from '../../../cluster/topology/cloud-use.ts'
import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath } from '../../../text/values/tree.ts'
import {
  allowsEgressToRange,
  buildAllowEgressFix,
  findEgressRulesPath,
  metadataServiceCidr,
  publicEgressReaches,
  readEgressRules,
} from './egress.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// On GKE and EKS, pods get their cloud credentials from an agent at a link-local address of the node. This
// file checks whether the network policy of the chart lets the workloads of tenants reach that agent.

interface IdentityAgent {
  /** The address that pods connect to. */
  readonly address: string
  /** An egress rule reaches the agent if it allows one of the `ports` on some address of this range. */
  readonly listeningRange: string
  readonly ports: readonly number[]
  /** The egress rule that the fix adds. */
  readonly egressRule: JsonObject
  readonly describeBlockage: () => string
  readonly formatFixTitle: () => string
}

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')

const gkeMetadataServer: IdentityAgent = {
  address: metadataServiceCidr,
  // The range covers 169.254.169.254 (port 80, with Dataplane V2) and 169.254.169.252 (port 988, without it).
  listeningRange: '169.254.169.252/30',
  ports: [80, 988],
  egressRule: gkeIdentityEgress,
  describeBlockage: () => t`Workloads cannot reach the GKE metadata server, which Workload Identity needs.`,
  formatFixTitle: () => t`Allow egress to the metadata server`,
}

const eksAgentAddress = '169.254.170.23/32'
const eksPodIdentityAgent: IdentityAgent = {
  address: eksAgentAddress,
  listeningRange: eksAgentAddress,
  ports: [80],
  egressRule: eksPodIdentityEgress,
  describeBlockage: () =>
    t`Workloads cannot reach 169.254.170.23, which EKS Pod Identity needs. IAM roles for service accounts do not use it.`,
  formatFixTitle: () => t`Allow egress to the Pod Identity agent`,
}

/** The caller has already checked that the network policies of the chart are active. */
export function checkWorkloadsReachIdentityAgent(context: RuleContext): readonly RawFinding[] {
  const { values, chartMinor } = context
  if (hasPrivateNodes(values) || !mayUseCloudIdentity(values)) return []
  const agent = findIdentityAgent(context)
  if (!agent || canWorkloadsReachAgent(context, agent)) return []

  const finding: RawFinding = {
    paths: [networkPolicyEnabledPath],
    severity: areWorkloadsBoundToGke(values) ? 'warning' : 'info',
    message: agent.describeBlockage(),
  }
  const hasEgressSetting = findEgressRulesPath(chartMinor, 'workload') !== null
  if (!hasEgressSetting) return [finding]
  return [
    { ...finding, fix: buildAllowEgressFix(context, agent.formatFixTitle(), ['workload'], agent.egressRule) },
  ]
}

function findIdentityAgent({ values, cluster }: RuleContext): IdentityAgent | null {
  if (areWorkloadsBoundToGke(values) || cluster.platform === 'gke') return gkeMetadataServer
  return cluster.platform === 'eks' ? eksPodIdentityAgent : null
}

/** Checks whether the values bind the service account of workloads to a Google Cloud service account. */
function areWorkloadsBoundToGke(values: JsonObject): boolean {
  return doesAccountHaveGkeIdentity(values, 'workloadServiceAccount')
}

function canWorkloadsReachAgent(context: RuleContext, agent: IdentityAgent): boolean {
  // The chart's policy has a rule for public addresses, whose range may include the agent.
  if (publicEgressReaches(context, agent.address)) return true
  return readEgressRules(context, 'workload').some((egressRule) =>
    agent.ports.some((port) => allowsEgressToRange(egressRule, agent.listeningRange, port)),
  )
}
