import {
  type Catalog,
  findChartSetting,
  type ChartSetting,
  getAtPath,
  loadSettingLifetimes,
  loadLifetimeLookup,
  type Path,
  findRelatedProFeature,
  parseValuesPath,
  severities,
  tierNames,
} from '../core/index.ts'
import { findHelpText } from '../wizard/help/index.ts'
import { findTranslatedSettingTitle } from '../wizard/help/setting-title.ts'
import { formatFullPath } from '../wizard/search/path-text.ts'
import { isPathQuery } from '../wizard/search/query.ts'
import { searchSettings } from '../wizard/search/search.ts'
import type { SearchEntry } from '../wizard/search/search-entries.ts'
import {
  describeDefaultValue,
  describeSettingType,
  describeSettingVersions,
} from '../wizard/help/setting-words.ts'
import { lensFieldsByElementId } from '../wizard/steps/field-index.ts'
import { documentedRules } from './documented-rules.ts'
import { formatColumns, toLogSafeText } from './safe-text.ts'
import { type RuleSummary, summariseRule } from './summarise-rule.ts'
import { UsageError } from './usage-error.ts'
import { loadBuiltInChartOrThrow } from './built-in-charts.ts'
import { type SearchIndex, buildSearchIndex } from '../wizard/search/search-index.ts'

// The part of `explain` that deals with settings: it describes the setting at a path, or searches the
// settings for words.

const maxResults = 5
const maxRules = 10
const maxSimilarSettings = 3
const labelColumns = 10

const formatSection = (title: string, rows: readonly (readonly string[])[]): string =>
  rows.length === 0 ? '' : `\n${title}:\n${formatColumns(rows.map((row) => ['', ...row]))}`

const rankBySeverity = (rule: RuleSummary): number =>
  severities.findIndex((severity) => rule.severities.includes(severity))

/**
 * Lists the rules whose examples report the setting at `path` or one below it, errors first. For `a.enabled`,
 * rules that report the section `a` count too.
 */
async function formatRelatedRules(path: Path): Promise<string> {
  const text = path.join('.')
  const related = (await Promise.all(documentedRules.map(summariseRule))).filter(({ settings }) =>
    settings.some((setting) => `${setting}.`.startsWith(`${text}.`) || `${setting}.enabled` === text),
  )
  const omittedCount = related.length - maxRules
  const rows = related
    .toSorted((a, b) => rankBySeverity(a) - rankBySeverity(b))
    .slice(0, maxRules)
    .map(({ id, title }) => [id, title])
  return formatSection('Related rules', rows) + (omittedCount > 0 ? `  and ${omittedCount} more\n` : '')
}

function describeLicence({ path, needsLicence }: ChartSetting, catalog: Catalog): string {
  const feature = findRelatedProFeature(path, catalog.minor)
  if (feature) return `vCluster Platform, tier ${tierNames[feature.tier]} or higher`
  return needsLicence ? 'vCluster Platform' : 'none'
}

/**
 * Formats the default of a setting. It falls back to the chart's values, because the schema has no defaults
 * for the keys of free-form maps.
 */
const formatDefault = (field: ChartSetting, catalog: Catalog): string =>
  describeDefaultValue(field.default ?? getAtPath(catalog.defaults, field.path))

function describeStatus(field: ChartSetting, catalog: Catalog): string {
  if (field.isRejectedByChart) return `chart ${catalog.minor} rejects it`
  return field.isDeprecated ? 'deprecated' : ''
}

/**
 * Returns a label and a text for each fact about a setting. The text is empty if the fact does not apply. A
 * section (`closed`) shows the default and licence of its `enabled` key.
 */
function listFactRows(field: ChartSetting, catalog: Catalog): readonly (readonly [string, string])[] {
  const isSection = field.hasFixedKeys
  const valueField = isSection ? findChartSetting(catalog, [...field.path, 'enabled']) : field
  const licence = describeLicence(valueField ?? field, catalog)
  return [
    ['Type', isSection ? 'section' : describeSettingType(field)],
    ['Default', valueField ? `${isSection ? 'enabled: ' : ''}${formatDefault(valueField, catalog)}` : ''],
    // A section without `enabled` does not show "none", because settings inside it may still need a licence.
    ['Licence', valueField || licence !== 'none' ? licence : ''],
    ['Note', describeStatus(field, catalog)],
  ]
}

/**
 * Describes a setting with its facts, children and related rules. Returns null if no chart version has it.
 */
async function describeSetting(path: Path, catalog: Catalog, { docs }: SearchIndex): Promise<string | null> {
  const field = findChartSetting(catalog, path)
  // The lifetime says which chart versions have the setting.
  const lifetime = (await loadLifetimeLookup())(path)
  if (!field && !lifetime) return null
  const text = formatFullPath(path)
  const [title, help] = [findTranslatedSettingTitle(path), findHelpText(path)]
  const rows = [
    ...(field
      ? listFactRows(field, catalog)
      : [['Note', `chart ${catalog.minor} does not have this setting`] as const]),
    ...(lifetime
      ? [['Versions', describeSettingVersions(lifetime).replace(/^in (versions? )?/, '')] as const]
      : []),
  ]
  // `elsewhere` is set for a setting that only other chart versions have.
  const children = [...docs.values()].filter(
    (doc) =>
      !doc.onlyInOtherVersions && doc.path.length === path.length + 1 && doc.pathText.startsWith(`${text}.`),
  )
  return [
    title ? `${title} (${text})\n\n` : `${text}\n\n`,
    help ? `${help}\n\n` : '',
    ...rows
      .filter(([, value]) => value !== '')
      .map(
        ([name, value]) =>
          `${`${name}:`.padEnd(labelColumns)}${value.trimEnd().replaceAll('\n', `\n${' '.repeat(labelColumns)}`)}\n`,
      ),
    formatSection(
      'Settings',
      children.map((doc) => [doc.path.at(-1) ?? '', doc.title]),
    ),
    await formatRelatedRules(path),
  ].join('')
}

function formatSearchResult({
  pathText,
  title,
  help,
  onlyInOtherVersions,
  needsLicence,
  isDeprecated,
}: SearchEntry): string {
  const marks = [
    onlyInOtherVersions && describeSettingVersions(onlyInOtherVersions),
    needsLicence && 'needs a licence',
    isDeprecated && 'deprecated',
  ].filter(Boolean)
  // The search index writes a flag after a slash: `extraArgs/--max-requests-inflight`. Print it after a
  // space.
  const heading = [pathText.replace('/--', ' --'), title, marks.length > 0 && `(${marks.join(', ')})`].filter(
    Boolean,
  )
  return `${heading.join('  ')}\n${help ? `  ${help}\n` : ''}`
}

/**
 * Excludes form fields that edit part of a value, such as `affinity/SPOT`, because a values file has no such
 * name. Command-line flags are kept.
 */
const isSetting = ({ pathText }: SearchEntry): boolean =>
  !lensFieldsByElementId.has(pathText) || pathText.includes('/--')

/**
 * Explains the setting at a path, or lists the best results for words. @throws UsageError if there are none
 */
export async function explainSettings(query: string, chart: string): Promise<string> {
  const { catalog } = await loadBuiltInChartOrThrow(chart)
  const index = buildSearchIndex(catalog, await loadSettingLifetimes())
  const path = isPathQuery(query) || index.docs.has(query) ? parseValuesPath(query) : null
  const setting = path && (await describeSetting(path, catalog, index))
  if (setting) return toLogSafeText(setting)
  const results = searchSettings([index], query, isSetting).slice(0, maxResults)
  if (path) {
    const similar = results.slice(0, maxSimilarSettings).map(({ pathText }) => pathText)
    throw new UsageError(
      `unknown setting ${JSON.stringify(query)}${similar.length > 0 ? `; similar: ${similar.join(', ')}` : ''}`,
    )
  }
  // The words must be whole parts of the ID: "etcd replicas" finds `etcd-replicas-even`.
  const rules = documentedRules.filter(({ id }) =>
    `-${id}-`.includes(`-${query.toLowerCase().replaceAll(' ', '-')}-`),
  )
  if (results.length + rules.length === 0)
    throw new UsageError(`no setting or rule matches ${JSON.stringify(query)}`)
  const rows = rules.slice(0, maxRules).map(({ id, title }) => [id, title])
  return `${results.map(formatSearchResult).join('\n')}${formatSection('Rules', rows)}\nFor details, run "vcluster-wizard explain" with a path or the ID of a rule.\n`.trimStart()
}
