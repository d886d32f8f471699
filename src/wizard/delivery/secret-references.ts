import { redact } from '../../core/cluster/secrets/index.ts'
import { isGitOps } from '../../core/exchange/installers/index.ts'
import {
  applyPatch,
  controlPlaneEnvPath,
  listControlPlaneEnvVariables,
  isSameJson,
  getFleetIfSupported,
  getAtPath,
  resolveInstaller,
  type JsonObject,
  asList,
  passwordSecretNames,
  type Path,
  setAtPath,
  findEnvVariableName,
  type Config,
} from '../../core/index.ts'
import { toNonEmptyTextOr } from '../form/format-values.ts'
import { buildSecretVariable } from '../form/variable-rows.ts'
import { withLoginSecret } from '../steps/start/proxy-variables.ts'

// Moves passwords out of the values: an environment variable with a password reads it from a Kubernetes
// Secret instead, so that all files can be committed to Git.

/** An environment variable whose value contains a password. */
interface PasswordVariable {
  readonly name: string
  /** The path of the list of variables that it is in, such as `controlPlane.statefulSet.env`. */
  readonly listPath: Path
  readonly listIndex: number
  readonly isForEtcd: boolean
}

/** Matches `HTTP_PROXY` and `HTTPS_PROXY`, also in lower case. */
const proxyNamePattern = /^https?_proxy$/i

/** Matches the login `user:password` in `http://user:password@proxy`. */
const proxyLoginPattern = /^(?:\w+:\/\/)?(?<login>.*)@/

/**
 * Returns the overrides in which the passwords in environment variables and proxy URLs are replaced by
 * references to Secrets. Returns null if the installer is not a GitOps tool, if there is no such password, or
 * if the virtual clusters are created for pull requests.
 */
export function buildOverridesWithSecretReferences(config: Config): JsonObject | null {
  if (!isGitOps(resolveInstaller(config))) return null
  // A virtual cluster for each pull request is created automatically, before the user could create its
  // Secret.
  const isCreatedForPullRequests = getFleetIfSupported(config.cluster)?.kind === 'pull-requests'
  if (isCreatedForPullRequests) return null
  const variables = findPasswordVariables(config)
  if (variables.length === 0) return null

  // If the proxy URLs have different logins, each URL moves to a Secret as a whole, like any other value.
  const canShareProxyLogin = hasSingleProxyLogin(config.overrides) && variables.some(isControlPlaneProxy)
  if (!canShareProxyLogin) return variables.reduce(replaceWithReference, config.overrides)

  // Otherwise, the proxy URLs stay in the values, and only their common login moves to a Secret.
  const nonProxyVariables = variables.filter((variable) => !isControlPlaneProxy(variable))
  const overrides = nonProxyVariables.reduce(replaceWithReference, config.overrides)
  return moveProxyLoginToSecret(applyPatch(config, { overrides })).overrides
}

/**
 * Makes each proxy URL of the control plane take its login from a Secret. A URL then looks like
 * `http://$(PROXY_USERNAME):$(PROXY_PASSWORD)@proxy:3128`.
 */
function moveProxyLoginToSecret(config: Config): Config {
  return withLoginSecret(config, passwordSecretNames.proxy)
}

/**
 * Finds the variables with a password below `controlPlane`, including those of etcd, whose value could come
 * from a Secret.
 */
function findPasswordVariables({
  overrides,
  notSecret: valuesMarkedNotSecret,
}: Config): readonly PasswordVariable[] {
  const variables: PasswordVariable[] = []
  for (const { path } of redact(overrides, valuesMarkedNotSecret).redactedSecrets) {
    const name = findEnvVariableName(overrides, path)
    if (name === null || path[0] !== 'controlPlane') continue
    // The path ends like `env.0.value`.
    const listPath = path.slice(0, -2)
    const [listIndex, property] = path.slice(-2)
    // Kubernetes does not expand `$(NAME)` in a value from a Secret.
    const usesOtherVariable = toNonEmptyTextOr(getAtPath(overrides, path), '').includes('$(')
    if (property !== 'value' || usesOtherVariable) continue
    variables.push({ name, listPath, listIndex: Number(listIndex), isForEtcd: path.includes('etcd') })
  }
  return variables
}

function isControlPlaneProxy({ name, listPath }: PasswordVariable): boolean {
  return proxyNamePattern.test(name) && isSameJson(listPath, controlPlaneEnvPath)
}

/** Checks whether the control plane has proxy URLs, and all of them have the same login. */
function hasSingleProxyLogin(values: JsonObject): boolean {
  const logins = new Set<string | undefined>()
  for (const { name, value } of listControlPlaneEnvVariables(values)) {
    if (proxyNamePattern.test(name) && value) logins.add(proxyLoginPattern.exec(value)?.groups?.['login'])
  }
  return logins.size === 1
}

/**
 * Makes a variable read its value from a Secret. The key in the Secret is the variable's name, such as
 * `DB_PASSWORD`. An extra container may have another value under the same name, so its key is, for example,
 * `exporter.DB_PASSWORD`.
 */
function replaceWithReference(
  values: JsonObject,
  { name, listPath, listIndex, isForEtcd }: PasswordVariable,
): JsonObject {
  // Only an extra container has a `name` next to its list `env`. The main container has none.
  const containerPath = listPath.slice(0, -1)
  const containerName = toNonEmptyTextOr(getAtPath(values, [...containerPath, 'name']), '')
  const isInExtraContainer = containerName !== ''
  const secretName = isForEtcd ? passwordSecretNames.etcd : passwordSecretNames.controlPlane
  const secretKey = isInExtraContainer ? `${containerName}.${name}` : name
  const oldList = asList(getAtPath(values, listPath))
  return setAtPath(
    values,
    listPath,
    oldList.with(listIndex, buildSecretVariable(name, secretName, secretKey)),
  )
}
