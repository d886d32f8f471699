import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../../text/json.ts'
import { areKeysFixedBySchema, getItemPlace, getKeyPlace, type KnownPlace, getRootPlace } from './places.ts'
import { isValueSafeInPlace } from './safe-values.ts'
import { isWizardValue } from './wizard-values.ts'
import { isWizardGeneratedText } from './wizard-texts.ts'

// Removes the possible secrets from Helm values. A value is "safe" if it cannot be a secret. There are two
// ways for a value to be safe:
// - The value fits its "place", which is what the chart's schema and Kubernetes say about its path. For
//   example, 3 is safe as a number of replicas, but not as the value of an environment variable.
// - The wizard itself wrote the value.

/** Tells what the wizard wrote. The paths have no list indices, so the position in a list does not matter. */
export interface WizardValuesIndex {
  readonly hasPath: (pathWithoutIndices: Path) => boolean
  readonly hasValue: (pathWithoutIndices: Path, value: string | number) => boolean
}

// The index is a set. A set compares arrays by identity, so each entry is stored as JSON text.
const toPathEntry = (path: Path): string => JSON.stringify([path, null])
const toValueEntry = (path: Path, value: Json): string => JSON.stringify([path, value])

export function indexWizardValues(wizardValues: JsonObject): WizardValuesIndex {
  const entries = new Set<string>()

  function addEntries(value: Json, path: Path): void {
    entries.add(toPathEntry(path))
    if (Array.isArray(value)) {
      for (const item of value as JsonArray) addEntries(item, path)
    } else if (isObject(value)) {
      for (const [key, child] of Object.entries(value)) addEntries(child, [...path, key])
    } else {
      entries.add(toValueEntry(path, value))
    }
  }

  addEntries(wizardValues, [])
  return {
    hasPath: (path) => entries.has(toPathEntry(path)),
    hasValue: (path, value) => entries.has(toValueEntry(path, value)),
  }
}

interface PossibleSecretValue {
  readonly path: Path
  readonly text: string
}

interface FilteredValues {
  readonly safeValues: JsonObject
  readonly possibleSecrets: readonly PossibleSecretValue[]
}

interface FilterState {
  readonly wizardIndex: WizardValuesIndex
  /** The filter appends each possible secret that it meets. */
  readonly possibleSecrets: PossibleSecretValue[]
}

/** Says where a value is. */
interface ValueLocation {
  /** For example, `controlPlane.statefulSet.env.0.name`. */
  readonly path: Path
  /** For example, `controlPlane.statefulSet.env.name`. */
  readonly pathWithoutIndices: Path
  /** Null if the path could hold any text. */
  readonly place: KnownPlace | null
}

/** Returns the safe part of the values, and the possible secrets in the rest. */
export function filterValues(values: JsonObject, wizardIndex: WizardValuesIndex): FilteredValues {
  const state: FilterState = { wizardIndex, possibleSecrets: [] }
  const root: ValueLocation = { path: [], pathWithoutIndices: [], place: getRootPlace() }
  const safePart = keepSafePart(values, root, state)
  return { safeValues: isObject(safePart) ? safePart : {}, possibleSecrets: state.possibleSecrets }
}

/**
 * Returns the safe part of a value, or undefined if no part is safe. Records the possible secrets in `state`.
 */
function keepSafePart(value: Json, location: ValueLocation, state: FilterState): Json | undefined {
  if (isWizardValue(location.pathWithoutIndices, value, { isKnownPlace: location.place !== null }))
    return value
  if (Array.isArray(value) && value.length > 0) return keepListIfSafe(value as JsonArray, location, state)
  if (isObject(value) && Object.keys(value).length > 0) return keepSafeEntries(value, location, state)
  if (isSafeLeaf(value, location, state.wizardIndex)) return value
  const text = typeof value === 'string' ? value : JSON.stringify(value)
  state.possibleSecrets.push({ path: location.path, text })
  return undefined
}

/** Keeps a list whole or not at all, because a partial item would change the meaning of the list. */
function keepListIfSafe(list: JsonArray, location: ValueLocation, state: FilterState): Json | undefined {
  const itemPlace = location.place && getItemPlace(location.place)
  const secretCountBefore = state.possibleSecrets.length
  for (const [index, item] of list.entries()) {
    // This call only serves to record the possible secrets of the item.
    keepSafePart(item, { ...location, path: [...location.path, String(index)], place: itemPlace }, state)
  }
  const hasPossibleSecret = state.possibleSecrets.length > secretCountBefore
  return hasPossibleSecret ? undefined : list
}

function keepSafeEntries(map: JsonObject, location: ValueLocation, state: FilterState): Json | undefined {
  const safeEntries: [string, Json][] = []
  for (const [key, child] of Object.entries(map)) {
    const childLocation: ValueLocation = {
      path: [...location.path, key],
      pathWithoutIndices: [...location.pathWithoutIndices, key],
      place: location.place && getKeyPlace(location.place, key),
    }
    const safeChild = keepSafePart(child, childLocation, state)
    if (safeChild !== undefined) safeEntries.push([key, safeChild])
  }
  return safeEntries.length > 0 ? Object.fromEntries(safeEntries) : undefined
}

/** Checks a value without children: a string, a number, a boolean, null, or an empty list or map. */
function isSafeLeaf(
  value: Json,
  { pathWithoutIndices, place }: ValueLocation,
  wizardIndex: WizardValuesIndex,
): boolean {
  if (typeof value === 'string' || typeof value === 'number') {
    const fitsPlace =
      place !== null &&
      (isValueSafeInPlace(place, value) || isWizardGeneratedText(String(value), isSafeEgressRule))
    return fitsPlace || wizardIndex.hasValue(pathWithoutIndices, value)
  }
  // The other leaves contain no text, but their key could be a secret. For example, a user may paste a
  // password as a key, as in `hunter2: null`.
  const mayKeyBeSecret = place === null || place.isUserKey === true
  if (mayKeyBeSecret) return wizardIndex.hasPath(pathWithoutIndices)
  return true
}

/** A rule in our NetworkPolicy is as safe as in the setting that newer charts have for it. */
function isSafeEgressRule(rule: JsonObject): boolean {
  const values = { policies: { networkPolicy: { extraControlPlaneRules: [rule] } } }
  return filterValues(values, indexWizardValues({})).possibleSecrets.length === 0
}

/**
 * Returns the dotted name of the setting that contains a path of the values. The name ends before any list
 * index. It also ends before any key that the user chose, because such a key could be a secret. For example:
 * - `controlPlane.statefulSet.env.0.value` gives `controlPlane.statefulSet.env`.
 * - `controlPlane.statefulSet.labels.team` gives `controlPlane.statefulSet.labels`.
 * - `controlPlane.typo` gives `''`, which stands for a setting that no chart version has.
 */
export function findEnclosingSetting(values: JsonObject, path: Path): string {
  const settingKeys: string[] = []
  let parent: Json | undefined = values
  let parentPlace: KnownPlace | null = getRootPlace()
  for (const key of path) {
    // The setting ends at a list, and at a map that could hold any text.
    if (!isObject(parent) || parentPlace === null) break
    // A `*` in the schema is no real key. It stands for any key that the user chooses.
    const isKeyInSchema = key !== '*' && parentPlace.schemaNode?.children.has(key) === true
    const isUnknownSetting = !isKeyInSchema && areKeysFixedBySchema(parentPlace)
    if (isUnknownSetting) return ''
    if (!isKeyInSchema) break

    settingKeys.push(key)
    parent = parent[key]
    parentPlace = getKeyPlace(parentPlace, key)
  }
  return settingKeys.join('.')
}
