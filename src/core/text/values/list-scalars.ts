import type { Json, Path } from '../json.ts'

type ScalarAtPath = readonly [path: Path, scalar: Json]

/**
 * Lists all scalars of a JSON tree with their paths, including those in lists. For `{ a: [true] }`, the
 * result has `true` with the path `['a', '0']`.
 */
export function listScalars(value: Json, path: Path = []): readonly ScalarAtPath[] {
  const isScalar = typeof value !== 'object' || value === null
  if (isScalar) return [[path, value]]
  return Object.entries(value).flatMap(([key, child]: [string, Json]) => listScalars(child, [...path, key]))
}
