import { addVclusterPrefix, namePlaceholder, replaceName } from '../../../cluster/assumptions/fleet.ts'
import { isObject, type Json, type JsonArray, type JsonObject, asList } from '../../../text/json.ts'

// Splits the values of a fleet (several virtual clusters) into the settings that all share, and those that
// contain the name of one virtual cluster. The name passes through three forms:
// 1. The user may type `each-vcluster` (`namePlaceholder`) to mean "the name of each virtual cluster".
// 2. That becomes the name of a made-up release, `placeholderRelease`, for which the form also produces its
//    values. A setting depends on the name if it contains this made-up name.
// 3. The made-up name is replaced with the real name of each virtual cluster.

/** A name that no setting contains by chance, so each setting that contains it depends on the name. */
export const placeholderRelease = { name: 'qzprobeqz', namespace: addVclusterPrefix('qzprobeqz') } as const

/**
 * Replaces the name of `placeholderRelease` in a text with a real name. The replacement is a function, so
 * that a `$` in the name has no special meaning.
 */
export const replacePlaceholderReleaseName = (text: string, name: string): string =>
  text.replaceAll(placeholderRelease.name, () => name)

/** The values of a fleet, in two parts that Helm merges. */
export interface SharedAndPerClusterValues {
  readonly sharedValues: JsonObject
  /**
   * Returns the settings that one virtual cluster adds. `name` may also be a template expression, which the
   * installer fills in.
   */
  readonly getClusterOverrides: (name: string) => JsonObject
}

const isList = (value: Json): value is JsonArray => Array.isArray(value)

/** Applies `change` to all keys and string values of a tree. */
function mapStrings(value: Json, change: (text: string) => string): Json {
  if (isList(value)) return value.map((item) => mapStrings(item, change))
  if (!isObject(value)) return typeof value === 'string' ? change(value) : value
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => [change(key), mapStrings(child, change)]),
  )
}

/**
 * Replaces `release: NAME` in label selectors with "the label `release` exists", so that all virtual clusters
 * can share the selector. This works because a selector looks only into its own namespace, which has one
 * release. Dropping the label would also select pods of tenants, which can have the same label `app`. Those
 * pods cannot have `release`, because vCluster renames that label.
 */
function removeNameFromSelectors(value: Json): Json {
  if (isList(value)) return value.map(removeNameFromSelectors)
  if (!isObject(value)) return value
  const { labelSelector, namespaces, namespaceSelector } = value
  const isForSameNamespace = !namespaces && !namespaceSelector
  if (isForSameNamespace && isObject(labelSelector) && isObject(labelSelector['matchLabels'])) {
    const { release, ...matchLabels } = labelSelector['matchLabels']
    if (release === placeholderRelease.name) {
      const matchExpressions = [
        ...asList(labelSelector['matchExpressions']),
        { key: 'release', operator: 'Exists' },
      ]
      return { ...value, labelSelector: { matchLabels, matchExpressions } }
    }
  }
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => [key, removeNameFromSelectors(child)]),
  )
}

/**
 * Returns either the settings that contain the placeholder name, or all others. Helm replaces lists, so a
 * list stays whole.
 */
function pickSettings(values: JsonObject, group: 'with-name' | 'without-name'): JsonObject {
  const entries: (readonly [string, Json])[] = []
  for (const [key, value] of Object.entries(values)) {
    const containsName = JSON.stringify([key, value]).includes(placeholderRelease.name)
    const groupOfSetting = containsName ? 'with-name' : 'without-name'
    const hasNameInsideMap = containsName && isObject(value) && !key.includes(placeholderRelease.name)
    if (hasNameInsideMap) {
      const child = pickSettings(value, group)
      if (Object.keys(child).length > 0) entries.push([key, child])
    } else if (groupOfSetting === group) {
      entries.push([key, value])
    }
  }
  return Object.fromEntries(entries)
}

/** Replaces the `each-vcluster` that the user has typed with the name of `placeholderRelease`. */
export const insertPlaceholderReleaseName = (values: JsonObject): JsonObject =>
  mapStrings(values, (text) => replaceName(text, namePlaceholder, placeholderRelease.name)) as JsonObject

/** Replaces the name of `placeholderRelease` in all keys and strings with a real name. */
const replacePlaceholderInValues = (values: Json, name: string): JsonObject =>
  mapStrings(values, (text) => replacePlaceholderReleaseName(text, name)) as JsonObject

/** Returns all values of one virtual cluster, as Helm merges its two files. */
export const buildFleetMemberValues = (formValues: JsonObject, name: string): JsonObject =>
  replacePlaceholderInValues(removeNameFromSelectors(insertPlaceholderReleaseName(formValues)), name)

/** Splits the values that the form produces for `placeholderRelease`. */
export function splitFleetValues(formValues: JsonObject): SharedAndPerClusterValues {
  const values = removeNameFromSelectors(insertPlaceholderReleaseName(formValues)) as JsonObject
  const nameDependentValues = pickSettings(values, 'with-name')
  return {
    sharedValues: pickSettings(values, 'without-name'),
    getClusterOverrides: (name) => replacePlaceholderInValues(nameDependentValues, name),
  }
}
