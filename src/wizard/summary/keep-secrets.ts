import { redact } from '../../core/cluster/secrets/index.ts'
import {
  applyPatch,
  applyEditToValues,
  isSameJson,
  getAtPath,
  type JsonObject,
  type Path,
  toSetOrUnsetEdit,
  type Config,
} from '../../core/index.ts'

// A share link has placeholders instead of secrets. When the user opens a link that comes back to them, this
// puts their own secrets in again. It does so only where the surrounding settings are unchanged, so that a
// link cannot redirect a password to another server.
//
// `redact` replaces everything that looks like a secret with a placeholder, except for the values that the
// user has marked "Not a secret" (`notSecretMarks`).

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
  notSecretMarks: Config['notSecret'],
): JsonObject {
  // The received values have placeholders, so they are compared with local values that have them too.
  const { values: redactedLocalValues, redactedSecrets: localSecrets } = redact(localValues, notSecretMarks)
  let values = receivedValues
  for (const { path } of localSecrets) {
    const surroundingPath = findSurroundingPath(localValues, path)
    const receivedSettings = getAtPath(receivedValues, surroundingPath)
    const localSettings = getAtPath(redactedLocalValues, surroundingPath)
    if (isSameJson(receivedSettings, localSettings)) {
      const setSecretEdit = toSetOrUnsetEdit({ path, after: getAtPath(localValues, path) })
      values = applyEditToValues(values, setSecretEdit)
    }
  }
  return values
}

/**
 * Returns the received values with the local secrets, unless the next share link would reveal one of them.
 * That happens if the received link has removed a setting by which `redact` recognises the secret.
 */
function copyLocalSecretsIfRedactable(
  receivedValues: JsonObject,
  localValues: JsonObject,
  notSecretMarks: Config['notSecret'],
): JsonObject {
  const restoredValues = copyLocalSecrets(receivedValues, localValues, notSecretMarks)
  // No "Not a secret" marks are passed here, so both sides hide everything that looks like a secret.
  const areSecretsHiddenAgain = isSameJson(redact(restoredValues).values, redact(receivedValues).values)
  return areSecretsHiddenAgain ? restoredValues : receivedValues
}

/**
 * Replaces the placeholders in a received config by the secrets of the local config, wherever that is safe.
 */
export function fillSecretPlaceholdersInConfig(receivedConfig: Config, localConfig: Config): Config {
  const notSecretMarks = localConfig.notSecret
  const overrides = copyLocalSecretsIfRedactable(
    receivedConfig.overrides,
    localConfig.overrides,
    notSecretMarks,
  )
  const runningRelease = receivedConfig.cluster.previous
  if (!runningRelease) return applyPatch(receivedConfig, { overrides })

  // The values of the release that is running now may have secrets, too.
  const localRunningValues = localConfig.cluster.previous?.values ?? {}
  const values = copyLocalSecretsIfRedactable(runningRelease.values, localRunningValues, notSecretMarks)
  return applyPatch(receivedConfig, { overrides, cluster: { previous: { ...runningRelease, values } } })
}
