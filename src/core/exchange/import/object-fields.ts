import type { Json } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { readVersionText } from './found-release.ts'

// Gives the rules for Flux and Argo CD one way to read an object's fields, whether it was pasted or comes
// from a repository.

export interface FieldText {
  readonly value: string
}

/**
 * Read access to the fields of an object, such as a HelmRelease. For objects from a repository, `Text` also
 * has the line that sets the field.
 */
export interface ObjectFields<Text extends FieldText = FieldText> {
  /** A scalar as text; null if it is missing or empty. */
  readonly text: (...path: readonly string[]) => Text | null
  readonly has: (...path: readonly string[]) => boolean
  readonly items: (...path: readonly string[]) => readonly ObjectFields<Text>[]
}

export const createJsonFields = (root: Json): ObjectFields => ({
  text(...path) {
    const field = getAtPath(root, path) ?? null
    // YAML reads names such as `y` as booleans, which loses their text.
    const isNameReadAsBoolean = typeof field === 'boolean' && /name(?:space)?$/i.test(path.at(-1) ?? '')
    if (typeof field === 'object' || field === '' || isNameReadAsBoolean) return null
    return { value: (path.at(-1) === 'version' ? readVersionText(root, path) : null) ?? String(field) }
  },
  has: (...path) => (getAtPath(root, path) ?? null) !== null,
  items: (...path) => read.list(root, path).map(createJsonFields),
})
