import {
  listAddedPermissions,
  applyPatch,
  type LoadedChart,
  renderConfig,
  type Edit,
  type Config,
} from '../../../core/index.ts'
import { describePermissions } from '../../base/text/permission-words.ts'

/**
 * Describes the RBAC permissions that a setting adds, by rendering the chart with and without it. Returns an
 * empty string if it adds none, or if the chart rejects the values in either case.
 */
export function describeAddedPermissions(
  config: Config,
  chart: LoadedChart,
  turnOffEdits: readonly Edit[],
): string {
  const configWithoutSetting = applyPatch(config, { edits: turnOffEdits })
  const withoutSetting = renderConfig(configWithoutSetting, chart).renderResult
  const withSetting = renderConfig(config, chart).renderResult
  if (!withoutSetting?.ok || !withSetting?.ok) return ''
  const addedPermissions = listAddedPermissions(withoutSetting.manifests, withSetting.manifests)
  return describePermissions(addedPermissions, chart.catalog)
}
