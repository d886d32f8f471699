import { Fragment } from 'react'
import type { ChecklistRow, Script } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { useWizard, type WizardState } from '../base/state/store.ts'
import { useExportOptions } from '../base/export/export-options.ts'
import { ScriptBlock } from './ScriptBlock.tsx'
import styles from './InstallSteps.module.css'
import { describeNeedForBash } from '../base/export/ShellCommands.tsx'
import { Prose } from '../../ui/Prose.tsx'
import { addConfirmedCheck, removeConfirmedCheck, needsConfirmation } from '../base/form/confirmed-checks.ts'

// The checklist on the Install step. It lists the requirements for the host cluster, each with a command that
// checks it.

/** The keys are also the values of `data-status` for the style sheet. */
const textsByStatus = {
  each: () => t`for each cluster`,
  missing: () => t`missing`,
  confirmed: () => t`confirmed`,
  open: () => t`not checked`,
}

type RequirementStatus = keyof typeof textsByStatus

export const HostChecklist = ({ rows }: { readonly rows: readonly ChecklistRow[] }): React.JSX.Element => (
  <div className={styles['checklist']}>
    {rows.map((row) => (
      <RequirementRow key={row.id} row={row} />
    ))}
  </div>
)

function RequirementRow({ row }: { readonly row: ChecklistRow }): React.JSX.Element {
  const status = useWizard((state) => getRequirementStatus(row, state))
  const canConfirm = useWizard(
    ({ view }) =>
      needsConfirmation(row.id, view) &&
      view.hostCheckResults.some(({ id, ruleId }) => id === row.id && ruleId !== undefined),
  )
  return (
    <details open={status === 'missing'}>
      <summary>
        <span>{row.title}</span> <small data-status={status}>{textsByStatus[status]()}</small>
      </summary>
      <div className={styles['need']}>
        <ScriptWithShellHint script={row.script} />
        <p>{row.expectedOutput}</p>
        {row.remedies.length > 0 && <HostSetupCommands remedies={row.remedies} />}
        {canConfirm && status !== 'each' && (
          <label className={styles['confirm']}>
            <input
              type="checkbox"
              aria-label={`${t`I have checked this`}: ${row.title}`}
              checked={status === 'confirmed'}
              onChange={({ target }) => (target.checked ? addConfirmedCheck : removeConfirmedCheck)(row.id)}
            />
            {t`I have checked this`}
          </label>
        )}
      </div>
    </details>
  )
}

/** Pasted kubectl output can mark a requirement as missing. Only the user can mark it as confirmed. */
function getRequirementStatus(row: ChecklistRow, { view, config }: WizardState): RequirementStatus {
  // With several virtual clusters, such a requirement may be met in one namespace and not in another.
  if (row.isPerCluster) return 'each'
  const isKnownToBeMissing = view.hostCheckResults.some(({ id, isMet }) => id === row.id && isMet === false)
  if (isKnownToBeMissing) return 'missing'
  return config.confirmedChecks.includes(row.id) ? 'confirmed' : 'open'
}

/** A collapsed section with the commands that add what the host cluster lacks, such as a StorageClass. */
export const HostSetupCommands = ({ remedies }: Pick<ChecklistRow, 'remedies'>): React.JSX.Element => (
  <details className={styles['fold']}>
    <summary>{remedies.map(({ title }) => title).join(' · ')}</summary>
    {remedies.map(({ title, alternatives }) => (
      <Fragment key={title}>
        {remedies.length > 1 && <h3>{title}</h3>}
        {alternatives.map(({ note, script }) => (
          <Fragment key={note}>
            {note && (
              <p>
                <Prose text={note} />
              </p>
            )}
            <ScriptWithShellHint script={script} />
          </Fragment>
        ))}
      </Fragment>
    ))}
  </details>
)

/** Shows a script, with a hint that it needs Bash if the selected shell cannot run it. */
function ScriptWithShellHint({ script }: { readonly script: Script }): React.JSX.Element {
  const { shell } = useExportOptions()
  return (
    <>
      <ScriptBlock script={script} isAlwaysExpanded />
      {script.shell !== shell && <p>{describeNeedForBash()}</p>}
    </>
  )
}
