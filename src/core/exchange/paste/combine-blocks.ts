import type { Catalog } from '../../chart/catalog/catalog.ts'
import { listMergeChanges } from '../../text/merge/merge-values.ts'
import { parseValuesDocumentCached } from '../../text/values/read-document.ts'
import { formatPath } from '../../text/values/tree.ts'
import { mergeWrappedSettings, type WrappedValues } from './place-paste.ts'

export { listCodeBlocks } from '../../text/paste/code-block.ts'

/**
 * Merges the values of several code blocks into one file, in order. A block must only add to the earlier
 * ones. Null if a block has no setting of the chart.
 */
export function combineBlocks(
  blocks: readonly WrappedValues[],
  catalog: Pick<Catalog, 'schema' | 'defaults'>,
): WrappedValues | { readonly conflictingSetting: string } | null {
  let combined: WrappedValues = { values: {}, valuesFileText: '' }
  for (const block of blocks) {
    const text = combined.valuesFileText ?? ''
    const atEnd = { text, start: text.length, end: text.length, snippet: '' }
    const valuesFileText = mergeWrappedSettings(atEnd, block, catalog)?.result.text
    const values =
      valuesFileText === undefined ? undefined : parseValuesDocumentCached(valuesFileText)?.values
    if (valuesFileText === undefined || !values) return null
    const conflict = listMergeChanges(combined.values, values).find(({ before }) => before !== undefined)
    if (conflict) return { conflictingSetting: formatPath(conflict.path) }
    combined = { values, valuesFileText }
  }
  return combined
}
