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
  // A shared link can omit some of the running or new values. The list of effects may then be incomplete.
  const mayEffectsBeIncomplete = analysis.hasMissingValues
  const doesHelmRejectNewValues = analysis.newRelease.helmRejections.length > 0

  const groupTitle = formatEffectGroupTitle(group, analysis.effects)
  // The note holds for the whole group, such as "The API is unavailable for 20 seconds to 2 minutes".
  const groupNote = mayEffectsBeIncomplete ? '' : formatEffectGroupNote(group, analysis.effects)

  if (group === 'refused' && doesHelmRejectNewValues) {
    // Error findings replace the rows, because they explain why Helm fails, and offer fixes.
    const errors = listFirstErrorPerSetting(findings)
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
          isEffectUnknown={mayEffectsBeIncomplete || doesHelmRejectNewValues}
        />
      ))}
    </tbody>
  )
}

/**
 * Lists the findings that are errors, without repetitions. For example, after an error about
 * `sync.toHost.pods`, a later error about `sync.toHost.pods` or about its parent `sync.toHost` is left out.
 */
function listFirstErrorPerSetting(findings: readonly Finding[]): readonly Finding[] {
  const firstErrors: Finding[] = []
  const reportedPaths: Path[] = []
  const isReportedOrParentOfReported = (path: Path): boolean =>
    reportedPaths.some((reportedPath) => isPathPrefix(path, reportedPath))
  for (const error of findings.filter(({ severity }) => severity === 'error')) {
    const [mainPath] = error.paths
    const isRepetition = mainPath !== undefined && isReportedOrParentOfReported(mainPath)
    if (!isRepetition) firstErrors.push(error)
    reportedPaths.push(...error.paths)
  }
  return firstErrors
}

function buildRowKey({ path, isMigratedSetting }: ChangedValueRow): string {
  // The row for the vCluster version has no path.
  const pathText = path?.join('.') ?? ''
  // A migrated setting is one that the new version has renamed or removed.
  return isMigratedSetting ? `migrated ${pathText}` : pathText
}

interface SettingRowProps {
  readonly row: ChangedValueRow
  readonly groupTitle: string
  /** Empty if another row shows the note. */
  readonly groupNote: string
  /**
   * Whether the effect could not be determined, because values are missing or Helm rejects the new values.
   */
  readonly isEffectUnknown: boolean
}

function SettingRow(props: SettingRowProps): React.JSX.Element {
  const { row } = props
  const effect = <EffectCell {...props} />
  // The explanation of a migrated setting takes the whole row.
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
  const { headline, text } = isProblemGroup(row.group)
    ? describeProblem(props)
    : { headline: null, text: describeHarmlessChange(props) }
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

/** Returns a headline, which is normally the title of the group, and the text below the headline. */
function describeProblem({ row, groupTitle, groupNote }: SettingRowProps): {
  headline: string
  text: string
} {
  // The workaround for a refused upgrade is either `steps` that the user takes by hand, or a `new-cluster`.
  const needsManualSteps = row.group === 'refused' && row.upgradeWorkaround === 'steps'
  // The explanation of such a row says the same as the title of the group, so it replaces the title.
  if (needsManualSteps) return { headline: row.explanation, text: groupNote }
  return { headline: groupTitle, text: `${row.explanation} ${groupNote}`.trim() }
}

function describeHarmlessChange({ row, groupNote, isEffectUnknown }: SettingRowProps): string {
  const specificText = `${row.explanation} ${groupNote}`.trim()
  if (specificText !== '') return specificText
  if (isEffectUnknown) return messages.unknownEffectCell()
  return row.group === 'at-once' ? messages.appliesImmediately() : messages.appliesWithRestart()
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
