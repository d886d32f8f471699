import { translate } from '../../i18n/index.ts'
import { Group } from '../../ui/Group.tsx'
import { Panel, PanelRow } from '../../ui/Panel.tsx'
import { summariseStep } from '../../wizard/steps/summaries.ts'
import { useVisibleSteps } from '../base/state/deployment-mode.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'
import styles from './Install.module.css'
import { messages } from './messages.ts'

// The group "Optional steps and help" at the end of the Install step.

/** Links to the optional steps of the wizard, each with a summary of its current settings. */
function OptionalStepLinks(): React.JSX.Element {
  const currentStepId = 'install'
  const steps = useVisibleSteps(currentStepId).filter(({ isOptional }) => isOptional)
  const summariesByStepId = useDeepEqualSelector(({ view, config }) =>
    Object.fromEntries(steps.map(({ id }) => [id, summariseStep(id, view, config)])),
  )
  return (
    <ul className={styles['optional']} aria-label={messages.optionalSteps()}>
      {steps.map(({ id, title }) => (
        <li key={id}>
          <a href={`#${id}`}>
            {translate(title)}: <span>{summariesByStepId[id]}</span>
          </a>
        </li>
      ))}
    </ul>
  )
}

/** `children` are further collapsible sections. */
export const OptionalStepsAndHelp = ({ children }: React.PropsWithChildren): React.JSX.Element => (
  <Group title={messages.optionalStepsAndHelp()}>
    <Panel>
      <OptionalStepLinks />
      <PanelRow className={styles['runbook']}>
        <a href="#runbook">{messages.runbook()}</a>
        <small>{messages.runbookHelp()}</small>
      </PanelRow>
      {children}
    </Panel>
  </Group>
)
