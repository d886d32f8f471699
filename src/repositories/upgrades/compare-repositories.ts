import { groupItems } from '../../core/text/values/group-by.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import { compareInstallersInRepository } from '../fields/compare-installers.ts'
import type { InstallerComparison } from '../fields/installer-comparison.ts'
import { emptyInstallerReport, type InstallerReport } from '../fields/installer-report.ts'
import { type ChangedGap, findChangedGaps } from './changed-gaps.ts'
import { dropHeaderVersions, preventHeaderDowngrade } from './header-versions.ts'
import { type IdentityChange, compareIdentities } from './identity.ts'
import { createUniqueLabels } from './labels.ts'
import type { ImportProblem } from './import-problems.ts'
import type { RemovalOutcome } from './pruning.ts'
import { findOutcomeOfMove, predictRemoval } from './removal.ts'
import { type ReleaseSnapshot, createRepositorySnapshot, type RepositoryVersion } from './repository-state.ts'

// Compares the virtual clusters in two versions of a repository, such as the base and the head of a pull
// request. A "gap" is a part of a version that we cannot evaluate, and that may hide a virtual cluster. A
// cluster's `origin` is the file in which its installation starts. Its `isInstalled` is null if it is not
// fully evaluated.

/**
 * The reason why the effect on a virtual cluster is unknown. `old-state` and `new-state` mean that this
 * version of the repository is not fully evaluated.
 */
export type UnknownReason = 'old-state' | 'new-state' | 'encrypted' | 'references' | 'inputs'

/**
 * A virtual cluster that a change of the repository affects. `before` is null if it is added, `after` if it
 * is removed.
 */
export interface ClusterDifference {
  /** Unique within one comparison. */
  readonly label: string
  readonly before: ReleaseSnapshot | null
  readonly after: ReleaseSnapshot | null
  /** The new state, or else the old one. */
  readonly state: ReleaseSnapshot
  /** The names of encrypted values whose text has changed. Their effect cannot be determined. */
  readonly missing: readonly string[]
  /** For a removed cluster: how the virtual cluster that replaces it differs. */
  readonly identity: readonly IdentityChange[]
  readonly unknown: readonly UnknownReason[]
  /** The consequences of its installer's fields for the change. */
  readonly installer: InstallerReport
  /** Its Namespace is removed from Git, and nothing stops Flux or Argo CD from deleting it. */
  readonly losesNamespace?: boolean
  /** For a removed cluster: what Flux or Argo CD does with it. */
  readonly removal?: RemovalOutcome | null
}

export interface RepositoryDifference {
  readonly clusters: readonly ClusterDifference[]
  /** The number of virtual clusters that stay as they are. */
  readonly unchanged: number
  /** The parts that could not be evaluated after the change. */
  readonly faults: readonly ImportProblem[]
  readonly gaps: readonly ChangedGap[]
}

/** Lists the virtual clusters that differ between two versions of a repository, whichever file causes it. */
export async function compareRepositories(
  before: RepositoryVersion,
  after: RepositoryVersion,
  { ignoresHeaders = false } = {},
): Promise<RepositoryDifference> {
  let oldState = await createRepositorySnapshot(before)
  let newState = await createRepositorySnapshot(after)
  if (ignoresHeaders) {
    oldState = dropHeaderVersions(oldState)
    newState = dropHeaderVersions(newState)
  }
  // Only changed gaps matter: an unchanged one hides the same clusters in both versions.
  const gaps = findChangedGaps(oldState, newState)
  const findUncertainty = (cluster: ReleaseSnapshot): Uncertainty => ({
    mayBeHiddenBefore: gaps.some(({ isOld }) => isOld) || mayBeInUnknownLoop(cluster, oldState.clusters),
    mayBeHiddenAfter: gaps.some(({ isNew }) => isNew) || mayBeInUnknownLoop(cluster, newState.clusters),
    hasChangedGapInFile: gaps.some(
      ({ fault, isNew }) => (isNew ? newState : oldState).getRelativePath(fault.file) === cluster.path,
    ),
  })

  const successorByCluster = matchClusters(oldState.clusters, newState.clusters)
  const allDifferences: Difference[] = []
  const unchanged: Pick<Difference, 'state'>[] = []
  for (const cluster of oldState.clusters) {
    const successor = preventHeaderDowngrade(cluster, successorByCluster.get(cluster) ?? null)
    const clusterDifferences = compareCluster(cluster, successor, findUncertainty(cluster), (owner) =>
      findOutcomeOfMove(cluster, owner, oldState, newState),
    )
    if (clusterDifferences.length === 0) unchanged.push({ state: cluster })
    allDifferences.push(...clusterDifferences)
  }
  const successors = new Set(successorByCluster.values())
  for (const cluster of newState.clusters) {
    if (!successors.has(cluster)) allDifferences.push(describeAddition(cluster, findUncertainty(cluster)))
  }
  const differences = allDifferences.filter((difference) => {
    const isInBothVersions = difference.before !== null && difference.after !== null
    return isInBothVersions || !isEmptyBlock(difference.state)
  })

  // Unchanged clusters get labels too, so that one with the same name is not mistaken for the one that
  // changes.
  const labels = createUniqueLabels(
    [...differences, ...unchanged].map(({ state }) => ({ ...state, host: state.identity.destination })),
  )
  return {
    clusters: differences.map((difference, index) => ({
      ...difference,
      label: labels[index] ?? difference.state.name,
      removal: difference.after ? null : predictRemoval(difference.state, oldState, newState),
    })),
    unchanged: unchanged.length,
    faults: newState.faults,
    gaps,
  }
}

/**
 * Checks whether this is a Terraform loop without items. It is listed only so that its values are checked, so
 * its appearing or disappearing is not reported as a change.
 */
const isEmptyBlock = ({ identity, isInstallerFound }: ReleaseSnapshot): boolean =>
  identity.tool === 'terraform' && isInstallerFound === false

/** Checks whether the file that installs a cluster has a loop whose items we could not determine. */
const mayBeInUnknownLoop = ({ origin }: ReleaseSnapshot, others: readonly ReleaseSnapshot[]): boolean =>
  others.some((other) => other.origin === origin && other.unevaluatedInputs.some(({ isLoop }) => isLoop))

/**
 * Checks whether the inputs that we could not evaluate, such as a script's variables, have the same text in
 * both versions.
 */
function haveSameInputs(before: ReleaseSnapshot, after: ReleaseSnapshot): boolean {
  const evaluatedPaths = new Set([...before.evaluatedPaths, ...after.evaluatedPaths])
  const listInputTexts = ({ unevaluatedInputs }: ReleaseSnapshot) =>
    unevaluatedInputs.flatMap(({ text, files }) =>
      text === '' ? [] : [text, ...files.filter(([path]) => !evaluatedPaths.has(path))],
    )
  return isSameJson(listInputTexts(before), listInputTexts(after))
}

// These functions return the keys by which clusters of the two versions are matched.
const keyByName = ({ name, namespace }: ReleaseSnapshot): string => `${namespace ?? ''}/${name}`
const keyByNameAndOrigin = (cluster: ReleaseSnapshot): string => `${keyByName(cluster)} ${cluster.origin}`
const keyByNameAndStatus = (cluster: ReleaseSnapshot): string =>
  `${keyByName(cluster)} ${cluster.isInstallerFound}`
const keyByFile = ({ origin, path }: ReleaseSnapshot): string => `${origin} ${path}`
const keyByObject = ({ identity, name, origin }: ReleaseSnapshot): string =>
  `${identity.objectNamespace ?? ''}/${identity.objectName ?? name} ${origin}`

/**
 * Maps each virtual cluster of the old version to the same cluster in the new version, if it is still there.
 */
function matchClusters(
  oldClusters: readonly ReleaseSnapshot[],
  newClusters: readonly ReleaseSnapshot[],
): ReadonlyMap<ReleaseSnapshot, ReleaseSnapshot> {
  const unmatchedNewClusters = new Set(newClusters)
  const successorByCluster = new Map<ReleaseSnapshot, ReleaseSnapshot>()
  const recordMatch = (cluster: ReleaseSnapshot, successor: ReleaseSnapshot): void => {
    successorByCluster.set(cluster, successor)
    unmatchedNewClusters.delete(successor)
  }

  // The most exact key goes first, so that a removed cluster is not paired with one of the same name on
  // another host cluster.
  for (const getKey of [keyByNameAndOrigin, keyByNameAndStatus, keyByName]) {
    // Each group is reversed, so that `pop` takes its candidates in their original order.
    const candidatesByKey = new Map(
      [...groupItems([...unmatchedNewClusters], getKey)].map(([key, group]) => [key, group.toReversed()]),
    )
    for (const cluster of oldClusters) {
      if (successorByCluster.has(cluster)) continue
      const successor = candidatesByKey.get(getKey(cluster))?.pop()
      if (successor) recordMatch(cluster, successor)
    }
  }

  // If an object or file has exactly one unmatched virtual cluster before and one after, it was renamed.
  for (const getKey of [keyByObject, keyByFile]) {
    const candidatesByKey = groupItems([...unmatchedNewClusters], getKey)
    const unmatchedOldClusters = oldClusters.filter((cluster) => !successorByCluster.has(cluster))
    for (const [key, [cluster, secondCluster]] of groupItems(unmatchedOldClusters, getKey)) {
      const [successor, secondCandidate] = candidatesByKey.get(key) ?? []
      if (!cluster || secondCluster || !successor || secondCandidate) continue
      if (mayBeInUnknownLoop(cluster, [cluster, successor])) continue
      if (compareIdentities(cluster.identity, successor.identity).length > 0) recordMatch(cluster, successor)
    }
  }
  return successorByCluster
}

type Difference = Omit<ClusterDifference, 'label'>

/** The ways in which gaps make the comparison of one virtual cluster uncertain. */
interface Uncertainty {
  /** If the cluster seems to be missing from the old version, a gap may hide it. */
  readonly mayBeHiddenBefore: boolean
  /** If the cluster seems to be missing from the new version, a gap may hide it. */
  readonly mayBeHiddenAfter: boolean
  /** A gap in the cluster's own file has changed. */
  readonly hasChangedGapInFile: boolean
}

const emptyDifference = {
  before: null,
  after: null,
  missing: [],
  identity: [],
  unknown: [],
  installer: emptyInstallerReport,
}

function describeAddition(
  cluster: ReleaseSnapshot,
  { mayBeHiddenBefore }: Pick<Uncertainty, 'mayBeHiddenBefore'>,
): Difference {
  const addition = { ...emptyDifference, state: cluster, after: cluster }
  if (cluster.isInstallerFound === null) return { ...addition, unknown: ['new-state'] }
  return { ...addition, unknown: mayBeHiddenBefore ? ['old-state'] : [] }
}

function describeRemoval(
  cluster: ReleaseSnapshot,
  { mayBeHiddenAfter }: Pick<Uncertainty, 'mayBeHiddenAfter'>,
): Difference {
  const removal = { ...emptyDifference, state: cluster, before: cluster }
  if (cluster.isInstallerFound === null) return { ...removal, unknown: ['old-state'] }
  return { ...removal, unknown: mayBeHiddenAfter ? ['new-state'] : [] }
}

/**
 * Compares a virtual cluster in two versions. Returns no difference if it is unchanged, and two if it is
 * replaced.
 */
function compareCluster(
  before: ReleaseSnapshot,
  after: ReleaseSnapshot | null,
  uncertainty: Uncertainty,
  findRemoval: InstallerComparison['findRemoval'],
): readonly Difference[] {
  const isRemoved = !after || (before.isInstallerFound === true && after.isInstallerFound === false)
  if (isRemoved) return [describeRemoval(before, uncertainty)]
  const isAdded = before.isInstallerFound === false && after.isInstallerFound === true
  if (isAdded) return [describeAddition(after, uncertainty)]

  // A side that is not fully evaluated may lack its overlays. Comparing its values with the other side would
  // show changes that nobody made.
  if (before.isInstallerFound !== null && after.isInstallerFound === null)
    return [describeRemoval(before, { mayBeHiddenAfter: true })]
  if (before.isInstallerFound === null && after.isInstallerFound !== null)
    return [describeAddition(after, { mayBeHiddenBefore: true })]

  // With another name, namespace or host cluster, the tool installs a different release.
  const changesOfIdentity = compareIdentities(before.identity, after.identity)
  if (changesOfIdentity.length > 0) {
    const identity = before.isInstallerFound === null ? [] : changesOfIdentity
    return [
      { ...describeRemoval(before, { mayBeHiddenAfter: false }), identity },
      describeAddition(after, { mayBeHiddenBefore: false }),
    ]
  }

  const update = describeUpdate(before, after, uncertainty, findRemoval)
  return update ? [update] : []
}

/** Compares a release that stays the same one. Returns null if nothing about it changes. */
function describeUpdate(
  before: ReleaseSnapshot,
  after: ReleaseSnapshot,
  { hasChangedGapInFile }: Uncertainty,
  findRemoval: InstallerComparison['findRemoval'],
): Difference | null {
  const hasSameSettings = before.version === after.version && isSameJson(before.values, after.values)
  const changedEncryptedValues = listChangedEncryptedValues(before, after)

  const unknownReasons: UnknownReason[] = []
  if (changedEncryptedValues.length > 0) unknownReasons.push('encrypted')
  if (!areSetsEqual(before.references, after.references)) unknownReasons.push('references')
  if ((hasSameSettings && hasChangedGapInFile) || !haveSameInputs(before, after))
    unknownReasons.push('inputs')

  // `isNamespacePrunable` is undefined if the Namespace is not in Git.
  const losesNamespace =
    before.isInstallerFound !== false &&
    before.isNamespacePrunable === true &&
    after.isNamespacePrunable === undefined
  const installer = compareInstallersInRepository(before, after, findRemoval)
  const isUnchanged =
    hasSameSettings && unknownReasons.length === 0 && !losesNamespace && installer.changes.length === 0
  if (isUnchanged) return null

  if (after.isInstallerFound === null) unknownReasons.push('new-state')
  return {
    state: after,
    before,
    after,
    missing: changedEncryptedValues,
    identity: [],
    installer,
    losesNamespace,
    unknown: unknownReasons,
  }
}

const areSetsEqual = (first: ReadonlySet<string>, second: ReadonlySet<string>): boolean =>
  first.size === second.size && [...first].every((name) => second.has(name))

/** Lists the names of the encrypted values that both versions have, but with different texts. */
function listChangedEncryptedValues(before: ReleaseSnapshot, after: ReleaseSnapshot): readonly string[] {
  return [...after.encryptedTexts].flatMap(([name, newText]) => {
    const oldText = before.encryptedTexts.get(name)
    return oldText === undefined || oldText === newText ? [] : [name]
  })
}
