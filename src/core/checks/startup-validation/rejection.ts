import type { Json, JsonObject, Path } from '../../text/json.ts'
import { type ValueAtPath, findValuesByPattern } from '../../text/values/find-by-pattern.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

// Types and helpers for the checks that repeat how the vCluster control plane validates its values at
// startup.

/** What the control plane starts with. */
export interface StartupInput {
  /** The chart defaults merged with the user's settings: the control plane reads and checks all of them. */
  readonly values: JsonObject
  /** For example 36 for chart `0.36`. */
  readonly chartMinor: number
  readonly release: { readonly name: string; readonly namespace: string }
}

/** A value that keeps the control plane from starting. */
export interface StartupRejection {
  readonly path: Path
  /** What is wrong, and what to write instead. */
  readonly message: string
  /** Other settings that decide whether this is a fault. */
  readonly relatedPaths?: readonly Path[]
  /** A setting whose removal fixes the problem. */
  readonly pathToRemove?: Path
  /** A feature that can be disabled instead. */
  readonly sectionToDisable?: Path
}

export type StartupCheck = (input: StartupInput) => Iterable<StartupRejection>

/** Finds all values that match a dotted pattern, in which `[]` is any list item and `*` any key. */
export const findSettingEntries = (
  value: Json | undefined,
  pattern: string,
  basePath: Path = [],
): readonly ValueAtPath[] => findValuesByPattern(value, splitDottedPath(pattern), basePath)

export const isSectionEnabled = (values: Json | undefined, dottedPath: string): boolean =>
  read.isTrue(values, [...splitDottedPath(dottedPath), 'enabled'])

/** Returns a string, number or boolean as text, or '' if there is none. */
export const readScalarAtDottedPath = (values: Json | undefined, dottedPath: string): string =>
  read.scalarAsString(values, splitDottedPath(dottedPath))

/** Returns the entries of the map at a path, with their values as text. */
export const readTextEntries = (
  values: Json | undefined,
  path: Path,
): readonly (readonly [string, string])[] =>
  Object.entries(read.object(values, path)).map(([key, value]) => [key, convertScalarToText(value)])

/** Returns a scalar as text, and '' for anything else. The empty path selects the value itself. */
export const convertScalarToText = (value: Json | undefined): string => read.scalarAsString(value, [])
