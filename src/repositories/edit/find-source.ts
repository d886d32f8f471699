import { redact, secretPlaceholder } from '../../core/cluster/secrets/index.ts'
import { dropHeaderVersion, type ImportedRelease } from '../../core/exchange/import/index.ts'
import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import { isSameJson, resolveInstaller, memoizeRecent, readValues } from '../../core/index.ts'
import { getUsualFileName } from '../../core/operate/plan/plan.ts'
import { toYaml } from '../../core/text/go/to-yaml.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { ImportedCluster } from '../upgrades/imported-cluster.ts'
import { listClustersInFiles } from './write-back.ts'
import type { Config } from '../../core/config.ts'

// Finds the files in which the virtual cluster of the form is defined, so that a change can be written back
// to them. `config.cluster.previous` is the state that the user imported, which we take to be running.

/** The user's files, and the label of one virtual cluster in them. */
export interface ClusterSource {
  readonly files: readonly NamedFile[]
  readonly label: string
  /** The only file was pasted, so its name and line ends are unknown, and no patch would fit. */
  readonly isPasted?: true
}

/** Nothing is installed from saved command output. */
const isCommandOutput = ({ kind }: ImportedRelease): boolean =>
  ['helm-output', 'helm-release', 'config-secret'].includes(kind)

/**
 * Finds the virtual cluster in `files` with the name, namespace, installer, version and values of the running
 * one. Links and drafts have placeholders instead of secrets, which match any secret.
 */
export async function findConfiguredCluster(
  files: readonly NamedFile[],
  config: Config,
): Promise<ImportedCluster | null> {
  const {
    release,
    notSecret,
    cluster: { previous },
  } = config
  if (!previous) return null
  const installer = resolveInstaller(config)
  // A fact that the file does not state matches anything.
  const hasRunningVersion = ({ exactChartVersion, declaredChart }: ImportedRelease): boolean =>
    (exactChartVersion === null || exactChartVersion === (previous.version ?? exactChartVersion)) &&
    (declaredChart?.minor ?? previous.chart) === previous.chart
  const hasRunningNames = (input: ImportedRelease): boolean =>
    (input.release.name ?? release.name) === release.name &&
    (input.release.namespace ?? release.namespace) === release.namespace
  // A plain values file (`isFile`) names no installer, and suits any that takes such a file.
  const hasRunningInstaller = (input: ImportedRelease): boolean =>
    input.installer
      ? input.installer.tool === installer.tool
      : input.isValuesFile && getInstallerOperations(installer).takesValuesFile
  const candidates = (await listClustersInFiles(files)).filter(
    ({ importedRelease }) =>
      hasRunningNames(importedRelease) &&
      hasRunningInstaller(importedRelease) &&
      hasRunningVersion(dropHeaderVersion(importedRelease)) &&
      !isCommandOutput(importedRelease),
  )
  const runningValues = redact(previous.values, notSecret).values
  const matches = candidates.filter(({ importedRelease }) =>
    isSameJson(redact(importedRelease.values, notSecret).values, runningValues),
  )
  const labelMatch = matches.find(({ uniqueLabel }) => uniqueLabel === previous.label)
  if (labelMatch) return labelMatch
  return matches.length === 1 ? (matches[0] ?? null) : null
}

/**
 * Checks whether a text is not the user's own, but an object that version 1.3 of the page generated to carry
 * the values in a draft. Such an object has no chart source, and has exactly our formatting.
 */
function isGeneratedDraftObject(text: string): boolean {
  const content = readValues(text)
  return !/repoURL|sourceRef|chartRef/.test(text) && content.ok && text === `${toYaml(content.values)}\n`
}

/** Returns the same list for the same text, because evaluations are cached by the identity of the list. */
const wrapPastedFile = memoizeRecent((name: string, text: string): readonly NamedFile[] => [{ name, text }])

/**
 * Returns the files to edit: the opened ones, or else the pasted one. Returns null unless they give exactly
 * the running values.
 */
export async function findFilesToEdit(
  openedFiles: readonly NamedFile[],
  config: Config,
): Promise<ClusterSource | null> {
  const { values, file: pastedText, label } = config.cluster.previous ?? {}
  const searchFiles = async (files: readonly NamedFile[]): Promise<ClusterSource | null> => {
    const cluster = await findConfiguredCluster(files, config)
    return cluster && isSameJson(cluster.importedRelease.values, values)
      ? { files, label: cluster.uniqueLabel }
      : null
  }
  const source = await searchFiles(openedFiles)
  // Only a cluster from opened files has a `label`. Any other was pasted.
  if (source || label !== undefined || pastedText === undefined) return source
  if (pastedText.includes(secretPlaceholder) || isGeneratedDraftObject(pastedText)) return null
  const pastedSource = await searchFiles(
    wrapPastedFile(getUsualFileName(resolveInstaller(config).tool), pastedText),
  )
  return pastedSource && { ...pastedSource, isPasted: true }
}
