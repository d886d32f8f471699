import type { FoundRelease } from '../found-release.ts'
import type { SetOption } from '../helm-set.ts'
import type { ImportNote, ReleaseNameAndNamespace } from '../result.ts'

/** The parsed arguments of a command that installs vCluster. */
export interface InstallCommand {
  /** The values files in order; `-` is standard input. */
  readonly valuesFileNames: readonly string[]
  /** `--set`, `--set-string` and the like. */
  readonly setOptions: readonly SetOption[]
  readonly chart: Omit<FoundRelease['chart'], 'versionSource'>
  readonly release: ReleaseNameAndNamespace
  /** The release name as the command spells it, also if it has a variable: `team-${ID}`. */
  readonly rawReleaseName: string | null
  /**
   * `upgrade` replaces the values of an earlier command for the same release. `reuse` is an upgrade that
   * merges its values into them.
   */
  readonly operation: 'install' | 'upgrade' | 'reuse'
  /** Whether it only prints what it would install. */
  readonly isPreview: boolean
  /**
   * Whether it has something that the command that we print would lack, such as another context, repository
   * or plugin.
   */
  readonly hasUnreproducibleOptions: boolean
  readonly notes: readonly ImportNote[]
}
