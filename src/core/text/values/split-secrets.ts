import type { JsonObject, Path } from '../json.ts'
import { getAtPath, setAtPath, unsetAtPath } from './tree.ts'
import { addTodoComment } from './todo-comments.ts'

// A download can move secret settings into a private second values file in `do-not-commit/`. The main file
// then lists them in a comment. This file splits the values, and writes and reads that comment.

/** Two values trees that Helm merges into the original. */
interface SplitValues {
  readonly plain: JsonObject
  readonly secret: JsonObject
}

/**
 * Cuts a path after its first list. Helm replaces lists as a whole, so a list with a secret has to move as a
 * whole.
 */
function findMovablePath(values: JsonObject, path: Path): Path {
  const listIndex = path.findIndex((_, index) => Array.isArray(getAtPath(values, path.slice(0, index + 1))))
  return listIndex < 0 ? path : path.slice(0, listIndex + 1)
}

/** Moves the values at the paths into a separate tree. Ignores paths that do not exist. */
export function splitSecrets(values: JsonObject, paths: readonly Path[]): SplitValues {
  let plain = values
  let secret: JsonObject = {}
  for (const path of paths) {
    const movedPath = findMovablePath(values, path)
    const value = getAtPath(plain, movedPath)
    if (value === undefined || movedPath.length === 0) continue
    secret = setAtPath(secret, movedPath, value)
    plain = unsetAtPath(plain, movedPath)
  }
  return { plain, secret }
}

/**
 * Downloads contain this comment, so it is never translated or reworded. One setting follows on each line.
 */
const privateSettingsTitle = '# Also needs these settings, kept in do-not-commit/'
const privateSettingsComment =
  /^ *# Also needs these settings, kept in do-not-commit\/\r?\n((?: *# - .*(?:\r?\n)?)*)/m

/**
 * Returns the settings that the comment in `text` lists as kept in the private file, except those that
 * `values` already contain.
 */
export function readPrivateSettingPaths(text: string, values: JsonObject): readonly Path[] {
  const [, list = ''] = privateSettingsComment.exec(text) ?? []
  return (
    list
      .split('# - ')
      // Each line is a dotted path, in which keys with special characters have quotes.
      .map((line) => Array.from(line.matchAll(/"([^"]*)"|[\w-]+/g), ([plain, quoted]) => quoted ?? plain))
      .filter((path) => path.length > 0 && getAtPath(values, path) === undefined)
  )
}

const formatKey = (key: string): string =>
  /^[\w-]+$/.test(key) ? key : `"${key.replaceAll(/[^\w./-]/g, '?')}"`

/** Appends a comment that lists the settings which `splitSecrets` moved into the private file. */
export function appendPrivateSettingsComment(
  text: string,
  values: JsonObject,
  paths: readonly Path[],
): string {
  if (paths.length === 0) return text
  const settings = [
    ...readPrivateSettingPaths(text, values),
    ...paths.map((path) => findMovablePath(values, path)),
  ]
  const lines = new Set(settings.map((path) => `# - ${path.map(formatKey).join('.')}\n`))
  // Remove the old comment, and make sure that the text ends with a line break.
  const textBefore = text.replace(privateSettingsComment, '').replace(/(?<=[^\n])$/, '\n')
  return `${textBefore}${privateSettingsTitle}\n${[...lines].join('')}`
}

/** The number of to-do comments is limited, because adding each one parses the text again. */
const maxTodoComments = 20

/**
 * Replaces the list of settings in the private file with a to-do comment for each. For a values file that is
 * opened without that file.
 */
export const convertPrivateSettingsToTodos = (text: string, values: JsonObject): string =>
  readPrivateSettingPaths(text, values)
    .slice(0, maxTodoComments)
    .reduce(
      (marked, path) => addTodoComment(marked, path, 'a value from the second file'),
      text.replace(privateSettingsComment, ''),
    )

/**
 * Returns the settings of a release that may be set in a source that we cannot read. The empty path stands
 * for all settings.
 * @param files the files with the release's values. In our own downloads, these list the settings that are in
 *   the private file
 */
export function listUnreadableSettings(
  {
    notes,
    values,
  }: { readonly notes: readonly { readonly mayHideAnySetting?: boolean }[]; readonly values: JsonObject },
  files: readonly { readonly text: string }[],
): readonly Path[] {
  const privatePaths = files.flatMap(({ text }) => readPrivateSettingPaths(text, values))
  // `isOpen` marks a note about a whole set of missing values.
  return privatePaths.length === 0 && notes.some(({ mayHideAnySetting }) => mayHideAnySetting)
    ? [[]]
    : privatePaths
}
