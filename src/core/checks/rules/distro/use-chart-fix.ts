import { t } from '../../../../i18n/index.ts'
import { describeSettingOfLaterPatch } from '../../../chart/catalog/later-patch.ts'
import { chooseChartId } from '../../../chart/releases/resolve-version.ts'
import { toMinor } from '../../../text/formats/minor.ts'
import type { Path } from '../../../text/json.ts'
import { isInstalled } from '../../engine/fixes.ts'
import type { Fix, RawFinding, RuleContext } from '../../engine/rule.ts'

export const buildUseChartFix = (minor: string): Fix => ({
  kind: 'confirm',
  title: t`Use vCluster ${minor}`,
  patch: { chart: chooseChartId(minor) },
})

/** Returns null unless a later patch release accepts the setting. Removing it is then not offered. */
export function reportSettingOfLaterPatch(context: RuleContext, path: Path): RawFinding | null {
  const message = describeSettingOfLaterPatch(context.catalog, path)
  if (message === null) return null
  // An installed virtual cluster gets no fix, because it needs an upgrade plan. Nor is a package replaced.
  if (isInstalled(context) || context.catalog.userChart) return { paths: [path], message }
  const patch = { chart: chooseChartId(toMinor(context.catalog.chartVersion)), version: null }
  return { paths: [path], message, fix: { kind: 'confirm', title: t`Use the newest patch release`, patch } }
}
