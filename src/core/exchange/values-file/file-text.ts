import { type Catalog, installedCatalog } from '../../chart/catalog/catalog.ts'
import { missingValues, requestedValues, type MissingValue } from '../../cluster/topology/missing-values.ts'
import type { Config } from '../../config.ts'
import { writtenComments } from './file-comments.ts'
import { revisedHeading } from './file-heading.ts'
import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { coalesce, minimise } from '../../text/values/coalesce.ts'
import { explainedKeys } from '../../text/values/comments.ts'
import { readFileHeader, withFileHeader } from '../../text/values/file-header.ts'
import {
  addTodoComment,
  lineOf,
  type TodoComment,
  todoCommentsIn,
  todoCommentsOf,
  splice,
} from '../../text/values/todo-comments.ts'
import { type Document, rememberedDocument } from '../../text/values/read-document.ts'
import { reviseText } from '../../revise-text.ts'
import { equals, formatPath, get } from '../../text/values/tree.ts'
import { unwrapComments, wrapComment } from '../../text/values/wrap-comment.ts'
import type { Splice } from '../../text/values/write-document.ts'
import { valuesYaml } from '../../text/values/write-yaml.ts'

/** The values file of a config. That of a starting point gets a header, and any header is kept true. The user's own file gets none. */
export function fileText(config: Config, catalog: Catalog, minimal: JsonObject): string {
  const { text, start, release, cluster } = config
  const file = revisedFile(config, catalog, minimal)
  const header = readFileHeader(text)
  if (!header && (text === '' || text !== start.text)) return file
  const { chartVersion: version } = installedCatalog(config, catalog)
  const chosen = [start.presetId ?? [], start.presetOptions].flat()
  const origin = cluster.previous && header ? header.origin : chosen
  return withFileHeader(file, { ...cluster, ...release, version, origin })
}

/**
 * The user's own text with all other edits merged in, or a generated one. Comments that belong to a value follow
 * it: those of starting points, and those in place of a missing value. All others are the user's and stay.
 */
function revisedFile({ text, overrides }: Config, catalog: Catalog, minimal: JsonObject): string {
  const { defaults } = catalog
  if (text === '')
    return withNewTodoComments(valuesYaml(catalog, minimal), defaults, coalesce(defaults, minimal))
  const document = rememberedDocument(text)
  if (!document || equals(minimise(defaults, document.values), minimise(defaults, overrides))) return text
  const before = coalesce(defaults, document.values)
  const after = coalesce(defaults, overrides)
  const comments = [...changedHeading(document, after), ...changedComments(document, before, after)]
  const todos = todoCommentsOf(document).map((todo) => ({
    todo,
    action: actionFor(todo, before, after, overrides),
  }))
  const edited = (usesKeys: boolean): string =>
    splice(document, [
      ...comments,
      ...todos.flatMap(({ todo, action }) => {
        if (action === 'stays') return []
        return [usesKeys && action === 'set' && todo.key ? keyOf(todo, todo.key) : lineOf(document, todo)]
      }),
    ])
  // Turning the comment into a key first puts the new value on the line of the comment.
  const prepared = todos.some(({ action }) => action === 'set') ? edited(true) : edited(false)
  const revised = reviseText(rememberedDocument(prepared) ? prepared : edited(false), overrides, defaults)
  const moved = todos.flatMap(({ todo, action }) => (action === 'moves' ? [todo] : []))
  return withNewTodoComments(
    moved.reduce((marked, { path, words }) => addTodoComment(marked, path, words), revised),
    before,
    after,
  )
}

/** Adds a to-do comment to a generated file for each missing value, and for the optional values in `asks`. */
export function markValuesToFill(text: string, values: JsonObject, asks: readonly Path[]): string {
  const asked = requestedValues.filter(({ path }) => asks.some((one) => isSame(one, path)))
  return asked.reduce(
    (marked, { path, words }) => addTodoComment(marked, path, words),
    withNewTodoComments(text, {}, values),
  )
}

const settingOf = ({ path, isVariable }: MissingValue): Path => (isVariable ? path.slice(0, -1) : path)

/** Adding a comment parses the text again, so their number is limited. Findings still name all missing values. */
const maxTodoComments = 10

/** Adds a to-do comment for each value that is missing now, but was not before. */
function withNewTodoComments(text: string, before: JsonObject, after: JsonObject): string {
  const known = new Set(missingValues(before).map(({ path }) => formatPath(path)))
  const added = missingValues(after).filter(({ path }) => !known.has(formatPath(path)))
  if (added.length === 0) return text
  const marked = new Set(todoCommentsIn(text).map(({ path }) => formatPath(path)))
  // Each to-do comment is added above the previous one.
  return added
    .slice(0, maxTodoComments)
    .toReversed()
    .map((one) => ({ ...one, path: settingOf(one) }))
    .filter(({ path }) => !marked.has(formatPath(path)))
    .reduce((next, { path, words }) => addTodoComment(next, path, words), text)
}

/** How an edit affects a to-do comment. `set`: the value was filled in. `goes`: it is no longer needed. `moves`: it is still needed, but its parent map is gone. */
type CommentAction = 'stays' | 'set' | 'goes' | 'moves'

function actionFor(
  { path }: TodoComment,
  before: JsonObject,
  after: JsonObject,
  overrides: JsonObject,
): CommentAction {
  const isMissing = (values: JsonObject): boolean =>
    missingValues(values).some((one) => isSame(one.path, path))
  const lacksVariable = (values: JsonObject): boolean =>
    missingValues(values).some((one) => one.isVariable && isSame(settingOf(one), path))
  if (lacksVariable(before)) return lacksVariable(after) ? 'stays' : 'goes'
  if ((get(overrides, path) ?? '') !== '') return 'set'
  if (isMissing(before) && !isMissing(after)) return 'goes'
  return path.length === 1 || isObject(get(overrides, path.slice(0, -1))) ? 'stays' : 'moves'
}

const isSame = (path: Path, other: Path): boolean => formatPath(path) === formatPath(other)

/** Turns a to-do comment into its key, whose value the revision then replaces. */
const keyOf = ({ start, end }: TodoComment, key: string): Splice => ({ start, end, text: `${key}: pending` })

/** Changes or removes the comments of starting points that are not true for the new values. */
function changedComments(document: Document, before: JsonObject, after: JsonObject): readonly Splice[] {
  const changed = writtenComments.flatMap(({ above, textFor }) => {
    const old = textFor(before)
    const next = textFor(after)
    return old === null || old === next ? [] : [{ id: `${formatPath(above)} # ${old}`, next }]
  })
  if (changed.length === 0) return []
  const changes = new Map(changed.map(({ id, next }) => [id, next]))
  return explainedKeys(document).flatMap(({ comment, path }): readonly Splice[] => {
    const next = changes.get(
      `${formatPath(path)} ${unwrapComments(document.source.slice(comment.start, comment.end)).trimEnd()}`,
    )
    if (next === undefined) return []
    if (next === null) return [lineOf(document, comment)]
    const column = comment.start - comment.lineStart
    return [{ ...comment, text: wrapComment(next, column).join(document.eol + ' '.repeat(column)) }]
  })
}

function changedHeading({ source, comments: [first] }: Document, after: JsonObject): readonly Splice[] {
  if (first?.start !== 0) return []
  const text = revisedHeading(source.slice(0, first.end).trimEnd(), after)
  return text === null ? [] : [{ ...first, text }]
}
