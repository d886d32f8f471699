import {
  type ChangedValueRow,
  type ChangeAnalysis,
  type EffectGroup,
  formatEffectGroupNote,
  formatEffectGroupTitle,
} from '../../core/cluster/changes/index.ts'
import { type Finding, isPathPrefix, type Path } from '../../core/index.ts'
import { Button } from '../../ui/Button.tsx'
import { type Tone, StatusText } from '../../ui/Panel.tsx'
import { BreakAfterDots } from '../../ui/Text.tsx'
import {
  buildFindingKey,
  FindingCard,
  formatUpgradeWorkaroundTitle,
} from '../base/components/FindingCard.tsx'
import { navigate } from '../base/routing/route.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import styles from './Changes.module.css'
import { ChangeRow, ChangedSettingLink, WideRow } from './ChangeTable.tsx'
import { messages } from './messages.ts'

// The table of changes groups the changed settings by their effect, such as "restarts pods". This file
// renders the rows of one group.

export const tonesByEffectGroup: Readonly<Record<EffectGroup, Tone>> = {
  // The user must revert the change.
  'take-back': 'error',
  // The upgrade would be refused.
  refused: 'warning',
  // The change restarts pods.
  restarts: 'plain',
  // The change applies immediately.
  'at-once': 'ok',
}

/** Whether the changes in a group cannot simply be applied. */
export function isProblemGroup(group: EffectGroup): boolean {
  return group === 'take-back' || group === 'refused'
}

interface EffectGroupRowsProps {
  readonly analysis: ChangeAnalysis
  readonly group: EffectGroup
  readonly rows: readonly ChangedValueRow[]
}

export function EffectGroupRows({ analysis, group, rows }: EffectGroupRowsProps): React.JSX.Element | null {
  const findings = useWizard(({ view }) => view.findings)
  if (rows.length === 0) return null
  const groupTitle = formatEffectGroupTitle(group, analysis.effects)
  // The note holds for the whole group, such as "The API is unavailable for 20 seconds to 2 minutes". If some
  // values are missing, the effects may be incomplete, so no note is shown.
  const groupNote = analysis.hasMissingValues ? '' : formatEffectGroupNote(group, analysis.effects)
  const doesHelmFail = analysis.newRelease.helmRejections.length > 0

  // If Helm fails, the group shows the error findings instead of its rows. The findings explain why Helm
  // fails, and offer fixes.
  const isRefusedByHelm = group === 'refused' && doesHelmFail
  const errors = isRefusedByHelm ? listFirstErrorPerSetting(findings) : []
  if (errors.length > 0) {
    return (
      <tbody aria-label={groupTitle}>
        <WideRow>
          <StatusText tone={tonesByEffectGroup[group]}>{groupTitle}</StatusText>
          <p>{groupNote}</p>
          <div className={styles['findings']}>
            {errors.map((finding) => (
              <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief />
            ))}
          </div>
        </WideRow>
      </tbody>
    )
  }

  // The note is shown only once, preferably in a row that has no text of its own.
  const rowWithNote = rows.find(({ explanation }) => explanation === '') ?? rows[0]
  return (
    <tbody aria-label={groupTitle}>
      {rows.map((row) => (
        <SettingRow
          key={buildRowKey(row)}
          row={row}
          groupTitle={groupTitle}
          groupNote={row === rowWithNote ? groupNote : ''}
          isEffectUnknown={analysis.hasMissingValues || doesHelmFail}
        />
      ))}
    </tbody>
  )
}

/**
 * Lists the findings that are errors. An error is left out if an earlier error concerns the same setting, or
 * a setting below it.
 */
function listFirstErrorPerSetting(findings: readonly Finding[]): readonly Finding[] {
  const firstErrors: Finding[] = []
  const reportedPaths: Path[] = []
  for (const error of findings.filter(({ severity }) => severity === 'error')) {
    const [mainPath] = error.paths
    const isReported = mainPath !== undefined && reportedPaths.some((path) => isPathPrefix(mainPath, path))
    if (!isReported) firstErrors.push(error)
    reportedPaths.push(...error.paths)
  }
  return firstErrors
}

function buildRowKey({ path, isMigratedSetting }: ChangedValueRow): string {
  // The row for the vCluster version has no path.
  const pathText = path?.join('.') ?? ''
  return isMigratedSetting ? `migrated ${pathText}` : pathText
}

interface SettingRowProps {
  readonly row: ChangedValueRow
  readonly groupTitle: string
  /** Empty if another row shows the note. */
  readonly groupNote: string
  /**
   * Whether the effects could not be determined: running values are missing, or Helm fails on the new ones.
   */
  readonly isEffectUnknown: boolean
}

function SettingRow(props: SettingRowProps): React.JSX.Element {
  const { row } = props
  const effect = <EffectCell {...props} />
  // A migrated setting is one that the new version has renamed or removed. Its explanation takes the whole
  // row.
  if (row.isMigratedSetting) return <WideRow>{effect}</WideRow>
  return (
    <ChangeRow
      name={<ChangedSettingLink path={row.path} />}
      before={row.before}
      after={row.after}
      effect={effect}
    />
  )
}

function EffectCell(props: SettingRowProps): React.JSX.Element {
  const { row } = props
  const { headline, text } = describeEffect(props)
  return (
    <>
      {headline !== null && <StatusText tone={tonesByEffectGroup[row.group]}>{headline}</StatusText>}
      {text !== '' && <p>{row.isMigratedSetting ? <BreakAfterDots text={text} /> : text}</p>}
      {row.furtherExplanations.length > 0 && (
        <details>
          <summary>{messages.showMore()}</summary>
          {row.furtherExplanations.map((sentence) => (
            <p key={sentence}>{sentence}</p>
          ))}
        </details>
      )}
      <EffectButtons row={row} />
    </>
  )
}

interface EffectDescription {
  /** A coloured line above the text; null if the change is no problem. */
  readonly headline: string | null
  readonly text: string
}

function describeEffect({ row, groupTitle, groupNote, isEffectUnknown }: SettingRowProps): EffectDescription {
  // If the change takes manual steps, the explanation of the row is the headline. The title of the group is
  // left out, because it would say the same.
  const needsManualSteps = row.group === 'refused' && row.upgradeWorkaround === 'steps'
  if (needsManualSteps) return { headline: row.explanation, text: groupNote }
  const text = `${row.explanation} ${groupNote}`.trim()
  if (isProblemGroup(row.group)) return { headline: groupTitle, text }
  if (text !== '') return { headline: null, text }
  if (isEffectUnknown) return { headline: null, text: messages.unknownEffectCell() }
  const defaultText = row.group === 'at-once' ? messages.appliesImmediately() : messages.appliesWithRestart()
  return { headline: null, text: defaultText }
}

/** Offers to keep the old value, and links to the workaround if a plain upgrade cannot make the change. */
function EffectButtons({ row }: { readonly row: ChangedValueRow }): React.JSX.Element | null {
  const { keepOldValueFix, upgradeWorkaround } = row
  if (!keepOldValueFix && !upgradeWorkaround) return null
  return (
    <div className={styles['actions']}>
      {keepOldValueFix && (
        <Button size="small" onClick={() => dispatchEdit({ edits: keepOldValueFix.edits })}>
          {keepOldValueFix.title}
        </Button>
      )}
      {upgradeWorkaround && (
        <Button variant="link" onClick={() => navigate('install')}>
          {formatUpgradeWorkaroundTitle(upgradeWorkaround)}
        </Button>
      )}
    </div>
  )
}
