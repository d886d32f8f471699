import type { GitOpsOwner } from '../trace/traced-cluster.ts'
import type { InstallerObject } from '../fields/installer-object.ts'
import { findObjectAfterChange } from './object-after-change.ts'
import {
  findObstacleInMetadata,
  type RemovalOutcome,
  findObstacleToCascade,
  findObstacleToPruning,
} from '../fields/pruning.ts'
import type { ClusterSnapshot, RepositorySnapshot } from './repository-snapshot.ts'

// Predicts whether Flux or Argo CD uninstalls a virtual cluster that is removed from Git.
//
// That depends on the chain of objects that install the cluster (its `gitOpsOwners`), listed from the inside
// out. For example:
// 1. a HelmRelease;
// 2. its owner: the Kustomization that applies the HelmRelease;
// 3. the owner of that Kustomization: a root Kustomization.
//
// The cluster is uninstalled only if the deletion travels down the whole chain. A setting such as
// `prune: false` is an obstacle on that way.

/** What a commit does to one object of the chain. */
interface ObjectChange {
  readonly oldObject: GitOpsOwner
  /**
   * The version of the object that is in force when the commit is applied. Null if the commit removes the
   * object.
   */
  readonly objectInForce: GitOpsOwner | null
}

/**
 * Predicts what happens to a removed virtual cluster. Returns null if neither Flux nor Argo CD installs it.
 */
export function predictRemoval(
  cluster: ClusterSnapshot,
  oldSnapshot: RepositorySnapshot,
  newSnapshot: RepositorySnapshot,
): RemovalOutcome | null {
  const changes = cluster.gitOpsOwners.map((oldObject, index): ObjectChange => {
    // The HelmRelease at the start of the chain installs only this cluster, so it was removed with the
    // cluster.
    const isClusterHelmRelease = index === 0 && oldObject.kind === 'HelmRelease'
    if (isClusterHelmRelease) return { oldObject, objectInForce: null }
    return { oldObject, objectInForce: findObjectAfterChange(oldObject, cluster, oldSnapshot, newSnapshot) }
  })
  return decideOutcome(changes)
}

/**
 * Predicts what happens to a virtual cluster that moves to another owner, for example from one Kustomization
 * to another. Returns null if `formerOwner` is not in the cluster's chain.
 */
export function predictOutcomeOfMove(
  cluster: ClusterSnapshot,
  formerOwner: Pick<InstallerObject, 'kind' | 'name'>,
  oldSnapshot: RepositorySnapshot,
  newSnapshot: RepositorySnapshot,
): RemovalOutcome | null {
  const ownerIndex = cluster.gitOpsOwners.findIndex(
    ({ kind, name }) => kind === formerOwner.kind && name === formerOwner.name,
  )
  if (ownerIndex < 0) return null
  const changes = cluster.gitOpsOwners.map((oldObject, index): ObjectChange => {
    // To the former owner, the objects that have moved look removed.
    const hasMoved = index < ownerIndex
    if (hasMoved) return { oldObject, objectInForce: null }
    const newObject = findObjectAfterChange(oldObject, cluster, oldSnapshot, newSnapshot)
    if (!newObject) return { oldObject, objectInForce: null }
    // Flux may apply the commit while the old version of the object is still in force. For example, a commit
    // moves the cluster and also sets `prune: false`, but the old version prunes first. So we assume the
    // worse case: the old version, if it prunes.
    const doesOldObjectPrune = findObstacleToPruning(oldObject) === null
    return { oldObject, objectInForce: doesOldObjectPrune ? oldObject : newObject }
  })
  return decideOutcome(changes)
}

/**
 * Decides whether the virtual cluster is uninstalled. Returns null for an empty chain. An uninstall takes two
 * things:
 * 1. The owner of the outermost removed object prunes, which means that it deletes what has left Git.
 * 2. Each removed object passes the deletion on to the object that it has installed.
 */
function decideOutcome(changes: readonly ObjectChange[]): RemovalOutcome | null {
  const chain = changes.map(({ oldObject }) => oldObject)
  const innermostObject = chain[0]
  const outermostObject = chain.at(-1)
  if (!innermostObject || !outermostObject) return null

  // If an object is removed, all objects further inside count as removed too. For example, if the commit
  // removes the second of three objects, the first two count as removed, and the third is the remaining
  // owner.
  const outermostRemovedIndex = changes.findLastIndex(({ objectInForce }) => objectInForce === null)
  const removedCount = outermostRemovedIndex + 1
  const remainingOwner = changes[outermostRemovedIndex + 1]?.objectInForce

  // An obstacle has the form of the outcome that it causes, such as "kept, because of this Kustomization". If
  // the whole chain is removed, the obstacle is that no owner is left to delete anything.
  const ownerObstacle: RemovalOutcome | null = remainingOwner
    ? findObstacleToPruning(remainingOwner)
    : { kind: 'unowned', decidingObject: outermostObject }
  const innerObstacles = listObstaclesOfRemovedObjects(chain, removedCount)
  const allObstacles = ownerObstacle ? [ownerObstacle, ...innerObstacles] : innerObstacles
  const [firstObstacle] = allObstacles
  if (!firstObstacle) return { kind: 'uninstalled', decidingObject: innermostObject }

  // Only `kept` stops the deletion for certain, so it wins. Other obstacles, such as waiting for a manual
  // sync, may only delay the deletion. Among those, we report the first.
  const certainObstacle = allObstacles.find(({ kind }) => kind === 'kept')
  return certainObstacle ?? firstObstacle
}

/**
 * Lists what stops the first `removedCount` objects of a chain from being deleted, or from passing the
 * deletion on.
 */
function listObstaclesOfRemovedObjects(
  chain: readonly GitOpsOwner[],
  removedCount: number,
): readonly RemovalOutcome[] {
  const obstacles: RemovalOutcome[] = []
  for (const [index, object] of chain.slice(0, removedCount).entries()) {
    const ownerIndex = index + 1
    const owner = chain[ownerIndex]
    const isOwnerRemoved = ownerIndex < removedCount
    // A removed owner deletes its objects, whereas a remaining owner prunes them.
    const deletionKind = isOwnerRemoved ? 'Delete' : 'Prune'
    const protection = owner && findObstacleInMetadata(object, owner, deletionKind)
    if (protection) obstacles.push(protection)
    const reasonToOrphan = findObstacleToCascade(object, owner)
    if (reasonToOrphan) obstacles.push(reasonToOrphan)
  }
  return obstacles
}
