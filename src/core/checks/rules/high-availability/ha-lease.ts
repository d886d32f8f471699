import { t } from '../../../../i18n/index.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import { takesLease } from '../../../cluster/topology/leader-election.ts'
import { electsLeader, estimateFailoverSecondsRange } from '../../../chart/facts/failure-times.ts'
import type { JsonObject, Path } from '../../../text/json.ts'
import { read, getAtPath } from '../../../text/values/tree.ts'
import { ruleExample } from '../../engine/example.ts'
import type { Fix, RuleExample, RawFinding, Rule, RuleContext } from '../../engine/rule.ts'
import { editValue, fix } from '../../engine/fixes.ts'

// The control-plane replicas elect a leader through a Lease. These rules check the three timings of that
// election: the lease duration, the renew deadline and the retry period. Each rule skips the cases that
// another one reports, such as a timing below 1 second.

/** The timings of the leader election, in seconds. */
interface Timings {
  readonly leaseDuration: number
  readonly renewDeadline: number
  readonly retryPeriod: number
}

const timingNames = ['leaseDuration', 'renewDeadline', 'retryPeriod'] as const
const timingPaths: readonly Path[] = timingNames.map((name) => valuePaths[name])

const chartDefaultTimings: Timings = { leaseDuration: 60, renewDeadline: 40, retryPeriod: 15 }
const fastFailoverTimings: Timings = { leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 }
/** Fixes keep the ratio between lease duration and renew deadline that the chart defaults have. */
const leaseToDeadlineRatio = 1.5
const minAdvisedLeaseSeconds = 10
const maxAdvisedLeaseSeconds = 120
/** The slack is the time between the latest possible retry and the renew deadline. */
const minAdvisedSlackSeconds = 2

/** Matches seconds that are written as a string: `60` or `60s`. */
const secondsPattern = /^(?<seconds>\d{1,5})\s*s?$/
const maxShownValueLength = 40
const leaderElectionSources = [
  'kubernetes/client-go tools/leaderelection/leaderelection.go',
  'loft-sh/vcluster pkg/leaderelection@v0.36.1',
]

export const leaderElectionRules: readonly Rule[] = [
  {
    id: 'ha-lease-order',
    severity: 'error',
    stops: 'api',
    title: 'Leader lease is too short',
    why: 'The leader must be able to renew its lease before it expires. Otherwise every replica exits at startup.',
    docs: leaderElectionSources,
    check: onlyWithElection(checkLeaseOutlastsDeadline),
    examples: {
      bad: [
        buildElectionExample({ leaseDuration: 40, renewDeadline: 40, retryPeriod: 15 }),
        buildElectionExample({ leaseDuration: 30 }),
        buildElectionExample({ replicas: 2, leaseDuration: 1, renewDeadline: 1, retryPeriod: 1 }),
        { chart: '0.37', version: '0.37.7', ...buildElectionExample({ replicas: 1, leaseDuration: 30 }) },
      ],
      good: [
        buildElectionExample({ leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 }),
        buildElectionExample({}),
        {
          chart: '0.37',
          version: '0.37.6',
          ...buildElectionExample({ replicas: 1, leaseDuration: 40, renewDeadline: 40, retryPeriod: 15 }),
        },
        buildElectionExample({ leaseDuration: 41, renewDeadline: 40, retryPeriod: 15 }),
      ],
    },
  },
  {
    id: 'ha-lease-positive',
    severity: 'error',
    stops: 'api',
    title: 'Leader election time below 1 second',
    why: 'All three times must be at least 1 second, or every replica exits at startup. A time set to null counts as 0.',
    docs: leaderElectionSources,
    check: onlyWithElection(({ values }) => {
      const invalidPaths = timingPaths.filter((path) => {
        // Null counts as 0. A string such as `60s` is left to the rule `ha-lease-type`.
        const value = getAtPath(values, path) ?? 0
        return typeof value === 'number' && value < 1
      })
      if (invalidPaths.length === 0) return []
      const names = invalidPaths.map((path) => path.at(-1)).join(', ')
      const message = t`${names} must be at least 1 second.`
      return [{ paths: invalidPaths, message, fix: buildTimingsFix(chartDefaultTimings) }]
    }),
    examples: {
      bad: [
        buildElectionExample({ retryPeriod: 0 }),
        buildElectionExample({ leaseDuration: null }),
        buildElectionExample({ replicas: 2, retryPeriod: 0 }),
      ],
      good: [
        buildElectionExample({}),
        buildElectionExample({ retryPeriod: 1 }),
        { chart: '0.36', ...buildElectionExample({ replicas: 1, retryPeriod: 0 }) },
      ],
    },
  },
  {
    id: 'ha-lease-slow',
    severity: 'info',
    title: 'Leader failover takes minutes',
    why: 'The other replicas wait until the lease of the failed leader expires. Until then, nothing is synced.',
    docs: leaderElectionSources,
    check({ values, topology }) {
      const { leaseDuration, retryPeriod } = readTimings(values)
      if (topology.controlPlaneReplicas <= 1 || leaseDuration <= maxAdvisedLeaseSeconds) return []
      const [, longestFailoverSeconds] = estimateFailoverSecondsRange({
        duration: leaseDuration,
        retry: retryPeriod,
      })
      const message = t`If the leader fails, another replica may take over only after ${longestFailoverSeconds} seconds.`
      return [{ paths: [valuePaths.leaseDuration], message, fix: buildTimingsFix(fastFailoverTimings) }]
    },
    examples: {
      bad: [
        buildElectionExample({ leaseDuration: 300 }),
        buildElectionExample({ replicas: 2, leaseDuration: 121 }),
      ],
      good: [
        buildElectionExample({}),
        buildElectionExample({ leaseDuration: 120 }),
        buildElectionExample({ replicas: 1, leaseDuration: 121 }),
      ],
    },
  },
  {
    id: 'ha-lease-tight',
    severity: 'warning',
    title: 'A slow host API server can restart the controllers',
    why: 'A leader that cannot renew its lease in time exits. With so little room, one slow answer is enough.',
    docs: leaderElectionSources,
    check: onlyWithElection(checkTightTimings),
    examples: {
      bad: [
        buildElectionExample({ leaseDuration: 60, renewDeadline: 19, retryPeriod: 15 }),
        buildElectionExample({ leaseDuration: 8, renewDeadline: 6, retryPeriod: 2 }),
        buildElectionExample({ replicas: 2, leaseDuration: 9, renewDeadline: 8, retryPeriod: 5 }),
        buildElectionExample({ leaseDuration: 10, renewDeadline: 3, retryPeriod: 1 }),
      ],
      good: [
        buildElectionExample({ leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 }),
        buildElectionExample({}),
        buildElectionExample({ leaseDuration: 10, renewDeadline: 8, retryPeriod: 5 }),
        {
          chart: '0.36',
          ...buildElectionExample({ replicas: 1, leaseDuration: 9, renewDeadline: 8, retryPeriod: 5 }),
        },
        buildElectionExample({ leaseDuration: 60, renewDeadline: 18, retryPeriod: 15 }),
        buildElectionExample({ leaseDuration: 8, renewDeadline: 8, retryPeriod: 2 }),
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
        buildElectionExample({ leaseDuration: '60s' }),
        buildElectionExample({ retryPeriod: '15' }),
        buildElectionExample({ leaseDuration: '1m' }),
      ],
      good: [buildElectionExample({})],
    },
  },
  {
    id: 'ha-lease-unused',
    severity: 'info',
    versions: { to: '0.37' },
    title: 'Leader election timings have no effect',
    why: 'Before 0.37.7, a single replica does not elect a leader.',
    docs: ['loft-sh/vcluster cmd/vcluster/cmd/start.go@v0.36.1'],
    check({ values, topology, catalog }) {
      if (topology.controlPlaneReplicas !== 1 || electsLeader(1, catalog.chartVersion)) return []
      const timings = readTimings(values)
      const changedNames = timingNames.filter((name) => timings[name] !== chartDefaultTimings[name])
      if (changedNames.length === 0) return []
      return [
        {
          paths: changedNames.map((name) => valuePaths[name]),
          message: t`A single replica does not elect a leader, so these times have no effect.`,
          fix: fix.safe(t`Remove the times`, ...timingPaths.map(editValue.unset)),
        },
      ]
    },
    examples: {
      bad: [
        { chart: '0.36', ...buildElectionExample({ replicas: 1, leaseDuration: 90 }) },
        { chart: '0.37', version: '0.37.6', ...buildElectionExample({ replicas: 1, leaseDuration: 90 }) },
      ],
      good: [
        buildElectionExample({ leaseDuration: 90 }),
        {},
        { chart: '0.37', version: '0.37.7', ...buildElectionExample({ replicas: 1, leaseDuration: 90 }) },
      ],
    },
  },
  {
    id: 'ha-renew-retry',
    severity: 'error',
    stops: 'api',
    title: 'Renew deadline is too short',
    why: 'At least one retry must fit before the deadline, and it may come after up to 1.2 times retryPeriod. Otherwise every replica exits at startup.',
    docs: leaderElectionSources,
    check: onlyWithElection(checkRetryFitsDeadline),
    examples: {
      bad: [
        buildElectionExample({ leaseDuration: 60, renewDeadline: 18, retryPeriod: 15 }),
        buildElectionExample({ retryPeriod: 40 }),
        buildElectionExample({ replicas: 2, leaseDuration: 2, renewDeadline: 1, retryPeriod: 1 }),
      ],
      good: [
        buildElectionExample({ leaseDuration: 60, renewDeadline: 19, retryPeriod: 15 }),
        buildElectionExample({}),
        {
          chart: '0.36',
          ...buildElectionExample({ replicas: 1, leaseDuration: 60, renewDeadline: 18, retryPeriod: 15 }),
        },
      ],
    },
  },
]

function onlyWithElection(check: Rule['check']): Rule['check'] {
  return (context) => {
    const { topology, catalog, renderedChart } = context
    const manifests = renderedChart?.manifests ?? []
    return takesLease(topology.controlPlaneReplicas, catalog.chartVersion, manifests) ? check(context) : []
  }
}

function checkLeaseOutlastsDeadline({ values }: RuleContext): readonly RawFinding[] {
  const { leaseDuration, renewDeadline } = readTimings(values)
  const isBelowOneSecond = leaseDuration < 1 || renewDeadline < 1
  if (isBelowOneSecond || leaseDuration > renewDeadline) return []
  const longerLease = suggestLeaseDuration(renewDeadline)
  return [
    {
      paths: [valuePaths.leaseDuration, valuePaths.renewDeadline],
      message: t`leaseDuration (${leaseDuration} s) must be longer than renewDeadline (${renewDeadline} s).`,
      fix: fix.safe(
        t`Use a lease of ${longerLease} seconds`,
        editValue.set(valuePaths.leaseDuration, longerLease),
      ),
    },
  ]
}

/**
 * Reports timings that are valid, but so tight that one slow answer of the host API server costs the lease.
 */
function checkTightTimings({ values }: RuleContext): readonly RawFinding[] {
  const timings = readTimings(values)
  const { leaseDuration, renewDeadline, retryPeriod } = timings
  const slackSeconds = computeRetrySlackSeconds(timings)
  const areTimingsValid =
    renewDeadline >= 1 && retryPeriod >= 1 && slackSeconds > 0 && leaseDuration > renewDeadline
  if (!areTimingsValid) return []

  const isLeaseShort = leaseDuration < minAdvisedLeaseSeconds
  const causePaths: Path[] = []
  if (isLeaseShort) causePaths.push(valuePaths.leaseDuration)
  if (slackSeconds < minAdvisedSlackSeconds) causePaths.push(valuePaths.renewDeadline, valuePaths.retryPeriod)
  if (causePaths.length === 0) return []

  const message = isLeaseShort
    ? t`A lease of ${leaseDuration} seconds can expire during a brief slowdown of the host API server.`
    : t`renewDeadline (${renewDeadline} s) leaves only ${slackSeconds} s beyond 1.2 times retryPeriod (${retryPeriod} s).`
  return [{ paths: causePaths, message, fix: buildTimingsFix(chartDefaultTimings) }]
}

function checkRetryFitsDeadline({ values }: RuleContext): readonly RawFinding[] {
  const timings = readTimings(values)
  const { leaseDuration, renewDeadline, retryPeriod } = timings
  const isBelowOneSecond = renewDeadline < 1 || retryPeriod < 1
  if (isBelowOneSecond || computeRetrySlackSeconds(timings) > 0) return []

  const longerDeadline = 2 * retryPeriod
  const edits = [editValue.set(valuePaths.renewDeadline, longerDeadline)]
  if (leaseDuration <= longerDeadline) {
    edits.push(editValue.set(valuePaths.leaseDuration, suggestLeaseDuration(longerDeadline)))
  }
  return [
    {
      paths: [valuePaths.renewDeadline, valuePaths.retryPeriod],
      message: t`renewDeadline (${renewDeadline} s) must be longer than 1.2 times retryPeriod (${retryPeriod} s).`,
      fix: fix.safe(t`Use a renew deadline of ${longerDeadline} seconds`, ...edits),
    },
  ]
}

function checkTimingType(values: JsonObject, path: Path): readonly RawFinding[] {
  const value = getAtPath(values, path)
  if (value === undefined || value === null || Number.isInteger(value)) return []
  const timingName = path.at(-1) ?? ''
  const message = t`${timingName} takes a whole number of seconds, not ${JSON.stringify(value).slice(0, maxShownValueLength)}.`
  const seconds = typeof value === 'string' ? secondsPattern.exec(value)?.groups?.['seconds'] : undefined
  if (seconds === undefined) {
    return [{ paths: [path], message, fix: fix.safe(t`Use the default`, editValue.unset(path)) }]
  }
  return [{ paths: [path], message, fix: fix.safe(t`Use ${seconds}`, editValue.set(path, Number(seconds))) }]
}

/** Reads the timings. Like the control plane, it reads null as 0. */
function readTimings(values: JsonObject): Timings {
  return {
    leaseDuration: read.number(values, valuePaths.leaseDuration) ?? 0,
    renewDeadline: read.number(values, valuePaths.renewDeadline) ?? 0,
    retryPeriod: read.number(values, valuePaths.retryPeriod) ?? 0,
  }
}

/**
 * Computes the time that is left before the renew deadline after the latest possible retry, which comes after
 * 1.2 times the retry period. Calculating in tenths of a second avoids rounding errors.
 */
function computeRetrySlackSeconds({ renewDeadline, retryPeriod }: Timings): number {
  return (10 * renewDeadline - 12 * retryPeriod) / 10
}

function suggestLeaseDuration(renewDeadline: number): number {
  return Math.ceil(renewDeadline * leaseToDeadlineRatio)
}

function buildTimingsFix({ leaseDuration, renewDeadline, retryPeriod }: Timings): Fix {
  return fix.safe(
    t`Use ${leaseDuration} / ${renewDeadline} / ${retryPeriod} seconds`,
    editValue.set(valuePaths.leaseDuration, leaseDuration),
    editValue.set(valuePaths.renewDeadline, renewDeadline),
    editValue.set(valuePaths.retryPeriod, retryPeriod),
  )
}

/**
 * Builds an example with deployed etcd and, unless the settings say otherwise, three control-plane replicas.
 */
function buildElectionExample(settings: JsonObject): RuleExample {
  const deploy = { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } }
  const backingStore = { etcd: { deploy } }
  const controlPlaneStatefulSet = { highAvailability: { replicas: 3, ...settings } }
  return ruleExample.storeAndStatefulSet(backingStore, controlPlaneStatefulSet)
}
