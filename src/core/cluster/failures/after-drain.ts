import { t } from '../../../i18n/index.ts'
import { inlineCommand } from '../../text/shell/command.ts'
import { type Crowd, crowdIn } from './crowd.ts'
import { isDnsUnprotected, outcomeOf } from './failure.ts'
import type { Failure, PlacedInstallation } from './losses.ts'
import { type BlockedEviction, drainAllNodes } from './moves.ts'
import { place } from './placement.ts'
import { outlives } from './survival.ts'

/** A step, with its command. `NODE` and `POD` are placeholders for names. */
export interface ToDo {
  readonly text: string
  readonly command?: string
}

/** Steps while a node is drained: for evictions that a budget rejects, and for pods that find no other node. */
export function afterDrain(
  installation: PlacedInstallation,
  failure: Failure,
  isWaiting: boolean,
): readonly ToDo[] {
  return [
    ...afterRejection(installation, outcomeOf(installation, failure).refused),
    ...(isWaiting ? [uncordon()] : []),
  ]
}

const uncordon = (): ToDo => ({
  text: t`Its pods stay Pending. When maintenance is done, make the node schedulable again:`,
  command: inlineCommand('kubectl uncordon', 'NODE'),
})

function afterRejection(
  { workloads }: PlacedInstallation,
  refused: readonly BlockedEviction[],
): readonly ToDo[] {
  return [...new Set(refused.map(({ budget }) => budget))].map((name) => {
    const allowsNone = workloads.some(({ budget, count }) => budget?.name === name && budget.healthy >= count)
    return {
      text: allowsNone
        ? t`The drain hangs, because the disruption budget ${name} allows no evictions. Set its maxUnavailable to 1.`
        : t`The drain hangs: an evicted pod finds no node, and the disruption budget ${name} keeps the others. Add a node first.`,
    }
  })
}

/** Steps for an upgrade of all nodes: what blocks it, what to avoid, and how to spread the pods again afterwards. */
export function afterUpgrade(installation: PlacedInstallation, namespace: string): readonly ToDo[] {
  const { nodes, workloads } = installation
  const before = place(nodes, workloads)
  const { pods, refused } = drainAllNodes(nodes, before)
  const outcome = outcomeOf(installation, { upgrade: true }, before)
  const isWaiting = outcome.api.until === 'node'
  const members = workloads.find(({ holdsData, count }) => holdsData && count > 1)
  const crowd = crowdIn(installation, pods)
  return [
    ...afterRejection(installation, refused),
    ...(isWaiting ? [uncordon()] : []),
    ...(members && !members.budget
      ? [
          {
            text: t`Wait after each drain until all pods run again: no disruption budget protects the etcd quorum.`,
          },
        ]
      : []),
    ...(isDnsUnprotected(installation)
      ? [
          {
            text: t`Wait after each drain until all CoreDNS pods run again: no disruption budget protects them.`,
          },
        ]
      : []),
    ...(workloads.some(({ holdsData, disk }) => holdsData && disk === 'node')
      ? [{ text: t`Upgrade the nodes in place: a new machine does not have the local volumes.` }]
      : []),
    ...(crowd ? spreadAgain(crowd, namespace) : []),
    ...(!crowd && needsOrder(installation)
      ? [{ text: t`If nodes are replaced, let each new one join before you delete the old one.` }]
      : []),
  ]
}

/** Whether pods pile up if old nodes are deleted before new ones join. */
function needsOrder(installation: PlacedInstallation): boolean {
  const { nodes, workloads } = installation
  const after = drainAllNodes(nodes, place(nodes, workloads), 'old first')
  const renewed = { ...installation, nodes: after.nodes }
  return (['node', 'zone'] as const).some(
    (by) => outlives(by, installation) !== 'no' && outlives(by, renewed, after.pods) === 'no',
  )
}

function spreadAgain({ by, name, part, evict }: Crowd, namespace: string): readonly ToDo[] {
  const pods = part === 'etcd' ? t`etcd pods` : t`control-plane pods`
  const inNamespace = ['--namespace', namespace] as const
  return [
    {
      text:
        by === 'node'
          ? t`Afterwards, most ${pods} may run on one node, such as node ${name}. Check where they are:`
          : t`Afterwards, most ${pods} may run in one zone, such as zone ${name}. Check where they are:`,
      command: inlineCommand('kubectl get', 'pods', inNamespace, ['--output', 'wide']),
    },
    ...(evict.length > 0
      ? [
          {
            text: t`Delete one of the crowded pods, so that it starts elsewhere:`,
            command: inlineCommand('kubectl delete', 'pod', 'POD', inNamespace),
          },
        ]
      : []),
  ]
}
