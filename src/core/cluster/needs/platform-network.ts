import { t } from '../../../i18n/index.ts'
import { getPlatformFacts } from '../../chart/facts/platform.ts'
import { hasLoadBalancerService, mayUseCloudIdentity } from '../topology/cloud-use.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'
import { hasPrivateNodes } from '../topology/paths.ts'

// Checks for the network of the host cluster that depend on its platform. The user verifies them before the
// installation.

/**
 * Outside the clouds, checks that a LoadBalancer Service can get an address. The ServiceLB of k3s opens the
 * port on the nodes themselves, so the port must be free. Source: k3s-io/docs
 * networking/networking-services.md.
 */
export const listLoadBalancerChecks: ListFromValues<HostCheck> = (values, { cluster: { platform } }) => {
  if (platform === null || getPlatformFacts(platform).isCloud || !hasLoadBalancerService(values)) return []
  const title =
    platform === 'k3s'
      ? t`No other load balancer, such as that of Traefik, uses the port of the API`
      : t`Services of type LoadBalancer get an address`
  return [buildKubectlGetCheck('load-balancer', title, 'services', ['--all-namespaces'])]
}

/**
 * On GKE, checks that all node pools have Workload Identity if pods may use a cloud identity. Such pods must
 * be able to reach the metadata address. On a node without the GKE metadata server, that address would give
 * them the credentials of the node.
 */
export const listCloudIdentityChecks: ListFromValues<HostCheck> = (values, { cluster }) => {
  if (cluster.platform !== 'gke') return []
  if (hasPrivateNodes(values) || !mayUseCloudIdentity(values)) return []
  const title = t`Workload Identity is enabled on every node pool`
  const labelColumnOption = ['--label-columns', 'iam.gke.io/gke-metadata-server-enabled'] as const
  return [buildKubectlGetCheck('gke-metadata-server', title, 'nodes', labelColumnOption)]
}
