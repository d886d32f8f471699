import { applyPatch, isSameJson, type JsonObject, type Config } from '../../core/index.ts'
import type { FormState } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import { withoutOwnedValues } from '../set-ups/items.ts'
import { mergeValuesThreeWay } from '../set-ups/merge.ts'
import type { SetUp } from '../set-ups/set-up.ts'
import { affectsZoneAnswer, keepZoneAnswer } from '../steps/high-availability/zone-rules.ts'
import { listSavedAnswers, withSavedAnswers } from './saved-answers.ts'
import { type ActionEnvironment, buildFormState } from './question-input.ts'

// Keeps set-ups consistent with the rest of the config after a change. A set-up is a feature that takes
// several settings, such as backups. It may require something (a store), and it may need settings elsewhere
// (a rule in a network policy).

/**
 * Adapts all set-ups to a change of the config, so that it does not matter whether the change or the set-up
 * came first.
 */
export function updateSetUps(oldConfig: Config, newConfig: Config, environment: ActionEnvironment): Config {
  if (newConfig === oldConfig) return newConfig
  const oldState = buildFormState(oldConfig, environment)
  let state = buildFormState(newConfig, environment)
  if (affectsZoneAnswer(oldState, state))
    state = rebuildStateIfChanged(state, keepZoneAnswer(oldState, state), environment)
  for (const setUp of setUps) {
    const configAfterPrecondition = followPrecondition(setUp, oldState, state)
    state = rebuildStateIfChanged(state, configAfterPrecondition, environment)
    if (!setUp.updateAfterChange) continue

    const overrides = setUp.updateAfterChange(oldState, state)
    const configAfterUpdate = applyPatch(state.config, { overrides })
    state = rebuildStateIfChanged(state, configAfterUpdate, environment)
  }
  return state.config
}

function rebuildStateIfChanged(state: FormState, config: Config, environment: ActionEnvironment): FormState {
  return config === state.config ? state : buildFormState(config, environment)
}

/**
 * Removes the settings of a set-up when its precondition stops being met, and restores them when it is met
 * again. For example, the backup job is removed together with SQLite's volume, and returns with it.
 */
function followPrecondition(setUp: SetUp, oldState: FormState, newState: FormState): Config {
  if (!setUp.precondition) return newState.config
  const { config, view } = newState
  const metBy = setUp.precondition(config, view)
  const hasChanged = metBy !== setUp.precondition(oldState.config, oldState.view)
  // Drafts up to 1.6.0 have a suspended job even with SQLite, so a change between two stores resumes it too.
  if (metBy !== null) return hasChanged ? resumeSetUp(setUp, config) : config

  // A starting point first answers "Backing store", which may already have suspended or resumed the set-up.
  const oldSuspendedValues = readSuspendedValues(setUp, oldState.config)
  if (!isSameJson(oldSuspendedValues, readSuspendedValues(setUp, config))) return suspendSetUp(setUp, config)
  return hasChanged ? suspendSetUp(setUp, clearSuspendedValues(setUp, config)) : config
}

/** Removes the settings of a set-up from the overrides, and stores them for `resumeSetUp`. */
function suspendSetUp(setUp: SetUp, config: Config): Config {
  const remainingOverrides = withoutOwnedValues(config.overrides, setUp)
  const removedValues = extractRemovedValues(config.overrides, remainingOverrides)
  if (isSameJson(removedValues, {})) return config
  const suspendedConfig = applyPatch(config, { overrides: remainingOverrides })
  return storeSuspendedValues(setUp, suspendedConfig, removedValues)
}

/**
 * Returns the part of `allValues` that `remainingValues` lacks: `{ a: 1, b: 2 }` and `{ a: 1 }` give
 * `{ b: 2 }`.
 */
function extractRemovedValues(allValues: JsonObject, remainingValues: JsonObject): JsonObject {
  // The merge applies the difference between `base` and `incoming` to `current`.
  return mergeValuesThreeWay({ current: {}, base: remainingValues, incoming: allValues })
}

/** Adds the stored settings of a set-up to the overrides. Settings that exist now win over them. */
function resumeSetUp(setUp: SetUp, config: Config): Config {
  const suspendedValues = readSuspendedValues(setUp, config) ?? {}
  // Compared with an empty map, every stored setting is a change to apply.
  const overrides = mergeValuesThreeWay({ current: config.overrides, base: {}, incoming: suspendedValues })
  return applyPatch(clearSuspendedValues(setUp, config), { overrides })
}

/**
 * The config has a store for the values of earlier answers, by question ID. A suspended set-up keeps its
 * settings in the same store, under the made-up question ID that this function returns.
 */
function getStorageId(setUp: SetUp): string {
  return `requires.${setUp.question?.questionId ?? setUp.id}`
}

function storeSuspendedValues(setUp: SetUp, config: Config, values: JsonObject): Config {
  const storageId = getStorageId(setUp)
  // The store needs the shape of a saved answer, with the question ID in `choice` and the values in `wanted`.
  // The fields `answer` and `plain` only complete that shape, and are not read back here.
  const savedAnswer = { choice: storageId, answer: 'met', plain: {}, wanted: values }
  return withSavedAnswers(config, storageId, [savedAnswer])
}

function readSuspendedValues(setUp: SetUp, config: Config): JsonObject | undefined {
  const [savedAnswer] = listSavedAnswers(config, getStorageId(setUp))
  return savedAnswer?.wanted
}

function clearSuspendedValues(setUp: SetUp, config: Config): Config {
  if (readSuspendedValues(setUp, config) === undefined) return config
  return withSavedAnswers(config, getStorageId(setUp), [])
}
