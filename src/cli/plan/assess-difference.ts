import {
  type ChangedValueRow,
  type ChangeEffect,
  assessChange,
  buildChangeHeadline,
  prependUpgradeTitles,
  describeRejectedOldValues,
  releaseReplacedEffect,
  buildChangeRows,
  describeUncheckedVersions,
  mayEffectsBeIncomplete,
} from '../../core/cluster/changes/index.ts'
import {
  addInstallerEffects,
  type ClusterDifference,
  findInstallerHeadline,
  mergePreservedValues,
  listInstallerFieldEffects,
  listPruningEffects,
  describeReplacement,
  type UnknownReason,
} from '../../repositories/index.ts'
import { describeRemoval } from './removal-title.ts'
import { renderChange, type RenderedChange, renderSingleRelease } from './render-change.ts'
import { formatIdentityChange, adviseKeepingIdentity } from './replacement.ts'
import { formatWarning } from './report.ts'
import type { AffectedCluster } from './repositories-report.ts'
import { describeMissingPackages } from './missing-packages.ts'

// Works out what the change of a repository does to one of its virtual clusters, which may be replaced,
// added, removed or changed.
//
// A `ClusterDifference` has a snapshot of the virtual cluster `before` and `after` the change. One of them is
// null if the cluster is added or removed. `latestSnapshot` is `after`, or `before` for a removed cluster.
//
// A change has two kinds of effects. "Release effects" follow from the rendered objects, such as a restart.
// "Installer effects" follow from the changed fields of the installer, such as `spec.upgrade.force` in a
// HelmRelease. `installerReport` lists those fields.

const titlesByUnknownReason: Readonly<Record<UnknownReason, string>> = {
  'old-state': 'Unknown: the old state cannot be evaluated completely',
  'new-state': 'Unknown: the new state cannot be evaluated completely',
  encrypted: 'The effect cannot be determined, because encrypted text changes',
  // An input is, for example, a variable of the script that installs the cluster.
  inputs: 'Unknown: an input that is not evaluated changes, or its key in a loop',
  patches: 'Unknown: a patch may change its name, namespace, chart or all values',
  references: 'Unknown: it refers to other values that cannot be read',
  unlisted: 'Unknown: its release is no longer listed, and may be uninstalled',
  wrapper: 'Unknown: the objects of its wrapper chart may change',
}

/** The fields of a release's identity that name its HelmRelease or Application. */
const installerObjectFields: ReadonlySet<string> = new Set(['objectName', 'objectNamespace'])

/** `fallbackChartVersion` is assumed if the files have no chart version. */
export async function assessClusterDifference(
  difference: ClusterDifference,
  fallbackChartVersion: string | undefined,
): Promise<AffectedCluster> {
  const { before, after, identityChanges } = difference
  // Another name or namespace makes it another release.
  if (identityChanges.length > 0) return assessReplacement(difference, fallbackChartVersion)
  const existsInBothStates = before && after
  if (!existsInBothStates) return assessAdditionOrRemoval(difference)

  // An installer may merge the new values over the old ones, as Flux does with `preserveValues`.
  const values = mergePreservedValues(
    { ...before, values: before.importedRelease.values },
    { ...after, values: after.importedRelease.values },
  )
  const renderedChange = await renderChange(
    before.importedRelease,
    { ...after.importedRelease, values },
    fallbackChartVersion,
  )
  return renderedChange ? assessUpdate(difference, renderedChange) : assessUpdateWithUnknownChart(difference)
}

async function assessReplacement(
  difference: ClusterDifference,
  fallbackChartVersion: string | undefined,
): Promise<AffectedCluster> {
  const { latestSnapshot, identityChanges } = difference
  const renderedRelease = await renderSingleRelease(latestSnapshot.importedRelease, fallbackChartVersion)
  // To Flux and Argo CD, a renamed HelmRelease or Application is one removed object and one new object. They
  // usually uninstall the release of a removed object, but a setting can tell them to keep it.
  const isObjectRenamed = identityChanges.some(({ field }) => installerObjectFields.has(field))
  const doesInstallerKeepRemovedRelease = difference.removal?.kind === 'kept'
  const isOldReleaseKept = isObjectRenamed && doesInstallerKeepRemovedRelease
  const consequences = isOldReleaseKept
    ? [`${describeRemoval(difference)}.`]
    : describeReplacement(latestSnapshot.identity.tool, identityChanges, renderedRelease)
  return {
    ...createEmptyAssessment(difference),
    change: 'removed',
    effects: [releaseReplacedEffect],
    notes: [
      ...identityChanges.map(formatIdentityChange),
      ...consequences,
      `${adviseKeepingIdentity(identityChanges)} to avoid this.`,
    ],
    title: 'Removed: replaced by a new installation',
  }
}

function assessAdditionOrRemoval(difference: ClusterDifference): AffectedCluster {
  const assessment = createEmptyAssessment(difference)
  const [unknownTitle] = listUnknownTitles(difference)
  if (unknownTitle) return { ...assessment, change: 'unknown', title: unknownTitle }
  if (!difference.after) return { ...assessment, change: 'removed', title: describeRemoval(difference) }
  const title = difference.latestSnapshot.isInstallerFound
    ? 'New virtual cluster'
    : 'New, but we did not find what installs it'
  return { ...assessment, change: 'added', title }
}

/** Without the chart, only the fields of the installer can be compared. */
function assessUpdateWithUnknownChart(difference: ClusterDifference): AffectedCluster {
  // The release effects are unknown, so they may be harmful.
  const mayReleaseBeHarmed = true
  const installerTitle = findInstallerHeadline(difference.installerReport, mayReleaseBeHarmed)
  return {
    ...createEmptyAssessment(difference),
    change: getUpdateKind(difference),
    mayHaveUnknownEffects: true,
    uncheckedVersionNotes: describeMissingPackages(
      [difference.before, difference.after].flatMap((side) => side?.importedRelease ?? []),
    ),
    effects: [
      ...listPruningEffects(difference.lostFoundations),
      ...listInstallerFieldEffects(difference.installerReport),
    ],
    title: installerTitle ?? 'Unknown: its chart version is not known here',
  }
}

/** A changed field of the installer can uninstall the release, although its files are still there. */
function getUpdateKind({ installerReport }: ClusterDifference): 'removed' | 'changed' {
  const installerEffects = listInstallerFieldEffects(installerReport)
  return installerEffects.some(({ name }) => name === 'release-uninstalled') ? 'removed' : 'changed'
}

/** Compares the installer's fields and the rendered objects of a release that keeps its identity. */
function assessUpdate(
  difference: ClusterDifference,
  { oldRendering, newRendering, errors, warnings }: RenderedChange,
): AffectedCluster {
  const releaseEffects = assessChange({
    runningRelease: oldRendering,
    newRelease: newRendering,
    route: 'direct',
    addedErrors: errors,
    pruningEffects: listPruningEffects(difference.lostFoundations),
  })
  const rows = buildChangeRows(oldRendering, newRendering, releaseEffects)
  const allEffects = addInstallerEffects(releaseEffects, difference.installerReport)

  // If something is unknown, the title says so, unless a harmful effect is certain anyway.
  const unknownTitles = listUnknownTitles(difference)
  const oldValuesNote = describeRejectedOldValues(oldRendering)
  const oldValuesTitle = oldValuesNote === null ? undefined : 'Unknown: the old values are not what runs'
  const unknownTitle = hasHarmfulEffect(allEffects) ? undefined : (unknownTitles[0] ?? oldValuesTitle)
  const title = unknownTitle ?? chooseTitleOfKnownEffects(difference, releaseEffects, rows)

  const notes = unknownTitles.filter((otherTitle) => otherTitle !== title)
  if (oldValuesNote !== null) notes.push(oldValuesNote)
  // `isInstallerFound` is null if we cannot tell, which needs no note.
  if (difference.latestSnapshot.isInstallerFound === false)
    notes.push('We did not find what installs it. The effects apply if it runs.')
  if (releaseEffects.some(({ name }) => name === 'value-invalid'))
    notes.push(...errors.map(({ message }) => message))
  notes.push(...warnings.map(formatWarning))

  return {
    ...createEmptyAssessment(difference),
    change: getUpdateKind(difference),
    ...(mayEffectsBeIncomplete(oldRendering, newRendering) && { mayHaveUnknownEffects: true }),
    uncheckedVersionNotes: describeUncheckedVersions(oldRendering, newRendering),
    effects: allEffects,
    changedValues: rows,
    notes,
    title: prependUpgradeTitles(title, releaseEffects, 'direct'),
  }
}

function chooseTitleOfKnownEffects(
  difference: ClusterDifference,
  releaseEffects: readonly ChangeEffect[],
  rows: readonly ChangedValueRow[],
): string {
  // If the release is harmed, a harmless change of the installer gets no title, which would hide the harm.
  const installerTitle = findInstallerHeadline(difference.installerReport, hasHarmfulEffect(releaseEffects))
  return installerTitle ?? buildChangeHeadline(rows, releaseEffects).title
}

function hasHarmfulEffect(effects: readonly ChangeEffect[]): boolean {
  return effects.some(({ severity }) => severity === 'error')
}

function createEmptyAssessment(difference: ClusterDifference): Omit<AffectedCluster, 'change' | 'title'> {
  const isUnknown =
    difference.unknownReasons.length > 0 ||
    difference.installerReport.changes.some((change) => change.isUnknown)
  return { ...difference, mayHaveUnknownEffects: isUnknown, effects: [], changedValues: [], notes: [] }
}

function listUnknownTitles(difference: ClusterDifference): readonly string[] {
  return difference.unknownReasons.map((reason) => titlesByUnknownReason[reason])
}
