import { electsLeader, estimateFailoverSecondsRange } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { countComponentReplicas } from '../../form/pod-components.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type {
  AnswerOption,
  QuestionEntry,
  FormState,
  FieldEntry,
  CollapsibleSection,
} from '../../form/step.ts'
import { formatRoundedDuration } from '../../form/format-values.ts'

// The section "Leader election" of the High availability step. It sets how fast another control-plane replica
// takes over after the leader fails.

const settingsPath = 'controlPlane.statefulSet.highAvailability'

// Saved drafts contain the IDs of the question and its answers, so they cannot be renamed.
const failoverQuestionId = 'take-over'
const chartDefaultAnswer = 'usual'
const fastAnswer = 'fast'

const timingKeys = ['leaseDuration', 'renewDeadline', 'retryPeriod'] as const

/** Timing of the leader election, in seconds. */
type LeaseTiming = Readonly<Record<(typeof timingKeys)[number], number>>

/** Reads the timing from the values. Missing or invalid numbers count as 0, as in the control plane. */
function readLeaseTiming(values: FormState['view']['effectiveValues']): LeaseTiming {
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
 * The fast timing was tested with managed host clusters. It causes more requests, and a brief outage of the
 * host API triggers a failover sooner.
 */
const fastTiming: LeaseTiming = { leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 }

const isSameTiming = (a: LeaseTiming, b: LeaseTiming): boolean => timingKeys.every((key) => a[key] === b[key])

function formatMaxFailoverTime({ leaseDuration, retryPeriod }: LeaseTiming): string {
  const [, maxSeconds] = estimateFailoverSecondsRange({ duration: leaseDuration, retry: retryPeriod })
  return formatRoundedDuration(maxSeconds)
}

const buildAnswer = (value: string, timing: LeaseTiming): AnswerOption => ({
  value,
  title: t`within ${formatMaxFailoverTime(timing)}`,
})

/** Offers the chart's default timing and the fast timing. With any other timing, no answer is selected. */
const failoverQuestion: QuestionEntry = {
  questionId: failoverQuestionId,
  paths: timingKeys.map((key) => `${settingsPath}.${key}`),
  title: 'Failover time',
  help: 'No new pods are created until there is a new leader.',
  answers: ({ catalog }) => [
    buildAnswer(chartDefaultAnswer, readLeaseTiming(catalog.defaults)),
    buildAnswer(fastAnswer, fastTiming),
  ],
  read: ({ view, catalog }) => {
    const timing = readLeaseTiming(view.effectiveValues)
    if (isSameTiming(timing, readLeaseTiming(catalog.defaults))) return chartDefaultAnswer
    return isSameTiming(timing, fastTiming) ? fastAnswer : null
  },
  applyAnswer: (_, answer) =>
    timingKeys.map((key) => {
      // Unsetting a key restores the chart default.
      const seconds = answer === fastAnswer ? fastTiming[key] : undefined
      return buildSetOrUnsetEdit(`${settingsPath}.${key}`, seconds)
    }),
}

const defineSecondsField = (key: string, title: string, help: string): FieldEntry => ({
  path: `${settingsPath}.${key}`,
  title,
  help,
  unit: 'seconds',
  format: 'positive',
})

export const leaderElectionSection: CollapsibleSection = {
  title: 'Leader election',
  summarise: (_, { effectiveValues }, { chartVersion }) => {
    const replicas = countComponentReplicas(effectiveValues, 'controlPlane')
    if (replicas > 1) return t`failover within ${formatMaxFailoverTime(readLeaseTiming(effectiveValues))}`
    return electsLeader(1, chartVersion) ? t`also used with one replica` : t`not used with one replica`
  },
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
