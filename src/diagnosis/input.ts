import type { Finding } from '../core/checks/engine/rule.ts'
import type { InstallerDetails, Release } from '../core/index.ts'
import type { AvoidingChanges } from '../core/cluster/topology/trial/avoiding-changes.ts'
import type { Manifest } from '../core/chart/render/chart.ts'
import type { JsonObject } from '../core/text/json.ts'
import type { ShellWord } from '../core/text/shell/command.ts'
import type { Runbook } from '../operate/runbook/runbook.ts'

/**
 * The input of a diagnosis: the output that a user has pasted, and what else is known about the virtual
 * cluster.
 */
export interface DiagnosisInput {
  /** The pasted output, such as a log, an error of Helm or a table of kubectl. */
  readonly text: string
  /** The overrides in the user's values file, without the chart defaults; null without such a file. */
  readonly values: JsonObject | null
  readonly valuesAnalysis?: ValuesAnalysis
  /** The names under which printed commands refer to the values files. Later files override earlier ones. */
  readonly valuesFileNames?: readonly string[]
  /**
   * The release that the user asks about, from the values file or from command-line options. If the pasted
   * output is about another release, only read-only commands are printed.
   */
  readonly release?: Partial<Pick<Release, 'name' | 'namespace'>>
  /** The running version, if the user has stated it. Commands use it only if it includes the patch number. */
  readonly chartVersion?: string | undefined
  /** The tool that installed the release. If it is missing or null, it is inferred from the pasted output. */
  readonly installer?: (Pick<InstallerDetails, 'tool'> & Partial<InstallerDetails>) | null
  /**
   * The entry, such as "Pod stays Pending", that the user chose from the list of symptoms before pasting the
   * output.
   */
  readonly symptomChoiceId?: string
  /**
   * Builds the runbook for a release with the user's values. Repair steps take their backup and restore
   * commands from it.
   */
  readonly buildRunbook?: (
    release: Pick<Release, 'name' | 'namespace'>,
    installer: InstallerDetails,
    kubeContext?: ShellWord,
  ) => Runbook
}

/**
 * The results of rendering the chart and running the rules on the user's values. They can rule out causes.
 */
interface ValuesAnalysis {
  /** The overrides merged with the chart defaults. */
  readonly effectiveValues: JsonObject
  readonly manifests: readonly Manifest[]
  /** Only for a text about missing rights. */
  readonly avoidingChanges?: AvoidingChanges
  readonly findings: readonly Pick<Finding, 'rule' | 'paths' | 'title' | 'message' | 'traits'>[]
}
