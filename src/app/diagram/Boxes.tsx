import {
  type Failure,
  nodesOff,
  outcomeOf,
  type PlacedComponent,
  place,
  type PlannedInstallation,
  type Pod,
  podsHit,
  drainAllNodes,
} from '../../core/cluster/failures/index.ts'
import { classNames } from '../../ui/Button.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { useFieldInUse } from '../base/state/field-in-use.ts'
import styles from './Boxes.module.css'
import { switched } from './installation.ts'
import { messages } from './messages.ts'

interface BoxesProps {
  readonly installation: PlannedInstallation
  readonly failure: Failure | null
  /** Missing if nothing can be switched off. */
  readonly onFailure?: ((failure: Failure | null) => void) | undefined
  /** Volume size per pod by workload name: `10 Gi`. */
  readonly disks: Readonly<Record<string, string>>
  /** The user starts without the pods that have no node. */
  readonly isAccepted?: boolean
  /** Shows nodes inside their zones, and what happens to each lost pod. */
  readonly large?: boolean
}

/** A node, or a zone with its nodes, that can be switched off. */
interface Place {
  readonly title: string
  readonly nodes: readonly string[]
  /** Shows the pods of all nodes, because their placement is unknown. */
  readonly isAny?: boolean
}

/** Whether there is one pod each on a host of unknown size. Drawing specific nodes would be misleading. */
export const isSandbox = ({ assumed, workloads }: PlannedInstallation): boolean =>
  assumed.includes('nodes') && workloads.every(({ count }) => count <= 1)

/** With more nodes, the large view only counts the empty ones. */
const maxNodes = 6

/** The picture above the editor has the height of one row. */
const maxInRow = 4

/**
 * Shows the likely placement of pods: one box per node, or per zone if zones have several nodes. Clicking a box switches it off. Empty
 * nodes are only counted.
 */
export function Boxes(props: BoxesProps): React.JSX.Element {
  const { installation, failure, large = false } = props
  const { nodes, zones, size, workloads } = installation
  const placed = place(nodes, workloads)
  const pods = failure && 'upgrade' in failure ? drainAllNodes(nodes, placed).pods : placed
  const waiting = pods.filter(({ node }) => !node)
  const used = nodes.filter((node) => pods.some((pod) => pod.node === node))
  const isNested = zones.length > 1 && size > zones.length
  const isSmall = isSandbox(installation) && !large
  const shown = size <= (large ? maxNodes : maxInRow) ? nodes : used.slice(0, large ? undefined : maxInRow)
  const titleOf = (name: string, zone: string | null): string =>
    zone === null || zones.length < 2 ? messages.node(name) : messages.zoneAndNode(zone, name)
  const box = (at: Place): React.JSX.Element => <Box key={at.title} {...props} place={at} pods={pods} />
  const nodesIn = (zone: string): readonly string[] =>
    nodes.filter((node) => node.zone === zone).map(({ name }) => name)
  const boxes = isSmall
    ? [box({ title: messages.oneOrTwo(), nodes: homeOf('controlPlane', pods), isAny: true })]
    : isNested
      ? zones.map((zone) =>
          large ? (
            <Zone key={zone.name} {...props} zone={zone} pods={pods} />
          ) : (
            box({ title: messages.zoneAndNodes(zone.name, zone.size), nodes: nodesIn(zone.name) })
          ),
        )
      : shown.map(({ name, zone }) => box({ title: titleOf(name, zone), nodes: [name] }))
  const others = isNested || isSmall ? 0 : size - shown.length
  return (
    <div className={classNames(styles['boxes'], large && styles['large'])}>
      <ul
        className={styles['nodes']}
        style={{ '--count': columnsFor(boxes.length, large) } as React.CSSProperties}
      >
        {boxes.map((one) => (
          <li key={one.key}>{one}</li>
        ))}
      </ul>
      {others > 0 && (
        <p className={styles['others']}>
          {used.length > shown.length ? messages.moreNodes(others) : messages.otherNodes(others)}
        </p>
      )}
      {waiting.length > 0 && (
        <div className={styles['pending']}>
          {props.isAccepted ? messages.waiting() : messages.pending()}
          <Pods {...props} pods={waiting} isOff={false} />
        </div>
      )}
    </div>
  )
}

/** Number of columns that leaves enough room for the text. */
function columnsFor(boxes: number, large: boolean): number {
  if (boxes <= (large ? 3 : 4)) return boxes
  return boxes === 4 ? 2 : 3
}

type Shared = BoxesProps & { readonly pods: readonly Pod[] }

/** A zone and its nodes. Each of them can be switched off. */
function Zone({
  zone,
  ...props
}: Shared & { readonly zone: PlannedInstallation['zones'][number] }): React.JSX.Element {
  const { installation, failure, onFailure, pods } = props
  const own = installation.nodes.filter((node) => node.zone === zone.name)
  const names = own.map(({ name }) => name)
  const shown = zone.size <= maxNodes ? own : own.filter((node) => pods.some((pod) => pod.node === node))
  const isOff = names.every((name) => nodesOff(failure ?? { nodes: [] }).includes(name))
  const title = messages.zone(zone.name)
  const held = pods.filter(({ node }) => node?.zone === zone.name)
  return (
    <fieldset className={styles['zone']} aria-label={title}>
      <button
        type="button"
        className={classNames(styles['where'], styles['zoneSwitch'])}
        aria-pressed={isOff}
        aria-label={messages.holds(messages.zoneAndNodes(zone.name, zone.size), listOf(held))}
        onClick={() => onFailure?.(switched(failure, names))}
      >
        {title}
        {isOff ? <b>{messages.off()}</b> : <Icon name="simulate" size={14} />}
      </button>
      {shown.map(({ name }) => (
        <Box key={name} {...props} place={{ title: messages.node(name), nodes: [name] }} />
      ))}
      {zone.size > shown.length && (
        <p className={styles['others']}>{messages.otherNodes(zone.size - shown.length)}</p>
      )}
    </fieldset>
  )
}

const order: readonly PlacedComponent[] = ['controlPlane', 'etcd', 'coredns']

/** Groups pods by component: control plane, etcd, CoreDNS. */
const byPart = (pods: readonly Pod[]): readonly (readonly [PlacedComponent, readonly Pod[]])[] =>
  order
    .map((part) => [part, pods.filter(({ workload }) => workload.part === part)] as const)
    .filter(([, own]) => own.length > 0)

const listOf = (pods: readonly Pod[]): string =>
  byPart(pods)
    .map(([part, own]) =>
      own.length > 1 ? `${own.length} × ${messages.parts[part]()}` : messages.parts[part](),
    )
    .join(', ') || messages.empty()

/** The likely node of a component's first pod. */
const homeOf = (part: PlacedComponent, pods: readonly Pod[]): readonly string[] =>
  pods.flatMap(({ workload, node }) => (workload.part === part && node ? [node.name] : [])).slice(0, 1)

interface BoxProps extends Shared {
  readonly place: Place
}

function Box({ place: at, pods, ...props }: BoxProps): React.JSX.Element {
  const { failure, onFailure } = props
  const off = nodesOff(failure ?? { nodes: [] })
  const isOff = at.nodes.length > 0 && at.nodes.every((name) => off.includes(name))
  const own = pods.filter(({ node }) => node && (at.isAny || at.nodes.includes(node.name)))
  const word = failure && 'drain' in failure ? messages.drained() : messages.off()
  return (
    <button
      type="button"
      className={styles['node']}
      aria-pressed={isOff}
      aria-label={messages.holds(at.title, listOf(own))}
      disabled={!onFailure}
      onClick={() => onFailure?.(switched(failure, at.nodes))}
    >
      <span className={styles['where']}>
        <span className={styles['name']} title={at.title}>
          <bdi>
            <Title text={at.title} />
          </bdi>
        </span>
        {isOff && <b>{word}</b>}
        {onFailure && <Icon name="simulate" size={14} />}
      </span>
      <Pods {...props} pods={own} isOff={isOff} />
    </button>
  )
}

/** `Zone a · node 1`, on two lines if space is limited. */
function Title({ text }: { readonly text: string }): React.JSX.Element {
  const [first, second] = text.split(' · ')
  return (
    <span>
      <span>{first}</span>
      {second && (
        <>
          <i> · </i>
          <span>{second}</span>
        </>
      )}
    </span>
  )
}

interface PodsProps extends Shared {
  readonly isOff: boolean
}

function Pods({ installation, failure, disks, large, pods, isOff }: PodsProps): React.JSX.Element {
  const inUse = useFieldInUse(({ part }) => part)
  return (
    <>
      {byPart(pods).map(([part, own]) => {
        const [first] = own
        if (!first) return null
        const hit = failure !== null && own.some(({ name }) => podsHit(failure).includes(name))
        const size = disks[first.workload.name]
        return (
          <span
            key={part}
            className={classNames(
              styles['pod'],
              inUse === part && !isOff && styles['inUse'],
              hit && styles['hit'],
            )}
          >
            <span>
              {messages.parts[part]()}
              {own.length > 1 && ` × ${own.length}`}
            </span>
            {large && failure && (isOff || hit) ? (
              <span className={styles['disk']}>{fateOf(own, installation, failure)}</span>
            ) : (
              size && (
                <span className={styles['disk']}>
                  <Icon name="disk" size={12} />
                  {size}
                </span>
              )
            )}
          </span>
        )
      })}
    </>
  )
}

/** Describes in a word what happens to lost pods. */
function fateOf(pods: readonly Pod[], installation: PlannedInstallation, failure: Failure): string {
  if ('disks' in failure) return messages.diskLost()
  if ('restart' in failure) return messages.restarts()
  const { back } = outcomeOf(installation, failure)
  const fates = pods.map(({ name }) => (Object.hasOwn(back, name) ? back[name]?.until : undefined))
  if (fates.every((until) => until === 'itself')) return messages.moves()
  return fates.includes('hand') ? messages.stuck() : messages.waits()
}
