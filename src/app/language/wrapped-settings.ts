import { importText } from '../../import/index.ts'
import {
  mergeWrappedSettings,
  type Paste,
  type WrappedSettings,
} from '../../core/exchange/paste/place-paste.ts'
import type { Catalog } from '../../core/index.ts'

// This file loads the whole import, so it is itself loaded only for a paste that may wrap settings.

/** Prepares the merge of the values in a pasted text. Its sentence also says what was left out. */
export async function findWrappedSettings(paste: Paste, catalog: Catalog): Promise<WrappedSettings | null> {
  const imported = await importText(paste.snippet, { chart: catalog.minor })
  // A nested block such as `resources:` can be mistaken for the values of a chart before 0.20.
  if (!imported.ok || imported.kind === 'legacy-values') return null
  const wrapped = mergeWrappedSettings(paste, imported, catalog)
  if (!wrapped) return null
  const omissions = imported.notes.filter(({ kind }) => kind === 'not-included' || kind === 'not-converted')
  const sentence = [wrapped.result.sentence, ...omissions.map(({ message }) => message)].join(' ')
  return { ...wrapped, result: { ...wrapped.result, sentence } }
}
