import { createJsonFieldReader, parseKubernetesObjects } from '../../core/exchange/import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { isSameJson, read } from '../../core/text/values/tree.ts'
import type { GitOpsObject } from '../evaluate/traced-cluster.ts'
import type { InstallerObject } from '../fields/installer-object.ts'
import {
  findObstacleInMetadata,
  type RemovalOutcome,
  findObstacleToCascade,
  findObstacleToPruning,
} from './pruning.ts'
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
  readonly oldObject: GitOpsObject
  /**
   * The version of the object that is in force when the commit is applied. Null if the commit removes the
   * object.
   */
  readonly objectInForce: GitOpsObject | null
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
 *
 * Each obstacle is expressed as the outcome that it would cause, such as `kept`, with the object that is
 * responsible.
 */
function decideOutcome(changes: readonly ObjectChange[]): RemovalOutcome | null {
  const chain = changes.map(({ oldObject }) => oldObject)
  const innermostObject = chain[0]
  const outermostObject = chain.at(-1)
  if (!innermostObject || !outermostObject) return null

  // If an object is removed, all objects further inside count as removed too. So the chain splits into a
  // removed inner part and a remaining outer part.
  const removedCount = changes.findLastIndex(({ objectInForce }) => objectInForce === null) + 1
  const [firstRemaining] = changes.slice(removedCount)
  const remainingOwner = firstRemaining?.objectInForce
  // If the whole chain is removed, no owner is left that could delete the outermost object.
  const ownerObstacle: RemovalOutcome | null = remainingOwner
    ? findObstacleToPruning(remainingOwner)
    : { kind: 'unowned', decidingObject: outermostObject }

  const obstacles = listObstaclesOfRemovedObjects(chain, removedCount)
  if (ownerObstacle) obstacles.unshift(ownerObstacle)
  // Only `kept` stops the deletion for certain. Other obstacles, such as waiting for a manual sync, may only
  // delay it.
  const certainObstacle = obstacles.find(({ kind }) => kind === 'kept')
  return certainObstacle ?? obstacles[0] ?? { kind: 'uninstalled', decidingObject: innermostObject }
}

/**
 * Lists what stops the first `removedCount` objects of a chain from being deleted, or from passing the
 * deletion on.
 */
function listObstaclesOfRemovedObjects(
  chain: readonly GitOpsObject[],
  removedCount: number,
): RemovalOutcome[] {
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

/**
 * Finds an object of a cluster's chain in the new version of the repository. Returns null if it is removed.
 */
function findObjectAfterChange(
  object: GitOpsObject,
  cluster: ClusterSnapshot,
  oldSnapshot: RepositorySnapshot,
  newSnapshot: RepositorySnapshot,
): GitOpsObject | null {
  // `isInstallerFound` is true if something in the repository installs a cluster, false if nothing does, and
  // null if we cannot tell.
  const installedClusters = newSnapshot.clusters.filter(({ isInstallerFound }) => isInstallerFound === true)
  const clustersWithoutInstaller = newSnapshot.clusters.filter(
    ({ isInstallerFound }) => isInstallerFound === false,
  )

  // 1. The object remains if it still installs a cluster. But `clusters/eu` and `clusters/us` may each have
  //    an object of this name. So we search only the clusters with the same `comparisonKey`, which is the
  //    outermost file of their chain, such as `clusters/eu/sync.yaml`.
  const siblingClusters = installedClusters.filter(
    ({ comparisonKey }) => comparisonKey === cluster.comparisonKey,
  )
  const installedObject = findInChains(object, siblingClusters)
  if (installedObject) return installedObject

  // 2. The object is removed if its file no longer contains it.
  const newContent = findObjectInSourceFile(object, newSnapshot)
  if (!newContent) return null

  // 3. The object is also removed if nothing applies its file any more, for example because the file is
  //    commented out in a kustomization.yaml.
  if (findInChains(object, clustersWithoutInstaller)) return null

  // 4. The object remains. If it is unchanged in its file, `object` is more exact, because it includes the
  //    patches of overlays.
  const oldContent = findObjectInSourceFile(object, oldSnapshot) ?? null
  return isSameJson(newContent, oldContent)
    ? object
    : { ...object, fields: createJsonFieldReader(newContent) }
}

function findInChains(object: GitOpsObject, clusters: readonly ClusterSnapshot[]): GitOpsObject | undefined {
  return clusters
    .flatMap((cluster) => cluster.gitOpsOwners)
    .find(
      ({ kind, name, namespace }) =>
        kind === object.kind && name === object.name && namespace === object.namespace,
    )
}

/** Finds an object as its file has it, before any overlay patches it. */
function findObjectInSourceFile(
  { file: filePath, kind, name }: GitOpsObject,
  snapshot: RepositorySnapshot,
): JsonObject | undefined {
  const objects = parseKubernetesObjects(snapshot.filesByPath.get(filePath)?.text ?? '')
  return objects.find(
    (object) => object['kind'] === kind && read.string(object, ['metadata', 'name']) === name,
  )
}
