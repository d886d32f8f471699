import { redact, secretPlaceholder } from '../../core/cluster/secrets/index.ts'
import { dropHeaderVersion, type ImportedRelease } from '../../import/index.ts'
import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import {
  isSameJson,
  type JsonObject,
  resolveInstaller,
  memoizeRecent,
  readValues,
  type Config,
} from '../../core/index.ts'
import { getDefaultInstallerFileName } from '../../operate/plan/plan.ts'
import { toYaml } from '../../core/text/go/to-yaml.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { ImportedCluster } from '../import/imported-cluster.ts'
import { listClustersInFiles } from './write-back.ts'
import { toMinor } from '../../core/text/formats/minor.ts'

// Finds the files that define the virtual cluster of the form, so that a change can be written back to them.
// We take the release that the user imported (`config.cluster.previous`) to be the running one.

/** The user's files, and one virtual cluster in them. */
export interface ClusterSource {
  readonly files: readonly NamedFile[]
  /** The name of the virtual cluster, plus whatever tells it apart from others of that name. */
  readonly label: string
  /** The user pasted the only file. Its name and line ends are unknown, so a Git patch would not fit it. */
  readonly isPasted?: true
}

type RunningRelease = NonNullable<Config['cluster']['previous']>

/**
 * These kinds of input are the saved output of Helm or kubectl. Editing such a file would change no cluster.
 */
const commandOutputKinds: readonly string[] = ['helm-output', 'helm-release', 'config-secret']

/** Matches the fields with which Argo CD and Flux say where a chart comes from. */
const chartSourceFieldPattern = /repoURL|sourceRef|chartRef/

/** Returns the same list for the same text, because evaluations are cached by the identity of the list. */
const wrapPastedFile = memoizeRecent((name: string, text: string): readonly NamedFile[] => [{ name, text }])

/**
 * Returns the files that define the running virtual cluster. It tries the opened files first, and then the
 * text that the user pasted. Returns null if neither has exactly the running values, including the secrets.
 */
export async function findFilesToEdit(
  openedFiles: readonly NamedFile[],
  config: Config,
): Promise<ClusterSource | null> {
  const openedSource = await findSourceWithExactValues(openedFiles, config)
  if (openedSource) return openedSource

  const pastedText = findEditablePastedText(config)
  if (pastedText === null) return null
  const fileName =
    config.cluster.previous?.valuesFileName ?? getDefaultInstallerFileName(resolveInstaller(config).tool)
  const pastedSource = await findSourceWithExactValues(wrapPastedFile(fileName, pastedText), config)
  return pastedSource && { ...pastedSource, isPasted: true }
}

async function findSourceWithExactValues(
  files: readonly NamedFile[],
  config: Config,
): Promise<ClusterSource | null> {
  const cluster = await findRunningClusterInFiles(files, config)
  if (!cluster) return null
  // The search has ignored the secrets, so the values are compared again with their secrets.
  const hasExactValues = isSameJson(cluster.importedRelease.values, config.cluster.previous?.values)
  return hasExactValues ? { files, label: cluster.uniqueLabel } : null
}

/**
 * Finds the virtual cluster in `files` that has the name, namespace, installer, chart version and values of
 * the running release. Secrets are ignored, because a config from a shared link or a saved draft has
 * placeholders instead of secrets.
 */
export async function findRunningClusterInFiles(
  files: readonly NamedFile[],
  config: Config,
): Promise<ImportedCluster | null> {
  const runningRelease = config.cluster.previous
  if (!runningRelease) return null
  const redactSecrets = (values: JsonObject): JsonObject => redact(values, config.notSecret).values
  const runningValues = redactSecrets(runningRelease.values)

  const clusters = await listClustersInFiles(files)
  // No copy of its values may stand in for the cluster that the user has opened.
  const openedCluster = clusters.find(({ uniqueLabel }) => uniqueLabel === runningRelease.label)
  const matchingClusters = (openedCluster ? [openedCluster] : clusters).filter(
    ({ importedRelease }) =>
      matchesNames(importedRelease, config) &&
      matchesInstaller(importedRelease, config) &&
      matchesChartVersion(importedRelease, runningRelease) &&
      !commandOutputKinds.includes(importedRelease.kind) &&
      isSameJson(redactSecrets(importedRelease.values), runningValues),
  )
  return matchingClusters.length === 1 ? (matchingClusters[0] ?? null) : null
}

/**
 * Returns the text from which the running release was imported, if the user pasted it and we still have it
 * unchanged.
 */
function findEditablePastedText(config: Config): string | null {
  const { file: importedText, label } = config.cluster.previous ?? {}
  // The import stores a label only if the user has picked the cluster from opened files.
  const wasImportedFromOpenedFiles = label !== undefined
  if (wasImportedFromOpenedFiles || importedText === undefined) return null
  const hasRedactedSecrets = importedText.includes(secretPlaceholder)
  if (hasRedactedSecrets || isGeneratedByWizard(importedText)) return null
  return importedText
}

/**
 * Checks whether the wizard wrote a text, and not the user. Version 1.3 of the wizard saved such texts in
 * drafts: a made-up installer object that only holds the values. We recognise the text because it has no
 * chart source, and is formatted exactly as `toYaml` does it.
 */
function isGeneratedByWizard(text: string): boolean {
  if (chartSourceFieldPattern.test(text)) return false
  const content = readValues(text)
  return content.ok && text === `${toYaml(content.values)}\n`
}

function matchesNames(importedRelease: ImportedRelease, config: Config): boolean {
  const { name, namespace } = importedRelease.release
  return isEqualIfKnown(name, config.release.name) && isEqualIfKnown(namespace, config.release.namespace)
}

function matchesInstaller(importedRelease: ImportedRelease, config: Config): boolean {
  const runningInstaller = resolveInstaller(config)
  if (importedRelease.installer) return importedRelease.installer.tool === runningInstaller.tool
  // A tool that we do not know in detail, such as Sveltos, counts as Helm with unknown inputs.
  if (importedRelease.kind === 'helm-chart') return runningInstaller.areInputsKnown === false
  // A plain values file names no installer, and suits any that takes such a file.
  return importedRelease.isValuesFile && getInstallerOperations(runningInstaller).takesValuesFile
}

function matchesChartVersion(importedRelease: ImportedRelease, runningRelease: RunningRelease): boolean {
  // A version that is only in the header comment of a file may be outdated.
  const { exactChartVersion, declaredChart } = dropHeaderVersion(importedRelease)
  const runningMinor = toMinor(runningRelease.chart)
  return (
    isEqualIfKnown(exactChartVersion, runningRelease.version) &&
    isEqualIfKnown(declaredChart && toMinor(declaredChart.minor), runningMinor)
  )
}

/** A fact that one side does not state matches anything. */
function isEqualIfKnown(
  factInFile: string | null | undefined,
  runningFact: string | null | undefined,
): boolean {
  const areBothKnown = typeof factInFile === 'string' && typeof runningFact === 'string'
  return !areBothKnown || factInFile === runningFact
}
