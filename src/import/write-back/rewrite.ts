import type { JsonObject } from '../../core/text/json.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import { readValues } from '../../core/text/values/yaml.ts'
import { importText } from '../import-text.ts'
import type { ImportedRelease } from '../result.ts'
import { writeChartVersion } from './write-chart-version.ts'
import { addsExpandableSyntax, replaceWholeValuesText, patchChangedValues } from './write-values-back.ts'
import { toMinor } from '../../core/text/formats/minor.ts'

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
  readonly yaml: string | null
}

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
  const { importedRelease, importEditedText } = file
  // The import names a distribution, such as `k3s`, only if it had to convert values from before 0.20.
  const hasLegacyValuesFormat = importedRelease.convertedFromDistro !== null
  if (hasLegacyValuesFormat) return null
  const unwrittenParts: UpdatablePart[] = []

  const textWithNewValues = await updateValues(file, newValues)
  if (textWithNewValues === null) unwrittenParts.push('values')
  let updatedText = textWithNewValues ?? fileText

  const { version } = request
  if (version !== null && !hasChartVersion(importedRelease, version)) {
    const expectedValues = textWithNewValues === null ? importedRelease.values : newValues.values
    const textWithNewVersion = await writeChartVersion(updatedText, {
      version,
      expectedValues,
      importEditedText,
    })
    if (textWithNewVersion === null) unwrittenParts.push('version')
    else updatedText = textWithNewVersion
  }

  return { text: updatedText, unwrittenParts }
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
  if (typeof valuesOrText !== 'string') return { values: valuesOrText, yaml: null }
  const parsed = readValues(valuesOrText)
  return parsed.ok ? { values: parsed.values, yaml: valuesOrText } : null
}

/** Returns the text of the file with the new values, or null if they cannot be written. */
async function updateValues(file: InstallerFile, newValues: NewValues): Promise<string | null> {
  const hasSameValues = isSameJson(file.importedRelease.values, newValues.values)
  if (!hasSameValues) return writeValues(file, newValues)

  // The values are the same, but their comments or layout may differ. If we cannot write those, the file
  // still has the right values.
  const oldYaml = file.importedRelease.valuesFileText
  const newYaml = newValues.yaml
  const hasYamlChanged = oldYaml !== null && newYaml !== null && oldYaml.trim() !== newYaml.trim()
  if (!hasYamlChanged) return file.text
  return (await writeValues(file, newValues)) ?? file.text
}

/**
 * Tries to replace the whole YAML of the values, then to change only the differences. Returns the first
 * edited text that imports as the new values, or null if neither does.
 */
async function writeValues(
  file: InstallerFile,
  { values, yaml: newYaml }: NewValues,
): Promise<string | null> {
  // Both are null if the file does not have the values as YAML.
  const { valuesFileText: oldYaml, valuesOrigin: oldYamlPosition } = file.importedRelease
  const hasNewYaml = newYaml !== null && newYaml.trim() !== ''
  const canReplaceYaml = hasNewYaml && oldYaml !== null && oldYamlPosition !== null
  const editedTexts = [
    canReplaceYaml ? replaceWholeValuesText(file.text, oldYamlPosition, newYaml) : null,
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
  return declaredChart !== null && toMinor(declaredChart.minor) === toMinor(version)
}
