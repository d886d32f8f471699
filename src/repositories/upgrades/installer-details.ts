import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import type { GitOpsObject } from '../evaluate/traced-cluster.ts'
import type { NamedFile } from './identify.ts'
import type { TracedClusterWithFiles, ImportedCluster } from './imported-cluster.ts'
import { findTerraformInputs } from './terraform-inputs.ts'
import type { InstallerDetails } from '../../core/index.ts'

// An upgrade plan prints commands such as `helm upgrade --values …` or `kubectl apply --filename …`. This
// file derives the details that these commands need from the user's files:
// - `valuesFiles`: the values files, for an installer whose command takes them, such as Helm.
// - `fileName`: the file that defines the installation, such as that of an Argo CD Application.
// - `isAutomatic`: whether the installer syncs or rolls back on its own.
// - `areInputsKnown`: whether we know everything that the command needs, so that the plan may print it.
//
// With Flux or Argo CD, a virtual cluster has a chain of "owners": the objects that install it. The nearest
// owner is its HelmRelease or Application. Each further owner applies the one before.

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

  // The plan prints `kubectl apply` for an Argo CD file only if we confirm here that this command is enough.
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
  if (!installer) return {}
  // The file is not a values file, so it is of no use to a command such as `helm upgrade`.
  return getInstallerOperations(installer).takesValuesFile ? {} : { fileName: file.name }
}

function deriveFromRepository(cluster: TracedClusterWithFiles): Partial<InstallerDetails> {
  // `cluster` refers to files by their path in the repository. Commands need the names under which the user
  // opened them.
  const getFileName = (filePath: string): string => cluster.getFile(filePath).name
  const fileName = getFileName(findStartFilePath(cluster))
  const [nearestOwner] = cluster.gitOpsOwners ?? []
  if (nearestOwner)
    return syncsOrRollsBackAutomatically(nearestOwner) ? { fileName, isAutomatic: true } : { fileName }
  // If Kustomize renders the chart, no single file is applied.
  const isRenderedByKustomize = cluster.installerObject?.isRendered
  if (isRenderedByKustomize) return {}
  const installer = { tool: cluster.tool }
  if (!getInstallerOperations(installer).takesValuesFile) return { fileName }

  // The command takes values files, so it is complete only if we know all of them.
  if (!cluster.commandValuesFiles || cluster.hasUnknownInputs) return { areInputsKnown: false }
  return { valuesFiles: cluster.commandValuesFiles.map(getFileName) }
}

/**
 * Returns the file in which the installation starts: that of the outermost owner, or else the script or
 * Terraform module.
 */
function findStartFilePath(cluster: TracedClusterWithFiles): string {
  const outermostOwner = cluster.gitOpsOwners?.at(-1)
  if (outermostOwner) return outermostOwner.file
  // `startFileAndRemoteHost` is a path such as `apps/lab.yaml`. If an owner installs into a remote host
  // cluster, the name of that cluster follows: `apps/lab.yaml production`. Here there is no owner, so the
  // text is just the path.
  return cluster.comparisonKey ?? cluster.file
}

/** Checks whether Argo CD syncs automatically, or Flux remediates a failed upgrade. */
function syncsOrRollsBackAutomatically({ fields }: GitOpsObject): boolean {
  if (fields.findScalarField('spec', 'syncPolicy', 'automated', 'enabled')?.value === 'false') return false
  return (
    fields.hasField('spec', 'syncPolicy', 'automated') || fields.hasField('spec', 'upgrade', 'remediation')
  )
}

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
 * Checks whether the outermost Argo CD object can be updated with a plain `kubectl apply` of its file,
 * because no other tool changes that file on its way to the cluster.
 */
function isAppliedAsWritten(cluster: TracedClusterWithFiles): boolean {
  const outermostOwner = cluster.gitOpsOwners?.at(-1)
  if (!outermostOwner) return false
  // The installation must start in the owner's own file, because a kustomization that lists the file may
  // change it. The host cluster must not be remote, because we would then know no kubectl context for the
  // cluster of Argo CD.
  const startsInOwnerFileWithoutRemoteHost = cluster.comparisonKey === outermostOwner.file
  if (!startsInOwnerFileWithoutRemoteHost) return false
  // kubectl would put an object without a namespace into the namespace of the current context.
  if (!outermostOwner.fields.hasField('metadata', 'namespace')) return false

  const { name, text } = cluster.getFile(outermostOwner.file)
  if (chartTemplateFilePattern.test(name)) return false
  const placeholderPattern =
    outermostOwner.kind === 'ApplicationSet' ? variableOrHelmPlaceholderPattern : anyPlaceholderPattern
  return !placeholderPattern.test(text)
}
