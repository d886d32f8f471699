import { redact } from '../../core/cluster/secrets/index.ts'
import { isGitOps } from '../../core/exchange/installers/index.ts'
import {
  apply,
  controlPlaneEnvPath,
  listControlPlaneVariables,
  isSameJson,
  getActiveFleet,
  getAtPath,
  resolveInstaller,
  type JsonObject,
  asList,
  passwordSecrets,
  type Path,
  setAtPath,
  findEnvVariableName,
} from '../../core/index.ts'
import { toTextOrFallback } from '../form/words.ts'
import { buildSecretVariable } from '../form/variable-rows.ts'
import { withLoginSecret } from '../steps/start/proxy.ts'
import type { Config } from '../../core/config.ts'

/** An environment variable whose value contains a password. */
interface PasswordVariable {
  readonly name: string
  readonly value: string
  /** The path of its `value`, which ends like `…, 'env', '0', 'value'`. */
  readonly path: Path
}

/**
 * Replaces the passwords in environment variables and in the proxy URL with references to Secrets, so that
 * all files can be committed. Returns null if the tool is not a GitOps tool, if there is no such password, or
 * if the Secret cannot be created first, as for pull requests.
 */
export function withSecretReferences(config: Config): JsonObject | null {
  if (!isGitOps(resolveInstaller(config)) || getActiveFleet(config.cluster)?.kind === 'pull-requests')
    return null
  // Redacting the values lists the paths of their secrets as `omitted`.
  const variables = redact(config.overrides, config.notSecret).redactedSecrets.flatMap(({ path }) => {
    const name = findEnvVariableName(config.overrides, path)
    const value = toTextOrFallback(getAtPath(config.overrides, path), '')
    // Kubernetes does not expand `$(NAME)` in the value from a Secret.
    const isLiteralValue = path.at(-1) === 'value' && !value.includes('$(')
    return name !== null && isLiteralValue && path[0] === 'controlPlane' ? [{ name, value, path }] : []
  })
  if (variables.length === 0) return null
  const proxies = findProxiesWithSharedLogin(config.overrides, variables)
  const overrides = variables
    .filter((variable) => !proxies.includes(variable))
    .reduce(withReference, config.overrides)
  return proxies.length > 0
    ? withLoginSecret(apply(config, { overrides }), passwordSecrets.proxy).overrides
    : overrides
}

const isProxyVariable = (name: string): boolean => /^https?_proxy$/i.test(name)

/**
 * Returns the proxy URLs of the control plane, which stay in the values without their login. Returns none
 * unless all proxies have the same login, because `withLoginSecret` gives it to all of them.
 */
function findProxiesWithSharedLogin(
  values: JsonObject,
  variables: readonly PasswordVariable[],
): readonly PasswordVariable[] {
  const proxies = variables.filter(
    ({ name, path }) => isProxyVariable(name) && isSameJson(path.slice(0, -2), controlPlaneEnvPath),
  )
  const urls = listControlPlaneVariables(values).flatMap(({ name, value }) =>
    isProxyVariable(name) && value ? [value] : [],
  )
  // The login is the `user:password` of `http://user:password@proxy`.
  const logins = new Set(urls.map((url) => /^(?:\w+:\/\/)?(.*)@/.exec(url)?.[1]))
  return logins.size === 1 ? proxies : []
}

/**
 * Makes a variable read its value from a Secret, under the variable's name. For an extra container, whose
 * value may differ, the key starts with the container's name: `exporter.DB_PASSWORD`.
 */
function withReference(values: JsonObject, { name, path }: PasswordVariable): JsonObject {
  const listPath = path.slice(0, -2)
  const variableIndex = Number(path.at(-2))
  const containerPath = listPath.slice(0, -1)
  const containerName = toTextOrFallback(getAtPath(values, [...containerPath, 'name']), '')
  const secretName = passwordSecrets[path.includes('etcd') ? 'etcd' : 'controlPlane']
  const reference = buildSecretVariable(name, secretName, containerName ? `${containerName}.${name}` : name)
  return setAtPath(values, listPath, asList(getAtPath(values, listPath)).with(variableIndex, reference))
}
