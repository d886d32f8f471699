import { t } from '../../i18n/index.ts'
import { describeOwnValues } from '../../wizard/steps/summaries.ts'
import { dispatchAnswer, computeConfigAfterAnswer, pageActionEnvironment } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import styles from './Options.module.css'
import { buildFormState } from '../../wizard/actions/question-input.ts'

interface OwnValuesOptionProps {
  /** Choosing this answer to the question `preset` restores the user's values. */
  readonly answer: string
  readonly isChosen: boolean
}

/**
 * The radio button "Your own values" among the presets (ready-made configurations) on the first step. It
 * stands for values of the user that match no preset, so that the user can return to them after trying a
 * preset.
 */
export default function OwnValuesOption({ answer, isChosen }: OwnValuesOptionProps): React.JSX.Element {
  const config = useWizard((state) => state.config)
  const configIfChosen = isChosen ? config : computeConfigAfterAnswer('preset', answer, config)
  const { view } = buildFormState(configIfChosen, pageActionEnvironment)
  const valuesSummary = describeOwnValues(view, configIfChosen)
  return (
    <label className={styles['own']}>
      <input
        type="radio"
        name="starting-point"
        value={answer}
        checked={isChosen}
        onChange={() => dispatchAnswer('preset', answer)}
      />
      <span>
        {t`Your own values`} <small>{valuesSummary}</small>
      </span>
    </label>
  )
}
