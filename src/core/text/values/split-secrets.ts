import type { JsonObject, Path } from '../json.ts'
import { getAtPath, setAtPath, unsetAtPath } from './tree.ts'
import { addTodoComment } from './comments/todo-comments.ts'

// A download can split the values into a main file and a secrets file, which is in `do-not-commit/`. The main
// file then ends with the "secrets comment", which lists the settings that were moved:
//
//   # Also needs these settings, kept in do-not-commit/
//   # - controlPlane.backingStore.database.external.dataSource
//   # - controlPlane.statefulSet.env
//
// This file splits the values and writes the secrets comment. It also reads the comment, to tell which
// settings are missing when only the main file is available.

/** Two values trees that Helm merges into the original. */
interface SplitValues {
  readonly plain: JsonObject
  readonly secret: JsonObject
}

/** A release that was imported from files. */
interface ImportedValues {
  readonly values: JsonObject
  /**
   * Messages from the import. `mayHideAnySetting` marks a message about a source of values that is missing.
   */
  readonly notes: readonly { readonly mayHideAnySetting?: boolean }[]
}

/**
 * The first line of the secrets comment. Existing downloads contain it, so it is never translated or
 * reworded.
 */
const commentTitle = '# Also needs these settings, kept in do-not-commit/'
const listItemPrefix = '# - '
/** Matches the whole secrets comment. The group `list` has all lines after the title. */
const secretsCommentPattern = new RegExp(
  String.raw`^ *${commentTitle}\r?\n(?<list>(?: *${listItemPrefix}.*(?:\r?\n)?)*)`,
  'm',
)

/** Moves the values at the paths into a separate tree. Ignores paths that do not exist. */
export function splitSecrets(values: JsonObject, secretPaths: readonly Path[]): SplitValues {
  let plain = values
  let secret: JsonObject = {}
  for (const secretPath of secretPaths) {
    const movedPath = cutPathAtFirstList(values, secretPath)
    const value = getAtPath(plain, movedPath)
    if (value === undefined || movedPath.length === 0) continue
    secret = setAtPath(secret, movedPath, value)
    plain = unsetAtPath(plain, movedPath)
  }
  return { plain, secret }
}

/**
 * Cuts `env.0.value` to `env`. Helm replaces lists as a whole, so a list with a secret has to move as a
 * whole.
 */
function cutPathAtFirstList(values: JsonObject, path: Path): Path {
  const listIndex = path.findIndex((_, index) => Array.isArray(getAtPath(values, path.slice(0, index + 1))))
  return listIndex < 0 ? path : path.slice(0, listIndex + 1)
}

/**
 * Returns the paths that are listed in the secrets comment of a main file, but are missing from
 * `knownValues`.
 */
export function listPathsLeftInSecretsFile(mainFileText: string, knownValues: JsonObject): readonly Path[] {
  const list = secretsCommentPattern.exec(mainFileText)?.groups?.['list'] ?? ''
  const listedPaths = list.split(listItemPrefix).map(parseListedPath)
  return listedPaths.filter((path) => path.length > 0 && getAtPath(knownValues, path) === undefined)
}

/** Matches one key of a listed path: a word, or any text in double quotes. */
const listedKeyPattern = /"(?<quotedKey>[^"]*)"|[\w-]+/g

/** Parses `a."b.c"` into `['a', 'b.c']`. */
function parseListedPath(text: string): Path {
  const keyMatches = [...text.matchAll(listedKeyPattern)]
  return keyMatches.map((match) => match.groups?.['quotedKey'] ?? match[0])
}

/**
 * Appends the secrets comment to the text of a main file. If the text already has a secrets comment, the new
 * comment replaces it. The user may have opened that text without its secrets file, so the new comment also
 * lists the settings that are still missing.
 * @param values all values, including the secret ones
 */
export function appendSecretsFileComment(
  text: string,
  values: JsonObject,
  secretPaths: readonly Path[],
): string {
  if (secretPaths.length === 0) return text
  const stillMissingPaths = listPathsLeftInSecretsFile(text, values)
  const movedPaths = secretPaths.map((path) => cutPathAtFirstList(values, path))
  const listedPaths = [...stillMissingPaths, ...movedPaths]
  const listLines = new Set(
    listedPaths.map((path) => `${listItemPrefix}${path.map(formatListedKey).join('.')}\n`),
  )
  const textWithoutComment = text.replace(secretsCommentPattern, '')
  const needsLineBreak = textWithoutComment !== '' && !textWithoutComment.endsWith('\n')
  const comment = `${commentTitle}\n${[...listLines].join('')}`
  return textWithoutComment + (needsLineBreak ? '\n' : '') + comment
}

const simpleKeyPattern = /^[\w-]+$/
const unusualCharacterPattern = /[^\w./-]/g

/**
 * Quotes a key that is not a simple word. Unusual characters become `?`, so that a quote or a line break in a
 * key cannot end the key or the comment.
 */
function formatListedKey(key: string): string {
  return simpleKeyPattern.test(key) ? key : `"${key.replaceAll(unusualCharacterPattern, '?')}"`
}

/** The number of to-do comments is limited, because adding each one parses the text again. */
const maxTodoComments = 20

/**
 * Replaces the secrets comment with a to-do comment for each missing setting. This is for a main file that is
 * opened without its secrets file. The to-do comments call the secrets file "the second file".
 */
export function convertSecretsCommentToTodos(text: string, values: JsonObject): string {
  const missingPaths = listPathsLeftInSecretsFile(text, values).slice(0, maxTodoComments)
  let newText = text.replace(secretsCommentPattern, '')
  for (const path of missingPaths) newText = addTodoComment(newText, path, 'a value from the second file')
  return newText
}

/** The empty path is the root of the values, and so stands for all settings. */
const rootPath: Path = []

/**
 * Returns the settings of a release that may be set in a source that we cannot read:
 * - If a secrets comment lists missing settings, the result is exactly those settings.
 * - Otherwise, if the import reports a missing source of values, the result stands for all settings.
 * - Otherwise, the result is empty.
 */
export function listUnreadableSettings(
  { notes, values }: ImportedValues,
  valuesFiles: readonly { readonly text: string }[],
): readonly Path[] {
  const pathsInSecretsFile = valuesFiles.flatMap(({ text }) => listPathsLeftInSecretsFile(text, values))
  if (pathsInSecretsFile.length > 0) return pathsInSecretsFile
  return notes.some((note) => note.mayHideAnySetting) ? [rootPath] : []
}
