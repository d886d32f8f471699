import { fipsFeature, proFeatures, type ProFeature } from '../../chart/facts/pro-features.ts'
import type { Json, Path } from '../../text/json.ts'
import { findValuesByPattern } from '../../text/values/find-by-pattern.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { resolveDistro } from './distro.ts'
import { usesFips } from './images/fips.ts'
import type { ValuesContext } from './topology.ts'

// Finds the "Pro" features that the values enable: those parts of vCluster that need a licence. `chartMinor`
// is 36 for chart 0.36.

/** An enabled Pro feature, with the path of the setting that enables it. */
export interface FeatureInUse extends ProFeature {
  readonly path: Path
}

type VersionedValues = Pick<ValuesContext, 'values' | 'chartMinor'>

const firstChartMinorWithFreeStandaloneNodes = 31

/** Lists the enabled Pro features, once for each setting that enables them. */
export function listEnabledProFeatures(context: VersionedValues): readonly FeatureInUse[] {
  const { values, chartMinor } = context
  const enabledFeatures: FeatureInUse[] = []
  for (const feature of proFeatures) {
    const appliesToChart = feature.firstChartMinor <= chartMinor && chartMinor <= feature.lastChartMinor
    if (!appliesToChart) continue
    // The path of a feature is a pattern, which can match several settings.
    const pathPattern = feature.path
    for (const [path, value] of findValuesByPattern(values, pathPattern)) {
      if (isSettingEnabled(pathPattern, value) && needsLicence(pathPattern, context)) {
        enabledFeatures.push({ ...feature, path })
      }
    }
  }
  if (usesFips(values)) enabledFeatures.push(fipsFeature)
  return enabledFeatures
}

/**
 * A database connector is enabled by setting its name. Other features have a switch, or a list or map that is
 * not empty.
 */
function isSettingEnabled(pathPattern: Path, value: Json): boolean {
  if (pathPattern.at(-1) === 'connector') return Boolean(value)
  if (typeof value === 'object' && value !== null) return Object.keys(value).length > 0
  return value === true
}

/** An enabled Pro feature needs a licence, with three exceptions. */
function needsLicence(pathPattern: Path, { values, chartMinor }: VersionedValues): boolean {
  const dottedPattern = pathPattern.join('.')

  // A connector counts only if its database is enabled.
  if (dottedPattern.endsWith('.connector')) {
    const databasePath = pathPattern.slice(0, -1)
    return read.isTrue(values, [...databasePath, 'enabled'])
  }

  // An external database is free with k3s.
  if (dottedPattern.includes('database.external')) return resolveDistro(values, chartMinor) !== 'k3s'

  // The private nodes of Standalone are free in newer versions.
  if (dottedPattern === 'privateNodes.enabled' && chartMinor >= firstChartMinorWithFreeStandaloneNodes) {
    return !read.isTrue(values, splitDottedPath('controlPlane.standalone.enabled'))
  }
  return true
}
