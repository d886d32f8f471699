import { isObject } from '../../../text/json.ts'
import { chooseRelease } from '../choose-release.ts'
import { findReleaseInExcerpt } from '../excerpt.ts'
import { findReleasesInDocument } from '../generic-release.ts'
import type { ParsedDocument } from '../read-documents.ts'
import { readPastedScriptOrGuide } from '../script.ts'
import { hasMostlyKnownKeys } from '../values-format.ts'
import { joinInlineFilesAsYaml } from '../inline-files.ts'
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

  // 2. An install command, read with the whole text. A command may use files and variables from other code
  //    blocks, which step 3 would miss.
  const scriptResult = readPastedScriptOrGuide(text, input.knownSettings, looksLikeYaml(parsedDocuments))
  if (scriptResult.ok && scriptResult.releases.length > 0)
    return chooseRelease(scriptResult.releases, input.knownSettings, input.options)

  // 3. An install command within an inline file.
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

/** Runs the import on the inline files of a text. */
function readInlineFiles(text: string, input: ReaderInput): InlineFileResults {
  const inlineFilesYaml = joinInlineFilesAsYaml(text)
  if (inlineFilesYaml === null) return {}
  const result = input.importEmbeddedFiles(inlineFilesYaml)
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
  const results = documents.flatMap((document) => {
    // A release may take its values from another object, such as a ConfigMap. For an unknown tool, that
    // object must be in the same file.
    const genericResults = findReleasesInDocument(document, objectsInFile)
    if (genericResults.some(hasMoreThanChartName)) return genericResults
    // The document may instead be an excerpt of a known object, such as the `spec` of a HelmRelease. Like a
    // complete HelmRelease, an excerpt can also refer to objects in other files.
    const releaseInExcerpt = findReleaseInExcerpt(document, objectsInAllFiles)
    return releaseInExcerpt ? [releaseInExcerpt] : genericResults
  })
  const releases = results.filter((result) => result.ok)
  if (releases.length > 0) {
    const selection = chooseRelease(releases, input.knownSettings, input.options)
    if (hasFoundReleases(selection)) return selection
  }
  return results.find((result) => !result.ok) ?? null
}

/** Checks whether a search has found more than the mere name of the chart: values, a note or a failure. */
function hasMoreThanChartName(result: ReaderResult): boolean {
  return !result.ok || result.notes.length > 0 || Object.keys(result.values).length > 0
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
