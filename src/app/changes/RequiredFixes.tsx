import type { Finding } from '../../core/index.ts'
import type { Plan, PlanStep } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button, ButtonLink } from '../../ui/Button.tsx'
import { buildFindingKey, FindingCard } from '../base/components/FindingCard.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { openField } from '../base/routing/open-field.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { findSettingTitle } from '../base/text/setting-name.ts'
import { openReplacementCluster } from '../import/open-release.ts'
import styles from './RequiredFixes.module.css'

// Some steps of a plan ask for a change of the configuration, and not for a command. These controls make that
// change, or lead to the place for it, so that Apply is never a dead end.

/** The steps that list errors of the new values. */
const errorStepIds: ReadonlySet<string> = new Set(['fix-values', 'fix-errors', 'fix-running'])

const buildSettingLinks = ({ paths: [path] }: Finding) =>
  path ? [{ title: t`Go to setting`, onClick: () => openField(path) }] : []

/** Makes the edits of a step in the form. Null if the step has none. */
export function CorrectionButton({
  step: { title, edits },
}: {
  readonly step: PlanStep
}): React.JSX.Element | null {
  if (!edits?.[0]) return null
  return (
    <Button onClick={() => runKeepingFocus(() => dispatchEdit({ edits }))}>
      {`${title}: ${findSettingTitle(edits[0].path)}`}
    </Button>
  )
}

export function RequiredFixes({
  plan: { steps, upgrades, effects },
}: {
  readonly plan: Plan
}): React.JSX.Element | null {
  const findings = useWizard(({ view }) => view.findings)
  const listsErrors = steps.some(({ id }) => errorStepIds.has(id))
  // A finding with `forward` is about the upgrade itself, and would only lead back to this page.
  const errors = listsErrors
    ? findings.filter(({ severity, upgradeWorkaround }) => severity === 'error' && !upgradeWorkaround)
    : []
  const corrections = steps.filter(({ edits }) => edits)
  const isStopped = upgrades.length === 0
  // The step for an effect that no setting avoids has the ID of that effect.
  const needsNewCluster = isStopped && effects.some(({ name }) => steps.some(({ id }) => id === name))
  const hasButtons = isStopped || corrections.length > 0
  if (errors.length === 0 && !hasButtons) return null
  return (
    <div className={styles['fixes']}>
      {errors.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} links={buildSettingLinks(finding)} />
      ))}
      {hasButtons && (
        <div className={styles['buttons']}>
          {corrections.map((step) => (
            <CorrectionButton key={step.id} step={step} />
          ))}
          {needsNewCluster && (
            <Button onClick={openReplacementCluster}>{t`Start a new cluster with these values`}</Button>
          )}
          {isStopped && (
            <ButtonLink href="#start">{t`Revert a change, or choose another version`}</ButtonLink>
          )}
        </div>
      )}
    </div>
  )
}
