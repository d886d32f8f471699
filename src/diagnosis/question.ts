import type { InstallerDetails, Release } from '../core/config.ts'
import type { Manifest } from '../core/chart/render/chart.ts'
import type { JsonObject, Path } from '../core/text/json.ts'
import type { Runbook } from '../core/operate/runbook/runbook.ts'

/**
 * The input of a diagnosis: the output that a user has pasted, and what else is known about the virtual
 * cluster.
 */
export interface DiagnosisInput {
  readonly text: string
  /** The values of the open file; null without one. */
  readonly values: JsonObject | null
  /** The rendered chart and the findings for these values, which can rule out causes. */
  readonly derived?: {
    readonly effective: JsonObject
    readonly manifests: readonly Manifest[]
    readonly findings: readonly {
      readonly rule: string
      readonly paths: readonly Path[]
      readonly title: string
      readonly message: string
    }[]
  }
  /** The names of the values files in commands; later ones win. */
  readonly files?: readonly string[]
  /**
   * Names of the release in the open file or in options. If the text is about another one, no command changes
   * anything.
   */
  readonly release?: Partial<Pick<Release, 'name' | 'namespace'>>
  /** The running version, if the user has stated it. Commands use it only if it includes the patch number. */
  readonly chartVersion?: string | undefined
  /** The tool that installed the release; without it, the text decides. */
  readonly installer?: (Pick<InstallerDetails, 'tool'> & Partial<InstallerDetails>) | null
  /** The symptom that was chosen before its output was pasted. */
  readonly choice?: string
  /**
   * Returns the runbook of the open file for a release. Repair steps take their backup and restore commands
   * from it.
   */
  readonly runbookFor?: (
    release: Pick<Release, 'name' | 'namespace'>,
    installer: InstallerDetails,
    context?: string,
  ) => Runbook
}
