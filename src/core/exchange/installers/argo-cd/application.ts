import type { Config, InstallerDetails } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import { type PrintedCommand, buildShellCommand } from '../../../text/shell/command.ts'
import { read } from '../../../text/values/tree.ts'
import { type OwningObject, findOwningObject } from '../shared/owner.ts'

// Helpers for the Argo CD Application that installs a virtual cluster.

/**
 * Builds an `argocd app` command. The CLI finds an Application outside the namespace `argocd` only with
 * `--app-namespace`.
 */
export const buildArgoCommand = (
  { name, namespace }: Pick<InstallerDetails, 'name' | 'namespace'>,
  verb: string,
  ...options: readonly (readonly [string] | readonly [string, string])[]
): PrintedCommand =>
  buildShellCommand(
    `argocd app ${verb}`,
    name,
    ...options,
    ...(namespace === 'argocd' ? [] : [['--app-namespace', namespace] as const]),
  )

/** Returns the name and namespace of the Application that installs the release. */
export const getArgoApplication = (config: Pick<Config, 'cluster' | 'release'>): OwningObject =>
  findOwningObject(config, 'argo-cd', { name: config.release.name, namespace: 'argocd' })

/**
 * Returns the `ignoreDifferences` for fields that Kubernetes fills in, which would keep an Application
 * OutOfSync: the chart renders `nodePort: 0` for any free port, and the Gateway API has defaults within
 * lists. Measured with Argo CD 3.4.
 * @param name the release name, or an ApplicationSet template for it
 */
export function buildIgnoreDifferences(name: string, values: JsonObject): JsonObject {
  const service = read.object(values, ['controlPlane', 'service'])
  const hasNodePorts = ['LoadBalancer', 'NodePort'].includes(read.string(service, ['spec', 'type']))
  // Only the ports without a number in the values get a free port.
  const nodePortPaths = ['https', 'kubelet']
    .filter((port) => hasNodePorts && !read.number(service, [`${port}NodePort`]))
    .map((port) => `.spec.ports[] | select(.name == "${port}") | .nodePort`)
  const routePaths = [
    '.spec.parentRefs[]? | .group, .kind',
    '.spec.rules[]?.backendRefs[]? | .group, .kind, .weight',
  ]
  const ignoreDifferences = [
    ...(nodePortPaths.length > 0 ? [{ kind: 'Service', name, jqPathExpressions: nodePortPaths }] : []),
    ...(read.isTrue(values, ['controlPlane', 'tlsRoute', 'enabled'])
      ? [{ group: 'gateway.networking.k8s.io', kind: 'TLSRoute', name, jqPathExpressions: routePaths }]
      : []),
  ]
  return ignoreDifferences.length > 0 ? { ignoreDifferences } : {}
}
