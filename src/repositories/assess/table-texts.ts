import { t } from '../../i18n/index.ts'
import {
  type SupportContext,
  getSupportStatus,
  isInSupport,
  isOnlyForNewClusters,
  type SupportStatus,
} from '../../core/chart/facts/support.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { countFileOutcomes } from '../import/file-outcomes.ts'
import type { ClustersAssessment, AssessedCluster } from './assess-clusters.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { TracedClusterWithFiles } from '../import/imported-cluster.ts'
import { isEmptyLoopNote } from '../trace/installers/installer-files.ts'
import { toMinor } from '../../core/text/formats/minor.ts'
import { findLastUpgradeMinor } from './upgrade-targets.ts'
import { listOfferedChartIds } from '../../core/chart/releases/resolve-version.ts'
import { isUpgradeUnchecked } from '../../core/cluster/changes/index.ts'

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
  const advisedMinor = findLastUpgradeMinor(supportContext)
  const [newestMinor] = listOfferedChartIds().map(toMinor)
  if (newestMinor === undefined || newestMinor === advisedMinor) return null
  if (!isOnlyForNewClusters(newestMinor)) return null
  const support = getSupportStatus(newestMinor, supportContext)
  if (support && !isInSupport(support))
    return t`Upgrades end at ${advisedMinor}, because vCluster ${newestMinor} was released for new virtual clusters only.`
  return t`Upgrades end at ${advisedMinor}, because vCluster ${newestMinor} is recommended for new virtual clusters only.`
}

/** Describes the next upgrade of a virtual cluster in a few words. */
export function formatNextStep({ nextUpgrade, upgradeState }: AssessedCluster): NextStepTexts {
  if (!nextUpgrade)
    return { headline: upgradeState === 'latest' ? t`No upgrade yet` : t`Not known`, details: '' }
  const { kind, version, valueChangeCount, laterUpgradeCount } = nextUpgrade
  // Here, the next step replaces k3s with k8s, and keeps the running version.
  if (kind === 'convert') return { headline: t`Convert to k8s`, details: t`on ${version}` }
  const details: string[] = []
  if (isUpgradeUnchecked(nextUpgrade.from, nextUpgrade.to)) details.push(t`not known to be safe`)
  if (kind === 'patch') details.push(t`patch release`)
  if (valueChangeCount !== 0)
    details.push(valueChangeCount === 1 ? t`with 1 fix` : t`with ${valueChangeCount} fixes`)
  if (laterUpgradeCount !== 0) details.push(t`then ${laterUpgradeCount} more`)
  return { headline: version, details: details.join(', ') }
}

/**
 * Says how many files about vCluster were checked or not checked, and for how many we did not find what
 * installs them. Returns null if there are no files about vCluster.
 */
export function formatFileCounts({ fileOutcomes }: Pick<ClustersAssessment, 'fileOutcomes'>): string | null {
  if (fileOutcomes.length === 0) return null
  // Each file is in exactly one of these counts:
  // - `cluster`: checked together with the other files of its virtual cluster.
  // - `alone`: checked without any other file.
  // - `withoutInstaller`: checked in either way, but we did not find what installs the file.
  // - `unchecked`: not checked.
  const counts = countFileOutcomes(fileOutcomes)
  const checkedCount = counts.cluster + counts.alone + counts.withoutInstaller
  const sentences = [t`Files about vCluster: ${checkedCount} checked, ${counts.unchecked} not checked.`]
  if (counts.withoutInstaller > 0)
    sentences.push(t`We did not find what installs ${counts.withoutInstaller} of them.`)
  if (counts.alone > 0) sentences.push(t`Checked without the files around them: ${counts.alone}.`)
  return sentences.join(' ')
}

/**
 * Warns that a virtual cluster may not run, or may run under another name than the table shows. Returns null
 * if there is no such doubt.
 *
 * A virtual cluster is read in one of two ways: from a single file, or by evaluating a whole repository. Both
 * ways give an `importedRelease`, with the name, version and values. Only a repository also gives a
 * `tracedCluster`, which knows the file that set each value.
 */
export function describeUncertainInstallation(cluster: AssessedCluster): string | null {
  // `isInstallerFound` is true, false, or null for "unknown". It is unknown if the installer may be in a part
  // of the repository that we cannot evaluate.
  const isInstallerAbsent = cluster.isInstallerFound === false
  const isInstallerUnknown = cluster.isInstallerFound === null

  if (isInstallerAbsent) return describeAbsentInstaller(cluster)
  if (isUnevaluatedApplicationSet(cluster))
    return t`It is the template of an ApplicationSet, and may stand for several virtual clusters.`
  if (isInstallerUnknown) return t`It is unknown whether the repository installs it, and with which changes.`

  // The virtual cluster is installed, so only its name can be in doubt.
  if (cluster.tracedCluster) return describeUncertainNameInRepository(cluster.tracedCluster)
  return describeUncertainNameInSingleFile(cluster)
}

function describeAbsentInstaller({ importedRelease }: AssessedCluster): string {
  // Terraform installs nothing if `count` is 0 or `for_each` is empty. The import has then left a note that
  // says so.
  const emptyLoopNote = importedRelease.notes.find(isEmptyLoopNote)
  return emptyLoopNote?.message ?? t`We did not find what installs it.`
}

/**
 * Checks for an ApplicationSet of Argo CD that was read from a single file. We evaluate the generators of an
 * ApplicationSet only in a whole repository.
 */
function isUnevaluatedApplicationSet({ tracedCluster, importedRelease }: AssessedCluster): boolean {
  const isFromSingleFile = tracedCluster === null
  return (
    isFromSingleFile && importedRelease.kind === 'argo-cd' && importedRelease.title.includes('ApplicationSet')
  )
}

const describeComputedName = (file: NamedFile): string =>
  t`Its name is computed in ${file.name}, which is not evaluated. It may stand for several virtual clusters.`

const chartYamlPathPattern = /(?:^|\/)Chart\.yaml$/

function describeUncertainNameInRepository({
  name,
  getFile,
  isEnvironmentFile,
}: TracedClusterWithFiles): string | null {
  if (isEnvironmentFile)
    return t`It is called after its file, which is read on top of the values.yaml of its chart.`
  const nameFilePath = name.location.file
  if (chartYamlPathPattern.test(nameFilePath))
    return t`It is called after its chart, because the name of the release is not known.`
  return hasExternalPlaceholder(name.value) ? describeComputedName(getFile(nameFilePath)) : null
}

/** Matches a name with a template, such as `name: {{ .team }}`, and a Composition of Crossplane. */
const computedNamePattern = /^[ \t-]*(?:name|releaseName|release_name):.*\{\{|^kind: Composition\b/m

function describeUncertainNameInSingleFile({ importedRelease, file }: AssessedCluster): string | null {
  // The import keeps only literal names. It leaves a computed name, such as `{{ .team }}`, undefined.
  const literalName = importedRelease.release.name ?? importedRelease.installer?.name
  if (literalName !== undefined) return null
  // The file either has no name or computes the name. Only a computed name needs a warning.
  const isTerraformFile = file.name.endsWith('.tf')
  const mayComputeName = isTerraformFile || computedNamePattern.test(file.text)
  return mayComputeName ? describeComputedName(file) : null
}
