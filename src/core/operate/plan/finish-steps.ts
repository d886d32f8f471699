import { addHostGuardsToBlocks } from '../runbook/host-guard.ts'
import type { RunbookBlock } from '../runbook/write.ts'
import { type PlanInput, type PlanStep, getReleaseForCommands } from './input.ts'

/**
 * Prepares the steps of an upgrade plan for output: it guards their commands against the wrong cluster, and
 * removes repeated texts.
 */
export const finishPlanSteps = (input: PlanInput, steps: readonly PlanStep[]): readonly PlanStep[] =>
  removeRepeatedTexts(addHostGuards(input, steps))

/**
 * Adds the checks that kubectl points to the host cluster. Standalone and the Docker driver have no host
 * cluster, so they get none.
 */
function addHostGuards(input: PlanInput, steps: readonly PlanStep[]): readonly PlanStep[] {
  if (input.runningRelease.deploymentMode) return steps
  const target = { config: { release: getReleaseForCommands(input) } }
  return steps.map((step) => ({ ...step, blocks: addHostGuardsToBlocks(target, step.blocks) }))
}

/** Removes the notes and warnings that the plan has already shown. */
function removeRepeatedTexts(steps: readonly PlanStep[]): readonly PlanStep[] {
  const shownTexts = new Set<string>()
  const shortenedSteps: PlanStep[] = []
  for (const step of steps) {
    const { id, title, edits, isOptional } = step
    const blocks = removeRepeatsInStep(step, shownTexts)
    shortenedSteps.push({ id, title, blocks, ...(edits && { edits }), ...(isOptional && { isOptional }) })
  }
  return shortenedSteps
}

/**
 * Returns the blocks of a step without the texts in `shownTexts`, and adds its new texts to that set.
 *
 * The reader follows only one of rollback and restore, so neither step counts as having shown a text, and
 * both keep their warnings. A step that corrects the values keeps its explanation.
 */
function removeRepeatsInStep(step: PlanStep, shownTexts: Set<string>): readonly RunbookBlock[] {
  const isRecoveryStep = step.id === 'roll-back' || step.id === 'restore'
  const keepsRemarks = isRecoveryStep || step.edits !== undefined
  const blocks: RunbookBlock[] = []
  for (const block of step.blocks) {
    // A "lead" text introduces the next block, so it must stay even if it repeats.
    const isRemark = block.kind === 'warning' || (block.kind === 'text' && !block.introducesNextBlock)
    if (block.kind === 'command' && block.note !== undefined) {
      const { note, ...blockWithoutNote } = block
      blocks.push(shownTexts.has(note) ? blockWithoutNote : block)
      if (!isRecoveryStep) shownTexts.add(note)
    } else if (isRemark && !keepsRemarks) {
      if (!shownTexts.has(block.text)) blocks.push(block)
      shownTexts.add(block.text)
    } else {
      blocks.push(block)
    }
  }
  return blocks
}
