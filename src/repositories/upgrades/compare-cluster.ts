import { isSameJson } from '../../core/text/values/tree.ts'
import { compareInstallersInRepository } from '../fields/compare-installers.ts'
import type { InstallerComparison } from '../fields/installer-comparison.ts'
import { emptyInstallerReport, type InstallerReport } from '../fields/installer-report.ts'
import { type IdentityChange, compareIdentities } from './identity.ts'
import type { ClusterSnapshot } from './repository-snapshot.ts'

// Compares one virtual cluster before and after a change of its repository. A "gap" is a part of the
// repository that we cannot evaluate, and that may hide a virtual cluster or some of its values.

/**
 * Tells whether the repository has an installer, such as a HelmRelease, for a virtual cluster:
 * - `found`: it has one.
 * - `missing`: it has none. For example, the values file exists, but the HelmRelease is commented out.
 * - `unknown`: a gap may contain the installer. The snapshot is then not fully evaluated.
 */
function getInstallerState({ isInstallerFound }: ClusterSnapshot): 'found' | 'missing' | 'unknown' {
  if (isInstallerFound === null) return 'unknown'
  return isInstallerFound ? 'found' : 'missing'
}

/** The reason why the effect of a change on a virtual cluster is unknown. */
export type UnknownReason =
  // The repository is not fully evaluated before the change.
  | 'old-state'
  // The repository is not fully evaluated after the change.
  | 'new-state'
  // The text of an encrypted value changes.
  | 'encrypted'
  // The cluster refers to a different set of values that we cannot read, such as another Secret.
  | 'references'
  // Something that we could not evaluate changes: a variable of its script, or a gap in its file.
  | 'inputs'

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
  /** Its Namespace is removed from Git, and nothing stops Flux or Argo CD from deleting it. */
  readonly losesNamespace?: boolean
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
): readonly ClusterChange[] {
  if (!after) return [reportRemovedCluster(before, uncertainty)]
  const oldState = getInstallerState(before)
  const newState = getInstallerState(after)
  if (oldState === 'found' && newState === 'missing') return [reportRemovedCluster(before, uncertainty)]
  if (oldState === 'missing' && newState === 'found') return [reportAddedCluster(after, uncertainty)]

  // If only one snapshot is fully evaluated, comparing the two would show changes that nobody made. So we
  // ignore the incomplete snapshot, and say that a gap may hide the cluster there. The user then sees a
  // change with an unknown effect, and not a real removal or addition.
  if (oldState !== 'unknown' && newState === 'unknown')
    return [reportRemovedCluster(before, { mayBeHiddenAfter: true })]
  if (oldState === 'unknown' && newState !== 'unknown')
    return [reportAddedCluster(after, { mayBeHiddenBefore: true })]

  // With another name, namespace or host cluster, the tool installs a different release.
  const identityChanges = compareIdentities(before.identity, after.identity)
  if (identityChanges.length > 0) {
    const removal = reportRemovedCluster(before, { mayBeHiddenAfter: false })
    const addition = reportAddedCluster(after, { mayBeHiddenBefore: false })
    // If the snapshots are not fully evaluated, the differences may come from gaps, and are not listed.
    const areBothIncomplete = oldState === 'unknown' && newState === 'unknown'
    const certainIdentityChanges = areBothIncomplete ? [] : identityChanges
    return [{ ...removal, identityChanges: certainIdentityChanges }, addition]
  }

  const update = reportUpdate(before, after, uncertainty, predictOwnerLoss)
  return update ? [update] : []
}

/** Reports a cluster without a snapshot before the change. It is added, unless a gap hid it. */
export function reportAddedCluster(
  cluster: ClusterSnapshot,
  { mayBeHiddenBefore }: Pick<GapUncertainty, 'mayBeHiddenBefore'>,
): ClusterChange {
  const addition: ClusterChange = { ...createEmptyChange(cluster), after: cluster }
  if (getInstallerState(cluster) === 'unknown') return { ...addition, unknownReasons: ['new-state'] }
  return { ...addition, unknownReasons: mayBeHiddenBefore ? ['old-state'] : [] }
}

/** Reports a cluster without a snapshot after the change. It is removed, unless a gap hides it. */
function reportRemovedCluster(
  cluster: ClusterSnapshot,
  { mayBeHiddenAfter }: Pick<GapUncertainty, 'mayBeHiddenAfter'>,
): ClusterChange {
  const removal: ClusterChange = { ...createEmptyChange(cluster), before: cluster }
  if (getInstallerState(cluster) === 'unknown') return { ...removal, unknownReasons: ['old-state'] }
  return { ...removal, unknownReasons: mayBeHiddenAfter ? ['new-state'] : [] }
}

function createEmptyChange(cluster: ClusterSnapshot): ClusterChange {
  return {
    before: null,
    after: null,
    changedEncryptedNames: [],
    identityChanges: [],
    unknownReasons: [],
    installerReport: emptyInstallerReport,
    latestSnapshot: cluster,
  }
}

/** Compares two snapshots of the same release. Returns null if nothing changes. */
function reportUpdate(
  before: ClusterSnapshot,
  after: ClusterSnapshot,
  { hasChangedGapInFile }: GapUncertainty,
  predictOwnerLoss: InstallerComparison['predictOwnerLoss'],
): ClusterChange | null {
  const hasSameSettings = before.version === after.version && isSameJson(before.values, after.values)
  const changedEncryptedNames = listChangedEncryptedNames(before, after)

  const unknownReasons: UnknownReason[] = []
  if (changedEncryptedNames.length > 0) unknownReasons.push('encrypted')
  if (!areSetsEqual(before.unreadableValueNames, after.unreadableValueNames))
    unknownReasons.push('references')
  // The file has changed in a part that we cannot evaluate, although the evaluated settings are the same.
  const hasChangeOnlyInGap = hasSameSettings && hasChangedGapInFile
  if (hasChangeOnlyInGap || !haveSameUnevaluatedInputs(before, after)) unknownReasons.push('inputs')

  const losesNamespace = isNamespacePruned(before, after)
  const installerReport = compareInstallersInRepository(before, after, predictOwnerLoss)
  const isUnchanged =
    hasSameSettings && unknownReasons.length === 0 && !losesNamespace && installerReport.changes.length === 0
  if (isUnchanged) return null

  if (getInstallerState(after) === 'unknown') unknownReasons.push('new-state')
  return {
    latestSnapshot: after,
    before,
    after,
    changedEncryptedNames,
    identityChanges: [],
    installerReport,
    losesNamespace,
    unknownReasons,
  }
}

/** Lists the names of the encrypted values that both snapshots have, but with different texts. */
function listChangedEncryptedNames(before: ClusterSnapshot, after: ClusterSnapshot): readonly string[] {
  const names: string[] = []
  for (const [name, newText] of after.encryptedTexts) {
    const oldText = before.encryptedTexts.get(name)
    if (oldText !== undefined && oldText !== newText) names.push(name)
  }
  return names
}

/**
 * Checks whether the inputs that we could not evaluate, such as a script's variables, have the same text in
 * both snapshots.
 */
function haveSameUnevaluatedInputs(before: ClusterSnapshot, after: ClusterSnapshot): boolean {
  // A change of an evaluated file already shows in the values, so such files are left out here.
  const evaluatedFilePaths = new Set([...before.evaluatedFilePaths, ...after.evaluatedFilePaths])
  // Each input has the source text of a script or module, which is empty if everything was evaluated. It also
  // has the paths and texts of the files to which that source text may refer.
  const listUnevaluatedTexts = ({ unevaluatedInputs }: ClusterSnapshot) =>
    unevaluatedInputs
      .map(({ fingerprint: sourceText, mentionedFiles }) => ({
        sourceText,
        unevaluatedFiles: mentionedFiles.filter(([filePath]) => !evaluatedFilePaths.has(filePath)),
      }))
      .filter(({ sourceText }) => sourceText !== '')
  return isSameJson(listUnevaluatedTexts(before), listUnevaluatedTexts(after))
}

/**
 * Checks whether the cluster's Namespace is removed from Git, and Flux or Argo CD will therefore delete it.
 */
function isNamespacePruned(before: ClusterSnapshot, after: ClusterSnapshot): boolean {
  if (getInstallerState(before) === 'missing') return false
  // `isNamespacePrunable` is undefined if Git does not have the Namespace.
  const isRemovedFromGit = after.isNamespacePrunable === undefined
  return before.isNamespacePrunable === true && isRemovedFromGit
}

function areSetsEqual(first: ReadonlySet<string>, second: ReadonlySet<string>): boolean {
  return first.size === second.size && [...first].every((name) => second.has(name))
}
