import { Fragment } from 'react'
import type { ChecklistRow, Script } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { useWizard, type WizardState } from '../base/state/store.ts'
import { useExportChoices } from '../export/choices.ts'
import { Commands } from './Commands.tsx'
import styles from './InstallSteps.module.css'
import { messages } from './messages.ts'

// The checklist on the Install step: the prerequisites of the host cluster, each with a command that checks
// it.

const statusTexts = {
  each: () => t`for each cluster`,
  missing: () => t`missing`,
  confirmed: () => t`confirmed`,
  open: () => t`not checked`,
}

/**
 * The status of a check. A check that applies to each virtual cluster has no single result, because their
 * namespaces differ.
 */
function findCheckStatus(
  { id, isForEach }: ChecklistRow,
  { view, config }: WizardState,
): keyof typeof statusTexts {
  if (isForEach) return 'each'
  // `view.answers` has the result of each check, as far as the pasted kubectl output shows it.
  if (view.hostCheckResults.some((answer) => answer.id === id && answer.isMet === false)) return 'missing'
  return config.confirmedChecks.includes(id) ? 'confirmed' : 'open'
}

/** One row for each prerequisite that the host cluster must meet. */
export const Checklist = ({ rows }: { readonly rows: readonly ChecklistRow[] }): React.JSX.Element => (
  <div className={styles['checklist']}>
    {rows.map((row) => (
      <CheckRow key={row.id} row={row} />
    ))}
  </div>
)

function CheckRow({ row }: { readonly row: ChecklistRow }): React.JSX.Element {
  const status = useWizard((state) => findCheckStatus(row, state))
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

/** A collapsed section with the commands that add a missing prerequisite to the host cluster. */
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

/** Commands, with a hint that they need Bash if the selected shell cannot run them. */
function ShellCommands({ script }: { readonly script: Script }): React.JSX.Element {
  const { shell } = useExportChoices()
  return (
    <>
      <Commands script={script} isWhole />
      {script.shell !== shell && <p>{messages.needsBash()}</p>}
    </>
  )
}
