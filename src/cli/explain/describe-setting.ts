import {
  formatChartVersion,
  type Catalog,
  findChartSetting,
  type ChartSetting,
  getAtPath,
  loadLifetimeLookup,
  type Path,
  findRelatedProFeature,
  severities,
  tierNames,
  measuredMemory,
  describeSettingOfLaterPatch,
} from '../../core/index.ts'
import { findYamlHelpText } from '../../wizard/help/index.ts'
import { findTranslatedSettingTitle } from '../../wizard/help/setting-title.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import type { SearchIndex } from '../../wizard/search/search-index.ts'
import {
  describeDefaultValue,
  describeSettingType,
  describeSettingVersions,
} from '../../wizard/help/describe-setting.ts'
import { documentedRules } from './documented-rules.ts'
import { formatColumns } from '../safe-text.ts'
import { type RuleSummary, summariseRule } from './summarise-rule.ts'
import { listMemoryEstimateRows } from './memory-estimate.ts'

// The text that `explain PATH` prints about one setting of the chart: its title and help, facts such as its
// type and default, the settings below it, and the rules that concern it.

/** A line such as `Type:     boolean`. It is left out if its text is empty. */
interface SettingFact {
  readonly label: string
  readonly text: string
}

const maxListedRules = 10
const labelWidth = 10

/**
 * Matches the start of a phrase such as "in versions 0.24 to 0.26", which the label "Versions" makes
 * redundant.
 */
const versionsPrefixPattern = /^in (versions? )?/

/** Describes the setting at a path. Returns null if no chart version has it. */
export async function describeSettingAtPath(
  path: Path,
  catalog: Catalog,
  index: SearchIndex,
): Promise<string | null> {
  const facts = await listFacts(path, catalog)
  if (!facts) return null
  const dottedPath = formatFullPath(path)
  const title = findTranslatedSettingTitle(path)
  const help = findYamlHelpText(path)
  return [
    title ? `${title} (${dottedPath})\n\n` : `${dottedPath}\n\n`,
    help ? `${help}\n\n` : '',
    ...facts.map(formatFact),
    formatMemoryEstimate(path),
    formatChildSettings(path, index),
    await formatRelatedRules(path),
  ].join('')
}

/**
 * Formats the IDs and titles of the first few rules under a heading. Returns '' if there are no rules.
 */
export function formatFirstRules(
  heading: string,
  rules: readonly Pick<RuleSummary, 'id' | 'title'>[],
): string {
  const rows = rules.slice(0, maxListedRules).map(({ id, title }) => [id, title])
  return formatTable(heading, rows)
}

/** Returns null if no chart version has the setting. */
async function listFacts(path: Path, catalog: Catalog): Promise<readonly SettingFact[] | null> {
  const setting = findChartSetting(catalog, path)
  const findVersionsWithSetting = await loadLifetimeLookup()
  const versionRange = findVersionsWithSetting(path)
  if (!setting && !versionRange) return null

  const facts = setting
    ? listCatalogFacts(setting, catalog)
    : [
        {
          label: 'Note',
          text:
            describeSettingOfLaterPatch(catalog, path) ??
            `chart ${formatChartVersion(catalog.minor)} does not have this setting`,
        },
      ]
  if (!versionRange) return facts
  const versionsText = describeSettingVersions(versionRange).replace(versionsPrefixPattern, '')
  return [...facts, { label: 'Versions', text: versionsText }]
}

function listCatalogFacts(setting: ChartSetting, catalog: Catalog): readonly SettingFact[] {
  const isSection = setting.hasFixedKeys
  const facts = isSection ? listSectionFacts(setting, catalog) : listValueFacts(setting, catalog)
  return [...facts, { label: 'Note', text: describeStatus(setting, catalog) }]
}

function listValueFacts(setting: ChartSetting, catalog: Catalog): readonly SettingFact[] {
  return [
    { label: 'Type', text: describeSettingType(setting) },
    { label: 'Default', text: formatDefault(setting, catalog) },
    { label: 'Licence', text: describeRequiredLicence(setting, catalog) ?? 'none' },
  ]
}

/** A section shows the default and the licence of its `enabled` key, if it has one. */
function listSectionFacts(section: ChartSetting, catalog: Catalog): readonly SettingFact[] {
  const typeFact = { label: 'Type', text: 'section' }
  const enabledSetting = findChartSetting(catalog, [...section.path, 'enabled'])
  if (!enabledSetting) {
    // The licence is not called "none" here, because settings inside the section may still need one.
    return [typeFact, { label: 'Licence', text: describeRequiredLicence(section, catalog) ?? '' }]
  }
  return [
    typeFact,
    { label: 'Default', text: `enabled: ${formatDefault(enabledSetting, catalog)}` },
    { label: 'Licence', text: describeRequiredLicence(enabledSetting, catalog) ?? 'none' },
  ]
}

function describeRequiredLicence({ path, needsLicence }: ChartSetting, catalog: Catalog): string | null {
  const feature = findRelatedProFeature(path, catalog.minor)
  if (feature) return `vCluster Platform, tier ${tierNames[feature.tier]} or higher`
  return needsLicence ? 'vCluster Platform' : null
}

/** Falls back to the chart's values, because the schema has no defaults for the keys of free-form maps. */
function formatDefault(setting: ChartSetting, catalog: Catalog): string {
  return describeDefaultValue(setting.default ?? getAtPath(catalog.defaults, setting.path))
}

function describeStatus(setting: ChartSetting, catalog: Catalog): string {
  if (setting.isRejectedByChart) return `chart ${formatChartVersion(catalog.minor)} rejects it`
  return setting.isDeprecated ? 'deprecated' : ''
}

/** Aligns all lines of the text to the right of the label. */
function formatFact({ label, text }: SettingFact): string {
  if (text === '') return ''
  const paddedLabel = `${label}:`.padEnd(labelWidth)
  const margin = ' '.repeat(labelWidth)
  const alignedText = text.trimEnd().replaceAll('\n', `\n${margin}`)
  return `${paddedLabel}${alignedText}\n`
}

function formatMemoryEstimate(path: Path): string {
  const table = formatTable('Estimated memory with shared nodes', listMemoryEstimateRows(path))
  return (
    table &&
    `${table}  From one run with ordinary pods. CPU is not estimated.\n  Every 100 large CRDs add ${measuredMemory.controlPlane.per100Crds} to the control plane, and ${measuredMemory.etcd.per100Crds} to etcd.\n`
  )
}

/** Lists the keys directly below a path that the selected chart version has. */
function formatChildSettings(parentPath: Path, index: SearchIndex): string {
  const childPrefix = `${formatFullPath(parentPath)}.`
  const rows: string[][] = []
  for (const { path, pathText, title, onlyInOtherVersions } of index.entriesByPath.values()) {
    const isChild = path.length === parentPath.length + 1 && pathText.startsWith(childPrefix)
    if (isChild && !onlyInOtherVersions) rows.push([path.at(-1) ?? '', title])
  }
  return formatTable('Settings', rows)
}

/**
 * Lists the rules that concern a setting, errors first. To find them, we look at the paths that each rule
 * reports for its own examples.
 */
async function formatRelatedRules(path: Path): Promise<string> {
  const dottedPath = path.join('.')
  const summaries = await Promise.all(documentedRules.map(summariseRule))
  const relatedRules = summaries
    .filter((summary) => summary.reportedPaths.some((findingPath) => isRelatedPath(findingPath, dottedPath)))
    .toSorted((a, b) => rankBySeverity(a) - rankBySeverity(b))
  const omittedCount = relatedRules.length - maxListedRules
  const omittedLine = omittedCount > 0 ? `  and ${omittedCount} more\n` : ''
  return formatFirstRules('Related rules', relatedRules) + omittedLine
}

/**
 * A finding concerns its own setting and the sections above it. A finding about a section also concerns the
 * section's `enabled` key.
 */
function isRelatedPath(findingPath: string, settingPath: string): boolean {
  const isSameOrBelow = findingPath === settingPath || findingPath.startsWith(`${settingPath}.`)
  return isSameOrBelow || settingPath === `${findingPath}.enabled`
}

/** Returns 0 for a rule that can report errors, and higher numbers for less severe rules. */
function rankBySeverity(rule: RuleSummary): number {
  return severities.findIndex((severity) => rule.severities.includes(severity))
}

function formatTable(heading: string, rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return ''
  // An empty first column indents the table.
  const indentedRows = rows.map((row) => ['', ...row])
  return `\n${heading}:\n${formatColumns(indentedRows)}`
}
