import { apply, isSameJson } from '../../core/index.ts'
import type { FormState } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import { withoutOwnedValues } from '../set-ups/items.ts'
import { mergeChanges } from '../set-ups/merge.ts'
import type { SetUp } from '../set-ups/set-up.ts'
import { listEarlierAnswers, withEarlierAnswers } from './aside.ts'
import { type LoadedCharts, buildFormState } from './question-input.ts'
import type { Config } from '../../core/config.ts'

// Keeps set-ups consistent with the rest of the config after a change. A set-up is a feature that takes
// several settings, such as etcd backups. It may require something (etcd), and it may need settings elsewhere
// (a rule in a network policy).

/**
 * Removes the settings of a set-up when its requirement stops being met, and restores them when it is met
 * again. For example, the etcd backup job is removed together with etcd, and returns with it.
 *
 * The removed settings are saved like those of an earlier answer, as the answer `met` to a question
 * `requires.<set-up>`.
 */
function suspendOrResume(setUp: SetUp, oldInput: FormState, { config, view }: FormState): Config {
  const isMet = setUp.precondition?.(config, view)
  const wasMet = setUp.precondition?.(oldInput.config, oldInput.view)
  if (isMet === wasMet) return config

  const questionId = `requires.${setUp.question?.questionId}`
  const [savedAnswer] = listEarlierAnswers(config, questionId)
  const configWithoutSavedAnswer = savedAnswer ? withEarlierAnswers(config, questionId, []) : config
  if (isMet) {
    // `wanted` holds the settings that were removed. Settings that exist now win over them.
    const restoredOverrides = mergeChanges(config.overrides, {}, savedAnswer?.wanted ?? {})
    return apply(configWithoutSavedAnswer, { overrides: restoredOverrides })
  }

  const remainingOverrides = withoutOwnedValues(config.overrides, setUp)
  // Applying the difference to an empty map gives just the removed settings.
  const removedValues = mergeChanges({}, remainingOverrides, config.overrides)
  if (isSameJson(removedValues, {})) return configWithoutSavedAnswer
  return withEarlierAnswers(apply(config, { overrides: remainingOverrides }), questionId, [
    { choice: questionId, answer: 'met', plain: {}, wanted: removedValues },
  ])
}

/**
 * Adapts all set-ups to a change of the config, so that it does not matter whether the change or the set-up
 * came first.
 */
export function updateSetUps(oldConfig: Config, newConfig: Config, charts: LoadedCharts): Config {
  if (newConfig === oldConfig) return newConfig
  const oldInput = buildFormState(oldConfig, charts)
  const refreshInput = (input: FormState, config: Config): FormState =>
    config === input.config ? input : buildFormState(config, charts)

  let currentInput = buildFormState(newConfig, charts)
  for (const setUp of setUps) {
    currentInput = refreshInput(currentInput, suspendOrResume(setUp, oldInput, currentInput))
    if (setUp.updateAfterChange) {
      const overrides = setUp.updateAfterChange(oldInput, currentInput)
      currentInput = refreshInput(currentInput, apply(currentInput.config, { overrides }))
    }
  }
  return currentInput.config
}
