import { getFleetIfSupported } from '../../core/index.ts'
import { pluralSuffix, t } from '../../i18n/index.ts'
import { Icon } from '../../ui/Icon.tsx'
import { VisuallyHidden } from '../../ui/Text.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useRecentAnswerLog } from '../base/state/recent-answers.ts'
import { createSharedSelector, useDeferredSelector, useWizard } from '../base/state/store.ts'
import { useReportedInvalidInputs } from '../base/state/invalid-inputs.ts'
import { useExportOptions } from '../base/export/export-options.ts'
import {
  installProgramByExportFormat,
  haveAnswersCausedFindings,
  computeStepStatuses,
} from './step-status.ts'
import styles from './Steps.module.css'

// What the step list shows after the title of a step: badges that count its errors, warnings and open values,
// and a summary of its settings.

const selectStepStatuses = createSharedSelector(computeStepStatuses)

interface StepStatusProps {
  readonly stepId: string
  readonly isCurrent: boolean
}

export default function StepStatus({ stepId, isCurrent }: StepStatusProps): React.JSX.Element {
  const allStatuses = useDeferredSelector(selectStepStatuses)
  const isUnlicensed = useReadiness().state === 'unlicensed'
  const invalidInputs = useReportedInvalidInputs()
  const installSummary = useInstallSummary()
  const recentAnswers = useRecentAnswerLog()
  const hasCausedFindings = useWizard(
    (state) => isCurrent && haveAnswersCausedFindings(recentAnswers, stepId, state),
  )

  // Each `stepIdPer…` list has one entry for each problem: the ID of the step that shows the problem.
  const countInStep = (stepIds: readonly string[]): number => stepIds.filter((id) => id === stepId).length
  const errorCount = countInStep(allStatuses.stepIdPerError)
  const warningCount = countInStep(allStatuses.stepIdPerWarning)
  const missingCount = countInStep(allStatuses.stepIdPerMissingValue)
  const invalidCount = countInStep(invalidInputs.map((invalidInput) => invalidInput.stepId))
  const licenceCount = isUnlicensed ? countInStep(allStatuses.stepIdPerLicenceFinding) : 0
  const hasBadge = errorCount + warningCount + missingCount + invalidCount + licenceCount > 0
  const isInvolved = hasCausedFindings || allStatuses.involvedStepIds.includes(stepId)
  const hasInstallSummary = stepId === 'install' && installSummary !== undefined
  const summary = hasInstallSummary ? installSummary : allStatuses.summaries[stepId]
  return (
    <>
      <Badge icon="error" count={errorCount} text={t`${errorCount} error${pluralSuffix(errorCount)}`} />
      <Badge
        icon="to-fill-in"
        count={invalidCount}
        text={invalidCount === 1 ? t`1 value to correct` : t`${invalidCount} values to correct`}
      />
      <Badge
        icon="to-fill-in"
        count={missingCount}
        text={missingCount === 1 ? t`1 value to fill in` : t`${missingCount} values to fill in`}
      />
      <Badge
        icon="warning"
        count={warningCount}
        text={t`${warningCount} warning${pluralSuffix(warningCount)}`}
      />
      <Badge icon="info" count={licenceCount} text={t`Needs vCluster Platform`} />
      {isInvolved && !hasBadge && <Dot />}
      {summary !== undefined && <small className={styles['summary']}>{summary}</small>}
    </>
  )
}

/**
 * Returns a special summary for the Install step, or undefined if the usual one applies. It describes the
 * fleet (several virtual clusters with one values file) if there is one, or else names the program that
 * installs, such as kubectl.
 */
function useInstallSummary(): string | undefined {
  const { target: exportFormat } = useExportOptions()
  const fleet = useWizard(({ config }) => getFleetIfSupported(config.cluster))
  const installProgram = installProgramByExportFormat[exportFormat]
  if (!fleet) return installProgram
  const isPullRequestFleet = fleet.kind !== 'several'
  if (isPullRequestFleet) return t`One for each pull request`
  const clusterCount = fleet.names.length
  return clusterCount > 1 ? t`${clusterCount} virtual clusters` : installProgram
}

/** Marks a step that has a part in a finding which another step counts. */
function Dot(): React.JSX.Element {
  const text = t`Involved in a finding on another step`
  return (
    <span className={styles['dot']} title={text}>
      <VisuallyHidden>{text}</VisuallyHidden>
    </span>
  )
}

interface BadgeProps {
  readonly icon: 'error' | 'to-fill-in' | 'warning' | 'info'
  readonly count: number
  /** The tooltip, which screen readers also announce. */
  readonly text: string
}

function Badge({ icon, count, text }: BadgeProps): React.JSX.Element | null {
  if (count === 0) return null
  return (
    <span className={styles['badge']} data-tone={icon} title={text}>
      <Icon name={icon} size={12} />
      <span aria-hidden="true">{count}</span>
      <VisuallyHidden>{text}</VisuallyHidden>
    </span>
  )
}
