import { type FailureRow, formatMachineTitle } from '../../core/cluster/failures/index.ts'
import type { Machine, MachinePlan } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import type { WhatifOutcome } from '../operations/whatif.ts'
import { formatColumns, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import type { MachinesReport } from './machines.ts'
import type { PodsReport } from './pods.ts'
import type { RunningReport } from './running.ts'

// In each report, `off` is the failure that the user asked for, and `answers` are its effects: a sentence
// under each title.

/**
 * Formats the result of `whatif` as text, which ends with a newline. There are three kinds of result: for
 * pods, for machines, and for the virtual clusters that host facts list.
 */
export function formatWhatif(outcome: WhatifOutcome): string {
  if (outcome.kind === 'machines')
    return toLogSafeText(formatMachinesReport(outcome.report, outcome.machines))
  return toLogSafeText(
    outcome.kind === 'pods'
      ? formatPodsReport(outcome.report, outcome.rows)
      : formatRunningReport(outcome.report),
  )
}

const formatNodeNames = (names: readonly string[]): string =>
  `${names.length > 1 ? 'nodes' : 'node'} ${names.join(', ')}`

const formatAnswers = (answers: Api.Answers): string =>
  formatColumns(Object.entries(answers).map(([title, text]) => [`  ${title}`, text]))

const formatSteps = ({ toDo }: Pick<NonNullable<Api.Outlook['off']>, 'toDo'>): string =>
  toDo
    .map(({ text, command }) => `  - ${toPrintableLine(text)}\n${command ? `    ${command}\n` : ''}`)
    .join('')

const formatFailureTable = (failures: Api.Outlook['failures']): string =>
  formatColumns([
    ['What fails', ...Object.keys(failures[0]?.answers ?? {})],
    ...failures.map(({ what, answers }) => [what, ...Object.values(answers)]),
  ])

/** One block for each failure, because four sentences do not fit side by side in a terminal. */
const formatFailure = ({ title, answers }: FailureRow): string =>
  `${toPrintableLine(title)}:\n${formatColumns(answers.map((answer) => [`  ${answer.title}`, answer.cell]))}`

function formatPodsReport({ verdict, pods, off, upgrade }: PodsReport, rows: readonly FailureRow[]): string {
  const places = pods.map(({ pod, node, zone }) => [
    `  ${pod}`,
    node === null ? 'cannot be scheduled' : `node ${node}${zone === null ? '' : `, zone ${zone}`}`,
  ])
  const blocks = [`${verdict}.\n`, `Likely placement of the pods:\n${formatColumns(places)}`]
  if (off)
    blocks.push(
      `With ${formatNodeNames(off.nodes)} ${'drain' in off.event ? 'drained' : 'off'}:\n${formatAnswers(off.answers)}`,
      `What to do:\n${formatSteps(off) || '  Nothing: everything recovers automatically.\n'}`,
    )
  const steps = formatSteps(upgrade)
  if (steps) blocks.push(`When all nodes are upgraded in turn:\n${steps}`)
  return [...blocks, 'What fails, and what happens then:\n', ...rows.map(formatFailure)].join('\n')
}

const formatRoles = ({ isControlPlane, runsWorkloads }: Machine): string =>
  [...(isControlPlane ? ['control plane'] : []), ...(runsWorkloads ? ['workloads'] : [])].join(', ')

function formatMachinesReport({ verdict, off, failures }: MachinesReport, machines: MachinePlan): string {
  const title =
    machines.deploymentMode === 'docker' ? 'Containers of the Docker driver' : 'Machines of Standalone'
  const assumed = machines.isCountAssumed ? ' (assumed: set their number with --nodes)' : ''
  const places = machines.machines.map((machine) => [
    `  ${toPrintableLine(formatMachineTitle(machines, machine))}`,
    formatRoles(machine),
  ])
  const blocks = [`${verdict}.\n`, `${title}${assumed}:\n${formatColumns(places)}`]
  if (off)
    blocks.push(
      `With ${toPrintableLine(off.nodes.join(', '))} off:\n${formatAnswers(off.answers)}`,
      `What to do:\n${formatSteps(off)}`,
    )
  return [...blocks, formatFailureTable(failures), 'These answers are inferred, not measured.\n'].join('\n')
}

function formatRunningReport({ off, isDrain, down: unreadyNodes, virtualClusters }: RunningReport): string {
  const nodes = formatNodeNames(off)
  const eventTitle = isDrain ? `During the drain of ${nodes}` : `With ${nodes} off`
  const title = off.length === 0 ? 'Now' : eventTitle
  const unreadyNote = unreadyNodes.length === 0 ? '' : ` (no longer ready: ${unreadyNodes.join(', ')})`
  const rows = virtualClusters.map(({ namespace, name, text }) => [`  ${namespace}/${name}`, text])
  return `${title}${unreadyNote}:\n${formatColumns(rows)}`
}
