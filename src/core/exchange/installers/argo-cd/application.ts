import type { Config, InstallerDetails } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { type PrintedCommand, buildShellCommand, type ShellOption } from '../../../text/shell/command.ts'
import { read } from '../../../text/values/tree.ts'
import { type InstallerObjectReference, getInstallerObjectOrDefault } from '../shared/owner.ts'

// Helpers for the Argo CD Application that installs a virtual cluster.

const defaultArgoNamespace = 'argocd'

/** The jq expressions for the fields of a TLSRoute that the Gateway API fills with defaults. */
const tlsRouteDefaultExpressions = [
  '.spec.parentRefs[]? | .group, .kind',
  '.spec.rules[]?.backendRefs[]? | .group, .kind, .weight',
]

/**
 * Builds an `argocd app` command. The CLI finds an Application outside the namespace `argocd` only with
 * `--app-namespace`.
 */
export function buildArgoCommand(
  { name, namespace }: Pick<InstallerDetails, 'name' | 'namespace'>,
  verb: string,
  ...options: readonly ShellOption[]
): PrintedCommand {
  const namespaceOptions: readonly ShellOption[] =
    namespace === defaultArgoNamespace ? [] : [['--app-namespace', namespace]]
  return buildShellCommand(`argocd app ${verb}`, name, ...options, ...namespaceOptions)
}

/** `argocd app manifests` lacks that option, and takes the namespace as a part of the name. */
export const buildArgoManifestsCommand = ({ name, namespace }: InstallerDetails): PrintedCommand =>
  buildShellCommand(
    'argocd app manifests',
    namespace === defaultArgoNamespace ? name : `${namespace}/${name}`,
  )

/**
 * Returns the name and namespace of the Application that has installed the release, or that will install it.
 */
export function getArgoApplication(config: Pick<Config, 'cluster' | 'release'>): InstallerObjectReference {
  const defaultApplication = { name: config.release.name, namespace: defaultArgoNamespace }
  return getInstallerObjectOrDefault(config, 'argo-cd', defaultApplication)
}

/**
 * Returns `{ ignoreDifferences }` for the spec of an Application, or `{}` if there is nothing to ignore.
 * Kubernetes fills in some fields, which would keep the Application OutOfSync (measured with Argo CD 3.4):
 * - The chart renders `nodePort: 0`, and Kubernetes replaces it by a free port.
 * - The Gateway API adds defaults within the lists of a TLSRoute.
 * @param name the release name, or an ApplicationSet template for it
 */
export function buildIgnoreDifferences(name: string, values: JsonObject): JsonObject {
  const ignoreDifferences: JsonObject[] = []
  const nodePortExpressions = listPortsWithAssignedNodePort(values).map(
    (portName) => `.spec.ports[] | select(.name == "${portName}") | .nodePort`,
  )
  if (nodePortExpressions.length > 0) {
    ignoreDifferences.push({ kind: 'Service', name, jqPathExpressions: nodePortExpressions })
  }
  if (read.isTrue(values, ['controlPlane', 'tlsRoute', 'enabled'])) {
    ignoreDifferences.push({
      group: 'gateway.networking.k8s.io',
      kind: 'TLSRoute',
      name,
      jqPathExpressions: [...tlsRouteDefaultExpressions],
    })
  }
  return ignoreDifferences.length > 0 ? { ignoreDifferences } : {}
}

/** Lists the ports of the Service for which Kubernetes picks a node port, because the values set none. */
function listPortsWithAssignedNodePort(values: JsonObject): readonly string[] {
  const service = read.object(values, ['controlPlane', 'service'])
  const hasNodePorts = ['LoadBalancer', 'NodePort'].includes(read.string(service, ['spec', 'type']))
  if (!hasNodePorts) return []
  // The settings are `httpsNodePort` and `kubeletNodePort`.
  const hasFixedNodePort = (portName: string): boolean =>
    Boolean(read.number(service, [`${portName}NodePort`]))
  return ['https', 'kubelet'].filter((portName) => !hasFixedNodePort(portName))
}
