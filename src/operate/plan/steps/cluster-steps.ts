import { buildPauseAndResumeSteps, keepArgoCdPaused } from '../automation.ts'
import type { PlanInput, PlannedUpgrade, PlanStep } from '../input.ts'
import { markStepOptional, type MergeableStep, buildUpgradeSteps } from './upgrade-steps.ts'
import { buildRecoverySteps } from '../recovery/recovery-steps.ts'

/**
 * Returns the steps of an upgrade plan that change the cluster: first those of the required upgrades, then
 * those of the optional ones. The user may stop after the required upgrades, so each group pauses and resumes
 * the installer's automatic syncs or rollbacks by itself.
 */
export function buildUpgradeAndRecoverySteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
): readonly MergeableStep[] {
  const stepsWithContent = buildUpgradeSteps(input, upgrades).filter(({ blocks }) => blocks.length > 0)
  const steps = insertRecoverySteps(input, upgrades, stepsWithContent)
  const requiredSteps = surroundWithPause(input, {
    upgrades: upgrades.filter(({ isOptional }) => !isOptional),
    steps: steps.filter(({ isOptional }) => !isOptional),
  })
  const optionalSteps = surroundWithPause(input, {
    upgrades: upgrades.filter(({ isOptional }) => isOptional),
    steps: steps.filter(({ isOptional }) => isOptional),
    // The suffix keeps the IDs apart from those of the pause around the required steps.
    adaptAddedStep: (step) => markStepOptional({ ...step, id: `${step.id}-again` }),
  })
  return [...requiredSteps, ...optionalSteps]
}

/**
 * Inserts the steps for rollback and restore right after the last required upgrade, because later steps may
 * delete what a rollback or restore needs.
 */
function insertRecoverySteps(
  input: PlanInput,
  upgrades: readonly PlannedUpgrade[],
  steps: readonly MergeableStep[],
): readonly MergeableStep[] {
  const lastRequiredId = upgrades.findLast(({ isOptional }) => !isOptional)?.id
  // An upgrade may be followed by the step `finish-or-roll-back`, which belongs to it.
  const lastRequiredIndex = steps.findLastIndex(
    ({ id, isOptional }) => !isOptional && (id === lastRequiredId || id === 'finish-or-roll-back'),
  )
  return steps.toSpliced(lastRequiredIndex + 1, 0, ...buildRecoverySteps(input, upgrades))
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
