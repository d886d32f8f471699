import { Fragment, useState } from 'react'
import {
  buildChecklistRow,
  type ChecklistRow,
  joinScriptParts,
  type Script,
} from '../../core/exchange/installers/index.ts'
import { t } from '../../i18n/index.ts'
import { useWizard, type WizardState, useDeepEqualSelector } from '../base/state/store.ts'
import { useExportOptions } from '../base/export/export-options.ts'
import { ScriptBlock } from './ScriptBlock.tsx'
import styles from './InstallSteps.module.css'
import { describeNeedForBash } from '../base/export/ShellCommands.tsx'
import { FoldedScript } from '../../ui/Commands.tsx'
import { Prose } from '../../ui/Prose.tsx'
import { addConfirmedCheck, removeConfirmedCheck, needsConfirmation } from '../base/form/confirmed-checks.ts'
import {
  canHostFactsProve,
  describeClassToCreate,
  ebsDriverRuleId,
  isCheckConfirmed,
  isCreatedByInstall,
  offersClassManifest,
} from '../../core/index.ts'
import { UnreadHostFacts } from '../base/components/UnreadHostFacts.tsx'
import { isAboutNodeSize } from '../base/state/host-needs.ts'

// The checklist on the Install step. It lists the requirements for the host cluster, each with its result,
// or with a command if pasted output cannot prove it.

/** The keys are also the values of `data-status` for the style sheet. */
const textsByStatus = {
  each: () => t`for each cluster`,
  missing: () => t`missing`,
  created: () => t`created by Prepare`,
  confirmed: () => t`confirmed`,
  found: () => t`found`,
  large: () => t`large enough`,
  open: () => t`not checked`,
}

type RequirementStatus = keyof typeof textsByStatus

const maxUnfoldedOpenRows = 3
/** Never folded: the user did not ask for these sysctls, and no pasted output shows that they are allowed. */
const keepaliveRowId = 'software/keepalive-sysctls'

interface HostChecklistProps {
  readonly rows: readonly ChecklistRow[]
  /** False for rows that are steps, and must come before the installation. */
  readonly isHostCheck?: boolean
}

/** The step lists only what is left to do, so this adds the requirements that pasted output has settled. */
export function HostCheckResults({ rows }: Pick<HostChecklistProps, 'rows'>): React.JSX.Element {
  const { shell } = useExportOptions()
  const { hostCheckResults, manualHostChecks } = useWizard(({ view }) => view)
  const listedIds = new Set([...rows, ...manualHostChecks].map(({ id }) => id))
  const settledRows = hostCheckResults
    .filter(({ id }) => !listedIds.has(id))
    .map((check) => buildChecklistRow(check, shell))
  const orderedIds = ['context', ...hostCheckResults.map(({ id }) => id)]
  const getPosition = ({ id }: ChecklistRow): number =>
    orderedIds.includes(id) ? orderedIds.indexOf(id) : orderedIds.length
  return (
    <>
      <HostChecklist
        rows={[...rows, ...settledRows].toSorted((a, b) => getPosition(a) - getPosition(b))}
        isHostCheck
      />
      <UnreadHostFacts />
    </>
  )
}

export function HostChecklist({ rows, isHostCheck = false }: HostChecklistProps): React.JSX.Element {
  const openIds = useDeepEqualSelector((state) =>
    rows.filter((row) => isOnlyUnchecked(row, state)).map(({ id }) => id),
  )
  // Once the user confirms a row, the rows keep their places, so that none moves under the hand.
  const [pinnedIds, setPinnedIds] = useState<readonly string[] | null>(null)
  const missingIds = useDeepEqualSelector((state) =>
    rows.filter((row) => getRequirementStatus(row, state) === 'missing').map(({ id }) => id),
  )
  const foldedIds = pinnedIds ?? (isHostCheck && openIds.length > maxUnfoldedOpenRows ? openIds : [])
  const foldedRows = rows.filter(
    ({ id }) => foldedIds.includes(id) && !missingIds.includes(id) && id !== keepaliveRowId,
  )
  const renderRow = (row: ChecklistRow) => (
    <RequirementRow
      key={row.id}
      row={row}
      isHostCheck={isHostCheck}
      onConfirm={() => setPinnedIds(foldedIds)}
    />
  )
  return (
    <div className={styles['checklist']}>
      {rows.filter((row) => !foldedRows.includes(row)).map(renderRow)}
      {foldedRows.length > 0 && (
        <details>
          <summary>
            <span>{t`${foldedRows.length} requirements`}</span>{' '}
            <small>{describeFoldedRows(foldedRows, openIds)}</small>
          </summary>
          <div className={styles['checklist']}>{foldedRows.map(renderRow)}</div>
        </details>
      )}
    </div>
  )
}

function describeFoldedRows(rows: readonly ChecklistRow[], openIds: readonly string[]): string {
  const openCount = rows.filter(({ id }) => openIds.includes(id)).length
  if (openCount === rows.length) return textsByStatus.open()
  return openCount === 0 ? textsByStatus.confirmed() : t`${openCount} not checked`
}

function isOnlyUnchecked(row: ChecklistRow, state: WizardState): boolean {
  // Without this check, the installation could overwrite another one.
  if (row.id === 'free-name') return false
  // A new cluster on EKS has neither, and its volumes would stay Pending.
  const check = state.view.hostCheckResults.find(({ id }) => id === row.id)
  if (check && (offersClassManifest(check) || check.ruleId === ebsDriverRuleId)) return false
  const clearsWarning = state.view.findings.some(
    ({ clearedByCheckId, severity }) => clearedByCheckId === row.id && severity !== 'info',
  )
  return !clearsWarning && ['open', 'each'].includes(getRequirementStatus(row, state))
}

function RequirementRow({
  row,
  isHostCheck,
  onConfirm,
}: {
  readonly row: ChecklistRow
  readonly isHostCheck: boolean
  readonly onConfirm: () => void
}): React.JSX.Element {
  const status = useWizard((state) => getRequirementStatus(row, state))
  const proofText = useWizard((state) => (isHostCheck ? describeProof(row, state) : null))
  const canConfirm = useWizard(
    ({ view }) =>
      needsConfirmation(row.id, view) &&
      view.hostCheckResults.some(({ id, ruleId }) => id === row.id && ruleId !== undefined),
  )
  const classAdvice = useWizard(({ view }) => {
    const check = view.manualHostChecks.find(({ id }) => id === row.id)
    return check && offersClassManifest(check) ? describeClassToCreate(check) : null
  })
  const isClassToCreate = classAdvice !== null
  const hasRemedyFold = status !== 'found' && !isClassToCreate && row.remedies.length > 0
  return (
    <details open={status === 'missing' || isClassToCreate}>
      <summary>
        <span>{row.title}</span> <small data-status={status}>{textsByStatus[status]()}</small>
      </summary>
      <div className={styles['need']}>
        {proofText === null && <ScriptWithShellHint script={row.script} />}
        <p>{proofText ?? row.expectedOutput}</p>
        {isClassToCreate && <CreateClassScripts advice={classAdvice} remedies={row.remedies} />}
        {hasRemedyFold && <HostSetupCommands remedies={row.remedies} />}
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

/** Says how the one command of the step settles a row. Returns null if the row needs a command of its own. */
function describeProof(row: ChecklistRow, { view, config }: WizardState): string | null {
  const check = view.hostCheckResults.find(({ id }) => id === row.id)
  if (!check || row.isPerCluster || !canHostFactsProve(check.requiredObject)) return null
  const { isMet, advice = '' } = check
  if (isMet === null)
    return config.host ? null : `${t`Run the command of this step, and paste its output.`} ${advice}`
  if (!isMet) return `${t`This is missing according to the pasted output.`} ${advice}`
  return isAboutNodeSize(check)
    ? t`The nodes are large enough. The output does not show what other pods use of them.`
    : t`The pasted output confirms this.`
}

/** Pasted output can mark a requirement as found or missing. Only the user can mark it as confirmed. */
function getRequirementStatus(row: ChecklistRow, { view, config }: WizardState): RequirementStatus {
  // With several virtual clusters, such a requirement may be met in one namespace and not in another.
  if (row.isPerCluster) return 'each'
  const check = view.hostCheckResults.find(({ id }) => id === row.id)
  if (check?.isMet === false) return isCreatedByInstall(check) ? 'created' : 'missing'
  if (check?.isMet) return isAboutNodeSize(check) ? 'large' : 'found'
  return isCheckConfirmed(config, row.id) ? 'confirmed' : 'open'
}

function CreateClassScripts({
  advice,
  remedies,
}: Pick<ChecklistRow, 'remedies'> & { readonly advice: string }): React.JSX.Element {
  const scripts = remedies.flatMap(({ alternatives }) => alternatives)
  return (
    <>
      <p>
        {advice} {scripts.length > 1 && t`Run only the script that fits your cluster.`}{' '}
        {t`"AlreadyExists" is fine: an existing class stays unchanged.`}
      </p>
      {scripts.map(
        ({ fold, script }) =>
          fold && <FoldedScript key={fold.title} {...fold} text={joinScriptParts(script)} />,
      )}
    </>
  )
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
