import {
  describeFailureEffects,
  findCrowdedNodeOrZone,
  type Failure,
  type FailureTableRow,
  listFailedNodes,
  predictFailureOutcome,
  judgeApiSurvival,
  placePods,
  type InstallationModel,
  type Pod,
  listRecoverySteps,
  simulateUpgradeOfAllNodes,
  summariseResilience,
} from '../../core/cluster/failures/index.ts'
import type * as Api from '../api.d.ts'
import type { NodeFailure } from './node-failure.ts'
import type { Release } from '../../core/index.ts'

// Builds the result of `whatif` for a virtual cluster whose pods run on a host cluster. It is printed as
// JSON, so its field names are published and cannot change.

/** The result of `whatif` that the library declares. The command line prints more fields. */
type LibraryReport = Omit<Api.Outlook, 'ok'>
/** A pod with its node and zone. */
type PodPlacement = LibraryReport['pods'][number]
/** Whether the API survives the failure of any one node, and of any one zone. */
type ApiSurvival = LibraryReport['outlives']
/** The effects of a failure in words. Each key is the title of something affected, such as the API. */
type EffectsByTitle = Api.Answers
/** The effects of a failure for programs, in the format of `whatif --batch`. */
type FailureOutcome = ReturnType<typeof predictFailureOutcome>
/** What the user has to do: texts, some with a command. */
type RecoverySteps = ReturnType<typeof listRecoverySteps>

export interface PodsReport extends LibraryReport {
  /**
   * The failure that the user asked for. It is null if the command-line options name no node to fail or
   * drain.
   */
  readonly off: RequestedFailureReport | null
  readonly upgrade: NodeUpgradeReport
  /**
   * The usual failures, such as that of each node and each zone. They are reported whatever the user asked
   * for.
   */
  readonly failures: readonly UsualFailureReport[]
}

interface RequestedFailureReport {
  /** The nodes that fail or are drained. */
  readonly nodes: readonly string[]
  readonly answers: EffectsByTitle
  readonly toDo: RecoverySteps
  readonly event: Failure
  readonly outcome: FailureOutcome
}

/** The state after all nodes have been drained in turn, as for an upgrade of the host cluster. */
interface NodeUpgradeReport {
  readonly pods: readonly PodPlacement[]
  readonly outlives: ApiSurvival
  /** Evictions that a disruption budget rejects, so that a drain hangs. */
  readonly refused: FailureOutcome['refused']
  /** Pods to delete afterwards, so that they start on another node or in another zone. */
  readonly evict: readonly string[]
  readonly answers: EffectsByTitle
  readonly toDo: RecoverySteps
}

interface UsualFailureReport {
  /** The title of the failure. */
  readonly what: string
  readonly answers: EffectsByTitle
  readonly event: Failure
  readonly outcome: FailureOutcome
}

/**
 * Places the pods on the nodes. Then simulates the failure that the user asked for, an upgrade of all nodes,
 * and the usual failures.
 */
export function buildPodsReport(
  installation: InstallationModel,
  usualFailures: readonly FailureTableRow[],
  requestedFailure: NodeFailure | null,
  release: Partial<Release>,
): PodsReport {
  const pods = placePods(installation.nodes, installation.workloads)
  return {
    verdict: summariseResilience(installation),
    outlives: judgeSurvivalOfPlacement(installation, pods),
    pods: listPlacements(pods),
    off: requestedFailure ? reportRequestedFailure(installation, requestedFailure, release) : null,
    upgrade: reportNodeUpgrade(installation, pods, release),
    failures: usualFailures.map((usualFailure) => reportUsualFailure(installation, usualFailure)),
  }
}

function reportRequestedFailure(
  installation: InstallationModel,
  failure: NodeFailure,
  release: Partial<Release>,
): RequestedFailureReport {
  return {
    nodes: listFailedNodes(failure),
    answers: describeEffectsByTitle(installation, failure),
    toDo: listRecoverySteps(installation, failure, release),
    event: failure,
    outcome: predictFailureOutcome(installation, failure),
  }
}

function reportNodeUpgrade(
  installation: InstallationModel,
  pods: readonly Pod[],
  release: Partial<Release>,
): NodeUpgradeReport {
  // The simulation treats an upgrade of all nodes as one more kind of failure.
  const upgradeFailure: Failure = { upgrade: true }
  const { pods: podsAfterDrains, blockedEvictions } = simulateUpgradeOfAllNodes(installation.nodes, pods)
  const crowdedNodeOrZone = findCrowdedNodeOrZone(installation, podsAfterDrains)
  return {
    pods: listPlacements(podsAfterDrains),
    outlives: judgeSurvivalOfPlacement(installation, podsAfterDrains),
    refused: blockedEvictions,
    evict: crowdedNodeOrZone?.podsToEvict ?? [],
    answers: describeEffectsByTitle(installation, upgradeFailure),
    toDo: listRecoverySteps(installation, upgradeFailure, release),
  }
}

/** Reports each effect by its `jsonValue`, a short text such as `some fail, up to 75 s`. */
function reportUsualFailure(
  installation: InstallationModel,
  { title, effects, failure }: FailureTableRow,
): UsualFailureReport {
  return {
    what: title,
    answers: Object.fromEntries(effects.map((effect) => [effect.title, effect.jsonValue])),
    event: failure,
    outcome: predictFailureOutcome(installation, failure),
  }
}

function describeEffectsByTitle(installation: InstallationModel, failure: Failure): EffectsByTitle {
  const effects = describeFailureEffects(installation, failure)
  return Object.fromEntries(effects.map((effect) => [effect.title, effect.text]))
}

function judgeSurvivalOfPlacement(installation: InstallationModel, pods: readonly Pod[]): ApiSurvival {
  return {
    node: judgeApiSurvival('node', installation, pods),
    zone: judgeApiSurvival('zone', installation, pods),
  }
}

function listPlacements(pods: readonly Pod[]): readonly PodPlacement[] {
  return pods.map(({ name, node }) => ({ pod: name, node: node?.name ?? null, zone: node?.zone ?? null }))
}
