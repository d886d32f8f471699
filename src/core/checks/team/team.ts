import type { Severity } from '../../cluster/topology/severity.ts'
import type { StatedClusterFacts, ClusterPurpose } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import type { InstallerId } from '../../tool-names.ts'

// The types of `vcluster-wizard.yaml`, the file in which a team defines its own rules, severities, accepted
// findings and defaults.

/** A team's own rule: a JSON Schema for values, or for the objects that the chart renders. */
export interface TeamRule {
  readonly id: string
  readonly title: string
  readonly reason: string
  readonly severity?: Severity
  /** A page that explains the rule. */
  readonly link?: string
  /** Limits the rule to virtual clusters with this purpose. */
  readonly purpose?: ClusterPurpose
  /** The path of the setting that `values` checks, or at which a finding of `objects` is shown. */
  readonly setting?: string
  /** The schema for the values. A rule has either this or `objects`. */
  readonly values?: JsonObject | boolean
  /** The schema for rendered objects. `kind` limits it to one kind, and `field` to one path in them. */
  readonly objects?: JsonObject | boolean
  readonly kind?: string
  readonly field?: string
  /** `set` maps paths of settings to their new values; null removes a setting. */
  readonly fix?: { readonly title: string; readonly set: JsonObject }
}

/** Findings that a team has accepted for all of its files. */
interface TeamAccept {
  readonly rule: string
  readonly path?: string
  readonly reason: string
  /** The last day: `2027-03-31`. */
  readonly until?: string
}

/** Facts about the virtual clusters of a team and their host cluster. */
export interface TeamCluster extends Partial<
  Pick<StatedClusterFacts, 'platform' | 'nodes' | 'zones' | 'kubeVersion' | 'licence'>
> {
  readonly purpose?: ClusterPurpose
  readonly installer?: InstallerId
  /** A file beside this one, with the output of the commands that `vcluster-wizard cluster` prints. */
  readonly facts?: string
}

/** A ready-made configuration of a team. */
interface TeamStart {
  readonly title: string
  readonly summary?: string
  readonly values: JsonObject
}

/** The content of `vcluster-wizard.yaml`, as `team.schema.json` describes it. */
export interface Team {
  readonly title?: string
  readonly docs?: string
  readonly cluster?: TeamCluster
  readonly severities?: Readonly<Record<string, Severity | 'ignore'>>
  readonly accept?: readonly TeamAccept[]
  /** The rules whose findings nobody may accept. */
  readonly neverAccept?: readonly string[]
  /** Defaults for the options of the commands `lint`, `plan` and `whatif`. */
  readonly lint?: { readonly failOn?: Severity | 'never' }
  readonly plan?: { readonly chart?: string }
  readonly whatif?: { readonly tainted?: number }
  readonly startingPoints?: readonly TeamStart[]
  readonly rules?: readonly TeamRule[]
}
