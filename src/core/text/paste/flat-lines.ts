import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { findChildForSegment } from '../values/pattern-tree.ts'
import { kubernetesSchedulingShape } from './kubernetes-shape.ts'
import { isBlankLine } from './paste-repair.ts'

// Indents a values file in which every line is at the left margin, by looking up in the tree of the chart's
// settings where each key belongs. In that tree, the child `*` stands for any key, and `[]` for a list item.

/** A line of the form `key: value`. */
interface Entry {
  readonly key: string
  /** False if nothing but a comment follows the colon. */
  readonly hasValue: boolean
}

/**
 * A map or list to which later lines may still belong. After the lines `sync:` and `toHost:`, three levels
 * are open: the top level, `sync` and `toHost`. The index of a level in that stack is its depth.
 */
interface OpenLevel {
  readonly setting: KnownSettingsTree
  readonly usedKeys: Set<string>
  isList: boolean
}

interface LevelWithDepth extends OpenLevel {
  readonly depth: number
}

const indentStep = '  '
/**
 * Stands for a "schemaless" value: one whose keys the chart does not describe, such as a Kubernetes object.
 * It is a node of the tree without children, and without the `data` about chart versions that real settings
 * have.
 */
const schemalessSetting: KnownSettingsTree = { data: null, children: new Map() }

/** Matches `key: value`, with a plain, double-quoted or single-quoted key. */
const entryPattern =
  /^(?:(?<plainKey>[\w./-]+)|"(?<doubleQuotedKey>[^"]+)"|'(?<singleQuotedKey>[^']+)')\s*:(?:\s+(?<value>.*))?$/
/** Splits `- name: a` into the dash and the content. The dash is optional. */
const dashAndContentPattern = /^(?<dash>- +)?(?<content>.*)$/
const indentedContentPattern = /^\s+[^\s#]/
const commentOrDocumentMarkerPattern = /^(?:#|---)/

/** Checks whether no line is indented, although some key can only be a child of the key before it. */
export function hasLostAllIndentation(lines: readonly string[], tree: KnownSettingsTree): boolean {
  if (lines.some((line) => indentedContentPattern.test(line))) return false
  const entries = lines.filter((line) => !isBlankLine(line) && !line.startsWith('#')).map(parseEntry)
  return entries.some((entry, index) => {
    const nextEntry = entries[index + 1]
    if (!entry || entry.hasValue || !nextEntry) return false
    const isChildOfEntry = tree.children.get(entry.key)?.children.has(nextEntry.key) === true
    const isTopLevelSetting = tree.children.has(nextEntry.key)
    return isChildOfEntry && !isTopLevelSetting
  })
}

/**
 * Indents each line. For example, `sync:`, `toHost:` and `pods:` get 0, 2 and 4 spaces. Returns null if it is
 * not certain where some line belongs.
 */
export function indentFlatLines(lines: readonly string[], tree: KnownSettingsTree): readonly string[] | null {
  const openLevels = [createLevel(tree)]
  const indentedLines: string[] = []
  for (const line of lines) {
    const staysAtMargin = isBlankLine(line) || commentOrDocumentMarkerPattern.test(line)
    const depth = staysAtMargin ? 0 : placeLineInOpenLevels(line, openLevels)
    if (depth === null) return null
    indentedLines.push(indentStep.repeat(depth) + line)
  }
  return indentedLines
}

/**
 * Adds a line to the open level that it belongs to, and returns the depth of that level. This changes
 * `openLevels`: deeper levels are closed, and the line may open a new one. Returns null if the level is not
 * certain.
 */
function placeLineInOpenLevels(line: string, openLevels: OpenLevel[]): number | null {
  const { dash, content = '' } = dashAndContentPattern.exec(line)?.groups ?? {}
  const entry = parseEntry(content)
  if (dash) return addListItem(entry, openLevels)
  if (!entry) return null
  const depth = findKeyDepth(entry.key, openLevels)
  if (depth !== null) addEntry(entry, depth, openLevels)
  return depth
}

/**
 * Adds an item to the deepest open list, and returns the depth of that list, or null if there is none.
 * `firstEntry` is the entry after the dash, or null if the item is a scalar.
 */
function addListItem(firstEntry: Entry | null, openLevels: OpenLevel[]): number | null {
  const listDepth = openLevels.findLastIndex(canTakeListItem)
  const list = openLevels[listDepth]
  if (!list) return null
  list.isList = true
  closeLevelsBelow(listDepth, openLevels)
  if (firstEntry) {
    openLevels.push(createLevel(list.setting.children.get('[]') ?? schemalessSetting))
    addEntry(firstEntry, listDepth + 1, openLevels)
  }
  return listDepth
}

function canTakeListItem({ setting, usedKeys, isList }: OpenLevel): boolean {
  const mayBeList = setting.children.has('[]') || isSchemaless(setting)
  return isList || (mayBeList && usedKeys.size === 0)
}

/**
 * Adds an entry to the map at a depth, and closes the deeper levels. An entry without a value opens a new
 * level.
 */
function addEntry({ key, hasValue }: Entry, depth: number, openLevels: OpenLevel[]): void {
  const map = openLevels[depth]
  if (!map) return
  map.usedKeys.add(key)
  closeLevelsBelow(depth, openLevels)
  if (!hasValue) openLevels.push(createLevel(findChildSetting(map.setting, key)))
}

/**
 * Looks up a key in the chart. If the chart does not describe what is inside it, as for `affinity`, the
 * structure from Kubernetes is used where we know it.
 */
function findChildSetting(parent: KnownSettingsTree, key: string): KnownSettingsTree {
  const chartSetting = findChildForSegment(parent, key) ?? schemalessSetting
  if (!isSchemaless(chartSetting)) return chartSetting
  return kubernetesSchedulingShape.children.get(key) ?? chartSetting
}

/**
 * Returns the depth of the open map to which a key belongs, or null if that is not certain. There are three
 * kinds of map:
 * - A described map has named settings. For example, `sync` has `toHost`.
 * - A wildcard map has the child `*`, so the user chooses its keys.
 * - A schemaless map may have any key too, but we know nothing about what is below that key.
 */
function findKeyDepth(key: string, openLevels: readonly OpenLevel[]): number | null {
  // A map cannot have the same key twice.
  const candidates = openLevels
    .map((level, depth) => ({ ...level, depth }))
    .filter(({ usedKeys }) => !usedKeys.has(key))

  // The deepest described map that has this setting wins.
  const describedMap = candidates.findLast(({ setting }) => setting.children.has(key))
  if (!describedMap) return findDepthOfFreeKey(candidates)

  // A top-level key, such as `sync`, is distinctive enough to be certain.
  const { depth } = describedMap
  if (depth === 0) return depth

  // Any other key may also be a Kubernetes field. For example, `image` is a setting of `statefulSet`. But
  // after the line `- name: a` in a schemaless list below `statefulSet`, it may just as well continue that
  // item.
  const deepestSchemalessDepth = candidates.findLast(isSchemalessMap)?.depth
  if (deepestSchemalessDepth === undefined) return depth
  const mayContinueListItem = deepestSchemalessDepth > depth && isListItem(deepestSchemalessDepth, openLevels)
  return mayContinueListItem ? null : depth
}

/**
 * Returns the depth for a key that no open map describes. Returns null if no map takes such a key, or if the
 * choice is not certain.
 */
function findDepthOfFreeKey(candidates: readonly LevelWithDepth[]): number | null {
  const deepestMap = candidates.findLast((level) => isSchemalessMap(level) || level.setting.children.has('*'))
  if (!deepestMap) return null
  const isWildcardMap = deepestMap.setting.children.has('*')
  if (isWildcardMap) return deepestMap.depth

  // The map is schemaless. If it is still empty, the key must be its first key.
  if (deepestMap.usedKeys.size === 0) return deepestMap.depth
  // With nested schemaless maps, there is no telling where the inner one ends. For example, after `a:`, `b:`
  // and `c: 1`, the key `d` could belong to `b` or to `a`.
  const areSchemalessMapsNested = candidates.filter(isSchemalessMap).length > 1
  return areSchemalessMapsNested ? null : deepestMap.depth
}

function isSchemalessMap({ setting, isList }: OpenLevel): boolean {
  return !isList && isSchemaless(setting)
}

function isListItem(depth: number, openLevels: readonly OpenLevel[]): boolean {
  const parentLevel = openLevels[depth - 1]
  return parentLevel?.isList === true
}

function isSchemaless(setting: KnownSettingsTree): boolean {
  return setting.children.size === 0
}

function createLevel(setting: KnownSettingsTree): OpenLevel {
  return { setting, usedKeys: new Set(), isList: false }
}

function closeLevelsBelow(depth: number, openLevels: OpenLevel[]): void {
  openLevels.splice(depth + 1)
}

function parseEntry(line: string): Entry | null {
  const { plainKey, doubleQuotedKey, singleQuotedKey, value = '' } = entryPattern.exec(line)?.groups ?? {}
  const key = plainKey ?? doubleQuotedKey ?? singleQuotedKey
  if (key === undefined) return null
  return { key, hasValue: value !== '' && !value.startsWith('#') }
}
