import { apply, type Config, confirm, defaultConfig, purposeOf } from '../../../core/index.ts'
import { earlierAnswers, withEarlierAnswers } from '../../actions/aside.ts'
import { startingValues } from './write.ts'

/** An entry in `config.aside` with this ID marks the purpose as held: pinned by `keepPurpose`, not chosen by the user. */
const held = 'purpose'

const isHeld = (config: Config): boolean => earlierAnswers(config, held).length > 0

/** Removes a held purpose, so that it is derived from the values again. */
function released(config: Config): Config {
  if (!isHeld(config)) return config
  const others = config.cluster.confirmed?.filter((fact) => fact !== 'purpose')
  const cluster = { intent: defaultConfig.cluster.intent, confirmed: others?.length ? others : undefined }
  return apply(withEarlierAnswers(config, held, []), { cluster })
}

/**
 * Stops an action from changing the purpose as a side effect. Unless the user states it, `purposeOf` derives the purpose from the replicas,
 * so it is pinned while the values would suggest another. For example, "Highly available" stays Production after a switch to SQLite.
 * @param isNewStart whether the user has chosen a starting point, which brings its own purpose
 */
export function keepPurpose(before: Config, after: Config, isNewStart: boolean): Config {
  const free = released(after)
  const intent =
    isNewStart && after.start.presetId !== null
      ? purposeOf({ ...free, overrides: startingValues(after.start, after) })
      : purposeOf(before)
  if (purposeOf(free) === intent) return free
  if (purposeOf(after) === intent) return after
  const stated = apply(free, confirm(free, ['purpose'], { cluster: { intent } }))
  return withEarlierAnswers(stated, held, [{ choice: held, answer: 'assumed', plain: {}, wanted: {} }])
}

/** Removes the `held` mark after a patch has set the purpose, so that it counts as the user's choice. */
export const withStatedPurpose = (config: Config): Config =>
  isHeld(config) ? withEarlierAnswers(config, held, []) : config
