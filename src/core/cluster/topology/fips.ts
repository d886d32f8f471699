import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

// The FIPS build of vCluster, which uses certified cryptography, is selected by the image repository of the
// control plane.

export const fipsImagePath = splitDottedPath('controlPlane.statefulSet.image.repository')
export const fipsRepository = 'loft-sh/vcluster-pro-fips'

/**
 * Whether the values select the FIPS build. Standalone has no such setting, so there this image stands for
 * the option `--fips`.
 */
export const usesFips = (values: JsonObject): boolean =>
  read.string(values, fipsImagePath).endsWith('vcluster-pro-fips')
