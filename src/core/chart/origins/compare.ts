import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'
import type { Manifest } from '../render/chart.ts'
import { type ItemPairing, pairItems } from './pair-items.ts'

// To find out which fields a setting affects, we render the chart again with that setting changed (a
// "trial"). This file compares the manifests of a trial with the real ones.

export interface TrialDifference {
  /**
   * Begins with the index of the manifest. A line of a multi-line string counts as a list item. For `added`,
   * this is the path of the parent.
   */
  readonly path: Path
  /**
   * `gone`: only the real manifests have the value. `added`: only the trial has it. `ambiguous`: the trial
   * has fewer copies of a repeated list item, so this copy may or may not be gone.
   */
  readonly kind: 'changed' | 'gone' | 'added' | 'ambiguous'
  readonly realValue?: Json
  readonly trialValue?: Json
}

/**
 * Renders the chart with other overrides, and returns how the manifests differ from the real ones. It returns
 * null if the chart rejects the overrides.
 */
export type RunTrial = (overrides: JsonObject) => readonly TrialDifference[] | null

/** A real manifest, with its position among all manifests. */
interface IndexedManifest extends Manifest {
  readonly manifestIndex: number
}

/** Two versions of a list, and which of their items belong together. */
interface PairedLists {
  readonly realItems: JsonArray
  readonly trialItems: JsonArray
  readonly pairing: ItemPairing
}

/**
 * Lists how the manifests of a trial differ from the real ones. Objects are paired within their template
 * file, so a StatefulSet that becomes a Deployment counts as one changed object.
 */
export function compareTrial(
  realManifests: readonly Manifest[],
  trialManifests: readonly Manifest[],
): readonly TrialDifference[] {
  const indexedManifests = realManifests.map(({ source, object }, manifestIndex) => ({
    source,
    object,
    manifestIndex,
  }))
  const realManifestsByFile = groupItems(indexedManifests, ({ source }) => source)
  const trialManifestsByFile = groupItems(trialManifests, ({ source }) => source)
  return [...realManifestsByFile].flatMap(([file, manifests]) =>
    compareTemplateFile(manifests, trialManifestsByFile.get(file) ?? []),
  )
}

function compareTemplateFile(
  realManifests: readonly IndexedManifest[],
  trialManifests: readonly Manifest[],
): readonly TrialDifference[] {
  const realItems = realManifests.map(({ object }) => object)
  const trialItems = trialManifests.map(({ object }) => object)
  if (isSameJson(realItems, trialItems)) return []
  // `partnerIndexes` has, for each real item, the index of its item in the trial. Two single objects always
  // match.
  const hasOneObjectEach = realItems.length === 1 && trialItems.length === 1
  const pairing: ItemPairing = hasOneObjectEach
    ? { partnerIndexes: [0], ambiguousIndexes: new Set() }
    : pairItems(realItems, trialItems)
  return realManifests.flatMap(({ manifestIndex }, indexInFile) => [
    ...compareItem({ realItems, trialItems, pairing }, indexInFile, [String(manifestIndex)]),
  ])
}

/** Compares the real item at `index` with its partner in the trial. */
function compareItem(
  { realItems, trialItems, pairing }: PairedLists,
  index: number,
  itemPath: Path,
): Iterable<TrialDifference> {
  const realItem = realItems[index] as Json
  if (pairing.ambiguousIndexes.has(index)) return [{ path: itemPath, kind: 'ambiguous', realValue: realItem }]
  const partnerIndex = pairing.partnerIndexes[index]
  const trialItem = partnerIndex === undefined ? undefined : trialItems[partnerIndex]
  return compareValues(realItem, trialItem, itemPath)
}

function compareValues(realValue: Json, trialValue: Json | undefined, path: Path): Iterable<TrialDifference> {
  if (isSameJson(realValue, trialValue)) return []
  if (trialValue === undefined) return [{ path, kind: 'gone', realValue }]
  if (isObject(realValue) && isObject(trialValue)) return compareMaps(realValue, trialValue, path)
  if (Array.isArray(realValue) && Array.isArray(trialValue)) return compareLists(realValue, trialValue, path)
  const isMultilineText = typeof realValue === 'string' && realValue.includes('\n')
  if (isMultilineText && typeof trialValue === 'string') {
    return compareLists(realValue.split('\n'), trialValue.split('\n'), path)
  }
  // A map or list that became something else counts as gone.
  const wasMapOrList = typeof realValue === 'object' && realValue !== null
  return [{ path, kind: wasMapOrList ? 'gone' : 'changed', realValue, trialValue }]
}

function* compareMaps(realMap: JsonObject, trialMap: JsonObject, path: Path): Generator<TrialDifference> {
  for (const [key, realValue] of Object.entries(realMap)) {
    yield* compareValues(realValue, getAtPath(trialMap, [key]), [...path, key])
  }
  for (const [key, trialValue] of Object.entries(trialMap)) {
    if (!Object.hasOwn(realMap, key)) yield { path, kind: 'added', trialValue: { [key]: trialValue } }
  }
}

function* compareLists(realItems: JsonArray, trialItems: JsonArray, path: Path): Generator<TrialDifference> {
  const pairing = pairItems(realItems, trialItems)
  for (const index of realItems.keys()) {
    yield* compareItem({ realItems, trialItems, pairing }, index, [...path, String(index)])
  }
  const pairedIndexes = new Set(pairing.partnerIndexes)
  const addedItems = trialItems.filter((_, index) => !pairedIndexes.has(index))
  if (addedItems.length > 0) yield { path, kind: 'added', trialValue: addedItems }
}
