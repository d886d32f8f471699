import {
  applyPatch,
  buildConfirmingPatch,
  defaultConfig,
  resolvePurpose,
  type Config,
} from '../../../core/index.ts'
import { listSavedAnswers, withSavedAnswers } from '../../actions/saved-answers.ts'
import { generateStartingPointValues } from './write.ts'

// The purpose of a virtual cluster is development, staging or production. Unless the user chooses the
// purpose, it is derived from the number of replicas. An edit could therefore change the purpose as a side
// effect.
//
// To prevent that, this file "pins" the old purpose. A pinned purpose is stored as if the user had chosen it.
// A marker in the config tells a pin from a real choice, so that the pin can be removed later.

type Purpose = Config['cluster']['intent']

const pinMarkerId = 'purpose'

/**
 * The marker is a dummy entry in the config's list of saved answers, with `pinMarkerId` as the ID of its
 * question (`choice`). Only its presence matters. Its other fields are required by that list, and mean
 * nothing.
 */
const buildPinMarker = () => ({ choice: pinMarkerId, answer: 'assumed', plain: {}, wanted: {} })

/**
 * Returns `newConfig` with the purpose of `oldConfig`. For example, "Highly available" stays production after
 * a switch to SQLite. If the user has just chosen a starting point, the purpose of that starting point is
 * used instead.
 */
export function preventPurposeSideEffect(
  oldConfig: Config,
  newConfig: Config,
  { hasNewStartingPoint }: { readonly hasNewStartingPoint: boolean },
): Config {
  // Values from the user's own file have no `presetId`, and bring no purpose.
  const usesStartingPointPurpose = hasNewStartingPoint && newConfig.start.presetId !== null
  const purpose = usesStartingPointPurpose
    ? resolveStartingPointPurpose(newConfig)
    : resolvePurpose(oldConfig)
  return ensurePurpose(newConfig, purpose)
}

/** Returns the purpose that the config has with the unedited values of its starting point. */
function resolveStartingPointPurpose(config: Config): Purpose {
  const startingPointValues = generateStartingPointValues(config.start, config)
  return resolvePurpose({ ...unpinPurpose(config), overrides: startingPointValues })
}

/**
 * Gives the config this purpose, with a pin only if one is needed. The config may still have a pin from an
 * earlier edit.
 */
function ensurePurpose(config: Config, purpose: Purpose): Config {
  const unpinnedConfig = unpinPurpose(config)
  const isRightWithoutPin = resolvePurpose(unpinnedConfig) === purpose
  if (isRightWithoutPin) return unpinnedConfig
  const isRightWithEarlierPin = resolvePurpose(config) === purpose
  if (isRightWithEarlierPin) return config
  return pinPurpose(unpinnedConfig, purpose)
}

/** Removes only the marker, so that the stored purpose counts as the user's choice from now on. */
export function markPurposeAsUserChosen(config: Config): Config {
  return hasPinMarker(config) ? removePinMarker(config) : config
}

/**
 * Stores the purpose like a choice of the user, in `cluster.intent` and `cluster.confirmed`, and adds the
 * marker.
 */
function pinPurpose(config: Config, purpose: Purpose): Config {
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
