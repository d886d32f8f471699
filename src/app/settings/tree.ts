import { useCallback, useState } from 'react'
import {
  type Catalog,
  type Finding,
  getAtPath,
  isObject,
  isPathPrefix,
  type Json,
  type JsonObject,
  type Path,
} from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import type { TreeNode } from '../../wizard/search/catalog-tree.ts'
import { findTranslatedSettingTitle } from '../../wizard/help/setting-title.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import { treeMessages as messages } from './messages.ts'

// The model of the settings tree in "All settings". It merges the chart's schema with the actual values into
// rows, filters them, and handles the keyboard. In the schema, `[]` means any list item and `*` any key of a
// map.

const maxSummaryChars = 60
const maxSummaryParts = 3

/** Summarises an entry by its first strings and numbers: `name: web, port: 80`; `empty` if it has none. */
function summariseValue(value: Json | undefined): string {
  if (!isObject(value))
    return value === undefined || value === null ? t`empty` : truncate(JSON.stringify(value))
  const parts = Object.entries(value)
    .flatMap(([key, part]) => (isNonEmptyScalar(part) ? [`${key}: ${part}`] : []))
    .slice(0, maxSummaryParts)
  if (parts.length > 0) return truncate(parts.join(', '))
  return Object.keys(value).length > 0 ? t`set` : t`empty`
}

const isNonEmptyScalar = (part: Json): part is string | number | boolean =>
  part !== '' && part !== null && typeof part !== 'object'

const truncate = (text: string): string =>
  text.length > maxSummaryChars ? `${text.slice(0, maxSummaryChars)}…` : text

/** Whether a path segment stands for any list item or free-form key. */
export const isWildcardKey = (key: string): boolean => key === '[]' || key === '*'

/** A node at an actual path of the values: `*` and `[]` are replaced by real keys and indices. */
interface Branch {
  readonly path: Path
  readonly node: TreeNode
  readonly value: Json | undefined
}

/** Larger maps are not expanded in the tree; their own page shows all keys. */
const maxFreeKeys = 200

/** Keys and indices in the values that the schema does not name. */
function listFreeKeys({ node, value }: Branch): readonly string[] {
  if (Array.isArray(value)) return node.children.has('[]') ? value.map((_, index) => String(index)) : []
  return isObject(value)
    ? Object.keys(value).filter((key) => isWildcardKey(key) || !node.children.has(key))
    : []
}

/**
 * Children of a node: named settings, then existing items and free-form keys, then a pattern for new entries
 * if the schema defines their content.
 */
function listChildren(branch: Branch): readonly Branch[] {
  const { path, node, value } = branch
  const readChildValue = (key: string): Json | undefined => getAtPath(value ?? null, [key])
  const namedChildren = [...node.children].filter(([key]) => !isWildcardKey(key))
  const [patternKey, patternNode] = [...node.children].find(([key]) => isWildcardKey(key)) ?? []
  const freeKeys = listFreeKeys(branch).slice(0, maxFreeKeys)
  const children = namedChildren.map(([key, childNode]): Branch => ({
    path: [...path, key],
    node: childNode,
    value: readChildValue(key),
  }))
  for (const key of freeKeys) {
    const childPath = [...path, key]
    const childNode = patternNode ?? { path: childPath, isField: true, children: new Map() }
    children.push({ path: childPath, node: childNode, value: readChildValue(key) })
  }
  if (patternKey !== undefined && patternNode && !freeKeys.includes(patternKey))
    children.push({ path: [...path, patternKey], node: patternNode, value: undefined })
  return children
}

/** The findings to count in a row: those about its path and, while it is collapsed, about its children. */
export const listRowFindings = (
  findings: readonly Finding[],
  path: Path,
  isOpen: boolean,
): readonly Finding[] =>
  findings.filter(
    ({ paths: [firstPath] }) =>
      firstPath && isPathPrefix(path, firstPath) && !(isOpen && firstPath.length > path.length),
  )

/** The tree node for a path with any indices and keys; null inside free-form maps. */
export function findTreeNode(root: TreeNode, path: Path): TreeNode | null {
  let node: TreeNode | undefined = root
  for (const key of path) {
    const item: TreeNode | undefined = /^\d+$/.test(key) ? node.children.get('[]') : undefined
    node = node.children.get(key) ?? item ?? node.children.get('*')
    if (!node) return null
  }
  return node
}

/** Common settings of the entries in a list or free-form map; null if they have none. */
export function findEntryPattern(node: TreeNode): TreeNode | null {
  const pattern = [...node.children.values()].find(({ path }) => isWildcardKey(path.at(-1) ?? ''))
  return pattern && pattern.children.size > 0 ? pattern : null
}

interface RowLabel {
  readonly name: string
  readonly title: string
}

const isIndex = (key: string): boolean => /^\d+$/.test(key)

/**
 * Label of a row: its key, and its title if that says more; for entries, their index or key and a summary.
 */
export function formatRowLabel({
  path,
  value,
}: Pick<Branch, 'path'> & { value?: Json | undefined }): RowLabel {
  const key = path.at(-1) ?? ''
  if (key === '[]') return { name: '[]', title: messages.eachItem() }
  if (key === '*') return { name: '*', title: messages.anyName() }
  if (isIndex(key)) return { name: `[${key}]`, title: summariseValue(value) }
  const title = findTranslatedSettingTitle(path) ?? ''
  return { name: key, title: normaliseLetters(title) === normaliseLetters(key) ? '' : title }
}

/**
 * Used to omit a title that only repeats its key, as `Storage classes` repeats `storageClasses`.
 */
const normaliseLetters = (text: string): string => text.toLowerCase().replaceAll(/[\s-]/g, '')

export type FilterName = 'all' | 'changed' | 'pro' | 'deprecated'

/** Whether a node is visible, and whether it is expanded by default. */
type Visibility = 'open' | 'closed' | 'hidden'
type TreeFilter = (branch: Branch) => Visibility

const listPathPrefixes = (path: Path): string[] =>
  path.map((_, index) => formatFullPath(path.slice(0, index + 1)))

/** Shows the listed paths, everything below them, and their parents. */
function createPathFilter(pathTexts: readonly string[]): TreeFilter {
  const listedPaths = new Set(pathTexts)
  const ancestors = new Set(pathTexts.flatMap((text) => listAncestors(text)))
  return ({ node }) => {
    if (listPathPrefixes(node.path).some((text) => listedPaths.has(text))) return 'closed'
    return ancestors.has(formatFullPath(node.path)) ? 'open' : 'hidden'
  }
}

/** All parents of a path in catalog notation: `a.b[].c` has `a`, `a.b` and `a.b[]`. */
function listAncestors(text: string): string[] {
  const ancestors: string[] = []
  for (const match of text.matchAll(/\.|\[\]/g)) {
    ancestors.push(text.slice(0, match.index))
    if (match[0] === '[]') ancestors.push(text.slice(0, match.index + '[]'.length))
  }
  return ancestors
}

/** Selects what the tree shows. `minimal`: the values that differ from the defaults. */
export function createTreeFilter(name: FilterName, catalog: Catalog, minimal: JsonObject): TreeFilter {
  if (name === 'pro') return createPathFilter(catalog.pro)
  if (name === 'deprecated') return createPathFilter([...catalog.deprecated, ...catalog.rejected])
  if (name === 'changed') return ({ path }) => (getAtPath(minimal, path) === undefined ? 'hidden' : 'open')
  return () => 'closed'
}

/**
 * Effect of a key in the tree: moves the focus, expands or collapses a section, expands all siblings, or
 * opens a setting. `enters`: the focus moves to the setting.
 */
type TreeAction =
  | { readonly kind: 'focus' | 'open' | 'close'; readonly text: string }
  | { readonly kind: 'open-all'; readonly texts: readonly string[] }
  | { readonly kind: 'show'; readonly row: TreeRow; readonly enters: boolean }

const createFocusAction = (row: TreeRow | undefined): TreeAction | null =>
  row ? { kind: 'focus', text: row.text } : null

const findParentRow = (rows: readonly TreeRow[], index: number): TreeRow | undefined =>
  rows.slice(0, index).findLast(({ level }) => level < (rows[index]?.level ?? 0))

function listSiblingRows(rows: readonly TreeRow[], row: TreeRow): readonly TreeRow[] {
  const prefix = row.path.slice(0, -1)
  return rows.filter(({ path }) => path.length === row.path.length && isPathPrefix(prefix, path))
}

/** The next row after the focused one, wrapping around, that starts with the letter. */
function findRowByLetter(rows: readonly TreeRow[], index: number, letter: string): TreeRow | undefined {
  const lowerLetter = letter.toLowerCase()
  return [...rows.slice(index + 1), ...rows.slice(0, index)].find(({ path }) =>
    path.at(-1)?.toLowerCase().startsWith(lowerLetter),
  )
}

/**
 * Effect of a key on a row, following the tree pattern of the ARIA Authoring Practices; null if it has none.
 */
export function resolveTreeKey(key: string, rows: readonly TreeRow[], index: number): TreeAction | null {
  const row = rows[index]
  if (!row) return null
  switch (key) {
    case 'ArrowDown':
      return createFocusAction(rows[index + 1])
    case 'ArrowUp':
      return createFocusAction(rows[index - 1])
    case 'Home':
      return createFocusAction(rows[0])
    case 'End':
      return createFocusAction(rows.at(-1))
    case 'ArrowRight':
      if (row.open === null) return null
      return row.open ? createFocusAction(rows[index + 1]) : { kind: 'open', text: row.text }
    case 'ArrowLeft':
      return row.open ? { kind: 'close', text: row.text } : createFocusAction(findParentRow(rows, index))
    case 'Enter':
    case ' ':
      return { kind: 'show', row, enters: key === 'Enter' }
    case '*': {
      const closed = listSiblingRows(rows, row).filter(({ open }) => open === false)
      return { kind: 'open-all', texts: closed.map(({ text }) => text) }
    }
    default:
      // A letter or digit jumps to the next row that starts with it.
      return /^[\p{L}\p{N}]$/u.test(key) ? createFocusAction(findRowByLetter(rows, index, key)) : null
  }
}

/** A visible row of the tree. */
export interface TreeRow extends Branch {
  /** The path as text, which identifies the row. */
  readonly text: string
  /** Nesting level, starting at 1. */
  readonly level: number
  /** Position among its siblings, starting at 1, and their number. */
  readonly position: number
  readonly size: number
  /** Whether the row is expanded; null if it has no children. */
  readonly open: boolean | null
}

interface TreeInput {
  readonly root: TreeNode
  /** The effective values. */
  readonly values: JsonObject
  readonly filter: TreeFilter
  /** Checks whether a section is expanded. The filter decides `isOpenByDefault`. */
  readonly isOpen: (text: string, isOpenByDefault: boolean) => boolean
}

/** All visible rows, top to bottom. */
export function listTreeRows({ root, values, filter, isOpen }: TreeInput): readonly TreeRow[] {
  const rows: TreeRow[] = []
  const listVisibleChildren = (branch: Branch): readonly Branch[] =>
    listChildren(branch).filter((child) => filter(child) !== 'hidden')
  const visit = (branches: readonly Branch[], level: number): void => {
    for (const [index, branch] of branches.entries()) {
      const text = formatFullPath(branch.path)
      const children = listVisibleChildren(branch)
      const open = children.length > 0 ? isOpen(text, filter(branch) === 'open') : null
      rows.push({ ...branch, text, level, position: index + 1, size: branches.length, open })
      if (open) visit(children, level + 1)
    }
  }
  visit(listVisibleChildren({ path: [], node: root, value: values }), 1)
  return rows
}

interface ExpansionChoice {
  readonly open: boolean
  /**
   * The setting selected at that time. A collapsed section expands again when another setting inside it is
   * selected.
   */
  readonly selected: string
}

export interface OpenSections {
  readonly isOpen: (text: string, isOpenByDefault: boolean) => boolean
  readonly setOpen: (texts: readonly string[], open: boolean) => void
}

/**
 * Expanded sections: those the user expanded, the filter's defaults, and the parents of the selected setting.
 */
export function useOpenSections(selected: string, ancestors: ReadonlySet<string>): OpenSections {
  const [choices, setChoices] = useState<ReadonlyMap<string, ExpansionChoice>>(new Map())
  const isOpen = useCallback(
    (text: string, isOpenByDefault: boolean) => {
      const choice = choices.get(text)
      if (!choice) return isOpenByDefault || ancestors.has(text)
      return choice.open || (ancestors.has(text) && choice.selected !== selected)
    },
    [choices, selected, ancestors],
  )
  const setOpen = useCallback(
    (texts: readonly string[], open: boolean) =>
      setChoices(
        (before) => new Map([...before, ...texts.map((text) => [text, { open, selected }] as const)]),
      ),
    [selected],
  )
  return { isOpen, setOpen }
}
