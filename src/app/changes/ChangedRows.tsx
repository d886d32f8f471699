import {
  type ChangeAnalysis,
  formatEffectGroupTitle,
  isProblemGroup,
} from '../../core/cluster/changes/index.ts'
import { type Finding, isPathPrefix, type Path } from '../../core/index.ts'
import { StatusText } from '../../ui/Panel.tsx'
import { BreakAfterDots } from '../../ui/Text.tsx'
import { versionRowId } from '../../wizard/summary/change-rows.ts'
import type { RunningChanges } from '../../wizard/summary/running-changes.ts'
import { buildFindingKey, FindingCard } from '../base/components/FindingCard.tsx'
import { useWizard } from '../base/state/store.ts'
import { openSummaryRowControl } from '../base/routing/open-control.ts'
import { navigate } from '../base/routing/route.ts'
import styles from './Changes.module.css'
import { ChangeRow, WideRow } from './ChangeTable.tsx'
import { Effects } from './Effects.tsx'
import { focusTargetVersion } from './TargetVersion.tsx'

// The rows of "What changes" that come from the values, each with the effects that it alone has.

interface ChangedRowsProps {
  readonly analysis: ChangeAnalysis
  readonly changes: RunningChanges
  readonly isInApply?: boolean
}

export function ChangedRows({ analysis, changes, isInApply }: ChangedRowsProps): React.JSX.Element {
  const openVersion = isInApply ? () => navigate('start') : focusTargetVersion
  return (
    <>
      {analysis.newRelease.helmRejections.length > 0 && (
        <RejectionRow analysis={analysis} changes={changes} />
      )}
      {changes.rows.map(({ id, title, lines, control, isMigration }) => {
        const ownEffects = changes.effects.filter(({ rowId }) => rowId === id)
        const problem = ownEffects.find(({ group }) => isProblemGroup(group))
        const openControl = control ? () => openSummaryRowControl(control) : undefined
        return (
          <ChangeRow
            key={id}
            title={title}
            onOpen={id === versionRowId ? openVersion : openControl}
            lines={isMigration ? [] : lines}
            label={problem && formatEffectGroupTitle(problem.group, analysis.effects)}
          >
            {isMigration &&
              lines.map(({ after }) => (
                <p key={after}>
                  <BreakAfterDots text={after} />
                </p>
              ))}
            <Effects effects={ownEffects} isInApply={isInApply} />
          </ChangeRow>
        )
      })}
    </>
  )
}

/** Error findings replace the effect where there are any, because they explain it, and offer fixes. */
function RejectionRow({ analysis, changes }: ChangedRowsProps): React.JSX.Element {
  const errors = listFirstErrorPerSetting(useWizard(({ view }) => view.findings))
  const title = formatEffectGroupTitle('refused', analysis.effects)
  return (
    <WideRow label={title}>
      <StatusText tone="warning">{title}</StatusText>
      {errors.length > 0 ? (
        <div className={styles['findings']}>
          {errors.map((finding) => (
            <FindingCard key={buildFindingKey(finding)} finding={finding} isBrief />
          ))}
        </div>
      ) : (
        <Effects effects={changes.effects} />
      )}
    </WideRow>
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
