import type { JsonObject, Path } from '../../text/json.ts'
import { get, pathOf, read } from '../../text/values/tree.ts'

/** The first minor version with FIPS tags of Kubernetes, and with FIPS builds for private nodes and Standalone. */
export const fipsTagsSince = 31

const k8s = (path: string): Path => pathOf(`controlPlane.distro.k8s.${path}`)

const components = ['apiServer', 'controllerManager', 'scheduler']

const kubernetesRepository = 'loft-sh/kubernetes-fips'

type Setting = readonly [path: Path, value: string | undefined]

/** The tag of the FIPS build of the same Kubernetes version. */
export const fipsTag = (tag: string): string => tag.replace(/^(v\d+\.\d+\.\d+)(-full)?$/, '$1-fips$2')

/**
 * The settings that the values lack for FIPS images of Kubernetes. Source: loft-sh/vcluster-docs security/fips.mdx of 0.25 to 0.37, and
 * _partials/deploy/fips-config.mdx.
 * @checked 2026-12-27
 */
export function missingFipsImages(
  overrides: JsonObject,
  defaults: JsonObject,
  minor: number,
): readonly Setting[] {
  const text = (path: string): string => read.text(overrides, k8s(path)) || read.text(defaults, k8s(path))
  const images = (minor < 25 ? components.map((name) => `${name}.image`) : ['image']).filter(
    (image) => !text(`${image}.repository`).includes('fips'),
  )
  if (minor < fipsTagsSince)
    return images.flatMap((image): readonly Setting[] => [
      ...(text(`${image}.registry`) === 'registry.k8s.io'
        ? [[k8s(`${image}.registry`), 'ghcr.io'] as const]
        : []),
      [k8s(`${image}.repository`), kubernetesRepository],
    ])
  const key = text('version') === '' ? 'image.tag' : 'version'
  return images.length > 0 && fipsTag(text(key)) !== text(key) ? [[k8s(key), fipsTag(text(key))]] : []
}

/** The settings that switch from FIPS images of Kubernetes back to the usual ones, for any chart version. `undefined` means unset. */
export const usualImages = (overrides: JsonObject, defaults: JsonObject): readonly Setting[] => {
  const images = ['image', ...components.map((name) => `${name}.image`)]
  const repositories = images
    .filter((image) => get(overrides, k8s(`${image}.repository`)) === kubernetesRepository)
    .flatMap((image) => [
      `${image}.repository`,
      ...(get(overrides, k8s(`${image}.registry`)) === 'ghcr.io' ? [`${image}.registry`] : []),
    ])
  const tags = ['version', ...images.map((image) => `${image}.tag`)]
    .map(k8s)
    .flatMap((path): readonly Setting[] => {
      const tag = read.text(overrides, path)
      const plain = tag.replace('-fips', '')
      return plain === tag ? [] : [[path, plain === get(defaults, k8s('image.tag')) ? undefined : plain]]
    })
  return [...repositories.map((path): Setting => [k8s(path), undefined]), ...tags]
}
