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

// Predicts whether Flux or Argo CD uninstalls a virtual cluster that is removed from Git. That depends on the
// chain of objects that install it, from the innermost to the outermost: for example, a HelmRelease, then the
// Kustomization that applies it, and then the Kustomization that applies that one. Each object is the owner
// of the one before it. An owner "prunes" if it deletes the objects that have disappeared from Git.

/**
 * One object of the chain, before the change to the repository and at the time when Flux or Argo CD applies
 * that change.
 */
interface ObjectChange {
  readonly before: GitOpsObject
  /** Null if the object is removed. */
  readonly after: GitOpsObject | null
}

/**
 * Predicts what happens to a removed virtual cluster. Returns null if neither Flux nor Argo CD installs it.
 */
export function predictRemoval(
  cluster: ClusterSnapshot,
  oldSnapshot: RepositorySnapshot,
  newSnapshot: RepositorySnapshot,
): RemovalOutcome | null {
  const changes = cluster.gitOpsOwners.map((before, index): ObjectChange => {
    // The cluster has left the repository, and a HelmRelease installs only this one cluster, so it is gone
    // too.
    const isClusterHelmRelease = index === 0 && before.kind === 'HelmRelease'
    if (isClusterHelmRelease) return { before, after: null }
    return { before, after: findObjectAfterChange(before, cluster, oldSnapshot, newSnapshot) }
  })
  return decideOutcome(changes)
}

/**
 * Predicts what happens to a virtual cluster if `formerOwner` no longer applies the object before it in the
 * chain, because another owner does. Returns null if it is not in the chain.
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
  const changes = cluster.gitOpsOwners.map((before, index): ObjectChange => {
    // To the former owner, the objects that have moved look removed.
    if (index < ownerIndex) return { before, after: null }
    const updatedObject = findObjectAfterChange(before, cluster, oldSnapshot, newSnapshot)
    if (!updatedObject) return { before, after: null }
    // Flux may apply the commit before the owner gets its new spec. So if one commit both moves the cluster
    // and sets `prune: false`, the old spec may still prune it.
    const wasPruning = findObstacleToPruning(before) === null
    return { before, after: wasPruning ? before : updatedObject }
  })
  return decideOutcome(changes)
}

/**
 * A virtual cluster is uninstalled only if the innermost remaining owner prunes, and each removed object
 * passes the deletion on to the object that it has installed. An "obstacle" is an outcome in which one of
 * these conditions fails.
 */
function decideOutcome(changes: readonly ObjectChange[]): RemovalOutcome | null {
  const chain = changes.map(({ before }) => before)
  const [innermostObject] = chain
  if (!innermostObject) return null
  // Everything up to the outermost removed object counts as removed.
  const removedCount = changes.findLastIndex(({ after }) => after === null) + 1
  const outermostRemovedObject = chain.slice(0, removedCount).at(-1)
  const remainingOwner = changes[removedCount]?.after
  // Without a remaining owner, the whole chain is removed, and nothing is left to delete it.
  const ownerObstacle: RemovalOutcome | null = remainingOwner
    ? findObstacleToPruning(remainingOwner)
    : { kind: 'unowned', decidingObject: outermostRemovedObject ?? innermostObject }

  const obstacles = listObstaclesOfRemovedObjects(chain, removedCount)
  if (ownerObstacle) obstacles.unshift(ownerObstacle)
  // One obstacle that keeps the cluster for certain outweighs those that only may keep it.
  const decisiveObstacle = obstacles.find(({ kind }) => kind === 'kept') ?? obstacles[0]
  return decisiveObstacle ?? { kind: 'uninstalled', decidingObject: innermostObject }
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
  const installedClusters = newSnapshot.clusters.filter(
    (other) => other.isInstallerFound && other.comparisonKey === cluster.comparisonKey,
  )
  const installedObject = findInChains(object, installedClusters)
  if (installedObject) return installedObject

  // The object is in the chain of no installed cluster. It counts as removed if its file no longer has it.
  const newContent = findObjectInSourceFile(object, newSnapshot)
  if (!newContent) return null
  // An object that is still in a file counts as removed too if nothing applies that file any more, as when
  // its entry in a kustomization.yaml is commented out. Clusters whose installer is merely unknown (null) do
  // not show that.
  const clustersWithoutInstaller = newSnapshot.clusters.filter(
    ({ isInstallerFound }) => isInstallerFound === false,
  )
  if (findInChains(object, clustersWithoutInstaller)) return null

  // If the file's object is unchanged, keep the evaluated one, which also has the patches of its overlays.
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
