import type { JsonObject } from '../../core/text/json.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import type { ImportedRelease } from '../result.ts'

// Writes a new chart version into an installer's file, such as a Flux HelmRelease or a Terraform file. We do
// not know which field holds the chart version. So we edit each candidate field in turn, and import the
// edited text to see the effect.

interface VersionChange {
  /** The new chart version, such as `0.36.1`. */
  readonly version: string
  /** The values that the file has now. The edit must not change them. */
  readonly expectedValues: JsonObject
  /** Imports an edited text. Returns null if the text cannot be read. */
  readonly importEditedText: (editedText: string) => Promise<ImportedRelease | null>
}

/** Returns the text with the new chart version, or null if no field sets that version. */
export async function writeChartVersion(
  text: string,
  { version, expectedValues, importEditedText }: VersionChange,
): Promise<string | null> {
  for (const editedText of generateVersionEdits(text, version)) {
    const editedRelease = await importEditedText(editedText)
    const hasNewVersion = editedRelease?.exactChartVersion === version
    if (hasNewVersion && isSameJson(editedRelease.values, expectedValues)) return editedText
  }
  return null
}

/**
 * Matches a field that may contain a chart version: `version: 0.36.1`, `tag = "0.36.1"` or
 * `"targetRevision": "0.36.1"`.
 */
const versionFieldPattern =
  /\b(?<keyAndSeparator>(?:version|tag|targetRevision)["']?[ \t]*[:=][ \t]*)(?<oldValue>"[^"\n]*"|'[^'\n]*'|[^\s,{}#\]]+)/g
const openingQuotePattern = /^["']/
const gitTagPrefixPattern = /^["']?((?:refs\/tags\/)?v)\d/
const digitPattern = /\d/
/** Each field that is tried takes another import of the whole file, so their number is limited. */
const maxVersionFields = 30

/**
 * Yields a copy of the text for each version field with a digit. In each copy, only that field has the new
 * version.
 */
function* generateVersionEdits(text: string, version: string): Generator<string> {
  const fields = [...text.matchAll(versionFieldPattern)].slice(0, maxVersionFields)
  for (const field of fields) {
    const { keyAndSeparator = '', oldValue = '' } = field.groups ?? {}
    if (!digitPattern.test(oldValue)) continue
    const quote = openingQuotePattern.exec(oldValue)?.[0] ?? ''
    const valueStart = field.index + keyAndSeparator.length
    const valueEnd = valueStart + oldValue.length
    yield text.slice(0, valueStart) + quote + version + quote + text.slice(valueEnd)
    // The tags of a Git repository need their prefix.
    const prefix = gitTagPrefixPattern.exec(oldValue)?.[1]
    if (prefix) yield text.slice(0, valueStart) + quote + prefix + version + quote + text.slice(valueEnd)
  }
}
