import { findSimilarName } from '../../chart/catalog/fields.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { findChildForSegment } from '../../text/values/pattern-tree.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { isLegacyKey, legacyKeyRenames } from './legacy/legacy-format.ts'

// vCluster 0.20 changed the format of its values completely. This file detects whether values have the old
// (legacy) or the present format. `Lifetimes` is the tree of all settings since 0.20.

/**
 * Returns the current path of a legacy key, or of the map that now contains its settings. Only paths that
 * `exists` accepts are considered.
 */
export function findCurrentPathForLegacyKey(path: Path, exists: (place: Path) => boolean): Path | null {
  const dottedPath = path.join('.')
  const places = legacyKeyRenames.flatMap(({ from, to }) => {
    if (from !== dottedPath && !from.startsWith(`${dottedPath}.`)) return []
    const suffix = from.slice(dottedPath.length)
    // `syncer.storage.size` became `….volumeClaim.size`, so `syncer.storage` is now `….volumeClaim`.
    return to.endsWith(suffix) ? [to.slice(0, to.length - suffix.length)] : []
  })
  const paths = places.map((place) => place.split('.')).filter(exists)
  // Of several paths, prefer the one with the same name.
  const name = path.at(-1)?.toLowerCase()
  return paths.find((place) => place.at(-1)?.toLowerCase() === name) ?? paths[0] ?? null
}

/**
 * `present`: for charts since 0.20. `old`: for earlier charts. `either`: all keys mean the same in both
 * formats. `foreign`: no key is a vCluster setting.
 */
type ValuesFormat = 'empty' | 'present' | 'either' | 'old' | 'foreign'

/**
 * Detects the format by the majority of top-level keys, and of those below keys that both formats have
 * (`sync`, `rbac`, `telemetry`).
 */
export function detectValuesFormat(values: JsonObject, tree: KnownSettingsTree): ValuesFormat {
  const keys = Object.keys(values)
  if (keys.length === 0) return 'empty'
  const votes = { present: 0, old: 0, either: 0 }
  countVotes([], values, tree, votes)
  // A file with mostly current settings is for a current chart, even if it contains an old key.
  if (votes.old > votes.present) return 'old'
  if (votes.present > 0) return 'present'
  if (votes.either > 0) return 'either'
  // A typo in the only key does not make the file foreign.
  return keys.slice(0, 20).some((key) => findSimilarName(key, [...tree.children.keys()]))
    ? 'present'
    : 'foreign'
}

interface Votes {
  present: number
  old: number
  either: number
}

/** Counts a vote for each key that only one format has. For a key that both have, the keys below it vote. */
function countVotes(path: Path, value: Json, node: KnownSettingsTree, votes: Votes): void {
  if (!isObject(value) || path.length > 3) return
  for (const [key, item] of Object.entries(value)) {
    const child = findChildForSegment(node, key)
    const isOld = isLegacyKey([...path, key])
    if (child && !isOld) votes.present++
    else if (isOld && !child) votes.old++
    else if (child) {
      votes.either++
      countVotes([...path, key], item, child, votes)
    }
  }
}

/**
 * Checks whether at least half of the top-level keys are vCluster settings. A map only counts if it is empty
 * or one of its keys is known too.
 */
export function hasMostlyKnownKeys(values: JsonObject, tree: KnownSettingsTree): boolean {
  const entries = Object.entries(values)
  const knownEntries = entries.filter(([key, value]) => {
    const node = findChildForSegment(tree, key)
    if (!node && !isLegacyKey([key])) return false
    const childKeys = isObject(value) ? Object.keys(value) : []
    return (
      childKeys.length === 0 ||
      childKeys.some(
        (childKey) => (node && findChildForSegment(node, childKey)) || isLegacyKey([key, childKey]),
      )
    )
  })
  return knownEntries.length * 2 >= entries.length
}
