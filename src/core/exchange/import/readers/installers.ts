import type { Lifetimes } from '../../../chart/catalog/lifetimes.ts'
import { isObject } from '../../../text/json.ts'
import { releaseInExcerpt } from '../excerpt.ts'
import type { ParsedDocument } from '../read-documents.ts'
import { chooseRelease, releasesIn } from '../releases.ts'
import type { ImportOptions } from '../result.ts'
import { readScript } from '../script.ts'
import { mostlyKnown } from '../values-format.ts'
import { filesWithin } from '../written-files.ts'
import { looksLikeYaml } from './parsed-yaml.ts'
import { type ImportReader, type ReaderInput, type ReaderResult, withLineFeeds } from './reader.ts'

/** A script, guide, command or file of an unknown tool that installs the chart. */
export const installerReader: ImportReader = ({ text, tree, options, yaml, readEmbedded }) => {
  const { parsed } = yaml()
  const lines = withLineFeeds(text)
  const written = ofFilesWithin(lines, readEmbedded)
  // A command in one block can use the files and variables of others.
  if (written && !(written.ok && written.kind === 'command')) return written
  const script = readScript(lines, tree, looksLikeYaml(parsed))
  if (!script.ok) return written ?? script
  if (script.releases.length > 0) return chooseRelease(script.releases, tree, options)
  return written ?? ofAnyTool(parsed, tree, options)
}

/** The same in a text that only resembles a values file: another tool may have a key of the chart, such as "deploy" in GitLab. */
export const valuesLookalikeReader: ImportReader = (input) => {
  const { plain, failure } = input.yaml()
  if (!plain || (failure === null && mostlyKnown(plain.values, input.tree))) return null
  const installed = installerReader(input)
  return installed && (installed.ok || installed.reason === 'several') ? installed : null
}

/** An object with vCluster values in the embedded files of a script or guide; null if there is none. */
function ofFilesWithin(text: string, readEmbedded: ReaderInput['readEmbedded']): ReaderResult | null {
  const files = filesWithin(text)
  const result = files === null ? null : readEmbedded(files)
  if (!result?.ok) return result?.reason === 'several' ? result : null
  return result.kind === 'values' ? null : result
}

/** A vCluster release in the file of an unknown tool; null if there is none. */
function ofAnyTool(
  documents: readonly ParsedDocument[],
  tree: Lifetimes,
  options: ImportOptions,
): ReaderResult | null {
  const objects = documents.flatMap(({ value }) => (isObject(value) ? [value] : []))
  const others = [...objects, ...(options.around ?? [])]
  const all = documents.flatMap((document) => {
    const found = releasesIn(document, objects)
    // In an excerpt, the values are not next to the chart.
    const isWhole = found.some((one) => !one.ok || one.notes.length > 0 || Object.keys(one.values).length > 0)
    const excerpt = isWhole ? null : releaseInExcerpt(document, others)
    return excerpt ? [excerpt] : found
  })
  const failure = all.find((one) => !one.ok) ?? null
  const candidates = all.filter((one) => one.ok)
  const chosen = candidates.length > 0 ? chooseRelease(candidates, tree, options) : null
  return chosen?.ok === false && chosen.reason !== 'several' ? failure : (chosen ?? failure)
}
