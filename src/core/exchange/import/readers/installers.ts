import { isObject, type JsonObject } from '../../../text/json.ts'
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

/**
 * Reads the release that a text installs. It takes the first of these that exists:
 * 1. an object, such as a HelmRelease, in a here-document or code block;
 * 2. an install command in the whole text;
 * 3. an install command within a here-document or code block;
 * 4. a release in the YAML of an unknown tool.
 */
export const readInstallInstructions: ImportReader = (input) => {
  const { parsedDocuments } = input.getParsedYaml()
  const text = normalizeLineEndings(input.text)

  // 1. An object in a here-document or code block.
  const inlineResult = readReleaseInInlineFiles(text, input)
  const isInlineCommand = inlineResult?.ok && inlineResult.kind === 'command'
  if (inlineResult && !isInlineCommand) return inlineResult

  // 2. A command in the whole text. It comes before step 3, because a command may use files and variables
  //    from other code blocks.
  const scriptResult = readPastedScriptOrGuide(text, input.knownSettings, looksLikeYaml(parsedDocuments))
  if (scriptResult.ok && scriptResult.releases.length > 0)
    return chooseRelease(scriptResult.releases, input.knownSettings, input.options)

  // 3. A command within a here-document or code block.
  if (inlineResult) return inlineResult

  // 4. The YAML of an unknown tool, unless the text is a script that could not be read.
  return scriptResult.ok ? readUnknownToolFile(parsedDocuments, input) : scriptResult
}

/**
 * Reads the release in a text that was mistaken for a values file. For example, a GitLab pipeline can have
 * the key `deploy`, which the chart has too.
 */
export const readInstructionsResemblingValues: ImportReader = (input) => {
  const { selectedPlainValuesRelease, firstSyntaxFailure } = input.getParsedYaml()
  if (!selectedPlainValuesRelease) return null
  const isRealValuesFile =
    firstSyntaxFailure === null && hasMostlyKnownKeys(selectedPlainValuesRelease.values, input.knownSettings)
  if (isRealValuesFile) return null
  const result = readInstallInstructions(input)
  return result && hasFoundReleases(result) ? result : null
}

/** A failure with the reason `several` has found releases too, but the user must choose one of them. */
function hasFoundReleases(result: ReaderResult): boolean {
  return result.ok || result.reason === 'several'
}

/**
 * Runs the import on the "inline files" of a script or guide: its here-documents and code blocks. Returns
 * null if they have no release. Plain values do not count, because they belong to the command that reads
 * them.
 */
function readReleaseInInlineFiles(text: string, input: ReaderInput): ReaderResult | null {
  const inlineFilesYaml = joinInlineFilesAsYaml(text)
  if (inlineFilesYaml === null) return null
  const result = input.importEmbeddedFiles(inlineFilesYaml)
  const isPlainValues = result.ok && result.kind === 'values'
  return hasFoundReleases(result) && !isPlainValues ? result : null
}

/** Returns the vCluster release in the YAML of an unknown tool, or else the first failure, or else null. */
function readUnknownToolFile(documents: readonly ParsedDocument[], input: ReaderInput): ReaderResult | null {
  const objectsInFile = documents.map(({ value }) => value).filter(isObject)
  const allObjects = [...objectsInFile, ...(input.options.objectsFromOtherFiles ?? [])]
  const results = documents.flatMap((document) =>
    readUnknownToolDocument(document, objectsInFile, allObjects),
  )
  const releases = results.filter((result) => result.ok)
  if (releases.length > 0) {
    const selection = chooseRelease(releases, input.knownSettings, input.options)
    if (hasFoundReleases(selection)) return selection
  }
  return results.find((result) => !result.ok) ?? null
}

function readUnknownToolDocument(
  document: ParsedDocument,
  objectsInFile: readonly JsonObject[],
  allObjects: readonly JsonObject[],
): readonly ReaderResult[] {
  const results = findReleasesInDocument(document, objectsInFile)
  const hasOnlyBareReferences = results.every(isBareChartReference)
  if (!hasOnlyBareReferences) return results
  // No values stand next to the chart. The document may be an excerpt of a known object that keeps its values
  // in another field, such as the `spec` of a HelmRelease.
  const releaseInExcerpt = findReleaseInExcerpt(document, allObjects)
  return releaseInExcerpt ? [releaseInExcerpt] : results
}

/** Checks whether a result only names the chart: it has no values, and no note or failure to report. */
function isBareChartReference(result: ReaderResult): boolean {
  return result.ok && result.notes.length === 0 && Object.keys(result.values).length === 0
}
