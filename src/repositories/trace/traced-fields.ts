import type { ObjectFieldReader } from '../../import/objects/object-fields.ts'
import {
  getTracedValue,
  getTracedItems,
  getTracedString,
  type TracedValue,
  type TracedString,
} from './traced.ts'

/**
 * Creates a reader for the fields of a traced object, whose values know the file and line that set them. With
 * this common interface, the same code can interpret Flux and Argo CD objects from repositories and from
 * single files.
 */
export const createTracedFieldReader = (root: TracedValue): ObjectFieldReader<TracedString> => ({
  findScalarField: (...path) => getTracedString(root, path),
  hasField: (...path) => getTracedValue(root, path) !== undefined,
  listItemReaders: (...path) => getTracedItems(root, path).map(createTracedFieldReader),
})
