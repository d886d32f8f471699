import { setOwnProperty, type Json, isObject, type JsonObject } from '../../text/json.ts'
import { parseYaml } from '../../text/values/yaml.ts'

// Defines a row of the tables that convert values of the charts before 0.20, and the value conversions that
// rows can use.

/** The charts before 0.20, one per distribution. */
export type LegacyDistro = 'k3s' | 'k8s' | 'k0s' | 'eks'

/** The result of a conversion if the old value had no effect, so that nothing needs to be set. */
const noEffect = undefined
/** The result of a conversion if the old value has no equivalent. */
const notConvertible = null

/**
 * Converts an old value. Returns the new value, `noEffect` or `notConvertible`. A new value is never null.
 */
type Conversion = (value: Json) => Json | typeof noEffect | typeof notConvertible

/**
 * A dotted key of the current format, with `{distro}` for the distribution. It may come with a conversion
 * that applies to this key only.
 */
export type NewKey = string | readonly [dottedKey: string, convert: Conversion]

export const getDottedNewKey = (newKey: NewKey): string => (typeof newKey === 'string' ? newKey : newKey[0])

/** The conversion of one key of the charts before 0.20. */
export interface LegacyRow {
  /** The old key, such as `syncer.replicas`. Dots always separate levels: no single key contains one. */
  readonly from: string
  /** The possible new keys, newest first. The first that exists in the chosen chart version is used. */
  readonly to?: readonly NewKey[]
  readonly convert?: Conversion
  /** The distributions to which the row applies; all if it is missing. */
  readonly distros?: readonly LegacyDistro[]
  /** The old chart used this key only if another key had this value. */
  readonly condition?: {
    /** The other old key, with dots like `from`. */
    readonly path: string
    readonly requiredValue: Json
    readonly dropReason: () => string
    /** The old key that the note to the user names, if it is not `from`. */
    readonly reportedPath?: string
  }
  /** Items are added to the existing list. */
  readonly appendsToList?: true
  /**
   * Why the value is dropped. A row without `to` always drops it. Other rows drop it if the chart has none of
   * the new keys, or cannot use the value.
   */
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
  const [firstPart = '', ...laterParts] = image.split('/')
  const hasRegistry = laterParts.length > 0 && (/[.:]/.test(firstPart) || firstPart === 'localhost')
  const nameAndTag = hasRegistry ? laterParts.join('/') : image
  const [name = '', ...tagParts] = nameAndTag.split(':')
  const tag = tagParts.join(':')
  const imageFields = {
    registry: hasRegistry ? firstPart : '',
    // `library/` is the implied folder of Docker Hub's official images.
    repository: name.replace(/^library\//, ''),
  }
  return tag === '' ? imageFields : { ...imageFields, tag }
}

/** Parses `a=b,c=d` into a map. Each part must be a pair. */
function parseLabels(pairs: string): JsonObject | null {
  const map: Record<string, Json> = {}
  for (const pair of pairs.split(',')) {
    const equalsIndex = pair.indexOf('=')
    if (equalsIndex < 1) return notConvertible
    setOwnProperty(map, pair.slice(0, equalsIndex).trim(), pair.slice(equalsIndex + 1).trim())
  }
  return map
}

/** Creates a conversion that turns `true` or "true" into `result`. A false value has no effect. */
const createTrueConversion =
  (result: Json): Conversion =>
  (value) => {
    if (value === true || value === 'true') return result
    return value === false || value === 'false' ? noEffect : notConvertible
  }

/** Creates a conversion that applies `convert` to a string, and cannot convert any other value. */
const createTextConversion =
  (convert: (value: string) => ReturnType<Conversion>): Conversion =>
  (value) =>
    typeof value === 'string' ? convert(value) : notConvertible

/** The conversions that rows can use. */
export const legacyConversions = {
  splitImage: createTextConversion(splitImage),
  parseLabels: createTextConversion(parseLabels),
  /**
   * Takes the Kubernetes version from the tag of an image: `kube-apiserver:v1.29.0-eks-1` gives `v1.29.0`.
   */
  extractKubernetesVersion: createTextConversion(
    (value) => /:(v1\.\d+\.\d+)/.exec(value)?.[1] ?? notConvertible,
  ),
  keepIfTrue: createTrueConversion(true),
  falseIfTrue: createTrueConversion(false),
  deletePolicyIfTrue: createTrueConversion('Delete'),
  baselineIfTrue: createTrueConversion('baseline'),
  keepIfPositive: (value) => {
    const isInteger = typeof value !== 'object' && /^-?\d+$/.test(String(value))
    if (!isInteger) return notConvertible
    return Number(value) > 0 ? Number(value) : noEffect
  },
  removeTrailingSlash: createTextConversion((value) => value.replace(/\/$/, '')),
  /** A map that is written as a string. */
  parseYamlMap: createTextConversion((value) => {
    const result = parseYaml(value.replace(/^---\s*$/m, ''))
    return result.ok && isObject(result.value) ? result.value : notConvertible
  }),
  /** The old charts listed the mount of their own volume in the values. Current ones add it themselves. */
  removeDataMount: (value) => {
    if (!Array.isArray(value)) return value
    const mounts = (value as readonly Json[]).filter(
      (mount) => !isObject(mount) || mount['name'] !== 'data' || mount['mountPath'] !== '/data',
    )
    return mounts.length > 0 ? mounts : noEffect
  },
  // These two take apart a reference to a Secret, which is written as `namespace/name` or `name`.
  extractSecretName: createTextConversion((value) => value.split('/').at(-1)),
  extractSecretNamespace: createTextConversion((value) =>
    value.includes('/') ? value.split('/')[0] : noEffect,
  ),
  /** The old switch for OpenShift becomes an extra RBAC rule of the Role. */
  openShiftRule: createTrueConversion([
    { apiGroups: [''], resources: ['endpoints/restricted'], verbs: ['create'] },
  ]),
} satisfies Record<string, Conversion>
