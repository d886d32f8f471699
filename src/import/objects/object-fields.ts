import type { Json } from '../../core/text/json.ts'
import { getAtPath, read } from '../../core/text/values/tree.ts'
import { readVersionText } from '../found-release.ts'

// Gives the code for Flux and Argo CD one way to read an object's fields, whether the object was pasted or
// comes from a repository.

/**
 * A string, number or boolean as text. It is an object, so that a field from a repository can add the line
 * that sets it.
 */
export interface ScalarField {
  readonly value: string
}

/** Read access to the fields of an object, such as a HelmRelease. */
export interface ObjectFieldReader<Field extends ScalarField = ScalarField> {
  /** Returns null if the field is missing, empty, a map or a list. */
  readonly findScalarField: (...path: readonly string[]) => Field | null
  readonly hasField: (...path: readonly string[]) => boolean
  /** Returns a reader for each item of the list at a path. */
  readonly listItemReaders: (...path: readonly string[]) => readonly ObjectFieldReader<Field>[]
}

/** Matches keys such as `name`, `releaseName` and `targetNamespace`. */
const nameKeyPattern = /name(?:space)?$/i

/** Creates the reader for plain JSON, whose fields have no lines. */
export function createJsonFieldReader(root: Json): ObjectFieldReader {
  return {
    findScalarField: (...path) => readScalarField(root, path),
    hasField: (...path) => (getAtPath(root, path) ?? null) !== null,
    listItemReaders: (...path) => read.list(root, path).map(createJsonFieldReader),
  }
}

function readScalarField(root: Json, path: readonly string[]): ScalarField | null {
  const value = getAtPath(root, path) ?? null
  if (typeof value === 'object' || value === '') return null
  const key = path.at(-1) ?? ''
  // YAML reads names such as `y` as booleans, which loses their text.
  const isNameReadAsBoolean = typeof value === 'boolean' && nameKeyPattern.test(key)
  if (isNameReadAsBoolean) return null
  // YAML reads the version `0.30` as the number 0.3, so its last digit must be restored.
  if (key === 'version') return { value: readVersionText(root, path) ?? String(value) }
  return { value: String(value) }
}
