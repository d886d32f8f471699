import { t } from '../../../i18n/index.ts'
import { isRecoveryStep } from '../recovery/recovery-steps.ts'
import { addWrongClusterGuards } from '../../runbook/host-guard.ts'
import type { RunbookBlock } from '../../runbook/write.ts'
import { type PlanInput, type PlanStep, getPrintedNames } from '../input.ts'

/**
 * Prepares the steps of an upgrade plan for output: it guards their commands against the wrong cluster,
 * names the way back, and removes repeated texts.
 */
export const addGuardsAndRemoveRepeats = (
  input: PlanInput,
  steps: readonly PlanStep[],
): readonly PlanStep[] => removeRepeatedTexts(addHostGuards(input, nameWayBack(steps)))

/** Names the steps by their titles, because the page numbers the way back by itself. */
function nameWayBack(steps: readonly PlanStep[]): readonly PlanStep[] {
  const titles = new Set(steps.filter(isRecoveryStep).map(({ title }) => `"${title}"`))
  if (titles.size === 0) return steps
  const wayBack = t`The way back is the step ${[...titles].reduce((list, title) => t`${list} or ${title}`)}.`
  const addWayBack = (block: RunbookBlock): RunbookBlock =>
    block.kind === 'command' && block.isCheckpoint ? { ...block, note: `${block.note} ${wayBack}` } : block
  return steps.map((step) => (isRecoveryStep(step) ? step : { ...step, blocks: step.blocks.map(addWayBack) }))
}

/**
 * Adds the checks that kubectl points to the host cluster. Standalone and the Docker driver have no host
 * cluster, so they get none.
 */
function addHostGuards(input: PlanInput, steps: readonly PlanStep[]): readonly PlanStep[] {
  const hasHostCluster = !input.runningRelease.deploymentMode
  if (!hasHostCluster) return steps
  const commandTarget = { config: { release: getPrintedNames(input) } }
  return steps.map((step) => ({ ...step, blocks: addWrongClusterGuards(commandTarget, step.blocks) }))
}

/**
 * Shows a text only the first time that it occurs in the plan. This applies to paragraphs, to warnings, and
 * to the notes of commands.
 */
function removeRepeatedTexts(steps: readonly PlanStep[]): readonly PlanStep[] {
  const shownTexts = new Set<string>()
  const shortenedSteps: PlanStep[] = []
  for (const step of steps) {
    // The user may skip a recovery step, so its texts are not recorded as shown. A recovery step keeps all
    // its paragraphs and warnings, and loses only the repeated notes of commands.
    const isOptionalBackup = step.id === 'back-up' && step.isOptional
    const blocks =
      isRecoveryStep(step) || isOptionalBackup
        ? step.blocks.map((block) => removeShownCommandNote(block, shownTexts))
        : removeRepeatsAndRecordTexts(step, shownTexts)
    shortenedSteps.push(copyStepForOutput(step, blocks))
  }
  return shortenedSteps
}

/**
 * Copies only the fields of `PlanStep`. Subtypes have internal fields, such as `isBackup`, that must not
 * reach the output.
 */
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
  // A step with edits corrects the values. It keeps its paragraphs and warnings, because they say why the
  // correction is needed.
  const isCorrectionStep = step.edits !== undefined
  const blocks: RunbookBlock[] = []
  for (const block of step.blocks) {
    if (block.kind === 'command') {
      blocks.push(removeShownCommandNote(block, shownTexts))
      if (block.note !== undefined) shownTexts.add(block.note)
    } else if (isCorrectionStep || !isRemovableText(block)) {
      blocks.push(block)
    } else if (!shownTexts.has(block.text)) {
      blocks.push(block)
      shownTexts.add(block.text)
    }
  }
  return blocks
}

/** A paragraph that introduces the next block must stay. Other paragraphs and all warnings can be removed. */
function isRemovableText(block: RunbookBlock): block is Extract<RunbookBlock, { kind: 'warning' | 'text' }> {
  return block.kind === 'warning' || (block.kind === 'text' && !block.introducesNextBlock)
}

/** Removes the note below a command, such as "You should see …", if it has been shown before. */
function removeShownCommandNote(block: RunbookBlock, shownTexts: ReadonlySet<string>): RunbookBlock {
  if (block.kind !== 'command') return block
  const { note, ...blockWithoutNote } = block
  return note !== undefined && shownTexts.has(note) ? blockWithoutNote : block
}
