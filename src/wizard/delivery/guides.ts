import {
  buildFleetInstallSteps,
  placeholderRelease,
  insertPlaceholderReleaseName,
  writeFleet,
} from '../../core/exchange/installers/fleet/index.ts'
import {
  buildDeployIntoSteps,
  getFleetSupport,
  chooseValuesDelivery,
  type InstallStep,
  buildInstallSteps,
  isPrivateFile,
  privateFolder,
  type TargetFile,
  buildTargetFiles,
  type DownloadInput,
  getTarget,
  buildDownloadValues,
  type ValuesDelivery,
} from '../../core/exchange/installers/index.ts'
import { setUps } from '../set-ups/index.ts'
import type { BoundChart, DeliveryRequest } from './request.ts'
import { buildFleetReadme, withShareLink } from './file-notes.ts'
import type { Fleet } from '../../core/config.ts'

// Builds the install guide for one virtual cluster or for a fleet: the files for an installer such as Helm or
// Flux (the "target"), and the steps to apply them.

/** Files, and how to install them. */
export interface InstallGuide {
  /** The main file comes first. */
  readonly files: readonly TargetFile[]
  readonly steps: readonly InstallStep[]
  readonly notes: readonly string[]
  /** The reason why the values are in a file and not in the command; null if there is none. */
  readonly inFile: ValuesDelivery['inFile']
  /** The reason why there are no files, if there are none. */
  readonly problem: string | null
}

export const buildEmptyGuide = (problem: string | null): InstallGuide => ({
  files: [],
  steps: [],
  notes: [],
  inFile: null,
  problem,
})

/** Builds the files and steps for a fleet: several named virtual clusters, or one for each pull request. */
export function buildFleetGuide(
  fleet: Fleet,
  { target, shell }: DeliveryRequest,
  { config, catalog, view, secrets }: DownloadInput,
  chart: BoundChart,
): InstallGuide {
  // `probe` is a stand-in name and namespace. It reveals the values that depend on the name of a virtual
  // cluster.
  const probeConfig = chart.perform(config, { type: 'edit', patch: { release: placeholderRelease } })
  const output = writeFleet(getFleetSupport(target), {
    fleet,
    config,
    catalog,
    text: view.valuesYaml,
    probed: chart.derive(probeConfig).minimalOverrides,
    secretPaths: secrets?.redactedSecrets.map(({ path }) => path) ?? [],
  })
  // A string is the reason why the files cannot be written.
  if (typeof output === 'string') return buildEmptyGuide(output)

  // Build the steps for one member of the fleet, which has the stand-in name.
  const memberConfig = { ...probeConfig, overrides: insertPlaceholderReleaseName(probeConfig.overrides) }
  const installInput = {
    ...chart.derive(memberConfig),
    config: memberConfig,
    chart: catalog,
    files: ['values.yaml'],
    hasSecrets: false,
    setUps,
    isOneOfSeveral: fleet.kind === 'several' && !getFleetSupport(target)?.failsIfReleaseExists,
  }
  // The steps before and after the installation are the same for all tools, so Helm's are used. Only the
  // steps for the tool's `deployInto` differ.
  const commonSteps = [
    ...buildInstallSteps(getTarget('helm'), installInput, shell),
    ...buildDeployIntoSteps(getTarget(target).writeWorkloadDeployment, installInput, shell),
  ]
  const files = [
    ...output.files,
    ...(fleet.kind === 'several' ? [buildFleetReadme(getTarget(target).title, output.notes)] : []),
  ]
  return {
    ...buildEmptyGuide(null),
    ...output,
    files,
    steps: buildFleetInstallSteps(fleet, output, commonSteps, shell),
  }
}

/**
 * Builds the files and steps for one virtual cluster. A running one (`cluster.previous`) gets no steps here,
 * because its upgrade plan has them.
 */
export function buildSingleClusterGuide(
  { config, catalog, view, target, shell, link }: DeliveryRequest,
  input: DownloadInput,
  hasSecrets: boolean,
): InstallGuide {
  const result = buildTargetFiles(target, input)
  if (!result.ok) return buildEmptyGuide(result.message)
  // Shell scripts are left out, because the steps show the commands.
  const files = result.files
    .filter(({ language }) => language !== 'shell')
    .map((file) => withShareLink(file, link))
  const guide = { ...buildEmptyGuide(null), files, notes: result.notes }
  if (config.cluster.previous) return guide
  const { valuesSource } = getTarget(target)
  const delivery = valuesSource && chooseValuesDelivery(valuesSource, buildDownloadValues(input), hasSecrets)
  const hasSeparateSecretFiles = input.secrets !== null && files.some(({ name }) => !isPrivateFile(name))
  const installInput = {
    ...view,
    config,
    chart: catalog,
    files: listFilesToInstall(files),
    hasSecrets: hasSecrets && !hasSeparateSecretFiles,
    setUps,
    ...(delivery && { delivery }),
  }
  return {
    ...guide,
    steps: buildInstallSteps(getTarget(target), installInput, shell),
    inFile: delivery?.inFile ?? null,
  }
}

/**
 * Lists the file names for the install commands. If all files are in the private folder, an earlier step
 * changes into that folder, so its prefix is removed.
 */
function listFilesToInstall(files: readonly TargetFile[]): readonly string[] {
  const names = files.filter(({ language }) => language !== 'text').map(({ name }) => name)
  return names.every(isPrivateFile) ? names.map((name) => name.replace(`${privateFolder}/`, '')) : names
}
