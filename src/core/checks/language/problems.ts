import { t } from '../../../i18n/index.ts'
import { findChartSetting } from '../../chart/catalog/fields.ts'
import { findSuccessors } from '../../chart/catalog/moves.ts'
import {
  explainSettingOfOtherVersions,
  findSettingInOtherVersions,
  getBuiltInChartMinor,
} from '../../chart/catalog/other-versions.ts'
import { type HelmRejection, validateValues } from '../../chart/catalog/validate.ts'
import type { Path } from '../../text/json.ts'
import { computeEffectiveValues, minimiseOverrides } from '../../text/values/coalesce.ts'
import { type CleanedPaste, cleanPaste } from '../../text/paste/clean-paste.ts'
import type { PasteProblem } from '../../text/paste/paste-repair.ts'
import { extractFirstDocument } from '../../text/values/documents.ts'
import { indexTextPositions, type TextSpan, splitNumberedLines } from '../../text/values/positions.ts'
import type { TextFix } from '../../text/values/syntax/mistakes.ts'
import { findRepeatedKeys } from '../../text/values/syntax/nodes.ts'
import { parseYamlRoots } from '../../text/values/syntax/read-nodes.ts'
import { formatPath, getAtPath } from '../../text/values/tree.ts'
import { type YamlReadError, readValues } from '../../text/values/yaml.ts'
import {
  buildKeySpellingQuickFix,
  buildKubernetesQuickFix,
  buildQuotingQuickFix,
  type CheckedValuesFile,
} from './quick-fixes.ts'
import { findKubernetesTypeProblems } from './rejected-values.ts'
import type { EditorChartData } from './typed-setting.ts'
import { getUnderlineRange, locateSettingInText, getYamlNodeRange } from './text-place.ts'
import { buildValuesShape } from '../../chart/catalog/values-shape.ts'

// Finds the problems that an editor underlines in a values file, each with its range and, if possible, a
// quick fix.

/** The category of a problem in a values text. */
export type ProblemCode =
  | 'unreadable' // The text is invalid YAML, or copying has damaged it.
  | 'duplicate-key'
  | 'unknown-key'
  | 'removed-key' // Only older chart versions have the key.
  | 'later-key' // Only newer chart versions have the key.
  | 'schema' // The chart's schema rejects the value.
  | 'kubernetes' // The value does not fit its Kubernetes type.

/** Something in a values text that Helm, the chart or Kubernetes would reject or ignore. */
export interface TextProblem {
  readonly code: ProblemCode
  readonly severity: 'error' | 'warning'
  readonly message: string
  /** The path is empty if the problem concerns the whole text. */
  readonly path: Path
  readonly range: TextSpan
  readonly fix?: TextFix
}

/**
 * Finds everything in a values text that Helm, the chart's schema or Kubernetes would reject, and duplicate
 * keys. Damage from copying and pasting comes first, and the rest is sorted by position.
 */
export function findValuesTextProblems(text: string, chartData: EditorChartData): readonly TextProblem[] {
  const cleanedPaste = cleanPaste(text, buildValuesShape(chartData.knownSettings))
  const unrepairableDamage = cleanedPaste.unrepairableDamage
  if (unrepairableDamage) return [buildPasteProblem(text, unrepairableDamage)]
  // In `cleanedPaste.text`, the removed lines are still there as empty lines, so the line numbers fit the
  // original text.
  const problems = findProblemsInCleanText(cleanedPaste.text, chartData)
  if (cleanedPaste.repairedDamage.length === 0) return problems
  // The fixes were made for the cleaned text, and would miss their place in the damaged one.
  const problemsWithoutFixes = problems.map(({ fix: _fix, ...problem }) => problem)
  return [...listPasteProblems(text, cleanedPaste), ...problemsWithoutFixes]
}

/**
 * Lists the damage that copying and pasting did to the text. One fix, which replaces the whole text, removes
 * all of it.
 */
function listPasteProblems(text: string, cleanedPaste: CleanedPaste): readonly TextProblem[] {
  const lastLine = splitNumberedLines(text).length
  const range = { startLine: 1, startColumn: 1, endLine: lastLine, endColumn: getEndColumn(text, lastLine) }
  const repairedText = cleanedPaste.textWithoutRemovedLines
  const fix = { title: t`Clean up the copied text`, edits: [{ range, text: repairedText }] }
  return cleanedPaste.repairedDamage.map((damage) => attachFix(buildPasteProblem(text, damage), fix))
}

function buildPasteProblem(text: string, { message, line }: PasteProblem): TextProblem {
  const range = { startLine: line, startColumn: 1, endLine: line, endColumn: getEndColumn(text, line) }
  return { code: 'unreadable', severity: 'error', message, path: [], range }
}

/** A text with invalid YAML has only that one problem. */
function findProblemsInCleanText(text: string, chartData: EditorChartData): readonly TextProblem[] {
  const readResult = readValues(text)
  if (!readResult.ok) return [buildInvalidYamlProblem(text, readResult)]
  const [root] = parseYamlRoots(extractFirstDocument(text))
  if (!root) return []
  const positions = indexTextPositions(text)
  const file: CheckedValuesFile = {
    text,
    root,
    values: readResult.values,
    chartData,
    toLinesAndColumns: ({ start, end }) => positions.toSpan(start, end),
  }
  const problems = [
    ...findDuplicateKeys(file),
    ...findChartSchemaProblems(file),
    ...findKubernetesProblems(file),
  ]
  return problems.toSorted(compareByPosition)
}

function buildInvalidYamlProblem(text: string, yamlError: YamlReadError): TextProblem {
  const { message, line } = yamlError
  const lineEndColumn = getEndColumn(text, line)
  const startColumn = Math.min(yamlError.column, lineEndColumn)
  // Without a known end, the rest of the line is underlined, and at least one character.
  const endColumn = yamlError.endColumn ?? Math.max(lineEndColumn, startColumn + 1)
  const range = { startLine: line, startColumn, endLine: line, endColumn }
  return attachFix({ code: 'unreadable', severity: 'error', message, path: [], range }, yamlError.fix)
}

/** Finds duplicate keys in maps. Helm uses the last one and ignores the others without a message. */
function findDuplicateKeys(file: CheckedValuesFile): readonly TextProblem[] {
  return findRepeatedKeys(file.root).map(({ path, earlierKeyNode }) => ({
    code: 'duplicate-key',
    severity: 'warning',
    message: t`${formatPath(path)} is repeated further down; only the last one takes effect.`,
    path,
    range: file.toLinesAndColumns(getYamlNodeRange(earlierKeyNode)),
  }))
}

function findChartSchemaProblems(file: CheckedValuesFile): readonly TextProblem[] {
  const { catalog } = file.chartData
  const overrides = minimiseOverrides(catalog.defaults, file.values)
  const effectiveValues = computeEffectiveValues(catalog.defaults, overrides)
  return validateValues(catalog, effectiveValues).map((rejection) => buildSchemaProblem(file, rejection))
}

function buildSchemaProblem(file: CheckedValuesFile, { path = [], message }: HelmRejection): TextProblem {
  const chartSetting = findChartSetting(file.chartData.catalog, path)
  const isUnknownKey = path.length > 0 && chartSetting === null
  if (isUnknownKey) return buildUnknownKeyProblem(file, path, message)
  // If the text lacks the setting, `place` is its nearest ancestor, whose key is underlined.
  const place = locateSettingInText(file.root, path)
  const range = file.toLinesAndColumns(
    getUnderlineRange(file.text, place, place.isSettingInText ? 'value' : 'key'),
  )
  const fix = place.isSettingInText ? buildQuotingQuickFix(file, place.value, chartSetting?.type) : null
  return attachFix({ code: 'schema', severity: 'error', message, path, range }, fix)
}

/** The chart version lacks the key because it was removed, was added later, or is misspelt. */
function buildUnknownKeyProblem(file: CheckedValuesFile, path: Path, helmMessage: string): TextProblem {
  const place = locateSettingInText(file.root, path)
  const range = file.toLinesAndColumns(getUnderlineRange(file.text, place, 'key'))
  const problem: TextProblem = { code: 'unknown-key', severity: 'error', message: helmMessage, path, range }
  const versionExplanation = explainKeyOfOtherVersions(file, path)
  if (versionExplanation) return { ...problem, ...versionExplanation }
  return place.isSettingInText ? attachFix(problem, buildKeySpellingQuickFix(file, path)) : problem
}

/** Returns null if no other chart version has the key. */
function explainKeyOfOtherVersions(
  file: CheckedValuesFile,
  path: Path,
): Pick<TextProblem, 'code' | 'message'> | null {
  const { catalog } = file.chartData
  const otherVersions = findSettingInOtherVersions(
    getBuiltInChartMinor(catalog),
    path,
    getAtPath(file.values, path),
  )
  if (!otherVersions) return null
  const versionSentence = explainSettingOfOtherVersions(otherVersions)
  if (otherVersions.isTooNew) return { code: 'later-key', message: versionSentence }
  const successorList = findSuccessors(catalog, path).map(formatPath).join(', ')
  const message = successorList ? `${versionSentence} ${t`Use ${successorList}.`}` : versionSentence
  return { code: 'removed-key', message }
}

/** Finds what Kubernetes would reject in the settings that the chart passes on to it. */
function findKubernetesProblems(file: CheckedValuesFile): readonly TextProblem[] {
  return findKubernetesTypeProblems(file.chartData.catalog, file.values).map((problem) => {
    const { kind, path, message } = problem
    const place = locateSettingInText(file.root, path)
    const isAboutKey = kind === 'unknown-field' || kind === 'missing-field'
    const underlinedPart = isAboutKey || !place.isSettingInText ? 'key' : 'value'
    const range = file.toLinesAndColumns(getUnderlineRange(file.text, place, underlinedPart))
    const fix = place.isSettingInText ? buildKubernetesQuickFix(file, place.value, problem) : null
    return attachFix({ code: 'kubernetes', severity: 'error', message, path, range }, fix)
  })
}

function attachFix(problem: TextProblem, fix: TextFix | null | undefined): TextProblem {
  return fix ? { ...problem, fix } : problem
}

function compareByPosition({ range: first }: TextProblem, { range: second }: TextProblem): number {
  return first.startLine - second.startLine || first.startColumn - second.startColumn
}

/** Returns the column after the last character of a line. Lines and columns count from 1. */
function getEndColumn(text: string, lineNumber: number): number {
  const lineText = splitNumberedLines(text)[lineNumber - 1] ?? ''
  return lineText.length + 1
}
