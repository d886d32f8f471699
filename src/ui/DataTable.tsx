import styles from './DataTable.module.css'

// A table that shows plain data.

interface TableRow {
  readonly id: string
  readonly cells: readonly React.ReactNode[]
  /** Highlights the row, and marks it as the current one for screen readers. */
  readonly isChosen?: boolean | undefined
  /** Describes a highlighted row to screen readers, such as `current`. */
  readonly note?: string | undefined
}

interface DataTableProps {
  readonly caption: string
  readonly columns: readonly string[]
  /** The first cell of each row is its header. */
  readonly rows: readonly TableRow[]
}

export function DataTable({ caption, columns, rows }: DataTableProps): React.JSX.Element {
  return (
    // The table scrolls sideways on narrow screens, and scrollable regions must be focusable with the
    // keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <section className={styles['frame']} aria-label={caption} tabIndex={0}>
      <table className={styles['table']}>
        <caption className={styles['caption']}>{caption}</caption>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ id, cells, isChosen, note }) => (
            <tr
              key={id}
              className={isChosen ? styles['chosen'] : undefined}
              aria-current={isChosen ? 'true' : undefined}
            >
              {cells.map((cell, index) =>
                index === 0 ? (
                  <th key={columns[index]} scope="row">
                    {cell}
                    {note && <span className={styles['note']}>{note}</span>}
                  </th>
                ) : (
                  <td key={columns[index]}>{cell}</td>
                ),
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}
