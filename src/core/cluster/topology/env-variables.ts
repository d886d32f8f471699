import { isObject, type JsonObject, type Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { valuePaths } from './paths.ts'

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

export const controlPlaneEnvPath: Path = [...valuePaths.controlPlaneStatefulSet, 'env']

/**
 * An entry for NO_PROXY. The kubelet replaces it with the address at which pods reach the API server of the
 * host cluster.
 */
export const hostApiAddressVariable = '$(KUBERNETES_SERVICE_HOST)'

/**
 * Lists the variables that the values set, in the order in which the container gets them: first the general
 * variables, then those of the Kubernetes distribution.
 */
export function listControlPlaneEnvVariables(values: JsonObject): readonly EnvVariable[] {
  const distrosPath = ['controlPlane', 'distro']
  const distro =
    ['k3s', 'k0s'].find((name) => read.isTrue(values, [...distrosPath, name, 'enabled'])) ?? 'k8s'
  const distroEnvPath = [...distrosPath, distro, 'env']
  return [...readEnvList(values, controlPlaneEnvPath), ...readEnvList(values, distroEnvPath)]
}

export function readEnvList(values: JsonObject, listPath: Path): readonly EnvVariable[] {
  return read.list(values, listPath).map((item, index) => {
    const hasValueFrom = isObject(item) && isObject(item['valueFrom'])
    return {
      path: [...listPath, String(index)],
      name: read.string(item, ['name']),
      value: hasValueFrom ? null : read.scalarAsString(item, ['value']),
    }
  })
}

/**
 * Finds the proxy variable that a Go program such as vCluster uses. Go tries `HTTP_PROXY`, for example, and
 * then `http_proxy` if the first is missing or empty.
 */
export function findProxyVariable(
  variables: readonly EnvVariable[],
  name: 'HTTP_PROXY' | 'HTTPS_PROXY' | 'NO_PROXY',
): EnvVariable | undefined {
  for (const spelling of [name, name.toLowerCase()]) {
    // Of duplicates, Kubernetes keeps the last.
    const variable = variables.findLast((candidate) => candidate.name === spelling)
    if (variable && variable.value !== '') return variable
  }
  return undefined
}

/** Splits a text such as the value of NO_PROXY into its trimmed, non-empty entries. */
export function splitCommaSeparatedList(text: string): readonly string[] {
  return text
    .split(',')
    .map((entry) => entry.trim())
    .filter((entry) => entry !== '')
}
