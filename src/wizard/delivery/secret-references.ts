import { redact } from '../../core/cluster/secrets/index.ts'
import { isGitOps } from '../../core/exchange/installers/index.ts'
import {
  apply,
  type Config,
  controlPlaneEnv,
  envVariables,
  equals,
  fleetOf,
  get,
  installerOf,
  type JsonObject,
  listOf,
  passwordSecrets,
  type Path,
  set,
  variableAt,
} from '../../core/index.ts'
import { textWords } from '../form/words.ts'
import { secretVariable } from '../form/variable-rows.ts'
import { withLoginSecret } from '../steps/start/proxy.ts'

/**
 * Replaces the passwords in environment variables and in the proxy URL with references to Secrets, so that all files can be committed. Null
 * if the tool is not a GitOps tool, if there is no such password, or if the Secret cannot be created first, as for pull requests.
 */
export function withSecretReferences(config: Config): JsonObject | null {
  if (!isGitOps(installerOf(config)) || fleetOf(config.cluster)?.kind === 'pull-requests') return null
  const variables = redact(config.overrides, config.notSecret).omitted.flatMap(({ path }) => {
    const name = variableAt(config.overrides, path)
    const value = textWords(get(config.overrides, path), '')
    // Kubernetes does not expand `$(NAME)` in the value from a Secret.
    const isPlain = path.at(-1) === 'value' && !value.includes('$(')
    return name !== null && isPlain && path[0] === 'controlPlane' ? [{ name, value, path }] : []
  })
  if (variables.length === 0) return null
  const proxies = proxiesWithOneLogin(config.overrides, variables)
  const overrides = variables
    .filter((variable) => !proxies.includes(variable))
    .reduce(withReference, config.overrides)
  return proxies.length > 0
    ? withLoginSecret(apply(config, { overrides }), passwordSecrets.proxy).overrides
    : overrides
}

interface Variable {
  readonly name: string
  readonly value: string
  /** The path of its `value`. */
  readonly path: Path
}

const isProxy = (name: string): boolean => /^https?_proxy$/i.test(name)

/**
 * The proxy URLs of the control plane, which stay in the values without their login. Empty unless all proxies have the same login, because
 * `withLoginSecret` gives it to all of them.
 */
function proxiesWithOneLogin(values: JsonObject, variables: readonly Variable[]): readonly Variable[] {
  const proxies = variables.filter(
    ({ name, path }) => isProxy(name) && equals(path.slice(0, -2), controlPlaneEnv),
  )
  const urls = envVariables(values).flatMap(({ name, value }) => (isProxy(name) && value ? [value] : []))
  const logins = new Set(urls.map((url) => /^(?:\w+:\/\/)?(.*)@/.exec(url)?.[1]))
  return logins.size === 1 ? proxies : []
}

/** The key is the name of the variable. An extra container puts its own name first, as in `exporter.DB_PASSWORD`, since its value may differ. */
function withReference(values: JsonObject, { name, path }: Variable): JsonObject {
  const list = path.slice(0, -2)
  const container = textWords(get(values, [...path.slice(0, -3), 'name']), '')
  const secret = passwordSecrets[path.includes('etcd') ? 'etcd' : 'controlPlane']
  const reference = secretVariable(name, secret, container ? `${container}.${name}` : name)
  return set(values, list, listOf(get(values, list)).with(Number(path.at(-2)), reference))
}
