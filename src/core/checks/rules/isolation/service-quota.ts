import { pluralSuffix, t } from '../../../../i18n/index.ts'
import {
  listFixedNodePortsOrZero,
  countControlPlaneNodePorts,
  hasLoadBalancerService,
  suggestNodePortQuota,
} from '../../../cluster/topology/cloud-use.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Path } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { detectLoadBalancerPlatform } from '../access/load-balancer-settings.ts'
import { readQuotaInUserFile } from './quota-overhead.ts'
import { hasPrivateNodes } from '../../../cluster/topology/paths.ts'

// These functions check that the chart's ResourceQuota allows enough load balancers and node ports. The
// Service of the control plane ("the API") uses some of them, and the rest is left for the Services of
// tenants. Each LoadBalancer Service normally also takes a node port. The rules that call these functions are
// in `quota.ts`.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const loadBalancersKey = 'services.loadbalancers'
const nodePortsKey = 'services.nodeports'
const loadBalancersPath = [...quotaPath, loadBalancersKey]
const nodePortsPath = [...quotaPath, nodePortsKey]
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const allocateNodePortsPath = splitDottedPath('controlPlane.service.spec.allocateLoadBalancerNodePorts')

const defaultLoadBalancerQuota = 1

export function checkQuotaAllowsApiLoadBalancer(context: RuleContext): readonly RawFinding[] {
  const needsLoadBalancer = read.string(context.values, serviceTypePath) === 'LoadBalancer'
  const allowedBalancerCount = readAllowedCount(context, loadBalancersPath)
  if (!needsLoadBalancer || allowedBalancerCount === null || allowedBalancerCount >= 1) return []
  return [
    {
      paths: [loadBalancersPath, serviceTypePath],
      message: t`The control plane needs a load balancer, and the quota allows none.`,
      fix: fix.toConfirm(t`Allow 2 load balancers`, editValue.set(loadBalancersPath, '2')),
    },
  ]
}

export function checkQuotaAllowsApiNodePorts(context: RuleContext): readonly RawFinding[] {
  const neededPortCount = countControlPlaneNodePorts(context.values)
  const allowedPortCount = readAllowedCount(context, nodePortsPath)
  if (allowedPortCount === null || allowedPortCount >= neededPortCount) return []

  const serviceType = read.string(context.values, serviceTypePath)
  // The fix reserves node ports only for load balancers that the user's file allows, not for the chart's
  // default.
  const balancerCountInUserFile = quantityToNumber(readQuotaInUserFile(context)[loadBalancersKey]) ?? 0
  const finding = {
    paths: [nodePortsPath, serviceTypePath],
    message: t`A Service of type ${serviceType} needs ${neededPortCount} node port${pluralSuffix(neededPortCount)}, and the quota allows ${allowedPortCount}.`,
    fix: buildRaiseNodePortsFix(context, balancerCountInUserFile),
  }
  if (!canApiWorkWithoutNodePorts(context)) return [finding]
  const noNodePortsFix = fix.toConfirm(
    t`Allocate no node ports (not on EKS or AKS)`,
    editValue.set(allocateNodePortsPath, false),
  )
  return [{ ...finding, alternatives: [noNodePortsFix] }]
}

/** Checks whether the API has a load balancer that would also work without node ports. */
function canApiWorkWithoutNodePorts(context: RuleContext): boolean {
  if (read.string(context.values, serviceTypePath) !== 'LoadBalancer') return false
  // This list has the node port that the values set for each port of the Service, or 0 if they set none.
  const fixedNodePorts = listFixedNodePortsOrZero(context.values)
  if (fixedNodePorts.some((port) => port !== 0)) return false
  // By default, the load balancers of EKS send their traffic to a node port, and those of AKS their health
  // probes.
  const platform = detectLoadBalancerPlatform(context)
  return platform !== 'eks' && platform !== 'aks'
}

/** Reports that the user allows tenants more load balancers than the quota has node ports for. */
export function checkNodePortsForTenantBalancers(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const userQuota = readQuotaInUserFile(context)
  if (!(loadBalancersKey in userQuota)) return []
  // With private nodes, the Services of tenants are not synced to the host cluster, so the quota does not
  // count them.
  if (hasPrivateNodes(values)) return []
  const allowedBalancerCount = readAllowedCount(context, loadBalancersPath)
  const allowedPortCount = readAllowedCount(context, nodePortsPath)
  if (allowedBalancerCount === null || allowedPortCount === null) return []

  const portsLeftForTenants = allowedPortCount - countControlPlaneNodePorts(values)
  const apiBalancerCount = hasLoadBalancerService(values) ? 1 : 0
  const balancersLeftForTenants = allowedBalancerCount - apiBalancerCount
  // The rule `quota-nodeports` reports a quota that is too small for the API itself.
  const isTooSmallForApi = portsLeftForTenants < 0
  if (isTooSmallForApi || portsLeftForTenants >= balancersLeftForTenants) return []

  const paths = [loadBalancersPath, nodePortsPath]
  const message = t`Kubernetes rejects a tenant's LoadBalancer Service once the node ports are used up, and services.nodeports leaves ${portsLeftForTenants} for tenants.`
  const raiseFix = buildRaiseNodePortsFix(context, allowedBalancerCount)
  // Some files set both keys, and allow just the default number of load balancers. Such a file is usually a
  // copy of the chart defaults, and does not show that tenants need a load balancer.
  const isCopyOfDefaults = allowedBalancerCount === defaultLoadBalancerQuota && nodePortsKey in userQuota
  const hasPortsForSomeBalancers = portsLeftForTenants > 0
  if (isCopyOfDefaults || hasPortsForSomeBalancers)
    return [{ paths, severity: 'info', message, fix: raiseFix }]
  return [{ paths, message, fix: raiseFix }]
}

/** Builds a fix that allows enough node ports for the API and for this number of load balancers. */
function buildRaiseNodePortsFix({ values }: RuleContext, allowedBalancerCount: number): Fix {
  const totalPortCount = suggestNodePortQuota(values, allowedBalancerCount)
  return fix.toConfirm(
    t`Set services.nodeports to ${totalPortCount}`,
    editValue.set(nodePortsPath, totalPortCount),
  )
}

/** Reads one key of the quota. Returns null if the chart creates no quota, or the key has no valid amount. */
function readAllowedCount(context: RuleContext, keyPath: Path): number | null {
  if (!isPolicyRendered(context, policyEnabledPaths.resourceQuota)) return null
  return quantityToNumber(getAtPath(context.values, keyPath))
}
