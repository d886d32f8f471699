import {
  type Config,
  equals,
  get,
  type JsonObject,
  keepLast,
  type Path,
  readValues,
} from '../../../core/index.ts'

/** The values in the file of a starting point. A click tries several answers, which lead to the same few files. */
export const valuesIn = keepLast((text: string): JsonObject => {
  const read = readValues(text)
  return read.ok ? read.values : {}
}, 8)

/** Whether a value differs from the starting point. */
export const differsFromStart = ({ start, overrides }: Config, path: Path): boolean =>
  !equals(get(valuesIn(start.text), path), get(overrides, path))
