import { describeVersionFromHeader } from '../../import/index.ts'
import { t } from '../../i18n/index.ts'
import { restoreStoredText, describeOtherChangedReleases, listManualInstructions } from './describe-edits.ts'
import { findVersionLine } from './line-edits.ts'
import {
  computeNewFileValues,
  type DesiredClusterState,
  computeEditedFiles,
  type EditedFilesResult,
} from './write-back.ts'
import { type ChangedFile, formatPullRequestComment, hideValuesFromSecrets } from './report/markdown.ts'
import type { NextUpgrade } from '../assess/next-step.ts'
import { formatFileLine } from '../trace/index.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { AssessedCluster } from '../assess/assess-clusters.ts'
import { hasNoInstaller } from '../assess/running-blockers.ts'
import type { PlannedChange } from './report/describe-change.ts'
import { escapeMarkdownText } from '../../core/text/markdown.ts'

// Computes how the user's files change when virtual clusters get their next upgrade, and describes such an
// upgrade for a pull request.
//
// The "version line" of a cluster is the line of a file that sets its chart version. Clusters that share a
// version line must be upgraded together.
//
// The edits for one cluster form a "task". The `blockedTasks` are those whose edits could not be written to
// the files, so that the user must make them by hand.

/** A virtual cluster that has a next upgrade. */
export type UpgradableCluster = AssessedCluster & { readonly nextUpgrade: NextUpgrade }

export const isUpgradable = (cluster: AssessedCluster): cluster is UpgradableCluster =>
  cluster.nextUpgrade !== null

/**
 * Returns the files after the next upgrade of `chosenCluster`, and of the clusters that share its version
 * line.
 */
export function computeFilesForNextUpgrade(
  openedFiles: readonly NamedFile[],
  allClusters: readonly AssessedCluster[],
  chosenCluster: UpgradableCluster,
): Promise<EditedFilesResult> {
  const chosenVersionLine = findVersionLineKey(chosenCluster)
  const clustersOnLine =
    chosenVersionLine === null
      ? [chosenCluster]
      : allClusters
          .filter(isUpgradable)
          .filter((cluster) => findVersionLineKey(cluster) === chosenVersionLine)
  const clustersToUpgrade = clustersOnLine.filter((cluster) => {
    const isChosen = cluster.uniqueLabel === chosenCluster.uniqueLabel
    return isChosen || !losesVersionConflict(cluster, clustersOnLine)
  })
  return computeEditedFiles(openedFiles, clustersToUpgrade.map(toDesiredState))
}

/**
 * Returns the files that change with all upgrades that need no decision of the user, and the labels of the
 * outdated clusters that are left out.
 */
export async function computeFilesForReadyUpgrades(
  openedFiles: readonly NamedFile[],
  allClusters: readonly AssessedCluster[],
): Promise<{ readonly files: readonly ChangedFile[]; readonly leftOut: readonly string[] }> {
  const candidates = allClusters.filter(isUpgradable).filter(({ needsDecision }) => !needsDecision)
  const clustersToUpgrade = candidates.filter((cluster) => !losesVersionConflict(cluster, candidates))
  // A task is blocked if, for example, its version line is shared with a cluster that is not upgraded.
  const { changedFiles, blockedTasks } = await computeEditedFiles(
    openedFiles,
    clustersToUpgrade.map(toDesiredState),
  )

  const upgradedLabels = new Set(clustersToUpgrade.map(({ uniqueLabel }) => uniqueLabel))
  for (const { cluster } of blockedTasks) upgradedLabels.delete(cluster.uniqueLabel)
  const outdatedClusters = allClusters.filter(({ upgradeState }) => upgradeState !== 'latest')
  return {
    files: changedFiles.map((file) => restoreStoredText(file, openedFiles)),
    leftOut: outdatedClusters
      .map(({ uniqueLabel }) => uniqueLabel)
      .filter((label) => !upgradedLabels.has(label)),
  }
}

/**
 * Maps each cluster that shares its version line with others to all clusters on that line, itself included.
 */
export function groupBySharedVersion(
  allClusters: readonly AssessedCluster[],
): ReadonlyMap<AssessedCluster, readonly AssessedCluster[]> {
  const noVersionLine = ''
  const clustersByLine = groupItems(allClusters, (cluster) => findVersionLineKey(cluster) ?? noVersionLine)
  const groupsByCluster = new Map<AssessedCluster, readonly AssessedCluster[]>()
  for (const [versionLine, clustersOnLine] of clustersByLine) {
    const isShared = versionLine !== noVersionLine && clustersOnLine.length > 1
    if (!isShared) continue
    for (const cluster of clustersOnLine) groupsByCluster.set(cluster, clustersOnLine)
  }
  return groupsByCluster
}

/** Formats the next upgrade of a virtual cluster as Markdown for a pull request. */
export function formatUpgradeMarkdown(cluster: UpgradableCluster, editResult: EditedFilesResult): string {
  const { from, to, plan } = cluster.nextUpgrade
  const blockersWithUnreadableValues = cluster.blockers.filter(
    ({ hasUnreadableValues }) => hasUnreadableValues,
  )
  const change: PlannedChange = {
    name: cluster.name,
    from,
    to,
    effects: plan.effects,
    plan,
    unreadableValuesNotes: blockersWithUnreadableValues.map(({ text }) => text),
    installerReport: cluster.installerReport,
  }
  // The pull request must not show values from a Secret. If a file has `hasValuesFromSecret`, the Markdown
  // leaves out all changed lines, and adds a note that says so.
  const { hasValuesFromSecret } = cluster.importedRelease
  const changedFiles = editResult.changedFiles.map((file): ChangedFile =>
    hasValuesFromSecret ? { ...file, hasValuesFromSecret } : file,
  )
  const markdown = formatPullRequestComment(change, changedFiles, listMarkdownNotes(cluster, editResult))
  return hideValuesFromSecrets(markdown, [cluster.importedRelease])
}

/**
 * Lists the notes for the pull request. They say that the chart version comes only from a header comment,
 * which edits the user must make by hand, and which other releases the edits also change.
 */
function listMarkdownNotes(cluster: UpgradableCluster, editResult: EditedFilesResult): readonly string[] {
  const { versionFromHeader } = cluster
  const { otherChangedReleases } = editResult
  const notes: string[] = []
  if (versionFromHeader) notes.push(describeVersionFromHeader(versionFromHeader))
  notes.push(...listNotesOnManualEdits(cluster, editResult))
  if (otherChangedReleases.length > 0)
    notes.push(escapeMarkdownText(describeOtherChangedReleases(otherChangedReleases)))
  return notes
}

/**
 * Lists the instructions for the edits that the user must make by hand. The instructions quote the lines to
 * change, so they are left out if those lines could have values from a Secret.
 */
function listNotesOnManualEdits(
  { importedRelease }: UpgradableCluster,
  { changedFiles, blockedTasks }: EditedFilesResult,
): readonly string[] {
  // The tasks may also belong to other clusters with the same version line.
  const couldRevealSecret =
    importedRelease.hasValuesFromSecret ||
    blockedTasks.some(({ cluster }) => cluster.importedRelease.hasValuesFromSecret)
  if (!couldRevealSecret)
    return blockedTasks.flatMap(listManualInstructions).map((text) => escapeMarkdownText(text))

  // If the Markdown hides the changed files because of a Secret, it has the following note already.
  const areChangedFilesHidden = importedRelease.hasValuesFromSecret && changedFiles.length > 0
  if (areChangedFilesHidden) return []
  return [t`The changed lines are left out, because some values come from a Secret.`]
}

/**
 * Returns the file and line with the chart version of a cluster, such as `base/release.yaml:12`. Returns null
 * if we know no such line.
 */
function findVersionLineKey({ tracedCluster }: AssessedCluster): string | null {
  const location = tracedCluster && findVersionLine(tracedCluster)
  return location ? formatFileLine(location) : null
}

/**
 * Checks whether a cluster must skip its upgrade in favour of another cluster. Two clusters conflict if they
 * share a version line, but need different versions. If one of them is unused, such as an overlay that no
 * installer applies, the unused one loses.
 */
function losesVersionConflict(
  cluster: UpgradableCluster,
  upgradingClusters: readonly UpgradableCluster[],
): boolean {
  if (!hasNoInstaller(cluster)) return false
  const versionLine = findVersionLineKey(cluster)
  if (versionLine === null) return false
  const clustersInUse = upgradingClusters.filter((other) => !hasNoInstaller(other))
  return clustersInUse.some(
    (other) =>
      other.nextUpgrade.version !== cluster.nextUpgrade.version && findVersionLineKey(other) === versionLine,
  )
}

function toDesiredState({
  uniqueLabel,
  importedRelease,
  nextUpgrade,
}: UpgradableCluster): DesiredClusterState {
  // The upgrade's values omit settings that repeat a chart default. If the files have such a setting, the new
  // values of the files keep it, so that its line is not deleted.
  const valuesInFiles = importedRelease.values
  const values = computeNewFileValues(valuesInFiles, {
    overrides: nextUpgrade.values,
    catalog: nextUpgrade.to.catalog,
  })
  return { label: uniqueLabel, values, version: nextUpgrade.version }
}
