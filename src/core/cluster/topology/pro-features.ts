import { fipsFeature, proFeatures, type ProFeature } from '../../chart/facts/pro-features.ts'
import type { Json, Path } from '../../text/json.ts'
import { findValuesByPattern } from '../../text/values/places.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'
import { resolveDistro } from './distro.ts'
import { usesFips } from './fips.ts'
import type { ValuesContext } from './topology.ts'

// Finds the "Pro" features that the values enable: those parts of vCluster that need a licence. `minor` is 36
// for chart 0.36.

/** An enabled Pro feature, with the path of the setting that enables it. */
export interface FeatureInUse extends ProFeature {
  readonly path: Path
}

/** All enabled Pro features, once for each setting that enables them. */
export function listEnabledProFeatures({
  values,
  chartMinor,
}: Pick<ValuesContext, 'values' | 'chartMinor'>): readonly FeatureInUse[] {
  // The exceptions: a connector of a database that is not enabled, an external database with k3s, and since
  // 0.31 the private nodes of Standalone.
  const needsNoLicence = (path: Path): boolean => {
    const key = path.join('.')
    if (key.endsWith('.connector')) return !read.isTrue(values, [...path.slice(0, -1), 'enabled'])
    if (key.includes('database.external')) return resolveDistro(values, chartMinor) === 'k3s'
    return (
      key === 'privateNodes.enabled' &&
      chartMinor >= 31 &&
      read.isTrue(values, splitDottedPath('controlPlane.standalone.enabled'))
    )
  }
  const features: FeatureInUse[] = []
  for (const feature of proFeatures) {
    if (!(feature.since <= chartMinor && chartMinor <= feature.until)) continue
    for (const [path, value] of findValuesByPattern(values, feature.path)) {
      // A connector is set by its name. Other features have a switch, or a list or map that is not empty.
      const isEnabled = feature.path.at(-1) === 'connector' ? Boolean(value) : isInUse(value)
      if (isEnabled && !needsNoLicence(feature.path)) features.push({ ...feature, path })
    }
  }
  if (usesFips(values)) features.push(fipsFeature)
  return features
}

const isInUse = (value: Json): boolean =>
  value === true || (typeof value === 'object' && value !== null && Object.keys(value).length > 0)
