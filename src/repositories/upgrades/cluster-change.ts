import { describeHeaderVersion } from '../../core/exchange/import/index.ts'
import { escapeMarkdownText } from '../../core/operate/runbook/runbook.ts'
import { t } from '../../i18n/index.ts'
import {
  restoreByteOrderMark,
  describeChangedBystanders,
  listManualInstructions,
} from '../edit/describe-edits.ts'
import { findVersionLine } from '../edit/line-edits.ts'
import {
  mergeKeepingWrittenDefaults,
  type DesiredClusterState,
  computeEditedFiles,
  type EditedFilesResult,
} from '../edit/write-back.ts'
import { type ChangedFile, formatChangeMarkdown } from './markdown.ts'
import type { NextUpgrade } from './next-step.ts'
import { formatFileLine } from '../evaluate/index.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import type { NamedFile } from './identify.ts'
import type { AssessedCluster } from './assess-clusters.ts'

// Writes the next upgrade step of the virtual clusters in the upgrade table to the user's files, and
// describes it for a pull request.

/** A virtual cluster with a next step. */
export type UpgradableCluster = AssessedCluster & { readonly nextUpgrade: NextUpgrade }

export const isUpgradable = (cluster: AssessedCluster): cluster is UpgradableCluster =>
  cluster.nextUpgrade !== null

/** Identifies the line with the version of a cluster. Returns null if no other cluster can share it. */
function getVersionLineKey({ tracedCluster }: AssessedCluster): string | null {
  const place = tracedCluster && findVersionLine(tracedCluster)
  return place ? formatFileLine(place) : null
}

/** Maps each cluster that shares its version line with others to the whole group, itself included. */
export function groupBySharedVersion(
  clusters: readonly AssessedCluster[],
): ReadonlyMap<AssessedCluster, readonly AssessedCluster[]> {
  const groups = [...groupItems(clusters, (cluster) => getVersionLineKey(cluster) ?? '')].filter(
    ([key, group]) => key !== '' && group.length > 1,
  )
  return new Map(groups.flatMap(([, group]) => group.map((cluster) => [cluster, group] as const)))
}

/**
 * Checks whether we did not find what installs a cluster, and its next step needs another version than an
 * installed cluster that shares its version line. Writing both steps would block both, so this one gives way.
 */
const conflictsWithInstalled = (
  cluster: UpgradableCluster,
  clusters: readonly UpgradableCluster[],
): boolean =>
  cluster.isInstallerFound === false &&
  getVersionLineKey(cluster) !== null &&
  clusters.some(
    (other) =>
      other.isInstallerFound !== false &&
      other.nextUpgrade.version !== cluster.nextUpgrade.version &&
      getVersionLineKey(other) === getVersionLineKey(cluster),
  )

const toDesiredState = ({
  uniqueLabel,
  importedRelease,
  nextUpgrade,
}: UpgradableCluster): DesiredClusterState => ({
  label: uniqueLabel,
  values: mergeKeepingWrittenDefaults(importedRelease.values, {
    overrides: nextUpgrade.values,
    catalog: nextUpgrade.to.catalog,
  }),
  version: nextUpgrade.version,
})

/**
 * Writes a virtual cluster's next step into the user's files. Clusters that share its version line take their
 * steps with it.
 */
export function writeNextUpgrade(
  files: readonly NamedFile[],
  clusters: readonly AssessedCluster[],
  cluster: UpgradableCluster,
): Promise<EditedFilesResult> {
  const key = getVersionLineKey(cluster)
  const group =
    key === null
      ? [cluster]
      : clusters.filter(isUpgradable).filter((other) => getVersionLineKey(other) === key)
  const members = group.filter(
    (member) => member.uniqueLabel === cluster.uniqueLabel || !conflictsWithInstalled(member, group),
  )
  return computeEditedFiles(files, members.map(toDesiredState))
}

/** Formats the next step of a virtual cluster as Markdown for a pull request. */
export function formatUpgradeMarkdown(
  { name, nextUpgrade, blockers, importedRelease, versionFromComment, installerReport }: UpgradableCluster,
  { changedFiles, blockedClusterEdits, otherChangedReleases }: EditedFilesResult,
): string {
  const { from, to, plan } = nextUpgrade
  // A blocker `isElsewhere` if it is about values that we cannot read.
  const missing = blockers.filter(({ hasUnreadableValues }) => hasUnreadableValues).map(({ text }) => text)
  const files = changedFiles.map((file) => ({
    ...file,
    hasValuesFromSecret: importedRelease.hasValuesFromSecret || undefined,
  }))
  const notes =
    importedRelease.hasValuesFromSecret && changedFiles.length === 0
      ? [t`The changed lines are left out, because some values come from a Secret.`]
      : blockedClusterEdits.flatMap(listManualInstructions).map((text) => escapeMarkdownText(text))
  const header = versionFromComment ? [describeHeaderVersion(versionFromComment)] : []
  return formatChangeMarkdown(
    { name, from, to, effects: plan.effects, plan, missing, installer: installerReport },
    files,
    [
      ...header,
      ...notes,
      ...(otherChangedReleases.length > 0
        ? [escapeMarkdownText(describeChangedBystanders(otherChangedReleases))]
        : []),
    ],
  )
}

/**
 * Writes all steps that need no decision. Returns the changed files, and the labels of the clusters that are
 * left out. A version that several clusters share is changed only if all of them are ready for it.
 */
export async function writeReadyUpgrades(
  files: readonly NamedFile[],
  clusters: readonly AssessedCluster[],
): Promise<{ readonly files: readonly ChangedFile[]; readonly leftOut: readonly string[] }> {
  const candidates = clusters.filter(isUpgradable).filter(({ needsDecision }) => !needsDecision)
  const readyClusters = candidates.filter((cluster) => !conflictsWithInstalled(cluster, candidates))
  const { changedFiles, blockedClusterEdits } = await computeEditedFiles(
    files,
    readyClusters.map(toDesiredState),
  )
  const writtenLabels = new Set(readyClusters.map(({ uniqueLabel }) => uniqueLabel))
  for (const { cluster } of blockedClusterEdits) writtenLabels.delete(cluster.uniqueLabel)
  const leftOut = clusters.filter(
    ({ upgradeState, uniqueLabel }) => upgradeState !== 'latest' && !writtenLabels.has(uniqueLabel),
  )
  return {
    files: changedFiles.map((file) => restoreByteOrderMark(file, files)),
    leftOut: leftOut.map(({ uniqueLabel }) => uniqueLabel),
  }
}
