import { t } from '../../../i18n/index.ts'
import type { SecondsRange } from '../../chart/facts/failure-times.ts'
import type { Recovery } from './losses.ts'

// Puts into words how long an outage lasts after a simulated failure. An outage either ends by itself after a
// range of `seconds`, or lasts `until` something happens: `node`, `store` or `host` (that part is back),
// `hand` (the user takes a manual step) or `restore` (the user restores a backup).

/** The duration of one outage, worded for each place in which it is shown. */
export interface OutageDurationTexts {
  /** For example, `for 40 to 75 seconds`. */
  readonly inSentence: string
  /** For example, `for up to 75 s`. */
  readonly inTable: string
  /** For example, `up to 75 s`. */
  readonly inJson: string
}

/** One effect, worded for each place in which it is shown. */
export interface EffectTexts {
  /** A sentence, such as `About one call in three fails for 40 to 75 seconds`. */
  readonly text: string
  /** A short form that makes sense by itself, such as `some requests fail for up to 75 s`. */
  readonly tableCellText: string
  /**
   * The published value in the JSON of `whatif`, which programs may compare, such as `some fail, up to 75 s`.
   */
  readonly jsonValue: string
}

const secondsPerMinute = 60
const minSecondsShownAsMinutes = 90

export function buildOutageDurationTexts(
  recovery: Partial<Recovery>,
  failedNodeCount: number,
): OutageDurationTexts {
  return {
    inSentence: describeOutageLength(recovery, failedNodeCount),
    inTable: describeOutageInTable(recovery, failedNodeCount),
    inJson: describeOutageInJson(recovery),
  }
}

/**
 * Says how long an outage lasts, such as `for 40 to 75 seconds` or `until the node is back`.
 * `failedNodeCount` is 0 if no node is involved, for example if only a pod restarts.
 */
export function describeOutageLength(recovery: Partial<Recovery>, failedNodeCount: number): string {
  const { until: awaitedEvent, seconds: secondsRange } = recovery
  if (secondsRange) return t`for ${formatSecondsRange(secondsRange)}`
  if (awaitedEvent === 'node') return describeWaitForNode(failedNodeCount)
  if (awaitedEvent === 'hand') return describeWaitForManualStep(failedNodeCount)
  if (awaitedEvent === 'restore') return t`until you restore a backup`
  if (awaitedEvent === 'store') return t`until the store is back`
  // What remains is an outage of the API server of the host cluster.
  return t`until it is back`
}

function describeWaitForNode(failedNodeCount: number): string {
  if (failedNodeCount === 0) return t`until a node has capacity`
  return failedNodeCount > 1 ? t`until a node is back` : t`until the node is back`
}

function describeWaitForManualStep(failedNodeCount: number): string {
  if (failedNodeCount === 0) return t`until you act`
  return failedNodeCount > 1
    ? t`until you take a node out of service`
    : t`until you take the node out of service`
}

/** The text of a table cell is shorter, and must make sense without a sentence around it. */
function describeOutageInTable(recovery: Partial<Recovery>, failedNodeCount: number): string {
  if (recovery.seconds) return t`for up to ${formatLongestDuration(recovery.seconds)}`
  if (recovery.until === 'host') return t`until the host API server is back`
  return describeOutageLength(recovery, failedNodeCount)
}

function describeOutageInJson({ until: awaitedEvent, seconds: secondsRange }: Partial<Recovery>): string {
  if (secondsRange) return `up to ${formatLongestDuration(secondsRange)}`
  if (awaitedEvent === 'node') return 'until a node is back'
  if (awaitedEvent === 'hand') return 'until you act'
  if (awaitedEvent === 'restore') return 'until you restore'
  return 'until it is back'
}

/** Returns a text such as `40 to 75 seconds`, `up to about 2 minutes` or `about 6 minutes`. */
export function formatSecondsRange([minSeconds, maxSeconds]: SecondsRange): string {
  if (maxSeconds < minSecondsShownAsMinutes) {
    return minSeconds === 0 ? t`up to ${maxSeconds} seconds` : t`${minSeconds} to ${maxSeconds} seconds`
  }
  const maxMinutes = roundToMinutes(maxSeconds)
  const isMinimumBelowHalfAMinute = minSeconds < secondsPerMinute / 2
  if (isMinimumBelowHalfAMinute) return t`up to about ${maxMinutes} minutes`
  const minMinutes = roundToMinutes(minSeconds)
  return minMinutes === maxMinutes
    ? t`about ${maxMinutes} minutes`
    : t`${minMinutes} to ${maxMinutes} minutes`
}

/** Returns the upper end of a range, short enough for a table cell, such as `75 s` or `2 min`. */
export function formatLongestDuration([, maxSeconds]: SecondsRange): string {
  return maxSeconds < minSecondsShownAsMinutes ? t`${maxSeconds} s` : t`${roundToMinutes(maxSeconds)} min`
}

function roundToMinutes(seconds: number): number {
  return Math.max(1, Math.round(seconds / secondsPerMinute))
}
