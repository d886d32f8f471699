import { type Config, defaultConfig, emptyStartingPoint, type RunningReleaseState } from '../../config.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { findSettingComments } from '../../text/values/comments.ts'
import { readValues } from '../../text/values/yaml.ts'
import { hasNamedKeys, getItemPlace, getKeyPlace, type KnownPlace, getRootPlace } from './places.ts'
import { isSafeName, isValueSafeInPlace } from './safe-values.ts'

// The wizard keeps the config in the browser's address bar, where no secret may appear. This file separates
// the values that are certainly safe from "free text", which could be a secret. It judges by the setting that
// holds a value (its "place" in the chart's schema), not by how the value looks. Start reading at
// `splitOffFreeText`.

/** Text in a setting or field that could hold a secret. */
export interface FreeText {
  /**
   * A path in the values. Other text has a path that begins with `comments`, `mutes`, `unread`, `release` or
   * `cluster`.
   */
  readonly path: Path
  readonly text: string
}

export interface SplitConfig {
  /** The config reduced to the values that cannot be secrets, judged by the setting that holds them. */
  readonly safe: Config
  readonly freeText: readonly FreeText[]
  /**
   * The settings that `safe` lacks in whole or in part, as dotted paths without user-chosen keys. An unknown
   * setting gives `''`.
   */
  readonly missing: readonly string[]
}

interface WalkState {
  /**
   * The signatures (`toSignature`) of the keys and values that the wizard itself wrote, which are therefore
   * safe.
   */
  readonly wizardSignatures: ReadonlySet<string>
  readonly freeText: FreeText[]
  readonly missing: Set<string>
}

interface Position {
  readonly path: Path
  /** The path without list indices. */
  readonly keys: Path
  /** Null if neither the schema nor Kubernetes knows this position. */
  readonly place: KnownPlace | null
  /** The nearest setting of the schema, outside any list. */
  readonly setting: string
  /**
   * Whether `setting` stays the same further down, because the walk has entered a list or a user-chosen key.
   */
  readonly isSettingFinal: boolean
}

/** A text that identifies a position in the values, or a value at that position. */
const toSignature = (keys: Path, value?: Json): string => JSON.stringify([keys, value])

function* listSignatures(value: Json, keys: Path): Generator<string> {
  yield toSignature(keys)
  if (Array.isArray(value)) for (const item of value as JsonArray) yield* listSignatures(item, keys)
  else if (isObject(value))
    for (const [key, child] of Object.entries(value)) yield* listSignatures(child, [...keys, key])
  else yield toSignature(keys, value)
}

function descend(position: Position, key: string): Position {
  const place = position.place && getKeyPlace(position.place, key)
  const keys = [...position.keys, key]
  // `below` has the keys that the schema allows here; `*` stands there for any key that the user chooses.
  const isKnownKey =
    !position.isSettingFinal && key !== '*' && position.place?.node?.children.has(key) === true
  const isUnknown = !position.isSettingFinal && position.place !== null && hasNamedKeys(position.place)
  let { setting } = position
  if (isKnownKey) setting = keys.join('.')
  else if (isUnknown) setting = ''
  return { path: [...position.path, key], keys, place, setting, isSettingFinal: !isKnownKey }
}

/**
 * The safe part of a value; undefined if it has none. A list is kept whole or not at all, because a partial
 * item would change its meaning.
 */
function keepSafePart(value: Json, position: Position, walk: WalkState): Json | undefined {
  const freeTextCount = walk.freeText.length
  if (Array.isArray(value) && value.length > 0) {
    const place = position.place && getItemPlace(position.place)
    for (const [index, item] of (value as JsonArray).entries())
      keepSafePart(
        item,
        { ...position, path: [...position.path, String(index)], place, isSettingFinal: true },
        walk,
      )
    return walk.freeText.length === freeTextCount ? value : undefined
  }
  if (isObject(value) && Object.keys(value).length > 0) {
    const safeEntries = Object.entries(value).flatMap(([key, child]) => {
      const safe = keepSafePart(child, descend(position, key), walk)
      return safe === undefined ? [] : [[key, safe] as const]
    })
    return safeEntries.length > 0 ? Object.fromEntries(safeEntries) : undefined
  }
  if (isSafe(value, position, walk)) return value
  walk.freeText.push({ path: position.path, text: typeof value === 'string' ? value : JSON.stringify(value) })
  walk.missing.add(position.setting)
  return undefined
}

function isSafe(value: Json, { keys, place }: Position, { wizardSignatures }: WalkState): boolean {
  if (typeof value !== 'string' && typeof value !== 'number')
    return (place !== null && place.isUserKey !== true) || wizardSignatures.has(toSignature(keys))
  return (
    (place !== null && isValueSafeInPlace(place, value)) || wizardSignatures.has(toSignature(keys, value))
  )
}

function keepValues(values: JsonObject, path: Path, walk: WalkState): JsonObject {
  const safeValues = keepSafePart(
    values,
    { path, keys: [], place: getRootPlace(), setting: '', isSettingFinal: false },
    walk,
  )
  return isObject(safeValues) ? safeValues : {}
}

function keepName(name: string, path: Path, fallback: string, { freeText }: WalkState): string {
  if (name === '' || isSafeName(name)) return name
  freeText.push({ path, text: name })
  return fallback
}

/**
 * The safe part of the running release. The user's own file is never put into a link, so it is dropped and
 * not listed as free text.
 */
function keepPrevious(previousRelease: RunningReleaseState, walk: WalkState): RunningReleaseState {
  const { file: _, label: __, installer, ...previous } = previousRelease
  const path = ['cluster', 'previous']
  const values = keepValues(previous.values, [...path, 'values'], { ...walk, missing: new Set() })
  const names = installer
    ? [
        installer.name,
        installer.namespace,
        installer.storageNamespace ?? '',
        installer.wrapper ?? '',
        ...(installer.owners ?? []).flatMap(({ name, namespace }) => [name, namespace]),
      ]
    : []
  const areNamesSafe = names.every((name) => keepName(name, [...path, 'installer'], '', walk) === name)
  return { ...previous, values, ...(installer && areNamesSafe && { installer }) }
}

function keepKubeVersion(version: string | null, { freeText }: WalkState): string | null {
  if (version === null) return null
  // Only the numbers are kept: `v1.35.2` of `v1.35.2-eks-abc`.
  const [numbers = null] = /^v?\d{1,2}\.\d{1,3}(?:\.\d{1,3})?/.exec(version) ?? []
  if (numbers === null) freeText.push({ path: ['cluster', 'kubeVersion'], text: version })
  return numbers
}

/**
 * Splits a config into the values that cannot be secrets and the free text that could be. The setting that
 * holds a value decides: switches, numbers, choices, quantities, object names, hosts, images and labels are
 * safe, and so is text that the wizard wrote. A value that merely looks harmless, such as a number in an
 * environment variable, is not.
 */
export function splitOffFreeText(config: Config): SplitConfig {
  const { release, cluster, start, invalidText } = config
  // A value is safe if the wizard's preset has the same one at the same position.
  const presetText = start.presetId !== null || start.presetOptions.length > 0 ? start.text : ''
  const presetValues = readValues(presetText)
  const wizardSignatures = new Set(listSignatures(presetValues.ok ? presetValues.values : {}, []))
  const walk: WalkState = { wizardSignatures, freeText: [], missing: new Set() }
  const safe: Config = {
    chart: config.chart,
    overrides: keepValues(config.overrides, [], walk),
    release: {
      name: keepName(release.name, ['release', 'name'], defaultConfig.release.name, walk),
      namespace: keepName(release.namespace, ['release', 'namespace'], defaultConfig.release.namespace, walk),
      isUpgrade: release.isUpgrade,
    },
    cluster: {
      ...cluster,
      kubeVersion: keepKubeVersion(cluster.kubeVersion, walk),
      previous: cluster.previous && keepPrevious(cluster.previous, walk),
    },
    host: null,
    text: '',
    invalidText: null,
    mutes: Object.fromEntries(Object.keys(config.mutes).map((rule) => [rule, ''])),
    confirmedChecks: [],
    aside: [],
    start: emptyStartingPoint,
  }
  const otherFreeText = [
    ...findSettingComments(config.text, presetText).map(({ path, text }) => ({
      path: ['comments', ...(path ?? [])],
      text,
    })),
    ...Object.entries(config.mutes).map(([rule, text]) => ({ path: ['mutes', rule], text })),
    // `unread` stands for `invalidText`. URLs store this name in their list of missing parts, so it must not
    // change.
    { path: ['unread'], text: invalidText ?? '' },
  ].filter(({ text }) => text !== '')
  return { safe, freeText: [...walk.freeText, ...otherFreeText], missing: [...walk.missing] }
}
