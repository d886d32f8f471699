import { t } from '../../i18n/index.ts'
import { listOmittedSettings, omittedSettingTodoText } from '../cluster/secrets/left-out.ts'
import { findMissingUserInputs, optionalUserInputs } from '../cluster/topology/missing-values.ts'
import { type JsonObject, type Path, isEmptyValue } from '../text/json.ts'
import { findTodoComments } from '../text/values/comments/todo-comments.ts'
import { parseValuesDocumentCached } from '../text/values/read-document.ts'
import { formatPath, getAtPath } from '../text/values/tree.ts'
import { findOmittedSecrets, findPlaceholderPaths, secretPlaceholder } from '../text/values/placeholders.ts'
import { findEnvVariableName } from '../text/values/env-variable-name.ts'

// Finds the values that the user still has to fill in before a configuration can be installed. If the page
// stores a configuration in its URL ("the address" in texts for users), it leaves out values that may be
// secret, and these must be filled in too.

/** A value that only the user knows and has not entered yet, such as the address of the API. */
export interface ValueToFill {
  readonly path: Path
  /** The name of its form field. */
  readonly title: string
  /** What to enter. */
  readonly help: string
}

/**
 * A values file that is restored from the page's URL gets a comment for each value that the URL left out. All
 * these comments contain this phrase. They are defined in `left-out.ts`.
 */
const leftOutCommentPhrase = 'the address lacks'

/** Matches `HTTP_PROXY` and `HTTPS_PROXY`, in upper or lower case. */
const proxyVariablePattern = /^https?_proxy$/i

/**
 * Lists all values to fill in: those that other settings require, secrets that were replaced by a
 * placeholder, and those that a comment in the values file asks for.
 */
export function findValuesToFill(effectiveValues: JsonObject, fileText: string): readonly ValueToFill[] {
  return [
    ...findRequiredValuesToFill(effectiveValues),
    ...findSecretsToFill(effectiveValues),
    ...findValuesToFillFromComments(effectiveValues, fileText),
  ]
}

function findRequiredValuesToFill(effectiveValues: JsonObject): readonly ValueToFill[] {
  return findMissingUserInputs(effectiveValues).map(({ path, title, help }) => ({
    path,
    title: title(),
    help: help(),
  }))
}

/**
 * Finds the secrets that were replaced by a placeholder. All proxy variables share one form field, so only
 * the first of them is listed.
 */
function findSecretsToFill(effectiveValues: JsonObject): readonly ValueToFill[] {
  const secretsToFill: ValueToFill[] = []
  let isProxyListed = false
  const secretPlaceholderPaths = findOmittedSecrets(effectiveValues)
  for (const path of secretPlaceholderPaths) {
    const variableName = findEnvVariableName(effectiveValues, path)
    const isProxyVariable = proxyVariablePattern.test(variableName ?? '')
    if (!isProxyVariable) {
      const location = variableName ?? formatPath(path)
      secretsToFill.push({
        path,
        title: t`Secret or other omitted text`,
        help: t`Replace ${secretPlaceholder} in ${location}`,
      })
    } else if (!isProxyListed) {
      isProxyListed = true
      secretsToFill.push({
        path,
        title: t`Password of the proxy`,
        help: t`Replace ${secretPlaceholder} in the address of the HTTP proxy, on Start`,
      })
    }
  }
  return secretsToFill
}

/** Matches `${NAME}`, `$(command)`, and `$NAME` at the start. Elsewhere, that may be a part of a password. */
const shellVariablePattern = /\$\{[^{}]+\}|\$\([^()]+\)|^\$[A-Z][A-Z0-9_]+\b/
/** Below these keys, a container or another tool may replace a variable itself. */
const keysWithOwnVariables = new Set(['args', 'command', 'env', 'experimental', 'patches'])

/** Finds the variables that a shell would have replaced, as in the text of a here-document. */
export function findVariablesToFill(overrides: JsonObject): readonly ValueToFill[] {
  return findPlaceholderPaths(overrides).flatMap((path) => {
    const value = getAtPath(overrides, path)
    const variable = typeof value === 'string' ? shellVariablePattern.exec(value)?.[0] : undefined
    if (variable === undefined || path.some((key) => keysWithOwnVariables.has(key))) return []
    return { path, title: formatPath(path), help: t`Replace ${variable} with its value` }
  })
}

/**
 * Finds the values that only a comment in the values file asks for, and no other setting requires. That is
 * either a to-do comment, or a comment on a value that the page's URL left out.
 */
export function findValuesToFillFromComments(
  effectiveValues: JsonObject,
  fileText: string,
): readonly ValueToFill[] {
  const valuesToFill = [...findTodoValues(effectiveValues, fileText), ...findValuesLeftOutOfUrl(fileText)]
  if (valuesToFill.length === 0) return []
  const requiredPaths = new Set(findMissingUserInputs(effectiveValues).map(({ path }) => formatPath(path)))
  return valuesToFill.filter(({ path }) => !requiredPaths.has(formatPath(path)))
}

/**
 * Finds the empty values that have a to-do comment, such as `# defaultImageRegistry: TO FILL IN, the registry
 * that mirrors all images`.
 */
function findTodoValues(effectiveValues: JsonObject, fileText: string): readonly ValueToFill[] {
  const knownInputsByPath = new Map(optionalUserInputs.map((input) => [formatPath(input.path), input]))
  const valuesToFill: ValueToFill[] = []
  for (const comment of findTodoComments(fileText)) {
    const { path, description } = comment
    // A value that the URL left out has a to-do comment too, but `findValuesLeftOutOfUrl` reports it.
    const isLeftOutOfUrl = description === omittedSettingTodoText
    if (isLeftOutOfUrl || !isEmptyValue(getAtPath(effectiveValues, path))) continue
    const knownInput = knownInputsByPath.get(formatPath(path))
    const title = knownInput?.title() ?? formatTitle(path, description)
    valuesToFill.push({ path, title, help: knownInput?.help() ?? '' })
  }
  return valuesToFill
}

/** Returns the description with a capital first letter, or the path if there is no description. */
function formatTitle(path: Path, description: string): string {
  if (description === '') return formatPath(path)
  return description.charAt(0).toUpperCase() + description.slice(1)
}

/**
 * If the file was restored from the page's URL, finds the values that the URL left out. A chart default does
 * not count as filling them in, so only the file's own values are read.
 */
function findValuesLeftOutOfUrl(fileText: string): readonly ValueToFill[] {
  // This quick test saves parsing most files.
  if (!fileText.includes(leftOutCommentPhrase)) return []
  const fileValues = parseValuesDocumentCached(fileText)?.values
  if (!fileValues) return []
  const leftOutSettings = listOmittedSettings(fileText, fileValues)
  return leftOutSettings.map(({ path, isPartial }) => ({
    path,
    title: formatPath(path),
    help: isPartial
      ? t`The address left out a part. Add it, then delete the comment at the end of the values file.`
      : t`The address left it out.`,
  }))
}

/**
 * Sets `isValueToFill` on each finding whose main setting, which is its first path, is a value to fill in.
 */
export function flagFindingsAboutValuesToFill<Finding extends { readonly paths: readonly Path[] }>(
  findings: readonly Finding[],
  valuesToFill: readonly ValueToFill[],
): readonly (Finding & { readonly isValueToFill?: boolean })[] {
  if (valuesToFill.length === 0) return findings
  const pathsToFill = new Set(valuesToFill.map(({ path }) => formatPath(path)))
  return findings.map((finding) => {
    const [mainPath] = finding.paths
    const isValueToFill = mainPath !== undefined && pathsToFill.has(formatPath(mainPath))
    return isValueToFill ? { ...finding, isValueToFill: true } : finding
  })
}
