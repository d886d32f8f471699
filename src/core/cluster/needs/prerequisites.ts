import type { Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import type { HostCheck } from './check.ts'

/** A step of an installation that a feature adds once the pods run. */
export interface LaterStep {
  readonly id: string
  readonly title: string
  readonly note: string
  readonly commands: readonly string[]
  /** Whether kubectl must point to the virtual cluster. */
  readonly isInside: boolean
}

/** Gets the effective values of any config, so it must look whether the feature is in use. */
export type ForFeature<Item> = (
  values: JsonObject,
  config: Pick<Config, 'release' | 'cluster'>,
) => readonly Item[]

/** What a feature needs beyond its settings. What the rendered objects name, such as a Secret of a pod, is found without it. */
export interface Prerequisites {
  /** What the host cluster must have. Install checks each, or creates it first if its help is a preparation. */
  readonly host?: ForFeature<HostCheck>
  readonly install?: ForFeature<LaterStep>
}
