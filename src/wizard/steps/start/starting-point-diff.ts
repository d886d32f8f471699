import {
  isSameJson,
  getAtPath,
  type JsonObject,
  memoizeRecent,
  type Path,
  readValues,
  type Config,
} from '../../../core/index.ts'

// Compares the user's values with their starting point: the ready-made configuration whose file is stored in
// `config.start.text`.

const cachedFileCount = 8

/**
 * Parses a values file. Invalid YAML gives no values. The last results are cached, because the wizard reads
 * the same few starting-point files many times while it handles one click.
 */
export const parseValuesOrEmpty = memoizeRecent((text: string): JsonObject => {
  const result = readValues(text)
  return result.ok ? result.values : {}
}, cachedFileCount)

/** Checks whether the value at `path` differs from that of the starting point. */
export function differsFromStartingPoint({ start, overrides }: Config, path: Path): boolean {
  const startingPointValues = parseValuesOrEmpty(start.text)
  return !isSameJson(getAtPath(startingPointValues, path), getAtPath(overrides, path))
}
