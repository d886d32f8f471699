import { createJsonFields, parseKubernetesObjects } from '../../core/exchange/import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { isSameJson, read } from '../../core/text/values/tree.ts'
import type { GitOpsOwner } from '../evaluate/traced-cluster.ts'
import type { InstallerObject } from '../fields/installer-object.ts'
import { findPruneGuard, type RemovalOutcome, findDeletionObstacle, findPruningObstacle } from './pruning.ts'
import type { ReleaseSnapshot, RepositorySnapshot } from './repository-state.ts'

// Predicts whether Flux or Argo CD uninstalls a virtual cluster that is removed from Git. Its `chain` lists
// the objects ("links") that install it, the nearest first: for example a HelmRelease, then the Kustomization
// that applies it. That Kustomization is its "owner", and "prunes" if it deletes what is removed from Git.
// The "successor" of a link is the same object in the new version.

const findWrittenObject = (
  { files }: RepositorySnapshot,
  { file: filePath, kind, name }: GitOpsOwner,
): JsonObject | undefined =>
  parseKubernetesObjects(files.get(filePath)?.text ?? '').find(
    (object) => object['kind'] === kind && read.string(object, ['metadata', 'name']) === name,
  )

/** Finds the same link in the new version of the repository. Returns null if it is removed as well. */
function findSuccessor(
  link: GitOpsOwner,
  { origin }: ReleaseSnapshot,
  oldState: RepositorySnapshot,
  newState: RepositorySnapshot,
): GitOpsOwner | null {
  const findInChains = (clusters: readonly ReleaseSnapshot[]): GitOpsOwner | undefined =>
    clusters
      .flatMap(({ chain }) => chain)
      .find(
        ({ kind, name, namespace }) =>
          kind === link.kind && name === link.name && namespace === link.namespace,
      )
  const installedLink = findInChains(
    newState.clusters.filter((cluster) => cluster.isInstallerFound && cluster.origin === origin),
  )
  // The link no longer leads to an installed cluster. It remains only if its file still has it, and it is not
  // known to be uninstalled.
  if (installedLink) return installedLink
  const writtenObject = findWrittenObject(newState, link)
  if (
    !writtenObject ||
    findInChains(newState.clusters.filter(({ isInstallerFound }) => isInstallerFound === false))
  )
    return null
  // If the file's object is unchanged, keep the evaluated one, which also has the patches of its overlays.
  return isSameJson(writtenObject, findWrittenObject(oldState, link) ?? null)
    ? link
    : { ...link, fields: createJsonFields(writtenObject) }
}

/**
 * Predicts what happens to a removed virtual cluster, or returns null without Flux or Argo CD. It is
 * uninstalled only if the nearest remaining owner prunes, and each removed object below that owner passes the
 * deletion on.
 */
export function predictRemoval(
  cluster: ReleaseSnapshot,
  oldState: RepositorySnapshot,
  newState: RepositorySnapshot,
): RemovalOutcome | null {
  // The cluster's own HelmRelease is removed with it.
  const successors = cluster.chain.map((link, index) =>
    index === 0 && link.kind === 'HelmRelease' ? null : findSuccessor(link, cluster, oldState, newState),
  )
  return followDeletion(cluster.chain, successors)
}

/**
 * Predicts what happens to a virtual cluster if `owner` no longer applies the object below it, because
 * another owner does.
 */
export function findOutcomeOfMove(
  cluster: ReleaseSnapshot,
  owner: Pick<InstallerObject, 'kind' | 'name'>,
  oldState: RepositorySnapshot,
  newState: RepositorySnapshot,
): RemovalOutcome | null {
  const position = cluster.chain.findIndex(({ kind, name }) => kind === owner.kind && name === owner.name)
  const successors = cluster.chain.map((link, index) => {
    const successor = index < position ? null : findSuccessor(link, cluster, oldState, newState)
    // Flux may apply the commit before the owner gets its new spec, so pruning must be off already.
    return successor && (findPruningObstacle(link) === null ? link : successor)
  })
  return position < 0 ? null : followDeletion(cluster.chain, successors)
}

/** @param successors each link of the chain in the new version, or null if it is gone */
function followDeletion(
  chain: readonly GitOpsOwner[],
  successors: readonly (GitOpsOwner | null)[],
): RemovalOutcome | null {
  const [nearestLink] = chain
  if (!nearestLink) return null
  // Everything up to the outermost link that is gone counts as removed.
  const removedLinks = chain.slice(0, successors.lastIndexOf(null) + 1)
  const topRemovedLink = removedLinks.at(-1) ?? nearestLink
  const remainingOwner = successors[removedLinks.length]
  const obstacles = [
    remainingOwner ? findPruningObstacle(remainingOwner) : { kind: 'unowned' as const, by: topRemovedLink },
    ...removedLinks.flatMap((link, index) => {
      const owner = chain[index + 1]
      return [
        owner && findPruneGuard(link, owner, link === topRemovedLink ? 'Prune' : 'Delete'),
        findDeletionObstacle(link, owner),
      ]
    }),
  ]
  return (
    obstacles.find((obstacle) => obstacle?.kind === 'kept') ??
    obstacles.find(Boolean) ?? { kind: 'uninstalled', by: nearestLink }
  )
}
