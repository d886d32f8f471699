import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { Catalog } from './catalog.ts'

/**
 * Finds the image tag that a chart uses for the minor version of a Kubernetes version. For `v1.31.9`, the
 * result may be `v1.31.1`. Returns null if the chart has no image for that minor version.
 */
export function findChartKubernetesImageTag(catalog: Catalog, kubeVersion: string): string | null {
  const imagesByComponent = catalog.kubernetesVersionSupport
  // Older charts have an image for each component, instead of one for all of Kubernetes.
  const imagesByKubeMinor = imagesByComponent['k8s'] ?? imagesByComponent['k8sApiServer'] ?? {}
  const image = imagesByKubeMinor[`1.${parseMinorNumber(kubeVersion)}`]
  if (image === undefined) return null
  const tagStart = image.lastIndexOf(':') + 1
  return image.slice(tagStart)
}
