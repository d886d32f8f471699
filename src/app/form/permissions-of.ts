import { listAddedPermissions, apply, type LoadedChart, renderConfig } from '../../core/index.ts'
import { describePermissions } from '../base/text/permission-words.ts'
import type { Edit, Config } from '../../core/config.ts'

/**
 * Describes the RBAC permissions that a setting adds, by rendering the chart with and without it. Returns an
 * empty string if it adds none, or if the chart rejects the values in either case.
 */
export function describeAddedPermissions(
  config: Config,
  version: LoadedChart,
  editsToTurnOff: readonly Edit[],
): string {
  const before = renderConfig(apply(config, { edits: editsToTurnOff }), version).renderResult
  const after = renderConfig(config, version).renderResult
  if (!before?.ok || !after?.ok) return ''
  return describePermissions(listAddedPermissions(before.manifests, after.manifests), version.catalog)
}
