import { t } from '../../../i18n/index.ts'
import { estimateLeaderFailoverSeconds } from '../../chart/facts/failure-times.ts'
import { readLeaseSettings } from '../../cluster/failures/installation.ts'
import { buildShellCommand, type PrintedCommand, wordWithShellVariables } from '../../text/shell/command.ts'
import {
  assignShellVariable,
  buildExitTrap,
  buildFailFastSubshell,
  shellCode,
} from '../../text/shell/compose.ts'
import { buildRolloutWaits } from './installers.ts'
import { getSecretAndLeaseNames, type RunbookContext } from './runbook-context.ts'
import { getDeployedEtcdAccess, etcdctl } from './stores/etcd-access.ts'
import { buildWaitForRolloutCommand } from './stores/procedure.ts'
import { type RunbookBlock, kubectl, type SectionWriter, runbookBlock } from './write.ts'

// The runbook's section "Test the failover", in which the reader deletes the leader, deletes an etcd member,
// and drains a node.

/** Returns commands that set the shell variable `leader` to the name of the pod that holds the Lease. */
function findLeader(facts: RunbookContext): readonly PrintedCommand[] {
  const { lease, leaseNamespace, leaseHolderSuffix } = getSecretAndLeaseNames(facts)
  const readHolder = buildShellCommand(
    'kubectl get',
    `lease/${lease}`,
    ['--output', 'jsonpath={.spec.holderIdentity}'],
    ['--namespace', leaseNamespace],
  )
  return [
    assignShellVariable('leader', readHolder),
    // The Lease has the pod's name with a suffix, which the shell removes here.
    assignShellVariable('leader', { shellText: `\${leader%${leaseHolderSuffix}}` }),
    shellCode`echo "$leader"`,
  ]
}

export const buildDeleteLeaderCommands = (facts: RunbookContext): readonly PrintedCommand[] => [
  ...findLeader(facts),
  kubectl(facts, 'delete', wordWithShellVariables('pod/$leader')),
]

function buildLeaderTest(facts: RunbookContext): readonly RunbookBlock[] {
  const { controlPlane, topology } = facts
  const { replicas, kind } = controlPlane
  if (replicas < 2) return []
  // Embedded etcd needs a majority of its members. With another store, one replica is enough.
  const toleratedFailures = topology.store === 'embedded-etcd' ? Math.ceil(replicas / 2) - 1 : replicas - 1
  // The estimate is a range, of which the upper end is shown.
  const [, failoverSeconds] = estimateLeaderFailoverSeconds(readLeaseSettings(facts.view.effective))
  return [
    runbookBlock.text(
      t`The control plane survives the loss of ${toleratedFailures} of ${replicas} replicas. During the test, watch its API from a second terminal: run kubectl get --raw=/readyz repeatedly with the kubeconfig of the virtual cluster.`,
    ),
    runbookBlock.command(
      buildDeleteLeaderCommands(facts),
      kind === 'StatefulSet'
        ? t`The API keeps responding through the other replicas. Within about ${failoverSeconds} seconds, a replica becomes leader. The pod comes back with the same name and may reclaim the Lease before that.`
        : t`The API keeps responding through the other replicas. Within about ${failoverSeconds} seconds, a replica becomes leader.`,
    ),
    runbookBlock.command(
      [...findLeader(facts), buildWaitForRolloutCommand(facts, controlPlane)],
      t`You should see the name of the leader, and ${replicas} of ${replicas} replicas ready. If there is no leader after that time, read the logs of all replicas.`,
    ),
  ]
}

function buildEtcdMemberTest(facts: RunbookContext): readonly RunbookBlock[] {
  const { deployedEtcd } = facts
  if (!deployedEtcd || deployedEtcd.replicas < 3 || deployedEtcd.pods.length === 0) return []
  const lastPod = deployedEtcd.pods.at(-1) ?? ''
  const anyReadyMember = null
  return [
    runbookBlock.text(
      t`etcd survives the loss of ${Math.ceil(deployedEtcd.replicas / 2) - 1} of ${deployedEtcd.replicas} members. Without a quorum, it serves neither writes nor consistent reads.`,
    ),
    runbookBlock.command(
      [
        kubectl(facts, 'delete', `pod/${lastPod}`),
        buildWaitForRolloutCommand(facts, deployedEtcd),
        etcdctl(getDeployedEtcdAccess(facts, deployedEtcd), anyReadyMember, 'endpoint health', ['--cluster']),
      ],
      t`The API keeps responding, the member comes back with its data, and every endpoint is healthy.`,
    ),
  ]
}

const podOwnerColumns =
  'custom-columns=NAMESPACE:.metadata.namespace,POD:.metadata.name,CONTROLLER:.metadata.ownerReferences[?(@.controller==true)].name'

/**
 * A drain first cordons the node, and evicts nothing if one of its pods has no controller. Synced pods have
 * one only if they have one in the virtual cluster (measured with kubectl 1.34.3; loft-sh/vcluster
 * pkg/util/translate/translate.go@v0.36.1, `GetOwnerReference`).
 */
function buildDrainTest(facts: RunbookContext): readonly RunbookBlock[] {
  if (facts.controlPlane.replicas < 2) return []
  const findNode = [
    ...findLeader(facts),
    assignShellVariable(
      'node',
      kubectl(facts, 'get', wordWithShellVariables('pod/$leader'), ['--output', 'jsonpath={.spec.nodeName}']),
    ),
  ]
  return [
    runbookBlock.text(
      t`Then drain a node. This evicts all pods on it, including those of other virtual clusters, so do it in a maintenance window.`,
    ),
    runbookBlock.command(
      [
        ...findNode,
        buildShellCommand(
          'kubectl get',
          'pods',
          ['--all-namespaces'],
          ['--field-selector', wordWithShellVariables('spec.nodeName=$node')],
          ['--output', podOwnerColumns],
        ),
      ],
      t`You should see the pods on the node of the leader. Those with the CONTROLLER <none> would not be recreated, so the drain evicts nothing while there are any: delete them first, or add --force to delete them with the drain.`,
    ),
    runbookBlock.command(
      buildFailFastSubshell(
        buildExitTrap(buildShellCommand('kubectl uncordon', wordWithShellVariables('$node'))),
        buildShellCommand(
          'kubectl drain',
          wordWithShellVariables('$node'),
          ['--ignore-daemonsets'],
          ['--delete-emptydir-data'],
          ['--timeout', '5m'],
        ),
      ),
      t`The drain finishes, and the API keeps responding. "Cannot evict pod": a disruption budget allows no evictions. The node accepts pods again, even if the drain failed.`,
    ),
    runbookBlock.command(buildRolloutWaits(facts)),
  ]
}

/** Returns null if the control plane and etcd have too few replicas for any test. */
export const writeFailoverSection: SectionWriter = (facts) => {
  const blocks = [...buildLeaderTest(facts), ...buildEtcdMemberTest(facts), ...buildDrainTest(facts)]
  return blocks.length > 0 ? { id: 'fail-over', title: t`Test the failover`, blocks } : null
}
