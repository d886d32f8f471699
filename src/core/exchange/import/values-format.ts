import { nearestKey } from '../../chart/catalog/fields.ts'
import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import { patternBelow } from '../../text/values/pattern-tree.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { isOldKey, oldNames } from './legacy/legacy-format.ts'

/** The current path of an old key, or of the map that contained its settings: the first one accepted by `isThere`. */
export function presentPlace(path: Path, isThere: (place: Path) => boolean): Path | null {
  const text = path.join('.')
  const places = oldNames.flatMap(({ from, to }) => {
    if (from !== text && !from.startsWith(`${text}.`)) return []
    const below = from.slice(text.length)
    return to.endsWith(below) ? [to.slice(0, -below.length || undefined)] : []
  })
  const paths = places.map((place) => place.split('.')).filter(isThere)
  // Of several paths, prefer the one with the same name.
  const name = path.at(-1)?.toLowerCase()
  return paths.find((place) => place.at(-1)?.toLowerCase() === name) ?? paths[0] ?? null
}

/** `old`: for earlier charts. `either`: all keys mean the same in both formats. `foreign`: no key is a vCluster setting. */
type ValuesFormat = 'empty' | 'present' | 'either' | 'old' | 'foreign'

/** Detects the format by the majority of top-level keys, and of those below keys that both formats have (`sync`, `rbac`, `telemetry`). */
export function valuesFormat(values: JsonObject, tree: Lifetimes): ValuesFormat {
  const keys = Object.keys(values)
  if (keys.length === 0) return 'empty'
  const votes = { present: 0, old: 0, either: 0 }
  vote([], values, tree, votes)
  // A file with mostly current settings is for a current chart, even if it contains an old key.
  if (votes.old > votes.present) return 'old'
  if (votes.present > 0) return 'present'
  if (votes.either > 0) return 'either'
  // A typo in the only key does not make the file foreign.
  return keys.slice(0, 20).some((key) => nearestKey(key, [...tree.below.keys()])) ? 'present' : 'foreign'
}

interface Votes {
  present: number
  old: number
  either: number
}

/** Keys of only one format decide; for keys of both, the keys below them do. */
function vote(path: Path, value: Json, node: Lifetimes, votes: Votes): void {
  if (!isObject(value) || path.length > 3) return
  for (const [key, item] of Object.entries(value)) {
    const below = patternBelow(node, key)
    const isOld = isOldKey([...path, key])
    if (below && !isOld) votes.present++
    else if (isOld && !below) votes.old++
    else if (below) {
      votes.either++
      vote([...path, key], item, below, votes)
    }
  }
}

/** Whether at least half of the keys are settings of a chart that also has something below them. */
export function mostlyKnown(values: JsonObject, tree: Lifetimes): boolean {
  const entries = Object.entries(values)
  const known = entries.filter(([key, value]) => {
    const node = patternBelow(tree, key)
    if (!node && !isOldKey([key])) return false
    const below = isObject(value) ? Object.keys(value) : []
    return (
      below.length === 0 ||
      below.some((inner) => (node && patternBelow(node, inner)) || isOldKey([key, inner]))
    )
  })
  return known.length * 2 >= entries.length
}
