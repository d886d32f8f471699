import { useMemo } from 'react'
import {
  drainAllNodes,
  type Failure,
  listFailedNodes,
  predictFailureOutcome,
  placePods,
  type SimulatedComponent,
  type PlannedInstallation,
  type Pod,
  listDirectlyFailedPodNames,
  type SchedulableNode,
} from '../../core/cluster/failures/index.ts'
import { findLostQuorum } from './headline.ts'
import { toggleFailedNodes } from './installation.ts'
import { isNumberedNode, messages } from './messages.ts'
import { type GridCell, type GridColumn, type GridRow, maxGridColumns, NodeGrid } from './NodeGrid.tsx'

// Draws the planned pods of a virtual cluster on the nodes of the host cluster, and marks those that a
// simulated failure affects. The only key of a `Failure` says what fails, such as `nodes`, `drain` or
// `disks`.

interface PodGridProps {
  readonly installation: PlannedInstallation
  readonly failure: Failure | null
  /** Is called with the new failure when the user clicks a node. Without it, nodes cannot be clicked. */
  readonly onFailure?: ((failure: Failure | null) => void) | undefined
  /** The volume size per pod, by workload name: `10 Gi`. */
  readonly volumeSizes: Readonly<Record<string, string>>
  /** The pods to mark because they share a node. */
  readonly crowdedPodNames?: readonly string[]
  /** The large grid also says what happens to each failed pod. */
  readonly large?: boolean
}

/** Everything that the columns are built from. */
interface GridContext extends PodGridProps {
  readonly rows: readonly GridRow[]
  readonly pods: readonly Pod[]
  /** The component whose etcd members have lost their quorum in the failure, if any. */
  readonly componentWithoutQuorum: SimulatedComponent | undefined
}

export function PodGrid(props: PodGridProps): React.JSX.Element {
  const { installation, failure, large } = props
  const { nodes, workloads } = installation
  const initialPods = useMemo(() => placePods(nodes, workloads), [nodes, workloads])
  // An upgrade of the host cluster drains each node, which moves the pods.
  const pods = failure && 'upgrade' in failure ? drainAllNodes(nodes, initialPods).pods : initialPods
  const rows = buildRows(installation)
  const componentWithoutQuorum = failure ? findLostQuorum(installation, failure)?.part : undefined
  const context = { ...props, rows, pods, componentWithoutQuorum }
  const columns = [
    ...buildHostColumns(context),
    ...buildPendingColumn(context),
    ...buildExternalStoreColumn(context),
  ]
  return <NodeGrid rows={rows} columns={columns} large={large} />
}

/** Builds a column for each node that is shown, and one for all the others. */
function buildHostColumns(context: GridContext): readonly GridColumn[] {
  const { installation, pods, large } = context
  const isHostSizeUnknown = installation.unstatedCountNames.includes('nodes')
  const hasOnlySingleReplicas = installation.workloads.every(({ replicaCount }) => replicaCount <= 1)
  if (!large && isHostSizeUnknown && hasOnlySingleReplicas)
    return installation.nodes.slice(0, 1).map((node) => buildNodeColumn(node, context))

  const shownNodes = chooseShownNodes(installation, pods)
  const nodeColumns = shownNodes.map((node) => buildNodeColumn(node, context))
  const hiddenNodeCount = installation.totalNodeCount - shownNodes.length
  if (hiddenNodeCount <= 0) return nodeColumns
  const podsOnHiddenNodes = pods.filter(({ node }) => node && !shownNodes.includes(node))
  const cells = buildCells(podsOnHiddenNodes, context)
  return [
    ...nodeColumns,
    { kind: 'rest', title: messages.moreNodes(hiddenNodeCount), name: `+${hiddenNodeCount}`, cells },
  ]
}

function buildNodeColumn(node: SchedulableNode, context: GridContext): GridColumn {
  const { installation, pods, failure, onFailure } = context
  const zone = installation.zones.length > 1 ? node.zone : null
  const hasNodeFailed = failure !== null && listFailedNodes(failure).includes(node.name)
  const failureLabel = failure && 'drain' in failure ? messages.drained() : messages.down()
  const nodePods = pods.filter((pod) => pod.node === node)
  return {
    kind: 'node',
    title: zone === null ? messages.node(node.name) : messages.zoneAndNode(zone, node.name),
    namePrefix: isNumberedNode(node.name) ? messages.nodePrefix() : undefined,
    name: node.name,
    // Zones of one region differ only at their end: `1a` for `eu-west-1a`.
    zone: zone?.split('-').at(-1),
    failureLabel: hasNodeFailed ? failureLabel : undefined,
    cells: buildCells(nodePods, context, { hasNodeFailed }),
    onClick: onFailure && (() => onFailure(toggleFailedNodes(failure, [node.name]))),
  }
}

function buildPendingColumn(context: GridContext): readonly GridColumn[] {
  const pendingPods = context.pods.filter(({ node }) => !node)
  if (pendingPods.length === 0) return []
  return [
    {
      kind: 'pending',
      title: messages.pending(),
      name: messages.pending(),
      cells: buildCells(pendingPods, context),
    },
  ]
}

function buildExternalStoreColumn({ installation, rows }: GridContext): readonly GridColumn[] {
  const storeComponent = externalStoreComponents[installation.store]
  if (!storeComponent) return []
  const cells = rows.map(({ component }) => ({ podCount: component === storeComponent ? 1 : 0 }))
  return [{ kind: 'rest', title: messages.external(), name: messages.external(), cells }]
}

/** Sorts the pods of one column into a cell for each row. */
function buildCells(
  columnPods: readonly Pod[],
  context: GridContext,
  { hasNodeFailed = false } = {},
): readonly GridCell[] {
  const { installation, failure, volumeSizes, crowdedPodNames = [], large } = context
  return context.rows.map(({ component }): GridCell => {
    const pods = columnPods.filter(({ workload }) => workload.component === component)
    const podCount = pods.length
    const volumeSize = volumeSizes[pods[0]?.workload.name ?? '']
    if (!failure)
      return { podCount, state: hasAnyPod(pods, crowdedPodNames) ? 'crowded' : undefined, note: volumeSize }

    // A pod fails by itself if it restarts or loses its volume. A failed node is marked as a whole column
    // instead.
    const hasPodFailed = hasAnyPod(pods, listDirectlyFailedPodNames(failure))
    const runsWithoutQuorum = !hasNodeFailed && component === context.componentWithoutQuorum
    const showsRecovery = large && (hasNodeFailed || hasPodFailed)
    return {
      podCount,
      state: hasPodFailed || runsWithoutQuorum ? 'lost' : undefined,
      note: showsRecovery ? describeRecovery(pods, installation, failure) : volumeSize,
    }
  })
}

const hasAnyPod = (pods: readonly Pod[], podNames: readonly string[]): boolean =>
  pods.some(({ name }) => podNames.includes(name))

const embeddedStoreNames: Partial<Record<PlannedInstallation['store'], string>> = {
  sqlite: 'SQLite',
  'embedded-etcd': 'etcd',
}

const externalStoreComponents: Partial<Record<PlannedInstallation['store'], GridRow['component']>> = {
  'external-database': 'database',
  'external-etcd': 'etcd',
}

function buildRows({ store, workloads }: PlannedInstallation): readonly GridRow[] {
  const hasEtcdPods = workloads.some(({ component }) => component === 'etcd')
  const storeComponent = hasEtcdPods ? 'etcd' : externalStoreComponents[store]
  if (storeComponent)
    return [{ component: 'controlPlane' }, { component: storeComponent }, { component: 'coredns' }]
  return [{ component: 'controlPlane', embeddedStore: embeddedStoreNames[store] }, { component: 'coredns' }]
}

/** Empty nodes beside a crowded one show that there would be room. */
const minShownNodes = 3

/** Returns all nodes if they fit. Otherwise it prefers those with pods, and leaves a column for the rest. */
function chooseShownNodes(
  { nodes, totalNodeCount, store }: PlannedInstallation,
  pods: readonly Pod[],
): readonly SchedulableNode[] {
  const pendingColumnCount = pods.some(({ node }) => node === null) ? 1 : 0
  const storeColumnCount = store in externalStoreComponents ? 1 : 0
  const freeColumnCount = maxGridColumns - pendingColumnCount - storeColumnCount
  if (totalNodeCount <= freeColumnCount) return nodes
  const usedNodes = new Set(pods.map(({ node }) => node).filter((node) => node !== null))
  const shownCount = Math.min(freeColumnCount - 1, Math.max(usedNodes.size, minShownNodes))
  const usedNodesFirst = nodes.toSorted((a, b) => Number(usedNodes.has(b)) - Number(usedNodes.has(a)))
  const shownNodes = new Set(usedNodesFirst.slice(0, shownCount))
  return nodes.filter((node) => shownNodes.has(node))
}

/** Describes in a word what happens to failed pods. */
function describeRecovery(pods: readonly Pod[], installation: PlannedInstallation, failure: Failure): string {
  if ('disks' in failure) return messages.volumeLost()
  if ('restart' in failure) return messages.restarts()
  const { back: recoveryPerPod } = predictFailureOutcome(installation, failure)
  const recoveries = pods.map(({ name }) =>
    Object.hasOwn(recoveryPerPod, name) ? recoveryPerPod[name] : undefined,
  )
  const recoversAutomatically = recoveries.every((recovery) => recovery?.until === 'itself')
  if (recoversAutomatically) return messages.moves()
  const needsManualStep = recoveries.some((recovery) => recovery?.until === 'hand')
  return needsManualStep ? messages.stuck() : messages.waits()
}
