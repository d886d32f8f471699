import { translate } from '../../i18n/index.ts'
import { Group } from '../../ui/Group.tsx'
import { Panel, PanelRow } from '../../ui/Panel.tsx'
import { summariseStep } from '../../wizard/steps/summaries.ts'
import { useSteps } from '../base/state/deployment-mode.ts'
import { useDeepEqualSelector } from '../base/state/store.ts'
import styles from './Install.module.css'
import { messages } from './messages.ts'

// The group "Optional steps and help" at the end of the Install step.

/** Links to the optional steps of the wizard, each with a summary of its current settings. */
function OptionalSteps(): React.JSX.Element {
  const steps = useSteps('install').filter(({ isOptional }) => isOptional)
  const summaries = useDeepEqualSelector(({ view, config }) =>
    steps.map(({ id }) => summariseStep(id, view, config)),
  )
  return (
    <ul className={styles['optional']} aria-label={messages.optionalSteps()}>
      {steps.map(({ id, title }, index) => (
        <li key={id}>
          <a href={`#${id}`}>
            {translate(title)}: <span>{summaries[index]}</span>
          </a>
        </li>
      ))}
    </ul>
  )
}

/** `children` are further collapsible sections. */
export const SeeAlso = ({ children }: React.PropsWithChildren): React.JSX.Element => (
  <Group title={messages.seeAlso()}>
    <Panel>
      <OptionalSteps />
      <PanelRow className={styles['runbook']}>
        <a href="#runbook">{messages.runbook()}</a>
        <small>{messages.runbookHelp()}</small>
      </PanelRow>
      {children}
    </Panel>
  </Group>
)
