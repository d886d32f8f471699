import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import type { GitOpsObject } from '../evaluate/traced-cluster.ts'
import type { NamedFile } from './identify.ts'
import type { TracedClusterWithFiles, ImportedCluster } from './imported-cluster.ts'
import { findTerraformInputs } from './terraform-inputs.ts'
import type { InstallerDetails } from '../../core/index.ts'

// An upgrade plan prints commands such as `helm upgrade --values …` or `kubectl apply --filename …`. This
// file derives the details that these commands need from the user's files: the file names to use, whether
// these files are all the inputs of the command, and whether the installer acts on its own.

/** Matches a file in the `templates` folder of a Helm chart, such as `chart/templates/application.yaml`. */
const chartTemplateFilePattern = /(?:^|\/)templates\//

/** Matches the start of a placeholder: `${name}` or `{{ name }}`. */
const anyPlaceholderPattern = /\$\{|\{\{/

/**
 * Matches `${name}`, `.Values` and `.Release`, but not the `{{ name }}` that an ApplicationSet fills in by
 * itself.
 */
const variableOrHelmPlaceholderPattern = /\$\{|\.(?:Values|Release)\b/

/**
 * Returns the details that the files of a virtual cluster reveal. All other details are left out.
 * @param openedFiles empty if only a pasted text is known
 */
export function deriveInstallerDetailsFromFiles(
  {
    file,
    tracedCluster,
    importedRelease,
  }: Pick<ImportedCluster, 'file' | 'tracedCluster' | 'importedRelease'>,
  openedFiles: readonly NamedFile[] = [],
): Partial<InstallerDetails> {
  let details = tracedCluster
    ? deriveFromRepository(tracedCluster)
    : deriveFromSingleFile(file, importedRelease)

  // A file that declares a chart version, but not an exact one, has a range such as `0.34.x`.
  const declaresInexactVersion =
    importedRelease.declaredChart !== null && importedRelease.exactChartVersion === null
  if (tracedCluster?.versionRange || declaresInexactVersion) details = { ...details, hasVersionRange: true }

  if (importedRelease.installer?.tool === 'terraform') {
    details = { ...details, ...findTerraformInputs(details.fileName ?? '', openedFiles) }
  }

  // A pasted text is not a file, so no command can apply it.
  const isArgoInOpenedFiles = tracedCluster?.tool === 'argo-cd' && openedFiles.length > 0
  if (isArgoInOpenedFiles && isAppliedAsWritten(tracedCluster)) details = { ...details, areInputsKnown: true }
  return details
}

function deriveFromSingleFile(
  file: NamedFile,
  { isValuesFile, installer }: ImportedCluster['importedRelease'],
): Partial<InstallerDetails> {
  if (isValuesFile) return { valuesFiles: [file.name], fileName: file.name }
  // The file is not a values file, so it is of no use to an installer whose command takes one.
  if (!installer || getInstallerOperations(installer).takesValuesFile) return {}
  return { fileName: file.name }
}

function deriveFromRepository(cluster: TracedClusterWithFiles): Partial<InstallerDetails> {
  const getFileName = (filePath: string): string => cluster.getFile(filePath).name
  const fileName = getFileName(findStartingFilePath(cluster))
  const [nearestOwner] = cluster.gitOpsOwners ?? []
  if (nearestOwner)
    return syncsOrRollsBackAutomatically(nearestOwner) ? { fileName, isAutomatic: true } : { fileName }
  // If Kustomize renders the chart, no single file is applied.
  const isRenderedByKustomize = cluster.installerObject?.isRendered
  if (isRenderedByKustomize) return {}
  if (!getInstallerOperations(cluster).takesValuesFile) return { fileName }
  if (!cluster.commandValuesFiles || cluster.hasUnknownInputs) return { areInputsKnown: false }
  return { valuesFiles: cluster.commandValuesFiles.map(getFileName) }
}

/**
 * Returns the file in which the installation starts: that of the outermost Flux or Argo CD object, or else
 * the script or module.
 */
function findStartingFilePath(cluster: TracedClusterWithFiles): string {
  const outermostOwner = cluster.gitOpsOwners?.at(-1)
  if (outermostOwner) return outermostOwner.file
  // For a script or module, the key that identifies the cluster in comparisons is the path of that file.
  const scriptOrModulePath = cluster.comparisonKey
  return scriptOrModulePath ?? cluster.file
}

/** Checks whether Argo CD syncs automatically, or Flux remediates a failed upgrade. */
function syncsOrRollsBackAutomatically({ fields }: GitOpsObject): boolean {
  if (fields.findScalarField('spec', 'syncPolicy', 'automated', 'enabled')?.value === 'false') return false
  return (
    fields.hasField('spec', 'syncPolicy', 'automated') || fields.hasField('spec', 'upgrade', 'remediation')
  )
}

/**
 * Checks whether the outermost Argo CD object can be updated with a plain `kubectl apply` of its file,
 * because no other tool changes that file on its way to the cluster.
 */
function isAppliedAsWritten({ gitOpsOwners, comparisonKey, getFile }: TracedClusterWithFiles): boolean {
  const outermostOwner = gitOpsOwners?.at(-1)
  if (!outermostOwner) return false
  // The comparison key names the file in which the installation starts, and the host cluster if Argo CD runs
  // in another one. So the key differs from the owner's file if a kustomization lists that file, or if we
  // know no kubectl context for Argo CD.
  const isInKustomizationOrOtherCluster = comparisonKey !== outermostOwner.file
  if (isInKustomizationOrOtherCluster) return false
  // kubectl would put an object without a namespace into the namespace of the current context.
  if (!outermostOwner.fields.hasField('metadata', 'namespace')) return false

  const { name, text } = getFile(outermostOwner.file)
  if (chartTemplateFilePattern.test(name)) return false
  const placeholderPattern =
    outermostOwner.kind === 'ApplicationSet' ? variableOrHelmPlaceholderPattern : anyPlaceholderPattern
  return !placeholderPattern.test(text)
}
