import type { Json, Path } from '../json.ts'

/** All scalars of a tree with their paths, including those in lists. */
export const leavesOf = (value: Json, path: Path = []): readonly (readonly [Path, Json])[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, inner]: [string, Json]) => leavesOf(inner, [...path, key]))
    : [[path, value]]
