import { t } from '../../../i18n/index.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { type FailureEffectDescription, describeFailureEffects } from './describe-effects.ts'
import { predictFailureOutcome } from './failure.ts'
import { type Failure, listDirectlyFailedPodNames, listFailedNodes } from './losses.ts'
import type { InstallationModel } from './installation.ts'
import type { Pod, SchedulableNode, SimulatedWorkload } from './placement.ts'
import { placePods } from './choose-nodes.ts'

// Builds the table of everything that can fail around a virtual cluster: nodes, zones, drains, pods, volumes,
// the backing store and the host API server.

export interface FailureTableRow {
  readonly title: string
  readonly failure: Failure
  /** All failures that this row stands for because they have the same effects, including `failure`. */
  readonly equivalentFailures: readonly Failure[]
  /** What happens to the API, new pods, DNS and running pods. */
  readonly effects: readonly FailureEffectDescription[]
}

/** The installation, with its pods placed on the nodes once for all rows. */
interface TableContext {
  readonly installation: InstallationModel
  readonly pods: readonly Pod[]
}

/** The failure of one node or zone, with the name of that node or zone. */
interface NamedFailure {
  readonly name: string
  readonly failure: Failure
}

/**
 * Only this many nodes are searched for the worst pair of nodes and the worst drain. Larger clusters would
 * have too many pairs.
 */
const maxComparedNodes = 8

const severityRanksByTone = { ok: 0, warning: 1, error: 2 } as const

const componentOrder: readonly SimulatedWorkload['component'][] = ['controlPlane', 'etcd', 'coredns']

const podTitlesByComponent: Readonly<Record<SimulatedWorkload['component'], () => string>> = {
  controlPlane: () => t`A control-plane pod`,
  etcd: () => t`An etcd pod`,
  coredns: () => t`A CoreDNS pod`,
}

/** Returns one row for each possible failure. Nodes and zones with the same effects share a row. */
export function buildFailureTable(installation: InstallationModel): readonly FailureTableRow[] {
  const pods = placePods(installation.nodes, installation.workloads)
  const context = { installation, pods }
  const nodesWithPods = installation.nodes.filter((node) => pods.some((pod) => pod.node === node))
  const comparedNodes = nodesWithPods.slice(0, maxComparedNodes)
  const rows = [
    ...listUpgradeRows(context),
    ...listNodeRows(context, nodesWithPods),
    ...listZoneRows(context),
    ...listNodePairRows(context, comparedNodes),
    ...listDrainRows(context, comparedNodes),
    ...listPodRows(context),
    ...listVolumeRows(context),
  ]
  if (installation.store.startsWith('external'))
    rows.push(buildRow(context, t`The external store`, { kind: 'store' }))
  rows.push(buildRow(context, t`The host API server`, { kind: 'host' }))
  return rows
}

function buildRow({ installation, pods }: TableContext, title: string, failure: Failure): FailureTableRow {
  return {
    title,
    failure,
    equivalentFailures: [failure],
    effects: describeFailureEffects(installation, failure, pods),
  }
}

/**
 * Returns the row for an upgrade of all nodes, which is the most frequent event. A single node gets no such
 * row, because its upgrade is the same as a drain.
 */
function listUpgradeRows(context: TableContext): readonly FailureTableRow[] {
  if (context.installation.nodes.length <= 1 || context.pods.length === 0) return []
  const failure = { kind: 'upgrade' } as const
  const title = isDrainBlocked(context, failure)
    ? t`All nodes are upgraded, but a drain hangs`
    : t`All nodes are upgraded in turn`
  return [buildRow(context, title, failure)]
}

/** Checks whether a disruption budget blocks an eviction. */
function isDrainBlocked({ installation, pods }: TableContext, failure: Failure): boolean {
  const blockedEvictions = predictFailureOutcome(installation, failure, pods).refused
  return blockedEvictions.length > 0
}

/** Returns the rows for the nodes that run pods of the virtual cluster, and one row for all other nodes. */
function listNodeRows(
  context: TableContext,
  nodesWithPods: readonly SchedulableNode[],
): readonly FailureTableRow[] {
  const { installation } = context
  const nodeFailures = nodesWithPods.map(({ name }) => ({
    name,
    failure: { kind: 'nodes', nodeNames: [name] } as const,
  }))
  const rows = buildSharedRows(context, nodeFailures, (nodeNames) =>
    formatNodeRowTitle(installation, nodeNames),
  )
  const nodeWithoutPods = installation.nodes.find((node) => !nodesWithPods.includes(node))
  if (!nodeWithoutPods) return rows
  const title = nodesWithPods.length > 0 ? t`Any other node` : t`Any node`
  return [...rows, buildRow(context, title, { kind: 'nodes', nodeNames: [nodeWithoutPods.name] })]
}

function formatNodeRowTitle(installation: InstallationModel, nodeNames: readonly string[]): string {
  if (!hasOneNodePerZone(installation)) return t`Node ${joinAlternatives(nodeNames)}`
  const zoneNames = nodeNames.map(
    (nodeName) => installation.nodes.find(({ name }) => name === nodeName)?.zone ?? '',
  )
  return t`Node ${joinAlternatives(nodeNames)}, or zone ${joinAlternatives(zoneNames)}`
}

/**
 * Checks whether each of several zones has one node. The rows for the nodes then also stand for the zones.
 */
function hasOneNodePerZone({ zones, totalNodeCount }: InstallationModel): boolean {
  return zones.length > 1 && zones.length === totalNodeCount
}

function listZoneRows(context: TableContext): readonly FailureTableRow[] {
  const { nodes, zones } = context.installation
  if (zones.length < 2 || hasOneNodePerZone(context.installation)) return []
  const zoneFailures = zones.map(({ name: zoneName }) => {
    const nodeNames = nodes.filter(({ zone }) => zone === zoneName).map(({ name }) => name)
    return { name: zoneName, failure: { kind: 'nodes', nodeNames } as const }
  })
  return buildSharedRows(context, zoneFailures, (zoneNames) => t`Zone ${joinAlternatives(zoneNames)}`)
}

/** Builds one row for each group of failures that have the same effects, such as `Node 1, 2 or 3`. */
function buildSharedRows(
  { installation, pods }: TableContext,
  namedFailures: readonly NamedFailure[],
  formatTitle: (names: readonly string[]) => string,
): readonly FailureTableRow[] {
  const describedFailures = namedFailures.map(({ name, failure }) => ({
    name,
    failure,
    effects: describeFailureEffects(installation, failure, pods),
  }))
  const rows: FailureTableRow[] = []
  for (const group of groupItems(describedFailures, ({ effects }) => buildEffectsKey(effects)).values()) {
    const [firstInGroup] = group
    if (!firstInGroup) continue
    rows.push({
      title: formatTitle(group.map(({ name }) => name)),
      failure: firstInGroup.failure,
      equivalentFailures: group.map(({ failure }) => failure),
      effects: firstInGroup.effects,
    })
  }
  return rows
}

/**
 * Returns a text that is equal for failures with the same effects. The `jsonValue` of an effect is a short
 * summary, such as `some fail, up to 75 s`.
 */
function buildEffectsKey(effects: readonly FailureEffectDescription[]): string {
  return effects.map((effect) => effect.jsonValue).join('|')
}

/** Joins names as `a, b or c`. */
function joinAlternatives(names: readonly string[]): string {
  const lastName = names.at(-1) ?? ''
  const earlierNames = names.slice(0, -1)
  return earlierNames.length === 0 ? lastName : t`${earlierNames.join(', ')} or ${lastName}`
}

/**
 * Returns at most one row for two nodes that fail at once: the worst pair, or any pair if all have the same
 * effects.
 */
function listNodePairRows(
  context: TableContext,
  comparedNodes: readonly SchedulableNode[],
): readonly FailureTableRow[] {
  const pairRows: FailureTableRow[] = []
  for (const [index, node] of comparedNodes.entries()) {
    for (const laterNode of comparedNodes.slice(index + 1)) {
      const title = t`Nodes ${node.name} and ${laterNode.name}`
      pairRows.push(buildRow(context, title, { kind: 'nodes', nodeNames: [node.name, laterNode.name] }))
    }
  }
  const worstRow = findWorstRow(pairRows)
  if (!worstRow) return []

  const areAllNodesCompared = comparedNodes.length === context.installation.nodes.length
  const worstEffectsKey = buildEffectsKey(worstRow.effects)
  const areAllPairsAlike =
    pairRows.length > 1 && pairRows.every((row) => buildEffectsKey(row.effects) === worstEffectsKey)
  if (!areAllNodesCompared || !areAllPairsAlike) return [worstRow]
  return [
    {
      title: t`Any two nodes`,
      failure: worstRow.failure,
      equivalentFailures: pairRows.map(({ failure }) => failure),
      effects: worstRow.effects,
    },
  ]
}

/** Returns at most one row: for a drain that hangs, or else for the drain with the worst effects. */
function listDrainRows(
  context: TableContext,
  comparedNodes: readonly SchedulableNode[],
): readonly FailureTableRow[] {
  const drains = comparedNodes.map(({ name }): Failure => ({ kind: 'drain', nodeName: name }))
  const blockedDrain = drains.find((drain) => isDrainBlocked(context, drain))
  if (blockedDrain) return [buildRow(context, t`A node is drained, but the drain hangs`, blockedDrain)]
  const worstRow = findWorstRow(drains.map((drain) => buildRow(context, t`A node is drained`, drain)))
  return worstRow ? [worstRow] : []
}

function findWorstRow(rows: readonly FailureTableRow[]): FailureTableRow | undefined {
  const [worstRow] = rows.toSorted(compareWorstFirst)
  return worstRow
}

/** All rows list their effects in the same order. The first effect whose tone differs decides. */
function compareWorstFirst(row: FailureTableRow, otherRow: FailureTableRow): number {
  for (const [index, { tone }] of row.effects.entries()) {
    const otherTone = otherRow.effects[index]?.tone ?? tone
    if (otherTone !== tone) return severityRanksByTone[otherTone] - severityRanksByTone[tone]
  }
  return 0
}

/**
 * Returns a row for the restart of a control-plane pod, and rows for other pods if their restart has an
 * effect.
 */
function listPodRows(context: TableContext): readonly FailureTableRow[] {
  const sortedWorkloads = context.installation.workloads
    .filter(({ replicaCount }) => replicaCount > 0)
    .toSorted((a, b) => componentOrder.indexOf(a.component) - componentOrder.indexOf(b.component))
  const rows: FailureTableRow[] = []
  for (const { component, name } of sortedWorkloads) {
    const firstPodName = `${name}-0`
    const row = buildRow(context, podTitlesByComponent[component](), {
      kind: 'restart',
      podNames: [firstPodName],
    })
    const hasEffect = row.effects.some(({ tone }) => tone !== 'ok')
    if (component === 'controlPlane' || hasEffect) rows.push(row)
  }
  return rows
}

/** Returns the rows for losing the persistent volumes that hold the data of the virtual cluster. */
function listVolumeRows(context: TableContext): readonly FailureTableRow[] {
  const storeWorkload = context.installation.workloads.find(({ storesClusterData }) => storesClusterData)
  if (!storeWorkload) return []
  const { name, replicaCount, persistentVolumeScope } = storeWorkload
  const hasVolumes = persistentVolumeScope !== 'none' && replicaCount !== 0
  if (!hasVolumes) return []
  const podNames = Array.from({ length: replicaCount }, (_, index) => `${name}-${index}`)
  if (replicaCount === 1) return [buildRow(context, t`The volume`, { kind: 'disks', podNames })]
  return [
    buildRow(context, t`One etcd volume`, { kind: 'disks', podNames: podNames.slice(0, 1) }),
    buildRow(context, t`All etcd volumes`, { kind: 'disks', podNames }),
  ]
}

/** Compares two failures, ignoring the order of names. */
export function isSameFailure(failure: Failure | null, otherFailure: Failure | null): boolean {
  if (!failure || !otherFailure) return failure === otherFailure
  return failure.kind === otherFailure.kind && joinSortedNames(failure) === joinSortedNames(otherFailure)
}

function joinSortedNames(failure: Failure): string {
  return [...listFailedNodes(failure), ...listDirectlyFailedPodNames(failure)].toSorted().join('\n')
}
