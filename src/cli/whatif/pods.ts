import {
  type FailureAnswer,
  describeFailureEffects,
  findCrowdedDomain,
  type Failure,
  type FailureRow,
  listFailedNodes,
  predictFailureOutcome,
  judgeApiSurvival,
  placePods,
  type PlannedInstallation,
  type Pod,
  listRecoverySteps,
  drainAllNodes,
  summariseResilience,
} from '../../core/cluster/failures/index.ts'
import type * as Api from '../api.d.ts'
import type { NodeFailure } from './node-failure.ts'
import type { Release } from '../../core/config.ts'

// The result of `whatif` for a virtual cluster on a host cluster. It is printed as JSON, so its field names
// are published. `outlives` says whether the API survives the failure of any one node or zone.

interface Steps {
  /** What the user has to do: texts, some with a command. */
  readonly toDo: ReturnType<typeof listRecoverySteps>
}
/** A pod with its node and zone. */
type PodPlacement = Api.Outlook['pods'][number]
/** The effects of a failure for programs, as in an answer of `whatif --batch`. */
type Outcome = ReturnType<typeof predictFailureOutcome>
type Outlives = Api.Outlook['outlives']
/** The effects of a failure for people: a sentence under each title. */
type Answers = Api.Answers

export interface PodsReport extends Omit<Api.Outlook, 'ok'> {
  /** The failed or drained nodes, with the effects and what to do; null if nothing fails. */
  readonly off:
    | ({
        readonly nodes: readonly string[]
        readonly answers: Answers
        readonly event: Failure
        readonly outcome: Outcome
      } & Steps)
    | null
  /** After all nodes have been drained in turn: where the pods are then, and what the API survives. */
  readonly upgrade: {
    readonly pods: readonly PodPlacement[]
    readonly outlives: Outlives
    readonly answers: Answers
    /** Evictions that a disruption budget rejects, so that a drain hangs. */
    readonly refused: Outcome['refused']
    /** Pods to delete afterwards, so that they start on another node or in another zone. */
    readonly evict: readonly string[]
  } & Steps
  readonly failures: readonly {
    readonly what: string
    readonly answers: Answers
    readonly event: Failure
    readonly outcome: Outcome
  }[]
}

const indexAnswers = (answers: readonly FailureAnswer[], form: 'text' | 'short'): Answers =>
  Object.fromEntries(answers.map((answer) => [answer.title, answer[form]]))

const listPlacements = (pods: readonly Pod[]): readonly PodPlacement[] =>
  pods.map(({ name: pod, node }) => ({ pod, node: node?.name ?? null, zone: node?.zone ?? null }))

/**
 * Places the pods on the nodes, and simulates the usual failures, an upgrade of all nodes, and the failure
 * that the user asked for (`off`).
 */
export function buildPodsReport(
  installation: PlannedInstallation,
  rows: readonly FailureRow[],
  off: NodeFailure | null,
  release: Partial<Release>,
): PodsReport {
  const { nodes, workloads } = installation
  const pods = placePods(nodes, workloads)
  const upgraded = drainAllNodes(nodes, pods)
  const checkSurvival = (placed: readonly Pod[]): Outlives => ({
    node: judgeApiSurvival('node', installation, placed),
    zone: judgeApiSurvival('zone', installation, placed),
  })
  const describeEffects = (failure: Failure) => ({
    answers: indexAnswers(describeFailureEffects(installation, failure), 'text'),
    toDo: listRecoverySteps(installation, failure, release),
  })
  return {
    verdict: summariseResilience(installation),
    outlives: checkSurvival(pods),
    pods: listPlacements(pods),
    off: off && {
      nodes: listFailedNodes(off),
      ...describeEffects(off),
      event: off,
      outcome: predictFailureOutcome(installation, off),
    },
    upgrade: {
      pods: listPlacements(upgraded.pods),
      outlives: checkSurvival(upgraded.pods),
      refused: upgraded.blockedEvictions,
      evict: findCrowdedDomain(installation, upgraded.pods)?.podsToEvict ?? [],
      ...describeEffects({ upgrade: true }),
    },
    failures: rows.map(({ title, answers, failure }) => ({
      what: title,
      answers: indexAnswers(answers, 'short'),
      event: failure,
      outcome: predictFailureOutcome(installation, failure),
    })),
  }
}
