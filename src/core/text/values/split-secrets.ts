import type { JsonObject, Path } from '../json.ts'
import { getAtPath, setAtPath, unsetAtPath } from './tree.ts'
import { addTodoComment } from './todo-comments.ts'

// A download can move secret settings into a secrets file, a second values file in `do-not-commit/`. The main
// file then lists them in a comment. This file splits the values, and writes and reads that comment.

/** Two values trees that Helm merges into the original. */
interface SplitValues {
  readonly plain: JsonObject
  readonly secret: JsonObject
}

/** A release that was read from files, with the notes about what could not be read. */
interface ReleaseWithNotes {
  readonly values: JsonObject
  readonly notes: readonly { readonly mayHideAnySetting?: boolean }[]
}

/**
 * Downloads contain this comment, so it is never translated or reworded. A line such as `# - a."b.c"` follows
 * for each setting.
 */
const commentTitle = '# Also needs these settings, kept in do-not-commit/'
const listItemPrefix = '# - '
const secretsCommentPattern = new RegExp(
  String.raw`^ *${commentTitle}\r?\n(?<list>(?: *${listItemPrefix}.*(?:\r?\n)?)*)`,
  'm',
)
/** Matches one key of a listed path: a word, or any text in double quotes. */
const listedKeyPattern = /"(?<quotedKey>[^"]*)"|[\w-]+/g
const simpleKeyPattern = /^[\w-]+$/
const unusualCharacterPattern = /[^\w./-]/g

/** The number of to-do comments is limited, because adding each one parses the text again. */
const maxTodoComments = 20
/** The empty path is the root of the values, and so stands for all settings. */
const rootPath: Path = []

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
 * Returns the settings that the comment in a main file lists as kept in the secrets file, except those that
 * `knownValues` already contain.
 */
export function listPathsLeftInSecretsFile(mainFileText: string, knownValues: JsonObject): readonly Path[] {
  const list = secretsCommentPattern.exec(mainFileText)?.groups?.['list'] ?? ''
  const listedPaths = list.split(listItemPrefix).map(parseListedPath)
  return listedPaths.filter((path) => path.length > 0 && getAtPath(knownValues, path) === undefined)
}

/** Parses `a."b.c"` into `['a', 'b.c']`. */
function parseListedPath(text: string): Path {
  const keyMatches = [...text.matchAll(listedKeyPattern)]
  return keyMatches.map((match) => match.groups?.['quotedKey'] ?? match[0])
}

/**
 * Appends a comment that lists the settings which `splitSecrets` moved into the secrets file. It replaces an
 * existing comment, and keeps the settings from it that `values` lack.
 */
export function appendSecretsFileComment(
  text: string,
  values: JsonObject,
  secretPaths: readonly Path[],
): string {
  if (secretPaths.length === 0) return text
  const movedPaths = secretPaths.map((path) => cutPathAtFirstList(values, path))
  const listedPaths = [...listPathsLeftInSecretsFile(text, values), ...movedPaths]
  const listLines = new Set(
    listedPaths.map((path) => `${listItemPrefix}${path.map(formatListedKey).join('.')}\n`),
  )
  const textWithoutComment = text.replace(secretsCommentPattern, '')
  const needsLineBreak = textWithoutComment !== '' && !textWithoutComment.endsWith('\n')
  const comment = `${commentTitle}\n${[...listLines].join('')}`
  return textWithoutComment + (needsLineBreak ? '\n' : '') + comment
}

/**
 * Quotes a key that is not a simple word. Unusual characters become `?`, so that a quote or a line break in a
 * key cannot end the key or the comment.
 */
function formatListedKey(key: string): string {
  return simpleKeyPattern.test(key) ? key : `"${key.replaceAll(unusualCharacterPattern, '?')}"`
}

/**
 * Replaces the comment about the secrets file with a to-do comment for each missing setting. This is for a
 * main file that is opened without its secrets file.
 */
export function convertSecretsCommentToTodos(text: string, values: JsonObject): string {
  const missingPaths = listPathsLeftInSecretsFile(text, values).slice(0, maxTodoComments)
  let newText = text.replace(secretsCommentPattern, '')
  for (const path of missingPaths) newText = addTodoComment(newText, path, 'a value from the second file')
  return newText
}

/**
 * Returns the settings of a release that may be set in a source that we cannot read. Our own downloads list
 * exactly which settings are in their secrets file. Only without such a list does a note about missing values
 * put all settings in doubt.
 * @param valuesFiles the files with the release's values
 */
export function listUnreadableSettings(
  { notes, values }: ReleaseWithNotes,
  valuesFiles: readonly { readonly text: string }[],
): readonly Path[] {
  const pathsInSecretsFile = valuesFiles.flatMap(({ text }) => listPathsLeftInSecretsFile(text, values))
  if (pathsInSecretsFile.length > 0) return pathsInSecretsFile
  return notes.some((note) => note.mayHideAnySetting) ? [rootPath] : []
}
