import { t } from '../../../i18n/index.ts'
import { findChartSetting, findSimilarName } from '../../chart/catalog/fields.ts'
import { findSuccessors } from '../../chart/catalog/moves.ts'
import { describeVersions, findOtherVersions, getReleasedMinor } from '../../chart/catalog/other-versions.ts'
import { type HelmRejection, validateValues } from '../../chart/catalog/validate.ts'
import { resolveScalar } from '../../text/go/read-yaml.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { coalesceValues, minimiseOverrides } from '../../text/values/coalesce.ts'
import { type CleanedPaste, cleanPaste } from '../../text/paste/clean-paste.ts'
import type { PasteProblem } from '../../text/paste/paste-repair.ts'
import { extractFirstDocument } from '../../text/values/documents.ts'
import { indexTextPositions, type TextSpan, type Extent } from '../../text/values/positions.ts'
import type { TextFix } from '../../text/values/mistakes.ts'
import { type YamlNode, findRepeatedKeys } from '../../text/values/nodes.ts'
import { parseYamlRoots } from '../../text/values/read-nodes.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'
import { type Unreadable, readValues } from '../../text/values/yaml.ts'
import type { KubernetesProblem } from './kubernetes.ts'
import { findValuesKubernetesRejects } from './rejected-values.ts'
import { type LanguageData, listSpotKeys, findSpot } from './spot.ts'
import { getUnderlineRange, locateSettingInText, getYamlNodeRange } from './text-place.ts'

// Finds the problems that an editor underlines in a values file, each with its range and, if possible, a
// quick fix. Start with `findValuesTextProblems`.

/** A readable values text being checked. */
interface ParsedFile {
  readonly text: string
  readonly root: YamlNode
  readonly language: LanguageData
  readonly values: JsonObject
  /** Converts offsets to lines and columns. */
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

/** Finds duplicate keys in maps. Helm uses the last one and ignores the others without a message. */
const findDuplicateKeys = ({ root, span }: ParsedFile): readonly TextProblem[] =>
  findRepeatedKeys(root).map(({ path, earlierKeyNode }) => ({
    code: 'duplicate-key',
    severity: 'warning',
    message: t`${formatPath(path)} is repeated further down; only the last one takes effect.`,
    path,
    range: span(getYamlNodeRange(earlierKeyNode)),
  }))

/** Renames a key; null if the key is not in the text, or a sibling already has the new name. */
function buildRenameFix({ root, span }: ParsedFile, path: Path, name: string): TextFix | null {
  const { isExact, key, siblings } = locateSettingInText(root, path)
  if (!isExact || !key || siblings.some((sibling) => sibling.key === name)) return null
  return { title: t`Rename to ${name}`, edits: [{ range: span(getYamlNodeRange(key)), text: name }] }
}

/** For each expected type, the YAML types of unquoted scalars that satisfy it. */
const resolvedTypes: Readonly<Record<string, readonly string[]>> = {
  boolean: ['boolean'],
  integer: ['int'],
  number: ['int', 'float'],
  'int-or-string': ['int'],
}

/** Adds or removes the quotes of a scalar if that gives it the expected type; null if it does not. */
function buildQuotingFix(file: ParsedFile, node: YamlNode, path: Path, type?: string): TextFix | null {
  const { text, language, span } = file
  const expectedType = type ?? findChartSetting(language.catalog, path)?.type
  if (node.kind !== 'scalar') return null
  const sourceText = text.slice(node.startAfterAnchorAndTag, node.end)
  const range = span(getYamlNodeRange(node))
  const isQuoted = node.quote !== ''
  if (!isQuoted && expectedType === 'string' && resolveScalar(sourceText).type !== 'null')
    return { title: t`Add quotes`, edits: [{ range, text: JSON.stringify(sourceText) }] }
  const unquotedText = sourceText.slice(1, -1)
  const hasExpectedType =
    expectedType !== undefined && resolvedTypes[expectedType]?.includes(resolveScalar(unquotedText).type)
  return isQuoted && hasExpectedType
    ? { title: t`Remove the quotes`, edits: [{ range, text: unquotedText }] }
    : null
}

/** Finds what Kubernetes would reject in the settings that the chart passes on to it. */
function findKubernetesProblems(file: ParsedFile): readonly TextProblem[] {
  const { text, root, span, language, values } = file
  return findValuesKubernetesRejects(language.catalog, values).map((problem) => {
    const { path, message } = problem
    const place = locateSettingInText(root, path)
    const range = span(
      getUnderlineRange(text, place, isAboutKey(problem) || !place.isExact ? 'key' : 'value'),
    )
    const fix = place.isExact ? buildKubernetesFix(file, place.value, problem) : null
    return { code: 'kubernetes', severity: 'error', message, path, range, ...(fix && { fix }) }
  })
}

const isAboutKey = ({ kind }: KubernetesProblem): boolean =>
  kind === 'unknown-field' || kind === 'missing-field'

function buildKubernetesFix(file: ParsedFile, node: YamlNode, problem: KubernetesProblem): TextFix | null {
  const { path } = problem
  if (problem.kind === 'wrong-type') return buildQuotingFix(file, node, path, problem.expectedForm ?? '')
  if (problem.suggestion === null) return null
  if (problem.kind === 'unknown-field') return buildRenameFix(file, path, problem.suggestion)
  if (node.kind !== 'scalar') return null
  const edits = [{ range: file.span(getYamlNodeRange(node)), text: problem.suggestion }]
  return { title: t`Use ${problem.suggestion}`, edits }
}

/**
 * Describes a key that the chart version does not have, because it was removed, was added later, or is
 * misspelt.
 */
function describeUnknownKey(file: ParsedFile, { path = [], message }: HelmRejection): TextProblem {
  const { text, root, span } = file
  const place = locateSettingInText(root, path)
  const lifetimeProblem = describeKeyOfOtherVersions(file, path)
  const fix = lifetimeProblem || !place.isExact ? null : buildSpellingFix(file, path)
  return {
    code: lifetimeProblem?.code ?? 'unknown-key',
    severity: 'error',
    message: lifetimeProblem?.message ?? message,
    path,
    range: span(getUnderlineRange(text, place, 'key')),
    ...(fix && { fix }),
  }
}

function describeKeyOfOtherVersions(
  { language: { catalog }, values }: ParsedFile,
  path: Path,
): Pick<TextProblem, 'code' | 'message'> | null {
  const otherVersions = findOtherVersions(getReleasedMinor(catalog), path, getAtPath(values, path))
  if (!otherVersions) return null
  const versions = describeVersions(otherVersions)
  if (otherVersions.isTooNew) return { code: 'later-key', message: versions }
  const successors = findSuccessors(catalog, path).map(formatPath).join(', ')
  return { code: 'removed-key', message: successors ? `${versions} ${t`Use ${successors}.`}` : versions }
}

function buildSpellingFix(file: ParsedFile, path: Path): TextFix | null {
  const parentSpot = findSpot(file.language, path.slice(0, -1))
  const suggestedKey = parentSpot && findSimilarName(path.at(-1) ?? '', listSpotKeys(parentSpot))
  return suggestedKey ? buildRenameFix(file, path, suggestedKey) : null
}

/** Lists the damage that copying and pasting did to the text. One fix removes all of it. */
function listPasteProblems(
  input: string,
  { file: cleanedText, damage }: CleanedPaste,
): readonly TextProblem[] {
  const lines = input.split('\n')
  const endLine = lines.length
  const range = { startLine: 1, startColumn: 1, endLine, endColumn: (lines.at(-1)?.length ?? 0) + 1 }
  const fix = { title: t`Clean up the copied text`, edits: [{ range, text: cleanedText }] }
  return damage.map((damagedLine) => ({ ...describePasteDamage(input, damagedLine), fix }))
}

function describePasteDamage(input: string, { message, line }: PasteProblem): TextProblem {
  const length = input.split('\n')[line - 1]?.length ?? 0
  const range = { startLine: line, startColumn: 1, endLine: line, endColumn: length + 1 }
  return { code: 'unreadable', severity: 'error', message, path: [], range }
}

function describeUnreadableText(
  text: string,
  { message, line, column, endColumn, fix }: Unreadable,
): TextProblem {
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
 * Finds everything in a values text that Helm, the chart's schema or Kubernetes would reject, and duplicate
 * keys, sorted by position. An unreadable text has exactly one problem.
 */
export function findValuesTextProblems(input: string, language: LanguageData): readonly TextProblem[] {
  const cleanedPaste = cleanPaste(input, language.settings)
  // A `question` is damage that cannot be repaired without asking the user.
  if (cleanedPaste.question) return [describePasteDamage(input, cleanedPaste.question)]
  const textProblems = checkCleanText(cleanedPaste.text, language)
  if (cleanedPaste.damage.length === 0) return textProblems
  // Other fixes would miss their place in the damaged text.
  return [
    ...listPasteProblems(input, cleanedPaste),
    ...textProblems.map(({ fix: _fix, ...problem }) => problem),
  ]
}

function checkCleanText(text: string, language: LanguageData): readonly TextProblem[] {
  const parsedValues = readValues(text)
  if (!parsedValues.ok) return [describeUnreadableText(text, parsedValues)]
  const [root] = parseYamlRoots(extractFirstDocument(text))
  if (!root) return []
  const { span } = indexTextPositions(text)
  const file: ParsedFile = {
    text,
    root,
    language,
    values: parsedValues.values,
    span: ({ start, end }) => span(start, end),
  }
  return [
    ...findDuplicateKeys(file),
    ...validateAgainstSchema(language, parsedValues.values).map((rejection) =>
      describeRejection(file, rejection),
    ),
    ...findKubernetesProblems(file),
  ].toSorted((a, b) => a.range.startLine - b.range.startLine || a.range.startColumn - b.range.startColumn)
}

function validateAgainstSchema({ catalog }: LanguageData, values: JsonObject): readonly HelmRejection[] {
  return validateValues(
    catalog,
    coalesceValues(catalog.defaults, minimiseOverrides(catalog.defaults, values)),
  )
}

function describeRejection(file: ParsedFile, rejection: HelmRejection): TextProblem {
  const { text, root, language, span } = file
  const { path = [], message } = rejection
  if (path.length > 0 && findChartSetting(language.catalog, path) === null)
    return describeUnknownKey(file, rejection)
  const place = locateSettingInText(root, path)
  const fix = place.isExact ? buildQuotingFix(file, place.value, path) : null
  return {
    code: 'schema',
    severity: 'error',
    message,
    path,
    range: span(getUnderlineRange(text, place, place.isExact ? 'value' : 'key')),
    ...(fix && { fix }),
  }
}
