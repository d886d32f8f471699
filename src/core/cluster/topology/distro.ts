import type { JsonObject } from '../../text/json.ts'
import { splitDottedPath, read } from '../../text/values/tree.ts'

/** The Kubernetes distribution that runs inside the virtual cluster. */
export type Distro = 'k8s' | 'k3s' | 'k0s'

const distros: readonly Distro[] = ['k8s', 'k3s', 'k0s']

/** Distributions that are enabled explicitly. If there are none, k8s runs. */
export const listEnabledDistros = (values: JsonObject): readonly Distro[] =>
  distros.filter((distro) => read.isTrue(values, splitDottedPath(`controlPlane.distro.${distro}.enabled`)))

/**
 * Returns the distribution that runs with a chart version (`minor` is 36 for 0.36). Since 0.33, that is
 * always k8s.
 */
export const resolveDistro = (values: JsonObject, minor: number): Distro =>
  minor >= 33 ? 'k8s' : (listEnabledDistros(values)[0] ?? 'k8s')
