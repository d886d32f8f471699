import { t } from '../../i18n/index.ts'
import { chartMinorsNewestStableFirst } from '../../core/chart/catalog/catalog.ts'
import {
  adviseVersion,
  type SupportContext,
  isOnlyForNewClusters,
  type SupportStatus,
} from '../../core/chart/facts/support.ts'
import { isPlaceholder } from '../../core/text/values/placeholders.ts'
import { countFileOutcomes } from './file-outcomes.ts'
import type { ClustersAssessment, AssessedCluster } from './assess-clusters.ts'
import type { NamedFile } from './identify.ts'
import type { TracedClusterWithFiles } from './imported-cluster.ts'
import { isEmptyLoopNote } from './installer-files.ts'

// Words the cells and notes of the upgrade table, which lists the virtual clusters of a repository on the
// page and in the terminal.

/** Says in a few words how long a version gets fixes. `formatDate` receives a date such as `2026-12-22`. */
export function formatSupportStatus(
  { state, until }: SupportStatus,
  formatDate: (date: string) => string,
): string {
  if (state === 'supported') return t`supported`
  if (state === 'ending') return t`ends ${formatDate(until)}`
  return state === 'security' ? t`critical fixes until ${formatDate(until)}` : t`ended ${formatDate(until)}`
}

/** Explains why upgrades end before the newest version, or returns null if they do not. */
export function describeUpgradeLimit(supportContext: SupportContext): string | null {
  const isNewCluster = false
  const { minor } = adviseVersion(supportContext, { isNewCluster })
  const newest = chartMinorsNewestStableFirst[0]
  return newest !== undefined && newest !== minor && isOnlyForNewClusters(newest)
    ? t`Upgrades end at ${minor}, because vCluster ${newest} is recommended for new virtual clusters only.`
    : null
}

/** Describes the next step in a few words: what to do, and how. */
export function formatNextStep({
  nextUpgrade,
  upgradeState,
}: AssessedCluster): readonly [what: string, how: string] {
  if (!nextUpgrade) return [upgradeState === 'latest' ? t`No upgrade yet` : t`Not known`, '']
  const { kind, version, fixCount, laterUpgradeCount } = nextUpgrade
  if (kind === 'convert') return [t`Convert to k8s`, t`on ${version}`]
  const details: string[] = []
  if (kind === 'patch') details.push(t`patch release`)
  if (fixCount !== 0) details.push(fixCount === 1 ? t`with 1 fix` : t`with ${fixCount} fixes`)
  if (laterUpgradeCount !== 0) details.push(t`then ${laterUpgradeCount} more`)
  return [version, details.join(', ')]
}

/**
 * Says how many files about vCluster were checked or not checked, and for how many we did not find what
 * installs them. Returns null if there are no such files.
 */
export function formatFileCounts({ fileOutcomes }: Pick<ClustersAssessment, 'fileOutcomes'>): string | null {
  if (fileOutcomes.length === 0) return null
  const { cluster, alone, unchecked, uninstalled } = countFileOutcomes(fileOutcomes)
  return [
    t`Files about vCluster: ${cluster + alone + uninstalled} checked, ${unchecked} not checked.`,
    ...(uninstalled > 0 ? [t`We did not find what installs ${uninstalled} of them.`] : []),
    ...(alone > 0 ? [t`Checked without the files around them: ${alone}.`] : []),
  ].join(' ')
}

/**
 * Warns that a virtual cluster may not run, or not under this name. Returns null if the repository installs
 * it as it is listed.
 */
export function describeUncertainInstallation({
  isInstallerFound,
  tracedCluster,
  importedRelease,
  file,
}: AssessedCluster): string | null {
  if (isInstallerFound === false)
    return importedRelease.notes.find(isEmptyLoopNote)?.message ?? t`We did not find what installs it.`
  // Without a traced form, the generators of an ApplicationSet were not evaluated.
  if (
    tracedCluster === null &&
    importedRelease.kind === 'argo-cd' &&
    importedRelease.title.includes('ApplicationSet')
  )
    return t`It is the template of an ApplicationSet, and may stand for several virtual clusters.`
  if (isInstallerFound === null)
    return t`It is unknown whether the repository installs it, and with which changes.`
  return tracedCluster
    ? describeUncertainTracedName(tracedCluster)
    : describeUncertainImportedName(importedRelease, file)
}

function describeUncertainTracedName({ name, getFile }: TracedClusterWithFiles): string | null {
  const { file: filePath } = name.location
  if (/(?:^|\/)Chart\.yaml$/.test(filePath))
    return t`It is called after its chart, because the name of the release is not known.`
  return isPlaceholder(name.value) ? describeComputedName(getFile(filePath)) : null
}

/** Matches a name with a template, such as `name: {{ .team }}`, and a Composition of Crossplane. */
const computedNamePattern = /^[ \t-]*(?:name|releaseName|release_name):.*\{\{|^kind: Composition\b/m

function describeUncertainImportedName(
  { release, installer }: AssessedCluster['importedRelease'],
  file: NamedFile,
): string | null {
  const hasName = (release.name ?? installer?.name) !== undefined
  if (hasName) return null
  return file.name.endsWith('.tf') || computedNamePattern.test(file.text) ? describeComputedName(file) : null
}

const describeComputedName = (file: NamedFile): string =>
  t`Its name is computed in ${file.name}, which is not evaluated. It may stand for several virtual clusters.`
