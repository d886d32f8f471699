import { translate } from '../../i18n/index.ts'
import { summaryOf } from '../../wizard/steps/summaries.ts'
import { useSteps } from '../base/state/deployment-mode.ts'
import { useDeepSelector } from '../base/state/store.ts'
import styles from './Install.module.css'
import { messages } from './messages.ts'

/** The steps that the way to Install has left out, with their present answers. */
export function OptionalSteps(): React.JSX.Element {
  const steps = useSteps('install').filter(({ isOptional }) => isOptional)
  const answers = useDeepSelector(({ view, config }) => steps.map(({ id }) => summaryOf(id, view, config)))
  return (
    <ul className={styles['optional']} aria-label={messages.optionalSteps()}>
      {steps.map(({ id, title }, index) => (
        <li key={id}>
          <a href={`#${id}`}>
            {translate(title)}: <span>{answers[index]}</span>
          </a>
        </li>
      ))}
    </ul>
  )
}
