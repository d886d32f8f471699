import { apply, type Config, type JsonObject } from '../../core/index.ts'
import { setUps } from '../set-ups/index.ts'
import { type Charts, inputOf } from './choice.ts'

/** Lets the needs of all set-ups follow a change, so that it does not matter which came first. */
export function followNeeds(before: Config, after: Config, charts: Charts): Config {
  if (after === before) return after
  const was = inputOf(before, charts)
  return setUps.reduce(
    (now, { needs }) => {
      const next = needs ? apply(now.config, { overrides: needs(was, now) }) : now.config
      return next === now.config ? now : inputOf(next, charts)
    },
    inputOf(after, charts),
  ).config
}

/** Rewrites what is set aside, so that it fits when it returns. `except`: the ID of a choice to leave alone. */
export const rewriteAside = (
  config: Config,
  rewrite: (values: JsonObject) => JsonObject,
  except?: string,
): Config =>
  apply(config, {
    aside: config.aside.map((one) =>
      one.choice === except ? one : { ...one, plain: rewrite(one.plain), wanted: rewrite(one.wanted) },
    ),
  })
