import { isPathPrefix } from '../../core/index.ts'
import type { TreeRow } from './tree.ts'

// Decides what a key press does in the settings tree, following the tree pattern of the ARIA Authoring
// Practices.

export type TreeKeyboardAction =
  | { readonly kind: 'focus'; readonly rowId: string }
  | { readonly kind: 'expand' | 'collapse'; readonly rowIds: readonly string[] }
  /** Shows the row's setting in the detail pane beside the tree. */
  | { readonly kind: 'select'; readonly row: TreeRow; readonly shouldFocusDetailPane: boolean }

/** Matches one letter or digit of any script. */
const letterOrDigitPattern = /^[\p{L}\p{N}]$/u

/** Returns null if the key has no effect on the focused row. */
export function findTreeKeyboardAction(
  pressedKey: string,
  rows: readonly TreeRow[],
  focusedIndex: number,
): TreeKeyboardAction | null {
  const row = rows[focusedIndex]
  if (!row) return null
  const nextRow = rows[focusedIndex + 1]
  const previousRow = rows[focusedIndex - 1]
  switch (pressedKey) {
    case 'ArrowDown':
      return createFocusAction(nextRow)
    case 'ArrowUp':
      return createFocusAction(previousRow)
    case 'Home':
      return createFocusAction(rows[0])
    case 'End':
      return createFocusAction(rows.at(-1))
    case 'ArrowRight':
      if (isCollapsedSection(row)) return { kind: 'expand', rowIds: [row.id] }
      return row.isExpanded ? createFocusAction(nextRow) : null
    case 'ArrowLeft':
      if (row.isExpanded) return { kind: 'collapse', rowIds: [row.id] }
      return createFocusAction(findParentRow(row, rows.slice(0, focusedIndex)))
    case 'Enter':
      return { kind: 'select', row, shouldFocusDetailPane: true }
    case ' ':
      return { kind: 'select', row, shouldFocusDetailPane: false }
    case '*':
      return { kind: 'expand', rowIds: listCollapsedSiblingIds(row, rows) }
    default:
      if (!letterOrDigitPattern.test(pressedKey)) return null
      return createFocusAction(findNextRowByInitial(pressedKey, rows, focusedIndex))
  }
}

/** A row without children does not count as collapsed. Its `isExpanded` is null. */
export function isCollapsedSection(row: TreeRow): boolean {
  return row.isExpanded === false
}

function createFocusAction(row: TreeRow | undefined): TreeKeyboardAction | null {
  return row ? { kind: 'focus', rowId: row.id } : null
}

function findParentRow(row: TreeRow, rowsAbove: readonly TreeRow[]): TreeRow | undefined {
  return rowsAbove.findLast(({ level }) => level < row.level)
}

/** The row itself counts as one of the siblings. */
function listCollapsedSiblingIds(row: TreeRow, rows: readonly TreeRow[]): readonly string[] {
  const parentPath = row.path.slice(0, -1)
  const siblings = rows.filter(
    ({ path }) => path.length === row.path.length && isPathPrefix(parentPath, path),
  )
  return siblings.filter(isCollapsedSection).map((sibling) => sibling.id)
}

/** Searches the rows below the focused one, and then continues at the top. */
function findNextRowByInitial(
  initial: string,
  rows: readonly TreeRow[],
  focusedIndex: number,
): TreeRow | undefined {
  const lowerInitial = initial.toLowerCase()
  const rowsInSearchOrder = [...rows.slice(focusedIndex + 1), ...rows.slice(0, focusedIndex)]
  return rowsInSearchOrder.find(({ path }) => path.at(-1)?.toLowerCase().startsWith(lowerInitial))
}
