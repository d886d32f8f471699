import {
  addedPermissions,
  apply,
  type Config,
  type Edit,
  type LoadedChart,
  renderConfig,
} from '../../core/index.ts'
import { permissionText } from '../base/text/permission-words.ts'

/**
 * Describes the RBAC permissions that a setting adds; `off` has the edits that turn it off. Empty if it adds none, or if the chart rejects
 * the values with or without it.
 */
export function permissionsOf(config: Config, version: LoadedChart, off: readonly Edit[]): string {
  const before = renderConfig(apply(config, { edits: off }), version).result
  const after = renderConfig(config, version).result
  if (!before?.ok || !after?.ok) return ''
  return permissionText(addedPermissions(before.manifests, after.manifests), version.catalog)
}
