import { t } from '../../../i18n/index.ts'
import type { Json } from '../../text/json.ts'
import { groupBy } from '../../text/values/group-by.ts'
import { type FailureAnswer, answersTo } from './answers.ts'
import { outcomeOf } from './failure.ts'
import type { Failure } from './losses.ts'
import type { PlannedInstallation } from './installation.ts'
import { type SchedulableNode, place, type PlacedWorkload } from './placement.ts'

export interface FailureRow {
  readonly title: string
  readonly failure: Failure
  /** All failures with the same answers, including this one. */
  readonly covers: readonly Failure[]
  readonly answers: readonly FailureAnswer[]
}

const either = (names: readonly string[]): string => {
  const [last = '', ...others] = names.toReversed()
  return others.length === 0 ? last : t`${others.toReversed().join(', ')} or ${last}`
}

/** One row for each possible failure. Nodes and zones with the same answers share a row. */
export function failureTable(installation: PlannedInstallation): readonly FailureRow[] {
  const pods = place(installation.nodes, installation.workloads)
  const used = installation.nodes.filter((node) => pods.some((pod) => pod.node === node))
  const compared = used.slice(0, maxCompared)
  const hangs: Hangs = (failure) => outcomeOf(installation, failure, pods).refused.length > 0
  const row = (title: string, failure: Failure): FailureRow => ({
    title,
    failure,
    covers: [failure],
    answers: answersTo(installation, failure, pods),
  })
  return [
    ...(installation.nodes.length > 1 && pods.length > 0 ? [upgradeRow(hangs, row)] : []),
    ...nodeRows(installation, used, row),
    ...pairRow(installation, compared, row),
    ...drainRow(compared, hangs, row),
    ...podRows(installation, row),
    ...diskRows(installation, row),
    ...(installation.store.startsWith('external') ? [row(t`The external store`, { store: true })] : []),
    row(t`The host API server`, { host: true }),
  ]
}

/** Whether a disruption budget blocks a drain. */
type Hangs = (failure: Failure) => boolean

type MakeRow = (title: string, failure: Failure) => FailureRow

const shown = ({ answers }: FailureRow): string => answers.map(({ short }) => short).join('|')

/** Merges rows with the same answers. `title` combines their names. */
function merged(
  rows: readonly FailureRow[],
  title: (names: readonly string[]) => string,
): readonly FailureRow[] {
  return [...groupBy(rows, shown).values()].flatMap((group) => {
    const [first] = group
    if (!first) return []
    return [
      {
        ...first,
        title: title(group.map((one) => one.title)),
        covers: group.flatMap(({ covers }) => covers),
      },
    ]
  })
}

function nodeRows(
  { nodes, size, zones }: PlannedInstallation,
  used: readonly SchedulableNode[],
  row: MakeRow,
): readonly FailureRow[] {
  const idle = nodes.find((node) => !used.includes(node))
  const isAlone = zones.length > 1 && zones.length === size
  const zoneOf = (name: string): string => nodes.find((node) => node.name === name)?.zone ?? ''
  const title = (names: readonly string[]): string =>
    isAlone ? t`Node ${either(names)}, or zone ${either(names.map(zoneOf))}` : t`Node ${either(names)}`
  return [
    ...merged(
      used.map(({ name }) => row(name, { nodes: [name] })),
      title,
    ),
    ...(idle ? [row(used.length > 0 ? t`Any other node` : t`Any node`, { nodes: [idle.name] })] : []),
    ...(isAlone || zones.length < 2
      ? []
      : merged(
          zones.map(({ name }) => row(name, { nodes: nodesIn(nodes, name) })),
          (names) => t`Zone ${either(names)}`,
        )),
  ]
}

const nodesIn = (nodes: readonly SchedulableNode[], zone: string): readonly string[] =>
  nodes.filter((node) => node.zone === zone).map(({ name }) => name)

/** Larger clusters would have too many pairs to compare. */
const maxCompared = 8

const ranks = { ok: 0, warning: 1, error: 2 } as const

/** The worst failure, by the first answer that differs. */
function worst(rows: readonly FailureRow[]): FailureRow | undefined {
  const score = ({ answers }: FailureRow): number =>
    answers.reduce((total, { tone }) => total * ranks.error * 2 + ranks[tone], 0)
  return rows.toSorted((one, other) => score(other) - score(one))[0]
}

/** Two nodes at once: the worst pair, or any pair if all have the same answers. */
function pairRow(
  { nodes }: PlannedInstallation,
  used: readonly SchedulableNode[],
  row: MakeRow,
): readonly FailureRow[] {
  const pairs = used.flatMap((one, index) =>
    used
      .slice(index + 1)
      .map((other) => row(t`Nodes ${one.name} and ${other.name}`, { nodes: [one.name, other.name] })),
  )
  const first = worst(pairs)
  if (!first) return []
  const alike = pairs.filter((pair) => shown(pair) === shown(first))
  const isAny = alike.length === pairs.length && used.length === nodes.length && pairs.length > 1
  return [
    isAny ? { ...first, title: t`Any two nodes`, covers: alike.flatMap(({ covers }) => covers) } : first,
  ]
}

/** The most frequent event. On a single node, it is the same as its drain. */
function upgradeRow(hangs: Hangs, row: MakeRow): FailureRow {
  const failure = { upgrade: true } as const
  return row(
    hangs(failure) ? t`All nodes are upgraded, but a drain hangs` : t`All nodes are upgraded in turn`,
    failure,
  )
}

function drainRow(used: readonly SchedulableNode[], hangs: Hangs, row: MakeRow): readonly FailureRow[] {
  const hanging = used.find(({ name }) => hangs({ drain: name }))
  if (hanging) return [row(t`A node is drained, but the drain hangs`, { drain: hanging.name })]
  const first = worst(used.map(({ name }) => row(t`A node is drained`, { drain: name })))
  return first ? [first] : []
}

const podTitles: Readonly<Record<PlacedWorkload['part'], () => string>> = {
  controlPlane: () => t`A control-plane pod`,
  etcd: () => t`An etcd pod`,
  coredns: () => t`A CoreDNS pod`,
}

/** A control-plane pod, and other pods if their failure has an effect. */
function podRows({ workloads }: PlannedInstallation, row: MakeRow): readonly FailureRow[] {
  return workloads
    .filter(({ count }) => count > 0)
    .toSorted((one, other) => order.indexOf(one.part) - order.indexOf(other.part))
    .map(({ part, name }) => ({ part, row: row(podTitles[part](), { restart: [`${name}-0`] }) }))
    .filter(
      ({ part, row: { answers } }) => part === 'controlPlane' || answers.some(({ tone }) => tone !== 'ok'),
    )
    .map((one) => one.row)
}

const order: readonly PlacedWorkload['part'][] = ['controlPlane', 'etcd', 'coredns']

function diskRows(installation: PlannedInstallation, row: MakeRow): readonly FailureRow[] {
  const data = installation.workloads.find(({ holdsData }) => holdsData)
  if (!data || data.disk === 'none' || data.count === 0) return []
  const all = Array.from({ length: data.count }, (_, index) => `${data.name}-${index}`)
  if (data.count === 1) return [row(t`The volume`, { disks: all })]
  return [row(t`One etcd volume`, { disks: all.slice(0, 1) }), row(t`All etcd volumes`, { disks: all })]
}

/** Compares two failures, ignoring the order of names. */
export const isSameFailure = (one: Failure | null, other: Failure | null): boolean =>
  JSON.stringify(one, sorted) === JSON.stringify(other, sorted)

const sorted = (_: string, value: Json): Json =>
  Array.isArray(value) ? value.map(String).toSorted((a, b) => (a < b ? -1 : 1)) : value
