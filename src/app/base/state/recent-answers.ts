import { create } from 'zustand'
import { useWizard } from './store.ts'
import type { WizardState } from './wizard-state.ts'

// Keeps a log of the answers that the user gave to the questions of the current step, so that a note below
// each control can describe their side effects.

/** An answer that the user gave on the current step, with the states before and after it. */
export interface RecentAnswer {
  readonly controlId: string
  readonly stateBefore: WizardState
  readonly stateAfter: WizardState
}

/**
 * The latest answer of each control, oldest first. They are kept until the user leaves the step: if the note
 * below one control vanished at a click on the next one, that control would jump.
 */
export const useRecentAnswerLog = create<readonly RecentAnswer[]>()(() => [])

/** Tells zustand to replace the list, instead of merging it like an object. */
const shouldReplaceState = true

export function logRecentAnswer(newAnswer: RecentAnswer): void {
  const answersOfOtherControls = useRecentAnswerLog
    .getState()
    .filter((answer) => answer.controlId !== newAnswer.controlId)
  useRecentAnswerLog.setState([...answersOfOtherControls, newAnswer], shouldReplaceState)
}

/** Empties the log. The answers themselves stay in the config. */
export function clearRecentAnswerLog(): void {
  useRecentAnswerLog.setState([], shouldReplaceState)
}

/** Whether the answer is part of the current config, which means that it was not undone. */
export function isAnswerInEffect(answer: RecentAnswer, { config, history }: WizardState): boolean {
  const configAfterAnswer = answer.stateAfter.config
  return config === configAfterAnswer || history.canReturnTo(configAfterAnswer)
}

/** Returns the latest answer to one of these controls; null if there is none, or if it was undone. */
export function useRecentAnswer(controlIds: readonly string[]): RecentAnswer | null {
  const latestAnswer = useRecentAnswerLog((answers) =>
    answers.findLast((answer) => controlIds.includes(answer.controlId)),
  )
  return useWizard((state) => (latestAnswer && isAnswerInEffect(latestAnswer, state) ? latestAnswer : null))
}
