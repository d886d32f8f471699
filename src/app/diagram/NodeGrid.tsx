import type { SimulatedComponent } from '../../core/cluster/failures/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { useLastFocusedField } from '../base/state/last-focused-field.ts'
import { messages } from './messages.ts'
import styles from './NodeGrid.module.css'

// Draws the grid of the diagram: a column for each node, a row for each component, and a small labelled box
// ("chip") for each pod.

export interface GridRow {
  /** Decides the name and colour of the row's chips. */
  readonly component: SimulatedComponent | 'workloads' | 'database'
  /** The backing store that runs inside these pods, such as `SQLite`. It gets a second line in each chip. */
  readonly embeddedStore?: string | undefined
}

/** The pods of one row on one node. */
export interface GridCell {
  readonly podCount: number
  /** `crowded`: their node is a single point of failure. `lost`: they run, but cannot work. */
  readonly state?: 'crowded' | 'lost' | undefined
  /**
   * The size of the pod's volume, or what happens to it after a failure. Only a single pod shows its note.
   */
  readonly note?: string | undefined
}

export interface GridColumn {
  /**
   * `pending` holds the pods without a node, and `rest` all further nodes or an external store. Only a `node`
   * can be clicked.
   */
  readonly kind: 'node' | 'rest' | 'pending'
  /** The full name, for screen readers and as a tooltip. */
  readonly title: string
  /**
   * In the header `Node 1 · a`, the prefix is `Node`, the name `1` and the zone `a`. A narrow column hides
   * the prefix.
   */
  readonly namePrefix?: string | undefined
  readonly name: string
  readonly zone?: string | undefined
  /** Replaces the zone in the header while the node has failed: `down` or `drained`. */
  readonly failureLabel?: string | undefined
  /** One for each row. */
  readonly cells: readonly GridCell[]
  readonly onClick?: (() => void) | undefined
}

/** More columns would be too narrow for the names of the pods on a phone. */
export const maxGridColumns = 6

/** This many chips fit side by side. A cell with more pods shows one chip with their number: `5 × etcd`. */
const maxChipsPerRow = 9
const maxChipsPerColumn = 3

interface NodeGridProps {
  readonly rows: readonly GridRow[]
  readonly columns: readonly GridColumn[]
  readonly large?: boolean | undefined
}

export function NodeGrid({ rows, columns, large }: NodeGridProps): React.JSX.Element {
  const maxChipsPerCell = Math.min(maxChipsPerColumn, maxChipsPerRow / columns.length)
  return (
    <div className={classNames(styles['grid'], large && styles['large'])}>
      {columns.map((column, index) => (
        // The index is the key, because a faulty values file may give two machines the same name.
        // oxlint-disable-next-line react/no-array-index-key
        <Column key={index} rows={rows} column={column} maxChipsPerCell={maxChipsPerCell} />
      ))}
    </div>
  )
}

interface ColumnProps {
  readonly rows: readonly GridRow[]
  readonly column: GridColumn
  readonly maxChipsPerCell: number
}

const emptyCell: GridCell = { podCount: 0 }

function Column({ rows, column, maxChipsPerCell }: ColumnProps): React.JSX.Element {
  const { kind, title, failureLabel, cells, onClick } = column
  const podList = formatPodList(rows, cells)
  const hasCrowdedPods = cells.some(({ state }) => state === 'crowded')
  const className = classNames(
    styles['column'],
    kind !== 'node' && styles[kind],
    hasCrowdedPods && styles['risk'],
  )
  const content = (
    <>
      <ColumnHeader column={column} />
      {rows.map((row, index) => (
        <Cell key={row.component} row={row} cell={cells[index] ?? emptyCell} maxChips={maxChipsPerCell} />
      ))}
    </>
  )
  if (kind !== 'node')
    return (
      <figure className={className} title={title} aria-label={`${title}: ${podList}`}>
        {content}
      </figure>
    )
  return (
    <button
      type="button"
      className={className}
      title={title}
      aria-label={messages.nodeButtonLabel(title, podList)}
      aria-pressed={failureLabel !== undefined}
      disabled={!onClick}
      onClick={onClick}
    >
      {content}
    </button>
  )
}

const formatPodCount = (podCount: number, name: string): string =>
  podCount > 1 ? `${podCount} × ${name}` : name

/** Lists the pods of a column for screen readers: `Control plane, 2 × etcd`. */
function formatPodList(rows: readonly GridRow[], cells: readonly GridCell[]): string {
  const labels = rows.flatMap(({ component }, index) => {
    const { podCount } = cells[index] ?? emptyCell
    return podCount > 0 ? [formatPodCount(podCount, messages.componentNames[component]())] : []
  })
  return labels.length > 0 ? labels.join(', ') : messages.empty()
}

function ColumnHeader({ column }: Pick<ColumnProps, 'column'>): React.JSX.Element {
  const { kind, namePrefix, name, zone, failureLabel } = column
  const canSwitchOff = kind === 'node' && !failureLabel
  return (
    <span className={styles['head']}>
      {namePrefix && <span className={styles['word']}>{namePrefix}</span>}
      <span className={styles['name']}>
        <bdi>{name}</bdi>
      </span>
      {failureLabel && <b>{failureLabel}</b>}
      {!failureLabel && zone && <span>· {zone}</span>}
      {canSwitchOff && <Icon name="off" size={13} />}
    </span>
  )
}

interface CellProps {
  readonly row: GridRow
  readonly cell: GridCell
  readonly maxChips: number
}

function Cell({ row, cell, maxChips }: CellProps): React.JSX.Element {
  const { podCount, state } = cell
  // The chips are highlighted while the user is at a form field of their component.
  const isHighlighted = useLastFocusedField(({ podComponent }) => podComponent === row.component)
  const className = classNames(
    styles['chips'],
    styles[state ?? row.component],
    row.embeddedStore && styles['tall'],
    isHighlighted && styles['inUse'],
  )
  const sharesOneChip = podCount > maxChips
  const chipCount = sharesOneChip ? 1 : podCount
  const podsPerChip = sharesOneChip ? podCount : 1
  const note = podCount === 1 ? cell.note : undefined
  return (
    <span className={className}>
      {Array.from({ length: chipCount }, (_, index) => (
        <Chip key={index} row={row} podCount={podsPerChip} note={note} />
      ))}
    </span>
  )
}

const shortComponentNames = {
  controlPlane: 'API',
  etcd: 'etcd',
  coredns: 'DNS',
  workloads: 'pods',
  database: 'DB',
} as const

interface ChipProps extends Pick<GridCell, 'podCount' | 'note'> {
  readonly row: GridRow
}

/**
 * Renders both the full and the short name. The style sheet shows the one that fits. The note ends the last
 * line.
 */
function Chip({ row: { component, embeddedStore }, podCount, note }: ChipProps): React.JSX.Element {
  const noteElement = note && <span className={styles['note']}>{note}</span>
  return (
    <span className={styles['chip']}>
      <span className={styles['line']}>
        <span className={styles['full']}>
          {formatPodCount(podCount, messages.componentNames[component]())}
        </span>
        <span className={styles['short']}>{formatPodCount(podCount, shortComponentNames[component])}</span>
        {!embeddedStore && noteElement}
      </span>
      {embeddedStore && (
        <span className={classNames(styles['line'], styles['note'])}>
          <span>{embeddedStore}</span>
          {noteElement}
        </span>
      )}
    </span>
  )
}
