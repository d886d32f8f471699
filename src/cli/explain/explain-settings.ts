import { loadSettingLifetimes, parseValuesPath } from '../../core/index.ts'
import { isPathQuery } from '../../wizard/search/query.ts'
import { searchSettings } from '../../wizard/search/search.ts'
import type { SearchEntry } from '../../wizard/search/search-entries.ts'
import { describeSettingVersions } from '../../wizard/help/describe-setting.ts'
import { lensFieldsByElementId } from '../../wizard/steps/field-index.ts'
import { documentedRules } from './documented-rules.ts'
import { toLogSafeText } from '../safe-text.ts'
import { UsageError } from '../usage-error.ts'
import { loadChartVersionOrThrow } from '../input/built-in-charts.ts'
import { type SearchIndex, buildSearchIndex } from '../../wizard/search/search-index.ts'
import { describeSettingAtPath, formatFirstRules } from './describe-setting.ts'

// The part of `explain` that deals with settings: it describes the setting at a path, or searches the
// settings for words.

const maxSearchResults = 5
const maxSimilarSettings = 3

/**
 * The search index comes from the web form. Besides settings, the index has the form's fields that edit only
 * a part of a setting. The `pathText` of such a field is the path of the setting, a slash, and the name of
 * the part. There are two kinds of parts:
 * - A part whose name the form has made up, as in `affinity/SPOT`.
 * - A command-line flag, as in `extraArgs/--max-requests-inflight`. Only a flag has this separator.
 */
const flagSeparator = '/--'

/**
 * Describes the setting if the query is a path, and otherwise lists the settings and rules that match its
 * words.
 * @throws UsageError if nothing matches
 */
export async function explainSettings(query: string, chartVersion: string): Promise<string> {
  const { catalog } = await loadChartVersionOrThrow(chartVersion)
  const index = buildSearchIndex(catalog, await loadSettingLifetimes())
  const isPath = isPathQuery(query) || index.entriesByPath.has(query)
  const path = isPath ? parseValuesPath(query) : null
  if (!path) return formatMatches(query, index)

  const description = await describeSettingAtPath(path, catalog, index)
  if (description === null) throw new UsageError(describeUnknownSetting(query, index))
  return toLogSafeText(description)
}

function describeUnknownSetting(query: string, index: SearchIndex): string {
  const similarPaths = findBestMatches(query, index)
    .slice(0, maxSimilarSettings)
    .map(({ pathText }) => pathText)
  const suggestion = similarPaths.length > 0 ? `; similar: ${similarPaths.join(', ')}` : ''
  return `unknown setting ${JSON.stringify(query)}${suggestion}`
}

/** @throws UsageError if neither a setting nor a rule matches */
function formatMatches(query: string, index: SearchIndex): string {
  const settings = findBestMatches(query, index)
  const rules = documentedRules.filter(({ id }) => hasWholeWords(id, query))
  if (settings.length === 0 && rules.length === 0) {
    throw new UsageError(`no setting or rule matches ${JSON.stringify(query)}`)
  }
  const settingList = settings.map(formatSearchResult).join('\n')
  const ruleTable = formatFirstRules('Rules', rules)
  const hint = '\nFor details, run "vcluster-wizard explain" with a path or the ID of a rule.\n'
  // The rule table and the hint each start with a blank line. If no setting matches, the output would start
  // with a blank line, which is trimmed.
  return `${settingList}${ruleTable}${hint}`.trimStart()
}

function findBestMatches(query: string, index: SearchIndex): readonly SearchEntry[] {
  return searchSettings([index], query, canAppearInValuesFile).slice(0, maxSearchResults)
}

/** Accepts settings and command-line flags. Rejects the parts whose names the form has made up. */
function canAppearInValuesFile({ pathText }: SearchEntry): boolean {
  // This map has all fields that edit a part of a setting. Its keys are texts such as `affinity/SPOT`.
  const isWholeSetting = !lensFieldsByElementId.has(pathText)
  const isFlag = pathText.includes(flagSeparator)
  return isWholeSetting || isFlag
}

/** For example, the ID `etcd-replicas-even` has the words "etcd replicas", but not "etcd rep". */
function hasWholeWords(ruleId: string, words: string): boolean {
  const hyphenatedWords = words.toLowerCase().replaceAll(' ', '-')
  // With a hyphen at both ends, a match can only start and end between words.
  return `-${ruleId}-`.includes(`-${hyphenatedWords}-`)
}

/** Formats a heading such as `PATH  TITLE  (deprecated)`, with the help below it. */
function formatSearchResult(entry: SearchEntry): string {
  const remarks = listRemarks(entry)
  const headingParts = [
    entry.pathText.replace(flagSeparator, ' --'),
    entry.title,
    remarks.length > 0 ? `(${remarks.join(', ')})` : '',
  ]
  const heading = headingParts.filter(Boolean).join('  ')
  const helpLine = entry.help ? `  ${entry.help}\n` : ''
  return `${heading}\n${helpLine}`
}

function listRemarks({ onlyInOtherVersions, needsLicence, isDeprecated }: SearchEntry): readonly string[] {
  const remarks = [
    onlyInOtherVersions ? describeSettingVersions(onlyInOtherVersions) : '',
    needsLicence ? 'needs a licence' : '',
    isDeprecated ? 'deprecated' : '',
  ]
  return remarks.filter((remark) => remark !== '')
}
