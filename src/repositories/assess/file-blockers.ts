import type { ImportedRelease } from '../../import/index.ts'
import { t } from '../../i18n/index.ts'
import { describeInstallerChange, type InstallerChange } from '../fields/installer-report.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { TracedClusterWithFiles } from '../import/imported-cluster.ts'
import type { Blocker } from './plan-blockers.ts'

// A "blocker" is something that must be resolved before the next upgrade of a virtual cluster. This file
// describes the blockers that come from the cluster's files: its chart version, its sources of values, and
// the fields of its installer.

/**
 * Explains why no upgrade can be planned. There are three possible reasons: the values are too old, this
 * program lacks the chart of the stated version, or the files state no version.
 * @param versionScript a script that names the cluster's values file, and may have the chart version
 */
export function createNoUpgradePlanBlocker(
  importedRelease: ImportedRelease,
  versionScript: NamedFile | undefined,
  tracedCluster: TracedClusterWithFiles | null,
): Blocker {
  // The import converts values from before chart 0.20, and then records their distribution, such as k3s.
  const hasLegacyValues = importedRelease.convertedFromDistro !== null
  if (hasLegacyValues) return createLegacyValuesBlocker()
  const statedVersion =
    importedRelease.exactChartVersion ??
    importedRelease.unsupportedMinor ??
    importedRelease.missingChartVersion ??
    null
  if (statedVersion !== null) return createUnsupportedVersionBlocker(statedVersion)
  return createMissingVersionBlocker(versionScript, tracedCluster)
}

function createLegacyValuesBlocker(): Blocker {
  return {
    title: t`Values before 0.20`,
    text: t`These values have the format before 0.20. Open the file to convert them.`,
    needsDecision: true,
  }
}

export function createUnsupportedVersionBlocker(version: string): Blocker {
  return { title: t`Unknown version`, text: t`Chart ${version} is not known here.`, needsDecision: true }
}

function createMissingVersionBlocker(
  versionScript: NamedFile | undefined,
  cluster: TracedClusterWithFiles | null,
): Blocker {
  return {
    title: t`Version unknown`,
    text: explainMissingVersion(versionScript, cluster),
    needsDecision: true,
  }
}

function explainMissingVersion(
  versionScript: NamedFile | undefined,
  cluster: TracedClusterWithFiles | null,
): string {
  const computingFileName =
    cluster?.computedVersionLocation && cluster.getFile(cluster.computedVersionLocation.file).name
  if (computingFileName)
    return t`The chart version is computed in ${computingFileName}, which is not evaluated, so the next step is unknown.`
  if (versionScript)
    return t`The chart version may be in ${versionScript.name}. Without it, the next step is unknown.`
  return t`The file does not contain the chart version, so the next step is unknown.`
}

/**
 * Returns a blocker if a field of the installer makes the next upgrade dangerous, or if its effect is
 * unknown.
 */
export function createInstallerBlockers(change: InstallerChange): readonly Blocker[] {
  if (!change.effect && !change.isUnknown) return []
  return [{ title: change.field, text: describeInstallerChange(change), needsDecision: true }]
}

/**
 * Returns a blocker for each source of values that the file refers to, but that we cannot read. Any setting
 * may be in such a source.
 */
export function listMissingValuesBlockers({ notes }: ImportedRelease): readonly Blocker[] {
  return notes
    .filter(({ mayHideAnySetting }) => mayHideAnySetting)
    .map(({ message }) => ({
      title: t`Values elsewhere`,
      text: message,
      needsDecision: true,
      hasUnreadableValues: true,
    }))
}
