import {
  type Config,
  getAtPath,
  isUneditedManifest,
  type Json,
  type Path,
  type PathChange,
} from '../../core/index.ts'
import { splitSettingIntoItems } from '../set-ups/items.ts'

// Decides conflicts while saved values are restored.
//
// When the user returns to an earlier answer of a question, the answer first writes its settings. Then the
// wizard restores the values that the user had with that answer. For example, the answer used to write 3
// replicas, and the user had changed them to 5. So the saved change is "from 3 to 5". If the setting is now
// 7 instead of 3, that is a "conflict".
//
// The saved change may overwrite what the answer has just added. It must not overwrite what was there before,
// because that may be a later edit by the user.

/** The config just before and just after an answer has written its settings. */
export interface ConfigsAroundAnswer {
  readonly configBefore: Config
  readonly configAfter: Config
}

/**
 * Checks whether a saved change wins its conflict.
 * @param itemKey is set if the conflict is about one item of a list. For example, the key of a flag is its
 *   name.
 */
export function doesSavedChangeWin(
  savedChange: PathChange,
  itemKey: string | undefined,
  configs: ConfigsAroundAnswer,
): boolean {
  return itemKey === undefined
    ? mayOverwriteSetting(savedChange, configs)
    : mayOverwriteListItem(savedChange.path, itemKey, configs)
}

function mayOverwriteSetting(
  { path, after: savedValue }: PathChange,
  { configBefore }: ConfigsAroundAnswer,
): boolean {
  // For example, the user had deleted the value 3, and the setting is now 7. The user never rejected the 7,
  // so it stays.
  const isDeletion = savedValue === undefined
  if (isDeletion) return false
  const wasAddedByAnswer = !hasSetting(configBefore, path)
  return wasAddedByAnswer
}

function hasSetting({ overrides }: Config, path: Path): boolean {
  return getAtPath(overrides, path) !== undefined
}

function mayOverwriteListItem(
  listPath: Path,
  itemKey: string,
  { configBefore, configAfter }: ConfigsAroundAnswer,
): boolean {
  const itemBefore = findListItem(configBefore, listPath, itemKey)
  const itemAfter = findListItem(configAfter, listPath, itemKey)

  // For example, the saved change is from the flag `--v=2` to `--v=4`, but the list now has no `--v` at all.
  const isItemMissing = itemAfter === undefined
  if (isItemMissing) {
    // If the user had the list, the user may have removed the item on purpose. The item then stays away.
    const mayBeRemovedByUser = hasSetting(configBefore, listPath)
    return !mayBeRemovedByUser
  }

  const wasAddedByAnswer = itemBefore === undefined
  if (wasAddedByAnswer) return true

  // An item can also be the text of a manifest. If the answer has just generated that text anew, it has no
  // edit of the user that could be lost.
  const isRegeneratedManifest =
    typeof itemAfter === 'string' && itemAfter !== itemBefore && isUneditedManifest(itemAfter)
  return isRegeneratedManifest
}

/** Returns the item with a key, such as the flag `--v=4`. Returns undefined if the list has no such item. */
function findListItem({ overrides }: Config, listPath: Path, itemKey: string): Json | undefined {
  const items = splitSettingIntoItems(listPath.join('.'), getAtPath(overrides, listPath))
  // An item has one element, except for a flag that is written as two: `--v` and `4`. The first element is
  // enough to show that the flag exists.
  return items.find(({ key }) => key === itemKey)?.elements[0]
}
