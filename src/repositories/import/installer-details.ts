import { getInstallerOperations } from '../../core/exchange/installers/index.ts'
import type { GitOpsOwner } from '../trace/traced-cluster.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { TracedClusterWithFiles, ImportedCluster } from './imported-cluster.ts'
import { findTerraformInputs } from './terraform-inputs.ts'
import type { InstallerDetails } from '../../core/index.ts'

// An upgrade plan prints commands such as `helm upgrade --values …` or `kubectl apply --filename …`. This
// file derives the details that these commands need from the user's files. The main details are:
// - `valuesFiles`: the values files, for an installer whose command takes them, such as Helm.
// - `fileName`: the file that defines the installation, such as that of an Argo CD Application.
//
// With Flux or Argo CD, a virtual cluster has a chain of "owners": the objects that install it. The nearest
// owner is its HelmRelease or Application. Each further owner applies the one before, up to the outermost
// owner.

/**
 * Returns the details that the files of a virtual cluster reveal. All other details are left out.
 * `tracedCluster` is set if the virtual cluster was found by evaluating a repository, rather than in a single
 * file.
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

  // By default, the plan prints no `kubectl apply` for Argo CD, because the command may not be enough.
  // `areInputsKnown: true` allows the command. A pasted text is not a file, so no command can apply it.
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
  // The file defines the installation, as a script or an Application does. A command such as `kubectl apply`
  // can take that file. A command that takes values files, such as `helm upgrade`, cannot.
  const canCommandTakeFile = !getInstallerOperations(installer).takesValuesFile
  return canCommandTakeFile ? { fileName: file.name } : {}
}

function deriveFromRepository(cluster: TracedClusterWithFiles): Partial<InstallerDetails> {
  // `cluster` refers to files by their path in the repository. Commands need the names under which the user
  // opened them.
  const getFileName = (filePath: string): string => cluster.getFile(filePath).name

  const nearestOwner = cluster.gitOpsOwners?.[0]
  const outermostOwner = cluster.gitOpsOwners?.at(-1)
  if (nearestOwner && outermostOwner) {
    const fileName = getFileName(outermostOwner.file)
    return syncsOrRollsBackAutomatically(nearestOwner) ? { fileName, isAutomatic: true } : { fileName }
  }

  // A cluster without owners has the path of the installing file, such as a script or a Terraform module, as
  // its `comparisonKey`.
  const fileName = getFileName(cluster.comparisonKey ?? cluster.file)
  // If Kustomize renders the chart, no single file is applied.
  const isRenderedByKustomize = cluster.installerObject?.isRendered
  if (isRenderedByKustomize) return {}
  const installer = { tool: cluster.tool }
  if (!getInstallerOperations(installer).takesValuesFile) return { fileName }

  // A command such as `helm upgrade` is complete only if we know all of its values files.
  // `areInputsKnown: false` keeps the plan from printing an incomplete command.
  if (!cluster.commandValuesFiles || cluster.hasUnknownInputs) return { areInputsKnown: false }
  return { valuesFiles: cluster.commandValuesFiles.map(getFileName) }
}

/** Checks whether Argo CD syncs automatically, or Flux remediates a failed upgrade. */
function syncsOrRollsBackAutomatically({ fields }: GitOpsOwner): boolean {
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
  // The `comparisonKey` says how the virtual cluster is reached. For an Application in `apps/lab.yaml`, it is
  // one of these:
  // - `apps/lab.yaml`, if that file is applied directly. Only then is `kubectl apply` right.
  // - `apps/kustomization.yaml`, if a kustomization includes the file, and may change it.
  // - `apps/lab.yaml production`, if the Application installs into the remote host cluster `production`. We
  //   then know no kubectl context for the cluster in which Argo CD runs.
  const isAppliedDirectly = cluster.comparisonKey === outermostOwner.file
  if (!isAppliedDirectly) return false
  // kubectl would put an object without a namespace into the namespace of the current context.
  if (!outermostOwner.fields.hasField('metadata', 'namespace')) return false

  const { name, text } = cluster.getFile(outermostOwner.file)
  if (chartTemplateFilePattern.test(name)) return false
  const placeholderPattern =
    outermostOwner.kind === 'ApplicationSet' ? variableOrHelmPlaceholderPattern : anyPlaceholderPattern
  return !placeholderPattern.test(text)
}
