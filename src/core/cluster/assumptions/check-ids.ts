import type { Config } from '../../config.ts'
import { getControlPlaneAccountName, addAccountToCheckId } from '../topology/cloud-use.ts'

// Drafts store the IDs of confirmed checks, and are read before the checks themselves are loaded.

/** Up to 1.8.0, this ID lacked the service account. */
const oldExportRolePattern = /^export-role\/[^/]+\/[^/]+\/\d+$/

/** Ties an old confirmation to the account of its draft, so that a later rename ends it. */
export function migrateCheckIds(config: Config): Config {
  const account = getControlPlaneAccountName(config.overrides, config.release.name)
  const confirmedChecks = config.confirmedChecks.map((id) =>
    oldExportRolePattern.test(id) ? addAccountToCheckId(id, account) : id,
  )
  return { ...config, confirmedChecks }
}
