import { t } from '../../i18n/index.ts'
import { type Catalog, chartMinorsNewestFirst } from '../chart/catalog/catalog.ts'
import { getReleaseNotesUrl, isNewerThanRules } from '../chart/releases/resolve-version.ts'
import type { LoadedChart } from '../chart/render-config.ts'
import type { JsonObject } from '../text/json.ts'
import { formatPath, isPathPrefix } from '../text/values/tree.ts'
import type { Finding } from './engine/rule.ts'
import { fileRuleIds } from './team/file-rules.ts'
import { appendPackageAdvice, isUnknownKey, listBackports } from '../chart/unseen-patch.ts'
import { canRenderChartExactly, describeChartDoubt } from '../chart/catalog/seen-releases.ts'
import { compareSeverity } from '../cluster/topology/severity.ts'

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
  why: t`Only the package of a newer chart can tell a new setting from a typo. Rules cannot check a setting that a newer chart has moved or removed.`,
  docs: [],
})

/** Lets a chart render despite unknown keys, so that the other values are still checked. */
export function tolerateUnknownKeys(standIn: LoadedChart): LoadedChart {
  const { catalog, chart } = standIn
  const validate: typeof chart.validate = (values, version) =>
    chart.validate(values, version).filter((rejection) => !isUnknownKey(catalog, rejection.path))
  return { ...standIn, chart: { ...chart, validate } }
}

export function listNewerChartFindings(
  { catalog, chart }: LoadedChart,
  effectiveValues: JsonObject,
  missingVersion: string | undefined,
): readonly Finding[] {
  if (missingVersion === undefined) {
    if (!isNewerThanRules(catalog.minor)) return listUncheckedNotes(catalog)
    const message = t`The settings and manifests of ${catalog.chartVersion} are exact, but the rules and upgrade notes end with ${chartMinorsNewestFirst[0] ?? ''}.`
    return [buildNote(catalog.chartVersion, message), ...listUncheckedNotes(catalog)]
  }
  const uncheckedKeys = chart
    .validate(effectiveValues, catalog.chartVersion)
    .filter((rejection) => isUnknownKey(catalog, rejection.path))
    .map(({ path = [] }) => ({
      ...getUncheckedKeyRuleFields(),
      rule: fileRuleIds.valueNotChecked,
      paths: [path],
      message: t`${formatPath(path)} is not checked: chart ${catalog.chartVersion} lacks it, but ${missingVersion} may have it.`,
    }))
  const message = t`Chart ${missingVersion} is not built in, so the values are checked against ${catalog.chartVersion}.`
  return [buildNote(missingVersion, message), ...uncheckedKeys]
}

const maxNamedSettings = 5

function describeMissingSettings({ chartVersion, missingPaths = [] }: Catalog): string | null {
  if (missingPaths.length === 0) return null
  const names = missingPaths.slice(0, maxNamedSettings).map((path) => formatPath(path))
  if (missingPaths.length > maxNamedSettings) names.push('…')
  return t`Chart ${chartVersion} lacks these settings or their defaults, so their rules are not checked: ${names.join(', ')}`
}

function listUncheckedNotes(catalog: Catalog): readonly Finding[] {
  const message = catalog.isPackageMissing ? describeChartDoubt(catalog) : describeMissingSettings(catalog)
  if (message === null) return []
  return [
    {
      ...getUncheckedKeyRuleFields(),
      rule: fileRuleIds.valueNotChecked,
      paths: [],
      configField: 'chart',
      message,
    },
  ]
}

/** In a patch release that we have not seen, a possible backport gets one warning instead of errors. */
export function adaptFindingsToUnseenPatch(
  findings: readonly Finding[],
  loadedChart: LoadedChart,
  effectiveValues: JsonObject,
): readonly Finding[] {
  const { catalog } = loadedChart
  if (canRenderChartExactly(catalog)) return findings
  const backports = listBackports(loadedChart, effectiveValues)
  const otherFindings = findings.flatMap((finding) => {
    const [path = []] = finding.paths
    if (finding.severity !== 'error' || finding.teamName !== undefined || !isUnknownKey(catalog, path))
      return finding
    if (backports.some((backport) => isPathPrefix(backport.path, path))) return []
    return { ...finding, message: appendPackageAdvice(finding.message, catalog) }
  })
  const warnings = backports.map(({ path, message }): Finding => ({
    ...getUncheckedKeyRuleFields(),
    rule: fileRuleIds.valueNotChecked,
    severity: 'warning',
    paths: [path],
    message,
  }))
  return [...otherFindings, ...warnings].toSorted(compareSeverity)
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
