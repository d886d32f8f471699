import { type Json, isObject, type JsonObject } from '../../../text/json.ts'
import { put } from '../../../text/values/tree.ts'
import { parseYaml } from '../../../text/values/yaml.ts'
import type { LegacyDistro } from '../result.ts'

/** Converts a value; undefined if it had no effect, null if it cannot be used. */
type Turn = (value: Json) => Json | undefined

/**
 * The target of a value: dotted keys of the current format, with `{distro}` for the distribution, and optionally a conversion for this
 * place only.
 */
export type TargetKey = string | readonly [place: string, turn: Turn]

export const targetKeyName = (place: TargetKey): string => (typeof place === 'string' ? place : place[0])

/** The conversion of one key of the charts before 0.20. No key contains a dot, so paths are dotted. */
export interface LegacyRow {
  readonly from: string
  /** Newest first; the first that the target has is used. */
  readonly to?: readonly TargetKey[]
  readonly turn?: Turn
  readonly only?: readonly LegacyDistro[]
  /** The old chart used this key only if another key had this value. */
  readonly when?: {
    readonly path: string
    readonly is: Json
    readonly otherwise: () => string
    /** The path to mention, if it is not the key itself. */
    readonly at?: string
  }
  /** Items are added to the existing list. */
  readonly append?: true
  /** Why the value is dropped: always, or if the target has none of the places or cannot use the value. */
  readonly drop?: () => string
  /** The old default, which is dropped without a note. */
  readonly silent?: Json
  /** A hint to show after the conversion. */
  readonly hint?: () => string
}

/**
 * Splits `registry.example.com:5000/a/b:v1` into registry, repository and tag; a first part without dot or colon is not a registry. Digests
 * stay with the tag.
 */
function imageParts(image: string): JsonObject {
  const slash = image.indexOf('/')
  const first = image.slice(0, Math.max(slash, 0))
  const hasRegistry = /[.:]/.test(first) || first === 'localhost'
  const rest = hasRegistry ? image.slice(slash + 1) : image
  const colon = rest.indexOf(':')
  const tag = colon < 0 ? '' : rest.slice(colon + 1)
  return {
    registry: hasRegistry ? first : '',
    repository: (colon < 0 ? rest : rest.slice(0, colon)).replace(/^library\//, ''),
    ...(tag && { tag }),
  }
}

/** Parses `a=b,c=d` into a map; null if a part is not a pair. */
function labelMap(pairs: string): JsonObject | null {
  const map: Record<string, Json> = {}
  for (const pair of pairs.split(',')) {
    const at = pair.indexOf('=')
    if (at < 1) return null
    put(map, pair.slice(0, at).trim(), pair.slice(at + 1).trim())
  }
  return map
}

/** Accepts only one of true and false, also as strings; the other has no effect. */
const only =
  (wanted: boolean, result: Json): Turn =>
  (value) => {
    if (value === wanted || value === `${wanted}`) return result
    return value === !wanted || value === `${!wanted}` ? undefined : null
  }

const text =
  (turn: (value: string) => Json | undefined): Turn =>
  (value) =>
    typeof value === 'string' ? turn(value) : null

/** Conversions used by the tables. */
export const turns = {
  image: text(imageParts),
  labels: text((value) => labelMap(value)),
  /** `v1.29.0-eks-1` -> `v1.29.0`: the Kubernetes version in an image tag. */
  kubernetesVersion: text((value) => /:(v1\.\d+\.\d+)/.exec(value)?.[1] ?? null),
  trueOnly: only(true, true),
  falseIfTrue: only(true, false),
  deleteIfTrue: only(true, 'Delete'),
  baselineIfTrue: only(true, 'baseline'),
  positive: (value) =>
    typeof value === 'object' || !/^-?\d+$/.test(String(value))
      ? null
      : Number(value) > 0
        ? Number(value)
        : undefined,
  withoutSlash: text((value) => value.replace(/\/$/, '')),
  /** A map that is written as a string. */
  parsed: text((value) => {
    const read = parseYaml(value.replace(/^---\s*$/m, ''))
    return read.ok && isObject(read.value) ? read.value : null
  }),
  /** The old charts listed the mount of their own volume in the values. Current ones add it themselves. */
  ownMounts: (value) => {
    if (!Array.isArray(value)) return value
    const mounts = (value as readonly Json[]).filter(
      (mount) => !isObject(mount) || mount['name'] !== 'data' || mount['mountPath'] !== '/data',
    )
    return mounts.length > 0 ? mounts : undefined
  },
  secretName: text((value) => value.split('/').at(-1)),
  secretNamespace: text((value) => (value.includes('/') ? value.split('/')[0] : undefined)),
  openShiftRule: only(true, [{ apiGroups: [''], resources: ['endpoints/restricted'], verbs: ['create'] }]),
} satisfies Record<string, Turn>
