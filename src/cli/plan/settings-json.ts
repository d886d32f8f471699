import {
  defaultConfig,
  isObject,
  type Json,
  type JsonObject,
  type Path,
  splitOffFreeText,
} from '../../core/index.ts'
import { isUnreadValuePlaceholder, redact, secretPlaceholder } from '../../core/cluster/secrets/index.ts'
import { walkTracedLeaves, type ImportedCluster, toPlainJson } from '../../repositories/index.ts'

/**
 * Returns the values of a virtual cluster without secrets, and the `file:line` that sets each, for the JSON
 * of `plan FOLDER`. `traced` is set if the cluster comes from evaluating a repository, and not from a single
 * file.
 */
export function toSettingsJson({
  importedRelease,
  tracedCluster,
  file,
}: Pick<ImportedCluster, 'importedRelease' | 'tracedCluster' | 'file'>): object {
  if (!tracedCluster)
    return {
      values: redactSettingValues(importedRelease.values, importedRelease.hasValuesFromSecret),
      lines: locateValues(importedRelease, file.name),
    }
  // Each of these fields is "traced": it has its `value`, and the file and line that set it in `at`.
  const { name, namespace, version, versionRange, values, unreadableValues } = tracedCluster
  const places = [
    ...Object.entries({ name, namespace, version: version ?? versionRange }),
    ...[...walkTracedLeaves(values)]
      .filter(([path]) => path !== '')
      .map(([path, leaf]) => [`values.${path}`, leaf] as const),
  ]
  const lines = places.flatMap(([path, leaf]) =>
    leaf ? [[path, `${tracedCluster.getFile(leaf.location.file).name}:${leaf.location.line}`] as const] : [],
  )
  return {
    values: redactSettingValues(toPlainJson(values), importedRelease.hasValuesFromSecret),
    lines: Object.fromEntries(lines),
    ...(versionRange && { versionRange: versionRange.value }),
    ...(unreadableValues.length > 0 && { missing: unreadableValues.map((source) => source.name) }),
  }
}

/**
 * Removes the secrets from values. If some values come from a Secret, all free text is removed too, because
 * any of it may be secret.
 */
function redactSettingValues(values: JsonObject, hasValuesFromSecret: boolean): Json {
  const { values: redacted } = redact(values)
  if (!hasValuesFromSecret) return redacted
  const { freeText } = splitOffFreeText({ ...defaultConfig, overrides: redacted })
  const paths = new Set(freeText.map(({ path }) => JSON.stringify(path)))
  const visit = (value: Json, path: Path): Json => {
    if (typeof value === 'string')
      return paths.has(JSON.stringify(path)) && !isUnreadValuePlaceholder(value) ? secretPlaceholder : value
    if (Array.isArray(value)) return value.map((item: Json, index) => visit(item, [...path, String(index)]))
    if (!isObject(value)) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, child]) => [key, visit(child, [...path, key])]),
    )
  }
  return visit(redacted, [])
}

/**
 * Finds the line of each value in a single file. Values that are not written there literally are left out.
 */
function locateValues(
  { values, locateValue }: ImportedCluster['importedRelease'],
  name: string,
): Readonly<Record<string, string>> {
  const lines: Record<string, string> = {}
  // `text` is the path as it is printed, such as `values.controlPlane.proxy.extraSANs[0]`.
  const visit = (value: Json, path: Path, text: string): void => {
    if (typeof value === 'object' && value !== null && Object.keys(value).length > 0) {
      const isList = Array.isArray(value)
      for (const [key, child] of Object.entries(value as JsonObject))
        visit(child, [...path, key], `${text}${isList ? `[${key}]` : `.${key.replaceAll('.', '\\.')}`}`)
      return
    }
    const place = locateValue(path)
    // `find` falls back to the nearest parent of a value, which has a smaller `depth`.
    if (path.length > 0 && place?.depth === path.length)
      lines[text] = `${place.file ?? name}:${place.startLine}`
  }
  visit(values, [], 'values')
  return lines
}
