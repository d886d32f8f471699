import type { JsonObject } from '../../core/text/json.ts'
import type { RemovalOutcome } from './pruning.ts'
import type { InstallerWithObjects, InstallerObject } from './installer-object.ts'

// Types for comparing how a release is installed before and after a change. The "installer" is the set of
// Flux, Argo CD, Terraform or Helmfile objects that install it.

/** One side of a change: the release before it, or after it. */
export interface InstallerInput {
  /** Null if this side has only values. The installer is then assumed to stay as the other side has it. */
  readonly definition: InstallerWithObjects | null
  /** The chart version: an exact one or a range. */
  readonly version: string | null
  readonly values: JsonObject
}

/** Both sides of a change. */
export interface InstallerComparison {
  readonly before: InstallerInput & { readonly definition: InstallerWithObjects }
  readonly after: InstallerInput & { readonly definition: InstallerWithObjects }
  /**
   * Predicts what happens to the release if one of its owners no longer applies it. For example, the Flux
   * Kustomization that applies a HelmRelease is an owner. The prediction needs the whole repository.
   */
  readonly predictOwnerLoss?: ((owner: InstallerObject) => RemovalOutcome | null) | undefined
}
