import { type InstallStep, scriptText } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { Checklist } from './Checklist.tsx'
import { Commands } from './Commands.tsx'
import styles from './InstallSteps.module.css'
import { messages } from './messages.ts'

/** The virtual cluster works without these steps. */
const optional = new Set(['deploy', 'backup-trial'])
const neverFolded = new Set(['secrets', 'commit', 'install', 'join'])
const maxLines = 12
/** Commands with more characters than this are collapsed too, because long lines wrap. */
const maxLength = 600

interface StepBodyProps {
  readonly step: InstallStep
  readonly needsBash: boolean
}

/** The commands and the note of a step. The note may be a warning, so it is collapsed only in optional steps. */
export function StepBody({ step, needsBash }: StepBodyProps): React.JSX.Element {
  const text = scriptText(step.script)
  const lines = text.split('\n').length
  const note = step.note && <p>{step.note}</p>
  const commands = text !== '' && (
    <>
      <Commands script={step.script} />
      {needsBash && <p>{messages.needsBash()}</p>}
    </>
  )
  if (optional.has(step.id))
    return (
      <Folded title={t`Optional: show the commands`}>
        {commands}
        {note}
      </Folded>
    )
  const isFolded =
    step.checklist !== undefined ||
    ((lines > maxLines || text.length > maxLength) && !neverFolded.has(step.id))
  const title = step.checklist ? t`All commands at once` : t`Show the commands (${lines} lines)`
  return (
    <>
      {step.checklist && <Checklist rows={step.checklist} />}
      {isFolded ? <Folded title={title}>{commands}</Folded> : commands}
      {note}
    </>
  )
}

const Folded = ({
  title,
  children,
}: React.PropsWithChildren<{ readonly title: string }>): React.JSX.Element => (
  <details className={styles['fold']}>
    <summary>{title}</summary>
    {children}
  </details>
)
