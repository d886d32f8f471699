import { useCallback, useMemo, useState } from 'react'
import type { Path } from '../../core/index.ts'
import { buildCatalogTree } from '../../wizard/search/catalog-tree.ts'
import { formatFullPath } from '../../wizard/search/path-text.ts'
import { useWizard } from '../base/state/store.ts'
import { createTreeFilter, type SettingsFilterId, formatPathPrefixes } from './tree-filters.ts'
import { listTreeRows, type TreeRow } from './tree.ts'

// Computes the visible rows of the settings tree, and remembers which sections the user has expanded or
// collapsed. The ID of a row is its path as text.

export type SetRowsExpanded = (rowIds: readonly string[], state: { readonly isExpanded: boolean }) => void

interface VisibleTreeRows {
  readonly rows: readonly TreeRow[]
  readonly setExpanded: SetRowsExpanded
}

/** Records that the user expanded or collapsed a section, and which row was selected at that time. */
interface UserToggle {
  readonly isExpanded: boolean
  readonly selectedRowId: string
}

export function useTreeRows(selectedPath: Path, filterId: SettingsFilterId): VisibleTreeRows {
  const catalog = useWizard((state) => state.catalog)
  const effectiveValues = useWizard((state) => state.view.effectiveValues)
  const overrides = useWizard((state) => state.view.minimalOverrides)
  const { isSectionExpanded, setExpanded } = useExpandedSections(selectedPath)
  const rows = useMemo(
    () =>
      listTreeRows({
        root: buildCatalogTree(catalog),
        effectiveValues,
        filter: createTreeFilter(filterId, catalog, overrides),
        isSectionExpanded,
      }),
    [catalog, effectiveValues, filterId, overrides, isSectionExpanded],
  )
  return { rows, setExpanded }
}

/**
 * A section is expanded if it is expanded by default, or if it contains the selected setting. The user can
 * override this by toggling the section.
 */
function useExpandedSections(selectedPath: Path) {
  const selectedRowId = formatFullPath(selectedPath)
  const idsAboveSelection = useMemo(() => {
    const parentPath = selectedPath.slice(0, -1)
    return new Set(formatPathPrefixes(parentPath))
  }, [selectedPath])
  const [togglesByRowId, setTogglesByRowId] = useState<ReadonlyMap<string, UserToggle>>(new Map())

  const isSectionExpanded = useCallback(
    (rowId: string, isExpandedByDefault: boolean): boolean => {
      const containsSelection = idsAboveSelection.has(rowId)
      const toggle = togglesByRowId.get(rowId)
      if (!toggle) return isExpandedByDefault || containsSelection
      if (toggle.isExpanded) return true
      // A section that the user has collapsed expands again when another setting inside it is selected.
      const hasSelectionChanged = toggle.selectedRowId !== selectedRowId
      return containsSelection && hasSelectionChanged
    },
    [togglesByRowId, selectedRowId, idsAboveSelection],
  )

  const setExpanded: SetRowsExpanded = useCallback(
    (rowIds, { isExpanded }) => {
      setTogglesByRowId((oldToggles) => {
        const newToggles = new Map(oldToggles)
        for (const rowId of rowIds) newToggles.set(rowId, { isExpanded, selectedRowId })
        return newToggles
      })
    },
    [selectedRowId],
  )
  return { isSectionExpanded, setExpanded }
}
