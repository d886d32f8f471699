import { t } from '../../../i18n/index.ts'
import { runbookBlock } from '../../runbook/write.ts'
import { buildPauseAndResumeSteps, keepArgoCdPaused } from '../automation.ts'
import type { PlanInput, PlannedUpgrade, PlanStep } from '../input.ts'
import { markStepOptional, type MergeableStep, buildUpgradeSteps } from './upgrade-steps.ts'
import { buildRecoverySteps, isRecoveryStep } from '../recovery/recovery-steps.ts'

/**
 * Returns the steps of an upgrade plan that change the cluster: those of the required upgrades, the way back,
 * and those of the optional upgrades. The user may stop after the required upgrades, so each group pauses and
 * resumes the installer's automatic syncs or rollbacks by itself.
 */
export function buildUpgradeAndRecoverySteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly MergeableStep[] {
  const steps = buildUpgradeSteps(input, upgrades).filter(({ blocks }) => blocks.length > 0)
  // The way back is taken while the automation is paused.
  const pausedSteps = surroundWithPause(input, {
    upgrades: upgrades.filter(({ isOptional }) => !isOptional),
    steps: [...steps.filter(({ isOptional }) => !isOptional), ...buildRecoverySteps(input, upgrades)],
  })
  const optionalSteps = surroundWithPause(input, {
    upgrades: upgrades.filter(({ isOptional }) => isOptional),
    steps: steps.filter(({ isOptional }) => isOptional),
    // The suffix keeps the IDs apart from those of the pause around the required steps.
    adaptAddedStep: (step) => markStepOptional({ ...step, id: `${step.id}-again` }),
  })
  const resumeStep = pausedSteps.find(({ id }) => id === 'automation-on')
  const resumeBlocks = resumeStep
    ? [runbookBlock.text(t`Afterwards, do the step "${resumeStep.title}".`)]
    : []
  return [
    ...pausedSteps.filter((step) => !isRecoveryStep(step)),
    ...pausedSteps
      .filter(isRecoveryStep)
      .map((step) => ({ ...step, blocks: [...step.blocks, ...resumeBlocks] })),
    ...optionalSteps,
  ]
}

/** Either the required or the optional upgrades, with their steps. */
interface UpgradeGroup {
  readonly upgrades: readonly PlannedUpgrade[]
  readonly steps: readonly MergeableStep[]
  /**
   * Is applied to the two steps that are added around the group: the one that pauses, and the one that
   * resumes.
   */
  readonly adaptAddedStep?: (step: PlanStep) => PlanStep
}

/**
 * Puts the steps of a group between the steps that pause and resume the installer's automation, if these are
 * needed.
 */
function surroundWithPause(
  input: PlanInput,
  { upgrades, steps, adaptAddedStep = (step) => step }: UpgradeGroup,
): readonly MergeableStep[] {
  const addedSteps = buildPauseAndResumeSteps(input, upgrades, steps)
  if (!addedSteps) return steps
  const { pauseStep, resumeStep } = addedSteps
  // Applying the user's file can switch Argo CD's automatic sync on again. `keepArgoCdPaused` repeats the
  // pause after such a step.
  const allSteps = [adaptAddedStep(pauseStep), ...keepArgoCdPaused(input, steps)]
  if (resumeStep) allSteps.push(adaptAddedStep(resumeStep))
  return allSteps
}
