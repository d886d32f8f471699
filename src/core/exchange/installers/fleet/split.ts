import { anyReleaseExpression } from '../../../cluster/topology/scheduling/anti-affinity.ts'
import { addVclusterPrefix, namePlaceholder, replaceName } from '../../../cluster/assumptions/fleet.ts'
import { isObject, type Json, type JsonArray, type JsonObject, asList } from '../../../text/json.ts'

// Splits the values of a fleet (several virtual clusters) into the settings that all share, and those that
// contain the name of one virtual cluster. The name passes through three forms:
// 1. The user may type `each-vcluster` (`namePlaceholder`) to mean "the name of each virtual cluster".
// 2. That becomes the name of `madeUpRelease`. The form also generates its own settings for this release. So
//    a setting depends on the name if it contains the made-up name.
// 3. The made-up name is replaced with the real name of each virtual cluster.

/** A name that no setting contains by chance, so each setting that contains it depends on the name. */
export const madeUpRelease = { name: 'qzprobeqz', namespace: addVclusterPrefix('qzprobeqz') } as const

/**
 * Replaces the made-up name in a text with a real name. The replacement is a function, so that a `$` in the
 * name has no special meaning.
 */
export const replaceMadeUpName = (text: string, name: string): string =>
  text.replaceAll(madeUpRelease.name, () => name)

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
 * can share the selector.
 */
function removeNameFromSelectors(value: Json): Json {
  if (isList(value)) return value.map(removeNameFromSelectors)
  if (!isObject(value)) return value
  const { labelSelector, namespaces, namespaceSelector } = value
  const isForSameNamespace = !namespaces && !namespaceSelector
  if (isForSameNamespace && isObject(labelSelector) && isObject(labelSelector['matchLabels'])) {
    const { release, ...matchLabels } = labelSelector['matchLabels']
    if (release === madeUpRelease.name) {
      const matchExpressions = [...asList(labelSelector['matchExpressions']), anyReleaseExpression]
      return { ...value, labelSelector: { matchLabels, matchExpressions } }
    }
  }
  return Object.fromEntries(
    Object.entries(value).map(([key, child]) => [key, removeNameFromSelectors(child)]),
  )
}

/**
 * Returns either the settings that contain the made-up name, or all others. A map is split into its entries.
 * A list stays whole, because Helm does not merge lists.
 */
function pickSettings(values: JsonObject, wantedGroup: 'with-name' | 'without-name'): JsonObject {
  const entries: (readonly [string, Json])[] = []
  for (const [key, value] of Object.entries(values)) {
    const isNameInKey = key.includes(madeUpRelease.name)
    const isNameInValue = JSON.stringify(value).includes(madeUpRelease.name)
    // A map with the name somewhere inside may have entries of both groups, so it is split further.
    if (isObject(value) && isNameInValue && !isNameInKey) {
      const pickedEntries = pickSettings(value, wantedGroup)
      if (Object.keys(pickedEntries).length > 0) entries.push([key, pickedEntries])
      continue
    }
    const group = isNameInKey || isNameInValue ? 'with-name' : 'without-name'
    if (group === wantedGroup) entries.push([key, value])
  }
  return Object.fromEntries(entries)
}

/** Replaces the `each-vcluster` that the user has typed with the made-up name. */
export const replacePlaceholderWithMadeUpName = (values: JsonObject): JsonObject =>
  mapStrings(values, (text) => replaceName(text, namePlaceholder, madeUpRelease.name)) as JsonObject

/** Replaces the made-up name in all keys and strings with a real name. */
const replaceMadeUpNameInValues = (values: Json, name: string): JsonObject =>
  mapStrings(values, (text) => replaceMadeUpName(text, name)) as JsonObject

/** Returns all values of one virtual cluster: the shared settings together with those that have its name. */
export const buildFleetMemberValues = (formValues: JsonObject, name: string): JsonObject =>
  replaceMadeUpNameInValues(removeNameFromSelectors(replacePlaceholderWithMadeUpName(formValues)), name)

/** Splits the values that the form generates for `madeUpRelease`. */
export function splitFleetValues(formValues: JsonObject): SharedAndPerClusterValues {
  const values = removeNameFromSelectors(replacePlaceholderWithMadeUpName(formValues)) as JsonObject
  const nameDependentValues = pickSettings(values, 'with-name')
  return {
    sharedValues: pickSettings(values, 'without-name'),
    getClusterOverrides: (name) => replaceMadeUpNameInValues(nameDependentValues, name),
  }
}
