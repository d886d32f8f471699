import {
  setOwnProperty,
  isObject,
  type Json,
  type JsonObject,
  asList,
  toListOfOneOrMany,
} from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'

// Resolves `inherit` and `defaultInherit` in a Helmfile, with which a release takes fields from the entries
// of `templates`. Source: helmfile/helmfile, pkg/state/state_exec_tmpl.go.

/** Limits how deeply templates may inherit from each other. */
const maxDepth = 5

/**
 * Returns a release with everything that it inherits, or the same object if it inherits nothing. If a
 * template and the release both set a list, the lists are joined. For any other field, the template's value
 * wins, and not the release's.
 */
export function applyHelmfileInheritance(release: JsonObject, helmfile: Json): JsonObject {
  const templatesByName = getAtPath(helmfile, ['templates'])
  if (!isObject(templatesByName)) return release
  // The caller may pass a map from any YAML document. `defaultInherit` applies only if that document has a
  // list `releases`.
  const hasReleaseList = Array.isArray(getAtPath(helmfile, ['releases']))
  const defaultEntries = hasReleaseList ? toListOfOneOrMany(getAtPath(helmfile, ['defaultInherit'])) : []
  const inheritEntries = [...defaultEntries, ...toListOfOneOrMany(release['inherit'])]
  return inheritTemplates(release, inheritEntries, templatesByName, 0)
}

/**
 * Merges the fields of templates into a release or another template.
 * @param inheritEntries each is the name of a template, or a map such as
 *   `{ template: base, except: [labels] }`
 */
function inheritTemplates(
  releaseOrTemplate: JsonObject,
  inheritEntries: readonly Json[],
  templatesByName: JsonObject,
  depth: number,
): JsonObject {
  if (inheritEntries.length === 0 || depth === maxDepth) return releaseOrTemplate
  let inheritedFields: JsonObject = {}
  for (const entry of inheritEntries) {
    const template = findTemplate(entry, templatesByName)
    if (!template) continue
    const parentEntries = toListOfOneOrMany(template['inherit'])
    const fullTemplate = inheritTemplates(template, parentEntries, templatesByName, depth + 1)
    const excludedKeys = toListOfOneOrMany(getAtPath(entry, ['except']))
    inheritedFields = mergePreferringEarlier(inheritedFields, omitFields(fullTemplate, excludedKeys))
  }
  return mergePreferringEarlier(inheritedFields, omitFields(releaseOrTemplate, ['inherit']))
}

function findTemplate(inheritEntry: Json, templatesByName: JsonObject): JsonObject | null {
  const name = isObject(inheritEntry) ? inheritEntry['template'] : inheritEntry
  if (typeof name !== 'string' || !Object.hasOwn(templatesByName, name)) return null
  const template = templatesByName[name]
  return isObject(template) ? template : null
}

function omitFields(fields: JsonObject, excludedKeys: readonly Json[]): JsonObject {
  return Object.fromEntries(Object.entries(fields).filter(([key]) => !excludedKeys.includes(key)))
}

/** Merges `{ a: 1, b: [1] }` and `{ a: 2, b: [2] }` into `{ a: 1, b: [1, 2] }`. */
function mergePreferringEarlier(earlierFields: JsonObject, laterFields: JsonObject): JsonObject {
  const mergedFields: Record<string, Json> = { ...laterFields }
  for (const [key, earlierValue] of Object.entries(earlierFields)) {
    const laterItems = asList(getAtPath(laterFields, [key]))
    const mergedValue = Array.isArray(earlierValue) ? [...asList(earlierValue), ...laterItems] : earlierValue
    setOwnProperty(mergedFields, key, mergedValue)
  }
  return mergedFields
}
