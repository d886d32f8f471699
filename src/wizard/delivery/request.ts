import type { Shell, TargetId } from '../../core/exchange/installers/index.ts'
import type { Catalog, Config, View } from '../../core/index.ts'
import type { Action } from '../actions/action.ts'
import type { SecretChoice } from './secrets.ts'

/**
 * `tool`: the files and steps for the selected tool. `text`: the values file of the editor, valid or not. `manifests`: all objects in one
 * file. `everything`: the files for all tools.
 */
export type Parcel = 'tool' | 'text' | 'manifests' | 'everything'

/** The input of `deliver`. The number of virtual clusters comes from `config.cluster.fleet`. */
export interface DeliveryRequest {
  readonly config: Config
  readonly catalog: Catalog
  readonly view: View
  readonly parcel: Parcel
  readonly target: TargetId
  readonly shell: Shell
  /** The chart's address in an OCI registry, for Flux; empty for the public repository. */
  readonly ociChart: string
  /** The share link, which is added to the files as a comment; null for none. */
  readonly link: string | null
  /** The user's choices about secrets, by `Delivery.question`. */
  readonly answers: Readonly<Record<string, SecretChoice>>
}

/** `derive` and `perform`, bound to the loaded chart. */
export interface BoundChart {
  readonly derive: (config: Config) => View
  readonly perform: (config: Config, action: Action) => Config
}
