import type { JsonObject } from '../../core/index.ts'
import { getDottedValue, withDottedValue } from '../form/conditions.ts'
import { setUps } from './index.ts'
import { joinItems, splitSettingIntoItems } from './items.ts'
import type { KeyedItem, SetUp } from './set-up.ts'

// A set-up is a feature that takes several settings, such as a proxy. Several set-ups and the user can add
// items to the same list of flags or manifests. This file finds the set-up that owns an item, and keeps such
// items in the order of `setUps`.

const hostManifestsPath = 'experimental.deploy.host.manifestsTemplate'

/** This is below the rank of every set-up, so nothing is ever moved before an item of the user. */
const userItemRank = -1

/**
 * Returns the set-up that owns an item of the list at a dotted path, or undefined if the item is the user's.
 */
export function findOwningSetUp(listPath: string, item: KeyedItem, values: JsonObject): SetUp | undefined {
  return setUps.find(({ ownsItemByListPath }) => ownsItemByListPath?.[listPath]?.(item, values))
}

/** Returns the position in `setUps` of the set-up that owns an item. Items with a lower rank go first. */
export function getListItemRank(listPath: string, item: KeyedItem, values: JsonObject): number {
  const owner = findOwningSetUp(listPath, item, values)
  return owner ? setUps.indexOf(owner) : userItemRank
}

/**
 * Moves the manifests for the host cluster that `oldValues` did not have into the order of `setUps`. For
 * example, a new backup job goes before existing alerts.
 */
export function sortNewHostManifests(oldValues: JsonObject, newValues: JsonObject): JsonObject {
  const oldText = getDottedValue(oldValues, hostManifestsPath)
  const newText = getDottedValue(newValues, hostManifestsPath)
  if (oldText === newText) return newValues
  // The `elements` of a manifest hold just its text.
  const oldManifestTexts = new Set(
    splitSettingIntoItems(hostManifestsPath, oldText).flatMap(({ elements }) => elements),
  )
  const manifests = splitSettingIntoItems(hostManifestsPath, newText)
  let sortedManifests = manifests
  for (const manifest of manifests) {
    const isOld = manifest.elements.some((text) => oldManifestTexts.has(text))
    if (!isOld) sortedManifests = moveBeforeHigherRanks(manifest, sortedManifests, newValues)
  }
  if (sortedManifests === manifests) return newValues
  return withDottedValue(newValues, hostManifestsPath, joinItems(hostManifestsPath, sortedManifests))
}

/**
 * Moves a set-up's manifest up, before the first one with a higher rank. Returns the same list if it need not
 * move.
 */
function moveBeforeHigherRanks(
  manifest: KeyedItem,
  manifests: readonly KeyedItem[],
  values: JsonObject,
): readonly KeyedItem[] {
  const rank = getListItemRank(hostManifestsPath, manifest, values)
  if (rank === userItemRank) return manifests
  const oldIndex = manifests.indexOf(manifest)
  const earlierManifests = manifests.slice(0, oldIndex)
  const newIndex = earlierManifests.findIndex(
    (other) => getListItemRank(hostManifestsPath, other, values) > rank,
  )
  const isAlreadyInOrder = newIndex === -1
  if (isAlreadyInOrder) return manifests
  return manifests.toSpliced(oldIndex, 1).toSpliced(newIndex, 0, manifest)
}
