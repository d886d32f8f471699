import { t } from '../../../i18n/index.ts'
import { inlineCommand } from '../../text/shell/command.ts'
import type { Release } from '../../config.ts'
import { afterDrain, afterUpgrade, type ToDo } from './after-drain.ts'
import { mayHangOnEtcd, spanText } from './answers.ts'
import { evictionsFrom } from './evictions.ts'
import { outcomeOf } from './failure.ts'
import { type Failure, nodesOff } from './losses.ts'
import type { PlannedInstallation } from './installation.ts'
import { place, type PlacedWorkload } from './placement.ts'

const outOfService = 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute'

/**
 * Manual steps after a failure, in order; empty if everything recovers automatically. Pass only the parts of the release that the user has
 * stated (`statedRelease`): commands show NAME and NAMESPACE for the others.
 */
export function toDoAfter(
  installation: PlannedInstallation,
  failure: Failure,
  { name = 'NAME', namespace = 'NAMESPACE' }: Partial<Release>,
): readonly ToDo[] {
  if ('host' in failure) return [{ text: t`Wait until the host API server responds again.` }]
  if ('store' in failure)
    return [{ text: t`Bring the store back. The control plane then recovers within about 5 minutes.` }]
  if ('disks' in failure) return afterLostDisks(installation, failure, name, namespace)
  if ('upgrade' in failure) return afterUpgrade(installation, namespace)
  const stuck = stuckAfter(installation, failure)
  if ('drain' in failure) return afterDrain(installation, failure, stuck.length > 0)
  // Tenant pods with a volume stay on an unreachable node, even if the control plane recovers automatically.
  const hasWaiting = 'nodes' in failure && failure.nodes.length > 0 && !installation.hasOwnNodes
  return [
    ...(stuck.length > 0 || hasWaiting ? afterLostNodes(installation, failure, stuck) : []),
    ...(mayHangOnEtcd(installation, failure, outcomeOf(installation, failure))
      ? [replaceLeader(namespace)]
      : []),
  ]
}

/**
 * The step for a leader that hangs on etcd. With vCluster 0.36.1, syncing resumed after 84 seconds. The out-of-service taint did not help.
 */
const replaceLeader = (namespace: string): ToDo => ({
  text: t`If no new pods start after 3 minutes, delete the leading control-plane pod, even if it is Ready. With several replicas, HOLDER starts with its name:`,
  command: inlineCommand('kubectl get', 'leases', ['--namespace', namespace]),
})

function afterLostDisks(
  installation: PlannedInstallation,
  failure: Failure,
  name: string,
  namespace: string,
): readonly ToDo[] {
  const { api } = outcomeOf(installation, failure)
  if (api.state === 'works')
    return [{ text: t`Repair this member manually: it does not rejoin automatically.` }]
  if (api.state !== 'lost') return [{ text: t`Restore a backup as described in the runbook.` }]
  const stops = installation.workloads
    .filter(({ part }) => part === 'controlPlane')
    .map(({ isStateful }) =>
      inlineCommand(
        'kubectl scale',
        `${isStateful ? 'statefulset' : 'deployment'}/${name}`,
        ['--replicas', '0'],
        ['--namespace', namespace],
      ),
    )
  return [
    ...stops.map((command) => ({ text: t`Stop the control plane before the store starts empty:`, command })),
    { text: t`Then restore a backup as described in the runbook.` },
  ]
}

interface Stuck {
  readonly workload: PlacedWorkload
  readonly needsNode: boolean
  readonly needsDeletion: boolean
}

/** Failed pods of the control plane and etcd that do not recover automatically. */
function stuckAfter(installation: PlannedInstallation, failure: Failure): readonly Stuck[] {
  const { back, refused } = outcomeOf(installation, failure)
  return place(installation.nodes, installation.workloads).flatMap(({ name, workload }) => {
    const { until, needsDeletion = false } = (Object.hasOwn(back, name) ? back[name] : undefined) ?? {}
    const isStuck = workload.part !== 'coredns' && (until === 'node' || until === 'hand')
    if (!isStuck || refused.some(({ pod }) => pod === name)) return []
    return [{ workload, needsNode: until === 'node', needsDeletion }]
  })
}

function afterLostNodes(
  installation: PlannedInstallation,
  failure: Failure,
  stuck: readonly Stuck[],
): readonly ToDo[] {
  const gone = nodesOff(failure)
  const zones = [
    ...new Set(installation.nodes.filter(({ name }) => gone.includes(name)).map(({ zone }) => zone)),
  ]
  const [zone = null] = zones
  const isDown = !isUpWithout(installation, gone)
  const isZone =
    zone !== null &&
    zones.length === 1 &&
    gone.length > 1 &&
    installation.nodes.every((node) => node.zone !== zone || gone.includes(node.name))
  const warning =
    !isDown && isOnEdge(installation, gone) ? t`Until then, a second failure stops the API.` : ''
  if (isZone && !isDown) return [{ text: join(t`Wait until zone ${zone} is back.`, warning) }]
  return [
    { text: join(bringBack(installation, gone, isDown), warning) },
    ...giveUp(gone, stuck, zones.length === 1 ? zone : null),
  ]
}

const join = (...sentences: readonly string[]): string => sentences.filter((one) => one !== '').join(' ')

function isUpWithout(installation: PlannedInstallation, gone: readonly string[]): boolean {
  const { state } = outcomeOf(installation, { nodes: gone }).api
  return state === 'works' || state === 'partly'
}

/** Whether the failure of one more node would take the API down. */
const isOnEdge = (installation: PlannedInstallation, gone: readonly string[]): boolean =>
  installation.nodes.some(({ name }) => !gone.includes(name) && !isUpWithout(installation, [...gone, name]))

function bringBack(installation: PlannedInstallation, gone: readonly string[], isDown: boolean): string {
  const [name = ''] = gone
  if (gone.length > 1) {
    const isOneEnough =
      isDown &&
      gone.every((one) =>
        isUpWithout(
          installation,
          gone.filter((other) => other !== one),
        ),
      )
    const { frozen } = evictionsFrom(installation.nodes, new Set(gone), installation.kube)
    return join(
      t`Bring them back.`,
      isOneEnough ? t`One is enough for the API.` : '',
      frozen.size > 0 && gone.length < installation.nodes.length
        ? t`With so many silent nodes, Kubernetes evicts pods from one of them at most.`
        : '',
    )
  }
  if (!isDown) return t`Bring node ${name} back, or let your cloud provider replace it.`
  const { seconds } = outcomeOf(installation, { removed: gone }).api
  return join(
    t`Bring node ${name} back.`,
    seconds
      ? t`If your cloud provider replaces it, the API is available again after ${spanText(seconds)}.`
      : '',
  )
}

/**
 * The steps for a node that does not come back. The out-of-service taint releases its pods and volumes at once, which damages data if the
 * machine still runs.
 */
function giveUp(gone: readonly string[], stuck: readonly Stuck[], zone: string | null): readonly ToDo[] {
  if (stuck.some(({ workload }) => workload.disk === 'node'))
    return [
      {
        text: t`If it never comes back, the data on its disk is lost: restore a backup or repair the member as described in the runbook.`,
      },
    ]
  const needsNode = stuck.some((pod) => pod.needsNode && !pod.workload.isPinned)
  return [
    ...(stuck.some(({ workload }) => workload.isPinned)
      ? [
          {
            text: t`The values pin pods to this node. They can only move after you change that, and upgrade.`,
          },
        ]
      : []),
    {
      text: giveUpText(gone.length > 1, needsNode, zone),
      command: inlineCommand('kubectl taint', 'node', 'NODE', outOfService),
    },
    stuck.some((one) => one.needsDeletion)
      ? {
          text: t`Then delete it: until then, the spread constraint counts it as empty, and its pods stay Pending.`,
          command: inlineCommand('kubectl delete', 'node', 'NODE'),
        }
      : { text: t`Once it is back, remove the taint: run the same command with "-" at the end.` },
  ]
}

function giveUpText(areSeveral: boolean, needsNode: boolean, zone: string | null): string {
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
