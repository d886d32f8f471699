import {
  vclusterConnectContextPattern,
  mayBeInNamespace,
  type VirtualCluster,
  type VirtualClusters,
} from './clusters.ts'
import type { ParsedOutput, PastedObject } from './evidence.ts'
import { type ClusterMembership, findClusterMembership } from './owner.ts'

// Assigns the objects in pasted output to their virtual clusters, and removes those that have nothing to do
// with the user's cluster.

/** An object with its owner. */
export interface OwnedObject extends ClusterMembership {
  readonly object: PastedObject
  /** If the object was listed from inside a virtual cluster, the name of that cluster. */
  readonly inside?: string | undefined
}

function attachOwner(object: PastedObject, evidence: ParsedOutput, clusters: VirtualClusters): OwnedObject {
  const { kind, name, namespace } = object
  if (kind === 'node' || kind === 'namespace') return { object, role: 'unknown' }
  const { command } = evidence.findSection(object.lineIndex)
  // The object is inside a virtual cluster if it was listed with `vcluster connect NAME -- …`, or with the
  // context of such a connection.
  const isThroughCli = command?.tool === 'vcluster' && command.commandAfterDashes !== ''
  const inside = isThroughCli
    ? command.namedObject.name
    : vclusterConnectContextPattern.exec(command?.kubeContext ?? '')?.[1]
  return inside === undefined
    ? { object, ...findClusterMembership(name, namespace, evidence, clusters) }
    : {
        object,
        inside,
        role: name.startsWith('coredns-') ? 'coredns' : 'workload',
        cluster: clusters.get(inside),
      }
}

export const listObjectsWithOwners = (
  evidence: ParsedOutput,
  clusters: VirtualClusters,
): readonly OwnedObject[] => evidence.objects.map((object) => attachOwner(object, evidence, clusters))

/**
 * Leaves out the neighbors of the requested cluster: other clusters, and the pods of other namespaces. A text
 * that is only about another cluster stays as it is, and its answer says so.
 */
export function removeOtherClusters(
  evidence: ParsedOutput,
  clusters: VirtualClusters,
  requestedCluster: VirtualCluster,
): ParsedOutput {
  const objects = [...new Set([...evidence.objects, ...evidence.rowObjectsByLine.values()])].map((object) =>
    attachOwner(object, evidence, clusters),
  )
  const getSectionStart = ({ object }: OwnedObject): number => evidence.findSection(object.lineIndex).start
  const isRequested = ({ cluster, object }: OwnedObject): boolean =>
    cluster?.name === requestedCluster.name &&
    mayBeInNamespace(requestedCluster, object.namespace ?? cluster.namespace)
  const requestedObjects = objects.filter(isRequested)
  if (requestedObjects.length === 0) return evidence
  const sharedSections = new Set(requestedObjects.map(getSectionStart))
  const namespaces = new Set(requestedObjects.map(({ object }) => object.namespace))
  // A pod without a cluster is a neighbor if it is in the same table as the requested cluster, but in another
  // namespace.
  const isNeighbor = (candidate: OwnedObject): boolean =>
    candidate.cluster
      ? !isRequested(candidate)
      : candidate.object.kind === 'pod' &&
        sharedSections.has(getSectionStart(candidate)) &&
        !namespaces.has(candidate.object.namespace)
  const neighbors = new Set(objects.filter(isNeighbor).map(({ object }) => object))
  if (neighbors.size === 0) return evidence
  const isLeftOut = (line: number): boolean => {
    const object = evidence.rowObjectsByLine.get(line) ?? evidence.findSection(line).object
    return object !== null && neighbors.has(object)
  }
  const blankNeighborLines = (lines: readonly string[]): readonly string[] =>
    lines.map((text, line) => (isLeftOut(line) ? '' : text))
  return {
    ...evidence,
    faultCandidateLines: blankNeighborLines(evidence.faultCandidateLines),
    allLines: blankNeighborLines(evidence.allLines),
    objects: evidence.objects.filter((object) => !neighbors.has(object)),
    rowObjectsByLine: new Map([...evidence.rowObjectsByLine].filter(([, object]) => !neighbors.has(object))),
  }
}
