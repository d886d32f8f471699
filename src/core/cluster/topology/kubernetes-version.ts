import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { StatedClusterFacts } from '../../config.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import type { Path } from '../../text/json.ts'
import { getAtPath, read } from '../../text/values/tree.ts'
import { valuePaths } from './paths.ts'
import type { ValuesContext } from './topology.ts'

// Works out which Kubernetes version runs inside the virtual cluster. The setting that decides it depends on
// the chart version. `chartMinor` is 25 for chart 0.25.

/** The Kubernetes version of the virtual cluster. */
interface KubernetesVersion {
  /** `v1.34.0`; empty if it follows the host cluster (0.21 to 0.24). */
  readonly tag: string
  /** 34 for `v1.34.0`; null if it follows a host cluster of unknown version. */
  readonly kubeMinor: number | null
  /** The setting that determines it. */
  readonly path: Path
}

const versionKeyPath = [...valuePaths.k8sDistro, 'version']
const imageTagPath = [...valuePaths.k8sDistro, 'image', 'tag']
const apiServerTagPath = [...valuePaths.k8sDistro, 'apiServer', 'image', 'tag']

const firstMinorWithImageTag = 25
const lastMinorIgnoringHostVersion = 20

/** The setting to use in fixes: the image tag since 0.25, `version` before. */
export const getKubernetesVersionPath = (chartMinor: number): Path =>
  chartMinor >= firstMinorWithImageTag ? imageTagPath : versionKeyPath

const toKubernetesVersion = (tag: string, path: Path): KubernetesVersion => ({
  tag,
  kubeMinor: parseMinorNumber(tag),
  path,
})

/** Determines the Kubernetes version as the chart does. Source: `_init-containers.tpl` of each version. */
export function resolveTenantKubernetesVersion(
  context: Pick<ValuesContext, 'values' | 'chartMinor'> & {
    readonly catalog: Catalog
    readonly cluster: StatedClusterFacts
  },
): KubernetesVersion {
  const { values, chartMinor, catalog, cluster } = context
  const configuredVersion = read.string(values, versionKeyPath)
  const hasConfiguredVersion = configuredVersion !== ''
  if (chartMinor >= firstMinorWithImageTag) {
    if (hasConfiguredVersion) return toKubernetesVersion(configuredVersion, versionKeyPath)
    return toKubernetesVersion(read.string(values, imageTagPath), imageTagPath)
  }
  // Before 0.25, a changed tag of the API server wins over `version`. Without either, 0.20 uses its default
  // tag, and later charts follow the host cluster.
  const apiServerTag = read.string(values, apiServerTagPath)
  const isTagChanged = apiServerTag !== getAtPath(catalog.defaults, apiServerTagPath)
  if (isTagChanged) return toKubernetesVersion(apiServerTag, apiServerTagPath)
  if (hasConfiguredVersion) return toKubernetesVersion(configuredVersion, versionKeyPath)
  if (chartMinor === lastMinorIgnoringHostVersion) return toKubernetesVersion(apiServerTag, apiServerTagPath)
  return { tag: '', kubeMinor: parseMinorNumber(cluster.kubeVersion), path: versionKeyPath }
}
