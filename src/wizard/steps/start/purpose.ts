import { apply, type Config, confirm, defaultConfig, purposeOf } from '../../../core/index.ts'
import { earlierAnswers, withEarlierAnswers } from '../../actions/aside.ts'
import { startingValues } from './write.ts'

/** An earlier answer with this ID says that the page has fixed the purpose, and not the user. */
const held = 'purpose'

const isHeld = (config: Config): boolean => earlierAnswers(config, held).length > 0

/** The config with a purpose that follows from its values again. */
function released(config: Config): Config {
  if (!isHeld(config)) return config
  const others = config.cluster.confirmed?.filter((fact) => fact !== 'purpose')
  const cluster = { intent: defaultConfig.cluster.intent, confirmed: others?.length ? others : undefined }
  return apply(withEarlierAnswers(config, held, []), { cluster })
}

/**
 * Until somebody states it, the purpose follows from the replicas (`purposeOf`). So that it never changes unseen, it is held while the
 * values would suggest another: Highly available stays Production with SQLite.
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

/** After a patch that states the purpose, it is the user's. */
export const withStatedPurpose = (config: Config): Config =>
  isHeld(config) ? withEarlierAnswers(config, held, []) : config
