import {
  buildFleetInstallSteps,
  type FleetOutput,
  madeUpRelease,
  insertMadeUpName,
  buildFleetOutput,
} from '../../core/exchange/installers/fleet/index.ts'
import {
  buildGitOpsRegistrationSteps,
  findFleetSupport,
  chooseValuesDelivery,
  type InstallStep,
  buildInstallSteps,
  isInSecretsFolder,
  secretsFolder,
  type DownloadFile,
  buildDownloadFiles,
  type DownloadInput,
  getDownloadFormat,
  buildDownloadValues,
  type ValuesDelivery,
} from '../../core/exchange/installers/index.ts'
import { setUps } from '../set-ups/index.ts'
import type { ConfigOperations, DeliveryRequest } from './request.ts'
import { buildFleetReadme, withShareLink } from './file-notes.ts'
import type { Fleet } from '../../core/index.ts'

// Builds the install guide for one virtual cluster or for a fleet: the files for an installer such as Helm or
// Flux, and the steps to apply them. A fleet is a group of virtual clusters with shared values: either a list
// of names, or one for each pull request.
//
// The user can have secrets moved into the "secrets folder", which Git ignores. Some installers split the
// secrets off into a file of their own there. With other installers, all files move into that folder.
//
// The guides are built from two inputs. The `request` has the user's choices, and the config as it is in the
// form. The `fileInput` has the config that goes into the files, in which secrets may be hidden.

/** Files, and how to install them. */
export interface InstallGuide {
  /** The main file comes first. */
  readonly files: readonly DownloadFile[]
  readonly steps: readonly InstallStep[]
  readonly notes: readonly string[]
  /** Why the values are in a file and not in the command; null if no such reason applies. */
  readonly valuesFileReason: ValuesDelivery['reasonForFile']
  /** Why there are no files, if there are none. */
  readonly problem: string | null
}

export function buildFilesOnlyGuide(files: readonly DownloadFile[]): InstallGuide {
  return { files, steps: [], notes: [], valuesFileReason: null, problem: null }
}

/** Builds a guide that only says why the files cannot be written. */
export function buildFailedGuide(problem: string): InstallGuide {
  return { ...buildFilesOnlyGuide([]), problem }
}

/**
 * Builds the files and steps for one virtual cluster. A running one gets no steps here, because its upgrade
 * plan has them.
 */
export function buildSingleClusterGuide(
  request: DeliveryRequest,
  fileInput: DownloadInput,
  { hasSecrets: doValuesHaveSecrets }: { readonly hasSecrets: boolean },
): InstallGuide {
  const { config, catalog, view, shell } = request
  const result = buildDownloadFiles(request.installerId, fileInput)
  if (!result.ok) return buildFailedGuide(result.message)
  // Shell scripts are left out, because the steps show the commands.
  const files = result.files
    .filter(({ language }) => language !== 'shell')
    .map((file) => withShareLink(file, request.shareLink))
  const guideWithoutSteps = { ...buildFilesOnlyGuide(files), notes: result.notes }
  const isRunning = Boolean(config.cluster.previous)
  if (isRunning) return guideWithoutSteps

  const downloadFormat = getDownloadFormat(request.installerId)
  const stepInput = {
    ...view,
    config,
    chart: catalog,
    files: listFilesToInstall(files),
    hasSecrets: doValuesHaveSecrets && doSecretsStayInMainFiles(fileInput, files),
    setUps,
  }
  // An installer such as Flux has the values in its own files.
  const { valuesSource: howCommandReadsValues } = downloadFormat
  if (!howCommandReadsValues) {
    return { ...guideWithoutSteps, steps: buildInstallSteps(downloadFormat, stepInput, shell) }
  }

  // An installer such as Helm gets the values from a command. Choose whether the command contains the values
  // or names a file.
  const delivery = chooseValuesDelivery(
    howCommandReadsValues,
    buildDownloadValues(fileInput),
    doValuesHaveSecrets,
  )
  const steps = buildInstallSteps(downloadFormat, { ...stepInput, delivery }, shell)
  return { ...guideWithoutSteps, steps, valuesFileReason: delivery.reasonForFile }
}

/**
 * Checks whether the secrets stay with the other values, so that the steps must treat the main files as
 * secret.
 */
function doSecretsStayInMainFiles(fileInput: DownloadInput, files: readonly DownloadFile[]): boolean {
  // `secrets` lists the settings to move into the secrets folder.
  const areNoSecretsMoved = fileInput.secrets === null
  const areWholeFilesMoved = files.every(({ name }) => isInSecretsFolder(name))
  return areNoSecretsMoved || areWholeFilesMoved
}

/**
 * Lists the file names for the install commands. If all files are in the secrets folder, the user runs the
 * commands in that folder, so the names lack its prefix.
 */
function listFilesToInstall(files: readonly DownloadFile[]): readonly string[] {
  // The `.gitignore` of that folder is plain text, and is not installed.
  const names = files.filter(({ language }) => language !== 'text').map(({ name }) => name)
  return names.every(isInSecretsFolder) ? names.map((name) => name.replace(`${secretsFolder}/`, '')) : names
}

/**
 * Builds the files and steps for a fleet. Both are first derived for one member with a made-up name. Wherever
 * that name appears, each real member then gets its own name.
 */
export function buildFleetGuide(
  fleet: Fleet,
  request: DeliveryRequest,
  fileInput: DownloadInput,
  operations: ConfigOperations,
): InstallGuide {
  const { config, catalog, view, secrets } = fileInput
  // Renaming the release makes the form update the settings that contain its name.
  const madeUpConfig = operations.performAction(config, { type: 'edit', patch: { release: madeUpRelease } })
  const fleetResult = buildFleetOutput(findFleetSupport(request.installerId), {
    fleet,
    config,
    catalog,
    valuesYaml: view.valuesYaml,
    valuesForMadeUpName: operations.deriveView(madeUpConfig).minimalOverrides,
    secretPaths: secrets?.redactedSecrets.map(({ path }) => path) ?? [],
  })
  if (!fleetResult.ok) return buildFailedGuide(fleetResult.message)

  const { output } = fleetResult
  const memberSteps = buildMadeUpMemberSteps({ config: madeUpConfig, catalog }, fleet, request, operations)
  return {
    ...buildFilesOnlyGuide(listFleetFiles(fleet, output, request)),
    steps: buildFleetInstallSteps(fleet, output, memberSteps, request.shell),
    notes: output.notes,
  }
}

/** A fleet with a list of names also gets a README. */
function listFleetFiles(
  fleet: Fleet,
  output: FleetOutput,
  request: DeliveryRequest,
): readonly DownloadFile[] {
  if (!hasListOfNames(fleet)) return output.files
  return [...output.files, buildFleetReadme(getDownloadFormat(request.installerId).title, output.notes)]
}

/** The other kind of fleet has one virtual cluster for each pull request. */
function hasListOfNames(fleet: Fleet): boolean {
  return fleet.kind === 'several'
}

/**
 * Builds the steps that would install the made-up member alone. The fleet reuses the steps before and after
 * the installation, and replaces the installation itself.
 */
function buildMadeUpMemberSteps(
  { config: madeUpConfig, catalog }: Pick<DownloadInput, 'config' | 'catalog'>,
  fleet: Fleet,
  { installerId, shell }: DeliveryRequest,
  operations: ConfigOperations,
): readonly InstallStep[] {
  // In the values, the user can write `each-vcluster` for the name of a member. `buildFleetOutput` replaces
  // that word in the files. For the steps, we must replace it here.
  const config = { ...madeUpConfig, overrides: insertMadeUpName(madeUpConfig.overrides) }
  const mayOverwriteFleetMember =
    hasListOfNames(fleet) && !findFleetSupport(installerId)?.failsIfReleaseExists
  const stepInput = {
    ...operations.deriveView(config),
    config,
    chart: catalog,
    files: ['values.yaml'],
    hasSecrets: false,
    setUps,
    // This makes the steps ask the user to check that no release exists yet under any of the names.
    mayOverwriteFleetMember,
  }
  // The reused steps are the same for all installers, so those of Helm serve for all.
  const commonSteps = buildInstallSteps(getDownloadFormat('helm'), stepInput, shell)
  // Only the steps that register the virtual cluster with Argo CD or Flux depend on the installer.
  const registrationSteps = buildGitOpsRegistrationSteps(
    getDownloadFormat(installerId).writeClusterRegistration,
    stepInput,
    shell,
  )
  return [...commonSteps, ...registrationSteps]
}
