import {
  applyPatch,
  buildConfirmingPatch,
  defaultConfig,
  resolvePurpose,
  type Config,
} from '../../../core/index.ts'
import { listSavedAnswers, withSavedAnswers } from '../../actions/saved-answers.ts'
import { generateStartingPointValues } from './write.ts'

// The purpose of a virtual cluster is development, staging or production. Unless the user chooses it, it is
// derived from the number of replicas. So that an edit does not change it as a side effect, this file pins
// the old purpose: it stores it as if the user had chosen it, and adds a marker that allows undoing this.

const pinMarkerId = 'purpose'

/**
 * The marker is stored as a dummy entry among the config's saved answers. Only its presence matters, so the
 * fields that normally hold values to restore (`plain` and `wanted`) are empty.
 */
const buildPinMarker = () => ({ choice: pinMarkerId, answer: 'assumed', plain: {}, wanted: {} })

/**
 * Returns `newConfig` with the purpose of `oldConfig`. The purpose is pinned only if the new values would
 * suggest another one. For example, "Highly available" stays production after a switch to SQLite. A newly
 * chosen starting point brings its own purpose instead.
 */
export function preventPurposeSideEffect(
  oldConfig: Config,
  newConfig: Config,
  { hasNewStartingPoint }: { readonly hasNewStartingPoint: boolean },
): Config {
  const purposeToKeep = choosePurposeToKeep(oldConfig, newConfig, { hasNewStartingPoint })
  // `newConfig` may have a pin from an earlier edit. That pin is dropped once the values suggest the purpose
  // again.
  const newConfigWithoutPin = unpinPurpose(newConfig)
  if (resolvePurpose(newConfigWithoutPin) === purposeToKeep) return newConfigWithoutPin
  const isEarlierPinRight = resolvePurpose(newConfig) === purposeToKeep
  return isEarlierPinRight ? newConfig : pinPurpose(newConfigWithoutPin, purposeToKeep)
}

/** Returns the purpose of the newly chosen starting point if there is one, and otherwise the old purpose. */
function choosePurposeToKeep(
  oldConfig: Config,
  newConfig: Config,
  { hasNewStartingPoint }: { readonly hasNewStartingPoint: boolean },
): Config['cluster']['intent'] {
  const hasNewPreset = hasNewStartingPoint && newConfig.start.presetId !== null
  if (!hasNewPreset) return resolvePurpose(oldConfig)
  const startingPointValues = generateStartingPointValues(newConfig.start, newConfig)
  return resolvePurpose({ ...unpinPurpose(newConfig), overrides: startingPointValues })
}

/** Removes only the marker, so that the stored purpose counts as the user's choice from now on. */
export function markPurposeAsUserChosen(config: Config): Config {
  return hasPinMarker(config) ? removePinMarker(config) : config
}

/** A chosen purpose is stored in `cluster.intent`, and listed in `cluster.confirmed`. */
function pinPurpose(config: Config, purpose: Config['cluster']['intent']): Config {
  const purposePatch = buildConfirmingPatch(config, ['purpose'], { cluster: { intent: purpose } })
  return withSavedAnswers(applyPatch(config, purposePatch), pinMarkerId, [buildPinMarker()])
}

/** Undoes `pinPurpose`, so that the purpose is derived from the values again. */
function unpinPurpose(config: Config): Config {
  if (!hasPinMarker(config)) return config
  const otherConfirmations = config.cluster.confirmed?.filter((id) => id !== 'purpose')
  const cluster = {
    intent: defaultConfig.cluster.intent,
    confirmed: otherConfirmations?.length ? otherConfirmations : undefined,
  }
  return applyPatch(removePinMarker(config), { cluster })
}

function hasPinMarker(config: Config): boolean {
  return listSavedAnswers(config, pinMarkerId).length > 0
}

function removePinMarker(config: Config): Config {
  return withSavedAnswers(config, pinMarkerId, [])
}
