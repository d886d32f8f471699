import { type Catalog, getCatalogToInstall } from '../../chart/catalog/catalog.ts'
import {
  findMissingUserInputs,
  optionalUserInputs,
  type UserInputAtPath,
} from '../../cluster/topology/missing-values.ts'
import type { Config } from '../../config.ts'
import { allKnownFileComments } from './file-comments.ts'
import { dropOutdatedHeadingName } from './file-heading.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { computeEffectiveValues, minimiseOverrides } from '../../text/values/coalesce.ts'
import { listCommentCandidatesAboveKeys } from '../../text/values/comments.ts'
import { readFileHeader, setFileHeader } from '../../text/values/file-header.ts'
import {
  addTodoComment,
  type TodoComment,
  findTodoComments,
  findDocumentTodos,
} from '../../text/values/todo-comments.ts'
import { type ValuesDocument, parseValuesDocumentCached } from '../../text/values/read-document.ts'
import { writeOverridesIntoText } from '../../revise-text.ts'
import { isSameJson, formatPath, getAtPath } from '../../text/values/tree.ts'
import { unwrapComments, wrapComment } from '../../text/values/wrap-comment.ts'
import type { TextReplacement } from '../../text/values/edit-children.ts'
import { dumpValuesYaml } from '../../text/values/write-yaml.ts'
import { spliceDocument, createLineRemoval } from '../../text/values/splice-document.ts'

// Writes the text of the values file, and keeps the wizard's comments in it accurate while the user edits the
// form. The wizard writes two kinds of comments:
// - A "key comment" stands above a key in the file of a starting point, and explains the value.
// - A "to-do comment" marks an input that the user must still enter. Either the whole setting is missing, as
//   in `# endpoint: TO FILL IN`, or the setting contains a placeholder, such as POOL in a `nodeSelector`.

/** The effective values before and after an edit in the form. */
interface ValuesEdit {
  readonly valuesBefore: JsonObject
  readonly valuesAfter: JsonObject
}

/** What an edit does to a to-do comment. */
type TodoAction =
  | 'keep'
  /** The value was filled in, and takes the place of the comment. */
  | 'fill'
  /** The value is no longer needed. */
  | 'remove'
  /**
   * The value is still needed, but its parent map is gone. The comment is removed, and added again elsewhere.
   */
  | 'move'

interface TodoChange {
  readonly todo: TodoComment
  readonly action: TodoAction
}

/**
 * Adding a comment parses the text again, so the number of comments is limited. Findings still name all
 * missing values.
 */
const maxTodoComments = 10

/**
 * Returns the values file of a config. The file of a starting point gets a header comment with the chart
 * version and the release, and an existing header is updated. The user's own file gets none.
 * @param minimalOverrides the overrides without those that equal the chart defaults
 */
export function buildValuesFileText(config: Config, catalog: Catalog, minimalOverrides: JsonObject): string {
  const { text, start: startingPoint, release, cluster } = config
  const hasText = text !== ''
  const newText = hasText ? updateText(config, catalog.defaults) : generateText(catalog, minimalOverrides)
  const header = readFileHeader(text)
  const isStartingPointFile = hasText && text === startingPoint.text
  if (!header && !isStartingPointFile) return newText
  const { chartVersion: version } = getCatalogToInstall(config, catalog)
  // The `origin` in the header lists the IDs of the starting point and its options. A running release keeps
  // the origin that its header already has.
  const isReleaseRunning = Boolean(cluster.previous)
  const origin = isReleaseRunning && header ? header.origin : listStartingPointIds(startingPoint)
  const { platform, zones } = cluster
  const { name, namespace } = release
  return setFileHeader(newText, { version, platform, zones, name, namespace, origin })
}

/** Adds a to-do comment to a generated file for each missing value, and for the values at `optionalPaths`. */
export function addTodoCommentsToNewFile(
  text: string,
  values: JsonObject,
  optionalPaths: readonly Path[],
): string {
  let newText = addNewTodoComments(text, { valuesBefore: {}, valuesAfter: values })
  for (const { path, todoCommentText } of optionalUserInputs) {
    const isRequested = optionalPaths.some((optionalPath) => isSamePath(optionalPath, path))
    if (isRequested) newText = addTodoComment(newText, path, todoCommentText)
  }
  return newText
}

function listStartingPointIds({ presetId, presetOptions }: Config['start']): readonly string[] {
  return presetId === null ? presetOptions : [presetId, ...presetOptions]
}

function generateText(catalog: Catalog, minimalOverrides: JsonObject): string {
  const yaml = dumpValuesYaml(catalog, minimalOverrides)
  const effectiveValues = computeEffectiveValues(catalog.defaults, minimalOverrides)
  return addNewTodoComments(yaml, { valuesBefore: catalog.defaults, valuesAfter: effectiveValues })
}

/**
 * Writes the edits of the form into the existing text. To-do comments and key comments change with their
 * values. All other comments are the user's and stay.
 */
function updateText({ text, overrides }: Config, defaults: JsonObject): string {
  const document = parseValuesDocumentCached(text)
  if (!document) return text
  const isUpToDate = isSameJson(
    minimiseOverrides(defaults, document.values),
    minimiseOverrides(defaults, overrides),
  )
  if (isUpToDate) return text

  const edit = {
    valuesBefore: computeEffectiveValues(defaults, document.values),
    valuesAfter: computeEffectiveValues(defaults, overrides),
  }
  const todoChanges = findDocumentTodos(document).map((todo) => ({
    todo,
    action: chooseTodoAction(todo, edit, overrides),
  }))
  // 1. Rewrite or remove the comments that the edit makes outdated.
  const textWithNewComments = updateComments(document, edit, todoChanges)
  // 2. Write the new values.
  let newText = writeOverridesIntoText(textWithNewComments, overrides, defaults)
  // 3. Add the to-do comments again that step 1 has removed in order to move them.
  for (const { todo, action } of todoChanges) {
    if (action === 'move') newText = addTodoComment(newText, todo.path, todo.description)
  }
  // 4. Add to-do comments for the inputs that the edit has made necessary.
  return addNewTodoComments(newText, edit)
}

/** Returns the text with its comments adapted to the edit, but still with the old values. */
function updateComments(
  document: ValuesDocument,
  edit: ValuesEdit,
  todoChanges: readonly TodoChange[],
): string {
  const commentReplacements = [
    ...listFirstLineReplacements(document, edit.valuesAfter),
    ...listKeyCommentReplacements(document, edit),
  ]
  const outdatedTodos = todoChanges.filter(({ action }) => action !== 'keep')

  // If a value was filled in, its to-do comment is replaced by its key, so that the value is written on the
  // same line. That is impossible for a nested path, as in `# spec.tls: TO FILL IN`, whose `todo.key` is
  // null.
  const keysAndRemovals = outdatedTodos.map(({ todo, action }) =>
    action === 'fill' && todo.key ? replaceTodoWithKey(todo, todo.key) : createLineRemoval(document, todo),
  )
  const textWithKeys = spliceDocument(document, [...commentReplacements, ...keysAndRemovals])
  if (parseValuesDocumentCached(textWithKeys)) return textWithKeys

  // Inserting the keys has made the YAML invalid, so all outdated to-do comments are removed instead.
  const removals = outdatedTodos.map(({ todo }) => createLineRemoval(document, todo))
  return spliceDocument(document, [...commentReplacements, ...removals])
}

/** The value `pending` is temporary: it is overwritten when the new values are written into the text. */
function replaceTodoWithKey({ start, end }: TodoComment, key: string): TextReplacement {
  return { start, end, text: `${key}: pending` }
}

function chooseTodoAction(
  { path }: TodoComment,
  { valuesBefore, valuesAfter }: ValuesEdit,
  overrides: JsonObject,
): TodoAction {
  // A setting with a placeholder already has its key in the file, so the action is never 'fill'.
  if (hasUnfilledPlaceholder(valuesBefore, path)) {
    return hasUnfilledPlaceholder(valuesAfter, path) ? 'keep' : 'remove'
  }
  const isFilledIn = (getAtPath(overrides, path) ?? '') !== ''
  if (isFilledIn) return 'fill'
  const isNoLongerNeeded = isSettingMissing(valuesBefore, path) && !isSettingMissing(valuesAfter, path)
  if (isNoLongerNeeded) return 'remove'
  const parentPath = path.slice(0, -1)
  const hasParentMap = path.length === 1 || isObject(getAtPath(overrides, parentPath))
  return hasParentMap ? 'keep' : 'move'
}

function isSettingMissing(values: JsonObject, path: Path): boolean {
  return findMissingUserInputs(values).some((missingInput) => isSamePath(missingInput.path, path))
}

function hasUnfilledPlaceholder(values: JsonObject, path: Path): boolean {
  return findMissingUserInputs(values).some(
    (missingInput) => missingInput.isPlaceholderInSetting && isSamePath(getSettingPath(missingInput), path),
  )
}

/**
 * Returns the path of the setting that an input belongs to. The path of a placeholder ends with the
 * placeholder's name, so `…nodeSelector.POOL` gives `…nodeSelector`.
 */
function getSettingPath({ path, isPlaceholderInSetting }: UserInputAtPath): Path {
  return isPlaceholderInSetting ? path.slice(0, -1) : path
}

function isSamePath(path: Path, otherPath: Path): boolean {
  return formatPath(path) === formatPath(otherPath)
}

/** Adds a to-do comment for each value that is missing now, but was not before. */
function addNewTodoComments(text: string, { valuesBefore, valuesAfter }: ValuesEdit): string {
  const pathsMissingBefore = new Set(findMissingUserInputs(valuesBefore).map(({ path }) => formatPath(path)))
  const newMissingInputs = findMissingUserInputs(valuesAfter)
    .filter(({ path }) => !pathsMissingBefore.has(formatPath(path)))
    .slice(0, maxTodoComments)
  if (newMissingInputs.length === 0) return text

  const pathsWithTodo = new Set(findTodoComments(text).map(({ path }) => formatPath(path)))
  let newText = text
  // A comment is inserted above those that were added at the same place before. Reversing keeps their order.
  for (const missingInput of newMissingInputs.toReversed()) {
    const path = getSettingPath(missingInput)
    if (!pathsWithTodo.has(formatPath(path)))
      newText = addTodoComment(newText, path, missingInput.todoCommentText)
  }
  return newText
}

/**
 * Drops the name of the starting point from a first line such as `# Small, vCluster 0.38`, if it no longer
 * fits the values.
 */
function listFirstLineReplacements(
  { source, comments }: ValuesDocument,
  values: JsonObject,
): readonly TextReplacement[] {
  const [firstComment] = comments
  if (firstComment?.start !== 0) return []
  const firstLine = source.slice(0, firstComment.end).trimEnd()
  const newLine = dropOutdatedHeadingName(firstLine, values)
  return newLine === null ? [] : [{ ...firstComment, text: newLine }]
}

/** Rewrites or removes the key comments that the edit makes wrong. */
function listKeyCommentReplacements(document: ValuesDocument, edit: ValuesEdit): readonly TextReplacement[] {
  const newTextsByCommentId = findChangedKeyCommentTexts(edit)
  if (newTextsByCommentId.size === 0) return []
  const replacements: TextReplacement[] = []
  for (const { comment, path } of listCommentCandidatesAboveKeys(document)) {
    const commentLine = unwrapComments(document.source.slice(comment.start, comment.end)).trimEnd()
    const commentId = getCommentId(path, commentLine)
    const newText = newTextsByCommentId.get(commentId)
    // A comment without an entry is the user's own, or is still correct.
    if (newText === undefined) continue
    const isObsolete = newText === null
    if (isObsolete) {
      replacements.push(createLineRemoval(document, comment))
    } else {
      const column = comment.start - comment.lineStart
      const lineBreak = document.eol + ' '.repeat(column)
      replacements.push({ ...comment, text: wrapComment(newText, column).join(lineBreak) })
    }
  }
  return replacements
}

/**
 * Returns the new text of each key comment that the edit changes, by the ID of the old comment. The text is
 * null if the new values need no such comment.
 */
function findChangedKeyCommentTexts({
  valuesBefore,
  valuesAfter,
}: ValuesEdit): ReadonlyMap<string, string | null> {
  const newTextsByCommentId = new Map<string, string | null>()
  for (const comment of allKnownFileComments) {
    const oldText = comment.getText(valuesBefore)
    const newText = comment.getText(valuesAfter)
    if (oldText === null || oldText === newText) continue
    newTextsByCommentId.set(getCommentId(comment.keyPath, `# ${oldText}`), newText)
  }
  return newTextsByCommentId
}

/** Identifies a comment by the key below it and its text: `rbac.role.extraRules # OpenShift requires …`. */
function getCommentId(keyPath: Path, commentLine: string): string {
  return `${formatPath(keyPath)} ${commentLine}`
}
