import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import type { GitOpsOwner } from '../evaluate/traced-cluster.ts'
import type { NamedFile } from './identify.ts'
import type { TracedClusterWithFiles, ImportedCluster } from './imported-cluster.ts'
import { findTerraformInputs } from './terraform-inputs.ts'
import type { InstallerDetails } from '../../core/config.ts'

/**
 * Derives the facts that the commands of a plan need from the user's files: the file names to use, whether
 * these files are all that the tool's command needs, and whether the tool syncs or rolls back on its own.
 * @param files all opened files; none if only a pasted text is known
 */
export function deriveInstallerFields(
  {
    file,
    tracedCluster,
    importedRelease,
  }: Pick<ImportedCluster, 'file' | 'tracedCluster' | 'importedRelease'>,
  files: readonly NamedFile[] = [],
): Partial<InstallerDetails> {
  const fileNames = tracedCluster
    ? findTracedFileNames(tracedCluster)
    : findSingleFileNames(file, importedRelease)
  const hasVersionRange = importedRelease.exactChartVersion === null && importedRelease.declaredChart !== null
  return {
    ...fileNames,
    ...((tracedCluster?.versionRange || hasVersionRange) && { hasVersionRange: true }),
    ...(importedRelease.installer?.tool === 'terraform' &&
      findTerraformInputs(fileNames.fileName ?? '', files)),
    ...(tracedCluster?.tool === 'argo-cd' &&
      files.length > 0 &&
      isAppliedAsWritten(tracedCluster) && { areInputsKnown: true }),
  }
}

function findSingleFileNames(
  file: NamedFile,
  { isValuesFile, installer }: ImportedCluster['importedRelease'],
): Partial<InstallerDetails> {
  if (isValuesFile) return { valuesFiles: [file.name], fileName: file.name }
  if (!installer || getInstallerOperations(installer).takesValuesFile) return {}
  return { fileName: file.name }
}

function findTracedFileNames(traced: TracedClusterWithFiles): Partial<InstallerDetails> {
  const getFileName = (path: string): string => traced.getFile(path).name
  // `chain` lists the Flux and Argo CD objects that install it, the nearest first. `origin` is the file in
  // which the installation starts.
  const [nearestOwner] = traced.gitOpsOwners ?? []
  const fileName = getFileName(traced.gitOpsOwners?.at(-1)?.file ?? traced.comparisonKey ?? traced.file)
  if (nearestOwner) return { fileName, ...(isAutomatic(nearestOwner) && { isAutomatic: true }) }
  // Kustomize renders the chart, so no single file is applied.
  if (traced.installerObject?.isRendered) return {}
  if (!getInstallerOperations(traced).takesValuesFile) return { fileName }
  return traced.commandValuesFiles && !traced.hasUnknownInputs
    ? { valuesFiles: traced.commandValuesFiles.map(getFileName) }
    : { areInputsKnown: false }
}

/** Checks whether Argo CD syncs automatically, or Flux remediates a failed upgrade. */
function isAutomatic({ fields }: GitOpsOwner): boolean {
  if (fields.text('spec', 'syncPolicy', 'automated', 'enabled')?.value === 'false') return false
  return fields.has('spec', 'syncPolicy', 'automated') || fields.has('spec', 'upgrade', 'remediation')
}

/**
 * Checks whether `kubectl apply` of one file gives the topmost object as it runs: no kustomization lists the
 * file, nothing fills it in, and it has its namespace. The origin also differs from the file if Argo CD runs
 * in another cluster than the host, for which we know no kubectl context.
 */
function isAppliedAsWritten({ gitOpsOwners, comparisonKey, getFile }: TracedClusterWithFiles): boolean {
  const topOwner = gitOpsOwners?.at(-1)
  if (!topOwner || comparisonKey !== topOwner.file || !topOwner.fields.has('metadata', 'namespace'))
    return false
  const { name, text } = getFile(topOwner.file)
  // An ApplicationSet has `{{…}}` templates of its own, so only Helm's `.Values` and `.Release` count there,
  // besides `${…}`.
  const templatePattern = topOwner.kind === 'ApplicationSet' ? /\$\{|\.(?:Values|Release)\b/ : /\$\{|\{\{/
  return !/(?:^|\/)templates\//.test(name) && !templatePattern.test(text)
}
