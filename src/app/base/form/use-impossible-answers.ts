import { useDeferredValue, useMemo } from 'react'
import type { AnswerAction } from '../../../wizard/actions/action.ts'
import { loadedActionsModule, pageActionEnvironment } from '../state/dispatch.ts'
import { useStableValue, useWizard } from '../state/store.ts'

/** Returns the reason for each answer that needs a setting which the selected chart no longer has. */
export function useImpossibleAnswers(
  question: AnswerAction['question'],
  answers: readonly string[],
): ReadonlyMap<string, string> {
  // Each answer is tried out, which must not delay typing.
  const config = useDeferredValue(
    useWizard((state) => (state.areOutputsReady && state.catalog.missingPaths?.length ? state.config : null)),
  )
  const stableAnswers = useStableValue(answers)
  return useMemo(() => {
    const reasonsByAnswer = new Map<string, string>()
    for (const answer of stableAnswers) {
      const action = { type: 'answer', question, answer } as const
      const reason =
        config && loadedActionsModule?.explainImpossibleAnswer(config, action, pageActionEnvironment)
      if (reason) reasonsByAnswer.set(answer, reason)
    }
    return reasonsByAnswer
  }, [config, question, stableAnswers])
}
