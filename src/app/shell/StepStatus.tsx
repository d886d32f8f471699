import { getActiveFleet } from '../../core/index.ts'
import { pluralSuffix, t } from '../../i18n/index.ts'
import { Icon } from '../../ui/Icon.tsx'
import { VisuallyHidden } from '../../ui/Text.tsx'
import { useReadiness } from '../base/state/readiness.ts'
import { useRecentAnswers } from '../base/state/recent-answers.ts'
import {
  createDeepEqualSelector,
  useDeepEqualSelector,
  useDeferredSelector,
  useWizard,
} from '../base/state/store.ts'
import { useValuesToCorrect } from '../base/state/invalid-inputs.ts'
import { useExportChoices } from '../export/choices.ts'
import { programByTarget, listCausedSeverities, computeStepStatuses } from './step-status.ts'
import styles from './Steps.module.css'

const selectStepStatuses = createDeepEqualSelector(computeStepStatuses)

interface StepStatusProps {
  readonly id: string
  readonly isCurrent: boolean
}

/**
 * Shown after the title of a step in the step list: badges that count its errors, missing values and
 * warnings, and a summary of its settings.
 */
export default function StepStatus({ id, isCurrent }: StepStatusProps): React.JSX.Element {
  const status = useDeferredSelector(selectStepStatuses)
  const isUnlicensed = useReadiness().state === 'unlicensed'
  const invalidInputSteps = useValuesToCorrect().map(({ step }) => step)
  const { target } = useExportChoices()
  // The lists of the status have a step's ID once for each of its findings or missing values.
  const countForThisStep = (stepIds: readonly string[]): number =>
    stepIds.filter((step) => step === id).length
  // The current step also counts the findings that its latest answers have caused on other steps.
  const answers = useRecentAnswers()
  const causedSeverities = useDeepEqualSelector((state) =>
    isCurrent ? listCausedSeverities(answers, id, state) : [],
  )
  const errors =
    countForThisStep(status.errors) + causedSeverities.filter((severity) => severity === 'error').length
  const warnings =
    countForThisStep(status.warnings) + causedSeverities.filter((severity) => severity === 'warning').length
  const toFill = countForThisStep(status.toFill)
  const toCorrect = countForThisStep(invalidInputSteps)
  // Install is summarised by the number of virtual clusters (the fleet), or else by the program that applies
  // the files.
  const fleet = useWizard(({ config }) => getActiveFleet(config.cluster))
  const fleetSummary =
    fleet?.kind === 'several' ? t`${fleet.names.length} virtual clusters` : t`One for each pull request`
  const installSummary =
    fleet && (fleet.kind !== 'several' || fleet.names.length > 1) ? fleetSummary : programByTarget[target]
  const summary = (id === 'install' ? installSummary : undefined) ?? status.summaries[id]
  return (
    <>
      <Badge icon="error" count={errors} text={t`${errors} error${pluralSuffix(errors)}`} />
      <Badge
        icon="to-fill-in"
        count={toCorrect}
        text={toCorrect === 1 ? t`1 value to correct` : t`${toCorrect} values to correct`}
      />
      <Badge
        icon="to-fill-in"
        count={toFill}
        text={toFill === 1 ? t`1 value to fill in` : t`${toFill} values to fill in`}
      />
      <Badge icon="warning" count={warnings} text={t`${warnings} warning${pluralSuffix(warnings)}`} />
      <Badge
        icon="info"
        count={isUnlicensed ? countForThisStep(status.unlicensed) : 0}
        text={t`Needs a licence`}
      />
      {summary !== undefined && <small className={styles['summary']}>{summary}</small>}
    </>
  )
}

interface BadgeProps {
  readonly icon: 'error' | 'to-fill-in' | 'warning' | 'info'
  readonly count: number
  readonly text: string
}

const Badge = ({ icon, count, text }: BadgeProps): React.ReactNode =>
  count > 0 && (
    <span className={styles['badge']} data-tone={icon} title={text}>
      <Icon name={icon} size={12} />
      <span aria-hidden="true">{count}</span>
      <VisuallyHidden>{text}</VisuallyHidden>
    </span>
  )
