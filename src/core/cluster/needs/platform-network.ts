import { t } from '../../../i18n/index.ts'
import { type Platform, platformFacts } from '../../chart/facts/platform.ts'
import type { JsonObject } from '../../text/json.ts'
import { pathOf, read } from '../../text/values/tree.ts'
import { hasLoadBalancer, mayUseCloudIdentity } from '../topology/cloud-use.ts'
import { type HostCheck, softwareCheck } from './check.ts'

/** The ServiceLB of k3s opens the port of a Service on the nodes themselves. Source: k3s-io/docs networking/networking-services.md. */
function balancerChecks(platform: Platform): readonly HostCheck[] {
  if (platformFacts(platform).isCloud) return []
  const title =
    platform === 'k3s'
      ? t`No other load balancer, such as that of Traefik, uses the port of the API`
      : t`Services of type LoadBalancer get an address`
  return [softwareCheck('load-balancer', title, 'services', ['--all-namespaces'])]
}

/** The metadata address stays open for Workload Identity, and only the GKE metadata server keeps the node's credentials from pods. */
const metadataServerCheck = (): HostCheck =>
  softwareCheck('gke-metadata-server', t`Workload Identity is enabled on every node pool`, 'nodes', [
    '--label-columns',
    'iam.gke.io/gke-metadata-server-enabled',
  ])

/** Conditions of a platform's load balancer and identity that the values cannot show. */
export function platformNetworkChecks(values: JsonObject, platform: Platform | null): readonly HostCheck[] {
  if (platform === null) return []
  const isShared = !read.flag(values, pathOf('privateNodes.enabled'))
  return [
    ...(hasLoadBalancer(values) ? balancerChecks(platform) : []),
    ...(platform === 'gke' && isShared && mayUseCloudIdentity(values) ? [metadataServerCheck()] : []),
  ]
}
