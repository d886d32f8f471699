import { Fragment, useState } from 'react'
import type { ChecklistRow, Script } from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { useWizard, type WizardState, useDeepEqualSelector } from '../base/state/store.ts'
import { useExportOptions } from '../base/export/export-options.ts'
import { ScriptBlock } from './ScriptBlock.tsx'
import styles from './InstallSteps.module.css'
import { describeNeedForBash } from '../base/export/ShellCommands.tsx'
import { Prose } from '../../ui/Prose.tsx'
import { addConfirmedCheck, removeConfirmedCheck, needsConfirmation } from '../base/form/confirmed-checks.ts'
import { isCheckConfirmed } from '../../core/index.ts'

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

const maxUnfoldedOpenRows = 3

interface HostChecklistProps {
  readonly rows: readonly ChecklistRow[]
  /** False for rows that are steps, and must come before the installation. */
  readonly canFold?: boolean
}

export function HostChecklist({ rows, canFold = false }: HostChecklistProps): React.JSX.Element {
  const openIds = useDeepEqualSelector((state) =>
    rows.filter((row) => isOnlyUnchecked(row, state)).map(({ id }) => id),
  )
  // Once the user confirms a row, the rows keep their places, so that none moves under the hand.
  const [pinnedIds, setPinnedIds] = useState<readonly string[] | null>(null)
  const missingIds = useDeepEqualSelector((state) =>
    rows.filter((row) => getRequirementStatus(row, state) === 'missing').map(({ id }) => id),
  )
  const foldedIds = pinnedIds ?? (canFold && openIds.length > maxUnfoldedOpenRows ? openIds : [])
  const foldedRows = rows.filter(({ id }) => foldedIds.includes(id) && !missingIds.includes(id))
  const renderRow = (row: ChecklistRow) => (
    <RequirementRow key={row.id} row={row} onConfirm={() => setPinnedIds(foldedIds)} />
  )
  return (
    <div className={styles['checklist']}>
      {rows.filter((row) => !foldedRows.includes(row)).map(renderRow)}
      {foldedRows.length > 0 && (
        <details>
          <summary>
            <span>{t`${foldedRows.length} requirements`}</span> <small>{textsByStatus.open()}</small>
          </summary>
          <div className={styles['checklist']}>{foldedRows.map(renderRow)}</div>
        </details>
      )}
    </div>
  )
}

function isOnlyUnchecked(row: ChecklistRow, state: WizardState): boolean {
  // Without this check, the installation could overwrite another one.
  if (row.id === 'free-name') return false
  const clearsWarning = state.view.findings.some(
    ({ clearedByCheckId, severity }) => clearedByCheckId === row.id && severity !== 'info',
  )
  return !clearsWarning && ['open', 'each'].includes(getRequirementStatus(row, state))
}

function RequirementRow({
  row,
  onConfirm,
}: {
  readonly row: ChecklistRow
  readonly onConfirm: () => void
}): React.JSX.Element {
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
              onChange={({ target }) => {
                onConfirm()
                if (target.checked) addConfirmedCheck(row.id)
                else removeConfirmedCheck(row.id)
              }}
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
  return isCheckConfirmed(config, row.id) ? 'confirmed' : 'open'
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
