import { trimTrailingAsciiWhitespace } from '../../core/text/go/line-breaks.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { isBlankLine } from '../../core/text/paste/paste-repair.ts'
import { patchValuesText } from '../../core/text/values/patch/patch-text.ts'
import { diffValues, isSameJson, getAtPath, setAtPath, unsetAtPath } from '../../core/text/values/tree.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { findNestedBlock, type TextOrigin } from '../embedded-text.ts'
import { importText } from '../import-text.ts'
import type { ImportedRelease, ImportOptions } from '../result.ts'
import { replaceEmbeddedText } from './replace-embedded-text.ts'

// Writes changed values back into the file from which they were imported, and keeps the rest of the file as
// it is. The file is either a plain values file, or a file with embedded values, such as a HelmRelease or a
// shell script.

export interface TextWithNewValues {
  readonly text: string
  /**
   * True if `text` can replace the imported file. False if `text` has only the values, without the file
   * around them.
   */
  readonly isWholeFile: boolean
}

/**
 * Returns the imported file with new values. If the values cannot be written into the file, returns a plain
 * values file instead.
 * @param options the options with which the file was imported
 */
export async function writeValuesBackOrExtract(
  fileText: string,
  release: ImportedRelease,
  newValues: JsonObject,
  options: ImportOptions,
): Promise<TextWithNewValues> {
  const { isValuesFile } = release
  if (!isValuesFile) {
    const patchedFileText = await patchAndVerifyEmbeddedValues(fileText, newValues, options)
    if (patchedFileText !== null) return { text: patchedFileText, isWholeFile: true }
  }
  return { text: writePlainValuesFile(fileText, release, newValues), isWholeFile: isValuesFile }
}

/** Writes the new values as a plain values file, with the comments and the key order of the old values. */
function writePlainValuesFile(fileText: string, release: ImportedRelease, newValues: JsonObject): string {
  // The import converts values from the format before chart 0.20. Their comments then remain only in the
  // imported file.
  if (release.convertedFromDistro !== null) return patchValuesText(fileText, newValues)
  // `valuesFileText` is the YAML of the old values alone. It is null if they were not written as YAML.
  return patchValuesText(release.valuesFileText ?? '', newValues)
}

/**
 * Returns the file with the new values, after importing the result again to verify it. Returns null if the
 * file does not contain the values as YAML, or if something else in the file overrides them.
 */
export async function patchAndVerifyEmbeddedValues(
  fileText: string,
  newValues: JsonObject,
  options: ImportOptions,
): Promise<string | null> {
  const oldRelease = await importText(fileText, options)
  if (!oldRelease.ok) return null
  const newFileText = patchChangedValues(fileText, oldRelease, newValues)
  if (newFileText === null || addsExpandableSyntax(fileText, newFileText)) return null

  const newRelease = await importText(newFileText, options)
  const hasNewValues = newRelease.ok && isSameJson(newRelease.values, newValues)
  return hasNewValues ? newFileText : null
}

/**
 * Returns the file with the new values, or null if its values cannot be edited. The result is not verified.
 *
 * Only the values that changed are written. A release can also get values from elsewhere, such as `set` or
 * `valuesFrom`, and those must not be copied into the YAML.
 */
export function patchChangedValues(
  fileText: string,
  { values: oldValues, valuesOrigin }: ImportedRelease,
  newValues: JsonObject,
): string | null {
  if (!valuesOrigin) return null
  // `valuesOrigin` says where the values are. Its `text` is the YAML that contains them: the whole file, or a
  // piece such as a here-document. Its `valuesPath` leads to the values within that YAML.
  const { text: yamlText, valuesPath } = valuesOrigin
  const parsedYaml = readValues(yamlText)
  const valuesInYaml = parsedYaml.ok ? getAtPath(parsedYaml.values, valuesPath) : undefined
  const editedValues = applyChanges((valuesInYaml ?? {}) as JsonObject, diffValues(oldValues, newValues))
  // In a HelmRelease, for example, the values are below `spec.values`, and the other keys must stay.
  const hasKeysAroundValues = parsedYaml.ok && valuesPath.length > 0
  const editedDocument = hasKeysAroundValues
    ? setAtPath(parsedYaml.values, valuesPath, editedValues)
    : editedValues
  return replaceEmbeddedText(fileText, valuesOrigin, patchValuesText(yamlText, editedDocument))
}

function applyChanges(values: JsonObject, changes: ReturnType<typeof diffValues>): JsonObject {
  let result = values
  for (const { path, after: newValue } of changes) {
    const isRemoved = newValue === undefined
    result = isRemoved ? unsetAtPath(result, path) : setAtPath(result, path, newValue)
  }
  return result
}

const lineBreakPattern = /\r\n?|\n/

/**
 * Returns the file with the whole text of its values, including comments, replaced with `valuesText`. Returns
 * null if the values cannot be edited. The result is not verified.
 */
export function replaceWholeValuesText(
  fileText: string,
  valuesOrigin: TextOrigin,
  valuesText: string,
): string | null {
  const { text: yamlText, valuesPath } = valuesOrigin
  if (valuesPath.length === 0) return replaceEmbeddedText(fileText, valuesOrigin, valuesText)
  const block = findNestedBlock(yamlText, valuesPath)
  if (!block) return null

  // The blank lines before and after the values are kept.
  const { allLines, startIndex, endIndex, indent } = block
  const blockLines = allLines.slice(startIndex, endIndex)
  const firstContentIndex = startIndex + blockLines.findIndex((line) => !isBlankLine(line))
  const lastContentIndex = startIndex + blockLines.findLastIndex((line) => !isBlankLine(line))
  const indentedLines = trimTrailingAsciiWhitespace(valuesText)
    .split(lineBreakPattern)
    .map((line) => (isBlankLine(line) ? '' : ' '.repeat(indent) + line))
  const newLines = [
    ...allLines.slice(0, firstContentIndex),
    ...indentedLines,
    ...allLines.slice(lastContentIndex + 1),
  ]
  return replaceEmbeddedText(fileText, valuesOrigin, newLines.join('\n'))
}

/** Matches `<<EOF` and `<<-EOF`, but not `<<'EOF'`. */
const unquotedHereDocumentPattern = /<<-?[ \t]*\w/
/** Matches what a shell or Terraform may expand in a here-document: `$`, a backtick, a backslash or `%{`. */
const expandableSyntaxPattern = /[$`\\]|%\{/g

/**
 * Checks whether a file has an unquoted here-document, and an edit adds characters that a shell or Terraform
 * may expand there.
 */
export function addsExpandableSyntax(oldFileText: string, newFileText: string): boolean {
  if (!unquotedHereDocumentPattern.test(oldFileText)) return false
  return countExpandableSyntax(newFileText) > countExpandableSyntax(oldFileText)
}

function countExpandableSyntax(text: string): number {
  return text.match(expandableSyntaxPattern)?.length ?? 0
}
