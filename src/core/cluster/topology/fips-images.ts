import type { JsonObject, Path } from '../../text/json.ts'
import { getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'

// FIPS builds use certified cryptography. This file lists the settings that switch the Kubernetes images of a
// virtual cluster to these builds, and back. `minor` is the chart's minor version: 36 for 0.36.

/**
 * The first minor version with FIPS tags of Kubernetes, and with FIPS builds for private nodes and
 * Standalone.
 */
export const fipsTagsSince = 31

const toK8sPath = (path: string): Path => splitDottedPath(`controlPlane.distro.k8s.${path}`)

const components = ['apiServer', 'controllerManager', 'scheduler']

const kubernetesRepository = 'loft-sh/kubernetes-fips'

type Setting = readonly [path: Path, value: string | undefined]

/** The tag of the FIPS build of the same Kubernetes version: `v1.35.0-full` becomes `v1.35.0-fips-full`. */
export const toFipsTag = (tag: string): string => tag.replace(/^(v\d+\.\d+\.\d+)(-full)?$/, '$1-fips$2')

/**
 * The settings that the values lack for FIPS images of Kubernetes. Source: loft-sh/vcluster-docs
 * security/fips.mdx of 0.25 to 0.37, and _partials/deploy/fips-config.mdx.
 * @checked 2026-12-27
 */
export function listMissingFipsSettings(
  overrides: JsonObject,
  defaults: JsonObject,
  minor: number,
): readonly Setting[] {
  const readSetting = (path: string): string =>
    read.string(overrides, toK8sPath(path)) || read.string(defaults, toK8sPath(path))
  // Before 0.25, each component has an image of its own.
  const images = (minor < 25 ? components.map((name) => `${name}.image`) : ['image']).filter(
    (image) => !readSetting(`${image}.repository`).includes('fips'),
  )
  // Older charts get FIPS images from another repository, and newer ones by another tag.
  if (minor < fipsTagsSince)
    return images.flatMap((image): readonly Setting[] => [
      ...(readSetting(`${image}.registry`) === 'registry.k8s.io'
        ? [[toK8sPath(`${image}.registry`), 'ghcr.io'] as const]
        : []),
      [toK8sPath(`${image}.repository`), kubernetesRepository],
    ])
  const key = readSetting('version') === '' ? 'image.tag' : 'version'
  return images.length > 0 && toFipsTag(readSetting(key)) !== readSetting(key)
    ? [[toK8sPath(key), toFipsTag(readSetting(key))]]
    : []
}

/**
 * The settings that switch from FIPS images of Kubernetes back to the usual ones, for any chart version.
 * `undefined` means unset.
 */
export const listNonFipsSettings = (overrides: JsonObject, defaults: JsonObject): readonly Setting[] => {
  const images = ['image', ...components.map((name) => `${name}.image`)]
  const repositories = images
    .filter((image) => getAtPath(overrides, toK8sPath(`${image}.repository`)) === kubernetesRepository)
    .flatMap((image) => [
      `${image}.repository`,
      ...(getAtPath(overrides, toK8sPath(`${image}.registry`)) === 'ghcr.io' ? [`${image}.registry`] : []),
    ])
  const tags = ['version', ...images.map((image) => `${image}.tag`)]
    .map(toK8sPath)
    .flatMap((path): readonly Setting[] => {
      const tag = read.string(overrides, path)
      const plainTag = tag.replace('-fips', '')
      // A tag that then equals the default is unset.
      return plainTag === tag
        ? []
        : [[path, plainTag === getAtPath(defaults, toK8sPath('image.tag')) ? undefined : plainTag]]
    })
  return [...repositories.map((path): Setting => [toK8sPath(path), undefined]), ...tags]
}
