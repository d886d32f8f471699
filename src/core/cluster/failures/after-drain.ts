import { t } from '../../../i18n/index.ts'
import { formatInlineCommand } from '../../text/shell/command.ts'
import { type Crowd, findCrowdedDomain } from './crowd.ts'
import { isDnsUnprotected, predictFailureOutcome } from './failure.ts'
import type { Failure, InstallationOnHost } from './losses.ts'
import type { BlockedEviction } from './moves.ts'
import { drainAllNodes } from './node-upgrade.ts'
import { placePods } from './placement.ts'
import { judgeApiSurvival } from './survival.ts'

// Lists what an operator must do when a node of the host cluster is drained, or all of them are drained in
// turn for an upgrade. The advice comes from simulating where the pods of the virtual cluster end up.

/** A step, with its command. `NODE` and `POD` are placeholders for names. */
export interface ToDo {
  readonly text: string
  readonly command?: string
}

/**
 * Steps while a node is drained: for evictions that a budget rejects, and for pods that find no other node.
 */
export function listDrainSteps(
  installation: InstallationOnHost,
  failure: Failure,
  hasPendingPods: boolean,
): readonly ToDo[] {
  return [
    ...listBlockedEvictionSteps(installation, predictFailureOutcome(installation, failure).refused),
    ...(hasPendingPods ? [buildUncordonStep()] : []),
  ]
}

const buildUncordonStep = (): ToDo => ({
  text: t`Its pods stay Pending. When maintenance is done, make the node schedulable again:`,
  command: formatInlineCommand('kubectl uncordon', 'NODE'),
})

function listBlockedEvictionSteps(
  { workloads }: InstallationOnHost,
  blockedEvictions: readonly BlockedEviction[],
): readonly ToDo[] {
  return [...new Set(blockedEvictions.map(({ budget }) => budget))].map((name) => {
    const allowsNone = workloads.some(
      ({ disruptionBudget, replicaCount }) =>
        disruptionBudget?.name === name && disruptionBudget.minHealthyPods >= replicaCount,
    )
    return {
      text: allowsNone
        ? t`The drain hangs, because the disruption budget ${name} allows no evictions. Set its maxUnavailable to 1.`
        : t`The drain hangs: an evicted pod finds no node, and the disruption budget ${name} keeps the others. Add a node first.`,
    }
  })
}

/**
 * Steps for an upgrade of all nodes: what blocks it, what to avoid, and how to spread the pods again
 * afterwards.
 */
export function listNodeUpgradeSteps(installation: InstallationOnHost, namespace: string): readonly ToDo[] {
  const { nodes, workloads } = installation
  const initialPods = placePods(nodes, workloads)
  const { pods, blockedEvictions } = drainAllNodes(nodes, initialPods)
  const outcome = predictFailureOutcome(installation, { upgrade: true }, initialPods)
  const isApiWaitingForNode = outcome.api.until === 'node'
  const etcdWorkload = workloads.find(
    ({ storesClusterData, replicaCount }) => storesClusterData && replicaCount > 1,
  )
  const crowdedDomain = findCrowdedDomain(installation, pods)
  const steps = [...listBlockedEvictionSteps(installation, blockedEvictions)]
  if (isApiWaitingForNode) steps.push(buildUncordonStep())
  if (etcdWorkload && !etcdWorkload.disruptionBudget)
    steps.push({
      text: t`Wait after each drain until all pods run again: no disruption budget protects the etcd quorum.`,
    })
  if (isDnsUnprotected(installation))
    steps.push({
      text: t`Wait after each drain until all CoreDNS pods run again: no disruption budget protects them.`,
    })
  if (
    workloads.some(
      ({ storesClusterData, persistentVolumeScope }) => storesClusterData && persistentVolumeScope === 'node',
    )
  )
    steps.push({ text: t`Upgrade the nodes in place: a new machine does not have the local volumes.` })
  if (crowdedDomain) steps.push(...listRespreadSteps(crowdedDomain, namespace))
  else if (mustJoinBeforeDeleting(installation))
    steps.push({ text: t`If nodes are replaced, let each new one join before you delete the old one.` })
  return steps
}

/** Whether pods pile up if old nodes are deleted before new ones join. */
function mustJoinBeforeDeleting(installation: InstallationOnHost): boolean {
  const { nodes, workloads } = installation
  const upgrade = drainAllNodes(nodes, placePods(nodes, workloads), 'old first')
  const upgradedInstallation = { ...installation, nodes: upgrade.nodes }
  return (['node', 'zone'] as const).some(
    (domain) =>
      judgeApiSurvival(domain, installation) !== 'no' &&
      judgeApiSurvival(domain, upgradedInstallation, upgrade.pods) === 'no',
  )
}

/** Lists the steps for a node or zone that has so many pods that its failure would take the API down. */
function listRespreadSteps(
  { domainKind, domainName, part, podsToEvict }: Crowd,
  namespace: string,
): readonly ToDo[] {
  const pods = part === 'etcd' ? t`etcd pods` : t`control-plane pods`
  const inNamespace = ['--namespace', namespace] as const
  return [
    {
      text:
        domainKind === 'node'
          ? t`Afterwards, most ${pods} may run on one node, such as node ${domainName}. Check where they are:`
          : t`Afterwards, most ${pods} may run in one zone, such as zone ${domainName}. Check where they are:`,
      command: formatInlineCommand('kubectl get', 'pods', inNamespace, ['--output', 'wide']),
    },
    ...(podsToEvict.length > 0
      ? [
          {
            text: t`Delete one of the crowded pods, so that it starts elsewhere:`,
            command: formatInlineCommand('kubectl delete', 'pod', 'POD', inNamespace),
          },
        ]
      : []),
  ]
}
