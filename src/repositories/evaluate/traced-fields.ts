import type { ObjectFields } from '../../core/exchange/import/object-fields.ts'
import {
  getTracedValue,
  getTracedItems,
  getTracedString,
  type TracedValue,
  type TracedString,
} from './traced.ts'

/**
 * Wraps a traced object as `ObjectFields`, so that repositories and single files can share the code that
 * interprets Flux and Argo CD.
 */
export const toObjectFields = (root: TracedValue): ObjectFields<TracedString> => ({
  text: (...path) => getTracedString(root, path),
  has: (...path) => getTracedValue(root, path) !== undefined,
  items: (...path) => getTracedItems(root, path).map(toObjectFields),
})
