import { t } from '../../../i18n/index.ts'
import type { FailureDomainKind } from '../topology/scheduling/placement.ts'
import { predictFailureOutcome } from './failure.ts'
import { noFailure } from './losses.ts'
import type { InstallationModel } from './installation.ts'
import { simulateUpgradeOfAllNodes } from './node-upgrade.ts'
import { placePods, fitPods } from './choose-nodes.ts'
import {
  canApiSurviveFailure,
  isZoneSpreadLeftToChance,
  judgeApiSurvival,
  isBlockedByTaintedNodes,
} from './survival.ts'
import { describeOutageLength } from './outage-duration.ts'
import { describeRoomlessPods, describeAssumedShortage, isShortageAssumed } from './outage.ts'

// The API needs the control plane and etcd, but not CoreDNS. Its survival is `always` if placement rules
// ensure it, and `as placed` if it is only likely, because it depends on where the pods happen to run.

/**
 * Says in one sentence whether the API of a virtual cluster survives the failure of a node or zone, and how
 * certain that is.
 */
export function summariseResilience(installation: InstallationModel): string {
  const verdict = describeSurvival(installation)
  // If a node affinity is too large to compare with the nodes, the simulation ignores that affinity.
  return installation.hasOversizedNodeAffinity
    ? t`${verdict} (node affinity not checked: it is too large)`
    : verdict
}

/** Says what a verdict assumes about the host cluster. */
export function describeHostAssumptions(installation: InstallationModel): string {
  const { nodes, workloads, unstatedCountNames, hasGuessedTaints, hasUnreadLabels, addsNodes } = installation
  const isRoomChecked = nodes.some(({ size }) => size) && fitPods(nodes, workloads).isRoomChecked
  const uncheckedFacts = [
    unstatedCountNames.includes('zones') && t`zones`,
    hasUnreadLabels && t`node labels`,
  ].filter(Boolean)
  const sentences: string[] = []
  if (addsNodes) sentences.push(t`Assumes that nodes are added`)
  else if (hasGuessedTaints) sentences.push(t`Taints assumed`)
  if (isRoomChecked) sentences.push(t`Assumes empty nodes`)
  else if (!addsNodes && uncheckedFacts.length > 0) uncheckedFacts.push(t`node sizes`)
  else if (!addsNodes) sentences.push(t`Node sizes not checked`)
  if (uncheckedFacts.length > 0) sentences.push(t`Not checked: ${uncheckedFacts.join(', ')}`)
  return sentences.join('. ')
}

function describeSurvival(installation: InstallationModel): string {
  const schedulingProblem = describeUnscheduledPods(installation)
  if (schedulingProblem !== null) return schedulingProblem
  const nodeSurvival = judgeApiSurvival('node', installation)
  if (nodeSurvival === 'always') return describeCertainSurvival(installation)
  if (nodeSurvival === 'as placed') return describeLikelySurvival(installation)
  return describeFirstOutage(installation) ?? t`Survives the failure of any node`
}

/** The API is certain to survive the failure of a node, so the sentence adds what happens if a zone fails. */
function describeCertainSurvival(installation: InstallationModel): string {
  const { nodes, zones, workloads } = installation
  if (zones.length < 2) return t`Survives the failure of any node`
  const zoneSurvival = judgeApiSurvival('zone', installation)
  if (zoneSurvival === 'always') return t`Survives the failure of any node or zone`
  if (zoneSurvival === 'as placed') {
    return canSurviveAfterNodeUpgrade('zone', installation)
      ? t`Survives the failure of any node, and probably of a zone`
      : t`Survives the failure of any node, and of a zone at least until nodes are upgraded`
  }
  const canPodsCrowdInOneZone = workloads.some(
    (workload) => workload.component !== 'coredns' && isZoneSpreadLeftToChance(workload, nodes),
  )
  return canPodsCrowdInOneZone
    ? t`Survives the failure of any node, but perhaps not of a zone`
    : t`Survives the failure of any node, but not of a zone`
}

/**
 * The API survives the failure of a node as the pods are placed now, so the sentence says why that is not
 * certain.
 */
function describeLikelySurvival(installation: InstallationModel): string {
  const { nodes, workloads } = installation
  const canTaintedNodesBlockPods = workloads.some(
    (workload) => workload.component !== 'coredns' && isBlockedByTaintedNodes(workload, nodes),
  )
  if (canTaintedNodesBlockPods) {
    return t`Probably survives a node failure, but pods stay Pending if the host has tainted nodes`
  }
  return canSurviveAfterNodeUpgrade('node', installation)
    ? t`Probably survives a node failure, but no rule spreads the pods`
    : t`Survives a node failure, but perhaps not after nodes are upgraded`
}

/**
 * Checks whether the API still survives the failure of a node or zone after all nodes have been drained once.
 * Nothing moves the drained pods back.
 */
function canSurviveAfterNodeUpgrade(domainKind: FailureDomainKind, installation: InstallationModel): boolean {
  const initialPods = placePods(installation.nodes, installation.workloads)
  const podsAfterUpgrade = simulateUpgradeOfAllNodes(installation.nodes, initialPods).pods
  return canApiSurviveFailure(domainKind, installation, podsAfterUpgrade)
}

/**
 * Reports pods that cannot be scheduled, 0 replicas, or an outage. Returns null if everything runs.
 */
function describeUnscheduledPods(installation: InstallationModel): string | null {
  const { nodes, workloads, outage } = installation
  const isScaledToZero = workloads.some(
    ({ component, replicaCount }) => component === 'controlPlane' && replicaCount === 0,
  )
  if (isScaledToZero) return t`The control plane has 0 replicas`
  const { pods, podsIgnoringRoom, roomlessPodCount } = fitPods(nodes, workloads)
  const outcome = predictFailureOutcome(installation, noFailure, podsIgnoringRoom)
  const isApiDown = outcome.api.state === 'down'
  if (isApiDown && !isShortageAssumed(installation))
    return t`The API will not start: its pods cannot be scheduled`
  if (outage?.tone === 'error') return outage.title
  if (isApiDown || installation.hasEmptyPool) return describeAssumedShortage(installation)
  const pendingPodCount = pods.filter(({ node }) => !node).length
  if (pendingPodCount === 0) return outage?.title ?? null
  if (roomlessPodCount > 0) return describeRoomlessPods(pods)
  return pendingPodCount === 1 ? t`1 pod cannot be scheduled` : t`${pendingPodCount} pods cannot be scheduled`
}

/**
 * Names the first node whose failure takes the API down, and says for how long. Returns null if the
 * simulation finds no such node.
 */
function describeFirstOutage(installation: InstallationModel): string | null {
  const { nodes, workloads } = installation
  const pods = placePods(nodes, workloads)
  for (const { name: nodeName } of nodes) {
    const { api } = predictFailureOutcome(installation, { kind: 'nodes', nodeNames: [nodeName] }, pods)
    const isDataLost = api.state === 'lost'
    if (isDataLost) return t`If node ${nodeName} fails, all data is lost: there is no persistent volume`
    if (api.state !== 'down') continue

    const failedNodeCount = 1
    // `until` says what ends the outage. `hand` means that somebody must repair something by hand.
    const isManualStepNeeded = api.until === 'hand'
    const duration = isManualStepNeeded ? t`until you act` : describeOutageLength(api, failedNodeCount)
    const apiWorkloads = workloads.filter(({ component }) => component !== 'coredns')
    const hasOnlySingleReplicas = apiWorkloads.every(({ replicaCount }) => replicaCount === 1)
    return hasOnlySingleReplicas
      ? t`If its node fails, the API is unavailable ${duration}`
      : t`If node ${nodeName} fails, the API is unavailable ${duration}`
  }
  return null
}
