import type { InstallerTraits } from '../../tool-names.ts'
import type { FleetSupport } from './fleet/writer.ts'
import type { InstallerOperations } from './shared/operations.ts'
import type { DownloadFormat } from './shared/target.ts'

/**
 * Everything that we know about an installer, such as Helm or Flux. The inherited fields describe its files
 * and how to install them. Plans, rules and the page read these fields instead of comparing IDs. Only code
 * that parses the files of one installer asks for its ID.
 */
export interface InstallerSupport extends Omit<DownloadFormat, 'title'> {
  readonly traits: InstallerTraits
  /**
   * The installer cannot read values from a second file or a Secret, so its whole file is private if the
   * values contain a password.
   */
  readonly keepsSecretsInMainFile?: true
  /**
   * How the installer installs several virtual clusters with shared values; null if it installs only one at a
   * time.
   */
  readonly fleetSupport: FleetSupport | null
  /**
   * Says what happens to a release when its definition is removed from the repository. It is missing if that
   * depends on other files, as with Flux.
   */
  readonly describeRemoval?: (installer: { readonly isProtected: boolean }) => string
  /** How the installer upgrades, pauses and removes a release. */
  readonly operations: InstallerOperations
}
