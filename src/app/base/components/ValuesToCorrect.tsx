import { t, translate } from '../../../i18n/index.ts'
import { Group } from '../../../ui/Group.tsx'
import { steps } from '../../../wizard/steps/index.ts'
import { applySuggestion, discardInput } from '../form/form.ts'
import { openInput } from '../routing/open-field.ts'
import { readCurrentAddress } from '../routing/route.ts'
import { useValuesToCorrect, type ValueToCorrect } from '../state/invalid-inputs.ts'
import { FindingNote } from './FindingCard.tsx'
import { runKeepingFocus } from './keep-focus.ts'
import styles from './ValuesToCorrect.module.css'

// Invalid text in a form field is not written to the values file. These components remind the user of such
// fields.

/**
 * Puts the title of the step before that of the field. Fields of the Start step, such as "Name", stand alone.
 */
function formatFieldTitle({ step: stepId, title }: ValueToCorrect): string {
  if (stepId === 'start') return title
  const step = steps.find(({ id }) => id === stepId)
  return step ? `${translate(step.title)}: ${title}` : title
}

function listFixes(input: ValueToCorrect, onLeave: (() => void) | undefined) {
  const { name, suggestion } = input
  const openFieldOfInput = (): void => {
    onLeave?.()
    openInput(input)
  }
  const goToField = { title: t`Go to the field`, onClick: openFieldOfInput }
  if (suggestion === undefined) return [goToField]
  return [
    { title: t`Use ${suggestion}`, onClick: () => runKeepingFocus(() => applySuggestion(name)) },
    goToField,
  ]
}

interface InvalidInputWarningsProps {
  readonly inputs: readonly ValueToCorrect[]
  /** Closes the dialog that shows the warnings, before a field is opened. */
  readonly onLeave?: () => void
  /** Makes the warnings say that the text is missing from the share link, instead of from the values file. */
  readonly isForLink?: boolean
}

/** Shows a warning for each field with invalid text, with a button that opens the field. */
export const InputNotes = ({
  inputs,
  onLeave,
  isForLink: isInShareDialog,
}: InvalidInputWarningsProps): React.ReactNode =>
  inputs.length > 0 && (
    <div className={styles['stack']}>
      {inputs.map((input) => (
        <FindingNote
          key={input.name}
          severity="warning"
          title={formatFieldTitle(input)}
          message={
            isInShareDialog
              ? t`Your input is not in the link. ${input.message}`
              : t`Your input is not in the file. ${input.message}`
          }
          fixes={listFixes(input, onLeave)}
          links={[
            { title: t`Discard the input`, onClick: () => runKeepingFocus(() => discardInput(input.name)) },
          ]}
        />
      ))}
    </div>
  )

/** Lists the fields with invalid text on steps other than the current one. */
export function ValuesToCorrect(): React.JSX.Element | null {
  // A card above its own field would move that field while the user corrects it.
  const currentStepId = readCurrentAddress()
  const inputs = useValuesToCorrect().filter(({ step }) => step !== currentStepId)
  const count = inputs.length
  if (count === 0) return null
  return (
    <Group title={count === 1 ? t`1 value to correct` : t`${count} values to correct`}>
      <InputNotes inputs={inputs} />
    </Group>
  )
}
