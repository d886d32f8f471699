import { useLayoutEffect, useRef } from 'react'
import { isPathPrefix, type Path } from '../../core/index.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import { formatPathPrefixes } from './tree-filters.ts'
import type { SetRowsExpanded } from './use-tree-rows.ts'

// Where a setting replaces the tree, the browser forgets the focus and the scroll position. This restores
// both on the way back.

interface Origin {
  readonly path: Path
  /** Where the row was in the window. Unset if the user came by a link or the search. */
  readonly topPx?: number
}

export function findRowElement(tree: HTMLElement | null, rowId: string): HTMLElement | null | undefined {
  return tree?.querySelector<HTMLElement>(`[data-setting="${CSS.escape(rowId)}"]`)
}

/** Returns a handler for the clicks and keys of the tree, which notes the position of their row. */
export function useReturnToRow(
  treeRef: React.RefObject<HTMLElement | null>,
  selectedPath: Path,
  setExpanded: SetRowsExpanded,
): (event: React.SyntheticEvent) => void {
  const usedRowRef = useRef<{ readonly id: string | undefined; readonly topPx: number } | null>(null)
  const originRef = useRef<Origin | null>(null)

  useLayoutEffect(() => {
    const [usedRow, origin] = [usedRowRef.current, originRef.current]
    usedRowRef.current = null
    if (selectedPath.length > 0) {
      const isInsideOrigin = origin?.topPx !== undefined && isPathPrefix(origin.path, selectedPath)
      if (usedRow?.id === formatFullPath(selectedPath))
        originRef.current = { path: selectedPath, topPx: usedRow.topPx }
      else if (!isInsideOrigin) originRef.current = { path: selectedPath }
      return undefined
    }
    originRef.current = null
    if (!origin) return undefined
    setExpanded(formatPathPrefixes(origin.path.slice(0, -1)), { isExpanded: true })
    const frame = requestAnimationFrame(() => focusOrigin(treeRef.current, origin))
    return () => cancelAnimationFrame(frame)
  }, [treeRef, selectedPath, setExpanded])

  return ({ target }) => {
    const row = (target as Element).closest<HTMLElement>('[data-setting]')
    usedRowRef.current = row && { id: row.dataset['setting'], topPx: row.getBoundingClientRect().top }
  }
}

function focusOrigin(tree: HTMLElement | null, { path, topPx }: Origin): void {
  if (document.activeElement?.id === 'search') return
  // A filter may hide the row by now.
  const row = findRowElement(tree, formatFullPath(path)) ?? tree?.querySelector<HTMLElement>('[tabindex="0"]')
  row?.focus()
  if (!row || topPx === undefined) return
  // The size of the window decides which ancestor scrolls.
  for (let ancestor = row.parentElement; ancestor; ancestor = ancestor.parentElement)
    ancestor.scrollTop += row.getBoundingClientRect().top - topPx
}
