import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { splitDocuments } from '../../text/values/documents.ts'
import { memoizeRecent } from '../../text/keep-last.ts'
import { explainCutExcerpt } from './excerpt.ts'
import { explainUnreadableGuide, explainOtherLanguage } from './other-language.ts'
import { base64ConfigReader } from './readers/base64-config.ts'
import { emptyTextReader, noValuesReader } from './readers/empty.ts'
import { installerReader, valuesLookalikeReader } from './readers/installers.ts'
import { looksLikeYaml, parseYamlReleases } from './readers/parsed-yaml.ts'
import type { ImportReader, ReaderInput, ReaderResult } from './readers/reader.ts'
import { terraformReader } from './readers/terraform-file.ts'
import {
  documentLimitReader,
  kubernetesObjectsReader,
  unknownValuesReader,
  valuesFileReader,
} from './readers/yaml-documents.ts'
import type { ImportFailure, ImportOptions } from './result.ts'
import { explainUnusableOutput, explainUnrecognisedText } from './unrecognised.ts'

// Detects the format of a text by trying each reader in turn, and returns the vCluster release in it.

/**
 * The order matters: the first reader that returns a result wins.
 *
 * Add an import format:
 * 1. Export an `ImportReader` from a new file in `readers/`, like `base64-config.ts`. It returns null for
 *    other formats.
 * 2. Add it to this list, before the first reader that would accept or reject its texts.
 * 3. Put a sample into `cases/` and its result into `cases/expected.json`, and run
 *    `npx vitest run src/core/exchange/import`.
 */
const readers: readonly ImportReader[] = [
  emptyTextReader,
  terraformReader,
  base64ConfigReader,
  documentLimitReader,
  noValuesReader,
  valuesLookalikeReader,
  valuesFileReader,
  kubernetesObjectsReader,
  installerReader,
  unknownValuesReader,
]

/** These are skipped for the files embedded in a script or guide. */
const topLevelOnly = new Set([emptyTextReader, terraformReader, base64ConfigReader])
const embeddedReaders = readers.filter((reader) => !topLevelOnly.has(reader))

/** Finds the vCluster release in any text. Its work is bounded. */
export function recogniseRelease(
  text: string,
  tree: KnownSettingsTree,
  options: ImportOptions,
): ReaderResult {
  const source = text.startsWith('\ufeff') ? text.slice(1) : text
  return runReaders(readers, createReaderInput(source, extractDryRunManifests(source), tree, options))
}

function runReaders(candidates: readonly ImportReader[], input: ReaderInput): ReaderResult {
  for (const reader of candidates) {
    const result = reader(input)
    if (result) return result
  }
  return explainFailure(input)
}

/**
 * Explains why no reader has found a release. It tries the reasons from the most specific to the most
 * general.
 */
function explainFailure({ text, getDocuments, getParsedYaml }: ReaderInput): ImportFailure {
  // `chosen` is the outcome of picking one release, and `failure` the first YAML syntax error.
  const { objectReleases, chosen, parsedDocuments, firstFailure, kubernetesObjects, plainMaps } =
    getParsedYaml()
  const allObjects = [...kubernetesObjects, ...plainMaps].map(({ object }) => object)
  return (
    objectReleases.find((result) => !result.ok) ??
    (chosen?.ok === false ? chosen : null) ??
    explainUnusableOutput(getDocuments()) ??
    (looksLikeYaml(parsedDocuments) ? null : explainOtherLanguage(text)) ??
    (firstFailure &&
      (explainUnreadableGuide(text, firstFailure) ?? explainCutExcerpt(text) ?? firstFailure)) ??
    explainUnrecognisedText(getDocuments(), allObjects)
  )
}

const splitCached = memoizeRecent((text: string) => splitDocuments(text))

/** `source` is the whole text, and `text` the part to parse as YAML. `tree` lists the chart's settings. */
function createReaderInput(
  source: string,
  text: string,
  tree: KnownSettingsTree,
  options: ImportOptions,
): ReaderInput {
  const documents = memoizeRecent(() => splitCached(text))
  return {
    wholeText: source,
    text,
    settingLifetimes: tree,
    options,
    getDocuments: documents,
    getParsedYaml: memoizeRecent(() => parseYamlReleases(text, documents(), tree, options)),
    importEmbeddedFiles: (filesText) =>
      runReaders(embeddedReaders, createReaderInput(filesText, filesText, tree, options)),
  }
}

/** Returns the manifests in the output of `helm install --dry-run`; any other text is returned unchanged. */
const extractDryRunManifests = (text: string): string =>
  text.split(/^MANIFEST:[ \t]*\r?$/m)[1]?.split(/^NOTES:/m)[0] ?? text
