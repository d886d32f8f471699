import {
  describeFailureEffects,
  type Failure,
  listFailedNodes,
  predictFailureOutcome,
  placePods,
  type SimulatedComponent,
  type PlannedInstallation,
  countPodsNeededForApi,
  type WorstCaseVerdict,
} from '../../core/cluster/failures/index.ts'
import type { Readiness } from '../../core/index.ts'
import { describeFailedNodes } from './installation.ts'
import { messages } from './messages.ts'

// Chooses the headline of the pod diagram, with and without a simulated failure.

export type PictureHeadline = Pick<Readiness, 'tone' | 'title'>

/**
 * Checks whether the virtual cluster would not run as drawn: Helm rejects it (`refused`), it would not work
 * (`broken`), pods find no node (`unplaced`), or required values are missing (`unfilled`). In that case,
 * failures are not simulated.
 */
export const isUnableToRun = ({ state }: Readiness): boolean =>
  state === 'refused' || state === 'broken' || state === 'unplaced' || state === 'unfilled'

/**
 * The headline says what is down, or why the virtual cluster would not run, or else what happens if a node
 * fails. A risk whose warning is muted gets no colour.
 */
export function chooseDiagramHeadline(readiness: Readiness, worstCase: WorstCaseVerdict): PictureHeadline {
  if (worstCase.tone === 'error' && readiness.state !== 'refused') return worstCase
  if (isUnableToRun(readiness)) return readiness
  return worstCase.tone === 'warning' && readiness.state !== 'warnings'
    ? { ...worstCase, tone: 'plain' }
    : worstCase
}

interface LostQuorum {
  readonly part: SimulatedComponent
  readonly runningMembers: number
  readonly totalMembers: number
  readonly neededMembers: number
}

/** Counts the etcd members if failed nodes leave too few of them for a quorum; otherwise returns null. */
export function findLostQuorum(
  { nodes, workloads }: PlannedInstallation,
  failure: Failure,
): LostQuorum | null {
  const store = workloads.find(({ storesClusterData, replicaCount }) => storesClusterData && replicaCount > 1)
  if (!store || !('nodes' in failure)) return null
  const runningMembers = placePods(nodes, workloads).filter(
    ({ workload, node }) => workload === store && node && !listFailedNodes(failure).includes(node.name),
  ).length
  const neededMembers = countPodsNeededForApi(store)
  return runningMembers < neededMembers
    ? { part: store.component, runningMembers, totalMembers: store.replicaCount, neededMembers }
    : null
}

/** The headline and the last line of the diagram while nodes are down. */
export function describeNodeFailure(
  installation: PlannedInstallation,
  failure: Failure,
): PictureHeadline & { readonly detail: string } {
  const { api, dns } = predictFailureOutcome(installation, failure)
  const { text: failedNames } = describeFailedNodes(installation, failure)
  if (api.state === 'lost')
    return { tone: 'error', title: messages.withoutNodes.lost(failedNames), detail: messages.podsDeleted() }
  if (api.state === 'down') {
    const quorum = findLostQuorum(installation, failure)
    const reason = quorum
      ? messages.noQuorum(quorum.runningMembers, quorum.totalMembers, quorum.neededMembers)
      : `${describeFailureEffects(installation, failure)[0]?.text}.`
    const detail = dns.state === 'down' ? `${reason} ${messages.dnsDown()}` : reason
    return { tone: 'error', title: messages.withoutNodes.down(failedNames), detail }
  }
  const detail = `${messages.podsKeepRunning()} ${messages.clickAgain()}`
  if (dns.state === 'down' && !installation.hasPrivateNodes)
    return { tone: 'error', title: messages.withoutNodes.dns(failedNames), detail }
  // `seconds` is the range of time in which the API recovers, if it is interrupted. The upper end is shown.
  const title = api.seconds
    ? messages.withoutNodes.partly(failedNames, api.seconds[1])
    : messages.withoutNodes.works(failedNames)
  return { tone: 'ok', title, detail }
}
