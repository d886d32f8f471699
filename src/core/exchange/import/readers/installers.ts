import type { KnownSettingsTree } from '../../../chart/catalog/lifetimes.ts'
import { isObject } from '../../../text/json.ts'
import { findReleaseInExcerpt } from '../excerpt.ts'
import type { ParsedDocument } from '../read-documents.ts'
import type { ImportOptions } from '../result.ts'
import { readScript } from '../script.ts'
import { hasMostlyKnownKeys } from '../values-format.ts'
import { joinEmbeddedFiles } from '../written-files.ts'
import { looksLikeYaml } from './parsed-yaml.ts'
import { type ImportReader, type ReaderInput, type ReaderResult, normalizeLineEndings } from './reader.ts'
import { chooseRelease } from '../choose-release.ts'
import { findReleasesInDocument } from '../generic-release.ts'

// Import readers for texts that install the chart without being a known Kubernetes object: scripts, guides,
// commands and the files of other tools. A reader returns null to pass the text on to the next one.

/**
 * Tries, in this order: an object in an embedded file, the commands of a script, and the file of another
 * tool.
 */
export const installerReader: ImportReader = ({
  text,
  settingLifetimes,
  options,
  getParsedYaml,
  importEmbeddedFiles,
}) => {
  const { parsedDocuments } = getParsedYaml()
  const normalizedText = normalizeLineEndings(text)
  const embeddedResult = readEmbeddedObject(normalizedText, importEmbeddedFiles)
  // A command in one block can use the files and variables of others.
  if (embeddedResult && !(embeddedResult.ok && embeddedResult.kind === 'command')) return embeddedResult
  const script = readScript(normalizedText, settingLifetimes, looksLikeYaml(parsedDocuments))
  if (!script.ok) return embeddedResult ?? script
  if (script.releases.length > 0) return chooseRelease(script.releases, settingLifetimes, options)
  return embeddedResult ?? readGenericToolFile(parsedDocuments, settingLifetimes, options)
}

/**
 * Runs `installerReader` on a text that only resembles a values file. Another tool may use a key of the
 * chart, such as `deploy` in GitLab.
 */
export const valuesLookalikeReader: ImportReader = (input) => {
  // `plain` is the text read as a values file, and `failure` its first YAML error.
  const { plain, firstFailure } = input.getParsedYaml()
  if (!plain || (firstFailure === null && hasMostlyKnownKeys(plain.values, input.settingLifetimes)))
    return null
  const result = installerReader(input)
  // The reason `several` means that releases were found, but the user must choose one.
  return result && (result.ok || result.reason === 'several') ? result : null
}

/**
 * Reads an object with vCluster values in the embedded files of a script or guide. Returns null if there is
 * none.
 */
function readEmbeddedObject(
  text: string,
  readEmbedded: ReaderInput['importEmbeddedFiles'],
): ReaderResult | null {
  const files = joinEmbeddedFiles(text)
  const result = files === null ? null : readEmbedded(files)
  if (!result?.ok) return result?.reason === 'several' ? result : null
  return result.kind === 'values' ? null : result
}

/** Reads a vCluster release in the file of an unknown tool. Returns null if there is none. */
function readGenericToolFile(
  documents: readonly ParsedDocument[],
  tree: KnownSettingsTree,
  options: ImportOptions,
): ReaderResult | null {
  const objects = documents.flatMap(({ value }) => (isObject(value) ? [value] : []))
  const allObjects = [...objects, ...(options.objectsFromOtherFiles ?? [])]
  const results = documents.flatMap((document) => {
    const releases = findReleasesInDocument(document, objects)
    // In an excerpt, the values are not next to the chart.
    const isComplete = releases.some(
      (result) => !result.ok || result.notes.length > 0 || Object.keys(result.values).length > 0,
    )
    const excerpt = isComplete ? null : findReleaseInExcerpt(document, allObjects)
    return excerpt ? [excerpt] : releases
  })
  const failure = results.find((result) => !result.ok) ?? null
  const candidates = results.filter((result) => result.ok)
  const chosen = candidates.length > 0 ? chooseRelease(candidates, tree, options) : null
  if (chosen && (chosen.ok || chosen.reason === 'several')) return chosen
  return failure
}
