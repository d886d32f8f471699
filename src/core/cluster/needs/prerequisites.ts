import type { Config } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import type { HostCheck } from './check.ts'

// The types with which a feature, such as backups or alerts, adds to the installation instructions: checks of
// the host cluster before the installation, and steps after it.

/** A step of an installation that a feature adds once the pods run. */
export interface PostInstallStep {
  readonly id: string
  readonly title: string
  readonly note: string
  readonly commands: readonly string[]
  /** Whether kubectl must point to the virtual cluster. */
  readonly runsInVirtualCluster: boolean
}

/**
 * A function that lists the checks or steps of one feature. It is called for every config, so it must return
 * none if the feature is off.
 */
export type ListFromValues<CheckOrStep> = (
  effectiveValues: JsonObject,
  config: Pick<Config, 'release' | 'cluster'>,
) => readonly CheckOrStep[]

/**
 * What a feature adds to the installation instructions. Objects that the manifests refer to, such as a Secret
 * of a pod, are found automatically and need not be listed.
 */
export interface InstallContributions {
  /**
   * Lists what the host cluster must have. The instructions verify each object. If a check has a
   * `preparation`, which are commands that create the object, the instructions start with those commands.
   */
  readonly listHostChecks?: ListFromValues<HostCheck>
  readonly listPostInstallSteps?: ListFromValues<PostInstallStep>
}
