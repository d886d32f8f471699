import { t } from '../../i18n/index.ts'
import {
  buildFailureTable,
  describePendingConnect,
  type FailureTableRow,
  buildInstallationModel,
  summariseResilience,
} from '../../core/cluster/failures/index.ts'
import {
  buildShellCommand,
  commandAfterDoubleDash,
  wordWithShellVariables,
} from '../../core/text/shell/command.ts'
import { declarePlaceholderVariable } from '../../core/text/shell/compose.ts'
import { buildDeleteLeaderCommands } from './fail-over.ts'
import type { RunbookContext } from './runbook-context.ts'
import { type RunbookBlock, kubectl, type RunbookSection, runbookBlock } from './write.ts'
import { listConnectArguments } from '../../core/cluster/topology/network/connect.ts'

// The runbook's section "When something fails": a table of failures and their effects, the same as in the
// wizard's diagram, and the steps for failures that need manual help.

const outOfServiceTaint = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'

/** With fewer members, etcd does not survive the loss of one. */
const minFaultTolerantEtcdReplicas = 3

/** Returns null if the installation cannot be modelled. */
export function buildFailuresSection(context: RunbookContext): RunbookSection | null {
  const installation = buildInstallationModel(context.config, context.view)
  if (!installation) return null

  const blocks = [
    runbookBlock.text(
      t`${summariseResilience(installation)}. Times were measured with Kubernetes 1.36 and its default settings.`,
    ),
    buildFailureTableBlock(buildFailureTable(installation)),
  ]
  // Any pod with a volume can get stuck on a failed host node, whether it is vCluster's own or a tenant's.
  const hasStatefulComponents = installation.workloads.some(({ isStateful }) => isStateful)
  const hasTenantPodsOnHost = !installation.hasPrivateNodes
  if (hasStatefulComponents || hasTenantPodsOnHost) blocks.push(...explainDeadNode())
  blocks.push(...explainPendingConnect(context), ...explainHangingLeader(context))
  return { id: 'failures', title: t`When something fails`, blocks }
}

/**
 * Builds a table with a row for each failure. All failures list the same kinds of effects, which are the
 * columns.
 */
function buildFailureTableBlock(failures: readonly FailureTableRow[]): RunbookBlock {
  const [firstFailure] = failures
  const columnTitles = firstFailure?.effects.map((effect) => effect.title) ?? []
  const rows = failures.map(({ title, effects }) => [title, ...effects.map((effect) => effect.tableCellText)])
  return runbookBlock.table([t`What fails`, ...columnTitles], rows)
}

/**
 * Explains how to take a node out of service. A StatefulSet does not replace a pod that may still run, so
 * someone must confirm that its node is down.
 */
function explainDeadNode(): readonly RunbookBlock[] {
  const nodeVariable = wordWithShellVariables('$NODE')
  return [
    runbookBlock.text(
      t`When a node fails, pods with their own volume stay "Terminating" until the node is back or you take it out of service. Do that only if its machine is powered off: a pod that still writes would damage its data.`,
    ),
    runbookBlock.titledCommand(
      t`Take the node out of service`,
      [
        declarePlaceholderVariable('NODE', 'name-of-the-dead-node'),
        buildShellCommand('kubectl get', 'nodes'),
        buildShellCommand('kubectl taint', 'node', nodeVariable, outOfServiceTaint),
      ],
      t`The node is NotReady. Its pods are deleted within 20 seconds and start elsewhere, if a node matches their volume.`,
    ),
    runbookBlock.titledCommand(
      t`Put the node back into service`,
      // The hyphen at the end removes the taint.
      buildShellCommand('kubectl taint', 'node', nodeVariable, `${outOfServiceTaint}-`),
      t`Run this once the node is back: until then, it accepts no pods.`,
    ),
  ]
}

function explainPendingConnect({ controlPlane, config }: RunbookContext): readonly RunbookBlock[] {
  if (controlPlane.replicas < 2) return []
  const target = { ...config.release, values: config.overrides }
  // The inner command leaves kubectl on the host cluster, where the later commands must run.
  const command = commandAfterDoubleDash('kubectl', 'get', 'namespaces')
  return [
    runbookBlock.introduction(describePendingConnect()),
    runbookBlock.command(
      buildShellCommand('vcluster connect', ...listConnectArguments(target, ['--pod', 'POD'], command)),
    ),
  ]
}

/**
 * Explains how to restart the leading pod of the control plane if it hangs on a dead member of deployed etcd.
 * The leader's etcd client waits until TCP gives up. Measured with 0.36.1, in 2 of 5 runs.
 */
function explainHangingLeader(context: RunbookContext): readonly RunbookBlock[] {
  const { deployedEtcd, controlPlane } = context
  if (!deployedEtcd || deployedEtcd.replicas < minFaultTolerantEtcdReplicas) return []
  const restartCommands =
    controlPlane.replicas > 1
      ? buildDeleteLeaderCommands(context)
      : kubectl(context, 'rollout restart', controlPlane.kindAndName)
  return [
    runbookBlock.introduction(
      t`The leader can hang on an etcd member of a dead node for about 16 minutes, and stay Ready. If the API responds but new pods do not reach the host cluster after 2 minutes, restart the leader:`,
    ),
    runbookBlock.titledCommand(t`Delete the pod of the leader`, restartCommands),
  ]
}
