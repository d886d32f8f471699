import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { paths } from './paths.ts'

// Reads the environment variables that the values give to the control plane, especially those for an HTTP
// proxy.

/** An environment variable of the control plane's container. */
export interface EnvVariable {
  /** The path of its list item in the values. */
  readonly path: Path
  readonly name: string
  /** Null if it comes from `valueFrom`. */
  readonly value: string | null
}

export const controlPlaneEnvPath: Path = [...paths.controlPlaneStatefulSet, 'env']

/** The variables that the values set, in the order of the container: those of the distribution come last. */
export function listControlPlaneVariables(values: JsonObject): readonly EnvVariable[] {
  const distroSection = ['controlPlane', 'distro']
  const distro =
    ['k3s', 'k0s'].find((name) => read.isTrue(values, [...distroSection, name, 'enabled'])) ?? 'k8s'
  return [controlPlaneEnvPath, [...distroSection, distro, 'env']].flatMap((list) =>
    read.list(values, list).map((item, index) => ({
      path: [...list, String(index)],
      name: read.string(item, ['name']),
      value: isObject(item) && isObject(item['valueFrom']) ? null : read.scalarAsString(item, ['value']),
    })),
  )
}

/**
 * Finds the variable that Go reads: the name in uppercase, or in lowercase if that one is empty. Of
 * duplicates, Kubernetes keeps the last.
 */
export const findProxyVariable = (
  variables: readonly EnvVariable[],
  name: 'HTTP_PROXY' | 'HTTPS_PROXY' | 'NO_PROXY',
): EnvVariable | undefined =>
  [name, name.toLowerCase()]
    .map((spelling) => variables.findLast((variable) => variable.name === spelling))
    .find((variable) => variable !== undefined && variable.value !== '')

/** The entries of a value of NO_PROXY. */
export const splitNoProxyEntries = (text: string): readonly string[] =>
  text
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '')

/** The kubelet replaces this with the address at which pods reach the API server of the host cluster. */
export const hostApiEntry = '$(KUBERNETES_SERVICE_HOST)'
