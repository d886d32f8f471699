import type { ObjectFields } from '../../core/exchange/import/object-fields.ts'
import { getTraced, itemsIn, textIn, type Traced, type TracedText } from './traced.ts'

/** Wraps a traced object as `ObjectFields`, so that repositories and single files can share the code that interprets Flux and Argo CD. */
export const tracedFields = (root: Traced): ObjectFields<TracedText> => ({
  text: (...path) => textIn(root, path),
  has: (...path) => getTraced(root, path) !== undefined,
  items: (...path) => itemsIn(root, path).map(tracedFields),
})
