import type { Path, JsonObject } from '../../../text/json.ts'
import { getAtPath } from '../../../text/values/tree.ts'
import { type FoundRelease, readNonEmptyText } from '../found-release.ts'
import type { LegacyDistro } from '../result.ts'
import { getDottedNewKey } from './row.ts'
import { legacyRows } from './rows.ts'

// Recognises the keys of the charts before 0.20 ("legacy"), and detects the distribution (k3s, k8s, k0s or
// eks) that such values are for. Each distribution had its own chart.

/** Settings that need more than one table row. */
export const otherLegacyPaths: readonly string[] = [
  'syncer.extraArgs',
  'proxy.metricsServer.nodes.enabled',
  'proxy.metricsServer.pods.enabled',
]

const listPathPrefixes = (path: string): readonly string[] => {
  const keys = path.split('.')
  return keys.map((_, index) => keys.slice(0, index + 1).join('.'))
}

const settings = new Set([...legacyRows.map(({ from }) => from), ...otherLegacyPaths])
const parentPaths = new Set([...settings].flatMap(listPathPrefixes))

/** Checks whether a path is a setting of the charts before 0.20, a map of such settings, or below one. */
export function isLegacyKey(path: Path): boolean {
  const [first = ''] = path
  // A key with a dot would be mistaken for a path below.
  if (first.includes('.')) return false
  const text = path.join('.')
  return parentPaths.has(text) || listPathPrefixes(text).some((prefix) => settings.has(prefix))
}

/** Pairs of a setting's dotted path before 0.20 (`from`) and now (`to`). */
export const legacyKeyRenames = legacyRows.flatMap(({ from, to = [] }) =>
  to.map((place) => ({ from, to: getDottedNewKey(place) })),
)

const allDistros: readonly LegacyDistro[] = ['k3s', 'k8s', 'k0s', 'eks']

/** Checks whether a version or range means charts before 0.20: `0.19.5`, `~0.15`, `<0.20.0`. */
const isBefore020 = (version: string): boolean =>
  /^[~^=v\s]*0\.1?\d(?:\.|$)/.test(version) || /<\s*v?0\.(?:20(?:\.0)?(?:-0)?$|1?\d\b)/.test(version)

/** Returns the distribution in the chart's name; since 0.20, there is only one chart. */
function findDistroInChartName(chart: string | null): LegacyDistro | null {
  const [, distro] = /(?:^|\/)vcluster(?:-pro)?-(k8s|k0s|eks)$/.exec(chart ?? '') ?? []
  return allDistros.find((candidate) => candidate === distro) ?? null
}

/**
 * Checks whether a chart is from before 0.20. Without a version, only a name with a distribution shows it.
 */
export const isLegacyChart = ({ name, version }: Pick<FoundRelease['chart'], 'name' | 'version'>): boolean =>
  version === null || !/\d/.test(version) ? findDistroInChartName(name) !== null : isBefore020(version)

/**
 * Returns the distributions that old values may be for: one if the chart name or the keys decide it, else all
 * that remain possible.
 */
export function detectDistro(values: JsonObject, chart: string | null): readonly LegacyDistro[] {
  const distroInName = findDistroInChartName(chart)
  if (distroInName) return [distroInName]
  const distrosByKeys = detectDistroFromKeys(values)
  // The chart without a distribution in its name was that of k3s.
  const isPlainChartName = /(?:^|\/)vcluster(?:-pro)?$/.test(chart ?? '')
  return isPlainChartName && distrosByKeys.includes('k3s') ? ['k3s'] : distrosByKeys
}

const componentKeys = ['etcd', 'api', 'controller', 'scheduler'] as const

function detectDistroFromKeys(values: JsonObject): readonly LegacyDistro[] {
  // Only k8s and eks ran these components in their own pods, and only k3s and k0s had the key `vcluster`.
  if (componentKeys.some((key) => Object.hasOwn(values, key)))
    return componentKeys.some((key) => readNonEmptyText(values, [key, 'image'])?.includes('eks-distro'))
      ? ['eks']
      : ['k8s']
  if (Object.hasOwn(values, 'k3sToken')) return ['k3s']
  if (readNonEmptyText(values, ['config'])?.includes('k0s.k0sproject.io')) return ['k0s']
  if (!Object.hasOwn(values, 'vcluster')) return allDistros
  const hints = ['image', 'command', 'baseArgs', 'env', 'extraArgs']
    .map((key) => JSON.stringify(getAtPath(values, ['vcluster', key]) ?? ''))
    .join(' ')
  if (/k3s/i.test(hints)) return ['k3s']
  return /k0s/i.test(hints) ? ['k0s'] : ['k3s', 'k0s']
}
