import {
  describeFailureEffects,
  findCrowdedNodeOrZone,
  convertFailureToEvent,
  type Failure,
  type FailureEvent,
  type FailureTableRow,
  listFailedNodes,
  predictFailureOutcome,
  judgeApiSurvival,
  placePods,
  type InstallationModel,
  type Pod,
  listRecoverySteps,
  simulateUpgradeOfAllNodes,
  type StatedRelease,
  summariseResilience,
  describeHostAssumptions,
} from '../../core/cluster/failures/index.ts'
import type * as Api from '../api.d.ts'
import type { NodeFailure } from './node-failure.ts'

// Builds the result of `whatif` for a virtual cluster whose pods run on a host cluster. The result is printed
// as JSON. So its short field names are published, and cannot change.

/**
 * The whole result. `Api.Outlook` is the type that our library publishes for the same result. That type has
 * only some of these fields.
 */
export interface PodsReport extends Omit<Api.Outlook, 'ok'> {
  /** Says in words which failures the virtual cluster survives. */
  readonly verdict: string
  readonly outlives: ApiServerSurvival
  readonly pods: readonly PodPlacement[]
  /**
   * What happens if the nodes that the user named are switched off or drained. Null if the user named none.
   */
  readonly off: RequestedFailureReport | null
  readonly upgrade: NodeUpgradeReport
  /** The usual failures, such as that of each node and each zone. They are always reported. */
  readonly failures: readonly UsualFailureReport[]
}

/** Whether the API server outlives the failure of any one node, and of any one zone. */
interface ApiServerSurvival {
  readonly node: Api.Assurance
  readonly zone: Api.Assurance
}

interface PodPlacement {
  readonly pod: string
  /** Null if the pod is Pending. */
  readonly node: string | null
  readonly zone: string | null
}

/** The effects of a failure, each under the title of what is affected: `{ API: 'Available', DNS: … }`. */
type EffectsByTitle = Readonly<Record<string, string>>
type FailureOutcome = ReturnType<typeof predictFailureOutcome>
type RecoverySteps = ReturnType<typeof listRecoverySteps>

interface RequestedFailureReport {
  /** The nodes that fail or are drained. */
  readonly nodes: readonly string[]
  /** The effects, as texts for people. */
  readonly answers: EffectsByTitle
  readonly toDo: RecoverySteps
  /** The failure itself, in the input format of `whatif --batch`. */
  readonly event: FailureEvent
  /** The effects as data, in the output format of `whatif --batch`. */
  readonly outcome: FailureOutcome
}

/** The state after all nodes have been drained in turn, as for an upgrade of the host cluster. */
interface NodeUpgradeReport {
  readonly pods: readonly PodPlacement[]
  readonly outlives: ApiServerSurvival
  /** Evictions that a disruption budget rejects, so that a drain hangs. */
  readonly refused: FailureOutcome['refused']
  /** Pods to delete afterwards, so that they start on another node or in another zone. */
  readonly evict: readonly string[]
  /** The effects, as texts for people. */
  readonly answers: EffectsByTitle
  readonly toDo: RecoverySteps
}

interface UsualFailureReport extends Pick<RequestedFailureReport, 'event' | 'outcome'> {
  /** Says in words what fails. */
  readonly what: string
  /**
   * The effects, as short fixed texts such as `some fail, up to 75 s`. Programs may compare these texts, so
   * they are not the texts for people.
   */
  readonly answers: EffectsByTitle
}

/**
 * Places the pods on the nodes. Then simulates the failure that the user asked for, an upgrade of all nodes,
 * and the usual failures.
 */
export function buildPodsReport(
  installation: InstallationModel,
  usualFailures: readonly FailureTableRow[],
  requestedFailure: NodeFailure | null,
  release: StatedRelease,
): PodsReport {
  const pods = placePods(installation.nodes, installation.workloads)
  return {
    verdict: summariseResilience(installation),
    note: installation.outage?.detail ?? `${describeHostAssumptions(installation)}.`,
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
  release: StatedRelease,
): RequestedFailureReport {
  return {
    nodes: listFailedNodes(failure),
    answers: describeEffectsByTitle(installation, failure),
    toDo: listRecoverySteps(installation, failure, release),
    event: convertFailureToEvent(failure),
    outcome: predictFailureOutcome(installation, failure),
  }
}

function reportNodeUpgrade(
  installation: InstallationModel,
  pods: readonly Pod[],
  release: StatedRelease,
): NodeUpgradeReport {
  // The simulation treats an upgrade of all nodes as one more kind of failure.
  const upgradeFailure: Failure = { kind: 'upgrade' }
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

function reportUsualFailure(
  installation: InstallationModel,
  { title, effects, failure }: FailureTableRow,
): UsualFailureReport {
  return {
    what: title,
    answers: Object.fromEntries(effects.map((effect) => [effect.title, effect.jsonValue])),
    event: convertFailureToEvent(failure),
    outcome: predictFailureOutcome(installation, failure),
  }
}

function describeEffectsByTitle(installation: InstallationModel, failure: Failure): EffectsByTitle {
  const effects = describeFailureEffects(installation, failure)
  return Object.fromEntries(effects.map((effect) => [effect.title, effect.text]))
}

function judgeSurvivalOfPlacement(installation: InstallationModel, pods: readonly Pod[]): ApiServerSurvival {
  const { outage, hasEmptyPool } = installation
  if (outage?.scope === 'api' || outage?.isRestUnknown || hasEmptyPool) return { node: 'no', zone: 'no' }
  return {
    node: judgeApiSurvival('node', installation, pods),
    zone: judgeApiSurvival('zone', installation, pods),
  }
}

function listPlacements(pods: readonly Pod[]): readonly PodPlacement[] {
  return pods.map(({ name, node }) => ({ pod: name, node: node?.name ?? null, zone: node?.zone ?? null }))
}
