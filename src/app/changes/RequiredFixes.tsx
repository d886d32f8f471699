import type { Finding } from '../../core/index.ts'
import type { Plan, PlanStep } from '../../operate/plan/plan.ts'
import { t } from '../../i18n/index.ts'
import { Button, ButtonLink } from '../../ui/Button.tsx'
import { buildFindingKey, FindingCard } from '../base/components/FindingCard.tsx'
import { runKeepingFocus } from '../base/components/keep-focus.ts'
import { goToSettingField } from '../base/routing/open-field.ts'
import { findQuestionPath } from '../base/routing/question-of-finding.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { useWizard } from '../base/state/store.ts'
import { findSettingTitle } from '../base/text/setting-title.ts'
import { openReplacementCluster } from '../import/open-release.ts'
import styles from './RequiredFixes.module.css'

// Some steps of an upgrade plan ask the user to change the configuration instead of running a command. The
// controls in this file make that change, or lead to the setting.

/** The IDs of the plan steps that list errors. */
const errorStepIds: ReadonlySet<string> = new Set([
  'fix-values', // Helm rejects the new values.
  'fix-errors', // Our checks find errors in the new values.
  'fix-running', // The running values have errors with a newer chart version.
])

/** Shows the errors that the user must fix before the upgrade, and buttons for the ways to proceed. */
export function RequiredFixes({ plan }: { readonly plan: Plan }): React.JSX.Element | null {
  const findings = useWizard(({ view }) => view.findings)
  const hasErrorStep = plan.steps.some(({ id }) => errorStepIds.has(id))
  const errors = hasErrorStep ? findings.filter(isErrorInValues) : []
  const stepsWithEdits = plan.steps.filter(({ edits }) => edits !== undefined)
  // If something prevents the upgrade, the plan lists no upgrades.
  const isBlocked = plan.upgrades.length === 0
  const needsNewCluster = isBlocked && hasUnavoidableEffect(plan)
  const hasButtons = isBlocked || stepsWithEdits.length > 0
  if (errors.length === 0 && !hasButtons) return null
  return (
    <div className={styles['fixes']}>
      {errors.map((finding) => (
        <FindingCard key={buildFindingKey(finding)} finding={finding} links={buildSettingLinks(finding)} />
      ))}
      {hasButtons && (
        <div className={styles['buttons']}>
          {stepsWithEdits.map((step) => (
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

/** A button that applies the edits of a step to the form. Nothing is shown if the step has no edits. */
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

/**
 * Checks whether a finding is an error that the user fixes in the values. A finding with an
 * `upgradeWorkaround` is solved by manual steps or by a new virtual cluster instead, and the plan already
 * explains those.
 */
function isErrorInValues({ severity, upgradeWorkaround }: Finding): boolean {
  return severity === 'error' && !upgradeWorkaround
}

/**
 * Checks whether the change does harm that no setting can avoid. The user then needs a new virtual cluster.
 *
 * For each such effect, the plan has a "Do not make this change" step. The ID of that step is the name of the
 * effect.
 */
function hasUnavoidableEffect({ steps, effects }: Plan): boolean {
  const stepIds = new Set(steps.map(({ id }) => id))
  return effects.some(({ name }) => stepIds.has(name))
}

function buildSettingLinks(finding: Finding) {
  const mainPath = findQuestionPath(finding) ?? finding.paths[0]
  if (!mainPath) return []
  return [{ title: t`Go to setting`, onClick: () => goToSettingField(mainPath) }]
}
