import { useMemo } from 'react'
import { type ChangeAnalysis, isProblemGroup } from '../../core/cluster/changes/index.ts'
import { type Config, doPathsOverlap } from '../../core/index.ts'
import type { Plan } from '../../operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Panel, PanelRow, StatusText } from '../../ui/Panel.tsx'
import { describeRunningChanges, type RunningChanges } from '../../wizard/summary/running-changes.ts'
import { pageActionEnvironment } from '../base/state/dispatch.ts'
import { openReplacementCluster } from '../import/open-release.ts'
import { ChangedRows } from './ChangedRows.tsx'
import { ChangeTable, WideRow } from './ChangeTable.tsx'
import { Effects } from './Effects.tsx'
import { StepFixButton } from './RequiredFixes.tsx'
import styles from './Changes.module.css'

interface CannotUpgradePanelProps {
  readonly analysis: ChangeAnalysis
  readonly config: Config
  readonly plan: Plan
  readonly rebuildFold: React.ReactNode
}

/**
 * Shown instead of the upgrade commands if a running virtual cluster cannot be changed in this way. It offers
 * to revert each refused change, or to start a new virtual cluster.
 */
export function CannotUpgradePanel({
  analysis,
  config,
  plan,
  rebuildFold,
}: CannotUpgradePanelProps): React.JSX.Element {
  const refusals = useMemo(
    () => pickRefusals(describeRunningChanges(config, analysis, pageActionEnvironment)),
    [config, analysis],
  )
  const effectsWithoutRow = refusals.effects.filter(({ rowId }) => rowId === undefined)
  const keptPaths = refusals.effects
    .flatMap(({ keepOldValueFixes }) => keepOldValueFixes)
    .flatMap(({ edits }) => edits.map(({ path }) => path))
  // A step with edits reverts one setting.
  const otherRevertingSteps = plan.steps.filter(
    ({ edits }) => edits?.every(({ path }) => !keptPaths.some((kept) => doPathsOverlap(kept, path))) === true,
  )
  const rowCount = refusals.rows.length
  const canRebuild = analysis.listEtcdRebuildObstacles()?.length === 0
  // Despite its name, this class only gives a message its padding and muted text.
  const messageBoxClass = styles['same']
  return (
    <Panel className={styles['refusals']}>
      <PanelRow>
        <StatusText tone="error">
          {rowCount > 1 ? t`${rowCount} changes cannot be applied` : analysis.describeWorstEffect().title}
        </StatusText>
      </PanelRow>
      <ChangeTable>
        <ChangedRows analysis={analysis} changes={refusals} isInApply />
        {effectsWithoutRow.length > 0 && (
          <WideRow>
            <Effects effects={effectsWithoutRow} isInApply />
          </WideRow>
        )}
      </ChangeTable>
      <div className={messageBoxClass}>
        <p>{describeMissingCommands(rowCount, canRebuild)}</p>
        {otherRevertingSteps.map((step) => (
          <p key={step.id}>
            <StepFixButton step={step} />
          </p>
        ))}
        {keptPaths.length === 0 && otherRevertingSteps.length === 0 && (
          <p>
            <a href="#start">{t`Revert a change, or choose another version`}</a>
          </p>
        )}
        {rebuildFold}
        <p>
          {canRebuild
            ? t`Or install a second virtual cluster, migrate the workloads, then delete this one.`
            : t`To make the change, install a second virtual cluster, migrate the workloads, then delete this one.`}{' '}
          {t`The two must not share a database, an external etcd, a backup location or a host name.`}
        </p>
        <p>
          <Button onClick={openReplacementCluster}>{t`Start a new cluster with these values`}</Button>
        </p>
      </div>
    </Panel>
  )
}

function describeMissingCommands(rowCount: number, canRebuild: boolean): string {
  if (canRebuild) return t`A plain upgrade cannot do this.`
  return rowCount > 1
    ? t`There are no commands until these changes are reverted.`
    : t`There are no commands until this change is reverted.`
}

/** A change that only needs manual steps is not refused: the plan has them once the others are reverted. */
function pickRefusals({ rows, effects }: RunningChanges): RunningChanges {
  const refusals = effects.filter(
    ({ group, upgradeWorkaround }) => isProblemGroup(group) && upgradeWorkaround !== 'steps',
  )
  return { rows: rows.filter(({ id }) => refusals.some(({ rowId }) => rowId === id)), effects: refusals }
}
