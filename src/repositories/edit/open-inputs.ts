import { readValues } from '../../core/index.ts'
import type { ImportedRelease } from '../../import/index.ts'

/** Checks whether the installer may get secrets, other values or another chart than we have read. */
export const hasOpenInputs = (release: ImportedRelease): boolean =>
  release.hasValuesFromSecret ||
  release.notes.some(({ mayHideAnySetting }) => mayHideAnySetting) ||
  (release.installer !== null && release.exactChartVersion === null) ||
  hasOpenDefinition(release)

function hasOpenDefinition({ definition, installer }: ImportedRelease): boolean {
  if (definition?.format === 'hcl') {
    const body = JSON.stringify(definition.body)
    // Each run of Terraform may override the default of a variable.
    return /"set_(?:sensitive|wo)"/.test(body) || (body.includes('${') && /\b(?:var|local)\./.test(body))
  }
  // An ApplicationSet that is read alone has only its main template, without those of its generators.
  if (!installer?.owners || !definition) return false
  const object = readValues(definition.source.text)
  return !object.ok || (JSON.stringify(object.values).match(/"template(?:Patch)?":/g) ?? []).length > 1
}
