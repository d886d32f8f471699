import type { ObjectFields } from '../../core/exchange/import/object-fields.ts'
import { getTraced, itemsIn, textIn, type Traced, type TracedText } from './traced.ts'

/** An object for the rules of Flux and Argo CD, which single files use as well. */
export const tracedFields = (root: Traced): ObjectFields<TracedText> => ({
  text: (...path) => textIn(root, path),
  has: (...path) => getTraced(root, path) !== undefined,
  items: (...path) => itemsIn(root, path).map(tracedFields),
})
