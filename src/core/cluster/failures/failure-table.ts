import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { type FailureAnswer, describeFailureEffects } from './answers.ts'
import { predictFailureOutcome } from './failure.ts'
import type { Failure } from './losses.ts'
import type { PlannedInstallation } from './installation.ts'
import { type SchedulableNode, placePods, type SimulatedWorkload } from './placement.ts'

// Builds the table of everything that can fail around a virtual cluster: nodes, zones, drains, pods, volumes,
// the store and the host API server. The "answers" of a row say what then happens to the API, new pods, DNS
// and running pods.

export interface FailureRow {
  readonly title: string
  readonly failure: Failure
  /** All failures with the same answers, including this one. */
  readonly covers: readonly Failure[]
  readonly answers: readonly FailureAnswer[]
}

/** Joins names as `a, b or c`. */
const joinAlternatives = (names: readonly string[]): string => {
  const [last = '', ...others] = names.toReversed()
  return others.length === 0 ? last : t`${others.toReversed().join(', ')} or ${last}`
}

/** One row for each possible failure. Nodes and zones with the same answers share a row. */
export function buildFailureTable(installation: PlannedInstallation): readonly FailureRow[] {
  const pods = placePods(installation.nodes, installation.workloads)
  const usedNodes = installation.nodes.filter((node) => pods.some((pod) => pod.node === node))
  const comparedNodes = usedNodes.slice(0, maxComparedNodes)
  const isDrainBlocked: DrainCheck = (failure) =>
    predictFailureOutcome(installation, failure, pods).refused.length > 0
  const makeRow = (title: string, failure: Failure): FailureRow => ({
    title,
    failure,
    covers: [failure],
    answers: describeFailureEffects(installation, failure, pods),
  })
  return [
    ...(installation.nodes.length > 1 && pods.length > 0 ? [buildUpgradeRow(isDrainBlocked, makeRow)] : []),
    ...buildNodeRows(installation, usedNodes, makeRow),
    ...buildNodePairRow(installation, comparedNodes, makeRow),
    ...buildDrainRow(comparedNodes, isDrainBlocked, makeRow),
    ...buildPodRows(installation, makeRow),
    ...buildDiskRows(installation, makeRow),
    ...(installation.store.startsWith('external') ? [makeRow(t`The external store`, { store: true })] : []),
    makeRow(t`The host API server`, { host: true }),
  ]
}

/** Whether a disruption budget blocks a drain. */
type DrainCheck = (failure: Failure) => boolean

type MakeRow = (title: string, failure: Failure) => FailureRow

const toAnswersKey = ({ answers }: FailureRow): string => answers.map(({ short }) => short).join('|')

/** Merges rows with the same answers. `title` combines their names. */
function mergeEqualRows(
  rows: readonly FailureRow[],
  title: (names: readonly string[]) => string,
): readonly FailureRow[] {
  return [...groupItems(rows, toAnswersKey).values()].flatMap((group) => {
    const [first] = group
    if (!first) return []
    return [
      {
        ...first,
        title: title(group.map((row) => row.title)),
        covers: group.flatMap(({ covers }) => covers),
      },
    ]
  })
}

function buildNodeRows(
  { nodes, totalNodeCount, zones }: PlannedInstallation,
  usedNodes: readonly SchedulableNode[],
  makeRow: MakeRow,
): readonly FailureRow[] {
  const idleNode = nodes.find((node) => !usedNodes.includes(node))
  const hasOneNodePerZone = zones.length > 1 && zones.length === totalNodeCount
  const findZone = (name: string): string => nodes.find((node) => node.name === name)?.zone ?? ''
  const title = (names: readonly string[]): string =>
    hasOneNodePerZone
      ? t`Node ${joinAlternatives(names)}, or zone ${joinAlternatives(names.map(findZone))}`
      : t`Node ${joinAlternatives(names)}`
  return [
    ...mergeEqualRows(
      usedNodes.map(({ name }) => makeRow(name, { nodes: [name] })),
      title,
    ),
    ...(idleNode
      ? [makeRow(usedNodes.length > 0 ? t`Any other node` : t`Any node`, { nodes: [idleNode.name] })]
      : []),
    ...(hasOneNodePerZone || zones.length < 2
      ? []
      : mergeEqualRows(
          zones.map(({ name }) => makeRow(name, { nodes: listZoneNodes(nodes, name) })),
          (names) => t`Zone ${joinAlternatives(names)}`,
        )),
  ]
}

const listZoneNodes = (nodes: readonly SchedulableNode[], zone: string): readonly string[] =>
  nodes.filter((node) => node.zone === zone).map(({ name }) => name)

/** Larger clusters would have too many pairs to compare. */
const maxComparedNodes = 8

const toneRanks = { ok: 0, warning: 1, error: 2 } as const

/** Returns the row with the worst answers. The first answer counts most, and later ones only break ties. */
function findWorstRow(rows: readonly FailureRow[]): FailureRow | undefined {
  // The ranks of a row's answers are the digits of its score.
  const base = toneRanks.error + 1
  const computeScore = ({ answers }: FailureRow): number =>
    answers.reduce((total, { tone }) => total * base + toneRanks[tone], 0)
  return rows.toSorted((row, other) => computeScore(other) - computeScore(row))[0]
}

/** Two nodes at once: the worst pair, or any pair if all have the same answers. */
function buildNodePairRow(
  { nodes }: PlannedInstallation,
  usedNodes: readonly SchedulableNode[],
  makeRow: MakeRow,
): readonly FailureRow[] {
  const pairs = usedNodes.flatMap((node, index) =>
    usedNodes
      .slice(index + 1)
      .map((other) => makeRow(t`Nodes ${node.name} and ${other.name}`, { nodes: [node.name, other.name] })),
  )
  const worstRow = findWorstRow(pairs)
  if (!worstRow) return []
  const equalPairs = pairs.filter((pair) => toAnswersKey(pair) === toAnswersKey(worstRow))
  const isAny = equalPairs.length === pairs.length && usedNodes.length === nodes.length && pairs.length > 1
  return [
    isAny
      ? { ...worstRow, title: t`Any two nodes`, covers: equalPairs.flatMap(({ covers }) => covers) }
      : worstRow,
  ]
}

/**
 * The row for an upgrade of all nodes, which is the most frequent event. A single node gets none: there, it
 * is the same as a drain.
 */
function buildUpgradeRow(isDrainBlocked: DrainCheck, makeRow: MakeRow): FailureRow {
  const failure = { upgrade: true } as const
  return makeRow(
    isDrainBlocked(failure)
      ? t`All nodes are upgraded, but a drain hangs`
      : t`All nodes are upgraded in turn`,
    failure,
  )
}

function buildDrainRow(
  usedNodes: readonly SchedulableNode[],
  isDrainBlocked: DrainCheck,
  makeRow: MakeRow,
): readonly FailureRow[] {
  const blockedNode = usedNodes.find(({ name }) => isDrainBlocked({ drain: name }))
  if (blockedNode) return [makeRow(t`A node is drained, but the drain hangs`, { drain: blockedNode.name })]
  const worstRow = findWorstRow(usedNodes.map(({ name }) => makeRow(t`A node is drained`, { drain: name })))
  return worstRow ? [worstRow] : []
}

const podTitles: Readonly<Record<SimulatedWorkload['component'], () => string>> = {
  controlPlane: () => t`A control-plane pod`,
  etcd: () => t`An etcd pod`,
  coredns: () => t`A CoreDNS pod`,
}

/** A control-plane pod, and other pods if their failure has an effect. */
function buildPodRows({ workloads }: PlannedInstallation, makeRow: MakeRow): readonly FailureRow[] {
  const sortedWorkloads = workloads
    .filter(({ replicaCount }) => replicaCount > 0)
    .toSorted((a, b) => componentOrder.indexOf(a.component) - componentOrder.indexOf(b.component))
  const rows: FailureRow[] = []
  for (const { component, name } of sortedWorkloads) {
    const podRow = makeRow(podTitles[component](), { restart: [`${name}-0`] })
    if (component === 'controlPlane' || podRow.answers.some(({ tone }) => tone !== 'ok')) rows.push(podRow)
  }
  return rows
}

const componentOrder: readonly SimulatedWorkload['component'][] = ['controlPlane', 'etcd', 'coredns']

function buildDiskRows(installation: PlannedInstallation, makeRow: MakeRow): readonly FailureRow[] {
  const dataWorkload = installation.workloads.find(({ storesClusterData }) => storesClusterData)
  if (!dataWorkload || dataWorkload.persistentVolumeScope === 'none' || dataWorkload.replicaCount === 0)
    return []
  const podNames = Array.from(
    { length: dataWorkload.replicaCount },
    (_, index) => `${dataWorkload.name}-${index}`,
  )
  if (dataWorkload.replicaCount === 1) return [makeRow(t`The volume`, { disks: podNames })]
  return [
    makeRow(t`One etcd volume`, { disks: podNames.slice(0, 1) }),
    makeRow(t`All etcd volumes`, { disks: podNames }),
  ]
}

/** Compares two failures, ignoring the order of names. */
export const isSameFailure = (failure: Failure | null, other: Failure | null): boolean =>
  JSON.stringify(failure, sortLists) === JSON.stringify(other, sortLists)

const sortLists = (_: string, value: Json): Json =>
  Array.isArray(value) ? value.map(String).toSorted((a, b) => (a < b ? -1 : 1)) : value
