import { t } from '../../../i18n/index.ts'
import { formatInlineCommand } from '../../text/shell/command.ts'
import { type CrowdedNodeOrZone, findCrowdedNodeOrZone } from './crowded-node-or-zone.ts'
import { isDnsUnprotected, predictFailureOutcome } from './failure.ts'
import type { Failure, InstallationOnHost } from './losses.ts'
import type { BlockedEviction } from './moves.ts'
import { simulateUpgradeOfAllNodes } from './node-upgrade.ts'
import { placePods } from './choose-nodes.ts'
import { canApiSurviveFailure } from './survival.ts'

// Lists what an operator must do when a node of the host cluster is drained, or all of them are drained in
// turn for an upgrade. The advice comes from simulating where the pods of the virtual cluster end up.

/** A step that an operator must take, with its command. `NODE` and `POD` are placeholders for names. */
export interface FailureRecoveryStep {
  readonly text: string
  readonly command?: string
}

/**
 * Lists the steps while one node is drained: for evictions that a disruption budget blocks, and for pods that
 * find no other node.
 */
export function listDrainSteps(
  installation: InstallationOnHost,
  failure: Failure,
  { hasPendingPods }: { readonly hasPendingPods: boolean },
): readonly FailureRecoveryStep[] {
  const { refused: blockedEvictions } = predictFailureOutcome(installation, failure)
  const steps = listBlockedEvictionSteps(installation, blockedEvictions)
  return hasPendingPods ? [...steps, buildUncordonStep()] : steps
}

/**
 * Lists the steps for an upgrade of all nodes: what blocks it, what to avoid, and how to spread the pods
 * again afterwards.
 */
export function listNodeUpgradeSteps(
  installation: InstallationOnHost,
  namespace: string,
): readonly FailureRecoveryStep[] {
  const initialPods = placePods(installation.nodes, installation.workloads)
  const { pods: podsAfterUpgrade, blockedEvictions } = simulateUpgradeOfAllNodes(
    installation.nodes,
    initialPods,
  )
  const steps = [...listBlockedEvictionSteps(installation, blockedEvictions)]

  const { api: apiOutage } = predictFailureOutcome(installation, { kind: 'upgrade' }, initialPods)
  const isApiDownUntilNodeReturns = apiOutage.until === 'node'
  if (isApiDownUntilNodeReturns) steps.push(buildUncordonStep())
  steps.push(...listUpgradePrecautions(installation))

  const crowdedNodeOrZone = findCrowdedNodeOrZone(installation, podsAfterUpgrade)
  if (crowdedNodeOrZone) {
    steps.push(...listRespreadSteps(crowdedNodeOrZone, namespace))
  } else if (mustNewNodesJoinFirst(installation)) {
    steps.push({ text: t`If nodes are replaced, let each new one join before you delete the old one.` })
  }
  return steps
}

/** Returns one step for each disruption budget that blocks an eviction. */
function listBlockedEvictionSteps(
  { workloads }: InstallationOnHost,
  blockedEvictions: readonly BlockedEviction[],
): readonly FailureRecoveryStep[] {
  const budgetNames = new Set(blockedEvictions.map((eviction) => eviction.budget))
  return [...budgetNames].map((budgetName) => {
    const isEveryEvictionBlocked = workloads.some(
      ({ disruptionBudget, replicaCount }) =>
        disruptionBudget?.name === budgetName && disruptionBudget.minHealthyPods >= replicaCount,
    )
    const text = isEveryEvictionBlocked
      ? t`The drain hangs, because the disruption budget ${budgetName} allows no evictions. Set its maxUnavailable to 1.`
      : t`The drain hangs: an evicted pod finds no node, and the disruption budget ${budgetName} keeps the others. Add a node first.`
    return { text }
  })
}

function buildUncordonStep(): FailureRecoveryStep {
  return {
    text: t`Its pods stay Pending. When maintenance is done, make the node schedulable again:`,
    command: formatInlineCommand('kubectl uncordon', 'NODE'),
  }
}

/** Lists what to watch during the upgrade because of missing disruption budgets or local volumes. */
function listUpgradePrecautions(installation: InstallationOnHost): readonly FailureRecoveryStep[] {
  const steps: FailureRecoveryStep[] = []
  const storeWorkloads = installation.workloads.filter(({ storesClusterData }) => storesClusterData)
  const replicatedStore = storeWorkloads.find(({ replicaCount }) => replicaCount > 1)
  if (replicatedStore && !replicatedStore.disruptionBudget) {
    steps.push({
      text: t`Wait after each drain until all pods run again: no disruption budget protects the etcd quorum.`,
    })
  }
  if (isDnsUnprotected(installation)) {
    steps.push({
      text: t`Wait after each drain until all CoreDNS pods run again: no disruption budget protects them.`,
    })
  }
  const hasDataOnLocalVolumes = storeWorkloads.some(
    ({ persistentVolumeScope }) => persistentVolumeScope === 'node',
  )
  if (hasDataOnLocalVolumes) {
    steps.push({ text: t`Upgrade the nodes in place: a new machine does not have the local volumes.` })
  }
  return steps
}

/**
 * Checks whether deleting each old node before its replacement joins would crowd the pods, so that the API no
 * longer survives the failure of a node or zone.
 */
function mustNewNodesJoinFirst(installation: InstallationOnHost): boolean {
  const { nodes, workloads } = installation
  const afterUpgrade = simulateUpgradeOfAllNodes(nodes, placePods(nodes, workloads), 'delete-old-node-first')
  const upgradedInstallation = { ...installation, nodes: afterUpgrade.nodes }
  return (['node', 'zone'] as const).some(
    (domainKind) =>
      canApiSurviveFailure(domainKind, installation) &&
      !canApiSurviveFailure(domainKind, upgradedInstallation, afterUpgrade.pods),
  )
}

/** Lists the steps for a node or zone that has so many pods that its failure would take the API down. */
function listRespreadSteps(
  { domainKind, domainName, component, podsToEvict }: CrowdedNodeOrZone,
  namespace: string,
): readonly FailureRecoveryStep[] {
  const podsLabel = component === 'etcd' ? t`etcd pods` : t`control-plane pods`
  const namespaceOption = ['--namespace', namespace] as const
  const checkStep = {
    text:
      domainKind === 'node'
        ? t`Afterwards, most ${podsLabel} may run on one node, such as node ${domainName}. Check where they are:`
        : t`Afterwards, most ${podsLabel} may run in one zone, such as zone ${domainName}. Check where they are:`,
    command: formatInlineCommand('kubectl get', 'pods', namespaceOption, ['--output', 'wide']),
  }
  if (podsToEvict.length === 0) return [checkStep]
  const deleteStep = {
    text: t`Delete one of the crowded pods, so that it starts elsewhere:`,
    command: formatInlineCommand('kubectl delete', 'pod', 'POD', namespaceOption),
  }
  return [checkStep, deleteStep]
}
