import {
  incompleteFileComment,
  listOmittedSettings,
  omittedSettingTodoText,
  buildPartlyOmittedComment,
} from '../../cluster/secrets/left-out.ts'
import type { Config } from '../../config.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { addTodoComment, findTodoComments } from '../../text/values/comments/todo-comments.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { unwrapComments } from '../../text/values/comments/wrap-comment.ts'

// The URL in the address bar omits every text that could be a secret. When somebody opens such a URL, this
// file marks the omitted settings with comments in the values file.

/** The last comment of the file on one line and without `#`, to find it however it is wrapped. */
const unwrappedFileComment = unwrapComments(`\n${incompleteFileComment}`).trim()

/** The number of to-do comments is limited, because adding one means parsing the whole file again. */
const maxTodoComments = 20

/**
 * Returns the values file with a comment for each omitted setting:
 * - A setting that is now missing from the values gets a to-do comment in its place.
 * - A setting that has kept some of its value, such as some items of a list, gets a comment at the end of the
 *   file. So does each missing setting beyond `maxTodoComments`.
 * @param omittedSettings dotted paths
 */
export function addOmissionComments({ text, overrides }: Config, omittedSettings: readonly string[]): string {
  // The comments go between the settings, so the overrides, if there are any, are written into the text
  // first.
  const hasOverrides = Object.keys(overrides).length > 0
  let valuesText = hasOverrides ? writeOverridesIntoText(text, overrides) : text

  const omittedPaths = listUncommentedPaths(omittedSettings, valuesText, overrides)
  const todoPaths = omittedPaths
    .filter((path) => getAtPath(overrides, path) === undefined)
    .slice(0, maxTodoComments)
  for (const path of todoPaths) {
    valuesText = addTodoComment(valuesText, path, omittedSettingTodoText)
  }

  const endComments = omittedPaths
    .filter((path) => !todoPaths.includes(path))
    .map((path) => buildPartlyOmittedComment(path.join('.')))
  const hasFileComment = unwrapComments(valuesText).includes(unwrappedFileComment)
  if (!hasFileComment) endComments.push(incompleteFileComment)
  return ensureFinalNewline(valuesText) + endComments.join('')
}

/** Returns the paths of the settings that no to-do comment and no comment about an omission names yet. */
function listUncommentedPaths(
  dottedPaths: readonly string[],
  valuesText: string,
  overrides: JsonObject,
): readonly Path[] {
  const comments = [...findTodoComments(valuesText), ...listOmittedSettings(valuesText, overrides)]
  const commentedPaths = new Set(comments.map(({ path }) => path.join('.')))
  return dottedPaths
    .filter((dottedPath) => !commentedPaths.has(dottedPath))
    .map((dottedPath) => dottedPath.split('.'))
}

function ensureFinalNewline(text: string): string {
  return text === '' || text.endsWith('\n') ? text : `${text}\n`
}
