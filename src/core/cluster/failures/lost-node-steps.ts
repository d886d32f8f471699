import { t } from '../../../i18n/index.ts'
import { formatInlineCommand } from '../../text/shell/command.ts'
import type { FailureRecoveryStep } from './drain-steps.ts'
import { predictEvictions } from './evictions.ts'
import { predictFailureOutcome } from './failure.ts'
import type { InstallationModel } from './installation.ts'
import { formatSecondsRange } from './outage-duration.ts'
import type { SimulatedWorkload } from './placement.ts'

// Lists what an operator must do when nodes of the host cluster fail: first try to bring the nodes back, and
// then give up on a node that stays away. "The API" is the API server of the virtual cluster.

/** A failed pod of the control plane or etcd that does not recover automatically. */
export interface StuckPod {
  readonly workload: SimulatedWorkload
  /** No other node can run the pod, so it waits for its old node or a new one. */
  readonly isWaitingForNode: boolean
  /** The pod stays Pending until the Node object of its failed node is deleted. */
  readonly mustDeleteNode: boolean
}

interface NodeLoss {
  readonly failedNodeNames: readonly string[]
  /** The zone of all failed nodes. It is null if they are in several zones, or in none. */
  readonly commonZone: string | null
}

export function listLostNodeSteps(
  installation: InstallationModel,
  failedNodeNames: readonly string[],
  stuckPods: readonly StuckPod[],
): readonly FailureRecoveryStep[] {
  const nodeLoss = { failedNodeNames, commonZone: findCommonZone(installation, failedNodeNames) }
  const isApiUp = doesApiSurviveLoss(installation, failedNodeNames)
  const sentences: string[] = []
  const shouldOnlyWait = isApiUp && isWholeZoneLost(installation, nodeLoss)
  if (shouldOnlyWait) {
    sentences.push(t`Wait until zone ${nodeLoss.commonZone ?? ''} is back.`)
  } else if (failedNodeNames.length > 1) {
    sentences.push(...adviseOnSeveralNodes(installation, failedNodeNames, { isApiUp }))
  } else {
    sentences.push(...adviseOnOneNode(installation, failedNodeNames, { isApiUp }))
  }
  if (isApiUp && canOneMoreNodeStopApi(installation, failedNodeNames)) {
    sentences.push(t`Until then, a second failure stops the API.`)
  }

  const firstStep = { text: sentences.join(' ') }
  return shouldOnlyWait ? [firstStep] : [firstStep, ...listAbandonNodeSteps(nodeLoss, stuckPods)]
}

function findCommonZone({ nodes }: InstallationModel, nodeNames: readonly string[]): string | null {
  const zones = new Set(nodes.filter(({ name }) => nodeNames.includes(name)).map(({ zone }) => zone))
  if (zones.size !== 1) return null
  const [onlyZone = null] = zones
  return onlyZone
}

/**
 * Checks whether the failed nodes are all the nodes of one zone. A zone with only one node does not count.
 */
function isWholeZoneLost({ nodes }: InstallationModel, { failedNodeNames, commonZone }: NodeLoss): boolean {
  if (commonZone === null || failedNodeNames.length <= 1) return false
  const zoneNodes = nodes.filter(({ zone }) => zone === commonZone)
  return zoneNodes.every(({ name }) => failedNodeNames.includes(name))
}

/** Checks whether the API answers at least some calls while these nodes do not respond. */
function doesApiSurviveLoss(installation: InstallationModel, failedNodeNames: readonly string[]): boolean {
  const { api } = predictFailureOutcome(installation, { kind: 'nodes', nodeNames: failedNodeNames })
  return api.state === 'works' || api.state === 'partly'
}

function canOneMoreNodeStopApi(installation: InstallationModel, failedNodeNames: readonly string[]): boolean {
  const healthyNodes = installation.nodes.filter(({ name }) => !failedNodeNames.includes(name))
  return healthyNodes.some(({ name }) => !doesApiSurviveLoss(installation, [...failedNodeNames, name]))
}

/** Returns the sentences that ask the operator to bring several failed nodes back. */
function adviseOnSeveralNodes(
  installation: InstallationModel,
  failedNodeNames: readonly string[],
  { isApiUp }: { readonly isApiUp: boolean },
): readonly string[] {
  const sentences = [t`Bring them back.`]
  if (!isApiUp && isEachNodeEnoughForApi(installation, failedNodeNames))
    sentences.push(t`One is enough for the API.`)
  const evictionForecast = predictEvictions(
    installation.nodes,
    new Set(failedNodeNames),
    installation.kubeMinor,
  )
  const hasHealthyNodes = failedNodeNames.length < installation.nodes.length
  if (evictionForecast.zonesWithoutEvictions.size > 0 && hasHealthyNodes) {
    sentences.push(t`With so many silent nodes, Kubernetes evicts pods from one of them at most.`)
  }
  return sentences
}

/** Checks whether each failed node would bring the API back, even if it were the only one to return. */
function isEachNodeEnoughForApi(
  installation: InstallationModel,
  failedNodeNames: readonly string[],
): boolean {
  return failedNodeNames.every((returningNodeName) => {
    const stillFailedNames = failedNodeNames.filter((name) => name !== returningNodeName)
    return doesApiSurviveLoss(installation, stillFailedNames)
  })
}

/** Returns the sentences that ask the operator to bring the only failed node back. */
function adviseOnOneNode(
  installation: InstallationModel,
  failedNodeNames: readonly string[],
  { isApiUp }: { readonly isApiUp: boolean },
): readonly string[] {
  const [nodeName = ''] = failedNodeNames
  if (isApiUp) return [t`Bring node ${nodeName} back, or let your cloud provider replace it.`]
  const sentences = [t`Bring node ${nodeName} back.`]
  const outcomeIfNodeIsDeleted = predictFailureOutcome(installation, {
    kind: 'removed',
    nodeNames: failedNodeNames,
  })
  const downtimeSecondsRange = outcomeIfNodeIsDeleted.api.seconds
  if (downtimeSecondsRange) {
    sentences.push(
      t`If your cloud provider replaces it, the API is available again after ${formatSecondsRange(downtimeSecondsRange)}.`,
    )
  }
  return sentences
}

const outOfServiceTaint = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'

/**
 * Lists the steps for a node that does not come back. The out-of-service taint releases its pods and volumes
 * at once, which damages data if the machine still runs.
 */
function listAbandonNodeSteps(
  nodeLoss: NodeLoss,
  stuckPods: readonly StuckPod[],
): readonly FailureRecoveryStep[] {
  const hasDataOnLocalDisk = stuckPods.some(({ workload }) => workload.persistentVolumeScope === 'node')
  if (hasDataOnLocalDisk) {
    return [
      {
        text: t`If it never comes back, the data on its disk is lost: restore a backup or repair the member as described in the runbook.`,
      },
    ]
  }
  const steps: FailureRecoveryStep[] = []
  if (stuckPods.some(({ workload }) => workload.isPinnedToNode)) {
    steps.push({
      text: t`The values pin pods to this node. They can only move after you change that, and upgrade.`,
    })
  }
  steps.push({
    text: describeOutOfServiceStep(nodeLoss, stuckPods),
    command: formatInlineCommand('kubectl taint', 'node', 'NODE', outOfServiceTaint),
  })
  if (stuckPods.some((pod) => pod.mustDeleteNode)) {
    steps.push({
      text: t`Then delete it: until then, the spread constraint counts it as empty, and its pods stay Pending.`,
      command: formatInlineCommand('kubectl delete', 'node', 'NODE'),
    })
  } else {
    steps.push({ text: t`Once it is back, remove the taint: run the same command with "-" at the end.` })
  }
  return steps
}

function describeOutOfServiceStep(
  { failedNodeNames, commonZone }: NodeLoss,
  stuckPods: readonly StuckPod[],
): string {
  const haveSeveralNodesFailed = failedNodeNames.length > 1
  // A new node does not help a pod that is pinned to its old node.
  const mustAddNode = stuckPods.some((pod) => pod.isWaitingForNode && !pod.workload.isPinnedToNode)
  if (!mustAddNode) {
    return haveSeveralNodesFailed
      ? t`If one does not come back, take it out of service. The machine must be powered off.`
      : t`If it does not come back, take it out of service. The machine must be powered off.`
  }
  if (haveSeveralNodesFailed) {
    return t`If one does not come back, add a node in its zone, then take the old one out of service. Its machine must be powered off.`
  }
  return commonZone === null
    ? t`If it does not come back, add a node, then take the old one out of service. Its machine must be powered off.`
    : t`If it does not come back, add a node in zone ${commonZone}, then take the old one out of service. Its machine must be powered off.`
}
