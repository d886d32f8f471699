import { t } from '../../../../i18n/index.ts'
import { getPlatformFacts } from '../../../chart/facts/platform.ts'
import { doesAccountHaveGkeIdentity, mayUseCloudIdentity } from '../../../cluster/topology/cloud-use.ts'
import { containsIpRange } from '../../../text/formats/ip.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'
import { linkLocalCidr, metadataServiceCidr, publicEgressReaches, readPublicEgress } from './egress.ts'
import type { RawFinding, RuleContext } from '../../engine/rule.ts'
import { editList, fix } from '../../engine/fixes.ts'

// The metadata service of a cloud, at 169.254.169.254, may give a pod the credentials of its node. This file
// checks whether the network policy of the chart lets the workloads of tenants reach that service.

const networkPolicyEnabledPath = splitDottedPath('policies.networkPolicy.enabled')

export function checkMetadataServiceBlocked(context: RuleContext): readonly RawFinding[] {
  const mayBeCloud = isPlatformUnknown(context) || getPlatformFacts(context.cluster.platform).isCloud
  if (!mayBeCloud || !read.isTrue(context.values, networkPolicyEnabledPath)) return []
  if (!publicEgressReaches(context, metadataServiceCidr)) return []
  return [reportReachableService(context)]
}

function reportReachableService(context: RuleContext): RawFinding {
  const paths = [readPublicEgress(context).exceptedRangesPath, networkPolicyEnabledPath]
  const mayUseIdentity = mayUseCloudIdentity(context.values)

  if (mayUseIdentity && isGke(context)) {
    // Workload Identity on GKE needs the address, so there is no fix.
    const message = t`Workload Identity needs 169.254.169.254. On node pools without it, pods get the cloud credentials of the node there.`
    return { paths, severity: 'info', message }
  }

  if (isPlatformUnknown(context)) {
    const message = t`In a cloud, workloads can reach 169.254.169.254, which may give them the credentials of the node.`
    // The host cluster may be GKE, where blocking the address would break Workload Identity.
    if (mayUseIdentity) return { paths, severity: 'info', message }
    return { paths, severity: 'info', message, ...buildBlockFixes(context) }
  }

  const message = t`Workloads can reach 169.254.169.254, which may give them the cloud credentials of the node.`
  return { paths, message, ...buildBlockFixes(context) }
}

/** Checks whether the user has stated no platform, or has chosen "other". */
function isPlatformUnknown({ cluster }: RuleContext): boolean {
  return (cluster.platform ?? 'other') === 'other'
}

/**
 * Checks whether the user has stated GKE or, with an unknown platform, binds workloads to a Google account.
 */
function isGke(context: RuleContext): boolean {
  if (isPlatformUnknown(context)) return doesAccountHaveGkeIdentity(context.values, 'workloadServiceAccount')
  return context.cluster.platform === 'gke'
}

/**
 * Builds the fixes that add an exception to public egress: preferably the whole link-local range, and
 * otherwise only the metadata address. The result is empty if neither can be added.
 */
function buildBlockFixes(context: RuleContext): Pick<RawFinding, 'fix' | 'alternatives'> {
  const { cidr: allowedRange, exceptedRangesPath } = readPublicEgress(context)
  // EKS Pod Identity needs another address of the link-local range.
  const rangesToBlock = mayUseCloudIdentity(context.values)
    ? [metadataServiceCidr]
    : [linkLocalCidr, metadataServiceCidr]
  // Kubernetes accepts only exceptions that are smaller than the allowed range.
  const validExceptions = rangesToBlock.filter(
    (range) => range !== allowedRange && containsIpRange(allowedRange, range),
  )
  const [mainFix, ...alternatives] = validExceptions.map((range) =>
    fix.toConfirm(t`Block ${range}`, editList.append(context, exceptedRangesPath, range)),
  )
  return mainFix ? { fix: mainFix, alternatives } : {}
}
