import { readConfigHash } from '../../chart/render/chart.ts'
import type { Config, InstallerDetails } from '../../config.ts'
import type { Json } from '../../text/json.ts'
import {
  findOmittedSecrets,
  findPlaceholderPaths,
  isRenderedByChart,
} from '../../text/values/placeholders.ts'
import { redact } from '../secrets/redact.ts'
import { canPredictConfigHash } from './etcd-rebuild/limits.ts'
import type { Upgrade } from './upgrade.ts'

// If only values change, the chart's hash of them is the only proof that the change has arrived.

/** Returns the hash that only the new values give, or null unless we are sure of it. */
export function findNewConfigHash(
  { from, to }: Pick<Upgrade, 'from' | 'to'>,
  installer: InstallerDetails,
  config: Pick<Config, 'cluster' | 'notSecret'>,
): string | null {
  if (installer.hasVersionRange || from.rejectedOriginal) return null
  if (!canPredictConfigHash(to, installer, config.cluster) || mayHaveVariable(to.overrides, installer))
    return null
  // A plan is shared, and even the start of a hash lets its reader test guesses of a password.
  const hasSecrets = redact(to.overrides, config.notSecret).redactedSecrets.length > 0
  if (hasSecrets || findOmittedSecrets(to.overrides).length > 0) return null
  const hash = readConfigHash(to.manifests)
  return hash === readConfigHash(from.manifests) ? null : hash
}

/** Terraform and the owner of an Application also replace variables within a text of several lines. */
function mayHaveVariable(values: Json, { tool, owners }: InstallerDetails): boolean {
  if (findPlaceholderPaths(values).some((path) => !isRenderedByChart(path))) return true
  const replacesVariables = tool === 'terraform' || owners !== undefined
  return replacesVariables && /[$%{]\{(?!")/.test(JSON.stringify(values))
}
