import { estimateLeaderFailoverSeconds } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { countComponentReplicas } from '../../form/components.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type {
  AnswerOption,
  QuestionEntry,
  FormState,
  FieldEntry,
  CollapsibleSection,
} from '../../form/step.ts'
import { formatRoundedDuration } from '../../form/words.ts'

// The section "Leader election" of the High availability step. It sets how fast another control-plane replica
// takes over after the leader fails.

const settingsPath = 'controlPlane.statefulSet.highAvailability'

const timingKeys = ['leaseDuration', 'renewDeadline', 'retryPeriod'] as const

/** Timing of the leader election, in seconds. */
type LeaseTimes = Readonly<Record<(typeof timingKeys)[number], number>>

/** Reads the timing from the values. Missing or invalid numbers count as 0, as in the control plane. */
function readLeaseTimes(values: FormState['view']['effective']): LeaseTimes {
  const readSeconds = (key: string): number => {
    const value = getDottedValue(values, `${settingsPath}.${key}`)
    return typeof value === 'number' ? value : 0
  }
  return {
    leaseDuration: readSeconds('leaseDuration'),
    renewDeadline: readSeconds('renewDeadline'),
    retryPeriod: readSeconds('retryPeriod'),
  }
}

/**
 * Short timings, tested with managed host clusters. They cause more requests, and a brief outage of the host
 * API triggers a failover sooner.
 */
const fastTimes: LeaseTimes = { leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 }

const areTimesEqual = (a: LeaseTimes, b: LeaseTimes): boolean => timingKeys.every((key) => a[key] === b[key])

function formatMaxFailoverTime({ leaseDuration, retryPeriod }: LeaseTimes): string {
  const [, maxSeconds] = estimateLeaderFailoverSeconds({ duration: leaseDuration, retry: retryPeriod })
  return formatRoundedDuration(maxSeconds)
}

const buildAnswer = (value: string, times: LeaseTimes): AnswerOption => ({
  value,
  title: t`within ${formatMaxFailoverTime(times)}`,
})

/** Offers the chart's default timing and the short one. */
const failoverQuestion: QuestionEntry = {
  questionId: 'take-over',
  paths: timingKeys.map((key) => `${settingsPath}.${key}`),
  title: 'Failover time',
  help: 'No new pods are created until there is a new leader.',
  answers: ({ catalog }) => [
    buildAnswer('usual', readLeaseTimes(catalog.defaults)),
    buildAnswer('fast', fastTimes),
  ],
  read: ({ view, catalog }) => {
    const times = readLeaseTimes(view.effective)
    if (areTimesEqual(times, readLeaseTimes(catalog.defaults))) return 'usual'
    return areTimesEqual(times, fastTimes) ? 'fast' : null
  },
  applyAnswer: (_, value) =>
    timingKeys.map((key) =>
      buildSetOrUnsetEdit(`${settingsPath}.${key}`, value === 'fast' ? fastTimes[key] : undefined),
    ),
}

const defineSecondsField = (key: string, title: string, help: string): FieldEntry => ({
  path: `${settingsPath}.${key}`,
  title,
  help,
  unit: 'seconds',
  format: 'positive',
})

export const leaderElectionFold: CollapsibleSection = {
  title: 'Leader election',
  summarise: (_, { effective }) =>
    countComponentReplicas(effective, 'controlPlane') > 1
      ? t`failover within ${formatMaxFailoverTime(readLeaseTimes(effective))}`
      : t`not used with one replica`,
  entries: [
    failoverQuestion,
    defineSecondsField('leaseDuration', 'Lease duration', 'How long the lease is valid without renewal.'),
    defineSecondsField(
      'renewDeadline',
      'Renew deadline',
      'How long the leader tries to renew before stepping down.',
    ),
    defineSecondsField('retryPeriod', 'Retry period', 'The time between attempts.'),
  ],
}
