import { apply, type Config, equals } from '../../core/index.ts'
import type { ChoiceInput } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import { withoutOwned } from '../set-ups/items.ts'
import { mergeChanges } from '../set-ups/merge.ts'
import type { SetUp } from '../set-ups/set-up.ts'
import { earlierAnswers, withEarlierAnswers } from './aside.ts'
import { type Charts, inputOf } from './choice.ts'

/** A requirement is like a question: without etcd, its answer `met` is left, and the backup job is saved with that answer. */
function suspendOrResume(setUp: SetUp, before: ChoiceInput, { config, view }: ChoiceInput): Config {
  const isMet = setUp.requires?.(config, view)
  if (isMet === setUp.requires?.(before.config, before.view)) return config
  const choice = `requires.${setUp.question?.choice}`
  const [saved] = earlierAnswers(config, choice)
  const cleared = saved ? withEarlierAnswers(config, choice, []) : config
  if (isMet) return apply(cleared, { overrides: mergeChanges(config.overrides, {}, saved?.wanted ?? {}) })
  const overrides = withoutOwned(config.overrides, setUp)
  const wanted = mergeChanges({}, overrides, config.overrides)
  if (equals(wanted, {})) return cleared
  return withEarlierAnswers(apply(config, { overrides }), choice, [
    { choice, answer: 'met', plain: {}, wanted },
  ])
}

/** Lets the needs of all set-ups follow a change, so that it does not matter which came first. */
export function followNeeds(before: Config, after: Config, charts: Charts): Config {
  if (after === before) return after
  const was = inputOf(before, charts)
  const updated = (input: ChoiceInput, config: Config) =>
    config === input.config ? input : inputOf(config, charts)
  return setUps.reduce(
    (now, setUp) => {
      const next = updated(now, suspendOrResume(setUp, was, now))
      return setUp.needs ? updated(next, apply(next.config, { overrides: setUp.needs(was, next) })) : next
    },
    inputOf(after, charts),
  ).config
}
