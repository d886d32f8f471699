import { trimBlankEnd } from '../../text/go/line-breaks.ts'
import type { JsonObject } from '../../text/json.ts'
import { isBlankLine } from '../../text/paste/paste-repair.ts'
import { patchValuesText } from '../../text/values/patch-text.ts'
import { diffValues, isSameJson, getAtPath, setAtPath, unsetAtPath } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { findNestedBlock, type TextOrigin } from './embedded-text.ts'
import { importText } from './import-text.ts'
import type { ImportedRelease, ImportOptions } from './result.ts'
import { replaceEmbeddedText } from './transplant.ts'

// Writes changed values or a new chart version back into the file that they were imported from, such as a
// HelmRelease, and keeps the rest as it is. Each result is imported again to verify it. The `origin` of
// imported values is a YAML text within the file, with the values at the path `at`.

/**
 * Replaces the values at `origin` in `input` with `valuesText`, including its comments. Null if
 * that is not possible.
 */
function replaceValuesText(input: string, origin: TextOrigin, valuesText: string): string | null {
  const { text, valuesPath } = origin
  if (valuesPath.length === 0) return replaceEmbeddedText(input, origin, valuesText)
  const block = findNestedBlock(text, valuesPath)
  if (!block) return null
  const { allLines, startIndex, endIndex, indent } = block
  const oldLines = allLines.slice(startIndex, endIndex)
  // The blank lines before and after the values are kept.
  const first = oldLines.findIndex((line) => !isBlankLine(line))
  const last = oldLines.findLastIndex((line) => !isBlankLine(line))
  const indentedLines = trimBlankEnd(valuesText)
    .split(/\r\n?|\n/)
    .map((line) => (isBlankLine(line) ? '' : ' '.repeat(indent) + line))
  const changed = [
    ...allLines.slice(0, startIndex),
    ...oldLines.slice(0, first),
    ...indentedLines,
    ...oldLines.slice(last + 1),
  ]
  return replaceEmbeddedText(input, origin, [...changed, ...allLines.slice(endIndex)].join('\n'))
}

/**
 * Writes only the differences, so that values from elsewhere (`set`, parameters, `valuesFrom`) are not
 * duplicated.
 */
function patchChangedValues(
  input: string,
  { values, valuesOrigin }: ImportedRelease,
  newValues: JsonObject,
): string | null {
  if (!valuesOrigin) return null
  const document = readValues(valuesOrigin.text)
  const inlineValues = document.ok ? (getAtPath(document.values, valuesOrigin.valuesPath) ?? {}) : {}
  // `after` is the new value of a change, and undefined for a removed key.
  const changed = diffValues(values, newValues).reduce<JsonObject>(
    (tree, { path, after }) => (after === undefined ? unsetAtPath(tree, path) : setAtPath(tree, path, after)),
    inlineValues as JsonObject,
  )
  const newDocument =
    valuesOrigin.valuesPath.length > 0 && document.ok
      ? setAtPath(document.values, valuesOrigin.valuesPath, changed)
      : changed
  return replaceEmbeddedText(input, valuesOrigin, patchValuesText(valuesOrigin.text, newDocument))
}

/**
 * Replaces the values in the user's file, in any supported format, and keeps everything else. The result is
 * imported again to verify it. Null if the file does not contain the values as YAML, or if something else in
 * it overrides them.
 * @param newValues the new values, as `importText` returns them
 */
export async function rewriteValues(
  file: string,
  newValues: JsonObject,
  options: ImportOptions,
): Promise<string | null> {
  const current = await importText(file, options)
  const changed = current.ok ? patchChangedValues(file, current, newValues) : null
  if (changed === null || mayBeExpanded(file, changed)) return null
  const reimported = await importText(changed, options)
  return reimported.ok && isSameJson(reimported.values, newValues) ? changed : null
}

export interface ReplacedValues {
  readonly text: string
  /**
   * Whether the rest of the text is kept; otherwise the result is a values file, because the place of the
   * values was not found.
   */
  readonly isExact: boolean
}

/**
 * Replaces the values of an imported file in place, or else returns them as a plain values file.
 * @param options the options with which the file was imported
 */
export async function replaceValues(
  file: string,
  { isValuesFile, convertedFromDistro, valuesFileText }: ImportedRelease,
  values: JsonObject,
  options: ImportOptions,
): Promise<ReplacedValues> {
  const rewritten = isValuesFile ? null : await rewriteValues(file, values, options)
  if (rewritten !== null) return { text: rewritten, isExact: true }
  // Values that were converted from before 0.20 have no `text`, so the original file is patched.
  const baseText = convertedFromDistro === null ? (valuesFileText ?? '') : file
  return { text: patchValuesText(baseText, values), isExact: isValuesFile }
}

const countExpandableChars = (text: string): number => text.match(/[$`\\]|%\{/g)?.length ?? 0

/**
 * Checks whether the file has an unquoted here-document and the change adds `$`, `%{`, a backtick or a
 * backslash, which a shell or Terraform may expand.
 */
const mayBeExpanded = (file: string, changed: string): boolean =>
  /<<-?[ \t]*\w/.test(file) && countExpandableChars(changed) > countExpandableChars(file)

/** Matches the fields that may contain a chart version, and captures their current value. */
const versionField =
  /\b((?:version|tag|targetRevision)["']?[ \t]*[:=][ \t]*)("[^"\n]*"|'[^'\n]*'|[^\s,{}#\]]+)/g
const maxVersionFields = 30

/** Yields one candidate for each version field of the file, in which only that field is replaced. */
function* generateVersionEdits(text: string, version: string): Generator<string> {
  const fields = [...text.matchAll(versionField)].slice(0, maxVersionFields)
  for (const { 0: field, 1: key = '', 2: oldValue = '', index } of fields) {
    const quote = /^["']/.exec(oldValue)?.[0] ?? ''
    if (/\d/.test(oldValue))
      yield text.slice(0, index) + key + quote + version + quote + text.slice(index + field.length)
  }
}

interface RewriteRequest {
  /** The release to update, if the file installs several. */
  readonly release: string
  /** The values file with its comments; or only the values, so that the comments in the file are kept. */
  readonly values: string | JsonObject
  /** The chart version, `0.36.1`; null if it stays. */
  readonly version: string | null
  /** Objects of other files, from which the file takes values. */
  readonly objectsFromOtherFiles?: readonly JsonObject[]
}

export interface RewrittenFile {
  readonly text: string
  /** The parts that could not be updated, because the file takes them from elsewhere. */
  readonly open: readonly ('values' | 'version')[]
  /** Whether some values come from a Secret. */
  readonly hasValuesFromSecret?: true
}

/**
 * Updates the values and chart version in the user's HelmRelease, Application or Terraform, and keeps
 * everything else as written. The result is read again to verify each change. Null if the file cannot be
 * read.
 */
export async function rewriteFile(
  file: string,
  { release, values, version, objectsFromOtherFiles = [] }: RewriteRequest,
): Promise<RewrittenFile | null> {
  const text = typeof values === 'string' ? values : null
  const reimport = async (candidate: string | null): Promise<ImportedRelease | null> => {
    const result = candidate === null ? null : await importText(candidate, { release, objectsFromOtherFiles })
    return result?.ok ? result : null
  }
  const current = await reimport(file)
  const target = typeof values === 'string' ? readValues(values) : { ok: true, values }
  if (!current || !target.ok || current.convertedFromDistro !== null) return null

  const hasSameValues = isSameJson(current.values, target.values)
  const hasSameText =
    current.valuesFileText === null || text === null || current.valuesFileText.trim() === text.trim()
  const updatedFile =
    hasSameValues && hasSameText ? null : await updateValues(file, current, text, target.values, reimport)
  const fileWithValues = updatedFile ?? file

  // We do not know which field holds the chart version, so we try each and keep the edit that has the right
  // effect.
  // If the file has a range instead of an exact version, only the minor version must match.
  const minor = version?.split('.', 2).join('.')
  const hasVersion =
    version === null ||
    (current.exactChartVersion === null
      ? current.declaredChart?.minor === minor
      : current.exactChartVersion === version)
  const expectedValues = updatedFile ? target.values : current.values
  let fileWithVersion = hasVersion ? fileWithValues : null
  for (const candidate of hasVersion ? [] : generateVersionEdits(fileWithValues, version)) {
    const reimported = await reimport(candidate)
    if (reimported?.exactChartVersion !== version || !isSameJson(reimported.values, expectedValues)) continue
    fileWithVersion = candidate
    break
  }
  return {
    text: fileWithVersion ?? fileWithValues,
    open: [
      ...(updatedFile === null && !hasSameValues ? (['values'] as const) : []),
      ...(fileWithVersion === null ? (['version'] as const) : []),
    ],
    ...(current.hasValuesFromSecret && { hasValuesFromSecret: true }),
  }
}

/**
 * Tries to replace the whole text of the values, then to patch only the differences. Returns the first result
 * that imports as the given values.
 */
async function updateValues(
  file: string,
  current: ImportedRelease,
  text: string | null,
  values: JsonObject,
  reimport: (candidateText: string | null) => Promise<ImportedRelease | null>,
): Promise<string | null> {
  const withReplacedText =
    current.valuesFileText !== null && current.valuesOrigin && text !== null && text.trim() !== ''
      ? replaceValuesText(file, current.valuesOrigin, text)
      : null
  for (const candidate of [withReplacedText, patchChangedValues(file, current, values)])
    if (
      candidate !== null &&
      !mayBeExpanded(file, candidate) &&
      isSameJson((await reimport(candidate))?.values, values)
    )
      return candidate
  return null
}
