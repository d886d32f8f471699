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
// To prevent that, this file "pins" the old purpose. A pinned purpose is stored exactly like a choice of the
// user, and the config also gets a "pin marker". A purpose with the marker may be removed again. A purpose
// without the marker is a real choice, and stays.

type Purpose = Config['cluster']['intent']

// The config has no field for the marker. So the marker is stored as a saved answer to a question that does
// not exist.
const markerQuestionId = 'purpose'

function hasPinMarker(config: Config): boolean {
  return listSavedAnswers(config, markerQuestionId).length > 0
}

function addPinMarker(config: Config): Config {
  // Only the ID matters. The other fields are fillers that every saved answer must have.
  const fillers = { answer: 'assumed', plain: {}, wanted: {} }
  return withSavedAnswers(config, markerQuestionId, [{ choice: markerQuestionId, ...fillers }])
}

function removePinMarker(config: Config): Config {
  return withSavedAnswers(config, markerQuestionId, [])
}

/**
 * A choice of the user is stored in two places: the purpose in `cluster.intent`, and this entry in
 * `cluster.confirmed`.
 */
const purposeConfirmation = 'purpose'

function pinPurpose(config: Config, purpose: Purpose): Config {
  const purposePatch = buildConfirmingPatch(config, [purposeConfirmation], { cluster: { intent: purpose } })
  return addPinMarker(applyPatch(config, purposePatch))
}

/**
 * Undoes `pinPurpose`, so that the purpose is derived from the values again. It leaves a real choice alone.
 */
function unpinPurpose(config: Config): Config {
  if (!hasPinMarker(config)) return config
  const otherConfirmations = config.cluster.confirmed?.filter((id) => id !== purposeConfirmation)
  const cluster = {
    intent: defaultConfig.cluster.intent,
    confirmed: otherConfirmations?.length ? otherConfirmations : undefined,
  }
  return applyPatch(removePinMarker(config), { cluster })
}

/** Turns a pinned purpose into a real choice. */
export function markPurposeAsUserChosen(config: Config): Config {
  return hasPinMarker(config) ? removePinMarker(config) : config
}

/**
 * Returns `newConfig` with the purpose of `oldConfig`. For example, "Highly available" stays production after
 * a switch to SQLite. If the user has just chosen a starting point, the purpose of that starting point is
 * used instead.
 */
export function keepPurposeOrAdoptFromStartingPoint(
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

/** Gives the config this purpose, with a pin only if one is needed. */
function ensurePurpose(config: Config, purpose: Purpose): Config {
  // No pin is needed if the number of replicas or a real choice already gives the purpose.
  const unpinnedConfig = unpinPurpose(config)
  if (resolvePurpose(unpinnedConfig) === purpose) return unpinnedConfig
  // The config may still have the right pin from an earlier edit.
  if (resolvePurpose(config) === purpose) return config
  return pinPurpose(unpinnedConfig, purpose)
}
