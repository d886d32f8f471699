import {
  type ChangedValueRow,
  type ChangeAnalysis,
  type EffectGroup,
  formatEffectGroupNote,
  formatEffectGroupTitle,
} from '../../core/cluster/changes/index.ts'
import { type Finding, isPathPrefix } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { type Tone, VerdictLine } from '../../ui/Panel.tsx'
import { Breakable } from '../../ui/Text.tsx'
import { buildFindingKey, FindingCard, formatWayForwardTitle } from '../base/components/FindingCard.tsx'
import { navigate } from '../base/routing/route.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import styles from './Changes.module.css'
import { ChangeRow, SettingLink, WideRow } from './ChangeTable.tsx'
import { messages } from './messages.ts'

// The rows of the table in Changes for the settings of one group of effects. What holds for the whole group,
// such as "The API is unavailable for 20 seconds to 2 minutes", is its note, and is said in one row only.

/**
 * The colour of each group of effects: changes that must be reverted, that are refused, that restart pods,
 * and that apply at once.
 */
export const groupTones: Readonly<Record<EffectGroup, Tone>> = {
  'take-back': 'error',
  refused: 'warning',
  restarts: 'plain',
  'at-once': 'ok',
}

/**
 * Returns the errors, without those whose first path is the same as, or a parent of, a path of an earlier
 * error.
 */
function keepFirstErrorPerSetting(findings: readonly Finding[]): readonly Finding[] {
  const errors = findings.filter(({ severity }) => severity === 'error')
  return errors.filter(({ paths: [path] }, index) => {
    if (!path) return true
    const earlierPaths = errors.slice(0, index).flatMap(({ paths }) => paths)
    return !earlierPaths.some((earlierPath) => isPathPrefix(path, earlierPath))
  })
}

interface EffectRowsProps {
  readonly changes: ChangeAnalysis
  readonly group: EffectGroup
  readonly rows: readonly ChangedValueRow[]
}

export function EffectRows({ changes, group, rows }: EffectRowsProps): React.JSX.Element | null {
  const findings = useWizard(({ view }) => view.findings)
  if (rows.length === 0) return null
  const title = formatEffectGroupTitle(group, changes.effects)
  const note = changes.hasMissingValues ? '' : formatEffectGroupNote(group, changes.effects)
  // If Helm rejects the values, show the findings instead of the rows, because they explain why and offer
  // fixes.
  const isRejected = group === 'refused' && changes.newRelease.helmRejections.length > 0
  const errors = isRejected ? keepFirstErrorPerSetting(findings) : []
  if (errors.length > 0)
    return (
      <tbody aria-label={title}>
        <WideRow>
          <VerdictLine tone={groupTones[group]}>{title}</VerdictLine>
          <p>{note}</p>
          <div className={styles['findings']}>
            {errors.map((finding) => (
              <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief />
            ))}
          </div>
        </WideRow>
      </tbody>
    )
  const rowWithNote = rows.find(({ explanation }) => explanation === '') ?? rows[0]
  return (
    <tbody aria-label={title}>
      {rows.map((row) => {
        const key = row.path?.join('.') ?? ''
        const effect = (
          <Effect
            row={row}
            groupTitle={title}
            note={row === rowWithNote ? note : ''}
            isUnknown={changes.hasMissingValues || changes.newRelease.helmRejections.length > 0}
          />
        )
        return row.isMigratedSetting ? (
          <WideRow key={`moved ${key}`}>{effect}</WideRow>
        ) : (
          <ChangeRow key={key} name={<SettingLink path={row.path} />} before={row.before} after={row.after}>
            {effect}
          </ChangeRow>
        )
      })}
    </tbody>
  )
}

interface EffectProps {
  readonly row: ChangedValueRow
  readonly groupTitle: string
  /** The note of the group, or empty if another row has it. */
  readonly note: string
  /**
   * Whether the effects could not be determined: running values are missing, or Helm rejects the new ones.
   */
  readonly isUnknown: boolean
}

/** The effect of a setting that has no sentence of its own. */
function describePlainEffect(group: EffectGroup, isUnknown: boolean): string {
  if (isUnknown) return messages.unknownEffectCell()
  return group === 'at-once' ? messages.appliesImmediately() : messages.appliesWithRestart()
}

function Effect({ row, groupTitle, note, isUnknown }: EffectProps): React.JSX.Element {
  // `more` has further sentences, `keep` is an action that keeps the old value, and `forward` leads to the
  // steps for a change that needs them.
  const { group, explanation, furtherExplanations, keepOldValueFix, upgradeWorkaround } = row
  const isProblem = group === 'take-back' || group === 'refused'
  // The explanation of manual steps already says what the title of their group would.
  const isExplanationTitle = group === 'refused' && upgradeWorkaround === 'steps'
  const ownText = isExplanationTitle ? note : `${explanation} ${note}`.trim()
  const text = ownText === '' && !isProblem ? describePlainEffect(group, isUnknown) : ownText
  return (
    <>
      {isProblem && (
        <VerdictLine tone={groupTones[group]}>{isExplanationTitle ? explanation : groupTitle}</VerdictLine>
      )}
      {text !== '' && <p>{row.isMigratedSetting ? <Breakable text={text} /> : text}</p>}
      {furtherExplanations.length > 0 && (
        <details>
          <summary>{messages.showMore()}</summary>
          {furtherExplanations.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
        </details>
      )}
      {(keepOldValueFix || upgradeWorkaround) && (
        <div className={styles['actions']}>
          {keepOldValueFix && (
            <Button size="small" onClick={() => dispatchEdit({ edits: keepOldValueFix.edits })}>
              {keepOldValueFix.title}
            </Button>
          )}
          {upgradeWorkaround && (
            <Button variant="link" onClick={() => navigate('install')}>
              {formatWayForwardTitle(upgradeWorkaround)}
            </Button>
          )}
        </div>
      )}
    </>
  )
}
