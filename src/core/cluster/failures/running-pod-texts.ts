import { t } from '../../../i18n/index.ts'
import type { FailureEffect } from './failure.ts'
import {
  buildOutageDurationTexts,
  describeOutageLength,
  type EffectTexts,
  formatLongestDuration,
  formatSecondsRange,
} from './outage-duration.ts'

// Puts into words what a simulated failure does to the running pods of tenants.

interface TenantPodOutcome {
  readonly tenantPods: FailureEffect
  readonly statefulTenantPods: FailureEffect
  readonly failedNodeCount: number
  readonly areNodesDrained: boolean
}

export function buildRunningPodTexts(simulation: TenantPodOutcome): EffectTexts {
  const { tenantPods, failedNodeCount, areNodesDrained } = simulation
  if (tenantPods.state === 'lost') {
    return {
      text: t`Are deleted, possibly with their volumes`,
      tableCellText: t`all pods are deleted`,
      jsonValue: 'deleted',
    }
  }
  if (areNodesDrained) return buildDrainedPodTexts(tenantPods, failedNodeCount)
  if (tenantPods.state === 'works')
    return { text: t`Keep running`, tableCellText: t`pods keep running`, jsonValue: 'keep running' }
  return buildFailedNodePodTexts(simulation)
}

function buildDrainedPodTexts(tenantPods: FailureEffect, failedNodeCount: number): EffectTexts {
  if (tenantPods.state === 'works') {
    return {
      text: t`Restart on other nodes`,
      tableCellText: t`pods move to other nodes`,
      jsonValue: 'restart',
    }
  }
  const duration = buildOutageDurationTexts(tenantPods, failedNodeCount)
  return {
    text: t`Those on a drained node wait ${duration.inSentence}`,
    tableCellText: t`evicted pods are down ${duration.inTable}`,
    jsonValue: 'restart',
  }
}

/**
 * Describes the tenant pods on failed nodes. They may all wait, all restart elsewhere, or restart unless they
 * are stateful.
 */
function buildFailedNodePodTexts({
  tenantPods,
  statefulTenantPods,
  failedNodeCount,
}: TenantPodOutcome): EffectTexts {
  // Here, an outage that ends by itself means that the pods restart on another node.
  const restartSecondsRange = tenantPods.seconds
  if (!restartSecondsRange) return buildWaitingPodTexts(tenantPods, failedNodeCount)

  const delay = formatSecondsRange(restartSecondsRange)
  const longestDelay = formatLongestDuration(restartSecondsRange)
  const text =
    failedNodeCount > 1
      ? t`Keep running. Those on the failed nodes restart after ${delay}`
      : t`Keep running. Those on the failed node restart after ${delay}`
  const doStatefulPodsRestart = statefulTenantPods.seconds !== undefined
  if (doStatefulPodsRestart) {
    return {
      text,
      tableCellText: t`pods on a failed node move after ${longestDelay}`,
      jsonValue: `restart after ${longestDelay}`,
    }
  }
  return {
    text: t`${text}; StatefulSets and pods with a volume wait ${describeOutageLength(statefulTenantPods, failedNodeCount)}`,
    tableCellText: t`pods on a failed node move after ${longestDelay}, unless they are stateful`,
    jsonValue: `some restart after ${longestDelay}`,
  }
}

function buildWaitingPodTexts(tenantPods: FailureEffect, failedNodeCount: number): EffectTexts {
  const duration = describeOutageLength(tenantPods, failedNodeCount)
  const text =
    failedNodeCount > 1
      ? t`Keep running. Those on the failed nodes wait ${duration}`
      : t`Keep running. Those on the failed node wait ${duration}`
  return { text, tableCellText: t`pods on a failed node are down ${duration}`, jsonValue: 'some wait' }
}
