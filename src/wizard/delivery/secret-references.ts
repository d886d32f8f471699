import { redact } from '../../core/cluster/secrets/index.ts'
import { isGitOps } from '../../core/exchange/installers/index.ts'
import {
  apply,
  type Config,
  fleetOf,
  get,
  installerOf,
  type JsonObject,
  listOf,
  passwordSecrets,
  set,
  variableAt,
} from '../../core/index.ts'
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
    // Kubernetes does not expand `$(NAME)` in the value from a Secret.
    const isPlain = path.at(-1) === 'value' && !JSON.stringify(get(config.overrides, path)).includes('$(')
    return name !== null && isPlain && path[0] === 'controlPlane' ? [{ name, path }] : []
  })
  if (variables.length === 0) return null
  const others = variables.filter(({ name, path }) => !/^https?_proxy$/i.test(name) || path.includes('etcd'))
  const overrides = others.reduce((values, { name, path }) => {
    const reference = secretVariable(
      name,
      passwordSecrets[path.includes('etcd') ? 'etcd' : 'controlPlane'],
      name,
    )
    const list = path.slice(0, -2)
    return set(values, list, listOf(get(values, list)).with(Number(path.at(-2)), reference))
  }, config.overrides)
  return others.length === variables.length
    ? overrides
    : withLoginSecret(apply(config, { overrides }), passwordSecrets.proxy).overrides
}
