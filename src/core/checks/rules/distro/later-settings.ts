import {
  explainSettingOfOtherVersions,
  type SettingOfOtherVersions,
  findSettingInOtherVersions,
  getBuiltInChartMinor,
} from '../../../chart/catalog/other-versions.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { adviseVersion, supportFactsDate } from '../../../chart/facts/support.ts'
import { isMinorAtLeast } from '../../../text/formats/minor.ts'
import type { Json, Path } from '../../../text/json.ts'
import { getAtPath, splitDottedPath, setAtPath } from '../../../text/values/tree.ts'
import { isInstalled } from '../../engine/fixes.ts'
import type { RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { buildUseChartFix } from './use-chart-fix.ts'

// These rules report settings that the chosen chart version rejects because they were only added in a later
// one.

/** A setting that was added in a later chart, with the ID and the texts of its rule. */
interface LaterSetting extends Pick<Rule, 'id' | 'title' | 'why' | 'alsoInDeploymentModes'> {
  readonly path: Path
  /** For example 21 if the setting exists since chart 0.21. */
  readonly firstChartMinor: number
  /** A valid value, for the example of the rule. */
  readonly sampleValue: Json
}

/** Popular settings that older charts do not have, with an explanation or an alternative. */
export const laterSettingRules: readonly Rule[] = [
  buildLaterSettingRule({
    id: 'db-connector',
    title: 'Database connectors need vCluster 0.21 or later',
    why: 'A connector gets the database credentials from vCluster Platform. Earlier charts need the full data source.',
    path: [...valuePaths.externalDatabase, 'connector'],
    firstChartMinor: 21,
    sampleValue: 'main',
  }),
  buildLaterSettingRule({
    id: 'db-identity-provider',
    title: 'Identity providers need vCluster 0.30 or later',
    why: 'They authenticate to the database with a cloud identity (aws) instead of a password.',
    path: [...valuePaths.externalDatabase, 'identityProvider'],
    firstChartMinor: 30,
    sampleValue: 'aws',
  }),
  buildLaterSettingRule({
    id: 'private-nodes-version',
    alsoInDeploymentModes: ['standalone', 'docker'],
    title: 'Private nodes need vCluster 0.26 or later',
    why: 'Earlier charts reject this section.',
    path: ['privateNodes'],
    firstChartMinor: 26,
    sampleValue: { enabled: true },
  }),
  buildLaterSettingRule({
    id: 'tlsroute-version',
    title: 'TLSRoute needs vCluster 0.34 or later',
    why: 'With earlier charts, use an Ingress with TLS passthrough or a load balancer.',
    path: splitDottedPath('controlPlane.tlsRoute'),
    firstChartMinor: 34,
    sampleValue: { enabled: true, host: 'team-a.example.com' },
  }),
]

function buildLaterSettingRule({ path, firstChartMinor, sampleValue, ...ruleFields }: LaterSetting): Rule {
  return {
    ...ruleFields,
    severity: 'error',
    versions: { to: `0.${firstChartMinor - 1}` },
    hidesSameSettingFindingsOf: ['value-key-unknown'],
    docs: [`loft-sh/vcluster chart/values.schema.json@v0.${firstChartMinor}.0`],
    check(context) {
      if (getAtPath(context.values, path) === undefined) return []
      const versionRange = findVersionsWithSetting(context, path)
      return versionRange ? [buildLaterSettingFinding(context, versionRange)] : []
    },
    examples: { bad: [{ overrides: setAtPath({}, path, sampleValue) }], good: [{}] },
  }
}

/**
 * Finds the range of other chart versions that accept the user's value at this path. Returns null if there
 * are none, or if the chart is not an official release.
 */
export function findVersionsWithSetting(
  { catalog, overrides }: RuleContext,
  path: Path,
): SettingOfOtherVersions | null {
  const builtInChartMinor = getBuiltInChartMinor(catalog)
  return findSettingInOtherVersions(builtInChartMinor, path, getAtPath(overrides, path))
}

/**
 * Builds the finding for a setting of a later chart. The fix switches to such a chart, since the user wants
 * the setting.
 */
export function buildLaterSettingFinding(
  context: RuleContext,
  versionRange: SettingOfOtherVersions,
): RawFinding {
  const finding = { paths: [versionRange.path], message: explainSettingOfOtherVersions(versionRange) }
  // An installed virtual cluster gets no fix, because it needs an upgrade plan.
  if (isInstalled(context)) return finding
  const version = chooseVersionWithSetting(context, versionRange)
  return { ...finding, fix: buildUseChartFix(version) }
}

/**
 * Chooses a chart version that has the setting, such as `0.36`. If the setting was removed again, this is the
 * last version that has it. Otherwise, it is the advised version, or the first version with the setting if
 * the advised one is too old.
 */
function chooseVersionWithSetting({ today }: RuleContext, versionRange: SettingOfOtherVersions): string {
  // The setting may be a section, in which the user has set a key that is newer still. That key then decides.
  const newestKeyRange = versionRange.newestNestedSetting
  const { first: firstVersion, last: lastVersion } = newestKeyRange ?? versionRange
  const isRemovedInLaterChart = lastVersion !== null
  if (isRemovedInLaterChart) return lastVersion
  const advisedVersion = adviseVersion({ today: today ?? supportFactsDate }).minor
  return isMinorAtLeast(advisedVersion, firstVersion) ? advisedVersion : firstVersion
}
