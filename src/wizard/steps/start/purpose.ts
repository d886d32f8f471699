import { apply, confirmFacts, defaultConfig, resolvePurpose } from '../../../core/index.ts'
import { listEarlierAnswers, withEarlierAnswers } from '../../actions/aside.ts'
import { buildStartingValues } from './write.ts'
import type { Config } from '../../../core/config.ts'

// The purpose of a virtual cluster is development, staging or production, and is stored as `cluster.intent`.
// Unless the user states it, it is derived from the values. This file keeps a derived purpose from changing
// as a side effect of an edit.

/**
 * An entry in `config.aside` with this ID marks the purpose as pinned by `keepPurpose`, and not chosen by the
 * user.
 */
const pinMarkerId = 'purpose'

const isPinned = (config: Config): boolean => listEarlierAnswers(config, pinMarkerId).length > 0

/** Removes a pinned purpose, so that it is derived from the values again. */
function withoutPinnedPurpose(config: Config): Config {
  if (!isPinned(config)) return config
  const otherFacts = config.cluster.confirmed?.filter((fact) => fact !== 'purpose')
  const cluster = {
    intent: defaultConfig.cluster.intent,
    confirmed: otherFacts?.length ? otherFacts : undefined,
  }
  return apply(withEarlierAnswers(config, pinMarkerId, []), { cluster })
}

/**
 * Stops an action from changing the purpose as a side effect. The purpose is derived from the replicas, so it
 * is pinned while the values would suggest another. For example, "Highly available" stays Production after a
 * switch to SQLite.
 * @param isNewStart whether the user has chosen a starting point, which brings its own purpose
 */
export function keepPurpose(before: Config, after: Config, isNewStart: boolean): Config {
  const unpinnedConfig = withoutPinnedPurpose(after)
  const intent =
    isNewStart && after.start.presetId !== null
      ? resolvePurpose({ ...unpinnedConfig, overrides: buildStartingValues(after.start, after) })
      : resolvePurpose(before)
  if (resolvePurpose(unpinnedConfig) === intent) return unpinnedConfig
  if (resolvePurpose(after) === intent) return after
  const pinnedConfig = apply(
    unpinnedConfig,
    confirmFacts(unpinnedConfig, ['purpose'], { cluster: { intent } }),
  )
  // The marker is an earlier answer without any values to restore.
  return withEarlierAnswers(pinnedConfig, pinMarkerId, [
    { choice: pinMarkerId, answer: 'assumed', plain: {}, wanted: {} },
  ])
}

/** Removes the pin marker after a patch has set the purpose, so that it counts as the user's choice. */
export const withStatedPurpose = (config: Config): Config =>
  isPinned(config) ? withEarlierAnswers(config, pinMarkerId, []) : config
