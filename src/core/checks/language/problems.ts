import { t } from '../../../i18n/index.ts'
import { describe, nearestKey } from '../../chart/catalog/fields.ts'
import { successorsOf } from '../../chart/catalog/moves.ts'
import { describeVersions, otherVersionsOf, releasedMinor } from '../../chart/catalog/other-versions.ts'
import { type HelmRejection, validateValues } from '../../chart/catalog/validate.ts'
import { resolveScalar } from '../../text/go/read-yaml.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { coalesce, minimise } from '../../text/values/coalesce.ts'
import { type Cleaned, cleanPaste } from '../../text/paste/clean-paste.ts'
import type { Damage } from '../../text/paste/step.ts'
import { firstDocument } from '../../text/values/documents.ts'
import { positions, type TextSpan, type Extent } from '../../text/values/positions.ts'
import type { TextFix } from '../../text/values/mistakes.ts'
import { type YamlNode, repeatedKeys } from '../../text/values/nodes.ts'
import { rootsOf } from '../../text/values/read-nodes.ts'
import { formatPath, get } from '../../text/values/tree.ts'
import { type Unreadable, readValues } from '../../text/values/yaml.ts'
import type { KubernetesProblem } from './kubernetes.ts'
import { rejectedValues } from './rejected-values.ts'
import { type Language, keysOfSpot, spotAt } from './setting-at.ts'
import { markOf, textPlaceOf, rangeOf } from './text-place.ts'

/** Duplicate keys in a map: Helm uses the last one and ignores the others without a message. */
const duplicateKeys = ({ root, span }: Examined): readonly TextProblem[] =>
  repeatedKeys(root).map(({ path, key }) => ({
    code: 'duplicate-key',
    severity: 'warning',
    message: t`${formatPath(path)} is repeated further down; only the last one takes effect.`,
    path,
    range: span(rangeOf(key)),
  }))

/** Renames a key; null if the key is not in the text, or a sibling already has the new name. */
function renameFix({ root, span }: Examined, path: Path, name: string): TextFix | null {
  const { isExact, key, siblings } = textPlaceOf(root, path)
  if (!isExact || !key || siblings.some((sibling) => sibling.key === name)) return null
  return { title: t`Rename to ${name}`, edits: [{ range: span(rangeOf(key)), text: name }] }
}

const resolvedTypes: Readonly<Record<string, readonly string[]>> = {
  boolean: ['boolean'],
  integer: ['int'],
  number: ['int', 'float'],
  'int-or-string': ['int'],
}

/** Adds or removes the quotes of a scalar if that gives it the expected type; null if it does not. */
function retypeFix(examined: Examined, node: YamlNode, path: Path, type?: string): TextFix | null {
  const { text, language, span } = examined
  const wanted = type ?? describe(language.catalog, path)?.type
  if (node.kind !== 'scalar') return null
  const written = text.slice(node.body, node.end)
  const range = span(rangeOf(node))
  const isQuoted = node.quote !== ''
  if (!isQuoted && wanted === 'string' && resolveScalar(written).type !== 'null')
    return { title: t`Add quotes`, edits: [{ range, text: JSON.stringify(written) }] }
  const inner = written.slice(1, -1)
  const fits = wanted !== undefined && resolvedTypes[wanted]?.includes(resolveScalar(inner).type)
  return isQuoted && fits ? { title: t`Remove the quotes`, edits: [{ range, text: inner }] } : null
}

/** What Kubernetes would reject in the fields that the values pass to it, with its place in the text. */
function kubernetesProblems(examined: Examined): readonly TextProblem[] {
  const { text, root, span, language, values } = examined
  return rejectedValues(language.catalog, values).map((found) => {
    const { path, message } = found
    const place = textPlaceOf(root, path)
    const range = span(markOf(text, place, isAboutKey(found) || !place.isExact ? 'key' : 'value'))
    const fix = place.isExact ? fixOf(examined, place.value, found) : null
    return { code: 'kubernetes', severity: 'error', message, path, range, ...(fix && { fix }) }
  })
}

const isAboutKey = ({ kind }: KubernetesProblem): boolean =>
  kind === 'unknown-field' || kind === 'missing-field'

function fixOf(examined: Examined, node: YamlNode, found: KubernetesProblem): TextFix | null {
  const { path } = found
  if (found.kind === 'wrong-type') return retypeFix(examined, node, path, found.wanted ?? '')
  if (found.suggestion === null) return null
  if (found.kind === 'unknown-field') return renameFix(examined, path, found.suggestion)
  if (node.kind !== 'scalar') return null
  const edits = [{ range: examined.span(rangeOf(node)), text: found.suggestion }]
  return { title: t`Use ${found.suggestion}`, edits }
}

/** A key that the chart version does not have: removed, added later, or misspelt. */
function unknownKeyProblem(examined: Examined, { path = [], message }: HelmRejection): TextProblem {
  const { text, root, span } = examined
  const place = textPlaceOf(root, path)
  const lifetimeProblem = lifeOf(examined, path)
  const fix = lifetimeProblem || !place.isExact ? null : misspelt(examined, path)
  return {
    code: lifetimeProblem?.code ?? 'unknown-key',
    severity: 'error',
    message: lifetimeProblem?.message ?? message,
    path,
    range: span(markOf(text, place, 'key')),
    ...(fix && { fix }),
  }
}

function lifeOf(
  { language: { catalog }, values }: Examined,
  path: Path,
): Pick<TextProblem, 'code' | 'message'> | null {
  const other = otherVersionsOf(releasedMinor(catalog), path, get(values, path))
  if (!other) return null
  const versions = describeVersions(other)
  if (other.isTooNew) return { code: 'later-key', message: versions }
  const successors = successorsOf(catalog, path).map(formatPath).join(', ')
  return { code: 'removed-key', message: successors ? `${versions} ${t`Use ${successors}.`}` : versions }
}

function misspelt(examined: Examined, path: Path): TextFix | null {
  const above = spotAt(examined.language, path.slice(0, -1))
  const nearest = above && nearestKey(path.at(-1) ?? '', keysOfSpot(above))
  return nearest ? renameFix(examined, path, nearest) : null
}

/** What copying added to the text. One fix removes all of it. */
function copyProblems(input: string, { file, damage }: Cleaned): readonly TextProblem[] {
  const lines = input.split('\n')
  const endLine = lines.length
  const range = { startLine: 1, startColumn: 1, endLine, endColumn: (lines.at(-1)?.length ?? 0) + 1 }
  const fix = { title: t`Clean up the copied text`, edits: [{ range, text: file }] }
  return damage.map((one) => ({ ...copyProblem(input, one), fix }))
}

function copyProblem(input: string, { message, line }: Damage): TextProblem {
  const length = input.split('\n')[line - 1]?.length ?? 0
  const range = { startLine: line, startColumn: 1, endLine: line, endColumn: length + 1 }
  return { code: 'unreadable', severity: 'error', message, path: [], range }
}

/** The single problem of an unreadable text. */
function unreadableProblem(text: string, { message, line, column, endColumn, fix }: Unreadable): TextProblem {
  const length = text.split('\n')[line - 1]?.length ?? 0
  const startColumn = Math.min(column, length + 1)
  return {
    code: 'unreadable',
    severity: 'error',
    message,
    path: [],
    range: {
      startLine: line,
      startColumn,
      endLine: line,
      endColumn: endColumn ?? Math.max(length, startColumn) + 1,
    },
    ...(fix && { fix }),
  }
}

/**
 * Everything in a values text that Helm, the chart's schema or Kubernetes would reject, and duplicate keys. Sorted by place, with a fix if
 * there is one. An unreadable text has exactly one problem.
 */
export function problemsOf(input: string, language: Language): readonly TextProblem[] {
  const cleaned = cleanPaste(input, language.settings)
  if (cleaned.question) return [copyProblem(input, cleaned.question)]
  const found = problemsIn(cleaned.text, language)
  if (cleaned.damage.length === 0) return found
  // Other fixes would miss their place in the damaged text.
  return [...copyProblems(input, cleaned), ...found.map(({ fix: _fix, ...problem }) => problem)]
}

function problemsIn(text: string, language: Language): readonly TextProblem[] {
  const read = readValues(text)
  if (!read.ok) return [unreadableProblem(text, read)]
  const [root] = rootsOf(firstDocument(text))
  if (!root) return []
  const { span } = positions(text)
  const examined: Examined = {
    text,
    root,
    language,
    values: read.values,
    span: ({ start, end }) => span(start, end),
  }
  return [
    ...duplicateKeys(examined),
    ...rejectionsOf(language, read.values).map((rejection) => rejectionProblem(examined, rejection)),
    ...kubernetesProblems(examined),
  ].toSorted((a, b) => a.range.startLine - b.range.startLine || a.range.startColumn - b.range.startColumn)
}

function rejectionsOf({ catalog }: Language, values: JsonObject): readonly HelmRejection[] {
  return validateValues(catalog, coalesce(catalog.defaults, minimise(catalog.defaults, values)))
}

function rejectionProblem(examined: Examined, rejection: HelmRejection): TextProblem {
  const { text, root, language, span } = examined
  const { path = [], message } = rejection
  if (path.length > 0 && describe(language.catalog, path) === null)
    return unknownKeyProblem(examined, rejection)
  const place = textPlaceOf(root, path)
  const fix = place.isExact ? retypeFix(examined, place.value, path) : null
  return {
    code: 'schema',
    severity: 'error',
    message,
    path,
    range: span(markOf(text, place, place.isExact ? 'value' : 'key')),
    ...(fix && { fix }),
  }
}

/** A readable values text being checked. */
interface Examined {
  readonly text: string
  readonly root: YamlNode
  readonly language: Language
  readonly values: JsonObject
  readonly span: (range: Extent) => TextSpan
}

/** The category of a problem in a values text. */
export type ProblemCode =
  | 'unreadable'
  | 'duplicate-key'
  | 'unknown-key'
  | 'removed-key'
  | 'later-key'
  | 'schema'
  | 'kubernetes'

/** Something in a values text that Helm, the chart or Kubernetes would reject or ignore. */
export interface TextProblem {
  readonly code: ProblemCode
  readonly severity: 'error' | 'warning'
  readonly message: string
  /** Empty if the problem concerns the whole text. */
  readonly path: Path
  readonly range: TextSpan
  readonly fix?: TextFix
}
