import type { PlacedComponent } from '../../core/cluster/failures/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { useFieldInUse } from '../base/state/field-in-use.ts'
import { messages } from './messages.ts'
import styles from './NodeGrid.module.css'

export interface GridRow {
  readonly title: string
  /** Decides the colour of its chips. `note`: the row continues the title above it. */
  readonly kind: PlacedComponent | 'workloads' | 'note'
}

/** The pods of one row on one node. */
export interface GridCell {
  readonly count: number
  /** `crowded`: their node is a single point of failure. `lost`: they run, but cannot work. */
  readonly state?: 'crowded' | 'lost' | undefined
  /** Size of the volume: `10 Gi`. */
  readonly disk?: string | undefined
  /** What happens to them after a failure, in place of the size. */
  readonly fate?: string | undefined
}

export interface GridColumn {
  /** The full name, for screen readers and as a tooltip. */
  readonly title: string
  /** The head: `Node`, `1`, `a`. The word is left out in a narrow column. */
  readonly word?: string | undefined
  readonly name: string
  readonly zone?: string | undefined
  /** Why the node does not run: `down`. */
  readonly off?: string | undefined
  /** `rest` stands for all further nodes, `pending` for pods without one. Neither can be clicked. */
  readonly kind: 'node' | 'rest' | 'pending'
  /** One for each row. */
  readonly cells: readonly GridCell[]
  readonly onClick?: (() => void) | undefined
}

/** More columns would be too narrow to click on a phone. */
export const maxGridColumns = 7

interface NodeGridProps {
  readonly rows: readonly GridRow[]
  readonly columns: readonly GridColumn[]
  readonly large?: boolean | undefined
}

/** One row for each component, one column for each node, one chip for each pod. */
export function NodeGrid({ rows, columns, large }: NodeGridProps): React.JSX.Element {
  const inUse = useFieldInUse(({ part }) => part)
  return (
    <div className={classNames(styles['grid'], large && styles['large'])}>
      <div className={styles['names']} aria-hidden="true">
        <span />
        {rows.map(({ title, kind }) => (
          <span
            key={kind}
            className={classNames(kind === 'note' && styles['note'], kind === inUse && styles['inUse'])}
          >
            {title}
          </span>
        ))}
      </div>
      {columns.map((column, index) => (
        // Workers in a faulty file may have the same name.
        // oxlint-disable-next-line react/no-array-index-key
        <Column key={index} rows={rows} column={column} />
      ))}
    </div>
  )
}

function Column({
  rows,
  column,
}: Pick<NodeGridProps, 'rows'> & { readonly column: GridColumn }): React.JSX.Element {
  const { title, word, name, zone, off, kind, cells, onClick } = column
  const pods =
    rows
      .flatMap((row, index) => {
        const count = cells[index]?.count ?? 0
        return count === 0 ? [] : [count > 1 ? `${count} × ${row.title}` : row.title]
      })
      .join(', ') || messages.empty()
  const className = classNames(
    styles['column'],
    kind !== 'node' && styles[kind],
    cells.some(({ state }) => state === 'crowded') && styles['risk'],
  )
  const content = (
    <>
      <span className={styles['head']}>
        {word && <span className={styles['word']}>{word}</span>}
        <span className={styles['name']}>
          <bdi>{name}</bdi>
        </span>
        {off ? <b className={styles['word']}>{off}</b> : zone && <span>· {zone}</span>}
      </span>
      {rows.map((row, index) => (
        <Chips key={row.kind} kind={row.kind} cell={cells[index] ?? { count: 0 }} />
      ))}
    </>
  )
  return kind === 'node' ? (
    <button
      type="button"
      className={className}
      title={title}
      aria-label={messages.holds(title, pods)}
      aria-pressed={off !== undefined}
      disabled={!onClick}
      onClick={onClick}
    >
      {content}
    </button>
  ) : (
    <figure className={className} title={title} aria-label={`${title}: ${pods}`}>
      {content}
    </figure>
  )
}

/** More pods in a cell become one chip with their number. */
const maxChips = 5

function Chips({
  kind,
  cell: { count, state, disk, fate },
}: Pick<GridRow, 'kind'> & { readonly cell: GridCell }): React.JSX.Element {
  const className = classNames(styles['chips'], count > 0 && styles[state ?? kind])
  if (count > maxChips)
    return (
      <span className={className}>
        <span className={styles['chip']}>{count}</span>
      </span>
    )
  const label = count === 1 && (fate ?? disk)
  return (
    <span className={className}>
      {Array.from({ length: count }, (_, index) => (
        <span key={index} className={styles['chip']}>
          {label && (
            <span className={styles['label']}>
              {!fate && <Icon name="disk" size={11} />}
              {label}
            </span>
          )}
        </span>
      ))}
    </span>
  )
}
