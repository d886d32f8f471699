import { type Config, defaultConfig, noStart, type Previous } from '../../config.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { commentsIn } from '../../text/values/comments.ts'
import { readValues } from '../../text/values/yaml.ts'
import { fitsPlace, isSafeName, isSection, itemPlace, keyPlace, type KnownPlace, topPlace } from './places.ts'

/** Text in a setting or field that could hold a secret. */
export interface FreeText {
  /** A path in the values. Other text has a path that begins with `comments`, `mutes`, `unread`, `release` or `cluster`. */
  readonly path: Path
  readonly text: string
}

export interface SplitConfig {
  /** The config reduced to the values that cannot be secrets, judged by the setting that holds them. */
  readonly safe: Config
  readonly freeText: readonly FreeText[]
  /** The settings that `safe` lacks in whole or in part, as dotted paths without user-chosen keys. An unknown setting gives `''`. */
  readonly missing: readonly string[]
}

interface Walk {
  /** The signatures (`signatureOf`) of the keys and values that the wizard itself wrote, which are therefore safe. */
  readonly written: ReadonlySet<string>
  readonly freeText: FreeText[]
  readonly missing: Set<string>
}

interface Position {
  readonly path: Path
  /** The path without list indices. */
  readonly keys: Path
  readonly place: KnownPlace | null
  /** The nearest setting of the schema, outside any list. */
  readonly setting: string
  readonly isFixed: boolean
}

const signatureOf = (keys: Path, value?: Json): string => JSON.stringify([keys, value])

function* signaturesIn(value: Json, keys: Path): Generator<string> {
  yield signatureOf(keys)
  if (Array.isArray(value)) for (const item of value as JsonArray) yield* signaturesIn(item, keys)
  else if (isObject(value))
    for (const [key, child] of Object.entries(value)) yield* signaturesIn(child, [...keys, key])
  else yield signatureOf(keys, value)
}

function below(at: Position, key: string): Position {
  const place = at.place && keyPlace(at.place, key)
  const keys = [...at.keys, key]
  const isNamed = !at.isFixed && key !== '*' && at.place?.node?.below.has(key) === true
  const isUnknown = !at.isFixed && at.place !== null && isSection(at.place)
  const setting = isNamed ? keys.join('.') : isUnknown ? '' : at.setting
  return { path: [...at.path, key], keys, place, setting, isFixed: !isNamed }
}

/**
 * The safe part of a value; undefined if it has none. A list is kept whole or not at all, because a partial item would change its meaning.
 */
function keep(value: Json, at: Position, walk: Walk): Json | undefined {
  const before = walk.freeText.length
  if (Array.isArray(value) && value.length > 0) {
    const place = at.place && itemPlace(at.place)
    for (const [index, item] of (value as JsonArray).entries())
      keep(item, { ...at, path: [...at.path, String(index)], place, isFixed: true }, walk)
    return walk.freeText.length === before ? value : undefined
  }
  if (isObject(value) && Object.keys(value).length > 0) {
    const kept = Object.entries(value).flatMap(([key, child]) => {
      const safe = keep(child, below(at, key), walk)
      return safe === undefined ? [] : [[key, safe] as const]
    })
    return kept.length > 0 ? Object.fromEntries(kept) : undefined
  }
  if (isSafe(value, at, walk)) return value
  walk.freeText.push({ path: at.path, text: typeof value === 'string' ? value : JSON.stringify(value) })
  walk.missing.add(at.setting)
  return undefined
}

function isSafe(value: Json, { keys, place }: Position, { written }: Walk): boolean {
  if (typeof value !== 'string' && typeof value !== 'number')
    return (place !== null && place.isOwn !== true) || written.has(signatureOf(keys))
  return (place !== null && fitsPlace(place, value)) || written.has(signatureOf(keys, value))
}

function keepValues(values: JsonObject, path: Path, walk: Walk): JsonObject {
  const kept = keep(values, { path, keys: [], place: topPlace(), setting: '', isFixed: false }, walk)
  return isObject(kept) ? kept : {}
}

function keepName(name: string, path: Path, otherwise: string, { freeText }: Walk): string {
  if (name === '' || isSafeName(name)) return name
  freeText.push({ path, text: name })
  return otherwise
}

/** The safe part of the running release. The user's own file is never put into a link, so it is dropped and not listed as free text. */
function keepPrevious(installed: Previous, walk: Walk): Previous {
  const { file: _, label: __, installer, ...previous } = installed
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
  const isNamed = names.every((name) => keepName(name, [...path, 'installer'], '', walk) === name)
  return { ...previous, values, ...(installer && isNamed && { installer }) }
}

function keepKubeVersion(version: string | null, { freeText }: Walk): string | null {
  if (version === null) return null
  const [numbers = null] = /^v?\d{1,2}\.\d{1,3}(?:\.\d{1,3})?/.exec(version) ?? []
  if (numbers === null) freeText.push({ path: ['cluster', 'kubeVersion'], text: version })
  return numbers
}

/**
 * Splits a config into the values that cannot be secrets and the free text that could be. The setting that holds a value decides: switches,
 * numbers, choices, quantities, object names, hosts, images and labels are safe, and so is text that the wizard wrote. A value that merely
 * looks harmless, such as a number in an environment variable, is not.
 */
export function splitByPlace(config: Config): SplitConfig {
  const { release, cluster, start, invalidText } = config
  const generated = start.presetId !== null || start.presetOptions.length > 0 ? start.text : ''
  const read = readValues(generated)
  const written = new Set(signaturesIn(read.ok ? read.values : {}, []))
  const walk: Walk = { written, freeText: [], missing: new Set() }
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
    start: noStart,
  }
  const others = [
    ...commentsIn(config.text, generated).map(({ path, text }) => ({
      path: ['comments', ...(path ?? [])],
      text,
    })),
    ...Object.entries(config.mutes).map(([rule, text]) => ({ path: ['mutes', rule], text })),
    // `unread` stands for `invalidText`. URLs store this name in their list of missing parts, so it must not change.
    { path: ['unread'], text: invalidText ?? '' },
  ].filter(({ text }) => text !== '')
  return { safe, freeText: [...walk.freeText, ...others], missing: [...walk.missing] }
}
