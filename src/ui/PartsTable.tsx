import styles from './PartsTable.module.css'

// A table of form inputs, with one row for each part of the virtual cluster, such as the control plane or
// etcd.

export interface PartsColumn {
  readonly id: string
  readonly title: string
  /**
   * Small text below the title. If the cells have several inputs, it names each, separated by commas:
   * `request, limit`.
   */
  readonly note?: string | undefined
}

interface PartsTableProps {
  readonly caption: string
  readonly firstColumnTitle: string
  /** The columns after the first one. */
  readonly columns: readonly PartsColumn[]
  /** One `PartsRow` for each part. */
  readonly children: React.ReactNode
}

interface PartsRowProps {
  readonly id: string
  readonly columns: readonly PartsColumn[]
  readonly title: React.ReactNode
  /** Small text below the title. */
  readonly subtitle?: React.ReactNode
  /** The content of each cell, by the ID of its column. */
  readonly cells: Readonly<Record<string, React.ReactNode>>
  /** Full-width content below the row, such as errors and findings. */
  readonly contentBelow?: React.ReactNode
  /** Receives the element below the row, into which the cells can render through a React portal. */
  readonly portalTargetRef?: React.Ref<HTMLTableCellElement>
  /** Whether the row is the selected option. */
  readonly isChosen?: boolean
}

/** Renders the table with its header. If the table is narrow, its rows become blocks. */
export function PartsTable({
  caption,
  firstColumnTitle,
  columns,
  children,
}: PartsTableProps): React.JSX.Element {
  return (
    <div className={styles['frame']}>
      <table className={styles['table']} aria-label={caption}>
        <thead>
          <tr>
            <th scope="col">{firstColumnTitle}</th>
            {columns.map(({ id, title, note }) => (
              <th key={id} scope="col">
                {title} {note && <ColumnNote note={note} />}
              </th>
            ))}
          </tr>
        </thead>
        {children}
      </table>
    </div>
  )
}

/** The row of one part, with optional content below it. */
export function PartsRow(props: PartsRowProps): React.JSX.Element {
  const { id, columns, title, subtitle, cells, contentBelow, portalTargetRef, isChosen } = props
  return (
    <tbody data-part={id} className={isChosen ? styles['chosen'] : undefined}>
      <tr>
        <th scope="row">
          {title}
          {subtitle && <small>{subtitle}</small>}
        </th>
        {columns.map((column) => (
          <td key={column.id}>
            {/* This label is shown only in a narrow table, where the rows become blocks. */}
            <span className={styles['label']}>
              {column.title} {column.note && <small>{column.note}</small>}
            </span>
            <div className={styles['content']}>{cells[column.id] ?? '–'}</div>
          </td>
        ))}
      </tr>
      {(contentBelow || portalTargetRef) && (
        <tr className={styles['below']}>
          <td ref={portalTargetRef} colSpan={columns.length + 1}>
            {contentBelow}
          </td>
        </tr>
      )}
    </tbody>
  )
}

/** Splits a note such as `request, limit` into one heading for each input of the column. */
function ColumnNote({ note }: { readonly note: string }): React.JSX.Element {
  return (
    <small className={styles['headings']}>
      {note.split(', ').map((heading) => (
        <span key={heading}>{heading} </span>
      ))}
    </small>
  )
}
