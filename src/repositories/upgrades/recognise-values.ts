import { findSimilarName } from '../../core/chart/catalog/fields.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { isObject, type JsonObject } from '../../core/text/json.ts'
import { distinctiveSettings, hasVclusterInName } from '../evaluate/about-vcluster.ts'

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

/** Matches an indented section of legacy values, such as `  syncer:` in the data of a ConfigMap. */
export const embeddedLegacySectionPattern = new RegExp(
  `^[ \\t]+(?:${distinctiveLegacySections.join('|')}|vcluster|sync|isolation):`,
  'm',
)

const maxShortKeyLength = 5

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
  return hasVclusterInName(filePath) ? 'in-path' : 'none'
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
  if ('apiVersion' in values) return false
  const keysOfAllCharts = await loadKnownSettingsTree()
  const { knownSections, knownSettings, unknownSettingCount, hasUnknownSection } = compareKeys(
    values,
    keysOfAllCharts,
  )
  const knownPaths = [...knownSections, ...knownSettings]
  if (distinctiveSettings.some((path) => knownPaths.includes(path))) return true
  if (knownSections.length === 0) return false
  if (nameHint === 'usual-name') return true

  const areMostSettingsKnown = knownSettings.length > unknownSettingCount
  if (nameHint === 'in-path') {
    const areHalfOfSettingsKnown = knownSettings.length === unknownSettingCount
    return areMostSettingsKnown || (areHalfOfSettingsKnown && !hasUnknownSection)
  }
  if (hasUnknownSection || !knownSections.includes('controlPlane')) return false
  return areMostSettingsKnown || unknownSettingCount === 0
}

function compareKeys(values: JsonObject, keysOfAllCharts: KnownSettingsTree): KeyComparison {
  // Every chart has `global`, so it proves nothing.
  const writtenSections = Object.entries(values).filter(([key]) => key !== 'global')
  const knownSections: string[] = []
  const knownSettings: string[] = []
  let unknownSettingCount = 0
  for (const [writtenSection, content] of writtenSections) {
    const section = findIntendedKey(writtenSection, keysOfAllCharts)
    const keysOfSection = keysOfAllCharts.children.get(section ?? '')
    if (section === null || !keysOfSection) continue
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

/**
 * Returns the known key that `key` stands for, allowing for typos, or null. Short keys must match exactly,
 * because they are too alike.
 */
function findIntendedKey(key: string, { children: knownKeys }: KnownSettingsTree): string | null {
  if (knownKeys.has(key)) return key
  return key.length > maxShortKeyLength ? findSimilarName(key, [...knownKeys.keys()]) : null
}
