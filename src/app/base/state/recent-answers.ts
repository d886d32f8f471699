import { create } from 'zustand'
import { useWizard } from './store.ts'
import type { WizardState } from './wizard-state.ts'

// Remembers the options ("answers") that the user chose on the current step, so that a note below each
// control can describe their side effects.

/** An answer that the user gave on the current step, with the states before and after it. */
export interface RecentAnswer {
  readonly control: string
  readonly before: WizardState
  readonly after: WizardState
}

/**
 * The latest answer of each control, oldest first. They are kept until the user leaves the step: if the note
 * below one control vanished at a click on the next one, that control would jump.
 */
export const useRecentAnswers = create<readonly RecentAnswer[]>()(() => [])

export const rememberAnswer = (answer: RecentAnswer): void =>
  useRecentAnswers.setState(
    (answers) => [...answers.filter(({ control }) => control !== answer.control), answer],
    true,
  )

export const forgetAnswers = (): void => useRecentAnswers.setState([], true)

/** Whether the answer is part of the current config, which means that it was not undone. */
export const isAnswerInEffect = ({ after }: RecentAnswer, { config, undoStack }: WizardState): boolean =>
  config === after.config || undoStack.includes(after.config)

/** The latest answer to one of these controls; null if there is none, or if it was undone. */
export function useRecentAnswer(controls: readonly string[]): RecentAnswer | null {
  const answer = useRecentAnswers((answers) => answers.findLast(({ control }) => controls.includes(control)))
  return useWizard((state) => (answer && isAnswerInEffect(answer, state) ? answer : null))
}
