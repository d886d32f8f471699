import type { Catalog } from '../../../chart/catalog/catalog.ts'
import { paths } from '../../../cluster/topology/paths.ts'
import type { JsonObject } from '../../../text/json.ts'
import { ruleExample } from '../../engine/example.ts'
import type { RuleExample } from '../../engine/rule.ts'

// The rules about the Kubernetes version of the virtual cluster share these paths and helpers.

export const k8sVersionPath = [...paths.k8sDistro, 'version']
export const k8sImageTagPath = [...paths.k8sDistro, 'image', 'tag']

/** The chart template that the rules cite as their source. */
export const initContainersTemplate = 'loft-sh/vcluster chart/templates/_init-containers.tpl@v0.24.2, v0.36.1'

/** Returns 35 for `1.35`. */
const toNumber = (minor: string): number => Number(minor.slice('1.'.length))

/**
 * Lists the Kubernetes versions for which the chart has images, newest first, such as
 * `{ minor: '1.35', tag: 'v1.35.0' }`.
 */
export function listKubernetesImageTags(
  catalog: Catalog,
): readonly { readonly minor: string; readonly tag: string }[] {
  const support = catalog.kubernetesVersionSupport
  const images = support['k8s'] ?? support['k8sApiServer'] ?? {}
  return Object.entries(images)
    .map(([minor, image]) => ({ minor, tag: image.slice(image.lastIndexOf(':') + 1) }))
    .toSorted((a, b) => toNumber(b.minor) - toNumber(a.minor))
}

/** Builds a rule example with these settings under `controlPlane.distro.k8s`. */
export const k8sDistroExample = (
  settings: JsonObject,
  exampleFields: Omit<RuleExample, 'overrides'> = {},
): RuleExample => ({
  ...ruleExample.k8s(settings),
  ...exampleFields,
})
