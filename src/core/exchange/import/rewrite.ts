import type { JsonObject } from '../../text/json.ts'
import { isSameJson } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { importText } from './import-text.ts'
import type { ImportedRelease } from './result.ts'
import { addsExpandableSyntax, replaceWholeValuesText, patchChangedValues } from './write-values-back.ts'

// Updates the values and the chart version in an installer's file: a Flux HelmRelease, an Argo CD Application
// or Terraform. Each edit is verified by importing the edited text again.

interface UpdateRequest {
  /** The name of the release to update, if the file installs several. */
  readonly release: string
  /**
   * The text of a values file with its comments; or only the values, so that the comments in the installer's
   * file are kept.
   */
  readonly values: string | JsonObject
  /** The new chart version, such as `0.36.1`; null if the version stays. */
  readonly version: string | null
  /** Objects of other files, from which the file takes values. */
  readonly objectsFromOtherFiles?: readonly JsonObject[]
}

type UpdatablePart = 'values' | 'version'

export interface UpdatedInstallerFile {
  readonly text: string
  /** The parts that could not be updated, because the file takes them from elsewhere. */
  readonly unwrittenParts: readonly UpdatablePart[]
  readonly hasValuesFromSecret?: true
}

interface InstallerFile {
  readonly text: string
  readonly importedRelease: ImportedRelease
  /** Imports an edited text with the same options. Returns null if it cannot be read. */
  readonly importEditedText: (editedText: string) => Promise<ImportedRelease | null>
}

interface NewValues {
  readonly values: JsonObject
  /** The same values as YAML with comments, if the request has them in that form. */
  readonly valuesText: string | null
}

interface ValuesUpdate {
  /** The file with the new values, or the unchanged file if nothing was written. */
  readonly fileText: string
  readonly valuesInFile: JsonObject
  /** Whether `fileText` has the new values, because they were written or were already there. */
  readonly hasNewValues: boolean
}

/**
 * Matches a field that may contain a chart version: `version: 0.36.1`, `tag = "0.36.1"` or
 * `"targetRevision": "0.36.1"`.
 */
const versionFieldPattern =
  /\b(?<keyAndSeparator>(?:version|tag|targetRevision)["']?[ \t]*[:=][ \t]*)(?<oldValue>"[^"\n]*"|'[^'\n]*'|[^\s,{}#\]]+)/g
const openingQuotePattern = /^["']/
const digitPattern = /\d/
/** Each field that is tried takes another import of the whole file, so their number is limited. */
const maxVersionFields = 30

/**
 * Updates the values and the chart version, and keeps everything else as written. Returns null if the file or
 * the new values cannot be read, or if the file has values in the format before 0.20.
 */
export async function updateInstallerFile(
  fileText: string,
  request: UpdateRequest,
): Promise<UpdatedInstallerFile | null> {
  const file = await importInstallerFile(fileText, request)
  const newValues = parseNewValues(request.values)
  if (!file || !newValues) return null
  const { importedRelease } = file
  const hasLegacyValuesFormat = importedRelease.convertedFromDistro !== null
  if (hasLegacyValuesFormat) return null
  const unwrittenParts: UpdatablePart[] = []

  const valuesUpdate = await updateValues(file, newValues)
  if (!valuesUpdate.hasNewValues) unwrittenParts.push('values')
  let updatedText = valuesUpdate.fileText

  const { version } = request
  if (version !== null && !hasChartVersion(importedRelease, version)) {
    const textWithNewVersion = await writeVersion(updatedText, version, valuesUpdate.valuesInFile, file)
    if (textWithNewVersion === null) unwrittenParts.push('version')
    else updatedText = textWithNewVersion
  }

  const result: UpdatedInstallerFile = { text: updatedText, unwrittenParts }
  return importedRelease.hasValuesFromSecret ? { ...result, hasValuesFromSecret: true } : result
}

async function importInstallerFile(
  text: string,
  { release, objectsFromOtherFiles = [] }: UpdateRequest,
): Promise<InstallerFile | null> {
  const importEditedText = async (editedText: string): Promise<ImportedRelease | null> => {
    const result = await importText(editedText, { release, objectsFromOtherFiles })
    return result.ok ? result : null
  }
  const importedRelease = await importEditedText(text)
  return importedRelease ? { text, importedRelease, importEditedText } : null
}

function parseNewValues(valuesOrText: string | JsonObject): NewValues | null {
  if (typeof valuesOrText !== 'string') return { values: valuesOrText, valuesText: null }
  const parsed = readValues(valuesOrText)
  return parsed.ok ? { values: parsed.values, valuesText: valuesOrText } : null
}

async function updateValues(file: InstallerFile, newValues: NewValues): Promise<ValuesUpdate> {
  if (!isUpToDate(file.importedRelease, newValues)) {
    const fileText = await writeValues(file, newValues)
    if (fileText !== null) return { fileText, valuesInFile: newValues.values, hasNewValues: true }
  }
  const oldValues = file.importedRelease.values
  return {
    fileText: file.text,
    valuesInFile: oldValues,
    hasNewValues: isSameJson(oldValues, newValues.values),
  }
}

/** Checks whether a release already has the new values and, if both sides have a YAML text, the same text. */
function isUpToDate({ values, valuesFileText }: ImportedRelease, newValues: NewValues): boolean {
  if (!isSameJson(values, newValues.values)) return false
  if (valuesFileText === null || newValues.valuesText === null) return true
  return valuesFileText.trim() === newValues.valuesText.trim()
}

/**
 * Tries to replace the whole text of the values, then to change only the differences. Returns the first
 * edited text that imports as the new values, or null if neither does.
 */
async function writeValues(file: InstallerFile, { values, valuesText }: NewValues): Promise<string | null> {
  // The YAML of the old values, and its position in the file. Each is null if the file has no such text.
  const { valuesFileText, valuesOrigin } = file.importedRelease
  const hasNewText = valuesText !== null && valuesText.trim() !== ''
  const canSwapText = hasNewText && valuesFileText !== null && valuesOrigin !== null
  const editedTexts = [
    canSwapText ? replaceWholeValuesText(file.text, valuesOrigin, valuesText) : null,
    patchChangedValues(file.text, file.importedRelease, values),
  ]
  for (const editedText of editedTexts) {
    if (editedText === null) continue
    // In an unquoted here-document, a shell or Terraform would replace a new text such as `${name}`.
    if (addsExpandableSyntax(file.text, editedText)) continue
    const editedRelease = await file.importEditedText(editedText)
    if (isSameJson(editedRelease?.values, values)) return editedText
  }
  return null
}

/** If the file has a range instead of an exact version, only the minor must match. */
function hasChartVersion({ exactChartVersion, declaredChart }: ImportedRelease, version: string): boolean {
  if (exactChartVersion !== null) return exactChartVersion === version
  const minor = version.split('.', 2).join('.')
  return declaredChart?.minor === minor
}

/**
 * We do not know which field holds the chart version, so this tries each candidate. It returns the first
 * edited text that has the new version and unchanged values, or null if there is none.
 */
async function writeVersion(
  text: string,
  version: string,
  expectedValues: JsonObject,
  file: InstallerFile,
): Promise<string | null> {
  for (const editedText of generateVersionEdits(text, version)) {
    const editedRelease = await file.importEditedText(editedText)
    const hasNewVersion = editedRelease?.exactChartVersion === version
    if (hasNewVersion && isSameJson(editedRelease.values, expectedValues)) return editedText
  }
  return null
}

/**
 * Yields a copy of the text for each version field with a digit. In each copy, only that field has the new
 * version.
 */
function* generateVersionEdits(text: string, version: string): Generator<string> {
  const fields = [...text.matchAll(versionFieldPattern)].slice(0, maxVersionFields)
  for (const field of fields) {
    const { keyAndSeparator = '', oldValue = '' } = field.groups ?? {}
    if (!digitPattern.test(oldValue)) continue
    const quote = openingQuotePattern.exec(oldValue)?.[0] ?? ''
    const valueStart = field.index + keyAndSeparator.length
    const valueEnd = valueStart + oldValue.length
    yield text.slice(0, valueStart) + quote + version + quote + text.slice(valueEnd)
  }
}
