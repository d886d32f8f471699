import { t, translate } from '../../../i18n/index.ts'
import { Group } from '../../../ui/Group.tsx'
import { wizardStepOutlines } from '../../../wizard/steps/index.ts'
import { applySuggestion, discardInput } from '../form/form.ts'
import { goToInvalidInput } from '../routing/open-field.ts'
import { readCurrentRoute } from '../routing/route.ts'
import { useReportedInvalidInputs, type InvalidInputReport } from '../state/invalid-inputs.ts'
import { FindingMessage } from './FindingCard.tsx'
import { runKeepingFocus } from './keep-focus.ts'
import styles from './ValuesToCorrect.module.css'

// Invalid text in a form field is not written to the values file. These components remind the user of such
// fields.

/**
 * Puts the title of the step before that of the field. Fields of the Start step, such as "Name", stand alone.
 */
function formatFieldTitle({ stepId, title }: InvalidInputReport): string {
  if (stepId === 'start') return title
  const step = wizardStepOutlines.find(({ id }) => id === stepId)
  return step ? `${translate(step.title)}: ${title}` : title
}

/**
 * Lists the buttons of a warning: one that applies the suggested text, if any, and one that opens the field.
 */
function listFixes(input: InvalidInputReport, onLeave: (() => void) | undefined) {
  const { fieldName, suggestion } = input
  const openFieldOfInput = (): void => {
    onLeave?.()
    goToInvalidInput(input)
  }
  const goToField = { title: t`Go to the field`, onClick: openFieldOfInput }
  if (suggestion === undefined) return [goToField]
  return [
    { title: t`Use ${suggestion}`, onClick: () => runKeepingFocus(() => applySuggestion(fieldName)) },
    goToField,
  ]
}

interface InvalidInputWarningsProps {
  readonly inputs: readonly InvalidInputReport[]
  /** Closes the dialog that shows the warnings, before a field is opened. */
  readonly onLeave?: () => void
  /** Makes the warnings say that the text is missing from the share link, instead of from the values file. */
  readonly isInShareDialog?: boolean
}

/** Shows a warning for each field with invalid text, with a button that opens the field. */
export const InvalidInputWarnings = ({
  inputs,
  onLeave,
  isInShareDialog,
}: InvalidInputWarningsProps): React.JSX.Element | false =>
  inputs.length > 0 && (
    <div className={styles['stack']}>
      {inputs.map((input) => (
        <FindingMessage
          key={input.fieldName}
          severity="warning"
          title={formatFieldTitle(input)}
          message={
            isInShareDialog
              ? t`Your input is not in the link. ${input.message}`
              : t`Your input is not in the file. ${input.message}`
          }
          fixes={listFixes(input, onLeave)}
          links={[
            {
              title: t`Discard the input`,
              onClick: () => runKeepingFocus(() => discardInput(input.fieldName)),
            },
          ]}
        />
      ))}
    </div>
  )

/** Lists the fields with invalid text on steps other than the current one. */
export function InvalidInputsOnOtherSteps(): React.JSX.Element | null {
  // The current step is left out, because a warning above its own field would move that field while the user
  // corrects it.
  const currentStepId = readCurrentRoute()
  const inputs = useReportedInvalidInputs().filter(({ stepId }) => stepId !== currentStepId)
  const count = inputs.length
  if (count === 0) return null
  return (
    <Group title={count === 1 ? t`1 value to correct` : t`${count} values to correct`}>
      <InvalidInputWarnings inputs={inputs} />
    </Group>
  )
}
