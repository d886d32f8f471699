import { redact } from '../../core/cluster/secrets/index.ts'
import {
  apply,
  applyEdit,
  type Config,
  equals,
  get,
  type JsonObject,
  type Path,
  toEdit,
} from '../../core/index.ts'

/**
 * The part of the values that says where a secret goes: the whole list that it is in (`DB_HOST` beside `DB_PASSWORD`), or else its section
 * (`url` beside `password`, or beside `auth.password`).
 */
function addressOf(values: JsonObject, path: Path): Path {
  const list = path.findIndex((_, length) => Array.isArray(get(values, path.slice(0, length))))
  if (list >= 0) return path.slice(0, list)
  const section = path.slice(0, -1).findLastIndex((key) => !/auth|credential|login|secret/i.test(key))
  return path.slice(0, section + 1)
}

function restore(received: JsonObject, own: JsonObject, marks: Config['notSecret']): JsonObject {
  const sent = redact(own, marks)
  const restored = sent.omitted
    .filter(({ path }) => {
      const address = addressOf(own, path)
      return equals(get(received, address), get(sent.values, address))
    })
    .map(({ path }) => toEdit({ path, after: get(own, path) }))
    .reduce(applyEdit, received)
  // A link may remove what a secret is recognised by. The next link would then contain it.
  return equals(redact(restored).values, redact(received).values) ? restored : received
}

/** A returned link with the reader's own secrets in place of the placeholders, wherever their address is unchanged. */
export function withOwnSecrets(received: Config, own: Config): Config {
  const overrides = restore(received.overrides, own.overrides, own.notSecret)
  const { previous } = received.cluster
  const running = previous && restore(previous.values, own.cluster.previous?.values ?? {}, own.notSecret)
  return apply(received, {
    overrides,
    ...(previous && running && { cluster: { previous: { ...previous, values: running } } }),
  })
}
