import { describeVersionFromHeader } from '../../core/exchange/import/index.ts'
import { escapeMarkdownText } from '../../core/operate/runbook/runbook.ts'
import { t } from '../../i18n/index.ts'
import {
  restoreByteOrderMark,
  describeOtherChangedReleases,
  listManualInstructions,
} from '../edit/describe-edits.ts'
import { findVersionLine } from '../edit/line-edits.ts'
import {
  updateFileValuesToOverrides,
  type DesiredClusterState,
  computeEditedFiles,
  type EditedFilesResult,
} from '../edit/write-back.ts'
import { type ChangedFile, formatPullRequestComment } from './markdown.ts'
import type { NextUpgrade } from './next-step.ts'
import { formatFileLine } from '../evaluate/index.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import type { NamedFile } from './identify.ts'
import type { AssessedCluster } from './assess-clusters.ts'
import type { PlannedChange } from './describe-change.ts'

// Computes how the user's files change when virtual clusters get their next upgrade, and describes such an
// upgrade for a pull request.
//
// The "version line" of a cluster is the line of a file that sets its chart version. Clusters that share a
// version line must be upgraded together.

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
  const readyClusters = allClusters.filter(isUpgradable).filter(({ needsDecision }) => !needsDecision)
  const clustersToUpgrade = readyClusters.filter((cluster) => !losesVersionConflict(cluster, readyClusters))
  // An edit is blocked if it would also change a cluster that is not ready, as with a shared version line.
  const { changedFiles, blockedTasks } = await computeEditedFiles(
    openedFiles,
    clustersToUpgrade.map(toDesiredState),
  )

  const upgradedLabels = new Set(clustersToUpgrade.map(({ uniqueLabel }) => uniqueLabel))
  for (const { cluster } of blockedTasks) upgradedLabels.delete(cluster.uniqueLabel)
  const outdatedClusters = allClusters.filter(({ upgradeState }) => upgradeState !== 'latest')
  return {
    files: changedFiles.map((file) => restoreByteOrderMark(file, openedFiles)),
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
  // The pull request must not show values from a Secret. For a file with this mark, the Markdown has a note
  // instead of the changed lines.
  const secretMark = cluster.importedRelease.hasValuesFromSecret
    ? ({ hasValuesFromSecret: true } as const)
    : {}
  const changedFiles = editResult.changedFiles.map((file) => ({ ...file, ...secretMark }))
  return formatPullRequestComment(change, changedFiles, listMarkdownNotes(cluster, editResult))
}

/**
 * Lists the notes for the pull request. They say that the chart version comes only from a header comment,
 * which edits the user must make by hand, and which other releases the edits also change.
 */
function listMarkdownNotes(
  { importedRelease, versionFromComment }: UpgradableCluster,
  { changedFiles, blockedTasks, otherChangedReleases }: EditedFilesResult,
): readonly string[] {
  const notes: string[] = []
  if (versionFromComment) notes.push(describeVersionFromHeader(versionFromComment))
  // The instructions quote values, including those of other clusters with the same version line.
  const couldRevealSecret =
    importedRelease.hasValuesFromSecret ||
    blockedTasks.some(({ cluster }) => cluster.importedRelease.hasValuesFromSecret)
  if (couldRevealSecret) {
    const hasNoteForChangedFiles = importedRelease.hasValuesFromSecret && changedFiles.length > 0
    if (!hasNoteForChangedFiles)
      notes.push(t`The changed lines are left out, because some values come from a Secret.`)
  } else {
    const manualInstructions = blockedTasks.flatMap(listManualInstructions)
    notes.push(...manualInstructions.map((text) => escapeMarkdownText(text)))
  }
  if (otherChangedReleases.length > 0)
    notes.push(escapeMarkdownText(describeOtherChangedReleases(otherChangedReleases)))
  return notes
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
  if (!isUnused(cluster)) return false
  const versionLine = findVersionLineKey(cluster)
  if (versionLine === null) return false
  const clustersInUse = upgradingClusters.filter((other) => !isUnused(other))
  return clustersInUse.some(
    (other) =>
      other.nextUpgrade.version !== cluster.nextUpgrade.version && findVersionLineKey(other) === versionLine,
  )
}

/**
 * Checks whether it is certain that nothing installs a cluster. `isInstallerFound` is null if that is
 * unknown.
 */
function isUnused({ isInstallerFound }: AssessedCluster): boolean {
  return isInstallerFound === false
}

function toDesiredState({
  uniqueLabel,
  importedRelease,
  nextUpgrade,
}: UpgradableCluster): DesiredClusterState {
  // The upgrade's values omit settings that repeat a chart default. If the files have such a setting, it
  // stays.
  const valuesInFiles = importedRelease.values
  const values = updateFileValuesToOverrides(valuesInFiles, {
    overrides: nextUpgrade.values,
    catalog: nextUpgrade.to.catalog,
  })
  return { label: uniqueLabel, values, version: nextUpgrade.version }
}
