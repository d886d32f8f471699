import type { Config, Fleet } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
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
