import { redact } from '../../core/cluster/secrets/index.ts'
import {
  apply,
  applyEditToValues,
  isSameJson,
  getAtPath,
  type JsonObject,
  type Path,
  toSetOrUnsetEdit,
} from '../../core/index.ts'
import type { Config } from '../../core/config.ts'

// A share link has placeholders instead of secrets. When the user opens a link that comes back to them, this
// puts their own secrets in again. It does so only where the surrounding settings are unchanged, so that a
// link cannot redirect a password to another server.

/** Matches keys such as `auth`, which only group credentials. The server's address is further up. */
const credentialsKeyPattern = /auth|credential|login|secret/i

/**
 * Returns the path of the surrounding settings of a secret, which say where it is sent.
 * - In a list, they are the whole list: for `env[1].value`, this returns `env`, which may also set `DB_HOST`.
 * - Otherwise, they are its section: for `db.password` and `db.auth.password`, this returns `db`, which has
 *   `db.url`.
 */
function findSurroundingPath(values: JsonObject, secretPath: Path): Path {
  // The outermost parent comes first.
  const parentPaths = secretPath.map((_, depth) => secretPath.slice(0, depth))
  const listPath = parentPaths.find((path) => Array.isArray(getAtPath(values, path)))
  if (listPath) return listPath
  return parentPaths.findLast((path) => !credentialsKeyPattern.test(path.at(-1) ?? '')) ?? []
}

/**
 * Copies each local secret into the received values, if the link has not changed its surrounding settings.
 */
function copyLocalSecrets(
  receivedValues: JsonObject,
  localValues: JsonObject,
  harmlessMarks: Config['notSecret'],
): JsonObject {
  // The received values have placeholders, so they are compared with local values that have them too.
  const { values: redactedLocalValues, redactedSecrets: localSecrets } = redact(localValues, harmlessMarks)
  let values = receivedValues
  for (const { path } of localSecrets) {
    const surroundingPath = findSurroundingPath(localValues, path)
    if (
      isSameJson(getAtPath(receivedValues, surroundingPath), getAtPath(redactedLocalValues, surroundingPath))
    )
      values = applyEditToValues(values, toSetOrUnsetEdit({ path, after: getAtPath(localValues, path) }))
  }
  return values
}

/**
 * Returns the received values with the local secrets, unless the next share link would reveal one of them.
 * That happens if the received link has removed a setting by which `redact` recognises the secret.
 */
function restoreSecrets(
  receivedValues: JsonObject,
  localValues: JsonObject,
  harmlessMarks: Config['notSecret'],
): JsonObject {
  const restoredValues = copyLocalSecrets(receivedValues, localValues, harmlessMarks)
  const areSecretsHiddenAgain = isSameJson(redact(restoredValues).values, redact(receivedValues).values)
  return areSecretsHiddenAgain ? restoredValues : receivedValues
}

/** Replaces the placeholders in a received config by the user's own secrets, wherever that is safe. */
export function withOwnSecrets(receivedConfig: Config, localConfig: Config): Config {
  const harmlessMarks = localConfig.notSecret
  const overrides = restoreSecrets(receivedConfig.overrides, localConfig.overrides, harmlessMarks)
  const runningRelease = receivedConfig.cluster.previous
  if (!runningRelease) return apply(receivedConfig, { overrides })

  // The values of the release that is running now may have secrets, too.
  const localRunningValues = localConfig.cluster.previous?.values ?? {}
  const values = restoreSecrets(runningRelease.values, localRunningValues, harmlessMarks)
  return apply(receivedConfig, { overrides, cluster: { previous: { ...runningRelease, values } } })
}
