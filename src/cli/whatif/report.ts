import { type FailureTableRow, formatMachineTitle } from '../../core/cluster/failures/index.ts'
import type { Machine, MachinePlan } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import type { WhatifSuccess } from '../operations/whatif.ts'
import { formatColumns, toLogSafeText, toPrintableLine } from '../safe-text.ts'
import type { MachinesReport } from './machines.ts'
import type { PodsReport } from './pods.ts'
import type { RunningClustersReport } from './running.ts'

// Formats the result of `whatif` as text. There are three kinds of report: for pods on a host cluster, for
// the machines of Standalone and Docker, and for the virtual clusters that already run on a host cluster.
//
// The reports are also published as JSON, so their short field names are fixed. This file gives them longer
// local names. For example, `off` is the failure that the user asks about, and `answers` are its effects.

/** A text for each thing that a failure affects, such as the API, under the title of that thing. */
type EffectsByTitle = Api.Answers
/** What the user has to do, as texts with optional commands. */
type RecoverySteps = PodsReport['upgrade']['toDo'] | NonNullable<MachinesReport['off']>['toDo']

/** The result ends with a newline. */
export function formatWhatif(outcome: WhatifSuccess): string {
  switch (outcome.kind) {
    case 'pods':
      return toLogSafeText(formatPodsReport(outcome.report, outcome.rows))
    case 'machines':
      return toLogSafeText(formatMachinesReport(outcome.report, outcome.machines))
    case 'running':
      return toLogSafeText(formatRunningClustersReport(outcome.report))
  }
}

function formatPodsReport(report: PodsReport, usualFailures: readonly FailureTableRow[]): string {
  const { verdict, note, pods, running, off: requestedFailure, upgrade } = report
  const placementRows = pods.map((placement) => [`  ${placement.pod}`, describePodNode(placement)])
  const paragraphs = [
    `${verdict}.\n${note}\n`,
    ...(running ? [formatRunningPlacement(running)] : []),
    `Likely placement of the pods:\n${formatColumns(placementRows)}`,
  ]
  if (requestedFailure) paragraphs.push(...formatRequestedNodeFailure(requestedFailure))
  if (upgrade.toDo.length > 0) {
    paragraphs.push(`When all nodes are upgraded in turn:\n${formatRecoverySteps(upgrade.toDo)}`)
  }
  paragraphs.push('What fails, and what happens then:\n', ...usualFailures.map(formatUsualFailure))
  return paragraphs.join('\n')
}

function formatRunningPlacement({ outcomes }: NonNullable<PodsReport['running']>): string {
  const rows = outcomes.map(({ nodes, text }) => [
    nodes.length > 0 ? `  Without ${formatNodeNames(nodes)}` : '  Now',
    text,
  ])
  const remark = 'The rest of this report is about a new installation with these values.'
  return `As its pods run now, according to the host facts:\n${formatColumns(rows)}${remark}\n`
}

function describePodNode({ node, zone }: PodsReport['pods'][number]): string {
  if (node === null) return 'cannot be scheduled'
  return zone === null ? `node ${node}` : `node ${node}, zone ${zone}`
}

/** Returns one paragraph with the effects, and one with the steps to recover. */
function formatRequestedNodeFailure(failure: NonNullable<PodsReport['off']>): readonly string[] {
  const { nodes, event, answers: effects, toDo: steps } = failure
  const nodeState = 'drain' in event ? 'drained' : 'off'
  const stepsText =
    steps.length > 0 ? formatRecoverySteps(steps) : '  Nothing: everything recovers automatically.\n'
  return [
    `With ${formatNodeNames(nodes)} ${nodeState}:\n${formatEffects(effects)}`,
    `What to do:\n${stepsText}`,
  ]
}

/** Each failure gets a paragraph, because its four effects do not fit side by side in a terminal. */
function formatUsualFailure({ title, effects }: FailureTableRow): string {
  const effectRows = effects.map((effect) => [`  ${effect.title}`, effect.tableCellText])
  return `${toPrintableLine(title)}:\n${formatColumns(effectRows)}`
}

function formatMachinesReport(report: MachinesReport, plan: MachinePlan): string {
  const { verdict, off: requestedFailure, failures: usualFailures } = report
  const paragraphs = [`${verdict}.\n`, formatMachineList(plan)]
  if (requestedFailure) {
    const { nodes: machineNames, answers: effects, toDo: steps } = requestedFailure
    paragraphs.push(
      `With ${toPrintableLine(machineNames.join(', '))} off:\n${formatEffects(effects)}`,
      `What to do:\n${formatRecoverySteps(steps)}`,
    )
  }
  paragraphs.push(formatFailureTable(usualFailures), 'These answers are inferred, not measured.\n')
  return paragraphs.join('\n')
}

function formatMachineList(plan: MachinePlan): string {
  const title =
    plan.deploymentMode === 'docker' ? 'Containers of the Docker driver' : 'Machines of Standalone'
  const countRemark = plan.isCountAssumed ? ' (assumed: set their number with --nodes)' : ''
  const machineRows = plan.machines.map((machine) => [
    `  ${toPrintableLine(formatMachineTitle(plan, machine))}`,
    formatRoles(machine),
  ])
  return `${title}${countRemark}:\n${formatColumns(machineRows)}`
}

function formatRoles({ isControlPlane, runsWorkloads }: Machine): string {
  const roles: string[] = []
  if (isControlPlane) roles.push('control plane')
  if (runsWorkloads) roles.push('workloads')
  return roles.join(', ')
}

/** The table has a row for each failure, and a column for each effect. */
function formatFailureTable(failures: MachinesReport['failures']): string {
  const effectTitles = Object.keys(failures[0]?.answers ?? {})
  const failureRows = failures.map(({ what: title, answers: effects }) => [title, ...Object.values(effects)])
  return formatColumns([['What fails', ...effectTitles], ...failureRows])
}

function formatRunningClustersReport(report: RunningClustersReport): string {
  const { down: unreadyNodes, virtualClusters } = report
  const unreadyRemark = unreadyNodes.length === 0 ? '' : ` (no longer ready: ${unreadyNodes.join(', ')})`
  const clusterRows = virtualClusters.map(({ namespace, name, text }) => [`  ${namespace}/${name}`, text])
  return `${describeSituation(report)}${unreadyRemark}:\n${formatColumns(clusterRows)}`
}

function describeSituation({ off: requestedNodes, isDrain }: RunningClustersReport): string {
  if (requestedNodes.length === 0) return 'Now'
  const nodesText = formatNodeNames(requestedNodes)
  return isDrain ? `During the drain of ${nodesText}` : `With ${nodesText} off`
}

function formatNodeNames(names: readonly string[]): string {
  const noun = names.length > 1 ? 'nodes' : 'node'
  return `${noun} ${names.join(', ')}`
}

function formatEffects(effects: EffectsByTitle): string {
  return formatColumns(Object.entries(effects).map(([title, text]) => [`  ${title}`, text]))
}

function formatRecoverySteps(steps: RecoverySteps): string {
  let stepsText = ''
  for (const { text, command } of steps) {
    stepsText += `  - ${toPrintableLine(text)}\n`
    if (command) stepsText += `    ${command}\n`
  }
  return stepsText
}
