import { t } from '../../i18n/index.ts'
import { type Catalog, chartMinorsNewestFirst } from '../chart/catalog/catalog.ts'
import { findChartSetting } from '../chart/catalog/fields.ts'
import type { HelmRejection } from '../chart/catalog/validate.ts'
import { getReleaseNotesUrl, isNewerThanRules } from '../chart/releases/resolve-version.ts'
import type { LoadedChart } from '../chart/render-config.ts'
import type { JsonObject } from '../text/json.ts'
import { formatPath } from '../text/values/tree.ts'
import type { Finding } from './engine/rule.ts'
import { fileRuleIds } from './team/file-rules.ts'

// Says what we cannot know about a chart that is newer than our rules. With its package, the schema and the
// manifests are exact. Without it, a built-in chart stands in, which cannot judge the keys that it lacks.

type RuleFields = Pick<Finding, 'severity' | 'title' | 'why' | 'docs'>

export const getNewerChartRuleFields = (): RuleFields => ({
  severity: 'info',
  title: t`This version is newer than the rules`,
  why: t`A release can change how vCluster behaves without changing its chart. The release notes list such changes.`,
  docs: ['https://github.com/loft-sh/vcluster/releases'],
})

export const getUncheckedKeyRuleFields = (): RuleFields => ({
  severity: 'info',
  title: t`Setting not checked`,
  why: t`Only the package of a newer chart can tell a new setting from a typo.`,
  docs: [],
})

const isAboutUnknownKey = (catalog: Catalog, { path = [] }: HelmRejection): boolean =>
  path.length > 0 && findChartSetting(catalog, path) === null

/** Lets a chart render despite unknown keys, so that the other values are still checked. */
export function tolerateUnknownKeys(standIn: LoadedChart): LoadedChart {
  const { catalog, chart } = standIn
  const validate: typeof chart.validate = (values, version) =>
    chart.validate(values, version).filter((rejection) => !isAboutUnknownKey(catalog, rejection))
  return { ...standIn, chart: { ...chart, validate } }
}

export function listNewerChartFindings(
  { catalog, chart }: LoadedChart,
  effectiveValues: JsonObject,
  missingVersion: string | undefined,
): readonly Finding[] {
  if (missingVersion === undefined) {
    if (!isNewerThanRules(catalog.minor)) return []
    const message = t`The settings and manifests of ${catalog.chartVersion} are exact, but the rules and upgrade notes end with ${chartMinorsNewestFirst[0] ?? ''}.`
    return [buildNote(catalog.chartVersion, message)]
  }
  const uncheckedKeys = chart
    .validate(effectiveValues, catalog.chartVersion)
    .filter((rejection) => isAboutUnknownKey(catalog, rejection))
    .map(({ path = [] }) => ({
      ...getUncheckedKeyRuleFields(),
      rule: fileRuleIds.valueNotChecked,
      paths: [path],
      message: t`${formatPath(path)} is not checked: chart ${catalog.chartVersion} lacks it, but ${missingVersion} may have it.`,
    }))
  const message = t`Chart ${missingVersion} is not built in, so the values are checked against ${catalog.chartVersion}.`
  return [buildNote(missingVersion, message), ...uncheckedKeys]
}

function buildNote(version: string, message: string): Finding {
  return {
    ...getNewerChartRuleFields(),
    rule: fileRuleIds.chartNewerThanRules,
    paths: [],
    configField: 'chart',
    message,
    docs: [getReleaseNotesUrl(version)],
  }
}
