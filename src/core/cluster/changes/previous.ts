import type { GitChartRevision, InstallerDetails, RunningReleaseState, Release } from '../../config.ts'
import type { InstallerId } from '../../tool-names.ts'
import { buildDefaultInstaller } from '../assumptions/assume.ts'
import { toMinor } from '../../text/formats/minor.ts'

// Builds `config.cluster.previous`, the description of the virtual cluster that is already running, from what
// was read out of the user's text or files.

/** The fields of an imported release that this file needs. */
interface ImportedFields {
  readonly values: RunningReleaseState['values']
  readonly exactChartVersion: string | null
  readonly installer: ImportedInstaller | null
  readonly file?: string | null
  readonly wrapperKey?: string | undefined
  readonly gitChart?: GitChartRevision | undefined
  readonly hasUnknownInputs?: true | undefined
}

interface ImportedInstaller extends Partial<InstallerDetails> {
  readonly tool: InstallerId
  readonly isProtected?: true | undefined
  readonly tracksDigest?: boolean | undefined
}

type Writable<T> = { -readonly [Key in keyof T]: T[Key] }

/**
 * Describes an imported release as the running one.
 * @param chartMinor the minor version of the running chart, such as `0.35`
 * @param nameAndNamespace of the release; used for installer details that the import lacks
 * @param fallbackInstallerId used if the import names no installer
 */
export function buildPreviousRelease(
  imported: ImportedFields,
  chartMinor: string,
  nameAndNamespace: Release,
  fallbackInstallerId: InstallerId = 'helm',
): RunningReleaseState & { readonly installer: InstallerDetails } {
  const { values, exactChartVersion, file: fileText = null } = imported
  const runningRelease: Writable<RunningReleaseState> = { chart: chartMinor, values }
  // An exact version such as `0.35.3` counts only if it belongs to the minor version.
  if (exactChartVersion?.startsWith(`${toMinor(chartMinor)}.`)) runningRelease.version = exactChartVersion
  if (fileText !== null) runningRelease.file = fileText
  return {
    ...runningRelease,
    installer: buildInstallerDetails(imported, nameAndNamespace, fallbackInstallerId),
  }
}

/**
 * Describes the installer of the release. For Flux, for example, the result has the name and namespace of the
 * HelmRelease. Defaults fill in the details that the import lacks.
 */
function buildInstallerDetails(
  imported: ImportedFields,
  nameAndNamespace: Release,
  fallbackInstallerId: InstallerId,
): InstallerDetails {
  const importedInstaller = imported.installer
    ? omitUnstorableFields(imported.installer)
    : { tool: fallbackInstallerId }
  const details: Writable<InstallerDetails> = {
    ...buildDefaultInstaller(importedInstaller.tool, nameAndNamespace),
    ...importedInstaller,
  }
  // If vCluster is a dependency of a wrapper chart, its values are nested under this key.
  if (imported.wrapperKey !== undefined) details.wrapper = imported.wrapperKey
  // Helm may get more values than we have read, for example from a Helmfile.
  if (imported.hasUnknownInputs) details.areInputsKnown = false
  if (imported.gitChart) details.gitChart = imported.gitChart
  return details
}

/** The config is stored in shared links and saved drafts, whose format has no place for these two fields. */
function omitUnstorableFields(installer: ImportedInstaller) {
  const { isProtected: _isProtected, tracksDigest: _tracksDigest, ...storableFields } = installer
  return storableFields
}
