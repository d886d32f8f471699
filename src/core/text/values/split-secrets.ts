import type { JsonObject, Path } from '../json.ts'
import { get, set, unset } from './tree.ts'
import { addTodoComment } from './todo-comments.ts'

/** Two values trees that Helm merges into the original. */
interface SplitValues {
  readonly plain: JsonObject
  readonly secret: JsonObject
}

/** The path up to its first list: Helm replaces lists as a whole, so a list with a secret moves as a whole. */
function movable(values: JsonObject, path: Path): Path {
  const last = path.findIndex((_, index) => Array.isArray(get(values, path.slice(0, index + 1))))
  return last < 0 ? path : path.slice(0, last + 1)
}

/** Moves the values at the paths into a separate tree. Ignores paths that do not exist. */
export function splitSecrets(values: JsonObject, paths: readonly Path[]): SplitValues {
  let plain = values
  let secret: JsonObject = {}
  for (const path of paths) {
    const place = movable(values, path)
    const value = get(plain, place)
    if (value === undefined || place.length === 0) continue
    secret = set(secret, place, value)
    plain = unset(plain, place)
  }
  return { plain, secret }
}

/** Downloads contain this comment, so it is never translated or reworded. One setting follows on each line. */
const apartTitle = '# Also needs these settings, kept in do-not-commit/'
const apartComment = /^ *# Also needs these settings, kept in do-not-commit\/\r?\n((?: *# - .*(?:\r?\n)?)*)/m

/** The settings that the comment in `text` lists as kept in the private file, except those that `values` already contain. */
export function settingsApart(text: string, values: JsonObject): readonly Path[] {
  const [, list = ''] = apartComment.exec(text) ?? []
  return list
    .split('# - ')
    .map((line) => Array.from(line.matchAll(/"([^"]*)"|[\w-]+/g), ([plain, quoted]) => quoted ?? plain))
    .filter((path) => path.length > 0 && get(values, path) === undefined)
}

const keyText = (key: string): string =>
  /^[\w-]+$/.test(key) ? key : `"${key.replaceAll(/[^\w./-]/g, '?')}"`

/** Appends a comment that lists the settings which `splitSecrets` moved into the private file. */
export function noteSettingsApart(text: string, values: JsonObject, paths: readonly Path[]): string {
  if (paths.length === 0) return text
  const settings = [...settingsApart(text, values), ...paths.map((path) => movable(values, path))]
  const lines = new Set(settings.map((path) => `# - ${path.map(keyText).join('.')}\n`))
  return `${text.replace(apartComment, '').replace(/(?<=[^\n])$/, '\n')}${apartTitle}\n${[...lines].join('')}`
}

/** The number of to-do comments is limited, because adding each one parses the text again. */
const maxAsked = 20

/** Replaces the list of settings in the private file with a to-do comment for each. For a values file that is opened without that file. */
export const askForSettingsApart = (text: string, values: JsonObject): string =>
  settingsApart(text, values)
    .slice(0, maxAsked)
    .reduce(
      (marked, path) => addTodoComment(marked, path, 'a value from the second file'),
      text.replace(apartComment, ''),
    )

/**
 * The settings of a release that may be set in a source that we cannot read. The empty path stands for all settings.
 * @param files the files with the release's values. In our own downloads, these list the settings that are in the private file
 */
export function unseenSettings(
  {
    notes,
    values,
  }: { readonly notes: readonly { readonly isOpen?: boolean }[]; readonly values: JsonObject },
  files: readonly { readonly text: string }[],
): readonly Path[] {
  const listed = files.flatMap(({ text }) => settingsApart(text, values))
  return listed.length === 0 && notes.some(({ isOpen }) => isOpen) ? [[]] : listed
}
