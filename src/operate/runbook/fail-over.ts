import { t } from '../../i18n/index.ts'
import { estimateMaxHandoverSeconds, releasesLeaseOnStop } from '../../core/chart/facts/failure-times.ts'
import { readLeaseSettings } from '../../core/cluster/failures/installation.ts'
import {
  buildShellCommand,
  type PrintedCommand,
  wordWithShellVariables,
} from '../../core/text/shell/command.ts'
import {
  assignShellVariable,
  buildExitTrap,
  buildFailFastSubshell,
  shellCode,
} from '../../core/text/shell/compose.ts'
import { buildRolloutWaits } from './installers.ts'
import { getSecretAndLeaseNames, type RunbookContext } from './runbook-context.ts'
import { getDeployedEtcdAccess, etcdctl } from './stores/etcd-access.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import { type RunbookBlock, kubectl, type RunbookSection, runbookBlock } from './write.ts'

// The runbook's section "Test the failover", in which the user deletes the leader, deletes an etcd member,
// and drains a node.

/** With fewer replicas or members, the loss of one cannot be survived, so there is nothing to test. */
const minControlPlaneReplicas = 2
const minEtcdMembers = 3

/** Returns null if the control plane and etcd have too few replicas for any test. */
export function buildFailoverSection(context: RunbookContext): RunbookSection | null {
  const blocks = [...buildLeaderTest(context), ...buildEtcdMemberTest(context), ...buildDrainTest(context)]
  return blocks.length > 0 ? { id: 'fail-over', title: t`Test the failover`, blocks } : null
}

export const buildDeleteLeaderCommands = (context: RunbookContext): readonly PrintedCommand[] => [
  ...buildFindLeaderCommands(context),
  kubectl(context, 'delete', wordWithShellVariables('pod/$leader')),
]

/** Builds commands that set the shell variable `leader` to the name of the pod that holds the Lease. */
function buildFindLeaderCommands(context: RunbookContext): readonly PrintedCommand[] {
  const { lease, leaseNamespace, leaseHolderSuffix } = getSecretAndLeaseNames(context)
  const readHolderCommand = buildShellCommand(
    'kubectl get',
    `lease/${lease}`,
    ['--output', 'jsonpath={.spec.holderIdentity}'],
    ['--namespace', leaseNamespace],
  )
  // The holder is the pod's name with a fixed suffix, which the shell's `${leader%SUFFIX}` removes.
  const holderWithoutSuffix = { shellText: `\${leader%${leaseHolderSuffix}}` }
  return [
    assignShellVariable('leader', readHolderCommand),
    assignShellVariable('leader', holderWithoutSuffix),
    shellCode`echo "$leader"`,
  ]
}

/** etcd needs a majority of its members, so it survives the loss of 1 of 3, or 2 of 5. */
function countToleratedEtcdFailures(memberCount: number): number {
  return Math.ceil(memberCount / 2) - 1
}

function buildLeaderTest(context: RunbookContext): readonly RunbookBlock[] {
  const { controlPlane, topology } = context
  const { replicas, kind } = controlPlane
  if (replicas < minControlPlaneReplicas) return []
  // With any store but embedded etcd, one remaining replica is enough.
  const toleratedFailures =
    topology.store === 'embedded-etcd' ? countToleratedEtcdFailures(replicas) : replicas - 1
  const leaseSettings = readLeaseSettings(context.view.effectiveValues)
  const isLeaseReleased = releasesLeaseOnStop(context.catalog.chartVersion)
  const longestSeconds = estimateMaxHandoverSeconds(leaseSettings, isLeaseReleased)
  return [
    runbookBlock.text(
      t`The control plane survives the loss of ${toleratedFailures} of ${replicas} replicas. During the test, watch its API from a second terminal: run kubectl get --raw=/readyz repeatedly with the kubeconfig of the virtual cluster.`,
    ),
    runbookBlock.titledCommand(
      t`Delete the pod of the leader`,
      buildDeleteLeaderCommands(context),
      kind === 'StatefulSet'
        ? t`The API keeps responding through the other replicas. Within about ${longestSeconds} seconds, a replica becomes leader. The pod comes back with the same name and may reclaim the Lease before that.`
        : t`The API keeps responding through the other replicas. Within about ${longestSeconds} seconds, a replica becomes leader.`,
    ),
    runbookBlock.titledCommand(
      t`Show the new leader`,
      [...buildFindLeaderCommands(context), buildWaitForRolloutCommand(context, controlPlane)],
      t`You should see the name of the leader, and ${replicas} of ${replicas} replicas ready. If there is no leader after that time, read the logs of all replicas.`,
    ),
  ]
}

function buildEtcdMemberTest(context: RunbookContext): readonly RunbookBlock[] {
  const { deployedEtcd } = context
  if (!deployedEtcd || deployedEtcd.replicas < minEtcdMembers) return []
  const lastPod = deployedEtcd.pods.at(-1)
  if (lastPod === undefined) return []
  const toleratedFailures = countToleratedEtcdFailures(deployedEtcd.replicas)
  return [
    runbookBlock.text(
      t`etcd survives the loss of ${toleratedFailures} of ${deployedEtcd.replicas} members. Without a quorum, it serves neither writes nor consistent reads.`,
    ),
    runbookBlock.titledCommand(
      t`Delete the pod of an etcd member`,
      [
        kubectl(context, 'delete', `pod/${lastPod}`),
        buildWaitForRolloutCommand(context, deployedEtcd),
        etcdctl(getDeployedEtcdAccess(context, deployedEtcd), 'endpoint health', ['--cluster']),
      ],
      t`The API keeps responding, the member comes back with its data, and every endpoint is healthy.`,
    ),
  ]
}

/** Returns the test that drains the node of the leader. */
function buildDrainTest(context: RunbookContext): readonly RunbookBlock[] {
  if (context.controlPlane.replicas < minControlPlaneReplicas) return []
  return [
    runbookBlock.text(
      t`Then drain a node. This evicts all pods on it, including those of other virtual clusters, so do it in a maintenance window.`,
    ),
    buildLeaderNodePodsBlock(context),
    buildDrainBlock(),
    runbookBlock.titledCommand(t`Wait for the pods`, buildRolloutWaits(context)),
  ]
}

/** The output format of `kubectl get pods` that shows the controller of each pod. */
const podOwnerColumns =
  'custom-columns=NAMESPACE:.metadata.namespace,POD:.metadata.name,CONTROLLER:.metadata.ownerReferences[?(@.controller==true)].name'

/**
 * Builds the block that sets the shell variable `node` to the leader's node, and lists the pods on that node
 * with their controllers.
 *
 * The list matters because a drain evicts nothing if one pod has no controller. A synced pod lacks a
 * controller if its original in the virtual cluster lacks one.
 *
 * Measured with kubectl 1.34.3. Source: loft-sh/vcluster pkg/util/translate/translate.go@v0.36.1,
 * `GetOwnerReference`.
 */
function buildLeaderNodePodsBlock(context: RunbookContext): RunbookBlock {
  const leaderPod = wordWithShellVariables('pod/$leader')
  const readNodeCommand = kubectl(context, 'get', leaderPod, ['--output', 'jsonpath={.spec.nodeName}'])
  const listPodsCommand = buildShellCommand(
    'kubectl get',
    'pods',
    ['--all-namespaces'],
    ['--field-selector', wordWithShellVariables('spec.nodeName=$node')],
    ['--output', podOwnerColumns],
  )
  return runbookBlock.titledCommand(
    t`List the pods on the node of the leader`,
    [...buildFindLeaderCommands(context), assignShellVariable('node', readNodeCommand), listPodsCommand],
    t`You should see the pods on the node of the leader. Those with the CONTROLLER <none> would not be recreated, so the drain evicts nothing while there are any: delete them first, or add --force to delete them with the drain.`,
  )
}

/**
 * Builds the block that drains `$node`. Even a failed drain cordons the node, so an exit trap undoes that.
 */
function buildDrainBlock(): RunbookBlock {
  const nodeVariable = wordWithShellVariables('$node')
  return runbookBlock.titledCommand(
    t`Drain the node`,
    buildFailFastSubshell(
      buildExitTrap(buildShellCommand('kubectl uncordon', nodeVariable)),
      buildShellCommand(
        'kubectl drain',
        nodeVariable,
        ['--ignore-daemonsets'],
        ['--delete-emptydir-data'],
        ['--timeout', '5m'],
      ),
    ),
    t`The drain finishes, and the API keeps responding. "Cannot evict pod": a disruption budget allows no evictions. The node accepts pods again, even if the drain failed.`,
  )
}
