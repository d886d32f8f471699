import { useMemo, useState } from 'react'
import { translate } from '../../i18n/index.ts'
import { PartsRow, PartsTable, type PartsColumn } from '../../ui/PartsTable.tsx'
import type { FormTableRow, FormTable } from '../../wizard/form/step.ts'
import { useDeepEqualSelector, type WizardState } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import styles from './PartTable.module.css'
import { isCellShown } from './shown.ts'
import { FieldLayoutContext } from './fields/field-layout.ts'

// A table of form fields, with a row for each component (such as the control plane or etcd) and a column for
// each setting. The help text of the focused field is shown below the table.

interface FormFieldTableProps {
  readonly caption: string
  readonly table: FormTable
}

/** Rows and columns that do not apply to the current configuration are left out. */
export function FormFieldTable({ caption, table }: FormFieldTableProps): React.JSX.Element {
  const { shownRowIds, shownColumns } = useDeepEqualSelector((state) => findShownRowsAndColumns(table, state))
  const [helpElement, setHelpElement] = useState<HTMLElement | null>(null)
  const shownRows = table.rows.filter(({ id }) => shownRowIds.includes(id))
  const columns = shownColumns.map(({ id, title, note }) => ({
    id,
    title: translate(title),
    note: note && translate(note),
  }))
  const firstColumnTitle = translate(table.rowTitle)
  return (
    <>
      <PartsTable caption={translate(caption)} firstColumnTitle={firstColumnTitle} columns={columns}>
        {shownRows.map((row) => (
          <FormFieldTableRow key={row.id} row={row} columns={columns} helpElement={helpElement} />
        ))}
      </PartsTable>
      <p ref={setHelpElement} className={styles['help']} />
    </>
  )
}

/**
 * Returns only the IDs of the rows: `useDeepEqualSelector` copies this result through JSON, and rows contain
 * functions.
 */
function findShownRowsAndColumns(table: FormTable, state: WizardState) {
  const shownRows = table.rows.filter(
    (row) =>
      (row.when?.(state.config, state.view) ?? true) &&
      Object.values(row.cells).some((cell) => isCellShown(cell, state)),
  )
  const shownColumns = table.columns.filter(({ id }) =>
    shownRows.some(({ cells }) => isCellShown(cells[id], state)),
  )
  return { shownRowIds: shownRows.map(({ id }) => id), shownColumns }
}

interface FormFieldTableRowProps {
  readonly row: FormTableRow
  readonly columns: readonly PartsColumn[]
  /** The element below the table, into which the focused field renders its help text. */
  readonly helpElement: HTMLElement | null
}

/**
 * The fields of one component. They render their errors and findings into a full-width element below the row.
 */
function FormFieldTableRow({ row, columns, helpElement }: FormFieldTableRowProps): React.JSX.Element {
  const shownColumnIds = useDeepEqualSelector((state) =>
    Object.keys(row.cells).filter((id) => isCellShown(row.cells[id], state)),
  )
  const [elementBelowRow, setFindingsContainer] = useState<HTMLElement | null>(null)
  const rowTitle = translate(row.title)
  const fieldLayout = useMemo(
    () => ({ tableCell: { rowTitle, elementBelowRow, elementBelowTable: helpElement }, note: null }),
    [rowTitle, elementBelowRow, helpElement],
  )
  const fieldsByColumnId: Record<string, React.ReactNode> = {}
  for (const { id } of columns) {
    const cell = row.cells[id]
    if (cell && shownColumnIds.includes(id))
      fieldsByColumnId[id] = <Entries key={id} entries={cell.entries} />
  }
  return (
    <FieldLayoutContext value={fieldLayout}>
      <PartsRow
        id={row.id}
        columns={columns}
        title={rowTitle}
        cells={fieldsByColumnId}
        portalTargetRef={setFindingsContainer}
      />
    </FieldLayoutContext>
  )
}
