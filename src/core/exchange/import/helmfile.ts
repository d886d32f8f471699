import { isObject, type Json, type JsonObject, listOf, oneOrMore } from '../../text/json.ts'
import { get, put } from '../../text/values/tree.ts'

/** Helmfile allows templates to inherit from others. */
const maxDepth = 5

/**
 * A release of a Helmfile with everything that it inherits from `templates`; the same object if it inherits nothing. Lists are joined, and
 * other fields of a template win. Source: helmfile/helmfile, pkg/state/state_exec_tmpl.go.
 */
export function withInherited(release: JsonObject, file: Json, depth = 0): JsonObject {
  const templates = get(file, ['templates'])
  const byDefault =
    depth === 0 && Array.isArray(get(file, ['releases'])) ? oneOrMore(get(file, ['defaultInherit'])) : []
  const inherited = [...byDefault, ...oneOrMore(release['inherit'])]
  if (inherited.length === 0 || !isObject(templates) || depth === maxDepth) return release
  const { inherit: _, ...own } = release
  const sources = inherited.flatMap((one) => {
    const name = isObject(one) ? one['template'] : one
    const template = typeof name === 'string' && Object.hasOwn(templates, name) ? templates[name] : undefined
    const except = oneOrMore(get(one, ['except']))
    return isObject(template) ? [without(withInherited(template, file, depth + 1), except)] : []
  })
  return [...sources, own].reduce(joined, {})
}

const without = (template: JsonObject, except: readonly Json[]): JsonObject =>
  Object.fromEntries(Object.entries(template).filter(([key]) => !except.includes(key)))

function joined(before: JsonObject, after: JsonObject): JsonObject {
  const all: Record<string, Json> = { ...after }
  for (const [key, value] of Object.entries(before)) {
    const other = get(after, [key])
    put(all, key, Array.isArray(value) ? [...listOf(value), ...listOf(other)] : value)
  }
  return all
}
