import {
  buildFleetInstallSteps,
  type FleetOutput,
  placeholderRelease,
  insertPlaceholderReleaseName,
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
  { hasSecrets: hasSecretValues }: { readonly hasSecrets: boolean },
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
  // The steps need to know only about secrets that were not moved into a file of their own.
  const areSecretsInInstalledFiles = hasSecretValues && !hasSplitOffSecrets(fileInput, files)
  const stepInput = {
    ...view,
    config,
    chart: catalog,
    files: listFilesToInstall(files),
    hasSecrets: areSecretsInInstalledFiles,
    setUps,
  }
  if (!downloadFormat.valuesSource) {
    return { ...guideWithoutSteps, steps: buildInstallSteps(downloadFormat, stepInput, shell) }
  }

  // This installer is a command, which gets the values either directly or from a file.
  const valuesDelivery = chooseValuesDelivery(
    downloadFormat.valuesSource,
    buildDownloadValues(fileInput),
    hasSecretValues,
  )
  const steps = buildInstallSteps(downloadFormat, { ...stepInput, delivery: valuesDelivery }, shell)
  return { ...guideWithoutSteps, steps, valuesFileReason: valuesDelivery.reasonForFile }
}

/**
 * Checks whether the secrets were moved into the folder that Git ignores, while other files remain outside
 * it. With some installers, all files move there instead.
 */
function hasSplitOffSecrets(fileInput: DownloadInput, files: readonly DownloadFile[]): boolean {
  const areSecretsMoved = fileInput.secrets !== null
  return areSecretsMoved && files.some(({ name }) => !isInSecretsFolder(name))
}

/**
 * Lists the file names for the install commands. If all files are in the folder that Git ignores, an earlier
 * step changes into that folder, so its prefix is removed.
 */
function listFilesToInstall(files: readonly DownloadFile[]): readonly string[] {
  // The `.gitignore` of that folder is plain text, and is not installed.
  const names = files.filter(({ language }) => language !== 'text').map(({ name }) => name)
  return names.every(isInSecretsFolder) ? names.map((name) => name.replace(`${secretsFolder}/`, '')) : names
}

/** Builds the files and steps for a fleet. */
export function buildFleetGuide(
  fleet: Fleet,
  request: DeliveryRequest,
  { config, catalog, view, secrets }: DownloadInput,
  operations: ConfigOperations,
): InstallGuide {
  // Renaming the release to a made-up name reveals the values that depend on the name, and therefore differ
  // between the virtual clusters.
  const placeholderConfig = operations.performAction(config, {
    type: 'edit',
    patch: { release: placeholderRelease },
  })
  const valuesForPlaceholderName = operations.deriveView(placeholderConfig).minimalOverrides
  const fleetResult = buildFleetOutput(findFleetSupport(request.installerId), {
    fleet,
    config,
    catalog,
    valuesYaml: view.valuesYaml,
    valuesForPlaceholderName,
    secretPaths: secrets?.redactedSecrets.map(({ path }) => path) ?? [],
  })
  if (!fleetResult.ok) return buildFailedGuide(fleetResult.message)

  const { output } = fleetResult
  const memberSteps = buildMemberSteps(fleet, { ...request, config: placeholderConfig, catalog }, operations)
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
 * Builds the install steps for one member of a fleet, from a request whose config has the made-up release
 * name.
 */
function buildMemberSteps(
  fleet: Fleet,
  request: DeliveryRequest,
  operations: ConfigOperations,
): readonly InstallStep[] {
  const { config, catalog, shell } = request
  // The user may also have typed `each-vcluster` in the values, to stand for the name of each member. That
  // text is replaced by the made-up name too.
  const memberConfig = { ...config, overrides: insertPlaceholderReleaseName(config.overrides) }
  const mayOverwriteExistingRelease =
    hasListOfNames(fleet) && !findFleetSupport(request.installerId)?.failsIfReleaseExists
  const stepInput = {
    ...operations.deriveView(memberConfig),
    config: memberConfig,
    chart: catalog,
    files: ['values.yaml'],
    hasSecrets: false,
    setUps,
    // With this flag, the steps ask the user to check for each name that nothing is installed under it yet.
    isOneOfSeveral: mayOverwriteExistingRelease,
  }
  // The steps before and after the installation are the same for all installers, so Helm's are used.
  const commonSteps = buildInstallSteps(getDownloadFormat('helm'), stepInput, shell)
  // Only the steps that register the virtual cluster with Argo CD or Flux depend on the installer.
  const registrationSteps = buildGitOpsRegistrationSteps(
    getDownloadFormat(request.installerId).writeClusterRegistration,
    stepInput,
    shell,
  )
  return [...commonSteps, ...registrationSteps]
}
