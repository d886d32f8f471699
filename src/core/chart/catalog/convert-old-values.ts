import { parseMinorNumber } from '../../text/formats/minor.ts'
import { asMap, type Json, type JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { findChartKubernetesImageTag } from './kubernetes-image-tag.ts'

// Converts single values from the format of an older chart to that of a newer one. A function returns
// undefined if the value has no equivalent in the newer format.

const secondsPerMinute = 60
const secondsPerHour = 3600
const digitsPattern = /^\d+$/

/**
 * The Kubernetes image tags of chart 0.25. A virtual cluster that is upgraded to 0.25 first would keep its
 * tag in later upgrades. So a direct conversion to a later chart uses the same tags.
 */
const chart25TagsByKubeMinor: Readonly<Record<number, string>> = {
  30: 'v1.30.2',
  31: 'v1.31.1',
  32: 'v1.32.8',
}

const nodePoolTypes = ['static', 'dynamic']

/** Converts whole seconds to a duration: `3600` becomes `1h`. Any other value stays as it is. */
export function convertSecondsToDuration(value: Json): Json {
  const isNumberInString = typeof value === 'string' && digitsPattern.test(value)
  const seconds = isNumberInString ? Number(value) : value
  if (typeof seconds !== 'number' || !Number.isInteger(seconds)) return value
  if (seconds > 0 && seconds % secondsPerHour === 0) return `${seconds / secondsPerHour}h`
  if (seconds > 0 && seconds % secondsPerMinute === 0) return `${seconds / secondsPerMinute}m`
  return `${seconds}s`
}

/**
 * Since chart 0.25, one image contains all components of Kubernetes. This returns its tag for the Kubernetes
 * minor version of the API server's old tag.
 */
export function convertApiServerTag(oldTag: Json, catalog: Catalog): Json | undefined {
  if (typeof oldTag !== 'string') return undefined
  const kubeMinor = parseMinorNumber(oldTag)
  const tagOfChart25 = kubeMinor === null ? undefined : chart25TagsByKubeMinor[kubeMinor]
  return tagOfChart25 ?? findChartKubernetesImageTag(catalog, oldTag) ?? undefined
}

/**
 * Matches `ghcr.io/org/app:1.2`, where the registry and the tag are optional.
 *
 * A host counts as the registry only if two or more segments follow it. So `a.io/alpine` has no registry, and
 * the whole text is the repository. With just `alpine` as the repository, vCluster would insert `library/`
 * before it.
 */
const imageReferencePattern =
  /^(?:(?<registry>[\w-]+[.:][\w.:-]+|localhost)\/(?=.*\/))?(?<repository>(?:[\w.:-]+\/)*[\w.@-]+)(?::(?<tag>[\w.@:-]+))?$/

/**
 * Splits an image reference into registry, repository and tag. It sets all three, because their chart
 * defaults belong to another image.
 */
export function convertImageReferenceToMap(reference: Json): Json | undefined {
  if (typeof reference !== 'string') return undefined
  const { registry = '', repository, tag = 'latest' } = imageReferencePattern.exec(reference)?.groups ?? {}
  return repository === undefined ? undefined : { registry, repository, tag }
}

/**
 * Since chart 0.30, node pools are grouped by their provider: `{static: [{name: a, provider: aws}]}` becomes
 * `[{provider: aws, static: [{name: a}]}]`.
 */
export function groupNodePoolsByProvider(poolsByType: Json): Json | undefined {
  const groupsByProvider = new Map<Json, JsonObject>()
  for (const [poolType, pools] of Object.entries(asMap(poolsByType))) {
    if (!nodePoolTypes.includes(poolType) || !Array.isArray(pools)) return undefined
    for (const oldPool of pools as readonly Json[]) {
      const { provider, ...poolWithoutProvider } = asMap(oldPool)
      if (provider === undefined) return undefined
      const group = groupsByProvider.get(provider) ?? { provider }
      const groupPools = [...read.list(group, [poolType]), renameRequirements(poolWithoutProvider)]
      groupsByProvider.set(provider, { ...group, [poolType]: groupPools })
    }
  }
  return groupsByProvider.size > 0 ? [...groupsByProvider.values()] : undefined
}

/** Since chart 0.30, the `requirements` of a node pool are called `nodeTypeSelector`. */
function renameRequirements({ requirements, ...otherFields }: JsonObject): JsonObject {
  return requirements === undefined ? otherFields : { ...otherFields, nodeTypeSelector: requirements }
}
