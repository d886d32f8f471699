import {
  setOwnProperty,
  isObject,
  type Json,
  type JsonObject,
  asList,
  toListOfOneOrMany,
} from '../../text/json.ts'
import { getAtPath } from '../../text/values/tree.ts'

/** Limits how deeply templates may inherit from each other. */
const maxDepth = 5

/**
 * Returns a release of a Helmfile with everything that it inherits from `templates`, or the same object if it
 * inherits nothing. Lists are joined. For other fields, the template wins. Source: helmfile/helmfile,
 * pkg/state/state_exec_tmpl.go.
 */
export function applyHelmfileInheritance(release: JsonObject, file: Json, depth = 0): JsonObject {
  const templates = getAtPath(file, ['templates'])
  // `defaultInherit` applies to releases only, not to the templates that they inherit.
  const defaultEntries =
    depth === 0 && Array.isArray(getAtPath(file, ['releases']))
      ? toListOfOneOrMany(getAtPath(file, ['defaultInherit']))
      : []
  const inheritEntries = [...defaultEntries, ...toListOfOneOrMany(release['inherit'])]
  if (inheritEntries.length === 0 || !isObject(templates) || depth === maxDepth) return release
  const { inherit: _, ...releaseFields } = release
  const inheritedTemplates = inheritEntries.flatMap((entry) => {
    const name = isObject(entry) ? entry['template'] : entry
    const template = typeof name === 'string' && Object.hasOwn(templates, name) ? templates[name] : undefined
    const excludedKeys = toListOfOneOrMany(getAtPath(entry, ['except']))
    return isObject(template)
      ? [omitFields(applyHelmfileInheritance(template, file, depth + 1), excludedKeys)]
      : []
  })
  return [...inheritedTemplates, releaseFields].reduce(mergeTemplateFields, {})
}

const omitFields = (template: JsonObject, excludedKeys: readonly Json[]): JsonObject =>
  Object.fromEntries(Object.entries(template).filter(([key]) => !excludedKeys.includes(key)))

function mergeTemplateFields(earlier: JsonObject, later: JsonObject): JsonObject {
  const merged: Record<string, Json> = { ...later }
  for (const [key, value] of Object.entries(earlier)) {
    const laterValue = getAtPath(later, [key])
    setOwnProperty(merged, key, Array.isArray(value) ? [...asList(value), ...asList(laterValue)] : value)
  }
  return merged
}
