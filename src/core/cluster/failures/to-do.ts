import { t } from '../../../i18n/index.ts'
import { formatInlineCommand } from '../../text/shell/command.ts'
import type { Release } from '../../config.ts'
import { listDrainSteps, listNodeUpgradeSteps, type ToDo } from './after-drain.ts'
import { mayHangOnEtcd, formatSecondsRange } from './answers.ts'
import { predictEvictions } from './evictions.ts'
import { predictFailureOutcome } from './failure.ts'
import { type Failure, listFailedNodes } from './losses.ts'
import type { PlannedInstallation } from './installation.ts'
import { placePods, type SimulatedWorkload } from './placement.ts'

// Lists what an operator must do after a simulated failure in the host cluster, with the kubectl commands.
// The only key of a `Failure` says what fails, such as `nodes`, `disks` or `host` (its API server).

const outOfServiceTaint = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'

/**
 * Lists the manual steps after a failure, in order; none if everything recovers automatically. Pass only the
 * parts of the release that the user has stated (`pickStatedReleaseFields`): commands show NAME and NAMESPACE
 * for the others.
 */
export function listRecoverySteps(
  installation: PlannedInstallation,
  failure: Failure,
  { name = 'NAME', namespace = 'NAMESPACE' }: Partial<Release>,
): readonly ToDo[] {
  if ('host' in failure) return [{ text: t`Wait until the host API server responds again.` }]
  if ('store' in failure)
    return [{ text: t`Bring the store back. The control plane then recovers within about 5 minutes.` }]
  if ('disks' in failure) return listLostVolumeSteps(installation, failure, name, namespace)
  if ('upgrade' in failure) return listNodeUpgradeSteps(installation, namespace)
  const stuckPods = findStuckPods(installation, failure)
  if ('drain' in failure) return listDrainSteps(installation, failure, stuckPods.length > 0)
  // Tenant pods with a volume stay on an unreachable node, even if the control plane recovers automatically.
  const hasStuckTenantPods = 'nodes' in failure && failure.nodes.length > 0 && !installation.hasPrivateNodes
  return [
    ...(stuckPods.length > 0 || hasStuckTenantPods
      ? listLostNodeSteps(installation, failure, stuckPods)
      : []),
    ...(mayHangOnEtcd(installation, failure, predictFailureOutcome(installation, failure))
      ? [buildReplaceLeaderStep(namespace)]
      : []),
  ]
}

/**
 * The step for a leader that hangs on etcd. With vCluster 0.36.1, syncing resumed after 84 seconds. The
 * out-of-service taint did not help.
 */
const buildReplaceLeaderStep = (namespace: string): ToDo => ({
  text: t`If no new pods start after 3 minutes, delete the leading control-plane pod, even if it is Ready. With several replicas, HOLDER starts with its name:`,
  command: formatInlineCommand('kubectl get', 'leases', ['--namespace', namespace]),
})

function listLostVolumeSteps(
  installation: PlannedInstallation,
  failure: Failure,
  name: string,
  namespace: string,
): readonly ToDo[] {
  const { api } = predictFailureOutcome(installation, failure)
  if (api.state === 'works')
    return [{ text: t`Repair this member manually: it does not rejoin automatically.` }]
  if (api.state !== 'lost') return [{ text: t`Restore a backup as described in the runbook.` }]
  const stopCommands = installation.workloads
    .filter(({ component }) => component === 'controlPlane')
    .map(({ isStateful }) =>
      formatInlineCommand(
        'kubectl scale',
        `${isStateful ? 'statefulset' : 'deployment'}/${name}`,
        ['--replicas', '0'],
        ['--namespace', namespace],
      ),
    )
  return [
    ...stopCommands.map((command) => ({
      text: t`Stop the control plane before the store starts empty:`,
      command,
    })),
    { text: t`Then restore a backup as described in the runbook.` },
  ]
}

interface StuckPod {
  readonly workload: SimulatedWorkload
  readonly needsNode: boolean
  readonly needsDeletion: boolean
}

/** Failed pods of the control plane and etcd that do not recover automatically. */
function findStuckPods(installation: PlannedInstallation, failure: Failure): readonly StuckPod[] {
  const { back: recoveryPerPod, refused: blockedEvictions } = predictFailureOutcome(installation, failure)
  return placePods(installation.nodes, installation.workloads).flatMap(({ name, workload }) => {
    const recovery = Object.hasOwn(recoveryPerPod, name) ? recoveryPerPod[name] : undefined
    // `until` names what the pod waits for: a `node`, or a manual step (`hand`).
    const { until, needsDeletion = false } = recovery ?? {}
    const isStuck = workload.component !== 'coredns' && (until === 'node' || until === 'hand')
    if (!isStuck || blockedEvictions.some(({ pod }) => pod === name)) return []
    return [{ workload, needsNode: until === 'node', needsDeletion }]
  })
}

function listLostNodeSteps(
  installation: PlannedInstallation,
  failure: Failure,
  stuckPods: readonly StuckPod[],
): readonly ToDo[] {
  const failedNodes = listFailedNodes(failure)
  const zones = [
    ...new Set(installation.nodes.filter(({ name }) => failedNodes.includes(name)).map(({ zone }) => zone)),
  ]
  const [zone = null] = zones
  const isApiDown = !survivesNodeLoss(installation, failedNodes)
  const isWholeZone =
    zone !== null &&
    zones.length === 1 &&
    failedNodes.length > 1 &&
    installation.nodes.every((node) => node.zone !== zone || failedNodes.includes(node.name))
  const warning =
    !isApiDown && isOneFailureFromOutage(installation, failedNodes)
      ? t`Until then, a second failure stops the API.`
      : ''
  if (isWholeZone && !isApiDown)
    return [{ text: joinSentences(t`Wait until zone ${zone} is back.`, warning) }]
  return [
    { text: joinSentences(describeBringingBack(installation, failedNodes, isApiDown), warning) },
    ...listAbandonNodeSteps(failedNodes, stuckPods, zones.length === 1 ? zone : null),
  ]
}

const joinSentences = (...sentences: readonly string[]): string =>
  sentences.filter((sentence) => sentence !== '').join(' ')

function survivesNodeLoss(installation: PlannedInstallation, failedNodes: readonly string[]): boolean {
  const { state } = predictFailureOutcome(installation, { nodes: failedNodes }).api
  return state === 'works' || state === 'partly'
}

/** Whether the failure of one more node would take the API down. */
const isOneFailureFromOutage = (installation: PlannedInstallation, failedNodes: readonly string[]): boolean =>
  installation.nodes.some(
    ({ name }) => !failedNodes.includes(name) && !survivesNodeLoss(installation, [...failedNodes, name]),
  )

function describeBringingBack(
  installation: PlannedInstallation,
  failedNodes: readonly string[],
  isApiDown: boolean,
): string {
  const [name = ''] = failedNodes
  if (failedNodes.length > 1) {
    const isOneEnough =
      isApiDown &&
      failedNodes.every((returningNode) =>
        survivesNodeLoss(
          installation,
          failedNodes.filter((other) => other !== returningNode),
        ),
      )
    const { frozenZones } = predictEvictions(installation.nodes, new Set(failedNodes), installation.kubeMinor)
    return joinSentences(
      t`Bring them back.`,
      isOneEnough ? t`One is enough for the API.` : '',
      frozenZones.size > 0 && failedNodes.length < installation.nodes.length
        ? t`With so many silent nodes, Kubernetes evicts pods from one of them at most.`
        : '',
    )
  }
  if (!isApiDown) return t`Bring node ${name} back, or let your cloud provider replace it.`
  const { seconds } = predictFailureOutcome(installation, { removed: failedNodes }).api
  return joinSentences(
    t`Bring node ${name} back.`,
    seconds
      ? t`If your cloud provider replaces it, the API is available again after ${formatSecondsRange(seconds)}.`
      : '',
  )
}

/**
 * The steps for a node that does not come back. The out-of-service taint releases its pods and volumes at
 * once, which damages data if the machine still runs.
 */
function listAbandonNodeSteps(
  failedNodes: readonly string[],
  stuckPods: readonly StuckPod[],
  zone: string | null,
): readonly ToDo[] {
  if (stuckPods.some(({ workload }) => workload.persistentVolumeScope === 'node'))
    return [
      {
        text: t`If it never comes back, the data on its disk is lost: restore a backup or repair the member as described in the runbook.`,
      },
    ]
  const needsNode = stuckPods.some((pod) => pod.needsNode && !pod.workload.isPinnedToNode)
  const steps: ToDo[] = []
  if (stuckPods.some(({ workload }) => workload.isPinnedToNode))
    steps.push({
      text: t`The values pin pods to this node. They can only move after you change that, and upgrade.`,
    })
  steps.push({
    text: describeOutOfService(failedNodes.length > 1, needsNode, zone),
    command: formatInlineCommand('kubectl taint', 'node', 'NODE', outOfServiceTaint),
  })
  if (stuckPods.some((pod) => pod.needsDeletion))
    steps.push({
      text: t`Then delete it: until then, the spread constraint counts it as empty, and its pods stay Pending.`,
      command: formatInlineCommand('kubectl delete', 'node', 'NODE'),
    })
  else steps.push({ text: t`Once it is back, remove the taint: run the same command with "-" at the end.` })
  return steps
}

function describeOutOfService(areSeveral: boolean, needsNode: boolean, zone: string | null): string {
  if (!needsNode)
    return areSeveral
      ? t`If one does not come back, take it out of service. The machine must be powered off.`
      : t`If it does not come back, take it out of service. The machine must be powered off.`
  if (areSeveral)
    return t`If one does not come back, add a node in its zone, then take the old one out of service. Its machine must be powered off.`
  return zone === null
    ? t`If it does not come back, add a node, then take the old one out of service. Its machine must be powered off.`
    : t`If it does not come back, add a node in zone ${zone}, then take the old one out of service. Its machine must be powered off.`
}
