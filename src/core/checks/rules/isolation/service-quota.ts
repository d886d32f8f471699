import { pluralSuffix, t } from '../../../../i18n/index.ts'
import {
  listFixedNodePortsOrZero,
  countControlPlaneNodePorts,
  hasLoadBalancerService,
  suggestNodePortQuota,
} from '../../../cluster/topology/cloud-use.ts'
import { isPolicyRendered, policyEnabledPaths } from '../../../cluster/topology/resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'
import type { Path } from '../../../text/json.ts'
import { splitDottedPath, read, getAtPath } from '../../../text/values/tree.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'
import { detectLoadBalancerPlatform } from '../access/load-balancer-settings.ts'
import { readQuotaInUserFile } from './quota-overhead.ts'

// These functions check that the chart's ResourceQuota allows enough load balancers and node ports, both for
// the Service of the API and for tenants. The rules that call them are in `quota.ts`.

const quotaPath = splitDottedPath('policies.resourceQuota.quota')
const loadBalancersKey = 'services.loadbalancers'
const nodePortsKey = 'services.nodeports'
const loadBalancersPath = [...quotaPath, loadBalancersKey]
const nodePortsPath = [...quotaPath, nodePortsKey]
const serviceTypePath = splitDottedPath('controlPlane.service.spec.type')
const allocateNodePortsPath = splitDottedPath('controlPlane.service.spec.allocateLoadBalancerNodePorts')

const defaultLoadBalancerQuota = 1
const unsetNodePort = 0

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
  const apiPortCount = countControlPlaneNodePorts(context.values)
  const allowedPortCount = readAllowedCount(context, nodePortsPath)
  if (allowedPortCount === null || allowedPortCount >= apiPortCount) return []

  const serviceType = read.string(context.values, serviceTypePath)
  const balancerCountInUserFile = quantityToNumber(readQuotaInUserFile(context)[loadBalancersKey]) ?? 0
  const finding = {
    paths: [nodePortsPath, serviceTypePath],
    message: t`A Service of type ${serviceType} needs ${apiPortCount} node port${pluralSuffix(apiPortCount)}, and the quota allows ${allowedPortCount}.`,
    fix: buildRaiseNodePortsFix(context, balancerCountInUserFile),
  }
  if (!canApiWorkWithoutNodePorts(context)) return [finding]
  const noNodePortsFix = fix.toConfirm(
    t`Allocate no node ports (not on EKS or AKS)`,
    editValue.set(allocateNodePortsPath, false),
  )
  return [{ ...finding, alternatives: [noNodePortsFix] }]
}

function canApiWorkWithoutNodePorts(context: RuleContext): boolean {
  if (read.string(context.values, serviceTypePath) !== 'LoadBalancer') return false
  const hasFixedNodePort = listFixedNodePortsOrZero(context.values).some((port) => port !== unsetNodePort)
  if (hasFixedNodePort) return false
  const platform = detectLoadBalancerPlatform(context)
  return platform !== 'eks' && platform !== 'aks'
}

/** Reports that the user allows tenants more load balancers than the quota has node ports for. */
export function checkNodePortsForTenantBalancers(context: RuleContext): readonly RawFinding[] {
  const { values } = context
  const userQuota = readQuotaInUserFile(context)
  const hasPrivateNodes = read.isTrue(values, splitDottedPath('privateNodes.enabled'))
  if (!(loadBalancersKey in userQuota) || hasPrivateNodes) return []
  const allowedBalancerCount = readAllowedCount(context, loadBalancersPath)
  const allowedPortCount = readAllowedCount(context, nodePortsPath)
  if (allowedBalancerCount === null || allowedPortCount === null) return []

  const tenantPortCount = allowedPortCount - countControlPlaneNodePorts(values)
  const apiBalancerCount = hasLoadBalancerService(values) ? 1 : 0
  const tenantBalancerCount = allowedBalancerCount - apiBalancerCount
  // The rule `quota-nodeports` reports a quota that is too small for the API itself.
  const isTooSmallForApi = tenantPortCount < 0
  if (isTooSmallForApi || tenantPortCount >= tenantBalancerCount) return []

  const paths = [loadBalancersPath, nodePortsPath]
  const message = t`Kubernetes rejects a tenant's LoadBalancer Service once the node ports are used up, and services.nodeports leaves ${tenantPortCount} for tenants.`
  const raiseFix = buildRaiseNodePortsFix(context, allowedBalancerCount)
  // A file that allows the default number of load balancers and also sets the node ports is usually a copy of
  // the chart defaults, and does not show that tenants need a load balancer.
  const isCopyOfDefaults = allowedBalancerCount === defaultLoadBalancerQuota && nodePortsKey in userQuota
  const hasPortsForSomeBalancers = tenantPortCount > 0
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
