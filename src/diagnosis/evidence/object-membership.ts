import {
  vclusterConnectContextPattern,
  mayBeInNamespace,
  type VirtualCluster,
  type VirtualClusters,
} from './clusters.ts'
import type { ParsedOutput, PastedObject } from './evidence.ts'
import { type ClusterMembership, findClusterMembership } from './owner.ts'
import type { PastedCommand } from './pasted-command.ts'

// Assigns the Kubernetes objects in pasted output to their virtual clusters, and removes those that are
// unrelated to the cluster which the user asks about (the requested cluster).

/** An object with the virtual cluster that it belongs to, if any, and its role there. */
export interface ObjectWithCluster extends ClusterMembership {
  readonly object: PastedObject
  /** The name of the virtual cluster whose API server listed the object. It is unset for the host cluster. */
  readonly listedInsideCluster?: string | undefined
}

export function listObjectsWithClusters(
  output: ParsedOutput,
  clusters: VirtualClusters,
): readonly ObjectWithCluster[] {
  return output.objects.map((object) => attachCluster(object, output, clusters))
}

function attachCluster(
  object: PastedObject,
  output: ParsedOutput,
  clusters: VirtualClusters,
): ObjectWithCluster {
  const { kind, name, namespace, lineIndex } = object
  // Nodes and namespaces are not part of any virtual cluster, so they have no role in one.
  if (kind === 'node' || kind === 'namespace') return { object, role: 'unknown' }
  const connectedClusterName = findConnectedClusterName(output.findSection(lineIndex).command)
  if (connectedClusterName === undefined) {
    return { object, ...findClusterMembership(name, namespace, output, clusters) }
  }
  return {
    object,
    listedInsideCluster: connectedClusterName,
    role: name.startsWith('coredns-') ? 'coredns' : 'workload',
    cluster: clusters.get(connectedClusterName),
  }
}

/**
 * Returns `dev` for `vcluster connect dev -- kubectl get pods`, and for a command with the kubectl context of
 * such a connection.
 */
function findConnectedClusterName(command: PastedCommand | null): string | undefined {
  // In the example, `commandAfterDashes` is `kubectl get pods`, and the named object is `dev`.
  const isVclusterConnect = command?.tool === 'vcluster' && command.commandAfterDashes !== ''
  if (isVclusterConnect) return command.namedObject.name
  return vclusterConnectContextPattern.exec(command?.kubeContext ?? '')?.groups?.['name']
}

/**
 * Removes the objects of other virtual clusters, and the pods of other namespaces. A text without any object
 * of the requested cluster stays as it is, and the diagnosis says that it is about another cluster.
 */
export function removeOtherClusters(
  output: ParsedOutput,
  clusters: VirtualClusters,
  requestedCluster: VirtualCluster,
): ParsedOutput {
  // Both sources are needed: events are only among the table rows, and objects from `kubectl describe` are
  // only in `output.objects`.
  const objectsAndEvents = new Set([...output.objects, ...output.rowObjectsByLine.values()])
  const candidates = [...objectsAndEvents].map((object) => attachCluster(object, output, clusters))
  const unrelatedObjects = findUnrelatedObjects(candidates, requestedCluster, output)
  return unrelatedObjects.size === 0 ? output : removeObjects(output, unrelatedObjects)
}

function findUnrelatedObjects(
  candidates: readonly ObjectWithCluster[],
  requestedCluster: VirtualCluster,
  output: ParsedOutput,
): ReadonlySet<PastedObject> {
  const requestedObjects = candidates
    .filter((candidate) => belongsToCluster(candidate, requestedCluster))
    .map(({ object }) => object)
  if (requestedObjects.length === 0) return new Set()
  const getSectionStart = ({ lineIndex }: PastedObject): number => output.findSection(lineIndex).start
  const requestedSectionStarts = new Set(requestedObjects.map(getSectionStart))
  const requestedNamespaces = new Set(requestedObjects.map(({ namespace }) => namespace))

  const unrelatedCandidates = candidates.filter((candidate) => {
    if (candidate.cluster) return !belongsToCluster(candidate, requestedCluster)
    // A pod without a cluster is unrelated if it shares a table with the requested cluster, but not a
    // namespace.
    const { object } = candidate
    if (object.kind !== 'pod') return false
    const sharesTable = requestedSectionStarts.has(getSectionStart(object))
    const sharesNamespace = requestedNamespaces.has(object.namespace)
    return sharesTable && !sharesNamespace
  })
  return new Set(unrelatedCandidates.map(({ object }) => object))
}

/** Clusters in different namespaces can have the same name. An unknown namespace fits any other. */
function belongsToCluster({ cluster, object }: ObjectWithCluster, requestedCluster: VirtualCluster): boolean {
  if (cluster?.name !== requestedCluster.name) return false
  return mayBeInNamespace(requestedCluster, object.namespace ?? cluster.namespace)
}

/** Removes the objects, and replaces their lines with empty ones, so that all line indices stay valid. */
function removeObjects(output: ParsedOutput, removedObjects: ReadonlySet<PastedObject>): ParsedOutput {
  const isLineRemoved = (lineIndex: number): boolean => {
    const object = output.rowObjectsByLine.get(lineIndex) ?? output.findSection(lineIndex).describedObject
    return object !== null && removedObjects.has(object)
  }
  const clearRemovedLines = (lines: readonly string[]): readonly string[] =>
    lines.map((line, lineIndex) => (isLineRemoved(lineIndex) ? '' : line))
  const remainingRows = [...output.rowObjectsByLine].filter(([, object]) => !removedObjects.has(object))
  return {
    ...output,
    messageLines: clearRemovedLines(output.messageLines),
    allLines: clearRemovedLines(output.allLines),
    objects: output.objects.filter((object) => !removedObjects.has(object)),
    rowObjectsByLine: new Map(remainingRows),
  }
}
