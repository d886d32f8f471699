import type { Side } from '../../cluster/changes/side.ts'
import type { RenderStop } from '../../cluster/changes/stops.ts'
import type { Config, Edit, Installer } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import type { RunbookSection } from './write.ts'

/** A step of the plan. Corrections of the values have edits. */
export interface PlanStep extends RunbookSection {
  readonly edits?: readonly Edit[]
  /** The change is complete without this step. Optional steps come last. */
  readonly isOptional?: true
}

export interface PlanInput {
  /** The new configuration, with the running release. */
  readonly config: Config
  readonly from: Side
  readonly to: Side
  /** The running values, adapted to each intermediate version, oldest first. */
  readonly between: readonly Side[]
  readonly renderStop: RenderStop
  /** Renders the new chart with other overrides. */
  readonly render: (overrides: JsonObject) => Side
  readonly installer: Installer
  /** Parts of `config.release` that are only assumed. Commands have NAME and NAMESPACE instead. */
  readonly unknown?: readonly ('name' | 'namespace')[]
}
