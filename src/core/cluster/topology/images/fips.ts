import type { JsonObject } from '../../../text/json.ts'
import { splitDottedPath, read } from '../../../text/values/tree.ts'

// The FIPS build of vCluster, which uses certified cryptography, is selected by the image repository of the
// control plane.

export const controlPlaneImageRepositoryPath = splitDottedPath('controlPlane.statefulSet.image.repository')
const fipsImageName = 'vcluster-pro-fips'
export const fipsRepository = `loft-sh/${fipsImageName}`

/**
 * Checks whether the values select the FIPS build, from any owner or mirror. Standalone runs no image, so
 * there this setting stands for the option `--fips`.
 */
export function usesFips(values: JsonObject): boolean {
  return read.string(values, controlPlaneImageRepositoryPath).endsWith(fipsImageName)
}
