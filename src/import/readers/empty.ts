import { t } from '../../i18n/index.ts'
import { splitDocuments } from '../../core/text/values/documents.ts'
import type { FoundRelease } from '../found-release.ts'
import { createImportFailure } from '../result.ts'
import { wrapValuesAsRelease, wrapWholeTextAsRelease } from '../values-file.ts'
import type { ImportReader } from './reader.ts'

// Two import readers for texts without values. Each returns a release, a failure, or null to pass the text on
// to the next reader.
//
// A reader gets the input as `wholeText` and as `text`. These differ only for the output of
// `helm install --dry-run`, where `text` has only the manifests.

/** Matches a text whose lines are all blank, comments or `---`. */
const onlyCommentsPattern = /^(?:[ \t]*(?:#.*|---)?(?:\r?\n|$))+$/

/**
 * If the caller accepts empty files, reads any text without a YAML document as an empty values file.
 * Otherwise, it rejects a blank text.
 */
export const acceptOrRejectEmptyText: ImportReader = ({ wholeText, options }) => {
  if (options.acceptsEmpty && !hasYamlDocument(wholeText)) {
    return { ...createReleaseWithoutValues(wholeText), isValuesFile: true }
  }
  const isBlank = wholeText.trim() === ''
  return isBlank ? createImportFailure('unrecognised', t`The text is empty.`) : null
}

/**
 * Reads two texts that every caller accepts as a release without values: the `null` that `helm get values`
 * prints, and a file with only comments.
 */
export const readNullOrOnlyComments: ImportReader = ({ text, getDocuments }) => {
  if (text.trim() === 'null') {
    const document = { text, linesBefore: 0 }
    const title = t`No values, as printed by "helm get values"`
    return { ...wrapValuesAsRelease(document, {}), kind: 'helm-output', title }
  }
  const hasOnlyComments = getDocuments().length === 0 && onlyCommentsPattern.test(text)
  return hasOnlyComments ? createReleaseWithoutValues(text) : null
}

function hasYamlDocument(text: string): boolean {
  const maxDocumentCount = 1
  return splitDocuments(text, maxDocumentCount).length > 0
}

/** The release keeps the text as its values file, so that the comments are not lost. */
function createReleaseWithoutValues(text: string): FoundRelease {
  return wrapWholeTextAsRelease(text, {})
}
