import { t } from '../../../i18n/index.ts'
import type { FailureDomainKind } from '../topology/placement.ts'
import { predictFailureOutcome } from './failure.ts'
import type { PlannedInstallation } from './installation.ts'
import { drainAllNodes } from './node-upgrade.ts'
import { placePods } from './placement.ts'
import { isZoneSpreadLeftToChance, judgeApiSurvival, isBlockedByTaintedNodes } from './survival.ts'
import { describeOutageLength } from './answers.ts'

/**
 * Says in one sentence whether the API of a virtual cluster survives the failure of a node or zone, and how
 * certain that is.
 */
export function summariseResilience(installation: PlannedInstallation): string {
  const verdict = describeSurvival(installation)
  return installation.ignoresNodeAffinity
    ? t`${verdict} (node affinity not checked: it is too large)`
    : verdict
}

function describeSurvival(installation: PlannedInstallation): string {
  const schedulingProblem = describeUnscheduledPods(installation)
  if (schedulingProblem !== null) return schedulingProblem
  // Survival is `always` if rules ensure it, `as placed` if it depends on where the pods happen to run, or
  // `no`.
  const nodeSurvival = judgeApiSurvival('node', installation)
  if (nodeSurvival === 'always') return describeCertainSurvival(installation)
  if (nodeSurvival === 'as placed') return describeLikelySurvival(installation)
  return describeFirstOutage(installation)
}

function describeCertainSurvival(installation: PlannedInstallation): string {
  if (installation.zones.length < 2) return t`Survives the failure of any node`
  const zoneSurvival = judgeApiSurvival('zone', installation)
  if (zoneSurvival === 'always') return t`Survives the failure of any node or zone`
  if (zoneSurvival === 'as placed')
    return staysSpreadAfterUpgrade('zone', installation)
      ? t`Survives the failure of any node, and probably of a zone`
      : t`Survives the failure of any node, and of a zone at least until nodes are upgraded`
  return installation.workloads.some(
    (workload) => workload.component !== 'coredns' && isZoneSpreadLeftToChance(workload, installation.nodes),
  )
    ? t`Survives the failure of any node, but perhaps not of a zone`
    : t`Survives the failure of any node, but not of a zone`
}

function describeLikelySurvival(installation: PlannedInstallation): string {
  const { nodes, workloads } = installation
  if (
    workloads.some((workload) => workload.component !== 'coredns' && isBlockedByTaintedNodes(workload, nodes))
  )
    return t`Probably survives a node failure, but pods stay Pending if the host has tainted nodes`
  return staysSpreadAfterUpgrade('node', installation)
    ? t`Probably survives a node failure, but no rule spreads the pods`
    : t`Survives a node failure, but perhaps not after nodes are upgraded`
}

/** Whether the pods are still spread after all nodes have been drained once. Nothing moves them back. */
function staysSpreadAfterUpgrade(domainKind: FailureDomainKind, installation: PlannedInstallation): boolean {
  const { nodes, workloads } = installation
  return (
    judgeApiSurvival(domainKind, installation, drainAllNodes(nodes, placePods(nodes, workloads)).pods) !==
    'no'
  )
}

/**
 * Reports pods that cannot be scheduled, or a control plane with 0 replicas. Returns null if all pods run.
 */
function describeUnscheduledPods(installation: PlannedInstallation): string | null {
  const { nodes, workloads } = installation
  if (workloads.some(({ component, replicaCount }) => component === 'controlPlane' && replicaCount === 0))
    return t`The control plane has 0 replicas`
  const { api, pending } = predictFailureOutcome(installation, { nodes: [] }, placePods(nodes, workloads))
  if (api.state === 'down') return t`The API will not start: its pods cannot be scheduled`
  if (pending.length === 0) return null
  return pending.length === 1 ? t`1 pod cannot be scheduled` : t`${pending.length} pods cannot be scheduled`
}

/** The first node whose failure takes the API down, and for how long. */
function describeFirstOutage(installation: PlannedInstallation): string {
  const { nodes, workloads } = installation
  const pods = placePods(nodes, workloads)
  for (const { name: node } of nodes) {
    const { api } = predictFailureOutcome(installation, { nodes: [node] }, pods)
    if (api.state === 'lost') return t`If node ${node} fails, all data is lost: there is no persistent volume`
    if (api.state !== 'down') continue
    // `hand` means that only a manual step ends the outage.
    const failedNodeCount = 1
    const duration = api.until === 'hand' ? t`until you act` : describeOutageLength(api, failedNodeCount)
    return workloads.every(({ component, replicaCount }) => component === 'coredns' || replicaCount === 1)
      ? t`If its node fails, the API is unavailable ${duration}`
      : t`If node ${node} fails, the API is unavailable ${duration}`
  }
  return t`Survives the failure of any node`
}
