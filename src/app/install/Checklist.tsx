import { Fragment } from 'react'
import type { ChecklistRow, Script } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { useWizard, type WizardState } from '../base/state/store.ts'
import { useChoices } from '../export/choices.ts'
import { Commands } from './Commands.tsx'
import styles from './InstallSteps.module.css'
import { messages } from './messages.ts'

const statusTexts = {
  each: () => t`for each cluster`,
  missing: () => t`missing`,
  confirmed: () => t`confirmed`,
  open: () => t`not checked`,
}

/** What is known about one namespace says nothing about those of the other virtual clusters. */
function statusOf({ id, isForEach }: ChecklistRow, { view, config }: WizardState): keyof typeof statusTexts {
  if (isForEach) return 'each'
  if (view.answers.some((answer) => answer.id === id && answer.isMet === false)) return 'missing'
  return config.confirmedChecks.includes(id) ? 'confirmed' : 'open'
}

/** One row for each need of the host cluster. */
export const Checklist = ({ rows }: { readonly rows: readonly ChecklistRow[] }): React.JSX.Element => (
  <div className={styles['checklist']}>
    {rows.map((row) => (
      <Row key={row.id} row={row} />
    ))}
  </div>
)

function Row({ row }: { readonly row: ChecklistRow }): React.JSX.Element {
  const status = useWizard((state) => statusOf(row, state))
  return (
    <details open={status === 'missing'}>
      <summary>
        <span>{row.title}</span> <small data-status={status}>{statusTexts[status]()}</small>
      </summary>
      <div className={styles['need']}>
        <ShellCommands script={row.script} />
        <p>{row.expected}</p>
        {row.remedies.length > 0 && <Remedies remedies={row.remedies} />}
      </div>
    </details>
  )
}

/** How to add what the host cluster lacks, behind one line. */
export const Remedies = ({ remedies }: Pick<ChecklistRow, 'remedies'>): React.JSX.Element => (
  <details className={styles['fold']}>
    <summary>{remedies.map(({ title }) => title).join(' · ')}</summary>
    {remedies.map(({ title, alternatives }) => (
      <Fragment key={title}>
        {remedies.length > 1 && <h3>{title}</h3>}
        {alternatives.map(({ note, script }) => (
          <Fragment key={note}>
            {note && <p>{note}</p>}
            <ShellCommands script={script} />
          </Fragment>
        ))}
      </Fragment>
    ))}
  </details>
)

/** Says so if the chosen shell cannot run them. */
function ShellCommands({ script }: { readonly script: Script }): React.JSX.Element {
  const { shell } = useChoices()
  return (
    <>
      <Commands script={script} isWhole />
      {script.shell !== shell && <p>{messages.needsBash()}</p>}
    </>
  )
}
