import { t } from '../../../../i18n/index.ts'
import { splitDocuments } from '../../../text/values/documents.ts'
import { createImportFailure } from '../result.ts'
import { createValuesRelease, createWholeFileRelease } from '../values-file.ts'
import type { ImportReader } from './reader.ts'

// Two import readers for texts without values. A reader returns null to pass the text on to the next one.

/** Handles an empty text, which counts as a values file only if the caller accepts that. */
export const emptyTextReader: ImportReader = ({ wholeText, options }) => {
  if (options.acceptsEmpty && splitDocuments(wholeText, 1).length === 0)
    return { ...createWholeFileRelease(wholeText, {}), isValuesFile: true }
  return wholeText.trim() === '' ? createImportFailure('unrecognised', t`The text is empty.`) : null
}

/** Handles a text that says that there are no values: `null`, or only comments. */
export const noValuesReader: ImportReader = ({ text, getDocuments }) => {
  if (text.trim() === 'null') {
    const title = t`No values, as printed by "helm get values"`
    return { ...createValuesRelease({ text, linesBefore: 0 }, {}), kind: 'helm-output', title }
  }
  const isEmpty = getDocuments().length === 0 && /^(?:[ \t]*(?:#.*|---)?(?:\r?\n|$))+$/.test(text)
  return isEmpty ? createWholeFileRelease(text, {}) : null
}
