import type { ChangeAnalysis } from '../../core/cluster/changes/index.ts'
import type { Plan } from '../../operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button } from '../../ui/Button.tsx'
import { Panel, StatusText } from '../../ui/Panel.tsx'
import { openReplacementCluster } from '../import/open-release.ts'
import { StepFixButton } from './RequiredFixes.tsx'
import styles from './Changes.module.css'

interface CannotUpgradePanelProps {
  readonly analysis: ChangeAnalysis
  readonly plan: Plan
}

/**
 * Shown instead of the upgrade commands if a running virtual cluster cannot be changed in this way. It offers
 * to revert the change, or to start a new virtual cluster.
 */
export function CannotUpgradePanel({ analysis, plan }: CannotUpgradePanelProps): React.JSX.Element {
  const worstEffect = analysis.describeWorstEffect()
  // A step with edits reverts one setting.
  const revertingSteps = plan.steps.filter(({ edits }) => edits !== undefined)
  // Despite its name, this class only gives a message its padding and muted text.
  const messageBoxClass = styles['same']
  return (
    <Panel className={messageBoxClass}>
      <StatusText tone="error">{worstEffect.title}</StatusText>
      <p>
        {worstEffect.detail} {t`There are no commands until this change is reverted.`}
      </p>
      {revertingSteps.map((step) => (
        <p key={step.id}>
          <StepFixButton step={step} />
        </p>
      ))}
      {revertingSteps.length === 0 && (
        <p>
          <a href="#start">{t`Revert a change, or choose another version`}</a>
        </p>
      )}
      <p>
        {t`To make the change, install a second virtual cluster, migrate the workloads, then delete this one. The two must not share a database, an external etcd, a backup location or a host name.`}
      </p>
      <p>
        <Button onClick={openReplacementCluster}>{t`Start a new cluster with these values`}</Button>
      </p>
    </Panel>
  )
}
