import { useMemo } from 'react'
import {
  drainAllNodes,
  type Failure,
  nodesOff,
  outcomeOf,
  place,
  type PlannedInstallation,
  type Pod,
  podsHit,
  type SchedulableNode,
} from '../../core/cluster/failures/index.ts'
import { footprint, type Footprint } from '../../core/index.ts'
import { memoSelector } from '../base/state/store.ts'
import { shortBytes } from './figures.ts'
import { lostQuorum } from './headline.ts'
import { switched } from './installation.ts'
import { isNumber, messages } from './messages.ts'
import { type GridCell, type GridColumn, type GridRow, maxGridColumns, NodeGrid } from './NodeGrid.tsx'

export const footprintIn = memoSelector(({ view }) => footprint(view.manifests, view.effective))

/** Volume size per pod by workload name. */
export const disksIn = ({ workloads }: Footprint): Readonly<Record<string, string>> =>
  Object.fromEntries(
    workloads
      .filter(({ claims }) => claims.length > 0)
      .map(({ name, claims }) => [name, shortBytes(claims.reduce((sum, { size }) => sum + size, 0))]),
  )

interface PodGridProps {
  readonly installation: PlannedInstallation
  readonly failure: Failure | null
  /** Missing if nothing can be switched off. */
  readonly onFailure?: ((failure: Failure | null) => void) | undefined
  /** Volume size per pod by workload name: `10 Gi`. */
  readonly disks: Readonly<Record<string, string>>
  /** Names of the pods to mark, because they share a node. */
  readonly crowded?: readonly string[]
  /** Also shows what happens to each lost pod. */
  readonly large?: boolean
}

/** The pods of an installation on their nodes. Clicking a node fails it. */
export function PodGrid(props: PodGridProps): React.JSX.Element {
  const { installation, failure, onFailure, disks, crowded = [], large = false } = props
  const { nodes, workloads, zones, size } = installation
  const placed = useMemo(() => place(nodes, workloads), [nodes, workloads])
  const pods = failure && 'upgrade' in failure ? drainAllNodes(nodes, placed).pods : placed
  const [off, hit] = failure ? [nodesOff(failure), podsHit(failure)] : [[], []]
  const stranded = failure && lostQuorum(installation, failure)?.part
  const rows = rowsOf(installation)
  const cellsOf = (here: readonly Pod[], isOff = false): readonly GridCell[] =>
    rows.map(({ kind }) => {
      const own = here.filter(({ workload }) => workload.part === kind)
      const isHit = own.some(({ name }) => hit.includes(name))
      const isCrowded = !failure && own.some(({ name }) => crowded.includes(name))
      const hasFate = large && failure && (isOff || isHit)
      return {
        count: own.length,
        state: isHit || (stranded === kind && !isOff) ? 'lost' : isCrowded ? 'crowded' : undefined,
        note: hasFate ? fateOf(own, installation, failure) : disks[own[0]?.workload.name ?? ''],
      }
    })
  const waiting = pods.filter(({ node }) => !node)
  // A sandbox on a host of unknown size needs no second node.
  const isAlone =
    !large && installation.assumed.includes('nodes') && workloads.every(({ count }) => count <= 1)
  const shown = isAlone ? nodes.slice(0, 1) : nodesShown(installation, pods)
  const columns = shown.map((node): GridColumn => {
    const zone = zones.length > 1 ? node.zone : null
    const isOff = off.includes(node.name)
    const word = failure && 'drain' in failure ? messages.drained() : messages.off()
    return {
      kind: 'node',
      title: zone === null ? messages.node(node.name) : messages.zoneAndNode(zone, node.name),
      word: isNumber(node.name) ? messages.nodeWord() : undefined,
      name: node.name,
      // Zones of one region differ only at their end: eu-west-1a.
      zone: zone?.split('-').at(-1),
      off: isOff ? word : undefined,
      cells: cellsOf(
        pods.filter((pod) => pod.node === node),
        isOff,
      ),
      onClick: onFailure && (() => onFailure(switched(failure, [node.name]))),
    }
  })
  const rest = isAlone ? 0 : size - shown.length
  if (rest > 0) {
    const cells = cellsOf(pods.filter(({ node }) => node && !shown.includes(node)))
    columns.push({ kind: 'rest', title: messages.moreNodes(rest), name: `+${rest}`, cells })
  }
  if (waiting.length > 0)
    columns.push({
      kind: 'pending',
      title: messages.pending(),
      name: messages.pending(),
      cells: cellsOf(waiting),
    })
  const outside = storesOutside[installation.store]
  if (outside) {
    const cells = rows.map(({ kind }) => ({ count: Number(kind === outside) }))
    columns.push({ kind: 'rest', title: messages.external(), name: messages.external(), cells })
  }
  return <NodeGrid rows={rows} columns={columns} large={large} />
}

const storesInside: Partial<Record<PlannedInstallation['store'], string>> = {
  sqlite: 'SQLite',
  'embedded-etcd': 'etcd',
}

const storesOutside: Partial<Record<PlannedInstallation['store'], GridRow['kind']>> = {
  'external-database': 'database',
  'external-etcd': 'etcd',
}

function rowsOf({ store, workloads }: PlannedInstallation): readonly GridRow[] {
  const hasEtcd = workloads.some(({ part }) => part === 'etcd')
  const inside = hasEtcd ? undefined : storesInside[store]
  const separate = hasEtcd ? 'etcd' : storesOutside[store]
  return [
    { kind: 'controlPlane', store: inside },
    ...(separate ? [{ kind: separate }] : []),
    { kind: 'coredns' },
  ]
}

/** Empty nodes beside a crowded one show that there would be room. */
const fewestShown = 3

/** All nodes if they fit. Otherwise those with pods, leaving a column for the rest. */
function nodesShown(
  { nodes, size, store }: PlannedInstallation,
  pods: readonly Pod[],
): readonly SchedulableNode[] {
  const used = new Set(pods.map(({ node }) => node))
  const room = maxGridColumns - Number(used.delete(null)) - Number(store in storesOutside)
  if (size <= room) return nodes
  const count = Math.min(room - 1, Math.max(used.size, fewestShown))
  const first = new Set(nodes.toSorted((a, b) => Number(used.has(b)) - Number(used.has(a))).slice(0, count))
  return nodes.filter((node) => first.has(node))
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
