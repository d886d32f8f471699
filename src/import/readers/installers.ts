import { isObject, type JsonObject } from '../../core/text/json.ts'
import { chooseRelease } from '../choose-release.ts'
import { findReleaseInExcerpt } from '../objects/excerpt.ts'
import { findReleasesInYamlMaps } from '../release-maps/generic-release.ts'
import type { ParsedDocument } from '../objects/read-documents.ts'
import { readPastedScriptOrGuide } from '../shell/script.ts'
import { hasMostlyKnownKeys } from '../versions/values-format.ts'
import { joinInlineFilesAsYaml } from '../shell/inline-files.ts'
import { looksLikeYaml } from './parsed-yaml.ts'
import { type ImportReader, type ReaderInput, type ReaderResult, normalizeLineEndings } from './reader.ts'

// Import readers for instructions that install the chart without being a known Kubernetes object: scripts,
// guides, commands and the YAML files of unknown tools. Each reader returns a release, a failure, or null to
// pass the text on to the next reader.
//
// The "inline files" of a script or guide are its here-documents and code blocks.

/**
 * Reads the release that a text installs. The numbered comments give the places in their order of priority.
 */
export const readInstallInstructions: ImportReader = (input) => {
  const { parsedDocuments } = input.getParsedYaml()
  const text = normalizeLineEndings(input.text)
  const { inlineObjectResult, inlineCommandResult } = readInlineFiles(text, input)

  // 1. An object, such as a HelmRelease, in an inline file.
  if (inlineObjectResult) return inlineObjectResult

  // 2. An install command that is found by reading the whole text as one script or guide. The command can
  //    then use files and variables from anywhere in the text.
  const scriptResult = readPastedScriptOrGuide(text, input.knownSettings, looksLikeYaml(parsedDocuments))
  if (scriptResult.ok && scriptResult.releases.length > 0)
    return chooseRelease(scriptResult.releases, input.knownSettings, input.options)

  // 3. An install command that is found only by reading the inline files, without the text around them. An
  //    inline file can itself be a script.
  if (inlineCommandResult) return inlineCommandResult

  // 4. The failure of a script that could not be read.
  if (!scriptResult.ok) return scriptResult

  // 5. A release in the YAML of an unknown tool.
  return readUnknownToolFile(parsedDocuments, input)
}

/** What the import finds in inline files. At most one of the fields is set. */
interface InlineFileResults {
  readonly inlineObjectResult?: ReaderResult
  readonly inlineCommandResult?: ReaderResult
}

/** Imports the inline files of a text as if the user had pasted only them. They may have any format. */
function readInlineFiles(text: string, input: ReaderInput): InlineFileResults {
  // This puts the files into one text, separated by `---`. It does not parse them, so they need not be YAML.
  const joinedFiles = joinInlineFilesAsYaml(text)
  if (joinedFiles === null) return {}
  const result = input.importInlineFiles(joinedFiles)
  // An inline values file does not count, because it belongs to the command that reads it.
  if (result.ok && result.kind === 'values') return {}
  if (result.ok && result.kind === 'command') return { inlineCommandResult: result }
  return hasFoundReleases(result) ? { inlineObjectResult: result } : {}
}

/** A failure with the reason `several` has found releases too, but the user must choose one of them. */
function hasFoundReleases(result: ReaderResult): boolean {
  return result.ok || result.reason === 'several'
}

/** Returns the vCluster release in the YAML of an unknown tool, or else the first failure, or else null. */
function readUnknownToolFile(documents: readonly ParsedDocument[], input: ReaderInput): ReaderResult | null {
  const objectsInFile = documents.map(({ value }) => value).filter(isObject)
  const objectsInAllFiles = [...objectsInFile, ...(input.options.objectsFromOtherFiles ?? [])]
  const results = documents.flatMap((document) =>
    searchDocument(document, { objectsInFile, objectsInAllFiles }),
  )
  const releases = results.filter((result) => result.ok)
  if (releases.length > 0) {
    const selection = chooseRelease(releases, input.knownSettings, input.options)
    if (hasFoundReleases(selection)) return selection
  }
  return results.find((result) => !result.ok) ?? null
}

/** The objects, such as ConfigMaps, from which a release may take its values. */
interface ReferableObjects {
  readonly objectsInFile: readonly JsonObject[]
  readonly objectsInAllFiles: readonly JsonObject[]
}

/** Searches one YAML document for releases, in two ways. */
function searchDocument(
  document: ParsedDocument,
  { objectsInFile, objectsInAllFiles }: ReferableObjects,
): readonly ReaderResult[] {
  // First, we look for any map that names the chart, such as `{ chart: loft/vcluster, values: … }`. Such a
  // map can only refer to objects in the same file.
  const mapResults = findReleasesInYamlMaps(document, objectsInFile)
  if (mapResults.some(hasValuesOrMessage)) return mapResults

  // That search has found at most the name of the chart. The document may be an excerpt of a known object,
  // such as the `spec` of a HelmRelease, whose values the search has missed. Like a complete HelmRelease, an
  // excerpt can also refer to objects in other files.
  const releaseInExcerpt = findReleaseInExcerpt(document, objectsInAllFiles)
  return releaseInExcerpt ? [releaseInExcerpt] : mapResults
}

function hasValuesOrMessage(result: ReaderResult): boolean {
  const hasMessage = !result.ok || result.notes.length > 0
  return hasMessage || Object.keys(result.values).length > 0
}

/**
 * Reads install instructions that were mistaken for a values file. For example, a GitLab pipeline can have
 * the key `deploy`, which the chart has too.
 */
export const readInstructionsResemblingValues: ImportReader = (input) => {
  const { selectedPlainValuesRelease: supposedValuesFile, firstSyntaxFailure } = input.getParsedYaml()
  // This is null unless one YAML document of the text was taken for a values file.
  if (!supposedValuesFile) return null
  // The text can have further documents. If one of them is not valid YAML, the text may be a script or guide.
  const areAllDocumentsValid = firstSyntaxFailure === null
  const isRealValuesFile =
    areAllDocumentsValid && hasMostlyKnownKeys(supposedValuesFile.values, input.knownSettings)
  if (isRealValuesFile) return null
  const result = readInstallInstructions(input)
  return result && hasFoundReleases(result) ? result : null
}
