import { type Json, memoizePerObject, type PathChange } from '../../core/index.ts'
import type { TracedCluster } from '../trace/traced-cluster.ts'
import { type FileLine, getTracedValue } from '../trace/traced.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { TracedClusterWithFiles } from '../import/imported-cluster.ts'
import { isWritableFile } from './values-places.ts'
import { splitNumberedLines } from '../../core/text/values/positions.ts'

// Edits a file of a repository by replacing one word in a line, such as the chart version or the value of a
// `--set` parameter. Each field of a traced cluster knows the file and line that set it.

/** An edit that replaces one line, for a version, a parameter, or the value of a JSON patch. */
export interface LineEdit {
  readonly file: NamedFile
  /** The first line is 1. */
  readonly line: number
  readonly newLineText: string
}

interface WordReplacement {
  readonly location: FileLine
  /** Matches the key that stands before the word. */
  readonly keyPattern: RegExp
  readonly oldWord: string
  readonly newWord: string
}

/** Matches a key for a chart version, such as `version:`, `"tag":` or `version =`. */
const versionKeyPattern = /\b(?:version|tag|semver|targetRevision)["']?[ \t]*[:=]/

/** Matches a range such as `~0.34.2`. The third part, here `.2`, may also be a wildcard, or missing. */
const minorRangePattern = /^(?<prefix>[~^]?v?)\d+\.\d+(?<thirdPart>\.(?:\d+|[xX*]))?$/

/** Matches each position that has no letter, digit or dot before it. */
const wordStartPattern = /(?<![\w.])/g

/** Matches a text that needs no quotes in YAML, a shell or a Terraform string, such as `5Gi`. */
const plainWordPattern = /^[\w./-]+$/

const maxLinesBetweenNameAndValue = 2

const splitLines = memoizePerObject(({ text }: NamedFile) => splitNumberedLines(text))

/** Finds the line that determines the chart version of a virtual cluster, if there is one. */
export const findVersionLine = ({ version, versionRange }: TracedCluster): FileLine | null =>
  (version ?? versionRange)?.location ?? null

/**
 * Returns the edit that sets the chart version, or null if its line does not contain the version literally,
 * or cannot be changed.
 */
export function createVersionEdit(cluster: TracedClusterWithFiles, version: string): LineEdit | null {
  const oldVersion = cluster.version ?? cluster.versionRange
  if (!oldVersion) return null
  const { location, value: oldWord } = oldVersion
  const isRange = oldVersion === cluster.versionRange
  const prefix = /^[= v]*/.exec(oldWord)?.[0] ?? ''
  const newWord = isRange ? moveVersionRange(oldWord, version) : `${prefix}${version}`
  if (newWord === null) return null
  return replaceWord(cluster, { location, keyPattern: versionKeyPattern, oldWord, newWord })
}

/**
 * Replaces a word such as `yes` by `true` or `false`. Helm would read `yes` as a boolean, but Kustomize
 * passes it on as a string.
 */
export function createTextToBooleanEdit(
  cluster: TracedClusterWithFiles,
  { path, before, after }: PathChange,
): LineEdit | null {
  const location = getTracedValue(cluster.values, path)?.location
  if (!location || typeof before !== 'string' || typeof after !== 'boolean') return null
  return replaceWord(cluster, { location, keyPattern: /:/, oldWord: before, newWord: String(after) })
}

/**
 * Changes a value that is passed as a parameter, such as `--set volumeClaim.size=5Gi`. The setting's name
 * must be near the value. Otherwise, the value is in a variable that other applications may use too, and the
 * result is null.
 */
export function createParameterEdit(
  cluster: TracedClusterWithFiles,
  { path, before, after }: PathChange,
): LineEdit | null {
  const location = getTracedValue(cluster.values, path)?.location
  const oldWord = toPlainWord(before)
  const newWord = toPlainWord(after)
  if (!location || oldWord === null || newWord === null) return null
  // The keys go into a regular expression, so they must have no special characters.
  const hasPlainKeys = path.every((key) => /^\w+$/.test(key))
  if (!hasPlainKeys) return null
  // This matches the name as in `--set a.b`, or as in the `/a/b` of a JSON patch.
  const keyPattern = new RegExp(path.join('[./]'))
  const isNameNearValue = listNearbyLines(cluster, location).some((lineText) => keyPattern.test(lineText))
  return isNameNearValue ? replaceWord(cluster, { location, keyPattern, oldWord, newWord }) : null
}

/**
 * Moves a version range to the minor version of `version`, in the same form: for 0.35.1, `0.34.x` gives
 * `0.35.x`, and `~0.34.2` gives `~0.35.1`. Null for other forms, such as `>=0.34`, which a person has to
 * decide.
 */
function moveVersionRange(range: string, version: string): string | null {
  const parts = minorRangePattern.exec(range)?.groups
  if (!parts) return null
  const { prefix = '', thirdPart = '' } = parts
  const minor = version.split('.', 2).join('.')
  const isThirdPartNumber = /\d/.test(thirdPart)
  return isThirdPartNumber ? prefix + version : prefix + minor + thirdPart
}

/** Returns the value as a text if it needs no quotes, and otherwise null. */
function toPlainWord(value: Json | undefined): string | null {
  if (value === undefined || typeof value === 'object') return null
  return plainWordPattern.test(String(value)) ? String(value) : null
}

function listNearbyLines(cluster: TracedClusterWithFiles, location: FileLine): readonly string[] {
  const firstLine = Math.max(1, location.line - maxLinesBetweenNameAndValue)
  const lastLine = location.line + maxLinesBetweenNameAndValue
  return splitLines(cluster.getFile(location.file)).slice(firstLine - 1, lastLine)
}

/** Replaces a whole word in a line. Returns null if the word is not there, or the file cannot be written. */
function replaceWord(cluster: TracedClusterWithFiles, replacement: WordReplacement): LineEdit | null {
  const { location, oldWord, newWord } = replacement
  const file = cluster.getFile(location.file)
  const lineText = splitLines(file)[location.line - 1] ?? ''
  const wordOffset = findWordOffset(lineText, replacement)
  if (wordOffset === undefined || !isWritableFile(file)) return null
  const textBefore = lineText.slice(0, wordOffset)
  const textAfter = lineText.slice(wordOffset + oldWord.length)
  return { file, line: location.line, newLineText: textBefore + newWord + textAfter }
}

/** Other fields of the line may have the same text, so the first occurrence after the key is preferred. */
function findWordOffset(lineText: string, { keyPattern, oldWord }: WordReplacement): number | undefined {
  const hasWholeWordAtOffset = (offset: number): boolean => {
    const nextCharacter = lineText[offset + oldWord.length] ?? ''
    return lineText.startsWith(oldWord, offset) && !/\w/.test(nextCharacter)
  }
  const wordStarts = [...lineText.matchAll(wordStartPattern)].map(({ index }) => index)
  const occurrences = wordStarts.filter(hasWholeWordAtOffset)
  const keyOffset = keyPattern.exec(lineText)?.index ?? 0
  return occurrences.find((offset) => offset >= keyOffset) ?? occurrences[0]
}
