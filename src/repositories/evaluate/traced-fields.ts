import type { ObjectFieldReader } from '../../core/exchange/import/object-fields.ts'
import {
  getTracedValue,
  getTracedItems,
  getTracedString,
  type TracedValue,
  type TracedString,
} from './traced.ts'

/**
 * Wraps a traced object as `ObjectFieldReader`, so that repositories and single files can share the code that
 * interprets Flux and Argo CD.
 */
export const createTracedFieldReader = (root: TracedValue): ObjectFieldReader<TracedString> => ({
  findScalarField: (...path) => getTracedString(root, path),
  hasField: (...path) => getTracedValue(root, path) !== undefined,
  listItemReaders: (...path) => getTracedItems(root, path).map(createTracedFieldReader),
})
