import {
  applyPatch,
  buildConfirmingPatch,
  defaultConfig,
  resolvePurpose,
  type Config,
} from '../../../core/index.ts'
import { listSavedAnswers, withSavedAnswers } from '../../actions/saved-answers.ts'
import { generateStartingPointValues } from './write.ts'

// The purpose of a virtual cluster is development, staging or production. A config has its purpose in one of
// three ways:
// - Derived: the config stores no purpose, so the purpose follows from the number of replicas.
// - Chosen: the config stores the purpose that the user has chosen.
// - Pinned: the config stores a purpose on behalf of the wizard. The wizard pins the old purpose if an edit
//   of the replicas would otherwise change a derived purpose. It removes the pin once that is no longer
//   needed.

type Purpose = Config['cluster']['intent']

// Storing a purpose

/**
 * Sets the purpose, and adds it to the facts that are confirmed. Without the confirmation, `development`
 * would not count as stored, because it is also the default.
 */
function storePurpose(config: Config, purpose: Purpose): Config {
  return applyPatch(config, buildConfirmingPatch(config, ['purpose'], { cluster: { intent: purpose } }))
}

/** Undoes `storePurpose`, so that the purpose is derived again. */
function clearStoredPurpose(config: Config): Config {
  const otherConfirmedFacts = config.cluster.confirmed?.filter((fact) => fact !== 'purpose')
  const cluster = {
    intent: defaultConfig.cluster.intent,
    confirmed: otherConfirmedFacts?.length ? otherConfirmedFacts : undefined,
  }
  return applyPatch(config, { cluster })
}

// Telling a pinned purpose from a chosen one
//
// Both are stored in the same way, so a pinned purpose gets a marker. The config has no field for that
// marker. Instead, we add an entry to the config's saved answers, under a question ID that no real question
// has.

const markerQuestionId = 'purpose'

/**
 * Only the question ID matters, which a saved answer calls `choice`. The other fields are required, but
 * unused.
 */
const pinMarker = { choice: markerQuestionId, answer: 'assumed', plain: {}, wanted: {} }

const hasPinMarker = (config: Config): boolean => listSavedAnswers(config, markerQuestionId).length > 0
const addPinMarker = (config: Config): Config => withSavedAnswers(config, markerQuestionId, [pinMarker])
const removePinMarker = (config: Config): Config => withSavedAnswers(config, markerQuestionId, [])

/** Turns a pinned purpose into a chosen one. */
export function markPurposeAsUserChosen(config: Config): Config {
  return hasPinMarker(config) ? removePinMarker(config) : config
}

function pinPurpose(config: Config, purpose: Purpose): Config {
  return addPinMarker(storePurpose(config, purpose))
}

/** Turns a pinned purpose into a derived one. A chosen purpose stays. */
function unpinPurpose(config: Config): Config {
  return hasPinMarker(config) ? clearStoredPurpose(removePinMarker(config)) : config
}

// Keeping the purpose during an edit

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
  const unpinnedConfig = unpinPurpose(config)
  const isRightWithoutPin = resolvePurpose(unpinnedConfig) === purpose
  if (isRightWithoutPin) return unpinnedConfig
  const isAlreadyPinnedRight = resolvePurpose(config) === purpose
  if (isAlreadyPinnedRight) return config
  // The pin replaces any other purpose, whether that was derived or chosen.
  return pinPurpose(unpinnedConfig, purpose)
}
