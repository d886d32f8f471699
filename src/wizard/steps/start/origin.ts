import {
  isSameJson,
  getAtPath,
  type JsonObject,
  memoizeRecent,
  type Path,
  readValues,
} from '../../../core/index.ts'
import type { Config } from '../../../core/config.ts'

// Compares the user's values with their starting point: the ready-made configuration whose file is stored in
// `config.start.text`.

const cachedFileCount = 8

/**
 * Parses the file of a starting point. The last results are cached, because one click tries several answers
 * that lead to the same few files.
 */
export const parseStartValues = memoizeRecent((text: string): JsonObject => {
  const result = readValues(text)
  return result.ok ? result.values : {}
}, cachedFileCount)

/** Checks whether the value at `path` differs from that of the starting point. */
export const differsFromStart = ({ start, overrides }: Config, path: Path): boolean =>
  !isSameJson(getAtPath(parseStartValues(start.text), path), getAtPath(overrides, path))
