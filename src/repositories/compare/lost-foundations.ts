import { type ChangeEffect, createEffect } from '../../core/cluster/changes/effect.ts'
import { parseFlagList } from '../../core/index.ts'
import { memoizePerObject } from '../../core/text/memoize-per-object.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { read, splitDottedPath } from '../../core/text/values/tree.ts'
import { isFoundationPrunable } from '../fields/pruning.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import { type Foundation, listFoundationsOfFile } from '../trace/inventory.ts'
import { openRepository } from '../trace/repository.ts'
import type { ClusterSnapshot, RepositorySnapshot, SnapshotPair } from './repository-snapshot.ts'
import { becomesUnlisted } from './unlisted.ts'

// Finds the "foundations" that a change takes from a virtual cluster: its Namespace, and the claims with its
// data. Flux and Argo CD delete them when they are no longer applied, whichever application they belong to.

type Release = Pick<ClusterSnapshot, 'name' | 'namespace' | 'values'>
type FoundationId = Pick<Foundation, 'kind' | 'name' | 'namespace'>

/** etcd recommends no more members than this. */
const maxReplicas = 7

export function listPruningEffects(lostFoundations: readonly Foundation[]): readonly ChangeEffect[] {
  const kinds = new Set(lostFoundations.map(({ kind }) => kind))
  return [...kinds].map((kind) => createEffect(kind === 'Namespace' ? 'namespace-pruned' : 'claim-pruned'))
}

export function describeLostFoundation({ kind, name, file }: Foundation): string {
  return `${kind} ${name} of ${file} is no longer applied.`
}

/** For a release that stays in the repository. */
export function listLostFoundations(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  snapshots: SnapshotPair,
): readonly Foundation[] {
  const { oldSnapshot, newSnapshot } = snapshots
  const assumedOwnerKind = before.identity.tool === 'flux' ? 'Kustomization' : 'Application'
  return listFoundationIds(before).flatMap((id) => {
    const newCopies = findCopies(id, newSnapshot.foundations).filter((copy) => mayBeOnHost(copy, after))
    if (newCopies.some((copy) => hasSameRoute(copy, after))) return []
    const allOldCopies = findCopies(id, oldSnapshot.foundations)
    const candidates = selectLikeliestCopies(allOldCopies, before, oldSnapshot)
    // Folders such as `eu` and `us` may have a copy each. One that is further away replaces nothing.
    const getCloseness = ({ route }: Foundation): number =>
      countSharedFolders(route.entryFile, before.route?.entryFile ?? before.filePath)
    const bestCloseness = Math.max(...new Set(candidates.map(getCloseness)))
    const oldCopies = candidates.filter((copy) => getCloseness(copy) === bestCloseness)
    const distantFiles = new Set(
      allOldCopies.filter((copy) => getCloseness(copy) < bestCloseness).map(({ route }) => route.entryFile),
    )
    const successors = newCopies.filter(({ route }) => !distantFiles.has(route.entryFile))
    const isKept = oldCopies.some((copy) => {
      // Its known owner prunes it, even if another entry point has a copy.
      if (copy.owner && hasSameRoute(copy, before)) return false
      return isStillApplied(copy, successors, snapshots)
    })
    return isKept ? [] : (oldCopies.find((copy) => isFoundationPrunable(copy, assumedOwnerKind)) ?? [])
  })
}

/** For the files of one HelmRelease, which we assume that a pruning Kustomization applies. */
export function listFoundationsLostFromTexts(
  release: Release,
  oldTexts: readonly string[],
  newTexts: readonly string[],
): readonly Foundation[] {
  const [oldFoundations = [], newFoundations = []] = [oldTexts, newTexts].map((texts) => {
    const repository = openRepository(new Map(texts.map((text, index) => [`${index}.yaml`, text])))
    return [...repository.files.keys()].flatMap((file) => listFoundationsOfFile(repository, file))
  })
  return listFoundationIds(release)
    .filter((id) => findCopies(id, newFoundations).length === 0)
    .flatMap((id) => findCopies(id, oldFoundations))
    .filter((copy) => isFoundationPrunable(copy, 'Kustomization'))
}

const foundationReferencePattern = /\b(?:(?:targetN|n)amespace|claimName)["']?:[ \t"']*([\w.-]+)/g

/**
 * A gap may hide a virtual cluster or its namespace. So this returns a function that lists the lost
 * foundations which the old files of a gap contain or name, also as a folder.
 */
export function createGapLossFinder(
  snapshots: SnapshotPair,
): (gapFiles: readonly NamedFile[]) => readonly Foundation[] {
  const { oldSnapshot, newSnapshot } = snapshots
  const lostFoundations = oldSnapshot.foundations.filter(
    (copy) =>
      !isStillApplied(copy, findCopies(copy, newSnapshot.foundations), snapshots) &&
      isFoundationPrunable(copy, 'Application'),
  )
  return (gapFiles) => {
    if (lostFoundations.length === 0) return []
    const paths = new Set(gapFiles.map(oldSnapshot.getRelativePath))
    const names = new Set([
      ...[...paths].flatMap((path) => path.split('/')),
      ...gapFiles.flatMap(({ text }) =>
        [...text.matchAll(foundationReferencePattern)].map(([, name]) => name),
      ),
    ])
    return lostFoundations.filter(({ file, name }) => paths.has(file) || names.has(name))
  }
}

function listFoundationIds({ name, namespace, values }: Release): readonly FoundationId[] {
  const claimNames = [
    ...listDataClaimNames(name, read.object(values, splitDottedPath('controlPlane.statefulSet'))),
    ...listDataClaimNames(
      `${name}-etcd`,
      read.object(values, splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet')),
    ),
  ]
  const claimNamespace = namespace === null || hasExternalPlaceholder(namespace) ? '' : namespace
  return [
    { kind: 'Namespace', name: namespace ?? '', namespace: '' },
    ...claimNames.map((claim) => ({ kind: 'PersistentVolumeClaim', name: claim, namespace: claimNamespace })),
  ]
}

/** Reads the values, because a virtual cluster whose values stay the same is not rendered. */
function listDataClaimNames(statefulSetName: string, settings: Release['values']): readonly string[] {
  const mayUseAnyVolume = parseFlagList(read.list(settings, ['extraArgs'])).some(
    ({ name }) => name === '--data-dir',
  )
  const volumes = ['dataVolume', 'addVolumes']
    .flatMap((key) => read.objectList(settings, ['persistence', key]))
    .filter(({ name }) => name === 'data' || mayUseAnyVolume)
  if (volumes.length > 0)
    return volumes.map((volume) => read.string(volume, ['persistentVolumeClaim', 'claimName']))
  // A StatefulSet adopts existing claims with these names.
  return Array.from({ length: maxReplicas }, (_, ordinal) => `data-${statefulSetName}-${ordinal}`)
}

const indexFoundations = memoizePerObject((foundations: readonly Foundation[]) => ({
  byName: groupItems(foundations, ({ kind, name }) => `${kind}/${name}`),
  byFullName: groupItems(foundations, ({ kind, name, namespace }) => `${kind}/${name}/${namespace}`),
}))

/** Finds the definitions of an object, such as one for each overlay. An empty namespace matches any. */
function findCopies(
  { kind, name, namespace }: FoundationId,
  foundations: readonly Foundation[],
): readonly Foundation[] {
  const { byName, byFullName } = indexFoundations(foundations)
  if (namespace === '') return byName.get(`${kind}/${name}`) ?? []
  return byFullName.get(`${kind}/${name}/${namespace}`) ?? byFullName.get(`${kind}/${name}/`) ?? []
}

/** Prefers the copies that are applied with the release, and then those with a known owner. */
function selectLikeliestCopies(
  copies: readonly Foundation[],
  cluster: ClusterSnapshot,
  { hasGaps }: RepositorySnapshot,
): readonly Foundation[] {
  const ownCopies = copies.filter((copy) => hasSameRoute(copy, cluster))
  if (ownCopies.length > 0) return ownCopies
  const copiesOnHost = copies.filter((copy) => mayBeOnHost(copy, cluster))
  const ownedCopies = copiesOnHost.filter(({ owner }) => owner)
  if (ownedCopies.length > 0) return ownedCopies
  // The other copies count only if a gap, or a root that we did not find, may apply them.
  const hasKnownRoot = cluster.gitOpsOwners.slice(1).some(({ kind }) => kind !== 'ApplicationSet')
  const isRootMissing =
    !hasKnownRoot && (cluster.identity.tool === 'flux' || cluster.identity.tool === 'argo-cd')
  return isRootMissing || hasGaps ? copiesOnHost : []
}

function countSharedFolders(file: string, otherFile: string): number {
  const folders = file.split('/').slice(0, -1)
  const otherFolders = otherFile.split('/')
  const firstDifference = folders.findIndex((folder, index) => folder !== otherFolders[index])
  return firstDifference < 0 ? folders.length : firstDifference
}

function hasSameRoute({ route }: Foundation, cluster: ClusterSnapshot): boolean {
  return route.entryFile === cluster.route?.entryFile && route.hostClusterId === cluster.route.hostClusterId
}

function mayBeOnHost(copy: Foundation, cluster: ClusterSnapshot): boolean {
  if (cluster.route?.isFluxRoot) return hasSameRoute(copy, cluster)
  if (!copy.owner || !cluster.route) return true
  const hostIds = [copy.route.hostClusterId, cluster.route.hostClusterId]
  return hostIds[0] === hostIds[1] || hostIds.some((id) => hasExternalPlaceholder(id))
}

function isStillApplied(
  oldCopy: Foundation,
  newCopies: readonly Foundation[],
  snapshots: SnapshotPair,
): boolean {
  return newCopies.some(({ owner, route }) => {
    if (!oldCopy.owner && owner) return true
    if (oldCopy.owner && !owner) return false
    return !becomesUnlisted(oldCopy.route, route, snapshots)
  })
}
