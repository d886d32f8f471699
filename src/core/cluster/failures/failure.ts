import {
  collected,
  defaultToleration,
  detached,
  estimates,
  hangingClient,
  silence,
  takeOver,
} from '../../chart/facts/failure-times.ts'
import {
  both,
  byItself,
  enough,
  type Failure,
  type PlacedInstallation,
  type Losses,
  lossesOf,
  type Recovery,
  type FailureContext,
  failureContextOf,
  soonest,
} from './losses.ts'
import { type BlockedEviction, drainAllNodes } from './moves.ts'
import { place, type Pod } from './placement.ts'
import { podsNeeded } from '../topology/availability.ts'

/** `partly`: some calls fail. `lost`: the store starts empty, and the workloads are deleted. */
export interface FailureEffect extends Partial<Recovery> {
  readonly state: 'works' | 'partly' | 'down' | 'lost'
}

/** What still works after a failure, and when the rest recovers. */
export interface FailureOutcome {
  readonly api: FailureEffect
  /** New workloads get pods on the host cluster. */
  readonly sync: FailureEffect
  readonly dns: FailureEffect
  /** Workload pods that were already running. On a silent node, the times are those of Deployments without a volume. */
  readonly workloads: FailureEffect
  /** The same for pods of StatefulSets and pods with a volume. */
  readonly statefulWorkloads: FailureEffect
  /** Pods that were Pending before the failure. */
  readonly pending: readonly string[]
  /** When each failed or drained pod runs again. */
  readonly back: Readonly<Record<string, Recovery>>
  /** Evictions that a disruption budget rejects, so that the drain hangs. */
  readonly refused: readonly BlockedEviction[]
}

const works: FailureEffect = { state: 'works' }
const lost: FailureEffect = { state: 'lost', until: 'restore' }
const allLost = { api: lost, sync: lost, dns: lost, workloads: lost, statefulWorkloads: lost }
const effect = (state: FailureEffect['state'], { until, seconds }: Recovery): FailureEffect => ({
  state,
  until,
  ...(seconds ? { seconds } : {}),
})

/** The API needs one control-plane pod and a working store. */
function apiAfter(
  { installation, failure }: FailureContext,
  controlPlane: Losses,
  etcd: Losses,
): FailureEffect {
  const { store, kube } = installation
  const isEmbedded = store === 'embedded-etcd'
  const waits = [
    enough(controlPlane, podsNeeded({ count: controlPlane.count, holdsData: isEmbedded })),
    store === 'deployed-etcd' ? enough(etcd, podsNeeded({ count: etcd.count, holdsData: true })) : null,
    'store' in failure ? ({ until: 'store' } as const) : null,
    // The leader exits if it cannot renew its Lease, and 1 of 2 members has no quorum.
    'host' in failure && isEmbedded && controlPlane.count === 2 ? ({ until: 'host' } as const) : null,
  ].filter((wait) => wait !== null)
  if (waits.length > 0) return effect('down', waits.reduce(both))
  if ('host' in failure) return controlPlane.count > 1 ? effect('partly', { until: 'host' }) : works
  const isSilent = 'nodes' in failure || 'removed' in failure
  const [from, to] = silence(kube)
  if (isSilent && store === 'deployed-etcd' && etcd.dead > 0)
    return effect('partly', byItself([controlPlane.dead > 0 ? from : 0, to + hangingClient]))
  return isSilent && controlPlane.dead > 0 ? effect('partly', byItself([from, to])) : works
}

/** Syncing needs the API and a leader. The failed pod may not have been the leader, so there may be no outage. */
function syncAfter(
  { installation, failure }: FailureContext,
  controlPlane: Losses,
  api: FailureEffect,
): FailureEffect {
  if (api.state === 'down') return api
  if ('host' in failure) return effect('down', { until: 'host' })
  if (controlPlane.dead === 0) return api
  const isStateful = installation.workloads.some((one) => one.part === 'controlPlane' && one.isStateful)
  // A StatefulSet pod comes back with the same name and can reclaim its Lease at once.
  const own = isStateful ? (controlPlane.back[0]?.seconds?.[1] ?? Infinity) : Infinity
  return effect('down', byItself([0, Math.min(takeOver(installation.lease)[1], own)]))
}

/** The virtual cluster replaces failed CoreDNS pods itself, so DNS may have to wait for the API. */
function dnsAfter(
  { installation, failure }: FailureContext,
  coredns: Losses,
  api: FailureEffect,
): FailureEffect {
  if (installation.dns === 'embedded') return api
  if (coredns.alive > 0) {
    const isSilent = 'nodes' in failure || 'removed' in failure
    return isSilent && coredns.dead > 0 ? effect('partly', byItself(silence(installation.kube))) : works
  }
  if (coredns.count === 0) return works
  const first = coredns.back[0] ?? { until: 'node' }
  if (api.state !== 'down' || !api.until) return effect('down', first)
  return effect(
    'down',
    both(first, api.seconds ? byItself(api.seconds, estimates.start.coredns) : { until: api.until }),
  )
}

/** The virtual cluster replaces workload pods on failed nodes once the host has evicted them, and needs its API for that. */
function workloadsAfter(
  { installation, failure, gone, evictions }: FailureContext,
  api: FailureEffect,
  isStateful: boolean,
): FailureEffect {
  const isDown = api.state === 'down'
  if (gone.size === 0 || ('drain' in failure && !isDown)) return works
  const { nodes, kube } = installation
  const given = (): Recovery => {
    if ('drain' in failure) return byItself([0, 0])
    if ('removed' in failure)
      return byItself(silence(kube), collected, ...(isStateful ? [detached, estimates.attach] : []))
    if (nodes.some((node) => gone.has(node.name) && evictions.frozen.has(node.zone))) return { until: 'node' }
    // The host keeps the old pod, and the syncer the one of the virtual cluster (vcluster pkg/controllers/resources/pods).
    if (isStateful) return { until: 'hand' }
    return byItself(evictions.noticed, [defaultToleration, defaultToleration])
  }
  const { until, seconds } = api
  const wait: Recovery | null = isDown && until ? { until, ...(seconds ? { seconds } : {}) } : null
  return effect('partly', wait ? both(given(), wait) : given())
}

/**
 * What still works after a failure, how long outages last, and what ends them. The model ignores full nodes, slow disks, network partitions
 * and a second failure during recovery.
 */
export function outcomeOf(
  installation: PlacedInstallation,
  failure: Failure,
  pods: readonly Pod[] = place(installation.nodes, installation.workloads),
): FailureOutcome {
  if ('upgrade' in failure) return duringUpgrade(installation, pods)
  const context = failureContextOf(installation, failure, pods)
  const controlPlane = lossesOf('controlPlane', context)
  const etcd = lossesOf('etcd', context)
  const coredns = lossesOf('coredns', context)
  const all = [...controlPlane.back, ...etcd.back, ...coredns.back]
  const common = {
    pending: pods.filter(({ node }) => !node).map(({ name }) => name),
    back: {
      ...Object.fromEntries(all.map(({ name, ...when }) => [name, when])),
      ...Object.fromEntries(context.refused.map(({ pod }) => [pod, { until: 'hand' as const }])),
    },
    refused: context.refused,
  }
  const data = installation.store === 'deployed-etcd' ? etcd : controlPlane
  const isOurs = installation.workloads.some(({ holdsData }) => holdsData)
  if (isOurs && data.dead > 0 && data.alive === 0 && data.back.every(({ until }) => until === 'restore'))
    return { ...common, ...allLost }
  const api = apiAfter(context, controlPlane, etcd)
  return {
    ...common,
    api,
    sync: syncAfter(context, controlPlane, api),
    dns: dnsAfter(context, coredns, api),
    workloads: workloadsAfter(context, api, false),
    statefulWorkloads: workloadsAfter(context, api, true),
  }
}

/** Whether drains in a row can evict all of several CoreDNS pods, while their replacements wait for a leader to sync them. */
export const isDnsUnprotected = ({ workloads }: PlacedInstallation): boolean =>
  workloads.some(({ part, count, budget }) => part === 'coredns' && count > 1 && (budget?.healthy ?? 0) < 1)

/** The worst of all drains. */
function duringUpgrade(installation: PlacedInstallation, pods: readonly Pod[]): FailureOutcome {
  const { drains, refused } = drainAllNodes(installation.nodes, pods)
  const outcomes = drains.map((one) => outcomeOf(installation, { drain: one.node }, one.pods))
  const replaced = takeOver(installation.lease)[1] + estimates.start.coredns[1]
  const quickDrains = isDnsUnprotected(installation) ? effect('down', byItself([0, replaced])) : works
  const isKept = installation.workloads.every(({ holdsData, disk }) => !holdsData || disk !== 'none')
  return {
    ...(isKept
      ? {
          api: worst(outcomes.map(({ api }) => api)),
          sync: worst(outcomes.map(({ sync }) => sync)),
          dns: worst([...outcomes.map(({ dns }) => dns), quickDrains]),
          workloads: worst(outcomes.map(({ workloads }) => workloads)),
          statefulWorkloads: worst(outcomes.map(({ statefulWorkloads }) => statefulWorkloads)),
        }
      : allLost),
    pending: pods.filter(({ node }) => !node).map(({ name }) => name),
    back: Object.assign({}, ...outcomes.map(({ back }) => back)) as FailureOutcome['back'],
    refused,
  }
}

const worst = (effects: readonly FailureEffect[]): FailureEffect => effects.toSorted(worse)[0] ?? works

const states: readonly FailureEffect['state'][] = ['works', 'partly', 'down', 'lost']

function worse(a: FailureEffect, b: FailureEffect): number {
  const state = states.indexOf(b.state) - states.indexOf(a.state)
  return state || (a.until && b.until ? soonest({ ...b, until: b.until }, { ...a, until: a.until }) : 0)
}
