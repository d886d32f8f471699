import { type Catalog, getCatalogToInstall } from '../../chart/catalog/catalog.ts'
import {
  findMissingUserInputs,
  optionalUserInputs,
  type UserInputAtPath,
} from '../../cluster/topology/missing-values.ts'
import type { Config } from '../../config.ts'
import { writtenComments } from './file-comments.ts'
import { reviseHeading } from './file-heading.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { coalesceValues, minimiseOverrides } from '../../text/values/coalesce.ts'
import { pairCommentsWithKeys } from '../../text/values/comments.ts'
import { readFileHeader, setFileHeader } from '../../text/values/file-header.ts'
import {
  addTodoComment,
  createLineRemoval,
  type TodoComment,
  findTodoComments,
  findDocumentTodos,
  spliceDocument,
} from '../../text/values/todo-comments.ts'
import { type ValuesDocument, parseValuesDocumentCached } from '../../text/values/read-document.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { isSameJson, formatPath, getAtPath } from '../../text/values/tree.ts'
import { unwrapComments, wrapComment } from '../../text/values/wrap-comment.ts'
import type { TextReplacement } from '../../text/values/edit-children.ts'
import { dumpValuesYaml } from '../../text/values/write-yaml.ts'

// Writes the text of the values file, and keeps its comments true while the user edits the form. A to-do
// comment stands in place of a value that the user must still fill in. `minimal` is the overrides without
// those that equal the chart defaults.

/**
 * Returns the values file of a config. The file of a starting point gets a header, and any header is kept
 * true. The user's own file gets none.
 */
export function buildValuesFileText(config: Config, catalog: Catalog, minimal: JsonObject): string {
  const { text, start, release, cluster } = config
  const file = reviseFile(config, catalog, minimal)
  const header = readFileHeader(text)
  const isStartingPointFile = text !== '' && text === start.text
  if (!header && !isStartingPointFile) return file
  const { chartVersion: version } = getCatalogToInstall(config, catalog)
  const startingPointIds = [start.presetId ?? [], start.presetOptions].flat()
  // The header names the starting points that the file comes from. A running release keeps those of its
  // header.
  const origin = cluster.previous && header ? header.origin : startingPointIds
  return setFileHeader(file, { ...cluster, ...release, version, origin })
}

/**
 * Returns the user's own text with all other edits merged in, or generates a text. Two kinds of comments
 * change with their value: those of starting points, and to-do comments. All others are the user's and stay.
 */
function reviseFile({ text, overrides }: Config, catalog: Catalog, minimal: JsonObject): string {
  const { defaults } = catalog
  if (text === '')
    return addNewTodoComments(dumpValuesYaml(catalog, minimal), defaults, coalesceValues(defaults, minimal))
  const document = parseValuesDocumentCached(text)
  if (
    !document ||
    isSameJson(minimiseOverrides(defaults, document.values), minimiseOverrides(defaults, overrides))
  )
    return text
  // Work out how the comments change, from the effective values before and after the edit.
  const before = coalesceValues(defaults, document.values)
  const after = coalesceValues(defaults, overrides)
  const comments = [...updateHeading(document, after), ...updateValueComments(document, before, after)]
  const todos = findDocumentTodos(document).map((todo) => ({
    todo,
    action: chooseCommentAction(todo, before, after, overrides),
  }))
  // With `usesKeys`, a to-do comment whose value is now set becomes its key. Other to-do comments that do not
  // stay are removed.
  const editComments = (usesKeys: boolean): string =>
    spliceDocument(document, [
      ...comments,
      ...todos.flatMap(({ todo, action }) => {
        if (action === 'stays') return []
        return [
          usesKeys && action === 'set' && todo.key
            ? replaceCommentWithKey(todo, todo.key)
            : createLineRemoval(document, todo),
        ]
      }),
    ])
  // Edit the comments, then the values. Turning a comment into a key first puts the new value on the line of
  // the comment. If that breaks the YAML, the comment is removed instead.
  const preparedText = editComments(todos.some(({ action }) => action === 'set'))
  const revised = writeOverridesIntoText(
    parseValuesDocumentCached(preparedText) ? preparedText : editComments(false),
    overrides,
    defaults,
  )
  const movedTodos = todos.flatMap(({ todo, action }) => (action === 'moves' ? [todo] : []))
  return addNewTodoComments(
    movedTodos.reduce((marked, { path, words }) => addTodoComment(marked, path, words), revised),
    before,
    after,
  )
}

/** Adds a to-do comment to a generated file for each missing value, and for the values at `optionalPaths`. */
export function markValuesToFill(text: string, values: JsonObject, optionalPaths: readonly Path[]): string {
  const optionalValues = optionalUserInputs.filter(({ path }) =>
    optionalPaths.some((optionalPath) => isSamePath(optionalPath, path)),
  )
  return optionalValues.reduce(
    (marked, { path, todoCommentText }) => addTodoComment(marked, path, todoCommentText),
    addNewTodoComments(text, {}, values),
  )
}

/** For a missing environment variable, the path ends with the variable, so its setting is the parent. */
const getSettingPath = ({ path, isPlaceholderInSetting }: UserInputAtPath): Path =>
  isPlaceholderInSetting ? path.slice(0, -1) : path

/**
 * Adding a comment parses the text again, so their number is limited. Findings still name all missing values.
 */
const maxTodoComments = 10

/** Adds a to-do comment for each value that is missing now, but was not before. */
function addNewTodoComments(text: string, before: JsonObject, after: JsonObject): string {
  const missingBefore = new Set(findMissingUserInputs(before).map(({ path }) => formatPath(path)))
  const newlyMissing = findMissingUserInputs(after).filter(({ path }) => !missingBefore.has(formatPath(path)))
  if (newlyMissing.length === 0) return text
  const markedPaths = new Set(findTodoComments(text).map(({ path }) => formatPath(path)))
  // Each to-do comment is added above the previous one.
  return newlyMissing
    .slice(0, maxTodoComments)
    .toReversed()
    .map((missingValue) => ({ ...missingValue, path: getSettingPath(missingValue) }))
    .filter(({ path }) => !markedPaths.has(formatPath(path)))
    .reduce((next, { path, todoCommentText }) => addTodoComment(next, path, todoCommentText), text)
}

/** How an edit affects a to-do comment. */
type CommentAction =
  | 'stays'
  /** The value was filled in. */
  | 'set'
  /** The value is no longer needed. */
  | 'goes'
  /** The value is still needed, but its parent map is gone. */
  | 'moves'

function chooseCommentAction(
  { path }: TodoComment,
  before: JsonObject,
  after: JsonObject,
  overrides: JsonObject,
): CommentAction {
  const isMissing = (values: JsonObject): boolean =>
    findMissingUserInputs(values).some((missingValue) => isSamePath(missingValue.path, path))
  const lacksVariable = (values: JsonObject): boolean =>
    findMissingUserInputs(values).some(
      (missingValue) => missingValue.isPlaceholderInSetting && isSamePath(getSettingPath(missingValue), path),
    )
  if (lacksVariable(before)) return lacksVariable(after) ? 'stays' : 'goes'
  if ((getAtPath(overrides, path) ?? '') !== '') return 'set'
  if (isMissing(before) && !isMissing(after)) return 'goes'
  return path.length === 1 || isObject(getAtPath(overrides, path.slice(0, -1))) ? 'stays' : 'moves'
}

const isSamePath = (path: Path, other: Path): boolean => formatPath(path) === formatPath(other)

/** Turns a to-do comment into its key, whose value the revision then replaces. */
const replaceCommentWithKey = ({ start, end }: TodoComment, key: string): TextReplacement => ({
  start,
  end,
  text: `${key}: pending`,
})

/** Changes or removes the comments of starting points that are not true for the new values. */
function updateValueComments(
  document: ValuesDocument,
  before: JsonObject,
  after: JsonObject,
): readonly TextReplacement[] {
  // A comment is identified by its key and its old text: `PATH # TEXT`. `next` is its new text, or null to
  // remove it.
  const changed = writtenComments.flatMap(({ above, getText }) => {
    const oldText = getText(before)
    const newText = getText(after)
    return oldText === null || oldText === newText
      ? []
      : [{ id: `${formatPath(above)} # ${oldText}`, next: newText }]
  })
  if (changed.length === 0) return []
  const changes = new Map(changed.map(({ id, next }) => [id, next]))
  return pairCommentsWithKeys(document).flatMap(({ comment, path }): readonly TextReplacement[] => {
    const next = changes.get(
      `${formatPath(path)} ${unwrapComments(document.source.slice(comment.start, comment.end)).trimEnd()}`,
    )
    if (next === undefined) return []
    if (next === null) return [createLineRemoval(document, comment)]
    const column = comment.start - comment.lineStart
    return [{ ...comment, text: wrapComment(next, column).join(document.eol + ' '.repeat(column)) }]
  })
}

function updateHeading(
  { source, comments: [first] }: ValuesDocument,
  after: JsonObject,
): readonly TextReplacement[] {
  if (first?.start !== 0) return []
  const text = reviseHeading(source.slice(0, first.end).trimEnd(), after)
  return text === null ? [] : [{ ...first, text }]
}
