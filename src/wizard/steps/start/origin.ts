import { type Config, equals, get, type JsonObject, type Path, readValues } from '../../../core/index.ts'

/** The values in the file of a starting point. */
export function valuesIn(text: string): JsonObject {
  const read = readValues(text)
  return read.ok ? read.values : {}
}

/** Whether a value differs from the starting point. */
export const differsFromStart = ({ start, overrides }: Config, path: Path): boolean =>
  !equals(get(valuesIn(start.text), path), get(overrides, path))
