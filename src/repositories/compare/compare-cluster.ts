import { isSameJson } from '../../core/text/values/tree.ts'
import { compareInstallersInRepository } from '../fields/compare-installers.ts'
import type { InstallerComparison } from '../fields/installer-comparison.ts'
import { emptyInstallerReport, type InstallerReport } from '../fields/installer-report.ts'
import { type IdentityChange, compareIdentities } from '../import/identity.ts'
import type { Foundation } from '../trace/inventory.ts'
import { describeLostFoundation, listLostFoundations } from './lost-foundations.ts'
import type { ClusterSnapshot, SnapshotPair } from './repository-snapshot.ts'
import { describeUnlistedRelease } from './unlisted.ts'
import {
  describeWrapperChanges,
  haveSameUnevaluatedCode,
  haveSameUnreadableSources,
  listChangedEncryptedNames,
} from './unreadable-changes.ts'

// Compares one virtual cluster before and after a change of its repository. A "gap" is a part of the
// repository that we cannot evaluate, and that may hide a virtual cluster or some of its values.

/** The reason why the effect of a change on a virtual cluster is unknown. */
export type UnknownReason =
  // A gap makes our picture of the cluster incomplete before the change.
  | 'old-state'
  // A gap makes our picture of the cluster incomplete after the change.
  | 'new-state'
  // The text of an encrypted value changes.
  | 'encrypted'
  // The cluster refers to a different set of values that we cannot read, such as another Secret.
  | 'references'
  // A patch of Crossplane may change its name, namespace, chart or all values.
  | 'patches'
  // Something that we could not evaluate changes: a variable of its script, or a gap in its file.
  | 'inputs'
  // Its file stays, but a root that we did not find probably no longer applies it.
  | 'unlisted'
  // The own templates of its wrapper chart change, or values that they read.
  | 'wrapper'

/** How a change of the repository affects one virtual cluster. */
export interface ClusterChange {
  /** Null if the cluster is added. */
  readonly before: ClusterSnapshot | null
  /** Null if the cluster is removed. */
  readonly after: ClusterSnapshot | null
  /** This is `after`, or `before` for a removed cluster. */
  readonly latestSnapshot: ClusterSnapshot
  /** The names of encrypted values whose text has changed. Their effect cannot be determined. */
  readonly changedEncryptedNames: readonly string[]
  /** For a removed cluster: how the virtual cluster that replaces it differs. */
  readonly identityChanges: readonly IdentityChange[]
  readonly unknownReasons: readonly UnknownReason[]
  /** The consequences of its installer's fields for the change. */
  readonly installerReport: InstallerReport
  /** Its Namespace or claims that leave Git, if nothing stops Flux or Argo CD from deleting them. */
  readonly lostFoundations: readonly Foundation[]
  /** Sentences that name what leaves, and what changes in its wrapper chart. */
  readonly objectNotes: readonly string[]
}

/** The ways in which gaps make the comparison of one virtual cluster uncertain. */
export interface GapUncertainty {
  /** If the cluster seems to be missing before the change, a gap may hide it. */
  readonly mayBeHiddenBefore: boolean
  /** If the cluster seems to be missing after the change, a gap may hide it. */
  readonly mayBeHiddenAfter: boolean
  /** A gap in the cluster's own file has changed. */
  readonly hasChangedGapInFile: boolean
}

/**
 * A snapshot is "incomplete" if a gap may contain the installer of the cluster, such as its HelmRelease. We
 * then cannot tell whether there is an installer, so `isInstallerFound` is null.
 */
const isIncomplete = ({ isInstallerFound }: ClusterSnapshot): boolean => isInstallerFound === null

/**
 * Compares a virtual cluster with its successor, which is null if there is none. Returns no change if the
 * cluster stays as it is, and a removal and an addition if it is replaced.
 * @param predictOwnerLoss predicts what happens to the cluster if it loses an "owner": an object that applies
 *   the cluster's installer, such as a Flux Kustomization
 */
export function compareClusterSnapshots(
  before: ClusterSnapshot,
  after: ClusterSnapshot | null,
  uncertainty: GapUncertainty,
  predictOwnerLoss: InstallerComparison['predictOwnerLoss'],
  snapshots: SnapshotPair,
): readonly ClusterChange[] {
  if (!after) return [reportRemovedCluster(before, uncertainty)]

  // 1. If only one snapshot is incomplete, comparing the two would show changes that nobody made. So we
  //    report only the complete snapshot, and say that the other side is unknown.
  if (isIncomplete(after) && !isIncomplete(before))
    return [{ ...createRemoval(before), unknownReasons: ['new-state'] }]
  if (isIncomplete(before) && !isIncomplete(after))
    return [{ ...createAddition(after), unknownReasons: ['old-state'] }]

  // 2. A cluster exists only with its installer. For example, commenting out the HelmRelease removes the
  //    cluster, even if its values file stays.
  const losesInstaller = before.isInstallerFound === true && after.isInstallerFound === false
  if (losesInstaller) return [reportRemovedCluster(before, uncertainty)]
  const gainsInstaller = before.isInstallerFound === false && after.isInstallerFound === true
  // But a root that we did not find may have applied its HelmRelease or Application already.
  const mayHaveRun = before.identity.tool === 'flux' || before.identity.tool === 'argo-cd'
  const identityChanges = compareIdentities(before.identity, after.identity)
  const losses = {
    lostFoundations: listLostFoundations(before, after, snapshots),
    unlistedNote: describeUnlistedRelease(before, after, snapshots),
  }
  const mayBeUpdate =
    mayHaveRun &&
    identityChanges.length === 0 &&
    (!haveSameSettings(before, after) || losses.lostFoundations.length > 0 || losses.unlistedNote !== null)
  if (gainsInstaller && !mayBeUpdate) return [reportAddedCluster(after, uncertainty)]

  // 3. With another name, namespace or host cluster, the installer creates a different release.
  if (identityChanges.length > 0) return reportReplacement(before, after, identityChanges)

  // 4. The release stays, and may be updated.
  const update = reportUpdate(before, after, uncertainty, predictOwnerLoss, losses)
  return update ? [update] : []
}

/** Reports a cluster that seems to be new. The addition is marked as unknown if a gap makes it uncertain. */
export function reportAddedCluster(
  after: ClusterSnapshot,
  { mayBeHiddenBefore }: Pick<GapUncertainty, 'mayBeHiddenBefore'>,
): ClusterChange {
  if (isIncomplete(after)) return { ...createAddition(after), unknownReasons: ['new-state'] }
  if (mayBeHiddenBefore) return { ...createAddition(after), unknownReasons: ['old-state'] }
  return createAddition(after)
}

/** Reports a cluster that seems to be gone. The removal is marked as unknown if a gap makes it uncertain. */
function reportRemovedCluster(before: ClusterSnapshot, { mayBeHiddenAfter }: GapUncertainty): ClusterChange {
  if (isIncomplete(before)) return { ...createRemoval(before), unknownReasons: ['old-state'] }
  if (mayBeHiddenAfter) return { ...createRemoval(before), unknownReasons: ['new-state'] }
  return createRemoval(before)
}

/** Reports the removal of one release and the addition of another. */
function reportReplacement(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  identityChanges: readonly IdentityChange[],
): readonly ClusterChange[] {
  // Gaps can make the same release look different. So both changes are marked as unknown, and the differences
  // are not listed.
  if (isIncomplete(before) && isIncomplete(after)) {
    return [
      { ...createRemoval(before), unknownReasons: ['old-state'] },
      { ...createAddition(after), unknownReasons: ['new-state'] },
    ]
  }
  return [{ ...createRemoval(before), identityChanges }, createAddition(after)]
}

const createAddition = (after: ClusterSnapshot): ClusterChange => ({ ...createEmptyChange(after), after })
const createRemoval = (before: ClusterSnapshot): ClusterChange => ({ ...createEmptyChange(before), before })

function createEmptyChange(latestSnapshot: ClusterSnapshot): ClusterChange {
  return {
    before: null,
    after: null,
    changedEncryptedNames: [],
    identityChanges: [],
    unknownReasons: [],
    lostFoundations: [],
    objectNotes: [],
    installerReport: emptyInstallerReport,
    latestSnapshot,
  }
}

function haveSameSettings(before: ClusterSnapshot, after: ClusterSnapshot): boolean {
  return before.version === after.version && isSameJson(before.values, after.values)
}

/** Compares two snapshots of the same release. Returns null if nothing changes. */
function reportUpdate(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  { hasChangedGapInFile }: GapUncertainty,
  predictOwnerLoss: InstallerComparison['predictOwnerLoss'],
  {
    lostFoundations,
    unlistedNote,
  }: Pick<ClusterChange, 'lostFoundations'> & { readonly unlistedNote: string | null },
): ClusterChange | null {
  const hasSameSettings = haveSameSettings(before, after)
  const changedEncryptedNames = listChangedEncryptedNames(before, after)
  const wrapperNotes = describeWrapperChanges(before, after)

  const unknownReasons: UnknownReason[] = []
  if (unlistedNote !== null) unknownReasons.push('unlisted')
  if (wrapperNotes.length > 0) unknownReasons.push('wrapper')
  if (changedEncryptedNames.length > 0) unknownReasons.push('encrypted')
  if (!haveSameUnreadableSources(before, after)) unknownReasons.push('references')
  const { releasePatches, notes } = after.importedRelease
  const mayPatchSetAnything = Boolean(releasePatches) && notes.some((note) => note.mayHideAnySetting)
  if (before.importedRelease.releasePatches !== releasePatches || (mayPatchSetAnything && !hasSameSettings))
    unknownReasons.push('patches')
  // The file has changed in a part that we cannot evaluate, although the evaluated settings are the same.
  const hasChangeOnlyInGap = hasSameSettings && hasChangedGapInFile
  if (hasChangeOnlyInGap || !haveSameUnevaluatedCode(before, after)) unknownReasons.push('inputs')

  const installerReport = compareInstallersInRepository(before, after, predictOwnerLoss)
  const isUnchanged =
    hasSameSettings &&
    unknownReasons.length === 0 &&
    lostFoundations.length === 0 &&
    installerReport.changes.length === 0
  if (isUnchanged) return null

  if (isIncomplete(after)) unknownReasons.push('new-state')
  return {
    latestSnapshot: after,
    before,
    after,
    changedEncryptedNames,
    identityChanges: [],
    installerReport,
    lostFoundations,
    objectNotes: [unlistedNote ?? [], lostFoundations.map(describeLostFoundation), wrapperNotes].flat(),
    unknownReasons,
  }
}
