import type { Catalog } from '../../../chart/catalog/catalog.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample } from '../../engine/rule.ts'

// The rules about the Kubernetes version of the virtual cluster share these paths and helpers.

export const k8sVersionPath = [...valuePaths.k8sDistro, 'version']
export const k8sImageTagPath = [...valuePaths.k8sDistro, 'image', 'tag']

/** The chart template that the rules cite as their source. */
export const initContainersSource = 'loft-sh/vcluster chart/templates/_init-containers.tpl@v0.24.2, v0.36.1'

/** A Kubernetes version for which the chart has an image. */
interface KubernetesImage {
  /** For example `1.35`. */
  readonly kubeVersion: string
  /** For example `v1.35.0`. */
  readonly tag: string
}

/** Lists the Kubernetes versions for which the chart has images, newest first. */
export function listKubernetesImages(catalog: Catalog): readonly KubernetesImage[] {
  const imagesByProgram = catalog.kubernetesVersionSupport
  // Charts up to 0.24 have an image for each component, so the image of the API server stands for all.
  const imagesByVersion = imagesByProgram['k8s'] ?? imagesByProgram['k8sApiServer'] ?? {}
  return Object.entries(imagesByVersion)
    .map(([kubeVersion, image]) => ({ kubeVersion, tag: image.slice(image.lastIndexOf(':') + 1) }))
    .toSorted((a, b) => parseKubeMinor(b.kubeVersion) - parseKubeMinor(a.kubeVersion))
}

/** Returns the tag of the chart's image for a Kubernetes minor version, such as `v1.35.0` for 35. */
export function findKubernetesImageTag(catalog: Catalog, kubeMinor: number | null): string | undefined {
  const images = listKubernetesImages(catalog)
  return images.find((image) => parseKubeMinor(image.kubeVersion) === kubeMinor)?.tag
}

/** Returns 35 for `1.35`. */
function parseKubeMinor(kubeVersion: string): number {
  return Number(kubeVersion.slice('1.'.length))
}

/** Builds a rule example with these settings under `controlPlane.distro.k8s`. */
export const k8sDistroExample = (
  settings: JsonObject,
  exampleFields: Omit<RuleExample, 'overrides'> = {},
): RuleExample => ({
  ...ruleExample.k8s(settings),
  ...exampleFields,
})
