import type { Severity } from '../../cluster/topology/severity.ts'
import type { StatedClusterFacts, ClusterPurpose } from '../../config.ts'
import type { JsonObject } from '../../text/json.ts'
import type { InstallerId } from '../../tool-names.ts'

// The types of `vcluster-wizard.yaml`, the file in which a team defines its own rules, severities, accepted
// findings and defaults. The field names are the keys in that file.

type JsonSchema = JsonObject | boolean

/** A team's own rule: a JSON Schema for values, or for the objects that the chart renders. */
export interface TeamRule {
  readonly id: string
  readonly title: string
  readonly reason: string
  readonly severity?: Severity
  /** The URL of a page that explains the rule. */
  readonly link?: string
  /** Limits the rule to virtual clusters with this purpose. */
  readonly purpose?: ClusterPurpose
  /** The schema for the values. A rule has either this or `objects`. */
  readonly values?: JsonSchema
  /** The schema for each rendered object. */
  readonly objects?: JsonSchema
  /**
   * A path in the values.
   * - In a rule with `values`, the schema applies only to this setting.
   * - In a rule with `objects`, the findings are shown at this setting.
   */
  readonly setting?: string
  /** Limits the schema for objects to one kind, such as `Service`. */
  readonly kind?: string
  /** Applies the schema for objects to one path in them, such as `spec.type`. */
  readonly field?: string
  /** `set` maps paths of settings to their new values; null removes a setting. */
  readonly fix?: { readonly title: string; readonly set: JsonObject }
}

/** Findings that a team has accepted for all of its files. */
interface TeamAcceptance {
  readonly rule: string
  /** Limits the acceptance to findings at or below this setting. */
  readonly path?: string
  readonly reason: string
  /** The last day on which the findings are accepted, such as `2027-03-31`. */
  readonly until?: string
}

/** Facts about the virtual clusters of a team and their host cluster. */
export interface TeamCluster extends Partial<
  Pick<StatedClusterFacts, 'platform' | 'nodes' | 'zones' | 'kubeVersion' | 'licence'>
> {
  readonly purpose?: ClusterPurpose
  readonly installer?: InstallerId
  /**
   * The name of a file with host facts, beside the team's file. It holds the output of the commands that
   * `vcluster-wizard cluster` prints.
   */
  readonly facts?: string
}

/** A ready-made configuration of a team. */
interface TeamStartingPoint {
  readonly title: string
  readonly summary?: string
  readonly values: JsonObject
}

/** The content of `vcluster-wizard.yaml`, as `team.schema.json` describes it. */
export interface TeamConfig {
  /** The name of the team. */
  readonly title?: string
  /** The URL of the team's own documentation. */
  readonly docs?: string
  readonly cluster?: TeamCluster
  /** Replaces the severities of rules, by rule ID. */
  readonly severities?: Readonly<Record<string, Severity | 'ignore'>>
  readonly accept?: readonly TeamAcceptance[]
  /** The rules whose findings nobody may accept. */
  readonly neverAccept?: readonly string[]
  /** Defaults for the options of the commands `lint`, `plan` and `whatif`. */
  readonly lint?: { readonly failOn?: Severity | 'never' }
  readonly plan?: { readonly chart?: string }
  readonly whatif?: {
    /**
     * The number of tainted nodes, on which the control plane cannot run, in addition to the ordinary nodes.
     */
    readonly tainted?: number
  }
  readonly startingPoints?: readonly TeamStartingPoint[]
  readonly rules?: readonly TeamRule[]
}
