import { t } from '../../../../i18n/index.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import { estimateLeaderFailoverSeconds } from '../../../chart/facts/failure-times.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample, RawFinding, Rule } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// Several control-plane replicas elect a leader through a Lease. These rules check the three timings of that
// election: the lease duration, the renew deadline and the retry period. Each rule skips the cases that
// another one reports, such as a timing below 1 second.

const {
  leaseDuration: leaseDurationPath,
  renewDeadline: renewDeadlinePath,
  retryPeriod: retryPeriodPath,
} = paths
const timingPaths: readonly Path[] = [leaseDurationPath, renewDeadlinePath, retryPeriodPath]
const docs = [
  'kubernetes/client-go tools/leaderelection/leaderelection.go',
  'loft-sh/vcluster pkg/leaderelection@v0.36.1',
]

/** Returns the three timings in seconds. Like the control plane, it reads null as 0. */
function readTimings(values: JsonObject): { lease: number; renew: number; retry: number } {
  const [lease = 0, renew = 0, retry = 0] = timingPaths.map((path) => read.number(values, path) ?? 0)
  return { lease, renew, retry }
}

const buildTimingsFix = (lease: number, renew: number, retry: number) =>
  fix.safe(
    t`Use ${lease} / ${renew} / ${retry} seconds`,
    editValue.set(leaseDurationPath, lease),
    editValue.set(renewDeadlinePath, renew),
    editValue.set(retryPeriodPath, retry),
  )

function timingsExample(timings: JsonObject, replicas = 3): RuleExample {
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } }
  return ruleExample.storeAndStatefulSet({ etcd: { deploy } }, { highAvailability: { replicas, ...timings } })
}
const buildTimings = (lease: number, renew: number, retry: number): JsonObject => ({
  leaseDuration: lease,
  renewDeadline: renew,
  retryPeriod: retry,
})

/** The chart defaults, in the order of `timingPaths`. */
const defaultSeconds = [60, 40, 15] as const
const maxShownValueLength = 40

export const leaderElectionRules: readonly Rule[] = [
  {
    id: 'ha-lease-order',
    severity: 'error',
    title: 'Leader lease is too short',
    why: 'The leader must be able to renew its lease before it expires. Otherwise every replica exits at startup.',
    docs,
    check({ values, topology }) {
      const { lease, renew } = readTimings(values)
      if (topology.controlPlaneReplicas <= 1 || lease > renew || lease < 1 || renew < 1) return []
      const longerLease = Math.ceil(renew * 1.5)
      return [
        {
          paths: [leaseDurationPath, renewDeadlinePath],
          message: t`leaseDuration (${lease} s) must be longer than renewDeadline (${renew} s).`,
          fix: fix.safe(
            t`Use a lease of ${longerLease} seconds`,
            editValue.set(leaseDurationPath, longerLease),
          ),
        },
      ]
    },
    examples: {
      bad: [
        timingsExample(buildTimings(40, 40, 15)),
        timingsExample({ leaseDuration: 30 }),
        timingsExample(buildTimings(1, 1, 1), 2),
      ],
      good: [
        timingsExample(buildTimings(15, 10, 2)),
        timingsExample({}),
        timingsExample(buildTimings(40, 40, 15), 1),
        timingsExample(buildTimings(41, 40, 15)),
      ],
    },
  },
  {
    id: 'ha-lease-positive',
    severity: 'error',
    title: 'Leader election time below 1 second',
    why: 'All three times must be at least 1 second, or every replica exits at startup. A time set to null counts as 0.',
    docs,
    check({ values, topology }) {
      if (topology.controlPlaneReplicas <= 1) return []
      const invalidPaths = timingPaths.filter((path) => {
        const value = getAtPath(values, path) ?? 0
        return typeof value === 'number' && value < 1
      })
      if (invalidPaths.length === 0) return []
      const names = invalidPaths.map((path) => path.at(-1)).join(', ')
      return [
        {
          paths: invalidPaths,
          message: t`${names} must be at least 1 second.`,
          fix: buildTimingsFix(...defaultSeconds),
        },
      ]
    },
    examples: {
      bad: [
        timingsExample({ retryPeriod: 0 }),
        timingsExample({ leaseDuration: null }),
        timingsExample({ retryPeriod: 0 }, 2),
      ],
      good: [timingsExample({}), timingsExample({ retryPeriod: 1 }), timingsExample({ retryPeriod: 0 }, 1)],
    },
  },
  {
    id: 'ha-lease-slow',
    severity: 'info',
    title: 'Leader failover takes minutes',
    why: 'The other replicas wait until the lease of the failed leader expires. Until then, nothing is synced.',
    docs,
    check({ values, topology }) {
      const { lease, retry } = readTimings(values)
      if (topology.controlPlaneReplicas <= 1 || lease <= 120) return []
      const [, longestFailoverSeconds] = estimateLeaderFailoverSeconds({ duration: lease, retry })
      const message = t`If the leader fails, another replica may take over only after ${longestFailoverSeconds} seconds.`
      return [{ paths: [leaseDurationPath], message, fix: buildTimingsFix(15, 10, 2) }]
    },
    examples: {
      bad: [timingsExample({ leaseDuration: 300 }), timingsExample({ leaseDuration: 121 }, 2)],
      good: [
        timingsExample({}),
        timingsExample({ leaseDuration: 120 }),
        timingsExample({ leaseDuration: 121 }, 1),
      ],
    },
  },
  {
    id: 'ha-lease-tight',
    severity: 'warning',
    title: 'A slow host API server can restart the controllers',
    why: 'A leader that cannot renew its lease in time exits. With so little room, one slow answer is enough.',
    docs,
    check({ values, topology }) {
      const { lease, renew, retry } = readTimings(values)
      // This is renew - 1.2 * retry, computed without rounding errors.
      const slackSeconds = (10 * renew - 12 * retry) / 10
      const areTimingsValid = renew >= 1 && retry >= 1 && slackSeconds > 0 && lease > renew
      if (topology.controlPlaneReplicas <= 1 || !areTimingsValid) return []
      if (lease >= 10 && slackSeconds >= 2) return []
      const isShort = lease < 10
      const message = isShort
        ? t`A lease of ${lease} seconds can expire during a brief slowdown of the host API server.`
        : t`renewDeadline (${renew} s) leaves only ${slackSeconds} s beyond 1.2 times retryPeriod (${retry} s).`
      const causePaths = [
        ...(isShort ? [leaseDurationPath] : []),
        ...(slackSeconds < 2 ? [renewDeadlinePath, retryPeriodPath] : []),
      ]
      return [{ paths: causePaths, message, fix: buildTimingsFix(...defaultSeconds) }]
    },
    examples: {
      bad: [
        timingsExample(buildTimings(60, 19, 15)),
        timingsExample(buildTimings(8, 6, 2)),
        timingsExample(buildTimings(9, 8, 5), 2),
        timingsExample(buildTimings(10, 3, 1)),
      ],
      good: [
        timingsExample(buildTimings(15, 10, 2)),
        timingsExample({}),
        timingsExample(buildTimings(10, 8, 5)),
        timingsExample(buildTimings(9, 8, 5), 1),
        timingsExample(buildTimings(60, 18, 15)),
        timingsExample(buildTimings(8, 8, 2)),
      ],
    },
  },
  {
    id: 'ha-lease-type',
    severity: 'error',
    title: 'Invalid leader election time',
    why: 'Leader election times are whole numbers of seconds, without a unit.',
    docs: ['loft-sh/vcluster chart/values.schema.json@v0.36.1'],
    check: ({ values }) => timingPaths.flatMap((path) => checkTimingType(values, path)),
    examples: {
      bad: [
        timingsExample({ leaseDuration: '60s' }),
        timingsExample({ retryPeriod: '15' }),
        timingsExample({ leaseDuration: '1m' }),
      ],
      good: [timingsExample({})],
    },
  },
  {
    id: 'ha-lease-unused',
    severity: 'info',
    title: 'Leader election timings have no effect',
    why: 'A single replica does not elect a leader.',
    docs: ['loft-sh/vcluster cmd/vcluster/cmd/start.go@v0.36.1'],
    check({ values, topology }) {
      const { lease, renew, retry } = readTimings(values)
      if (topology.controlPlaneReplicas !== 1 || (lease === 60 && renew === 40 && retry === 15)) return []
      const changedPaths = timingPaths.filter(
        (path, index) => read.number(values, path) !== defaultSeconds[index],
      )
      const message = t`A single replica does not elect a leader, so these times have no effect.`
      return [
        {
          paths: changedPaths,
          message,
          fix: fix.safe(t`Remove the times`, ...timingPaths.map(editValue.unset)),
        },
      ]
    },
    examples: {
      bad: [timingsExample({ leaseDuration: 90 }, 1)],
      good: [timingsExample({ leaseDuration: 90 }), {}],
    },
  },
  {
    id: 'ha-renew-retry',
    severity: 'error',
    title: 'Renew deadline is too short',
    why: 'At least one retry must fit before the deadline, and it may come after up to 1.2 times retryPeriod. Otherwise every replica exits at startup.',
    docs,
    check({ values, topology }) {
      const { lease, renew, retry } = readTimings(values)
      // This is renew > 1.2 * retry, computed without rounding errors.
      const leavesTimeForRetry = 5 * renew > 6 * retry
      if (topology.controlPlaneReplicas <= 1 || renew < 1 || retry < 1 || leavesTimeForRetry) return []
      const deadline = 2 * retry
      const edits = [editValue.set(renewDeadlinePath, deadline)]
      if (lease <= deadline) edits.push(editValue.set(leaseDurationPath, Math.ceil(deadline * 1.5)))
      return [
        {
          paths: [renewDeadlinePath, retryPeriodPath],
          message: t`renewDeadline (${renew} s) must be longer than 1.2 times retryPeriod (${retry} s).`,
          fix: fix.safe(t`Use a renew deadline of ${deadline} seconds`, ...edits),
        },
      ]
    },
    examples: {
      bad: [
        timingsExample(buildTimings(60, 18, 15)),
        timingsExample({ retryPeriod: 40 }),
        timingsExample(buildTimings(2, 1, 1), 2),
      ],
      good: [
        timingsExample(buildTimings(60, 19, 15)),
        timingsExample({}),
        timingsExample(buildTimings(60, 18, 15), 1),
      ],
    },
  },
]

function checkTimingType(values: JsonObject, path: Path): readonly RawFinding[] {
  const value = getAtPath(values, path)
  if (value === undefined || value === null || Number.isInteger(value)) return []
  const name = path.at(-1) ?? ''
  const message = t`${name} takes a whole number of seconds, not ${JSON.stringify(value).slice(0, maxShownValueLength)}.`
  // The texts "60" and "60s" can be converted to a number.
  const seconds = typeof value === 'string' ? /^(\d{1,5})\s*s?$/.exec(value)?.[1] : undefined
  if (seconds === undefined)
    return [{ paths: [path], message, fix: fix.safe(t`Use the default`, editValue.unset(path)) }]
  return [{ paths: [path], message, fix: fix.safe(t`Use ${seconds}`, editValue.set(path, Number(seconds))) }]
}
