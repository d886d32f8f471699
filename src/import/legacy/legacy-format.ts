import type { Path, JsonObject } from '../../core/text/json.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { type FoundRelease, readNonEmptyText } from '../found-release.ts'
import type { LegacyDistro } from '../../core/chart/legacy/row.ts'
import { legacyKeyMappings } from '../../core/chart/legacy/rows.ts'

// Recognises the keys of the charts before 0.20 ("legacy"), and detects the distribution (k3s, k8s, k0s or
// eks) that such values are for. Each distribution had its own chart.

/** The old keys that have conversion code of their own, instead of a row in `legacyKeyMappings`. */
export const speciallyConvertedLegacyKeys: readonly string[] = [
  'syncer.extraArgs',
  'proxy.metricsServer.nodes.enabled',
  'proxy.metricsServer.pods.enabled',
]

const legacyKeys = new Set([...legacyKeyMappings.map(({ from }) => from), ...speciallyConvertedLegacyKeys])
const legacyKeysAndParents = new Set([...legacyKeys].flatMap(listKeyAndParents))

const allDistros: readonly LegacyDistro[] = ['k3s', 'k8s', 'k0s', 'eks']
/** Only k8s and eks ran these components in their own pods, and had a top-level key for each. */
const componentKeys = ['etcd', 'api', 'controller', 'scheduler'] as const

/** Matches a version from 0.0 to 0.19, such as `0.19.5`, `v0.9` or `~0.15`. */
const legacyVersionPattern = /^[~^=v\s]*0\.1?\d(?:\.|$)/
/** Matches a range whose upper limit excludes 0.20, such as `<0.20.0` or `>=0.15 <0.19`. */
const legacyUpperLimitPattern = /<\s*v?0\.(?:20(?:\.0)?(?:-0)?$|1?\d\b)/
/** Matches `vcluster-k8s` or `loft/vcluster-pro-eks`. */
const chartWithDistroPattern = /(?:^|\/)vcluster(?:-pro)?-(?<distro>k8s|k0s|eks)$/
/** Matches `vcluster` or `loft/vcluster-pro`. */
const chartWithoutDistroPattern = /(?:^|\/)vcluster(?:-pro)?$/

/**
 * Checks whether a path leads to a setting of the charts before 0.20, to a parent of such a setting, or to a
 * key inside it.
 */
export function isLegacySettingPath(path: Path): boolean {
  const [topLevelKey = ''] = path
  // Once the path is joined with dots, the single key `"sync.nodes"` would look like `nodes` below `sync`.
  if (topLevelKey.includes('.')) return false
  const dottedKey = path.join('.')
  if (legacyKeysAndParents.has(dottedKey)) return true
  return listKeyAndParents(dottedKey).some((key) => legacyKeys.has(key))
}

/**
 * Checks whether a chart is from before 0.20. If the version is unknown, the chart counts as legacy only if
 * its name has a distribution, such as `vcluster-k8s`.
 */
export function isLegacyChart({ name, version }: Pick<FoundRelease['chart'], 'name' | 'version'>): boolean {
  const hasVersionNumber = version !== null && /\d/.test(version)
  if (!hasVersionNumber) return findDistroInChartName(name) !== null
  return legacyVersionPattern.test(version) || legacyUpperLimitPattern.test(version)
}

/**
 * Lists the distributions that old values may be for. The list has one item if the chart name or the keys
 * decide it.
 */
export function listPossibleDistros(values: JsonObject, chartName: string | null): readonly LegacyDistro[] {
  const statedDistro = findEnabledDistro(values) ?? findDistroInChartName(chartName)
  if (statedDistro) return [statedDistro]
  const matchingDistros = listDistrosMatchingValues(values)
  // The chart without a distribution in its name was that of k3s.
  const hasK3sChartName = chartWithoutDistroPattern.test(chartName ?? '')
  return hasK3sChartName && matchingDistros.includes('k3s') ? ['k3s'] : matchingDistros
}

/** Finds the distribution that values enable in the current format, even if they also have old keys. */
export function findEnabledDistro(values: JsonObject): LegacyDistro | undefined {
  return allDistros.find(
    (distro) => getAtPath(values, ['controlPlane', 'distro', distro, 'enabled']) === true,
  )
}

/** Turns `a.b.c` into `a`, `a.b` and `a.b.c`. */
function listKeyAndParents(dottedKey: string): readonly string[] {
  const segments = dottedKey.split('.')
  return segments.map((_, index) => segments.slice(0, index + 1).join('.'))
}

function findDistroInChartName(chartName: string | null): LegacyDistro | null {
  const distroInName = chartWithDistroPattern.exec(chartName ?? '')?.groups?.['distro']
  return allDistros.find((distro) => distro === distroInName) ?? null
}

function listDistrosMatchingValues(values: JsonObject): readonly LegacyDistro[] {
  const hasComponentKey = componentKeys.some((key) => Object.hasOwn(values, key))
  if (hasComponentKey) return hasEksImage(values) ? ['eks'] : ['k8s']
  if (Object.hasOwn(values, 'k3sToken')) return ['k3s']
  if (readNonEmptyText(values, ['config'])?.includes('k0s.k0sproject.io')) return ['k0s']
  // Only k3s and k0s had the key `vcluster`, for the container that runs Kubernetes.
  if (!Object.hasOwn(values, 'vcluster')) return allDistros
  const containerSettingsText = ['image', 'command', 'baseArgs', 'env', 'extraArgs']
    .map((key) => JSON.stringify(getAtPath(values, ['vcluster', key]) ?? ''))
    .join(' ')
  if (/k3s/i.test(containerSettingsText)) return ['k3s']
  return /k0s/i.test(containerSettingsText) ? ['k0s'] : ['k3s', 'k0s']
}

function hasEksImage(values: JsonObject): boolean {
  return componentKeys.some((key) => readNonEmptyText(values, [key, 'image'])?.includes('eks-distro'))
}
