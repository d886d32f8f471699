import type { KnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import { splitDocuments } from '../core/text/values/documents.ts'
import { memoizeRecent } from '../core/text/memoize-recent.ts'
import { explainCutExcerpt } from './objects/excerpt.ts'
import { explainUnreadableGuide, explainOtherLanguage } from './notes/other-language.ts'
import { readBase64ConfigText } from './readers/base64-config.ts'
import { acceptOrRejectEmptyText, readNullOrOnlyComments } from './readers/empty.ts'
import { readInstallInstructions, readInstructionsResemblingValues } from './readers/installers.ts'
import { looksLikeYaml, parseYamlReleases } from './readers/parsed-yaml.ts'
import type { ImportReader, ReaderInput, ReaderResult } from './readers/reader.ts'
import { readTerraformFileRelease } from './readers/terraform-file.ts'
import {
  rejectTooManyDocuments,
  readKubernetesObjectRelease,
  readFileWithoutKnownSettings,
  readPlainValuesRelease,
} from './readers/yaml-documents.ts'
import type { ImportFailure, ImportOptions } from './result.ts'
import { explainCommonPasteMistake, explainUnrecognisedText } from './notes/unrecognised.ts'
import { readBareSetOptions, readBareValuesBlock } from './readers/bare-values.ts'

// Detects the format of a text by trying each reader in turn, and returns the vCluster release in it.

/**
 * The order matters: the first reader that returns a release or a failure ends the search.
 *
 * Add an import format:
 * 1. Export an `ImportReader` from a new file in `readers/`, like `base64-config.ts`. It returns null for
 *    other formats.
 * 2. Add it to this list, before the first reader that would accept or reject its texts.
 * 3. Put a sample into `cases/` and its result into `cases/expected.json`, and run
 *    `npx vitest run src/import`.
 */
const readers: readonly ImportReader[] = [
  // An empty text is a release without values if the caller accepts that. Otherwise it is a failure.
  acceptOrRejectEmptyText,
  readTerraformFileRelease,
  readBase64ConfigText,
  rejectTooManyDocuments,
  // The text `null`, or a file with only comments, is a release without values.
  readNullOrOnlyComments,
  // For example, a GitLab pipeline resembles values, because the chart also has the key `deploy`.
  readInstructionsResemblingValues,
  readPlainValuesRelease,
  readKubernetesObjectRelease,
  readInstallInstructions,
  readBareSetOptions,
  readBareValuesBlock,
  // If the caller asks for it, a file without any setting of the chart is still read as a values file.
  readFileWithoutKnownSettings,
]

/**
 * These readers judge the user's text as a whole: it is empty, a Terraform file, or base64. They are skipped
 * for the files that are embedded in a script or guide.
 */
const topLevelOnlyReaders = new Set([acceptOrRejectEmptyText, readTerraformFileRelease, readBase64ConfigText])
const embeddedFileReaders = readers.filter((reader) => !topLevelOnlyReaders.has(reader))

const byteOrderMark = '\ufeff'

/**
 * Finds the vCluster release in a text of any format, or returns a failure that explains why there is none.
 */
export function recogniseRelease(
  originalText: string,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): ReaderResult {
  const wholeText = originalText.startsWith(byteOrderMark)
    ? originalText.slice(byteOrderMark.length)
    : originalText
  // Most readers see only `text`, which leaves out what Helm prints around the manifests.
  const text = extractDryRunManifests(wholeText) ?? wholeText
  return runReaders(readers, createReaderInput({ wholeText, text }, knownSettings, options))
}

/** `helm install --dry-run` prints the manifests between these two headings. */
const manifestHeadingPattern = /^MANIFEST:[ \t]*\r?$/m
const notesHeadingPattern = /^NOTES:/m

/** Returns the manifests in the output of `helm install --dry-run`, or null for any other text. */
function extractDryRunManifests(text: string): string | null {
  const [, textAfterHeading] = text.split(manifestHeadingPattern)
  return textAfterHeading?.split(notesHeadingPattern)[0] ?? null
}

/**
 * Splits a text into its YAML documents. The last result is kept, in case the same text is imported again.
 */
const splitDocumentsCached = memoizeRecent((text: string) => splitDocuments(text))

function createReaderInput(
  { wholeText, text }: Pick<ReaderInput, 'wholeText' | 'text'>,
  knownSettings: KnownSettingsTree,
  options: ImportOptions,
): ReaderInput {
  // Splitting and parsing are slow, and the first readers need neither.
  const getDocuments = memoizeRecent(() => splitDocumentsCached(text))
  const getParsedYaml = memoizeRecent(() => parseYamlReleases(text, getDocuments(), knownSettings, options))
  const importEmbeddedFiles = (filesText: string): ReaderResult => {
    const input = createReaderInput({ wholeText: filesText, text: filesText }, knownSettings, options)
    return runReaders(embeddedFileReaders, input)
  }
  return {
    wholeText,
    text,
    knownSettings,
    options,
    getDocuments,
    getParsedYaml,
    importInlineFiles: importEmbeddedFiles,
  }
}

function runReaders(readersInOrder: readonly ImportReader[], input: ReaderInput): ReaderResult {
  for (const reader of readersInOrder) {
    const result = reader(input)
    if (result) return result
  }
  return explainMissingRelease(input)
}

/**
 * Explains why no reader has found a release. It tries the reasons from the most specific to the most
 * general.
 */
function explainMissingRelease({ text, getDocuments, getParsedYaml }: ReaderInput): ImportFailure {
  const parsedYaml = getParsedYaml()
  // Parsing gives a result for each Kubernetes object that installs a chart, such as a HelmRelease. The
  // result is a failure if the values of the object cannot be read.
  const unreadableObjectFailure = parsedYaml.releasesInObjects.find((result) => !result.ok)
  if (unreadableObjectFailure) return unreadableObjectFailure

  // A text can have several releases, so parsing also selects the release for vCluster. The selection is a
  // failure if the text has releases, but none can be selected.
  const selection = parsedYaml.releaseSelection
  if (selection && !selection.ok) return selection

  const pasteFailure = explainCommonPasteMistake(getDocuments())
  if (pasteFailure) return pasteFailure

  const otherLanguageFailure = looksLikeYaml(parsedYaml.parsedDocuments) ? null : explainOtherLanguage(text)
  if (otherLanguageFailure) return otherLanguageFailure

  // A guide with code blocks, or an excerpt cut out of a file, is invalid YAML. Saying so helps more than the
  // syntax error.
  const syntaxFailure = parsedYaml.firstSyntaxFailure
  if (syntaxFailure)
    return explainUnreadableGuide(text, syntaxFailure) ?? explainCutExcerpt(text) ?? syntaxFailure

  const allObjects = [...parsedYaml.kubernetesObjects, ...parsedYaml.plainMaps].map(({ object }) => object)
  return explainUnrecognisedText(getDocuments(), allObjects)
}
