import type { Finding } from '../../core/index.ts'
import type { Plan, PlanStep } from '../../core/operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button, ButtonLink } from '../../ui/Button.tsx'
import { buildFindingKey, FindingCard } from '../base/components/FindingCard.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { goToSettingField } from '../base/routing/open-field.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { findSettingTitle } from '../base/text/setting-title.ts'
import { openReplacementCluster } from '../import/open-release.ts'
import styles from './RequiredFixes.module.css'

// Some steps of an upgrade plan ask for a change of the configuration, and not for a command. These controls
// make that change, or lead to the place for it, so that the user is never stuck in the plan.

/** The steps that list errors of the new values. */
const errorStepIds: ReadonlySet<string> = new Set(['fix-values', 'fix-errors', 'fix-running'])

/** Shows the errors that the user must fix before the upgrade, and buttons for the ways to proceed. */
export function RequiredFixes({ plan }: { readonly plan: Plan }): React.JSX.Element | null {
  const findings = useWizard(({ view }) => view.findings)
  const hasErrorStep = plan.steps.some(({ id }) => errorStepIds.has(id))
  const errors = hasErrorStep ? findings.filter(isErrorInValues) : []
  const stepsWithFix = plan.steps.filter(({ edits }) => edits !== undefined)
  // A plan contains no upgrade command if the change cannot be made as it is.
  const isBlocked = plan.upgrades.length === 0
  const needsNewCluster = isBlocked && hasUnavoidableEffect(plan)
  const hasButtons = isBlocked || stepsWithFix.length > 0
  if (errors.length === 0 && !hasButtons) return null
  return (
    <div className={styles['fixes']}>
      {errors.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} links={buildSettingLinks(finding)} />
      ))}
      {hasButtons && (
        <div className={styles['buttons']}>
          {stepsWithFix.map((step) => (
            <StepFixButton key={step.id} step={step} />
          ))}
          {needsNewCluster && (
            <Button onClick={openReplacementCluster}>{t`Start a new cluster with these values`}</Button>
          )}
          {isBlocked && (
            <ButtonLink href="#start">{t`Revert a change, or choose another version`}</ButtonLink>
          )}
        </div>
      )}
    </div>
  )
}

/** A button that makes the edits of a step in the form. Nothing is shown if the step has none. */
export function StepFixButton({ step }: { readonly step: PlanStep }): React.JSX.Element | null {
  const { title, edits = [] } = step
  const [firstEdit] = edits
  if (!firstEdit) return null
  return (
    <Button onClick={() => runKeepingFocus(() => dispatchEdit({ edits }))}>
      {`${title}: ${findSettingTitle(firstEdit.path)}`}
    </Button>
  )
}

/** An error with an upgrade workaround is about the upgrade itself, and would only lead back to this plan. */
function isErrorInValues({ severity, upgradeWorkaround }: Finding): boolean {
  return severity === 'error' && !upgradeWorkaround
}

/**
 * Checks whether the change has an effect that no setting can avoid. The plan gives such an effect a step of
 * its own, whose ID is the name of the effect.
 */
function hasUnavoidableEffect({ steps, effects }: Plan): boolean {
  const stepIds = new Set(steps.map(({ id }) => id))
  return effects.some(({ name }) => stepIds.has(name))
}

function buildSettingLinks({ paths }: Finding) {
  const [mainPath] = paths
  if (!mainPath) return []
  return [{ title: t`Go to setting`, onClick: () => goToSettingField(mainPath) }]
}
