import { t } from '../../../i18n/index.ts'
import { isUndone, toolOf } from '../../exchange/targets/tools.ts'
import { callsIn, toolBlocks, write } from '../runbook/write.ts'
import { type PlanInput, type PlannedUpgrade, type PlanStep, shownInstaller } from './input.ts'

/** The steps around those that must not be rolled back or synced by the tool itself; none if it would not do that. */
export function automationSteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  steps: readonly PlanStep[],
): readonly [off: PlanStep, on: PlanStep] | readonly [check: PlanStep] | readonly [] {
  const installer = shownInstaller(input)
  const { automation } = toolOf(installer)
  if (!automation) return []
  const { setting, off, on, check, isPause } = automation
  const isFinal = upgrades.some(({ back }) => back.kind !== 'roll-back')
  if (!isFinal && !(isPause && steps.some(({ blocks }) => isUndone({ calls: callsIn(blocks) })))) return []
  if (input.hasOwnFile && !installer.isAutomatic) {
    if (!check) return []
    const blocks = toolBlocks([check(installer)])
    return [{ id: 'automation-check', title: t`Check that Argo CD is paused`, blocks }]
  }
  const resume = on?.(installer)
  const unsure = input.hasOwnFile || isPause ? [] : [write.text(t`Skip this if your file has no ${setting}.`)]
  return [
    {
      id: 'automation-off',
      title: isPause ? t`Turn off automatic syncs` : t`Turn off automatic rollbacks`,
      blocks: [...unsure, ...toolBlocks([off(installer)])],
    },
    {
      id: 'automation-on',
      title: isPause ? t`Turn on automatic syncs again` : t`Turn on automatic rollbacks again`,
      blocks: [
        write.lead(
          resume
            ? `${t`Wait until the virtual cluster works.`} ${resume.text}`
            : t`When the virtual cluster works, put ${setting} back, and commit that.`,
        ),
        ...(resume ? [write.command(resume.commands)] : []),
      ],
    },
  ]
}
