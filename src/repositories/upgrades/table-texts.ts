import { t } from '../../i18n/index.ts'
import { chartMinorsNewestStableFirst } from '../../core/chart/catalog/catalog.ts'
import {
  adviseVersion,
  type SupportContext,
  isOnlyForNewClusters,
  type SupportStatus,
} from '../../core/chart/facts/support.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { countFileOutcomes } from './file-outcomes.ts'
import type { ClustersAssessment, AssessedCluster } from './assess-clusters.ts'
import type { NamedFile } from './identify.ts'
import type { TracedClusterWithFiles } from './imported-cluster.ts'
import { isEmptyLoopNote } from './installer-files.ts'

// Provides the texts for the upgrade table, which lists the virtual clusters of a repository on the page and
// in the terminal.

interface NextStepTexts {
  /** The version to upgrade to, or what to do instead. */
  readonly headline: string
  /** For example, `with 2 fixes, then 1 more`. It may be empty. */
  readonly details: string
}

/** Says in a few words how long a version gets fixes. `formatDate` receives a date such as `2026-12-22`. */
export function formatSupportStatus(
  { state, until }: SupportStatus,
  formatDate: (date: string) => string,
): string {
  if (state === 'supported') return t`supported`
  if (state === 'ending') return t`ends ${formatDate(until)}`
  return state === 'security' ? t`critical fixes until ${formatDate(until)}` : t`ended ${formatDate(until)}`
}

/**
 * Explains that upgrades end before the newest version because it is recommended for new virtual clusters
 * only. Returns null in any other case.
 */
export function describeUpgradeLimit(supportContext: SupportContext): string | null {
  const advisedMinor = adviseVersion(supportContext, { isNewCluster: false }).minor
  const [newestMinor] = chartMinorsNewestStableFirst
  if (newestMinor === undefined || newestMinor === advisedMinor) return null
  if (!isOnlyForNewClusters(newestMinor)) return null
  return t`Upgrades end at ${advisedMinor}, because vCluster ${newestMinor} is recommended for new virtual clusters only.`
}

/** Describes the next upgrade of a virtual cluster in a few words. */
export function formatNextStep({ nextUpgrade, upgradeState }: AssessedCluster): NextStepTexts {
  if (!nextUpgrade)
    return { headline: upgradeState === 'latest' ? t`No upgrade yet` : t`Not known`, details: '' }
  const { kind, version, fixCount, laterUpgradeCount } = nextUpgrade
  // Here, the next step replaces k3s with k8s, and keeps the running version.
  if (kind === 'convert') return { headline: t`Convert to k8s`, details: t`on ${version}` }
  const details: string[] = []
  if (kind === 'patch') details.push(t`patch release`)
  if (fixCount !== 0) details.push(fixCount === 1 ? t`with 1 fix` : t`with ${fixCount} fixes`)
  if (laterUpgradeCount !== 0) details.push(t`then ${laterUpgradeCount} more`)
  return { headline: version, details: details.join(', ') }
}

/**
 * Says how many files about vCluster were checked or not checked, and for how many we did not find what
 * installs them. Returns null if there are no such files.
 */
export function formatFileCounts({ fileOutcomes }: Pick<ClustersAssessment, 'fileOutcomes'>): string | null {
  if (fileOutcomes.length === 0) return null
  const counts = countFileOutcomes(fileOutcomes)
  // A file is checked as a part of a cluster, alone, or as a part of a cluster whose installer was not found.
  const checkedCount = counts.cluster + counts.alone + counts.withoutInstaller
  const sentences = [t`Files about vCluster: ${checkedCount} checked, ${counts.unchecked} not checked.`]
  if (counts.withoutInstaller > 0)
    sentences.push(t`We did not find what installs ${counts.withoutInstaller} of them.`)
  if (counts.alone > 0) sentences.push(t`Checked without the files around them: ${counts.alone}.`)
  return sentences.join(' ')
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
  const isInstallerAbsent = isInstallerFound === false
  if (isInstallerAbsent) {
    // This note says that Terraform's `count` is 0 or its `for_each` is empty.
    const emptyLoopNote = importedRelease.notes.find(isEmptyLoopNote)
    return emptyLoopNote?.message ?? t`We did not find what installs it.`
  }
  // A cluster is "traced" if it comes from evaluating a whole repository, and not from importing a single
  // file. The generators of an ApplicationSet are evaluated only in a repository.
  const isFromSingleFile = tracedCluster === null
  const isApplicationSet =
    importedRelease.kind === 'argo-cd' && importedRelease.title.includes('ApplicationSet')
  if (isFromSingleFile && isApplicationSet)
    return t`It is the template of an ApplicationSet, and may stand for several virtual clusters.`
  // The installer is unknown if a part of the repository that may install the cluster cannot be evaluated.
  const isInstallerUnknown = isInstallerFound === null
  if (isInstallerUnknown) return t`It is unknown whether the repository installs it, and with which changes.`
  return tracedCluster
    ? describeUncertainTracedName(tracedCluster)
    : describeUncertainImportedName(importedRelease, file)
}

const chartYamlPathPattern = /(?:^|\/)Chart\.yaml$/

function describeUncertainTracedName({ name, getFile }: TracedClusterWithFiles): string | null {
  const { file: filePath } = name.location
  if (chartYamlPathPattern.test(filePath))
    return t`It is called after its chart, because the name of the release is not known.`
  return hasExternalPlaceholder(name.value) ? describeComputedName(getFile(filePath)) : null
}

/** Matches a name with a template, such as `name: {{ .team }}`, and a Composition of Crossplane. */
const computedNamePattern = /^[ \t-]*(?:name|releaseName|release_name):.*\{\{|^kind: Composition\b/m

function describeUncertainImportedName(
  { release, installer }: AssessedCluster['importedRelease'],
  file: NamedFile,
): string | null {
  const hasName = (release.name ?? installer?.name) !== undefined
  if (hasName) return null
  const mayComputeName = file.name.endsWith('.tf') || computedNamePattern.test(file.text)
  return mayComputeName ? describeComputedName(file) : null
}

const describeComputedName = (file: NamedFile): string =>
  t`Its name is computed in ${file.name}, which is not evaluated. It may stand for several virtual clusters.`
