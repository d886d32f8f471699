import { t } from '../../../i18n/index.ts'
import { formatInlineCommand } from '../../text/shell/command.ts'
import type { Release } from '../../config.ts'
import { listDrainSteps, listNodeUpgradeSteps, type FailureRecoveryStep } from './drain-steps.ts'
import { mayHangOnEtcd } from './describe-effects.ts'
import { predictEvictions } from './evictions.ts'
import { predictFailureOutcome } from './failure.ts'
import { type Failure, listFailedNodes } from './losses.ts'
import type { InstallationModel } from './installation.ts'
import { formatSecondsRange } from './outage-duration.ts'
import { placePods, type SimulatedWorkload } from './placement.ts'

// Lists what an operator must do after a simulated failure in the host cluster, with the kubectl commands.

/** A failed pod of the control plane or etcd that does not recover automatically. */
interface StuckPod {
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

const outOfServiceTaint = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'

/**
 * Lists the manual steps after a failure, in order; none if everything recovers automatically. Pass the name
 * and namespace of the release only if the user has stated them. Otherwise, the commands show placeholders.
 */
export function listRecoverySteps(
  installation: InstallationModel,
  failure: Failure,
  { name = 'NAME', namespace = 'NAMESPACE' }: Partial<Release>,
): readonly FailureRecoveryStep[] {
  // A failure is an object with one key, which tells what fails.
  if ('host' in failure) return [{ text: t`Wait until the host API server responds again.` }]
  if ('store' in failure) {
    return [{ text: t`Bring the store back. The control plane then recovers within about 5 minutes.` }]
  }
  if ('disks' in failure) return listLostVolumeSteps(installation, failure, { name, namespace })
  if ('upgrade' in failure) return listNodeUpgradeSteps(installation, namespace)
  if ('drain' in failure) {
    const hasPendingPods = listStuckPods(installation, failure).length > 0
    return listDrainSteps(installation, failure, { hasPendingPods })
  }
  return listNodeOrPodFailureSteps(installation, failure, namespace)
}

/**
 * Lists the steps after nodes stop responding (`nodes`), nodes are deleted (`removed`), or pods restart
 * (`restart`).
 */
function listNodeOrPodFailureSteps(
  installation: InstallationModel,
  failure: Failure,
  namespace: string,
): readonly FailureRecoveryStep[] {
  const steps: FailureRecoveryStep[] = []
  const stuckPods = listStuckPods(installation, failure)
  // Tenant pods with a volume stay on an unreachable node, even if the control plane recovers automatically.
  const hasUnreachableNodes = 'nodes' in failure && failure.nodes.length > 0
  const hasStuckTenantPods = hasUnreachableNodes && !installation.hasPrivateNodes
  if (stuckPods.length > 0 || hasStuckTenantPods)
    steps.push(...listLostNodeSteps(installation, failure, stuckPods))
  const outcome = predictFailureOutcome(installation, failure)
  if (mayHangOnEtcd(installation, failure, outcome)) steps.push(buildReplaceLeaderStep(namespace))
  return steps
}

/**
 * Builds the step for the leading control-plane pod, if it hangs on its connection to etcd. In a test with
 * vCluster 0.36.1, syncing resumed after 84 seconds. The out-of-service taint did not help.
 */
function buildReplaceLeaderStep(namespace: string): FailureRecoveryStep {
  return {
    text: t`If no new pods start after 3 minutes, delete the leading control-plane pod, even if it is Ready. With several replicas, HOLDER starts with its name:`,
    command: formatInlineCommand('kubectl get', 'leases', ['--namespace', namespace]),
  }
}

function listLostVolumeSteps(
  installation: InstallationModel,
  failure: Failure,
  release: Pick<Release, 'name' | 'namespace'>,
): readonly FailureRecoveryStep[] {
  const { api } = predictFailureOutcome(installation, failure)
  if (api.state === 'works')
    return [{ text: t`Repair this member manually: it does not rejoin automatically.` }]
  const willStoreStartEmpty = api.state === 'lost'
  if (willStoreStartEmpty) {
    const controlPlanes = installation.workloads.filter(({ component }) => component === 'controlPlane')
    const stopSteps = controlPlanes.map((controlPlane) => buildStopControlPlaneStep(controlPlane, release))
    return [...stopSteps, { text: t`Then restore a backup as described in the runbook.` }]
  }
  // Some of the data is left, but the API is partly or completely down.
  return [{ text: t`Restore a backup as described in the runbook.` }]
}

function buildStopControlPlaneStep(
  { isStateful }: SimulatedWorkload,
  { name, namespace }: Pick<Release, 'name' | 'namespace'>,
): FailureRecoveryStep {
  const kind = isStateful ? 'statefulset' : 'deployment'
  return {
    text: t`Stop the control plane before the store starts empty:`,
    command: formatInlineCommand(
      'kubectl scale',
      `${kind}/${name}`,
      ['--replicas', '0'],
      ['--namespace', namespace],
    ),
  }
}

/**
 * Lists the pods of the control plane and etcd that do not recover automatically. Pods whose eviction is
 * blocked do not count, because they keep running.
 */
function listStuckPods(installation: InstallationModel, failure: Failure): readonly StuckPod[] {
  const { back: recoveriesByPodName, refused: blockedEvictions } = predictFailureOutcome(
    installation,
    failure,
  )
  const stuckPods: StuckPod[] = []
  for (const { name, workload } of placePods(installation.nodes, installation.workloads)) {
    if (workload.component === 'coredns' || !Object.hasOwn(recoveriesByPodName, name)) continue
    if (blockedEvictions.some(({ pod }) => pod === name)) continue
    const recovery = recoveriesByPodName[name]
    const isWaitingForNode = recovery?.until === 'node'
    const isWaitingForManualStep = recovery?.until === 'hand'
    if (isWaitingForNode || isWaitingForManualStep) {
      stuckPods.push({ workload, isWaitingForNode, mustDeleteNode: recovery.needsDeletion === true })
    }
  }
  return stuckPods
}

function listLostNodeSteps(
  installation: InstallationModel,
  failure: Failure,
  stuckPods: readonly StuckPod[],
): readonly FailureRecoveryStep[] {
  const failedNodeNames = listFailedNodes(failure)
  const nodeLoss = { failedNodeNames, commonZone: findCommonZone(installation, failedNodeNames) }
  const isApiUp = isApiUpWithoutNodes(installation, failedNodeNames)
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

function isApiUpWithoutNodes(installation: InstallationModel, failedNodeNames: readonly string[]): boolean {
  const { api } = predictFailureOutcome(installation, { nodes: failedNodeNames })
  return api.state === 'works' || api.state === 'partly'
}

function canOneMoreNodeStopApi(installation: InstallationModel, failedNodeNames: readonly string[]): boolean {
  const healthyNodes = installation.nodes.filter(({ name }) => !failedNodeNames.includes(name))
  return healthyNodes.some(({ name }) => !isApiUpWithoutNodes(installation, [...failedNodeNames, name]))
}

/** Returns the sentences that ask the operator to bring several failed nodes back. */
function adviseOnSeveralNodes(
  installation: InstallationModel,
  failedNodeNames: readonly string[],
  { isApiUp }: { readonly isApiUp: boolean },
): readonly string[] {
  const sentences = [t`Bring them back.`]
  if (!isApiUp && canAnyOneNodeReviveApi(installation, failedNodeNames))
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

/** Checks whether the API comes back with one of the failed nodes, whichever it is. */
function canAnyOneNodeReviveApi(
  installation: InstallationModel,
  failedNodeNames: readonly string[],
): boolean {
  return failedNodeNames.every((returningNodeName) => {
    const stillFailedNames = failedNodeNames.filter((name) => name !== returningNodeName)
    return isApiUpWithoutNodes(installation, stillFailedNames)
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
  const outcomeIfNodeIsDeleted = predictFailureOutcome(installation, { removed: failedNodeNames })
  const downtimeSecondsRange = outcomeIfNodeIsDeleted.api.seconds
  if (downtimeSecondsRange) {
    sentences.push(
      t`If your cloud provider replaces it, the API is available again after ${formatSecondsRange(downtimeSecondsRange)}.`,
    )
  }
  return sentences
}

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
