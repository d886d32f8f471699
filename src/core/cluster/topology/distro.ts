import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

/** The Kubernetes distribution that runs inside the virtual cluster. */
export type Distro = 'k8s' | 'k3s' | 'k0s'

const distros: readonly Distro[] = ['k8s', 'k3s', 'k0s']

const firstChartMinorWithOnlyK8s = 33

/** Lists the distributions that the values enable explicitly. */
export function listEnabledDistros(values: JsonObject): readonly Distro[] {
  return distros.filter((distro) =>
    read.isTrue(values, splitDottedPath(`controlPlane.distro.${distro}.enabled`)),
  )
}

/** Returns the distribution that runs. That is k8s if none is enabled, and always since chart 0.33. */
export function resolveDistro(values: JsonObject, chartMinor: number): Distro {
  if (chartMinor >= firstChartMinorWithOnlyK8s) return 'k8s'
  return listEnabledDistros(values)[0] ?? 'k8s'
}
