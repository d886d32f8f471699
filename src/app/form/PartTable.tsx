import { useMemo, useState } from 'react'
import { translate } from '../../i18n/index.ts'
import { PartsRow, PartsTable, type PartsColumn } from '../../ui/PartsTable.tsx'
import type { FormTableRow, FormTable } from '../../wizard/form/step.ts'
import { useDeepEqualSelector, type WizardState } from '../base/state/store.ts'
import { Entries } from './Entries.tsx'
import styles from './PartTable.module.css'
import { isCellShown } from './shown.ts'
import { FieldLayoutContext } from './field-layout.ts'

// A table of form controls, with a row for each component (such as the control plane or etcd) and a column
// for each setting.

const isRowShown = (row: FormTableRow, { config, view }: WizardState): boolean =>
  row.when?.(config, view) !== false

interface PartTableProps {
  readonly caption: string
  readonly table: FormTable
}

/**
 * Components and columns that the configuration does not have are omitted. The help of the focused field is
 * shown in a line below the table.
 */
export function PartTable({ caption, table }: PartTableProps): React.JSX.Element {
  const visible = useDeepEqualSelector((state) => {
    const rows = table.rows.filter((row) => isRowShown(row, state))
    const columns = table.columns.filter(({ id }) => rows.some(({ cells }) => isCellShown(cells[id], state)))
    return { rows: rows.map(({ id }) => id), columns }
  })
  const [helpLine, setHelpLine] = useState<HTMLElement | null>(null)
  const columns = visible.columns.map(({ id, title, note }) => ({
    id,
    title: translate(title),
    note: note && translate(note),
  }))
  return (
    <>
      <PartsTable caption={translate(caption)} part={translate(table.rowTitle)} columns={columns}>
        {table.rows
          .filter(({ id }) => visible.rows.includes(id))
          .map((row) => (
            <PartRow key={row.id} row={row} columns={columns} helpLine={helpLine} />
          ))}
      </PartsTable>
      <p ref={setHelpLine} className={styles['help']} />
    </>
  )
}

interface PartRowProps {
  readonly row: FormTableRow
  readonly columns: readonly PartsColumn[]
  readonly helpLine: HTMLElement | null
}

/** A component. Its fields put their errors and findings into the full-width row below. */
function PartRow({ row, columns, helpLine }: PartRowProps): React.JSX.Element {
  const shownColumnIds = useDeepEqualSelector((state) =>
    Object.keys(row.cells).filter((id) => isCellShown(row.cells[id], state)),
  )
  const [below, setBelow] = useState<HTMLElement | null>(null)
  const title = translate(row.title)
  const frame = useMemo(
    () => ({ tableCell: { rowTitle: title, findingsContainer: below, helpLine }, note: null }),
    [title, below, helpLine],
  )
  const cells = columns.flatMap(({ id }) => {
    const cell = row.cells[id]
    return cell && shownColumnIds.includes(id)
      ? [[id, <Entries key={id} entries={cell.entries} />] as const]
      : []
  })
  return (
    <FieldLayoutContext value={frame}>
      <PartsRow
        id={row.id}
        columns={columns}
        title={title}
        cells={Object.fromEntries(cells)}
        belowRef={setBelow}
      />
    </FieldLayoutContext>
  )
}
