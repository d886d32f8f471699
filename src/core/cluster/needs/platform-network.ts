import { t } from '../../../i18n/index.ts'
import { getPlatformFacts } from '../../chart/facts/platform.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { hasLoadBalancer, mayUseCloudIdentity } from '../topology/cloud-use.ts'
import { type HostCheck, buildKubectlGetCheck } from './check.ts'
import type { ListFromValues } from './prerequisites.ts'

// Checks for the network of the host cluster that depend on its platform. The user verifies them before the
// installation.

/**
 * Outside the clouds, checks that a LoadBalancer Service can get an address. The ServiceLB of k3s opens the
 * port on the nodes themselves, so the port must be free. Source: k3s-io/docs
 * networking/networking-services.md.
 */
export const listLoadBalancerChecks: ListFromValues<HostCheck> = (values, { cluster: { platform } }) => {
  if (platform === null || getPlatformFacts(platform).isCloud || !hasLoadBalancer(values)) return []
  const title =
    platform === 'k3s'
      ? t`No other load balancer, such as that of Traefik, uses the port of the API`
      : t`Services of type LoadBalancer get an address`
  return [buildKubectlGetCheck('load-balancer', title, 'services', ['--all-namespaces'])]
}

/**
 * With Workload Identity, pods must be able to reach the metadata address. Only the GKE metadata server then
 * keeps the node's own credentials from them, so every node pool needs it.
 */
const buildMetadataServerCheck = (): HostCheck =>
  buildKubectlGetCheck('gke-metadata-server', t`Workload Identity is enabled on every node pool`, 'nodes', [
    '--label-columns',
    'iam.gke.io/gke-metadata-server-enabled',
  ])

/** On GKE, checks for Workload Identity if pods may use a cloud identity. */
export const listCloudIdentityChecks: ListFromValues<HostCheck> = (values, { cluster }) =>
  cluster.platform === 'gke' &&
  !read.isTrue(values, splitDottedPath('privateNodes.enabled')) &&
  mayUseCloudIdentity(values)
    ? [buildMetadataServerCheck()]
    : []
