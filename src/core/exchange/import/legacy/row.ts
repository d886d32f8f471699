import { put, type Json, isObject, type JsonObject } from '../../../text/json.ts'
import { parseYaml } from '../../../text/values/yaml.ts'
import type { LegacyDistro } from '../result.ts'

// Defines a row of the tables that convert values of the charts before 0.20, and the value conversions that
// rows can use.

/** Converts a value; undefined if it had no effect, null if it cannot be used. */
type Conversion = (value: Json) => Json | undefined

/**
 * The target of a value: dotted keys of the current format, with `{distro}` for the distribution, and
 * optionally a conversion for this place only.
 */
export type TargetKey = string | readonly [place: string, convert: Conversion]

export const getTargetKeyPath = (place: TargetKey): string => (typeof place === 'string' ? place : place[0])

/** The conversion of one key of the charts before 0.20. No key contains a dot, so paths are dotted. */
export interface LegacyRow {
  readonly from: string
  /** The possible paths, newest first. The first that the target chart has is used. */
  readonly to?: readonly TargetKey[]
  readonly convert?: Conversion
  /** The distributions to which the row applies; all if it is missing. */
  readonly distros?: readonly LegacyDistro[]
  /** The old chart used this key only if another key had this value. */
  readonly condition?: {
    readonly path: string
    readonly requiredValue: Json
    readonly dropReason: () => string
    /** The path to mention, if it is not the key itself. */
    readonly reportedPath?: string
  }
  /** Items are added to the existing list. */
  readonly append?: true
  /** Why the value is dropped: always, or if the target has none of the places or cannot use the value. */
  readonly dropReason?: () => string
  /** The old default, which is dropped without a note. */
  readonly oldDefault?: Json
  /** A hint to show after the conversion. */
  readonly hint?: () => string
}

/**
 * Splits `registry.example.com:5000/a/b:v1` into registry, repository and tag; a first part without dot or
 * colon is not a registry. Digests stay with the tag.
 */
function splitImage(image: string): JsonObject {
  const slash = image.indexOf('/')
  const first = image.slice(0, Math.max(slash, 0))
  const hasRegistry = /[.:]/.test(first) || first === 'localhost'
  const rest = hasRegistry ? image.slice(slash + 1) : image
  const colon = rest.indexOf(':')
  const tag = colon < 0 ? '' : rest.slice(colon + 1)
  return {
    registry: hasRegistry ? first : '',
    // `library/` is the implied folder of Docker Hub's official images.
    repository: (colon < 0 ? rest : rest.slice(0, colon)).replace(/^library\//, ''),
    ...(tag && { tag }),
  }
}

/** Parses `a=b,c=d` into a map; null if a part is not a pair. */
function parseLabels(pairs: string): JsonObject | null {
  const map: Record<string, Json> = {}
  for (const pair of pairs.split(',')) {
    const equalsIndex = pair.indexOf('=')
    if (equalsIndex < 1) return null
    put(map, pair.slice(0, equalsIndex).trim(), pair.slice(equalsIndex + 1).trim())
  }
  return map
}

/**
 * Creates a conversion that yields `result` for one boolean, also as a string. The other boolean has no
 * effect.
 */
const whenBoolean =
  (expected: boolean, result: Json): Conversion =>
  (value) => {
    if (value === expected || value === `${expected}`) return result
    return value === !expected || value === `${!expected}` ? undefined : null
  }

const whenText =
  (convert: (value: string) => Json | undefined): Conversion =>
  (value) =>
    typeof value === 'string' ? convert(value) : null

/** Conversions used by the tables. */
export const legacyConversions = {
  image: whenText(splitImage),
  labels: whenText((value) => parseLabels(value)),
  /** `v1.29.0-eks-1` -> `v1.29.0`: the Kubernetes version in an image tag. */
  kubernetesVersion: whenText((value) => /:(v1\.\d+\.\d+)/.exec(value)?.[1] ?? null),
  trueOnly: whenBoolean(true, true),
  falseIfTrue: whenBoolean(true, false),
  deleteIfTrue: whenBoolean(true, 'Delete'),
  baselineIfTrue: whenBoolean(true, 'baseline'),
  positive: (value) => {
    if (typeof value === 'object' || !/^-?\d+$/.test(String(value))) return null
    return Number(value) > 0 ? Number(value) : undefined
  },
  withoutSlash: whenText((value) => value.replace(/\/$/, '')),
  /** A map that is written as a string. */
  parsed: whenText((value) => {
    const result = parseYaml(value.replace(/^---\s*$/m, ''))
    return result.ok && isObject(result.value) ? result.value : null
  }),
  /** The old charts listed the mount of their own volume in the values. Current ones add it themselves. */
  ownMounts: (value) => {
    if (!Array.isArray(value)) return value
    const mounts = (value as readonly Json[]).filter(
      (mount) => !isObject(mount) || mount['name'] !== 'data' || mount['mountPath'] !== '/data',
    )
    return mounts.length > 0 ? mounts : undefined
  },
  secretName: whenText((value) => value.split('/').at(-1)),
  secretNamespace: whenText((value) => (value.includes('/') ? value.split('/')[0] : undefined)),
  openShiftRule: whenBoolean(true, [
    { apiGroups: [''], resources: ['endpoints/restricted'], verbs: ['create'] },
  ]),
} satisfies Record<string, Conversion>
