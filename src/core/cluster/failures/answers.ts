import { t } from '../../../i18n/index.ts'
import type { SecondsRange } from '../../chart/facts/failure-times.ts'
import { type FailureEffect, type FailureOutcome, predictFailureOutcome } from './failure.ts'
import { type Failure, listFailedNodes, type Recovery } from './losses.ts'
import type { PlannedInstallation } from './installation.ts'
import type { Pod } from './placement.ts'

// Puts the outcome of a simulated failure, such as a lost node, into words. Each "answer" covers one
// question: does the API respond, do new pods start, does DNS work, and do running pods survive? Start
// reading at `describeFailureEffects`.

/** How a failure affects one thing that users care about. */
export interface FailureAnswer {
  readonly about: 'api' | 'sync' | 'dns' | 'workloads'
  readonly title: string
  /** `ok`: as before. `warning`: partly or briefly affected. `error`: down for long or until someone acts. */
  readonly tone: 'ok' | 'warning' | 'error'
  /** A sentence: `About one call in three fails for 40 to 75 seconds`. */
  readonly text: string
  /** For a table, where it must make sense by itself: `some requests fail for up to 75 s`. */
  readonly cell: string
  /** The published value in the JSON of `whatif`, which programs may compare: `some fail, up to 75 s`. */
  readonly short: string
}

/** Longer durations are given in minutes. */
const secondsShownAsMinutes = 90

const toMinutes = (seconds: number): number => Math.max(1, Math.round(seconds / 60))

/** A duration in words: `40 to 75 seconds`, `up to about 2 minutes`, `about 6 minutes`. */
export function formatSecondsRange([from, to]: SecondsRange): string {
  if (to < secondsShownAsMinutes) return from === 0 ? t`up to ${to} seconds` : t`${from} to ${to} seconds`
  const [minMinutes, maxMinutes] = [toMinutes(from), toMinutes(to)]
  // A lower limit that rounds to 0 minutes is left out.
  if (from < 30) return t`up to about ${maxMinutes} minutes`
  return minMinutes === maxMinutes
    ? t`about ${maxMinutes} minutes`
    : t`${minMinutes} to ${maxMinutes} minutes`
}

/** The upper limit, short enough for a table cell: `75 s`, `2 min`. */
const formatUpperLimit = ([, to]: SecondsRange): string =>
  to < secondsShownAsMinutes ? t`${to} s` : t`${toMinutes(to)} min`

/**
 * Says how long an outage lasts: `for 40 to 75 seconds`, `until the node is back`. An outage that ends by
 * itself has `seconds`. Otherwise, `until` names what ends it; `hand` means a manual step.
 */
export function describeOutageLength({ until, seconds }: Partial<Recovery>, failedNodeCount: number): string {
  if (seconds) return t`for ${formatSecondsRange(seconds)}`
  if (until === 'node') {
    if (failedNodeCount === 0) return t`until a node has capacity`
    return failedNodeCount > 1 ? t`until a node is back` : t`until the node is back`
  }
  if (until === 'hand') {
    if (failedNodeCount === 0) return t`until you act`
    return failedNodeCount > 1
      ? t`until you take a node out of service`
      : t`until you take the node out of service`
  }
  if (until === 'restore') return t`until you restore a backup`
  return until === 'store' ? t`until the store is back` : t`until it is back`
}

/** Like `describeOutageLength`, for a table: `for up to 75 s`, `until the host API server is back`. */
function describeOutageInTable(recovery: Partial<Recovery>, failedNodeCount: number): string {
  if (recovery.seconds) return t`for up to ${formatUpperLimit(recovery.seconds)}`
  if (recovery.until === 'host') return t`until the host API server is back`
  return describeOutageLength(recovery, failedNodeCount)
}

function describeOutageInJson({ until, seconds }: Partial<Recovery>): string {
  if (seconds) return `up to ${formatUpperLimit(seconds)}`
  if (until === 'node') return 'until a node is back'
  if (until === 'hand') return 'until you act'
  return until === 'restore' ? 'until you restore' : 'until it is back'
}

const tones = { works: 'ok', partly: 'warning', down: 'error', lost: 'error' } as const

type AnswerTexts = Pick<FailureAnswer, 'text' | 'cell' | 'short'>

/** Lists numbers as words, by index, for the sentence "About one call in three fails". */
const listNumberWords = (): readonly string[] => [
  '',
  '',
  t`two`,
  t`three`,
  t`four`,
  t`five`,
  t`six`,
  t`seven`,
]

function describeApi(
  api: FailureEffect,
  failedNodeCount: number,
  replicaCountWord: string | undefined,
): AnswerTexts {
  const [sentenceDuration, cellDuration] = [
    describeOutageLength(api, failedNodeCount),
    describeOutageInTable(api, failedNodeCount),
  ]
  if (api.state === 'works') return { text: t`Available`, cell: t`works as usual`, short: 'works' }
  if (api.state === 'lost') return { text: t`Starts empty`, cell: t`all data is lost`, short: 'starts empty' }
  if (api.state === 'down')
    return {
      text: t`Unavailable ${sentenceDuration}`,
      cell: t`all requests fail ${cellDuration}`,
      short: `down ${describeOutageInJson(api)}`,
    }
  return {
    text: replicaCountWord
      ? t`About one call in ${replicaCountWord} fails ${sentenceDuration}`
      : t`Some requests fail ${sentenceDuration}`,
    cell: t`some requests fail ${cellDuration}`,
    short: `some fail, ${describeOutageInJson(api)}`,
  }
}

/** There is no leader until another replica takes over, so new pods start late. */
const isWaitingForLeader = ({ state, seconds }: FailureEffect): boolean =>
  state === 'down' && seconds?.[0] === 0

function describeNewPods(sync: FailureEffect, failedNodeCount: number): AnswerTexts {
  const [sentenceDuration, cellDuration] = [
    describeOutageLength(sync, failedNodeCount),
    describeOutageInTable(sync, failedNodeCount),
  ]
  if (sync.state === 'works') return { text: t`Start as usual`, cell: t`pods start as usual`, short: 'start' }
  if (sync.state === 'lost')
    return {
      text: t`Start, but in an empty virtual cluster`,
      cell: t`pods start, but in an empty virtual cluster`,
      short: 'start empty',
    }
  const noneStart = t`no pods start ${cellDuration}`
  if (sync.until === 'host')
    return {
      text: t`None start until it is back. Those created meanwhile may wait as long again`,
      cell: noneStart,
      short: `none ${describeOutageInJson(sync)}`,
    }
  if (sync.state === 'partly')
    return {
      text: t`Some start late ${sentenceDuration}`,
      cell: t`some pods are delayed ${cellDuration}`,
      short: `some late, ${describeOutageInJson(sync)}`,
    }
  if (isWaitingForLeader(sync) && sync.seconds)
    return {
      text: t`Start late, by ${formatSecondsRange(sync.seconds)}`,
      cell: t`pods start up to ${formatUpperLimit(sync.seconds)} late`,
      short: `${describeOutageInJson(sync)} late`,
    }
  return {
    text: t`None start ${sentenceDuration}`,
    cell: noneStart,
    short: sync.seconds ? `none, ${describeOutageInJson(sync)}` : `none ${describeOutageInJson(sync)}`,
  }
}

function describeDns(dns: FailureEffect, failedNodeCount: number): AnswerTexts {
  const [sentenceDuration, cellDuration] = [
    describeOutageLength(dns, failedNodeCount),
    describeOutageInTable(dns, failedNodeCount),
  ]
  if (dns.state === 'works') return { text: t`Available`, cell: t`works as usual`, short: 'works' }
  if (dns.state === 'lost')
    return {
      text: t`Restarts without the old names`,
      cell: t`the old names no longer resolve`,
      short: 'restarts',
    }
  if (dns.state === 'down')
    return {
      text: t`Unavailable ${sentenceDuration}`,
      cell: t`all lookups fail ${cellDuration}`,
      short: `down ${describeOutageInJson(dns)}`,
    }
  return {
    text: t`Some lookups fail ${sentenceDuration}`,
    cell: t`some lookups fail ${cellDuration}`,
    short: `some fail, ${describeOutageInJson(dns)}`,
  }
}

function describeDrainedPods(workloads: FailureEffect, failedNodeCount: number): AnswerTexts {
  if (workloads.state === 'works')
    return { text: t`Restart on other nodes`, cell: t`pods move to other nodes`, short: 'restart' }
  return {
    text: t`Those on a drained node wait ${describeOutageLength(workloads, failedNodeCount)}`,
    cell: t`evicted pods are down ${describeOutageInTable(workloads, failedNodeCount)}`,
    short: 'restart',
  }
}

function describeRunningPods(
  { workloads, statefulWorkloads }: FailureOutcome,
  failedNodeCount: number,
  isDrained: boolean,
): AnswerTexts {
  const { state, seconds } = workloads
  if (state === 'lost')
    return {
      text: t`Are deleted, possibly with their volumes`,
      cell: t`all pods are deleted`,
      short: 'deleted',
    }
  if (isDrained) return describeDrainedPods(workloads, failedNodeCount)
  if (state === 'works') return { text: t`Keep running`, cell: t`pods keep running`, short: 'keep running' }
  if (!seconds) {
    const sentenceDuration = describeOutageLength(workloads, failedNodeCount)
    const text =
      failedNodeCount > 1
        ? t`Keep running. Those on the failed nodes wait ${sentenceDuration}`
        : t`Keep running. Those on the failed node wait ${sentenceDuration}`
    return { text, cell: t`pods on a failed node are down ${sentenceDuration}`, short: 'some wait' }
  }
  const [delay, limit] = [formatSecondsRange(seconds), formatUpperLimit(seconds)]
  const text =
    failedNodeCount > 1
      ? t`Keep running. Those on the failed nodes restart after ${delay}`
      : t`Keep running. Those on the failed node restart after ${delay}`
  if (statefulWorkloads.seconds)
    return { text, cell: t`pods on a failed node move after ${limit}`, short: `restart after ${limit}` }
  return {
    text: t`${text}; StatefulSets and pods with a volume wait ${describeOutageLength(statefulWorkloads, failedNodeCount)}`,
    cell: t`pods on a failed node move after ${limit}, unless they are stateful`,
    short: `some restart after ${limit}`,
  }
}

/** The number of replicas as a word, if exactly one of them failed. */
function spellReplicaCount(
  { workloads }: PlannedInstallation,
  { back: recoveryPerFailedPod }: FailureOutcome,
): string | undefined {
  const controlPlane = workloads.find(({ component }) => component === 'controlPlane')
  if (!controlPlane || controlPlane.replicaCount < 2) return undefined
  const failedPods = Object.keys(recoveryPerFailedPod).filter((name) =>
    isWorkloadPod(controlPlane.name, name),
  )
  return failedPods.length === 1 ? listNumberWords()[controlPlane.replicaCount] : undefined
}

/**
 * Whether the control plane survives, but may be connected to an etcd member on an unreachable node. Its etcd
 * client has no keepalive. Measured with vCluster 0.36.1: 50 to 70% of writes failed, once all for 46 s. In 2
 * of 5 runs the leader stopped syncing, once for 16 minutes.
 */
export const mayHangOnEtcd = (
  { workloads, store }: PlannedInstallation,
  failure: Failure,
  { api, back: recoveryPerFailedPod }: FailureOutcome,
): boolean =>
  ('nodes' in failure || 'removed' in failure) &&
  store === 'deployed-etcd' &&
  api.state === 'partly' &&
  workloads.some(
    ({ component, name }) =>
      component === 'etcd' && Object.keys(recoveryPerFailedPod).some((pod) => isWorkloadPod(name, pod)),
  )

const addHangWarning = ({ text, cell }: AnswerTexts): AnswerTexts => ({
  text: t`${text}. If the leader hangs on the failed etcd member, none start for about 16 minutes`,
  cell: t`${cell}; at worst, none start for 16 min`,
  short: 'late, may hang',
})

/** Pods are named after their workload, with a number: `etcd-0`. */
const isWorkloadPod = (workload: string, pod: string): boolean =>
  pod.startsWith(`${workload}-`) && /^\d+$/.test(pod.slice(workload.length + 1))

/**
 * Describes whether the API responds, new pods start, names resolve and running pods survive. With private
 * nodes, DNS and running pods are left out, because the host cluster does not run them. `failure` is null if
 * nothing fails.
 */
export function describeFailureEffects(
  installation: PlannedInstallation,
  failure: Failure | null,
  pods?: readonly Pod[],
): readonly FailureAnswer[] {
  const failureOrNone = failure ?? { nodes: [] }
  const outcome = predictFailureOutcome(installation, failureOrNone, pods)
  const isDrained = 'drain' in failureOrNone || 'upgrade' in failureOrNone
  // An upgrade drains one node at a time.
  const failedNodeCount = isDrained ? 1 : listFailedNodes(failureOrNone).length
  const { api, sync, dns, workloads } = outcome
  const mayHang = mayHangOnEtcd(installation, failureOrNone, outcome)
  const answers: readonly FailureAnswer[] = [
    {
      about: 'api',
      title: t`API`,
      tone: tones[api.state],
      ...describeApi(api, failedNodeCount, spellReplicaCount(installation, outcome)),
      ...(mayHang && {
        text: t`Many requests fail ${describeOutageLength(api, failedNodeCount)}, at times all of them`,
      }),
    },
    {
      about: 'sync',
      title: t`New pods`,
      tone: isWaitingForLeader(sync) ? 'warning' : tones[sync.state],
      ...(mayHang
        ? addHangWarning(describeNewPods(sync, failedNodeCount))
        : describeNewPods(sync, failedNodeCount)),
    },
    { about: 'dns', title: t`DNS`, tone: tones[dns.state], ...describeDns(dns, failedNodeCount) },
    {
      about: 'workloads',
      title: t`Running pods`,
      tone: workloads.state === 'lost' ? 'error' : 'ok',
      ...describeRunningPods(outcome, failedNodeCount, isDrained),
    },
  ]
  return answers.filter(
    ({ about }) =>
      !(about === 'workloads' && installation.hasPrivateNodes) &&
      !(about === 'dns' && installation.dns === 'none'),
  )
}
