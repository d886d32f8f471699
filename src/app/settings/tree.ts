import { getAtPath, isObject, type Json, type JsonObject, type Path } from '../../core/index.ts'
import type { TreeNode } from '../../wizard/search/catalog-tree.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'

// Builds the rows of the settings tree in "All settings", by merging the chart's schema with the actual
// values. The schema has two wildcard keys: `[]` for any item of a list, and `*` for any key of a free-form
// map. Such an item or key is called an entry.

/** A place in the values, together with the node of the schema that describes it. */
export interface SettingTreeItem {
  /** The path with real keys and indexes, such as `env[0].name`. */
  readonly path: Path
  /** The path of this node has wildcards instead, such as `env[].name`. */
  readonly schemaNode: TreeNode
  readonly value: Json | undefined
}

/** A visible row of the tree. */
export interface TreeRow extends SettingTreeItem {
  /** The path as text, which is unique in the tree. */
  readonly id: string
  /** The depth of nesting, starting at 1. */
  readonly level: number
  /** The first sibling has position 1. */
  readonly positionAmongSiblings: number
  /** The count includes the row itself. */
  readonly siblingCount: number
  /** Null for a row without children. */
  readonly isExpanded: boolean | null
}

/** Decides whether an item is shown, and whether it is expanded until the user collapses it. */
export type SettingTreeFilter = (item: SettingTreeItem) => 'expanded' | 'collapsed' | 'hidden'

interface TreeInput {
  readonly root: TreeNode
  readonly effectiveValues: JsonObject
  readonly filter: SettingTreeFilter
  readonly isSectionExpanded: (rowId: string, isExpandedByDefault: boolean) => boolean
}

/** The tree shows only this many entries of a list or map. The page of that setting shows all entries. */
const maxShownEntries = 200

export const isWildcardKey = (key: string): boolean => key === '[]' || key === '*'

export const isListIndexKey = (key: string): boolean => /^\d+$/.test(key)

/** Lists all visible rows, from top to bottom. */
export function listTreeRows({
  root,
  effectiveValues,
  filter,
  isSectionExpanded,
}: TreeInput): readonly TreeRow[] {
  const rows: TreeRow[] = []
  const listVisibleChildren = (item: SettingTreeItem): readonly SettingTreeItem[] =>
    listChildren(item).filter((child) => filter(child) !== 'hidden')

  function addRows(siblings: readonly SettingTreeItem[], level: number): void {
    for (const [index, item] of siblings.entries()) {
      const id = formatFullPath(item.path)
      const children = listVisibleChildren(item)
      const isExpanded = children.length > 0 ? isSectionExpanded(id, filter(item) === 'expanded') : null
      const row: TreeRow = {
        ...item,
        id,
        level,
        positionAmongSiblings: index + 1,
        siblingCount: siblings.length,
        isExpanded,
      }
      rows.push(row)
      if (isExpanded) addRows(children, level + 1)
    }
  }

  addRows(listVisibleChildren({ path: [], schemaNode: root, value: effectiveValues }), 1)
  return rows
}

/**
 * Lists the settings that the schema names, then the entries in the values, and last the wildcard that stands
 * for a new entry.
 */
function listChildren(parent: SettingTreeItem): readonly SettingTreeItem[] {
  const buildChild = (key: string, schemaNode: TreeNode): SettingTreeItem => ({
    path: [...parent.path, key],
    schemaNode,
    value: getAtPath(parent.value ?? null, [key]),
  })
  const children: SettingTreeItem[] = []
  for (const [key, schemaNode] of parent.schemaNode.children) {
    if (!isWildcardKey(key)) children.push(buildChild(key, schemaNode))
  }

  const wildcard = findWildcardChild(parent.schemaNode)
  const entryKeys = listEntryKeysInValue(parent).slice(0, maxShownEntries)
  for (const key of entryKeys) {
    const schemaNode = wildcard?.schemaNode ?? createLeafNode([...parent.path, key])
    children.push(buildChild(key, schemaNode))
  }

  // If the values have a key that is literally `*`, the wildcard is left out. Both rows would have the same
  // ID.
  if (wildcard && !entryKeys.includes(wildcard.key)) {
    children.push({ path: [...parent.path, wildcard.key], schemaNode: wildcard.schemaNode, value: undefined })
  }
  return children
}

function findWildcardChild(parent: TreeNode): { readonly key: string; readonly schemaNode: TreeNode } | null {
  for (const [key, schemaNode] of parent.children) {
    if (isWildcardKey(key)) return { key, schemaNode }
  }
  return null
}

/**
 * Lists the indexes and keys in the value that the schema does not name. A wildcard is not a name, so a key
 * that is literally `*` is listed too.
 */
function listEntryKeysInValue({ schemaNode, value }: SettingTreeItem): readonly string[] {
  if (Array.isArray(value)) {
    const hasItemSchema = schemaNode.children.has('[]')
    return hasItemSchema ? value.map((_, index) => String(index)) : []
  }
  if (!isObject(value)) return []
  const isNamedInSchema = (key: string): boolean => schemaNode.children.has(key) && !isWildcardKey(key)
  return Object.keys(value).filter((key) => !isNamedInSchema(key))
}

/** Creates the node for a key about which the schema says nothing. */
function createLeafNode(path: Path): TreeNode {
  return { path, acceptsValue: true, children: new Map() }
}

/**
 * Finds the schema node for a path with real indexes and keys. Returns null if the schema does not describe
 * the path, as inside a free-form map.
 */
export function findTreeNode(root: TreeNode, path: Path): TreeNode | null {
  let node = root
  for (const key of path) {
    const child = findChildNode(node, key)
    if (!child) return null
    node = child
  }
  return node
}

/**
 * Returns the setting whose control edits a path. A key of a free-form map has no control of its own,
 * because the schema does not say which type it needs.
 */
export function findEditedPath(root: TreeNode, path: Path): Path {
  const freeKeyIndex = path.findIndex((_, index) => !findTreeNode(root, path.slice(0, index + 1)))
  if (freeKeyIndex === -1) return path
  const parentPath = path.slice(0, freeKeyIndex)
  return findTreeNode(root, parentPath)?.acceptsValue ? parentPath : path
}

function findChildNode({ children }: TreeNode, key: string): TreeNode | undefined {
  const listItemNode = isListIndexKey(key) ? children.get('[]') : undefined
  return children.get(key) ?? listItemNode ?? children.get('*')
}

/**
 * Finds the node with the settings that every entry of a list or map has, such as `plugins.*` for `plugins`.
 * Returns null if the entries have no settings of their own.
 */
export function findEntrySchemaNode(node: TreeNode): TreeNode | null {
  const entryNode = findWildcardChild(node)?.schemaNode
  return entryNode && entryNode.children.size > 0 ? entryNode : null
}
