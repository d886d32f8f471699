import {
  type Catalog,
  describe,
  type Field,
  get,
  listLifetimes,
  loadLifetimes,
  type Path,
  proFeatureAround,
  readPath,
  severities,
  tierNames,
} from '../core/index.ts'
import { helpAt } from '../wizard/help/index.ts'
import { titleAt } from '../wizard/help/title-at.ts'
import { pathText } from '../wizard/search/path-text.ts'
import { isPathQuery } from '../wizard/search/query.ts'
import { indexOf, type SearchIndex, searchSettings } from '../wizard/search/search.ts'
import type { SettingDoc } from '../wizard/search/setting-docs.ts'
import { defaultText, typeText, versionsText } from '../wizard/help/setting-words.ts'
import { partFields } from '../wizard/steps/pages.ts'
import { requireVersion } from './command.ts'
import { documentedRules } from './documented-rules.ts'
import { columns, logText } from './print.ts'
import { type RuleSummary, summariseRule } from './summarise-rule.ts'
import { UsageError } from './usage-error.ts'

const maxResults = 5
const maxRules = 10

const section = (title: string, rows: readonly (readonly string[])[]): string =>
  rows.length === 0 ? '' : `\n${title}:\n${columns(rows.map((row) => ['', ...row]))}`

const rankOf = (rule: RuleSummary): number => severities.findIndex((one) => rule.severities.includes(one))

/**
 * Lists the rules whose examples report the setting at `path` or one below it, errors first. For `a.enabled`, rules that report the section
 * `a` count too.
 */
async function relatedRules(path: Path): Promise<string> {
  const text = path.join('.')
  const related = (await Promise.all(documentedRules.map(summariseRule))).filter(({ settings }) =>
    settings.some((one) => `${one}.`.startsWith(`${text}.`) || `${one}.enabled` === text),
  )
  const rest = related.length - maxRules
  const rows = related
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, maxRules)
    .map(({ id, title }) => [id, title])
  return section('Related rules', rows) + (rest > 0 ? `  and ${rest} more\n` : '')
}

function licenceText({ path, pro }: Field, catalog: Catalog): string {
  const feature = proFeatureAround(path, catalog.minor)
  if (feature) return `vCluster Platform, tier ${tierNames[feature.tier]} or higher`
  return pro ? 'vCluster Platform' : 'none'
}

/** Falls back to the chart defaults, because the schema has no defaults for the keys of free-form maps. */
const defaultOf = (facts: Field, catalog: Catalog): string =>
  defaultText(facts.default ?? get(catalog.defaults, facts.path))

/**
 * Label and text of each fact about a setting; the text is empty if the fact does not apply. A section shows the default and licence of its
 * `enabled` key.
 */
function factRows(facts: Field, catalog: Catalog): readonly (readonly [string, string])[] {
  const value = facts.closed ? describe(catalog, [...facts.path, 'enabled']) : facts
  const licence = licenceText(value ?? facts, catalog)
  return [
    ['Type', facts.closed ? 'section' : typeText(facts)],
    ['Default', value ? `${facts.closed ? 'enabled: ' : ''}${defaultOf(value, catalog)}` : ''],
    // A section without `enabled` does not show "none", because settings inside it may still need a licence.
    ['Licence', value || licence !== 'none' ? licence : ''],
    ['Note', facts.rejected ? `chart ${catalog.minor} rejects it` : facts.deprecated ? 'deprecated' : ''],
  ]
}

/** Everything about a setting; null if no chart version has it. */
async function settingText(path: Path, catalog: Catalog, { docs }: SearchIndex): Promise<string | null> {
  const facts = describe(catalog, path)
  const lifetime = (await loadLifetimes())(path)
  if (!facts && !lifetime) return null
  const text = pathText(path)
  const [title, help] = [titleAt(path), helpAt(path)]
  const rows = [
    ...(facts
      ? factRows(facts, catalog)
      : [['Note', `chart ${catalog.minor} does not have this setting`] as const]),
    ...(lifetime ? [['Versions', versionsText(lifetime).replace(/^in (versions? )?/, '')] as const] : []),
  ]
  const below = [...docs.values()].filter(
    (doc) => !doc.elsewhere && doc.path.length === path.length + 1 && doc.text.startsWith(`${text}.`),
  )
  return [
    title ? `${title} (${text})\n\n` : `${text}\n\n`,
    help ? `${help}\n\n` : '',
    ...rows
      .filter(([, value]) => value !== '')
      .map(
        ([name, value]) =>
          `${`${name}:`.padEnd(10)}${value.trimEnd().replaceAll('\n', `\n${' '.repeat(10)}`)}\n`,
      ),
    section(
      'Settings',
      below.map((doc) => [doc.path.at(-1) ?? '', doc.title]),
    ),
    await relatedRules(path),
  ].join('')
}

function resultText({ text, title, help, elsewhere, pro, deprecated }: SettingDoc): string {
  const marks = [
    elsewhere && versionsText(elsewhere),
    pro && 'needs a licence',
    deprecated && 'deprecated',
  ].filter(Boolean)
  // The search index writes a flag after a slash: `extraArgs/--max-requests-inflight`. Print it after a space.
  const heading = [text.replace('/--', ' --'), title, marks.length > 0 && `(${marks.join(', ')})`].filter(
    Boolean,
  )
  return `${heading.join('  ')}\n${help ? `  ${help}\n` : ''}`
}

/**
 * Excludes form fields that edit part of a value, such as `affinity/SPOT`, because a values file has no such name. Command-line flags are
 * kept.
 */
const isSetting = ({ text }: SettingDoc): boolean => !partFields.has(text) || text.includes('/--')

/** Explains the setting at a path, or lists the best results for words. @throws UsageError if there are none */
export async function explainSettings(query: string, chart: string): Promise<string> {
  const { catalog } = await requireVersion(chart)
  const index = indexOf(catalog, await listLifetimes())
  const path = isPathQuery(query) || index.docs.has(query) ? readPath(query) : null
  const setting = path && (await settingText(path, catalog, index))
  if (setting) return logText(setting)
  const found = searchSettings([index], query, isSetting).slice(0, maxResults)
  if (path) {
    const similar = found.slice(0, 3).map(({ text }) => text)
    throw new UsageError(
      `unknown setting ${JSON.stringify(query)}${similar.length > 0 ? `; similar: ${similar.join(', ')}` : ''}`,
    )
  }
  const rules = documentedRules.filter(({ id }) =>
    `-${id}-`.includes(`-${query.toLowerCase().replaceAll(' ', '-')}-`),
  )
  if (found.length + rules.length === 0)
    throw new UsageError(`no setting or rule matches ${JSON.stringify(query)}`)
  const rows = rules.slice(0, maxRules).map(({ id, title }) => [id, title])
  return `${found.map(resultText).join('\n')}${section('Rules', rows)}\nFor details, run "vcluster-wizard explain" with a path or the ID of a rule.\n`.trimStart()
}
