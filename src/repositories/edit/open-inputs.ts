import type { ImportedRelease } from '../../import/index.ts'

/** Checks whether the installer may get secrets, other values or another chart than we have read. */
export const hasOpenInputs = (release: ImportedRelease): boolean =>
  release.hasValuesFromSecret ||
  release.notes.some(({ mayHideAnySetting }) => mayHideAnySetting) ||
  (release.installer !== null && release.exactChartVersion === null) ||
  hasOpenDefinition(release)

function hasOpenDefinition({ definition, installer }: ImportedRelease): boolean {
  // Each run of Terraform may override the default of a variable.
  if (definition?.format === 'hcl')
    return /"set_(?:sensitive|wo)"|\b(?:var|local)\./.test(JSON.stringify(definition.body))
  // An ApplicationSet that is read alone has only its main template, without those of its generators.
  const text = installer?.owners && definition?.format === 'yaml' ? definition.source.text : ''
  return (text.match(/\btemplate(?:Patch)?"?:/g) ?? []).length > 1
}
