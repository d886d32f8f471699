import type { Config, Fleet, InstallerDetails } from '../../../config.ts'
import type { JsonObject } from '../../../text/json.ts'
import type { ShellOption, ShellWord } from '../../../text/shell/command.ts'
import { dumpYaml } from '../../../text/values/write-yaml.ts'
import type { DownloadFile } from '../shared/target.ts'
import type { SharedAndPerClusterValues } from './split.ts'

// The types and helpers with which each installer writes the files of a fleet. A fleet is a group of virtual
// clusters with shared values: either a list of names, or one for each pull request.

/** All files of a fleet are in this folder of the user's repository. */
export const fleetFolder = 'vclusters'

export interface FleetInput extends SharedAndPerClusterValues {
  readonly fleet: Fleet
  readonly config: Config
  readonly chartVersion: string
  /** The shared values, with the comments of the user. */
  readonly sharedValuesYaml: string
  /**
   * Returns the values of one virtual cluster that must stay out of Git. A fleet without such values has null
   * instead of a function.
   */
  readonly getSecretValues: ((name: string) => JsonObject) | null
}

/**
 * A placeholder for the name of the virtual cluster in secret values. The GitHub workflow or the Argo CD
 * ApplicationSet replaces it.
 */
export const secretValuesNamePlaceholder = '__VCLUSTER_NAME__'

/** A step that the user follows once the files are in the repository. */
export interface FleetStep {
  readonly id: string
  readonly title: string
  readonly note: string
  readonly commands: readonly string[]
}

export interface FleetOutput {
  /** File names are relative to the root of the repository. */
  readonly files: readonly DownloadFile[]
  readonly steps: readonly FleetStep[]
  readonly notes: readonly string[]
}

/** Writes a fleet for one installer. */
export type FleetWriter = (input: FleetInput) => FleetOutput

export interface FleetMember {
  readonly name: string
  readonly kind: Fleet['kind']
  /** The values of this virtual cluster that stay out of Git; null if there are none. */
  readonly secrets: JsonObject | null
}

/** How an installer installs more than one virtual cluster. */
export interface FleetSupport {
  /** Writes a fleet that has a list of names. */
  readonly writeNamedFleet: FleetWriter
  /** Null if the installer cannot create a virtual cluster for each pull request. */
  readonly writePullRequestFleet: FleetWriter | null
  /**
   * Returns the details of the installer that differ for a member of a fleet, such as the name of its Argo CD
   * Application or its values files.
   */
  readonly getMemberDetails: (member: FleetMember) => Partial<InstallerDetails>
  /** The files contain the URL of the Git repository that they are committed to. */
  readonly needsRepositoryUrl?: true
  /**
   * The installer fails if a release with the name exists, whereas other installers would upgrade that
   * release.
   */
  readonly failsIfReleaseExists?: true
}

/** The commands of an installer that a shell script runs for each virtual cluster. */
export interface InstallerScriptCommands {
  readonly formatInstallOrUpgrade: (
    release: Readonly<Record<'name' | 'namespace' | 'version', ShellWord>>,
    input: FleetInput,
    valuesFileOptions: readonly ShellOption[],
  ) => string
  readonly formatUninstall: (name: ShellWord, namespaceOption: ShellOption) => string
  /** False for the vCluster CLI, which the workflow must install. */
  readonly isPreinstalledOnGitHubRunners: boolean
}

export const createFleetFile = (
  name: string,
  text: string,
  language: DownloadFile['language'] = 'yaml',
): DownloadFile => ({
  name: `${fleetFolder}/${name}`,
  text,
  language,
})

/** Returns the URL of the user's Git repository, or a placeholder if they have not entered one. */
export const getFleetRepositoryUrl = ({ repository }: Fleet): string =>
  repository || 'https://github.com/OWNER/REPOSITORY.git'

export const formatKustomization = (fields: JsonObject): string =>
  dumpYaml({ apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization', ...fields })
