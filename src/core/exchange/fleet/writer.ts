import type { Config, Fleet, Installer } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import type { Option, Word } from '../../text/shell/command.ts'
import { dumpYaml } from '../../text/values/write-yaml.ts'
import type { TargetFile } from '../targets/target.ts'
import type { SplitValues } from './split.ts'

/** All files of a fleet are in this folder of the user's repository. */
export const fleetFolder = 'vclusters'

export interface FleetInput extends SplitValues {
  readonly fleet: Fleet
  readonly config: Config
  readonly chartVersion: string
  /** The shared values, with the comments of the user. */
  readonly sharedText: string
  /** The values of one virtual cluster that must stay out of Git; null if there are none. */
  readonly secretFor: ((name: string) => JsonObject) | null
}

/** Stands for the name in secret values that a tool fills in for each virtual cluster. */
export const nameToken = '__VCLUSTER_NAME__'

/** A step that a tool needs once the files are in the repository. */
export interface FleetStep {
  readonly id: string
  readonly title: string
  readonly note: string
  readonly commands: readonly string[]
}

export interface FleetOutput {
  /** Their names begin at the root of the repository. */
  readonly files: readonly TargetFile[]
  readonly steps: readonly FleetStep[]
  readonly notes: readonly string[]
}

/** Writes a fleet for one tool. */
export type FleetWriter = (input: FleetInput) => FleetOutput

export interface FleetMember {
  readonly name: string
  readonly kind: Fleet['kind']
  /** Its values that stay out of Git; null if there are none. */
  readonly secrets: JsonObject | null
}

/** How a tool installs more than one virtual cluster. */
export interface FleetSupport {
  readonly several: FleetWriter
  /** Null if it cannot follow pull requests. */
  readonly pullRequests: FleetWriter | null
  /** The object and the files from which one of the virtual clusters is installed. */
  readonly member: (member: FleetMember) => Partial<Installer>
  /** Its files contain the URL of their own repository. */
  readonly needsRepository?: true
  /** It fails on a release that exists, where other tools would upgrade it. */
  readonly rejectsUsedNames?: true
}

/** A tool that a shell script runs for each virtual cluster. */
export interface ScriptedTool {
  readonly installOrUpgrade: (
    release: Readonly<Record<'name' | 'namespace' | 'version', Word>>,
    input: FleetInput,
    valuesFiles: readonly Option[],
  ) => string
  readonly uninstall: (name: Word, namespace: Option) => string
  /** GitHub's runners have it already. Otherwise, it is the vCluster CLI, which the workflow installs. */
  readonly isOnRunners: boolean
}

export const fleetFile = (
  name: string,
  text: string,
  language: TargetFile['language'] = 'yaml',
): TargetFile => ({
  name: `${fleetFolder}/${name}`,
  text,
  language,
})

/** Stands in for a URL that the user has not given. */
export const repositoryUrl = ({ repository }: Fleet): string =>
  repository || 'https://github.com/OWNER/REPOSITORY.git'

export const kustomizationText = (fields: JsonObject): string =>
  dumpYaml({ apiVersion: 'kustomize.config.k8s.io/v1beta1', kind: 'Kustomization', ...fields })
