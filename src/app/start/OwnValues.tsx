import { deriveValuesOnly } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { describeOwnValues } from '../../wizard/steps/summaries.ts'
import { dispatchAnswer, computeConfigAfterAnswer } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import styles from './Options.module.css'

interface OwnValuesProps {
  /** The answer to the question `preset` that restores the user's values. */
  readonly answer: string
  readonly isChosen: boolean
}

/**
 * The option "Your own values" among the starting points (ready-made configurations). It represents values
 * that match none of them, so that the user can return to those values.
 */
export default function OwnValues({ answer, isChosen }: OwnValuesProps): React.JSX.Element {
  const config = useWizard((state) => state.config)
  const catalog = useWizard((state) => state.catalog)
  const ownConfig = isChosen ? config : computeConfigAfterAnswer('preset', answer, config)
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
        {t`Your own values`}{' '}
        <small>{describeOwnValues(deriveValuesOnly(ownConfig, catalog), ownConfig)}</small>
      </span>
    </label>
  )
}
