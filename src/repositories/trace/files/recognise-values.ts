import { findSimilarName } from '../../../core/chart/catalog/fields.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../../core/chart/catalog/lifetimes.ts'
import { isObject, type JsonObject } from '../../../core/text/json.ts'
import { distinctiveSettings, hasVclusterWord } from '../about-vcluster.ts'

// Guesses whether Helm values are meant for the vCluster chart. Values files have no `kind`, so the guess
// relies on their keys. The more the file's path suggests vCluster, the less the keys have to prove.

/**
 * How strongly a file path suggests vCluster. `usual-name`: the file has a name such as vcluster.yaml.
 * `in-path`: "vcluster" is elsewhere in the path.
 */
export type FileNameHint = 'usual-name' | 'in-path' | 'none'

/** Matches `vcluster.yaml` and `prod/vcluster-values.yml`. */
const usualFileNamePattern = /(?:^|[/\\])vcluster(?:[-_.]values)?\.ya?ml$/i

/**
 * The sections that identify legacy values, from before chart 0.20. Most of their other keys, such as
 * `replicas` and `service`, occur in any chart.
 */
const distinctiveLegacySections = ['syncer', 'mapServices', 'multiNamespaceMode', 'embeddedEtcd']

/** The sections that identify legacy values if the file's path also has "vcluster" in it. */
const likelyLegacySections = [
  ...distinctiveLegacySections,
  'vcluster',
  'sync',
  'isolation',
  'coredns',
  'etcd',
  'fallbackHostDns',
]

/**
 * Matches an indented section that is typical of vCluster's legacy values, such as `  syncer:` in the data of
 * a ConfigMap. Embedded values without such a section may belong to another chart.
 */
export const embeddedLegacySectionPattern = new RegExp(
  `^[ \\t]+(?:${distinctiveLegacySections.join('|')}|vcluster|sync|isolation):`,
  'm',
)

/** The keys on the first two levels of some values, compared with those of all vCluster charts. */
interface KeyComparison {
  /** The top-level keys that vCluster has, such as `sync`. */
  readonly knownSections: readonly string[]
  /** The keys in those sections that vCluster has, such as `sync.toHost`. */
  readonly knownSettings: readonly string[]
  /** The number of keys in those sections that vCluster does not have. */
  readonly unknownSettingCount: number
  readonly hasUnknownSection: boolean
}

export function getFileNameHint(filePath: string): FileNameHint {
  if (usualFileNamePattern.test(filePath)) return 'usual-name'
  return hasVclusterWord(filePath) ? 'in-path' : 'none'
}

/** Checks whether values are those of a vCluster chart before 0.20. */
export function areLegacyVclusterValues(values: JsonObject, nameHint: FileNameHint): boolean {
  if (nameHint === 'usual-name') return true
  const sections = nameHint === 'in-path' ? likelyLegacySections : distinctiveLegacySections
  return sections.some((section) => section in values)
}

/**
 * Checks whether values are those of a vCluster chart since 0.20. Much other software has `controlPlane`,
 * `sync` or `networking` too, so the keys in and beside those sections decide.
 */
export async function areCurrentVclusterValues(values: JsonObject, nameHint: FileNameHint): Promise<boolean> {
  const isKubernetesObject = 'apiVersion' in values
  if (isKubernetesObject) return false
  const keysOfAllCharts = await loadKnownSettingsTree()
  const comparison = compareKeys(values, keysOfAllCharts)
  const { knownSections, knownSettings } = comparison
  const knownPaths = [...knownSections, ...knownSettings]
  if (distinctiveSettings.some((path) => knownPaths.includes(path))) return true
  if (knownSections.length === 0) return false
  if (nameHint === 'usual-name') return true
  return nameHint === 'in-path' ? areKeysPlausible(comparison) : areKeysConvincing(comparison)
}

/**
 * The lenient test, for a path with "vcluster" in it. Most settings must be known. A tie, such as one known
 * and one unknown setting, or none of either, is enough if all sections are known.
 */
function areKeysPlausible({ knownSettings, unknownSettingCount, hasUnknownSection }: KeyComparison): boolean {
  const isTie = knownSettings.length === unknownSettingCount
  if (isTie) return !hasUnknownSection
  return knownSettings.length > unknownSettingCount
}

/**
 * The strict test, for a path without a hint. All sections must be known, `controlPlane` must be among them,
 * and any unknown settings must be a minority. So `controlPlane: {}` passes.
 */
function areKeysConvincing(comparison: KeyComparison): boolean {
  const { knownSections, knownSettings, unknownSettingCount, hasUnknownSection } = comparison
  if (hasUnknownSection || !knownSections.includes('controlPlane')) return false
  return unknownSettingCount === 0 || knownSettings.length > unknownSettingCount
}

function compareKeys(values: JsonObject, keysOfAllCharts: KnownSettingsTree): KeyComparison {
  // Every chart has `global`, so it proves nothing.
  const writtenSections = Object.entries(values).filter(([key]) => key !== 'global')
  const knownSections: string[] = []
  const knownSettings: string[] = []
  let unknownSettingCount = 0
  for (const [writtenSection, content] of writtenSections) {
    const section = findIntendedKey(writtenSection, keysOfAllCharts)
    if (section === null) continue
    const keysOfSection = keysOfAllCharts.children.get(section)
    if (!keysOfSection) continue
    knownSections.push(section)
    const allowsAnyKey = keysOfSection.children.has('*')
    if (allowsAnyKey || !isObject(content)) continue
    for (const writtenKey of Object.keys(content)) {
      const key = findIntendedKey(writtenKey, keysOfSection)
      if (key === null) unknownSettingCount++
      else knownSettings.push(`${section}.${key}`)
    }
  }
  const hasUnknownSection = knownSections.length < writtenSections.length
  return { knownSections, knownSettings, unknownSettingCount, hasUnknownSection }
}

const maxShortKeyLength = 5

/**
 * Returns the known key that `key` stands for, allowing for typos, or null. Short keys must match exactly,
 * because they are too alike.
 */
function findIntendedKey(key: string, { children: knownKeys }: KnownSettingsTree): string | null {
  if (knownKeys.has(key)) return key
  return key.length > maxShortKeyLength ? findSimilarName(key, [...knownKeys.keys()]) : null
}
