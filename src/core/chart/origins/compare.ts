import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'
import type { Manifest } from '../render/chart.ts'
import { type ItemPairing, pairItems } from './pair-items.ts'

// To find out which fields a setting affects, we render the chart again with that setting changed (a
// "trial"). This file compares the manifests of a trial with the real ones.

/** One difference between the real manifests and a trial, which is a render with changed values. */
export interface TrialDifference {
  /**
   * Begins with the index of the manifest. A line of a multi-line string counts as a list item. For `added`,
   * the parent's path.
   */
  readonly path: Path
  /** `ambiguous`: this item or an equal one is gone, and the lists do not show which. */
  readonly kind: 'changed' | 'gone' | 'added' | 'ambiguous'
  readonly before?: Json
  readonly after?: Json
}

/**
 * Renders the chart with other overrides, and returns how the manifests differ from the real ones; null if
 * the chart rejects them.
 */
export type Trial = (overrides: JsonObject) => readonly TrialDifference[] | null

function* findDifferences(before: Json, after: Json | undefined, path: Path): Generator<TrialDifference> {
  if (isSameJson(before, after)) return
  if (after === undefined) yield { path, kind: 'gone', before }
  else if (isObject(before) && isObject(after)) {
    for (const [key, value] of Object.entries(before))
      yield* findDifferences(value, getAtPath(after, [key]), [...path, key])
    for (const [key, value] of Object.entries(after))
      if (!Object.hasOwn(before, key)) yield { path, kind: 'added', after: { [key]: value } }
  } else if (Array.isArray(before) && Array.isArray(after)) yield* findListDifferences(before, after, path)
  else if (typeof before === 'string' && typeof after === 'string' && before.includes('\n'))
    yield* findListDifferences(before.split('\n'), after.split('\n'), path)
  else {
    // A map or list that became something else counts as gone.
    const wasContainer = typeof before === 'object' && before !== null
    yield { path, kind: wasContainer ? 'gone' : 'changed', before, after }
  }
}

/** Compares the item at `index` of the real list with its partner in the list `after`. */
function findItemDifferences(
  item: Json,
  index: number,
  after: JsonArray,
  { partners, ambiguousIndexes }: ItemPairing,
  path: Path,
): Iterable<TrialDifference> {
  if (ambiguousIndexes.has(index)) return [{ path, kind: 'ambiguous', before: item }]
  const partner = partners[index]
  return findDifferences(item, partner === undefined ? undefined : after[partner], path)
}

function* findListDifferences(before: JsonArray, after: JsonArray, path: Path): Generator<TrialDifference> {
  const pairing = pairItems(before, after)
  for (const [index, item] of before.entries())
    yield* findItemDifferences(item, index, after, pairing, [...path, String(index)])
  const pairedIndexes = new Set(pairing.partners)
  const addedItems = after.filter((_, index) => !pairedIndexes.has(index))
  if (addedItems.length > 0) yield { path, kind: 'added', after: addedItems }
}

/**
 * Lists how the manifests of a trial differ from the real ones. Objects are paired within their template
 * file, so a StatefulSet that becomes a Deployment counts as one changed object.
 */
export function compareTrial(
  realManifests: readonly Manifest[],
  trialManifests: readonly Manifest[],
): readonly TrialDifference[] {
  const trialsBySource = groupItems(trialManifests, ({ source }) => source)
  const realEntriesBySource = groupItems([...realManifests.entries()], ([, { source }]) => source)
  return [...realEntriesBySource].flatMap(([source, entries]) => {
    const before = entries.map(([, { object }]) => object)
    const after = (trialsBySource.get(source) ?? []).map(({ object }) => object)
    if (isSameJson(before, after)) return []
    const hasOneObjectEach = before.length === 1 && after.length === 1
    const pairing = hasOneObjectEach
      ? { partners: [0], ambiguousIndexes: new Set<number>() }
      : pairItems(before, after)
    return entries.flatMap(([manifestIndex, { object }], indexInFile) => [
      ...findItemDifferences(object, indexInFile, after, pairing, [String(manifestIndex)]),
    ])
  })
}
