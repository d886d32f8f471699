import type { RuleContext } from './rule.ts'
import type { OutageScope } from '../../cluster/failures/outage.ts'
import type { Path } from '../../text/json.ts'
import { defaultRegistrySettingPath } from '../../cluster/topology/images/images.ts'
import { isComponentEnabled, kubernetesComponents } from '../rules/distro/flags/extra-args.ts'
import { isPathPrefix, read } from '../../text/values/tree.ts'
import { resolveDistro } from '../../cluster/topology/distro.ts'
import { usesDefaultDeployment } from '../rules/dns/coredns.ts'
import { valuePaths, hasPrivateNodes } from '../../cluster/topology/paths.ts'

/** The syncer copies these settings into the pods of tenants. */
const tenantPodPaths = ['sync.toHost.pods.priorityClassName', 'sync.toHost.pods.runtimeClassName']

/** Says what stops if the pod to which a setting belongs is rejected, finds no node, or exits at startup. */
export function findPodOutageScope(context: RuleContext, path: Path): OutageScope | 'nothing' {
  const { values, topology, deploymentMode } = context
  const dottedPath = path.join('.')
  const isRegistryReplaced =
    dottedPath.endsWith('.image.registry') && read.string(values, defaultRegistrySettingPath) !== ''
  if (isRegistryReplaced) return 'nothing'
  if (isPathPrefix(valuePaths.coredns, path)) return usesDefaultDeployment(values) ? 'dns' : 'nothing'
  if (dottedPath.startsWith('controlPlane.distro.')) return isProgramUsed(context, path) ? 'api' : 'nothing'
  // Standalone and Docker have none of the other pods.
  if (deploymentMode) return 'nothing'
  if (isPathPrefix(valuePaths.etcdStatefulSet, path)) return topology.hasEtcdStatefulSet ? 'api' : 'nothing'
  if (tenantPodPaths.includes(dottedPath)) return hasPrivateNodes(values) ? 'nothing' : 'workloads'
  const controlPlanePaths = [valuePaths.controlPlaneStatefulSet, defaultRegistrySettingPath]
  return controlPlanePaths.some((prefix) => isPathPrefix(prefix, path)) ? 'api' : 'nothing'
}

/** The control plane exits with any of its programs (loft-sh/vcluster pkg/k8s/k8s.go@v0.36.1). */
function isProgramUsed({ values, chartMinor }: RuleContext, path: Path): boolean {
  const [distro, key] = path.slice(2)
  if (distro !== resolveDistro(values, chartMinor)) return false
  const component = kubernetesComponents.find((name) => name === key)
  return !component || isComponentEnabled(values, component)
}
