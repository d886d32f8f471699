import { t } from '../../../i18n/index.ts'
import { formatInlineCommand } from '../../text/shell/command.ts'
import type { Release } from '../../config.ts'
import { listDrainSteps, listNodeUpgradeSteps, type FailureRecoveryStep } from './drain-steps.ts'
import { mayHangOnEtcd } from './describe-effects.ts'
import { predictFailureOutcome } from './failure.ts'
import { type Failure, listFailedNodes } from './losses.ts'
import type { InstallationModel } from './installation.ts'
import { listLostNodeSteps, type StuckPod } from './lost-node-steps.ts'
import type { SimulatedWorkload } from './placement.ts'
import { placePods } from './choose-nodes.ts'
import type { JsonObject } from '../../text/json.ts'
import { listConnectArguments } from '../topology/network/connect.ts'

// Lists what an operator must do after a simulated failure in the host cluster, with the kubectl commands.

export type StatedRelease = Partial<Release> & { readonly values?: JsonObject }

/**
 * Lists the manual steps after a failure, in order; none if everything recovers automatically. Pass the name
 * and namespace of the release only if the user has stated them. Otherwise, the commands show placeholders.
 */
export function listRecoverySteps(
  installation: InstallationModel,
  failure: Failure,
  { name = 'NAME', namespace = 'NAMESPACE', values = {} }: StatedRelease,
): readonly FailureRecoveryStep[] {
  switch (failure.kind) {
    case 'host':
      return [{ text: t`Wait until the host API server responds again.` }]
    case 'store':
      return [{ text: t`Bring the store back. The control plane then recovers within about 5 minutes.` }]
    case 'disks':
      return listLostVolumeSteps(installation, failure, { name, namespace })
    case 'upgrade':
      return listNodeUpgradeSteps(installation, namespace)
    case 'drain':
      return [
        ...listDrainSteps(installation, failure, {
          hasPendingPods: listStuckPods(installation, failure).length > 0,
        }),
        ...listConnectSteps(installation, failure, { name, namespace, values }),
      ]
    case 'nodes':
    case 'removed':
    case 'restart':
      return [
        ...listNodeOrPodFailureSteps(installation, failure, namespace),
        ...listConnectSteps(installation, failure, { name, namespace, values }),
      ]
  }
}

function listNodeOrPodFailureSteps(
  installation: InstallationModel,
  failure: Failure,
  namespace: string,
): readonly FailureRecoveryStep[] {
  const steps: FailureRecoveryStep[] = []
  const stuckPods = listStuckPods(installation, failure)
  // Tenant pods with a volume stay on an unreachable node, even if the control plane recovers automatically.
  const hasUnreachableNodes = failure.kind === 'nodes' && failure.nodeNames.length > 0
  const hasStuckTenantPods = hasUnreachableNodes && !installation.hasPrivateNodes
  if (stuckPods.length > 0 || hasStuckTenantPods) {
    steps.push(...listLostNodeSteps(installation, listFailedNodes(failure), stuckPods))
  }
  const outcome = predictFailureOutcome(installation, failure)
  if (mayHangOnEtcd(installation, failure, outcome)) steps.push(buildReplaceLeaderStep(namespace))
  return steps
}

/**
 * Builds the step that replaces the leading control-plane pod, in case that pod hangs on its connection to
 * etcd. In a test with vCluster 0.36.1, syncing resumed after 84 seconds. Marking the failed node with the
 * out-of-service taint did not help.
 */
function buildReplaceLeaderStep(namespace: string): FailureRecoveryStep {
  return {
    text: t`If no new pods start after 3 minutes, delete the leading control-plane pod, even if it is Ready. With several replicas, HOLDER starts with its name:`,
    command: formatInlineCommand('kubectl get', 'leases', ['--namespace', namespace]),
  }
}

/** Source: loft-sh/vcluster pkg/cli/connect_helm.go@v0.36.1, and three runs on real kubelets. */
export const describePendingConnect = (): string =>
  t`vcluster connect picks the newest control-plane pod, and fails if that one is Pending while a node is dead or drained. Replace POD with a ready one:`

function listConnectSteps(
  installation: InstallationModel,
  failure: Failure,
  target: Pick<Release, 'name' | 'namespace'> & { readonly values: JsonObject },
): readonly FailureRecoveryStep[] {
  const isReplicaStuck = listStuckPods(installation, failure).some(
    ({ workload }) => workload.component === 'controlPlane',
  )
  if (!isReplicaStuck) return []
  const { api } = predictFailureOutcome(installation, failure)
  if (api.state !== 'works' && api.state !== 'partly') return []
  const command = formatInlineCommand('vcluster connect', ...listConnectArguments(target, ['--pod', 'POD']))
  return [{ text: describePendingConnect(), command }]
}

function listLostVolumeSteps(
  installation: InstallationModel,
  failure: Failure,
  release: Pick<Release, 'name' | 'namespace'>,
): readonly FailureRecoveryStep[] {
  const { api } = predictFailureOutcome(installation, failure)
  // If the API still works, the other etcd members have the data.
  if (api.state === 'works') {
    return [{ text: t`Repair this member manually: it does not rejoin automatically.` }]
  }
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

/** Lists the failed pods of the control plane and etcd that do not recover automatically. */
function listStuckPods(installation: InstallationModel, failure: Failure): readonly StuckPod[] {
  const outcome = predictFailureOutcome(installation, failure)
  // The outcome is published as JSON, so its short field names cannot change.
  const { back: recoveryByFailedPodName, refused: blockedEvictions } = outcome
  const stuckPods: StuckPod[] = []
  for (const { name, workload } of placePods(installation.nodes, installation.workloads)) {
    if (workload.component === 'coredns') continue
    const recovery = recoveryByFailedPodName[name]
    if (!recovery) continue
    // A pod whose eviction is blocked keeps running.
    if (blockedEvictions.some(({ pod }) => pod === name)) continue

    // `until` names what ends the outage of the pod: a usable node, or a step that someone takes by hand.
    const isWaitingForNode = recovery.until === 'node'
    const isWaitingForManualStep = recovery.until === 'hand'
    if (isWaitingForNode || isWaitingForManualStep) {
      stuckPods.push({ workload, isWaitingForNode, mustDeleteNode: recovery.needsDeletion === true })
    }
  }
  return stuckPods
}
