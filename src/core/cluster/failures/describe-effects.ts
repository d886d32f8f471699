import { t } from '../../../i18n/index.ts'
import { type FailureEffect, type FailureOutcome, predictFailureOutcome } from './failure.ts'
import { type Failure, listFailedNodes, noFailure } from './losses.ts'
import type { InstallationModel } from './installation.ts'
import {
  buildOutageDurationTexts,
  type EffectTexts,
  formatLongestDuration,
  formatSecondsRange,
} from './outage-duration.ts'
import type { Pod, SimulatedComponent } from './placement.ts'
import { buildRunningPodTexts } from './running-pod-texts.ts'
import { markStoppedEffects } from './stopped-effects.ts'

// Puts the outcome of a simulated failure, such as a lost node, into words. It describes four effects:
// whether the API responds, new pods start, DNS works, and the running pods of tenants survive.
//
// The simulation gives each effect these fields:
// - `state` is `works`, `partly` (some calls fail), `down`, or `lost` (the data is gone).
// - `until` says what ends the outage. For example, `host` means that the host cluster's API server comes
//   back.
// - `seconds` is the shortest and longest duration. It is set only if the outage ends by itself.

/** How a failure affects one thing that users care about. */
export interface FailureEffectDescription extends EffectTexts {
  /** `sync` is the start of new pods, and `workloads` are the running pods of tenants. */
  readonly subject: 'api' | 'sync' | 'dns' | 'workloads'
  readonly title: string
  /** `ok`: as before. `warning`: partly or briefly affected. `error`: down for long or until someone acts. */
  readonly tone: 'ok' | 'warning' | 'error'
}

interface SimulatedFailure {
  readonly installation: InstallationModel
  readonly api: FailureEffect
  readonly newPods: FailureEffect
  readonly dns: FailureEffect
  /** The running pods of tenants in general. */
  readonly tenantPods: FailureEffect
  /** The tenant pods that belong to a StatefulSet or have a volume. They can take longer to recover. */
  readonly statefulTenantPods: FailureEffect
  /** The failed or drained pods of vCluster itself, such as those of the control plane and etcd. */
  readonly failedPodNames: readonly string[]
  /** The number of nodes that are down at the same time; 0 if, for example, only a pod fails. */
  readonly failedNodeCount: number
  readonly areNodesDrained: boolean
  readonly canHangOnEtcd: boolean
}

const tonesByState = { works: 'ok', partly: 'warning', down: 'error', lost: 'error' } as const

/**
 * Describes the effects of a failure, or the normal state if `failure` is null. DNS is left out if we know of
 * no DNS server. Running pods are left out with private nodes, because the host cluster does not run them.
 */
export function describeFailureEffects(
  installation: InstallationModel,
  failure: Failure | null,
  pods?: readonly Pod[],
): readonly FailureEffectDescription[] {
  const simulation = simulateFailure(installation, failure ?? noFailure, pods)
  const descriptions = [describeApi(simulation), describeNewPods(simulation)]
  if (installation.dns !== 'none') descriptions.push(describeDns(simulation))
  if (!installation.hasPrivateNodes) descriptions.push(describeRunningPods(simulation))
  return markStoppedEffects(descriptions, installation)
}

function simulateFailure(
  installation: InstallationModel,
  failure: Failure,
  pods: readonly Pod[] | undefined,
): SimulatedFailure {
  const outcome = predictFailureOutcome(installation, failure, pods)
  const areNodesDrained = failure.kind === 'drain' || failure.kind === 'upgrade'
  return {
    installation,
    api: outcome.api,
    newPods: outcome.sync,
    dns: outcome.dns,
    tenantPods: outcome.workloads,
    statefulTenantPods: outcome.statefulWorkloads,
    failedPodNames: listFailedPodNames(outcome),
    // Nodes are drained one at a time.
    failedNodeCount: areNodesDrained ? 1 : listFailedNodes(failure).length,
    areNodesDrained,
    canHangOnEtcd: mayHangOnEtcd(installation, failure, outcome),
  }
}

function listFailedPodNames({ back: recoveryByFailedPodName }: FailureOutcome): readonly string[] {
  return Object.keys(recoveryByFailedPodName)
}

/**
 * Checks whether the control plane survives, but may hang on its connection to an etcd member on an
 * unreachable node. By default, the keepalive of that connection starts only after two hours.
 *
 * Measured with vCluster 0.36.1: 50 to 70% of writes failed, and in one run all writes failed for 46 s. In 2
 * of 5 runs, the leading control-plane pod stopped syncing, in one run for 16 minutes.
 */
export function mayHangOnEtcd(
  { workloads, store }: InstallationModel,
  failure: Failure,
  outcome: FailureOutcome,
): boolean {
  const areNodesUnreachable = failure.kind === 'nodes' || failure.kind === 'removed'
  const isApiPartlyUp = outcome.api.state === 'partly'
  if (!areNodesUnreachable || !isApiPartlyUp || store !== 'deployed-etcd') return false
  const failedPodNames = listFailedPodNames(outcome)
  return workloads.some(
    ({ component, name }) => component === 'etcd' && countPodsOfWorkload(failedPodNames, name) > 0,
  )
}

/** Matches the number at the end of a pod name, such as the `0` of `etcd-0`. */
const podOrdinalPattern = /^\d+$/

function countPodsOfWorkload(podNames: readonly string[], workloadName: string): number {
  const podNamePrefix = `${workloadName}-`
  const isWorkloadPod = (podName: string): boolean =>
    podName.startsWith(podNamePrefix) && podOrdinalPattern.test(podName.slice(podNamePrefix.length))
  return podNames.filter(isWorkloadPod).length
}

function countFailedPods(
  { installation, failedPodNames }: SimulatedFailure,
  component: SimulatedComponent,
): number {
  const workload = installation.workloads.find((candidate) => candidate.component === component)
  return workload ? countPodsOfWorkload(failedPodNames, workload.name) : 0
}

function describeApi(simulation: SimulatedFailure): FailureEffectDescription {
  const tone = tonesByState[simulation.api.state]
  return { subject: 'api', title: t`API`, tone, ...buildApiTexts(simulation) }
}

function buildApiTexts(simulation: SimulatedFailure): EffectTexts {
  const { api } = simulation
  if (api.state === 'works') return buildWorkingApiTexts(simulation)
  if (api.state === 'lost')
    return { text: t`Starts empty`, tableCellText: t`all data is lost`, jsonValue: 'starts empty' }
  const duration = buildOutageDurationTexts(api, simulation.failedNodeCount)
  if (api.state === 'down') {
    return {
      text: t`Unavailable ${duration.inSentence}`,
      tableCellText: t`all requests fail ${duration.inTable}`,
      jsonValue: `down ${duration.inJson}`,
    }
  }
  const texts = {
    text: describePartialApiOutage(simulation, duration.inSentence),
    tableCellText: t`some requests fail ${duration.inTable}`,
    jsonValue: `some fail, ${duration.inJson}`,
  }
  return simulation.canHangOnEtcd ? addRestartWarning(texts) : texts
}

/** Measured with deployed etcd: a drain lost 2 of 438 requests, and replacing all pods about 1%. */
function buildWorkingApiTexts(simulation: SimulatedFailure): EffectTexts {
  const movedPodCount = countFailedPods(simulation, 'controlPlane') + countFailedPods(simulation, 'etcd')
  if (!simulation.areNodesDrained || movedPodCount === 0)
    return { text: t`Available`, tableCellText: t`works as usual`, jsonValue: 'works' }
  return {
    text: t`Available, but a few requests may fail`,
    tableCellText: t`works, but a few requests may fail`,
    jsonValue: 'works',
  }
}

/** A controller manager that renews its lease through the failed member exits, and takes its pod along. */
function addRestartWarning(texts: EffectTexts): EffectTexts {
  return {
    ...texts,
    text: t`${texts.text}. A control-plane pod on another node may restart too`,
    tableCellText: t`${texts.tableCellText}; a surviving control-plane pod may restart`,
  }
}

/**
 * Says what share of the requests fails. The share is known if exactly one of several replicas has failed.
 */
function describePartialApiOutage(
  { installation, failedPodNames, canHangOnEtcd }: SimulatedFailure,
  duration: string,
): string {
  if (canHangOnEtcd) return t`Many requests fail ${duration}, at times all of them`
  const controlPlane = installation.workloads.find(({ component }) => component === 'controlPlane')
  if (controlPlane && countPodsOfWorkload(failedPodNames, controlPlane.name) === 1) {
    const replicaCountWord = spellSmallNumber(controlPlane.replicaCount)
    if (replicaCountWord) return t`About one call in ${replicaCountWord} fails ${duration}`
  }
  return t`Some requests fail ${duration}`
}

/** Returns the word for a number from 2 to 7. */
function spellSmallNumber(count: number): string | undefined {
  const wordsByNumber: Readonly<Record<number, string>> = {
    2: t`two`,
    3: t`three`,
    4: t`four`,
    5: t`five`,
    6: t`six`,
    7: t`seven`,
  }
  return wordsByNumber[count]
}

function describeNewPods({
  newPods,
  failedNodeCount,
  canHangOnEtcd,
}: SimulatedFailure): FailureEffectDescription {
  const tone = isOnlyDelayed(newPods) ? 'warning' : tonesByState[newPods.state]
  const usualTexts = buildNewPodTexts(newPods, failedNodeCount)
  const texts = canHangOnEtcd ? addHangWarning(usualTexts) : usualTexts
  return { subject: 'sync', title: t`New pods`, tone, ...texts }
}

/**
 * Checks whether the outage of new pods can be as short as 0 seconds, so that we call it a delay.
 *
 * This happens if one of several control-plane pods fails. Only the leader among these pods starts new pods.
 * If the failed pod was the leader, new pods wait for the next leader. Otherwise they do not wait at all.
 */
function isOnlyDelayed(newPods: FailureEffect): boolean {
  const [shortestOutageSeconds] = newPods.seconds ?? []
  return newPods.state === 'down' && shortestOutageSeconds === 0
}

function buildNewPodTexts(newPods: FailureEffect, failedNodeCount: number): EffectTexts {
  if (newPods.state === 'works')
    return { text: t`Start as usual`, tableCellText: t`pods start as usual`, jsonValue: 'start' }
  if (newPods.state === 'lost') {
    return {
      text: t`Start, but in an empty virtual cluster`,
      tableCellText: t`pods start, but in an empty virtual cluster`,
      jsonValue: 'start empty',
    }
  }
  return buildNewPodOutageTexts(newPods, failedNodeCount)
}

function buildNewPodOutageTexts(newPods: FailureEffect, failedNodeCount: number): EffectTexts {
  const duration = buildOutageDurationTexts(newPods, failedNodeCount)
  const noPodsStartCellText = t`no pods start ${duration.inTable}`
  const isHostApiServerDown = newPods.until === 'host'
  if (isHostApiServerDown) {
    return {
      // In this text, "it" is the host cluster's API server, and "as long again" is the length of its outage.
      text: t`None start until it is back. Those created meanwhile may wait as long again`,
      tableCellText: noPodsStartCellText,
      jsonValue: `none ${duration.inJson}`,
    }
  }
  if (newPods.state === 'partly') {
    return {
      text: t`Some start late ${duration.inSentence}`,
      tableCellText: t`some pods are delayed ${duration.inTable}`,
      jsonValue: `some late, ${duration.inJson}`,
    }
  }
  const secondsRange = newPods.seconds
  if (secondsRange && isOnlyDelayed(newPods)) {
    return {
      text: t`Start late, by ${formatSecondsRange(secondsRange)}`,
      tableCellText: t`pods start up to ${formatLongestDuration(secondsRange)} late`,
      jsonValue: `${duration.inJson} late`,
    }
  }
  return {
    text: t`None start ${duration.inSentence}`,
    tableCellText: noPodsStartCellText,
    jsonValue: secondsRange ? `none, ${duration.inJson}` : `none ${duration.inJson}`,
  }
}

function addHangWarning(texts: EffectTexts): EffectTexts {
  return {
    text: t`${texts.text}. If the leader hangs on the failed etcd member, none start for about 16 minutes`,
    tableCellText: t`${texts.tableCellText}; at worst, none start for 16 min`,
    jsonValue: 'late, may hang',
  }
}

function describeDns({ dns, failedNodeCount }: SimulatedFailure): FailureEffectDescription {
  return {
    subject: 'dns',
    title: t`DNS`,
    tone: tonesByState[dns.state],
    ...buildDnsTexts(dns, failedNodeCount),
  }
}

function buildDnsTexts(dns: FailureEffect, failedNodeCount: number): EffectTexts {
  if (dns.state === 'works')
    return { text: t`Available`, tableCellText: t`works as usual`, jsonValue: 'works' }
  if (dns.state === 'lost') {
    return {
      text: t`Restarts without the old names`,
      tableCellText: t`the old names no longer resolve`,
      jsonValue: 'restarts',
    }
  }
  const duration = buildOutageDurationTexts(dns, failedNodeCount)
  if (dns.state === 'down') {
    return {
      text: t`Unavailable ${duration.inSentence}`,
      tableCellText: t`all lookups fail ${duration.inTable}`,
      jsonValue: `down ${duration.inJson}`,
    }
  }
  return {
    text: t`Some lookups fail ${duration.inSentence}`,
    tableCellText: t`some lookups fail ${duration.inTable}`,
    jsonValue: `some fail, ${duration.inJson}`,
  }
}

function describeRunningPods(simulation: SimulatedFailure): FailureEffectDescription {
  const tone = simulation.tenantPods.state === 'lost' ? 'error' : 'ok'
  return { subject: 'workloads', title: t`Running pods`, tone, ...buildRunningPodTexts(simulation) }
}
