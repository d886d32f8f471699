import { type Json, memoizePerObject, type PathChange } from '../../core/index.ts'
import type { TracedCluster } from '../evaluate/traced-cluster.ts'
import { type FileLine, getTracedValue } from '../evaluate/traced.ts'
import type { NamedFile } from '../upgrades/identify.ts'
import type { TracedClusterWithFiles } from '../upgrades/imported-cluster.ts'
import { isWritableFile } from './places.ts'

// Edits values that are not YAML keys of the Helm values, by replacing one word in a line: the chart version,
// and parameters such as `--set`. The cluster's fields are "traced": each has its `value`, and in `at` the
// file and line that set it.

/** Finds the line that determines the chart version of a virtual cluster, if there is one. */
export const findVersionLine = ({ version, versionRange }: TracedCluster): FileLine | null =>
  (version ?? versionRange)?.location ?? null

/**
 * Moves a version range to the minor version of `version`, in the same form: for 0.35.1, `0.34.x` gives
 * `0.35.x`, and `~0.34.2` gives `~0.35.1`. Null for other forms, such as `>=0.34`, which a person has to
 * decide.
 */
function moveVersionRange(range: string, version: string): string | null {
  // `~0.34.2` has the prefix `~` and the patch `.2`. The patch may also be a wildcard, or missing.
  const parts = /^(?<prefix>[~^]?v?)\d+\.\d+(?<patch>\.(?:\d+|[xX*]))?$/.exec(range)?.groups
  if (!parts) return null
  const { prefix = '', patch = '' } = parts
  const minor = version.split('.', 2).join('.')
  const hasPatchNumber = /\d/.test(patch)
  return hasPatchNumber ? prefix + version : prefix + minor + patch
}

/** An edit that replaces one line, for a version, a parameter, or the value of a JSON patch. */
export interface LineEdit {
  readonly file: NamedFile
  /** The first line is 1. */
  readonly line: number
  readonly text: string
}

const splitLines = memoizePerObject(({ text }: NamedFile) => text.split('\n'))

/**
 * Replaces a whole word in a line. Other fields of the line may have the same text, so the first occurrence
 * after `key` is preferred. Returns null if the word is not there, or the file cannot be written.
 */
function replaceWord(
  cluster: TracedClusterWithFiles,
  { file: filePath, line }: FileLine,
  key: RegExp,
  oldWord: string,
  newWord: string,
): LineEdit | null {
  const file = cluster.getFile(filePath)
  const text = splitLines(file)[line - 1] ?? ''
  // A word starts wherever no letter, digit or dot comes before it.
  const wordStarts = [...text.matchAll(/(?<![\w.])/g)].map(({ index }) => index)
  const matches = wordStarts.filter(
    (start) => text.startsWith(oldWord, start) && !/\w/.test(text[start + oldWord.length] ?? ''),
  )
  const wordStart = matches.find((start) => start >= text.search(key)) ?? matches[0]
  return wordStart === undefined || !isWritableFile(file)
    ? null
    : { file, line, text: text.slice(0, wordStart) + newWord + text.slice(wordStart + oldWord.length) }
}

/**
 * Returns the edit that sets the chart version, or null if its line does not contain the version literally,
 * or cannot be changed.
 */
export function createVersionEdit(cluster: TracedClusterWithFiles, version: string): LineEdit | null {
  const oldVersion = cluster.version ?? cluster.versionRange
  if (!oldVersion) return null
  const prefix = oldVersion.value.startsWith('v') ? 'v' : ''
  const newVersion = cluster.version ? `${prefix}${version}` : moveVersionRange(oldVersion.value, version)
  if (newVersion === null) return null
  const versionKey = /\b(?:version|tag|semver|targetRevision)["']?[ \t]*[:=]/
  return replaceWord(cluster, oldVersion.location, versionKey, oldVersion.value, newVersion)
}

/**
 * Returns the value as a word if it needs no quotes in YAML, a shell or a Terraform string, and otherwise
 * null.
 */
const toPlainWord = (value: Json | undefined): string | null =>
  value !== undefined && typeof value !== 'object' && /^[\w./-]+$/.test(String(value)) ? String(value) : null

/** Replaces a word such as `yes`, which Kustomize has kept as a text, by a real boolean. */
export function createBooleanWordEdit(
  cluster: TracedClusterWithFiles,
  { path, before, after }: PathChange,
): LineEdit | null {
  const location = getTracedValue(cluster.values, path)?.location
  if (!location || typeof before !== 'string' || typeof after !== 'boolean') return null
  return replaceWord(cluster, location, /:/, before, String(after))
}

const maxLinesFromName = 2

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
  // The keys go into a regular expression, so they must have no special characters.
  const hasPlainKeys = path.every((key) => /^\w+$/.test(key))
  if (!location || oldWord === null || newWord === null || !hasPlainKeys) return null
  const { file: filePath, line } = location
  // Matches the name as in `--set a.b`, or as in the `/a/b` of a JSON patch.
  const namePattern = new RegExp(path.join('[./]'))
  const nearbyLines = splitLines(cluster.getFile(filePath)).slice(
    Math.max(0, line - 1 - maxLinesFromName),
    line + maxLinesFromName,
  )
  return nearbyLines.some((text) => namePattern.test(text))
    ? replaceWord(cluster, location, namePattern, oldWord, newWord)
    : null
}
