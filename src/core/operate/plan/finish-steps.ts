import { addWrongClusterGuards } from '../runbook/host-guard.ts'
import type { RunbookBlock } from '../runbook/write.ts'
import { type PlanInput, type PlanStep, getReleaseForCommands } from './input.ts'

/**
 * Prepares the steps of an upgrade plan for output: it guards their commands against the wrong cluster, and
 * removes repeated texts.
 */
export const addGuardsAndRemoveRepeats = (
  input: PlanInput,
  steps: readonly PlanStep[],
): readonly PlanStep[] => removeRepeatedTexts(addHostGuards(input, steps))

/**
 * Adds the checks that kubectl points to the host cluster. Standalone and the Docker driver have no host
 * cluster, so they get none.
 */
function addHostGuards(input: PlanInput, steps: readonly PlanStep[]): readonly PlanStep[] {
  const hasHostCluster = !input.runningRelease.deploymentMode
  if (!hasHostCluster) return steps
  const commandTarget = { config: { release: getReleaseForCommands(input) } }
  return steps.map((step) => ({ ...step, blocks: addWrongClusterGuards(commandTarget, step.blocks) }))
}

/** Shows each paragraph, warning and note below a command only the first time that it occurs in the plan. */
function removeRepeatedTexts(steps: readonly PlanStep[]): readonly PlanStep[] {
  const shownTexts = new Set<string>()
  const shortenedSteps: PlanStep[] = []
  for (const step of steps) {
    const blocks = removeRepeatsAndRecordTexts(step, shownTexts)
    shortenedSteps.push(copyStepForOutput(step, blocks))
  }
  return shortenedSteps
}

/** Copies only the fields of `PlanStep`. Some steps have further fields that must not reach the output. */
function copyStepForOutput(
  { id, title, edits, isOptional }: PlanStep,
  blocks: readonly RunbookBlock[],
): PlanStep {
  let step: PlanStep = { id, title, blocks }
  if (edits) step = { ...step, edits }
  if (isOptional) step = { ...step, isOptional }
  return step
}

/** Returns the blocks of a step without the texts in `shownTexts`, and adds its new texts to that set. */
function removeRepeatsAndRecordTexts(step: PlanStep, shownTexts: Set<string>): readonly RunbookBlock[] {
  // The user follows at most one of the two recovery steps, so neither may rely on a text of the other. A
  // recovery step therefore adds nothing to `shownTexts`, and loses only command notes from ordinary steps.
  const isRecoveryStep = step.id === 'roll-back' || step.id === 'restore'
  if (isRecoveryStep) return step.blocks.map((block) => removeShownCommandNote(block, shownTexts))

  // A step that corrects the values keeps its paragraphs and warnings, because they give the reason.
  const isCorrectionStep = step.edits !== undefined
  const blocks: RunbookBlock[] = []
  for (const block of step.blocks) {
    if (block.kind === 'command') {
      blocks.push(removeShownCommandNote(block, shownTexts))
      if (block.note !== undefined) shownTexts.add(block.note)
    } else {
      const removableText = isCorrectionStep ? null : findRemovableText(block)
      const isRepeat = removableText !== null && shownTexts.has(removableText)
      if (!isRepeat) blocks.push(block)
      if (removableText !== null) shownTexts.add(removableText)
    }
  }
  return blocks
}

/**
 * Returns the text of a warning, or of a paragraph that the next block does not depend on; otherwise null.
 */
function findRemovableText(block: RunbookBlock): string | null {
  if (block.kind === 'warning') return block.text
  if (block.kind === 'text' && !block.introducesNextBlock) return block.text
  return null
}

/** Removes the note below a command, such as "You should see …", if it has been shown before. */
function removeShownCommandNote(block: RunbookBlock, shownTexts: ReadonlySet<string>): RunbookBlock {
  if (block.kind !== 'command') return block
  const { note, ...blockWithoutNote } = block
  return note !== undefined && shownTexts.has(note) ? blockWithoutNote : block
}
